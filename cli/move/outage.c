/* SPDX-License-Identifier: Apache-2.0 */
/* A client that measures how long nobody can write. */
#include "outage.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/deadline.h>
#include <ovnha/endpoint.h>
#include <ovnha/ovsdb.h>
#include <ovnha/spawn.h>

#include "agent/base/params.h"
#include "cli/base/container.h"
#include "cli/base/container_exec.h"
#include "cli/view/bundle.h"
#include "cli/view/listeners.h"
#include "cli/view/vip.h"
#include "libovnha/base/subprocess.h"
#include "libovnha/base/wait.h"

#define ATTEMPT_MS 300
#define TLS_MS     1000 /* a program's start, and the handshake */
#define PAUSE_MS   10
#define ROWS_MS    1000

#define FIRST_ATTEMPTS 3
#define PROBE          "{\"op\":\"commit\",\"durable\":false}"

/*
 * Where.
 */

static const char *parameter(const struct ovnha_cli_cluster *cluster, const char *prefix,
                             const struct ovnha_database *database, const char *suffix,
                             const char *otherwise)
{
    char name[OVNHA_PARAM_NAME_SIZE];

    ovnha_param_name(prefix, database, suffix, name);
    const char *value = ovnha_cli_pairs_get(&cluster->db->params, name);

    return value && value[0] ? value : otherwise;
}

bool ovnha_cli_client_method(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_database *database, char method[300])
{
    const char *port = parameter(cluster, "", database, "_master_port", "");
    const char *protocol = parameter(cluster, "", database, "_master_protocol", "tcp");
    const char *address = ovnha_cli_vip_address(cluster);
    enum ovnha_protocol which = OVNHA_TCP;
    enum ovnha_family family;
    char canonical[OVNHA_ADDR_SIZE], text[OVNHA_METHOD_SIZE];

    if (ovnha_protocol_parse(protocol, &which, NULL) != OVNHA_OK ||
        ovnha_addr_parse(address, canonical, &family, NULL) != OVNHA_OK) {
        return false;
    }
    ovnha_method_active(text, which, canonical,
                        port[0] ? (uint16_t)strtoul(port, NULL, 10)
                                : database->client_port);
    snprintf(method, 300, "%s", text);
    return true;
}

/*
 * The client, a process of its own.
 */

struct client {
    const struct ovnha_cli_outage *outage;
    struct ovnha_ovsdb *db;
    pid_t container;       /* provides ovsdb-client and the TLS files, or 0 */
    char tls[3][4096];     /* options of ovsdb-client */
    char transaction[128]; /* as text, for it */
    json_t *operations;
    ovnha_msec last; /* success; 0: none yet */
    struct ovnha_cli_outage_result result;
};

static enum ovnha_result attempt_tcp(struct client *c, struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ATTEMPT_MS);
    json_t *results = NULL;
    enum ovnha_result result = OVNHA_OK;

    if (!c->db) {
        result = ovnha_ovsdb_open(c->outage->method, deadline, &c->db, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_transact(c->db, c->outage->database->schema, c->operations,
                                      &results, deadline, err);
    }
    json_decref(results);
    if (result != OVNHA_OK && c->db) {
        ovnha_ovsdb_close(c->db);
        c->db = NULL;
    }
    return result;
}

static enum ovnha_result attempt_tls(struct client *c, struct ovnha_err *err)
{
    /* Its own timeout only ends a program that outlives this process. */
    const char *const argv[] = {"ovsdb-client",    "--timeout=3",  c->tls[0],
                                c->tls[1],         c->tls[2],      "transact",
                                c->outage->method, c->transaction, NULL};
    struct ovnha_cli_command command;
    const struct ovnha_spawn spawn = {
        .argv = ovnha_cli_container_command(c->container, argv, &command)};
    char *text = NULL;
    enum ovnha_result result = ovnha_spawn_capture(
        &spawn, &text, 65536, ovnha_deadline_after(ovnha_now(), TLS_MS), err);

    if (result == OVNHA_OK && strncmp(text, "[{}]", 4) != 0) {
        result = ovnha_fail(err, OVNHA_ERR_REFUSED, "the server replied %.*s",
                            (int)strcspn(text, "\n"), text);
    }
    free(text);
    return result;
}

static enum ovnha_result attempt(struct client *c, struct ovnha_err *err)
{
    const bool tls = strncmp(c->outage->method, "ssl:", 4) == 0;
    const enum ovnha_result result = tls ? attempt_tls(c, err) : attempt_tcp(c, err);
    const ovnha_msec now = ovnha_now();

    c->result.at_last = result == OVNHA_OK;
    if (result != OVNHA_OK) {
        return result;
    }
    c->result.successes++;
    if (c->last > 0 && now - c->last > c->result.longest_ms) {
        c->result.longest_ms = (long)(now - c->last);
    }
    c->last = now;
    return OVNHA_OK;
}

/* The client presents the server's own certificate. */
static enum ovnha_result use_files(struct client *c, const struct ovnha_tls_files *tls,
                                   struct ovnha_err *err)
{
    static const char *const options[] = {
        "--private-key=", "--certificate=", "--ca-cert="};
    const char *const files[] = {tls->privkey, tls->cert, tls->cacert};

    if (!tls->privkey) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "%s requires a certificate, but neither the resource "
                          "parameters nor the SSL table specify one",
                          c->outage->method);
    }
    for (size_t i = 0; i < 3; i++) {
        char local[PATH_MAX];

        ovnha_cli_container_path(c->container, files[i], local);
        if (access(local, R_OK) != 0) {
            return ovnha_fail_errno(err, errno, "%s requires %s, which cannot be read",
                                    c->outage->method, files[i]);
        }
        snprintf(c->tls[i], sizeof c->tls[i], "%s%s", options[i], files[i]);
    }
    return OVNHA_OK;
}

/* A user's Connection row may require TLS although the parameters do not. */
static enum ovnha_result find_access(struct client *c,
                                     const struct ovnha_cli_cluster *cluster,
                                     struct ovnha_cli_outage *outage,
                                     struct ovnha_err *err)
{
    struct ovnha_cli_listeners listeners;
    struct ovnha_params params;
    enum ovnha_result result = OVNHA_OK;

    if (!ovnha_cli_client_method(cluster, outage->database, outage->method)) {
        return ovnha_fail(err, OVNHA_ERR_MISSING, "the virtual IP is unknown");
    }
    ovnha_cli_params(cluster, &params);
    ovnha_params_serve(&params, 1U << (outage->database - ovnha_databases));
    ovnha_cli_listeners_read(&listeners, cluster, &params, 0,
                             ovnha_deadline_after(ovnha_now(), ROWS_MS));
    const struct ovnha_cli_client_access access =
        ovnha_cli_client_access(&listeners, &params, 0);

    memcpy(outage->method, access.protocol == OVNHA_SSL ? "ssl" : "tcp", strlen("tcp"));
    if (access.protocol == OVNHA_SSL) {
        c->container = ovnha_cli_local_container(cluster);
        result = use_files(c, &access.tls, err);
    }
    ovnha_cli_listeners_free(&listeners);
    return result;
}

/* The first success, from which the outage counts.  A server that is only slow may still
 * be measured; one that refuses this client before the move will do so after it. */
static enum ovnha_result attempt_first(struct client *c, struct ovnha_err *err)
{
    struct ovnha_err why = {""};

    c->last = ovnha_now(); /* if no write is answered, the outage has begun already */
    for (int i = 0; i < FIRST_ATTEMPTS; i++) {
        const enum ovnha_result result = attempt(c, &why);

        if (result == OVNHA_OK || result == OVNHA_ERR_TIMEOUT) {
            return OVNHA_OK;
        }
        poll(NULL, 0, PAUSE_MS);
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED, "a test write to %s failed: %s",
                      c->outage->method, why.text);
}

/* Until the other end says how long to wait for a last success, or is gone. */
static void serve(struct client *c, int fd)
{
    ovnha_msec until = 0;

    for (;;) {
        struct pollfd order = {.fd = until ? -1 : fd, .events = POLLIN};
        int patience;

        (void)attempt(c, NULL);
        if (poll(&order, 1, PAUSE_MS) > 0) {
            if (read(fd, &patience, sizeof patience) != sizeof patience) {
                return;
            }
            until = ovnha_deadline_after(ovnha_now(), patience);
        } else if (until && (c->result.at_last || c->result.successes == 0 ||
                             ovnha_deadline_passed(until, ovnha_now()))) {
            break;
        }
    }
    if (write(fd, &c->result, sizeof c->result) != sizeof c->result) {
        return; /* nobody wants to know */
    }
}

static int run(int fd, void *client)
{
    signal(SIGINT, SIG_IGN); /* of the terminal: the parent says when it is over */
    signal(SIGHUP, SIG_IGN);
    signal(SIGTERM, SIG_DFL);
    serve(client, fd);
    return 0;
}

/*
 * What the command does with it.
 */

static enum ovnha_result fork_client(struct client *c, struct ovnha_cli_outage *outage,
                                     struct ovnha_err *err)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_SOCKET,
                                                     .die_with_parent = true};
    struct ovnha_subprocess child;

    fflush(NULL);
    const enum ovnha_subprocess_result result =
        ovnha_subprocess_call(&options, run, c, &child);

    if (result == OVNHA_SUBPROCESS_NO_CHANNEL) {
        return ovnha_fail_errno(err, errno, "cannot create a socket");
    }
    if (result != OVNHA_SUBPROCESS_STARTED) {
        return ovnha_fail_errno(err, errno, "cannot start a process");
    }
    outage->pid = child.pid;
    outage->fd = child.fd;
    return OVNHA_OK;
}

bool ovnha_cli_outage_begin(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_database *database,
                            struct ovnha_cli_outage *outage, struct ovnha_err *err)
{
    struct client client = {.outage = outage,
                            .operations = json_loads("[" PROBE "]", 0, NULL),
                            .result.longest_ms = -1};

    *outage = (struct ovnha_cli_outage){.database = database};
    snprintf(client.transaction, sizeof client.transaction, "[\"%s\"," PROBE "]",
             database->schema);
    const bool begun = find_access(&client, cluster, outage, err) == OVNHA_OK &&
                       attempt_first(&client, err) == OVNHA_OK &&
                       fork_client(&client, outage, err) == OVNHA_OK;

    ovnha_ovsdb_close(client.db);
    json_decref(client.operations);
    return begun;
}

void ovnha_cli_outage_end(struct ovnha_cli_outage *outage, int patience_ms, int stop_fd,
                          struct ovnha_cli_outage_result *result)
{
    struct pollfd fds[] = {{.fd = outage->fd, .events = POLLIN},
                           {.fd = stop_fd > 0 ? stop_fd : -1, .events = POLLIN}};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), patience_ms + 5000);

    *result = (struct ovnha_cli_outage_result){.longest_ms = -1};
    if (write(outage->fd, &patience_ms, sizeof patience_ms) == sizeof patience_ms) {
        (void)wait_for_fds(fds, 2, deadline);
        if (!(fds[0].revents & POLLIN) ||
            read(outage->fd, result, sizeof *result) != sizeof *result) {
            *result = (struct ovnha_cli_outage_result){
                .longest_ms = -1, .stopped = (fds[1].revents & POLLIN) != 0};
        }
    }
    close(outage->fd);
    kill(outage->pid, SIGKILL);
    waitpid(outage->pid, NULL, 0);
}
