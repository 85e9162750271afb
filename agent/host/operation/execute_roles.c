/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that give a running server its role: whom it follows, and its marker.
 * What it is told counts for nothing until a look shows that it has worked. */
#include "execute_steps.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/marks.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/host/service/feeder_process.h"
#include "agent/host/service/gate_process.h"
#include "gather.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/preserve/set_aside.h"
#include "libovnha/rules/replica_port.h"

/* Between two looks at a server that is about to change. */
#define LOOK_AGAIN_MS 10

/* Of the remaining time, for the exit of a feeder. */
#define STOP_PERCENT 10

ovnha_msec ovnha_execute_deadline(const struct execution *x, int percent)
{
    return ovnha_deadline_part(x->context->deadline, ovnha_now(), percent);
}

const struct ovnha_database *ovnha_execute_database(const struct execution *x)
{
    return x->facts->settings.db[x->step->db].database;
}

static bool is_as_awaited(const struct ovnha_server_facts *server,
                          const struct awaited *awaited)
{
    return server->answered &&
           (awaited->state == OVNHA_SYNC_UNKNOWN ||
            server->sync.state == awaited->state) &&
           (!awaited->source || strcmp(server->sync.source, awaited->source) == 0) &&
           (!awaited->replicas ||
            ovnha_replica_port_matches(server, awaited->replicas)) &&
           (awaited->clients == OVNHA_UNKNOWN ||
            server->clients_open == (awaited->clients == OVNHA_YES));
}

enum ovnha_result ovnha_execute_verify(const struct execution *x,
                                       const struct awaited *awaited,
                                       struct ovnha_err *err)
{
    struct ovnha_server_facts server;

    for (;;) {
        ovnha_gather_server(x->context, x->step->db, x->deadline, &server);
        if (is_as_awaited(&server, awaited)) {
            return OVNHA_OK;
        }
        if (server.presence == OVNHA_PRESENCE_ABSENT) {
            return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                              "%s: ovsdb-server has exited; see its log",
                              ovnha_execute_database(x)->name);
        }
        if (ovnha_deadline_passed(x->deadline, ovnha_now())) {
            break;
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    return ovnha_fail(
        err, OVNHA_ERR_TIMEOUT,
        "%s: timed out: the server is %s, mode %s, source '%s', replica listener '%s', "
        "client listener %s%s%s",
        ovnha_execute_database(x)->name, ovnha_presence_to_str(server.presence),
        ovnha_sync_state_to_str(server.sync.state), server.sync.source,
        ovnha_replica_port_describe(&server), server.clients_open ? "open" : "closed",
        server.trouble[0] ? ": " : "", server.trouble);
}

enum ovnha_result ovnha_execute_send(const struct execution *x,
                                     const struct ovnha_unixctl_command *commands,
                                     size_t n, char **first_reply, struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_ask_daemon(x->context->paths.control[x->step->db], commands, n, first_reply,
                         x->deadline, err);

    return result == OVNHA_ERR_REFUSED ? OVNHA_OK : result;
}

/* Commands may be refused because it is so already: only the look counts. */
static enum ovnha_result control(const struct execution *x,
                                 const struct ovnha_unixctl_command *commands, size_t n,
                                 const struct awaited *awaited, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_execute_send(x, commands, n, NULL, err);

    return result == OVNHA_OK ? ovnha_execute_verify(x, awaited, err) : result;
}

/*
 * Active, or a replica.
 */

#define SET_PROBE "ovsdb-server/set-active-ovsdb-server-probe-interval"

enum ovnha_result ovnha_execute_allow_writes(struct execution *x, struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command disconnect = {
        .method = "ovsdb-server/disconnect-active-ovsdb-server"};
    const enum ovnha_result result =
        control(x, &disconnect, 1, &(struct awaited){.state = OVNHA_SYNC_ACTIVE}, err);

    if (result == OVNHA_OK) {
        /* A source left there would be taken for a listener of the active. */
        x->memory.remote[x->step->db][0] = '\0';
    }
    return result;
}

/* One buffer: the server takes no write between the last four commands.  From OVS 3.3 on,
 * a connected replica ignores connect-active and crashes if its exclusions change, so it
 * is disconnected first. */
enum ovnha_result ovnha_execute_connect(struct execution *x, const char *source,
                                        const char *via, const char *excluded,
                                        struct ovnha_err *err)
{
    char probe[16];
    const struct ovnha_unixctl_command commands[] = {
        {SET_PROBE, {probe}},
        {"ovsdb-server/disconnect-active-ovsdb-server", {NULL}},
        {"ovsdb-server/set-sync-exclude-tables", {excluded}},
        {"ovsdb-server/set-active-ovsdb-server", {via}},
        {"ovsdb-server/connect-active-ovsdb-server", {NULL}},
    };
    const struct awaited following = {.state = OVNHA_SYNC_BACKUP, .source = source};

    snprintf(probe, sizeof probe, "%d", x->facts->settings.replica_probe_ms);
    const enum ovnha_result result = control(x, commands, 5, &following, err);

    if (result == OVNHA_OK) {
        ovnha_text_copy(x->memory.remote[x->step->db], OVNHA_METHOD_SIZE, source);
        x->memory.probe_ms = x->facts->settings.replica_probe_ms;
        ovnha_local_sockets_update(x->context, x->step->db, x->deadline);
    }
    return result;
}

/* A feeder that cannot be ended is harmless once its replica has left. */
enum ovnha_result ovnha_execute_hold(struct execution *x, struct ovnha_err *err)
{
    const char *hold = x->facts->settings.hold;
    const enum ovnha_result result = ovnha_execute_connect(x, hold, hold, "", err);
    struct ovnha_err why;

    if (result == OVNHA_OK && ovnha_feeder_is_wanted(x->context, x->step->db) &&
        ovnha_feeder_stop(x->context, x->step->db, ovnha_execute_deadline(x, STOP_PERCENT),
                          &why) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: cannot stop the feeder: %s",
                  ovnha_execute_database(x)->name, why.text);
    }
    return result;
}

enum ovnha_result ovnha_step_note_doubt(struct execution *x, struct ovnha_err *err)
{
    return ovnha_set_aside_doubt(x->context, x->step->db, err);
}

enum ovnha_result ovnha_step_set_probe(struct execution *x, struct ovnha_err *err)
{
    char probe[16];
    const struct ovnha_unixctl_command command = {SET_PROBE, {probe}};

    snprintf(probe, sizeof probe, "%d", x->step->number);
    const enum ovnha_result result = ovnha_ask_daemon(
        x->context->paths.control[x->step->db], &command, 1, NULL, x->deadline, err);

    if (result == OVNHA_OK) {
        /* One that has forgotten whom it follows would never be in sync again. */
        ovnha_text_copy(x->memory.remote[x->step->db], OVNHA_METHOD_SIZE,
                        x->facts->server[x->step->db].sync.source);
        x->memory.probe_ms = x->step->number;
    }
    return result;
}

enum ovnha_result ovnha_step_write_marker(struct execution *x, struct ovnha_err *err)
{
    const struct ovnha_database *database = ovnha_execute_database(x);
    json_t *results;
    const enum ovnha_result result = ovnha_ask_database(
        ovnha_context_socket(x->context, x->step->db), database->schema,
        ovnha_marks_set_generation(database, x->facts->settings.resource,
                                   x->attempted.generation, x->attempted.parent),
        &results, x->context->deadline, err);

    json_decref(results);
    return result;
}
