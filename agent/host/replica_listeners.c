/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the read-only replication listeners of the active server. */
#include "replica_listeners.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/server_user.h"
#include "agent/cluster/links.h"
#include "ask.h"

/* Open vSwitch 3.1 lets a read-only session convert a database unless it has a role. */
#define ROLE "ovnha-replica"

/* The server merges remotes that have the same target string, in no defined order.  A
 * leading zero in the port keeps a row in the Connection table from overriding ours. */
static void add_target(json_t *targets, const char *method)
{
    const char *port = strchr(method, ':') + 1;

    json_array_append_new(targets,
                          json_sprintf("%.*s0%s", (int)(port - method), method, port));
}

/* The caller releases `targets`. */
static struct ovnha_listener_db describe(const struct ovnha_context *context,
                                         const struct ovnha_facts *facts, size_t i,
                                         const char *first)
{
    char methods[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE];
    const size_t n = ovnha_links_further_listeners(context, facts, i, methods);
    json_t *targets = json_array();

    add_target(targets, first);
    for (size_t k = 0; k < n; k++) {
        if (strcmp(methods[k], first) != 0) {
            add_target(targets, methods[k]);
        }
    }
    return (struct ovnha_listener_db){.name = OVNHA_REPLICA_LISTENERS_DB,
                                      .role = ROLE,
                                      .read_only = true,
                                      .probe_ms = facts->settings.replica_probe_ms,
                                      .targets = targets};
}

/* A symbolic link holds the first method, so that one system call reads it. */
static void note_path(const struct ovnha_context *context, size_t i,
                      char path[OVNHA_PATH_SIZE + 32])
{
    snprintf(path, OVNHA_PATH_SIZE + 32, "%s/%s.listener", context->paths.state_dir,
             context->params.settings.db[i].database->name);
}

enum ovnha_result ovnha_replica_listeners_create(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 char path[OVNHA_PATH_SIZE],
                                                 struct ovnha_err *err)
{
    char note[OVNHA_PATH_SIZE + 32];
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_daemon daemon;
    struct ovnha_server_user user;
    enum ovnha_result result = ovnha_daemon_look(&paths, &daemon, err);

    if (result == OVNHA_OK) {
        result = ovnha_server_user_of_process(daemon.pid > 0 ? daemon.pid : getpid(),
                                              &user, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    note_path(context, i, note);
    (void)unlink(note);
    (void)mkdir(context->invocation->state_dir, 0755);
    (void)mkdir(context->paths.state_dir, 0755);
    if (symlink(first, note) != 0) {
        return ovnha_fail_errno(err, errno, "cannot create %s", note);
    }
    const struct ovnha_listener_db db = describe(context, facts, i, first);

    snprintf(path, OVNHA_PATH_SIZE, "%s/%s.listeners", context->params.ovn_rundir,
             facts->settings.db[i].database->basename);
    result = ovnha_listener_db_create(&db, path, user.uid, user.gid, err);
    json_decref(db.targets);
    return result;
}

void ovnha_replica_listeners_first(const struct ovnha_context *context, size_t i,
                                   char first[OVNHA_METHOD_SIZE])
{
    char note[OVNHA_PATH_SIZE + 32];

    note_path(context, i, note);
    const ssize_t n = readlink(note, first, OVNHA_METHOD_SIZE - 1);

    if (n > 0) {
        first[n] = '\0';
    } else {
        ovnha_text_copy(first, OVNHA_METHOD_SIZE, "unknown");
    }
}

enum ovnha_result ovnha_replica_listeners_check(const struct ovnha_context *context,
                                                const struct ovnha_facts *facts, size_t i,
                                                const char *first, bool *up_to_date,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err)
{
    json_t *results;

    *up_to_date = true;
    if (!first[0] || !facts->server[i].replicas_open[0]) {
        return OVNHA_OK;
    }
    const enum ovnha_result result =
        ovnha_ask_database(context->paths.socket[i], OVNHA_REPLICA_LISTENERS_DB,
                           ovnha_listener_db_query(), &results, deadline, err);

    if (result == OVNHA_OK) {
        const struct ovnha_listener_db db = describe(context, facts, i, first);

        *up_to_date = ovnha_listener_db_matches(&db, results);
        json_decref(db.targets);
    }
    json_decref(results);
    return result == OVNHA_ERR_REFUSED ? OVNHA_OK : result; /* "unknown database" */
}

enum ovnha_result ovnha_replica_listeners_update(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err)
{
    bool up_to_date;
    enum ovnha_result result = ovnha_replica_listeners_check(context, facts, i, first,
                                                             &up_to_date, deadline, err);

    if (result == OVNHA_OK && !up_to_date) {
        const struct ovnha_listener_db db = describe(context, facts, i, first);
        json_t *results;

        result =
            ovnha_ask_database(context->paths.socket[i], db.name,
                               ovnha_listener_db_replace(&db), &results, deadline, err);
        json_decref(results);
        json_decref(db.targets);
    }
    return result;
}
