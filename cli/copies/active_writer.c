/* SPDX-License-Identifier: Apache-2.0 */
/* Reaches the active server on an unrestricted client port.
 *
 * TLS is left to Open vSwitch.  ovsdb-client takes a transaction only as an argument,
 * which limits it to 128 kB, so a temporary ovsdb-server relay forwards it instead. */

#include "active_writer.h"

#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <ovnha/database.h>
#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/loop/child.h"
#include "cli/base/container.h"
#include "cli/base/container_exec.h"
#include "cli/base/progress.h"
#include "libovnha/base/text_match.h"
#include "libovnha/ovsdb/ask_once.h"
#include "libovnha/ovsdb/weak_refs.h"
#include "libovnha/ovsdb/patient_client.h"
#include "libovnha/rules/connections.h"
#include "scratch.h"

#define CONNECT_MS 60000
#define RETRY_MS   50
#define ASK_MS     10000

struct ovnha_active_writer {
    char method[PATH_MAX]; /* "unix:" or "tcp:" */
    const char *resource;
    pid_t container; /* in which the local server and the relay run, or 0 */
    struct ovnha_child relay;
    struct ovnha_cli_scratch scratch; /* for the relay's socket */
};

struct command {
    pid_t container;
    size_t n;
    char **argv;
};

static void add_argument(struct command *command, const char *argument)
{
    command->argv = reallocarray(command->argv, command->n + 2, sizeof *command->argv);
    if (!command->argv || !(command->argv[command->n++] = strdup(argument))) {
        abort();
    }
    command->argv[command->n] = NULL;
}

static bool is_tls_option(const char *argument)
{
    static const char *const prefixes[] = {
        "--private-key=", "--certificate=", "--ca-cert=", "--ssl-", NULL};

    return ovnha_starts_with_any(argument, prefixes) &&
           !strstr(argument, "=db:"); /* the relay has no database yet */
}

/* The local server's command line names the files that the active accepts. */
static enum ovnha_result add_tls_options(struct command *command, const char *control,
                                         struct ovnha_err *err)
{
    const size_t n = command->n;
    char path[64], *argument = NULL;
    size_t size = 0;

    snprintf(path, sizeof path, "/proc/%d/cmdline", (int)ovnha_cli_listener_pid(control));
    FILE *file = fopen(path, "re");

    while (file && getdelim(&argument, &size, '\0', file) > 0) {
        if (is_tls_option(argument)) {
            add_argument(command, argument);
        }
    }
    free(argument);
    if (file) {
        fclose(file);
    }
    return command->n > n
               ? OVNHA_OK
               : ovnha_fail(
                     err, OVNHA_ERR_MISSING,
                     "cannot find the TLS files of the server at %s: run this command on the active node, or run the script that 'ovnha salvage NAME' prints",
                     control);
}

static void run_relay(int fd, void *aux)
{
    const struct command *command = aux;

    (void)fd;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (command->container) {
        _exit(ovnha_cli_container_exec(command->container, command->argv));
    }
    execvp(command->argv[0], command->argv);
}

/* A relay has a schema only once it has connected. */
static enum ovnha_result await_relay(struct ovnha_active_writer *writer, const char *name,
                                     const char *source, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    const ovnha_msec soon = ovnha_deadline_after(ovnha_now(), CONNECT_MS);
    bool ready = false;

    deadline = soon < deadline ? soon : deadline;
    while (!ready && ovnha_child_runs(&writer->relay) &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        json_t *schema = NULL;

        (void)poll(NULL, 0, RETRY_MS);
        ready =
            ovnha_ask_schema(writer->method, name, &schema, deadline, NULL) == OVNHA_OK;
        json_decref(schema);
    }
    return ready ? OVNHA_OK
                 : ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                              "cannot reach %s through an ovsdb-server relay: check "
                              "'ovnha status' and the TLS files",
                              source);
}

static enum ovnha_result start_relay(struct ovnha_active_writer *writer,
                                     const struct ovnha_aside_place *place,
                                     const char *source, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    const char *name = ovnha_database_find(place->db)->schema;
    struct command command = {.container = writer->container};
    char argument[PATH_MAX + 32], path[PATH_MAX];

    if (ovnha_cli_scratch_open(&writer->scratch, writer->container, writer->resource,
                               "salvage", err) != OVNHA_OK) {
        return OVNHA_ERR_SYSTEM;
    }
    ovnha_cli_scratch_path(&writer->scratch, "db.sock", path);
    snprintf(writer->method, sizeof writer->method, "unix:/proc/self/fd/%d/db.sock",
             writer->scratch.fd);
    snprintf(argument, sizeof argument, "--remote=punix:%s", path);
    add_argument(&command, "ovsdb-server");
    add_argument(&command, "--unixctl=none");
    add_argument(&command, argument);
    snprintf(argument, sizeof argument, "relay:%s:%s", name, source);
    add_argument(&command, argument);
    enum ovnha_result result = add_tls_options(&command, place->control, err);

    if (result == OVNHA_OK) {
        result = ovnha_child_start(&writer->relay, "relay", run_relay, &command, err);
    }
    for (size_t i = 0; i < command.n; i++) {
        free(command.argv[i]);
    }
    free(command.argv);
    return result ? result : await_relay(writer, name, source, deadline, err);
}

/* The address in `source`, an active method such as "tcp:[2001:db8::1]:6643". */
static bool source_address(const char *source, char addr[OVNHA_ADDR_SIZE])
{
    const char *first = strchr(source, ':'), *last = strrchr(source, ':');
    char text[OVNHA_METHOD_SIZE];
    enum ovnha_family family;

    if (first == last) {
        return false;
    }
    snprintf(text, sizeof text, "%.*s", (int)(last - first - 1), first + 1);
    return ovnha_addr_parse(text, addr, &family, NULL) == OVNHA_OK;
}

/* Picks an unrestricted listener, preferably our own, or else one on the usual port: a
 * synchronous database does not serve every row.  One on all addresses is reached at the
 * address of the replication source. */
static bool pick_listener(json_t *rows, uint16_t usual_port, const char *source,
                          char method[OVNHA_METHOD_SIZE])
{
    int best = 0;

    method[0] = '\0';
    for (size_t i = 0; i < json_array_size(rows); i++) {
        struct ovnha_connection row;

        ovnha_connection_parse(json_array_get(rows, i), &row);
        const bool is_wildcard = !strcmp(row.addr, "0.0.0.0") || !strcmp(row.addr, "::");
        const int rank = row.owner[0] ? 3 : row.port == usual_port ? 2 : 1;

        if (row.addr[0] && !row.role[0] && !row.read_only && rank >= best &&
            (!is_wildcard || source_address(source, row.addr))) {
            ovnha_method_active(method, row.protocol, row.addr, row.port);
            best = rank;
        }
    }
    return method[0] != '\0';
}

/* The replication port is read-only, but the local replica has the Connection table. */
static enum ovnha_result find_listener(const struct ovnha_aside_place *place,
                                       const char *source, char method[OVNHA_METHOD_SIZE],
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_database *database = ovnha_database_find(place->db);
    json_t *query = ovnha_connections_query(database), *results = NULL;
    enum ovnha_result result = ovnha_ask_database(place->socket, database->schema, query,
                                                  &results, deadline, err);
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");

    if (result == OVNHA_OK && json_array_size(rows) == 0) {
        ovnha_text_copy(method, OVNHA_METHOD_SIZE, source); /* not a server of ours */
    } else if (result == OVNHA_OK &&
               !pick_listener(rows, database->client_port, source, method)) {
        result = ovnha_fail(
            err, OVNHA_ERR_MISSING,
            "%s has no listener that accepts unrestricted writes: on the active node, run this command or the script that 'ovnha salvage NAME' prints",
            database->schema);
    }
    json_decref(results);
    return result;
}

/* Close the writer whatever the result. */
static enum ovnha_result open_writer(struct ovnha_active_writer *writer,
                                     const char *resource,
                                     const struct ovnha_aside_place *place,
                                     const struct ovnha_sync_status *status,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    char listener[OVNHA_METHOD_SIZE];
    const char *method = place->socket;

    *writer =
        (struct ovnha_active_writer){.resource = resource,
                                     .relay = OVNHA_CHILD_NONE,
                                     .container = ovnha_cli_container_at(place->control)};
    if (status->state != OVNHA_SYNC_ACTIVE) {
        const enum ovnha_result result =
            find_listener(place, status->source, listener, deadline, err);

        if (result != OVNHA_OK) {
            return result;
        }
        method = listener;
    }
    if (strncmp(method, "ssl:", 4) == 0) {
        return start_relay(writer, place, method, deadline, err);
    }
    ovnha_text_copy(writer->method, sizeof writer->method, method);
    return OVNHA_OK;
}

static void close_writer(struct ovnha_active_writer *writer)
{
    ovnha_child_kill(&writer->relay);
    ovnha_child_end(&writer->relay);
    ovnha_cli_scratch_close(&writer->scratch);
}

static void show_wait(const void *aux)
{
    const struct ovnha_aside_place *place = aux;
    static bool has_said;

    if (!has_said) {
        has_said = true;
        ovnha_activity_hide();
        fprintf(stderr, "ovnha: waiting for the %s server, which is busy\n", place->db);
        ovnha_activity_resume();
    }
}

/* A server that replicates from no node may hold outdated content. */
enum ovnha_result ovnha_active_writer_check(const struct ovnha_aside_place *place,
                                            struct ovnha_sync_status *status,
                                            struct ovnha_err *err)
{
    const struct ovnha_unixctl_command command = {.method = "ovsdb-server/sync-status"};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ASK_MS);
    struct ovnha_unixctl *ctl;
    char *reply = NULL;
    const struct ovnha_patience patience = {.pid = ovnha_cli_listener_pid(place->control),
                                            .on_wait = show_wait,
                                            .aux = place};
    enum ovnha_result result =
        ovnha_unixctl_open_patiently(place->control, &patience, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, &command, 1, &reply, deadline, err);
        ovnha_unixctl_close(ctl);
    }
    if (result == OVNHA_OK) {
        result = ovnha_sync_status_parse(reply, status, err);
    }
    free(reply);
    if (result == OVNHA_OK && status->state != OVNHA_SYNC_ACTIVE &&
        status->link != OVNHA_LINK_REPLICATING) {
        result =
            ovnha_fail(err, OVNHA_ERR_REFUSED,
                       "the local server is neither active nor replicating, so there "
                       "is nothing to compare with: see 'ovnha status'");
    }
    return result;
}

enum ovnha_result ovnha_active_writer_apply(const char *resource,
                                            const struct ovnha_aside_place *place,
                                            const struct ovnha_sync_status *status,
                                            struct salvage *changes, const char *comment,
                                            struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), OVNHA_SILENCE_MS);
    struct ovnha_active_writer writer;

    ovnha_activity_step("Sending changes to the active server: %zu",
                        ovnha_salvage_summary(changes)->to_apply);
    enum ovnha_result result =
        open_writer(&writer, resource, place, status, deadline, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_salvage_apply(changes, writer.method, comment, OVNHA_NO_DEADLINE, err);
    }
    close_writer(&writer);
    return result;
}

enum ovnha_result
ovnha_active_writer_find_dangling(const char *resource,
                                  const struct ovnha_aside_place *place,
                                  const struct ovnha_sync_status *status, json_t *schema,
                                  json_t **dangling, struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), CONNECT_MS);
    struct ovnha_active_writer writer;
    enum ovnha_result result =
        open_writer(&writer, resource, place, status, deadline, err);

    *dangling = NULL;
    if (result == OVNHA_OK) {
        result = ovnha_weak_refs_query(writer.method, schema, dangling, OVNHA_NO_DEADLINE,
                                       err);
    }
    close_writer(&writer);
    return result;
}
