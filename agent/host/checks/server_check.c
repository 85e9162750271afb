/* SPDX-License-Identifier: Apache-2.0 */
/* Checks one server's process and role. */
#include "server_check.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/host/service/feeder_process.h"
#include "agent/host/service/orphans.h"
#include "libovnha/base/disk_wait.h"
#include "libovnha/base/server_progress.h"

/* What a server is asked, in one go. */
enum { SYNC_STATUS, REMOTES, CLUSTER, QUESTIONS_N };

/* By the connection by which it was found, which ends here; there is none when its
 * backlog was full then.  The last question is refused by all but a member of a RAFT
 * cluster. */
static enum ovnha_result ask_server(const char *control, struct ovnha_unixctl *ctl,
                                    const char *schema, ovnha_msec deadline,
                                    char *replies[QUESTIONS_N], struct ovnha_err *err)
{
    const struct ovnha_unixctl_command commands[QUESTIONS_N] = {
        [SYNC_STATUS] = {.method = "ovsdb-server/sync-status"},
        [REMOTES] = {.method = "ovsdb-server/list-remotes"},
        [CLUSTER] = {.method = "cluster/status", .args = {schema}},
    };
    enum ovnha_result result =
        ctl ? OVNHA_OK : ovnha_unixctl_open(control, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, commands, QUESTIONS_N, replies, deadline, err);
    }
    ovnha_unixctl_close(ctl);
    return result == OVNHA_ERR_REFUSED && replies[SYNC_STATUS] && replies[REMOTES]
               ? OVNHA_OK
               : result;
}

/* A server goes on reporting that it replicates when its feeder has died, and when it
 * excludes tables that no feeder supplies.  It has no source then. */
static enum ovnha_result read_sync(const struct ovnha_context *context, size_t i,
                                   const char *reply, struct ovnha_sync_status *sync,
                                   struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_sync_status_parse(reply, sync, err);

    if (sync->is_fed ? !ovnha_feeder_runs(context, i) : sync->has_exclusions) {
        sync->link = OVNHA_LINK_CONNECTING;
        sync->source[0] = '\0';
    }
    return result;
}

/* Every check would pay for a whole sample, so only the activity is read beforehand. */
static void look_at_silent(struct ovnha_server_facts *server, uint16_t activity,
                           ovnha_msec asked_at)
{
    if (server->presence == OVNHA_PRESENCE_RUNNING && server->pid > 0) {
        struct ovnha_progress_sample sample = ovnha_server_progress_read(server->pid);

        server->stall = ovnha_silence_begin(server->pid, sample, asked_at);
        sample.activity = activity;
        const struct ovnha_stall asked =
            ovnha_silence_begin(server->pid, sample, asked_at);

        server->stalled = ovnha_silence_continue(&server->stall, &asked, ovnha_now());
    }
}

/* A server removes its pidfile and socket before it exits, so only its command line
 * identifies it.  That disappears too, once the exit has begun. */
static bool is_own_holder(const struct ovnha_context *context,
                          const struct ovnha_daemon_paths *paths, pid_t pid)
{
    const struct ovnha_orphan_signature ours = {.pidfile = paths->pidfile,
                                                .source = context->params.settings.hold};
    struct ovnha_daemon now;

    return ovnha_orphan_matches(pid, &ours) ||
           (ovnha_daemon_look(paths, &now, NULL) == OVNHA_OK &&
            now.presence != OVNHA_PRESENCE_FOREIGN);
}

void ovnha_server_check(const struct ovnha_context *context, size_t i,
                        ovnha_msec deadline, struct ovnha_server_facts *server,
                        char **remotes)
{
    const struct ovnha_db_settings *db = &context->params.settings.db[i];
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_daemon daemon;
    struct ovnha_unixctl *ctl;
    struct ovnha_err err = {""};
    char *replies[QUESTIONS_N] = {NULL};
    enum ovnha_result result = ovnha_daemon_look_and_stay(&paths, &daemon, &ctl, &err);
    const uint16_t activity = (uint16_t)ovnha_disk_wait_read(daemon.pid).progress;
    const ovnha_msec asked_at = ovnha_now();

    memset(server, 0, sizeof *server);
    server->presence = daemon.presence;
    server->pid = daemon.pid;
    server->stale_pidfile = daemon.stale_pidfile;
    server->restarting = daemon.restarting;
    if (result == OVNHA_OK && daemon.presence == OVNHA_PRESENCE_RUNNING) {
        result =
            ask_server(paths.control, ctl, db->database->schema, deadline, replies, &err);
        if (result == OVNHA_OK && !replies[CLUSTER]) {
            result = read_sync(context, i, replies[SYNC_STATUS], &server->sync, &err);
            server->answered = result == OVNHA_OK;
        }
    }
    if (result != OVNHA_OK) {
        ovnha_text_copy(server->trouble, sizeof server->trouble, err.text);
    }
    if (replies[CLUSTER]) {
        /* To have it follow another server would empty the whole cluster: the reset that
         * a replica begins with is a transaction like any other there. */
        server->presence = OVNHA_PRESENCE_FOREIGN;
        ovnha_text_copy(server->trouble, sizeof server->trouble,
                        "it is a Raft cluster member: convert it first, see ovnha's "
                        "doc/migration.md");
    } else if (server->presence == OVNHA_PRESENCE_FOREIGN) {
        server->hung_up = is_own_holder(context, &paths, daemon.pid);
    } else if (!server->answered) {
        server->hung_up = result == OVNHA_ERR_LOST || result == OVNHA_ERR_UNAVAILABLE;
        look_at_silent(server, activity, asked_at);
    }
    if (remotes && server->answered) {
        *remotes = replies[REMOTES];
        replies[REMOTES] = NULL;
    }
    for (size_t n = 0; n < QUESTIONS_N; n++) {
        free(replies[n]);
    }
}
