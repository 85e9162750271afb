/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha accept-loss: choose this node's copy where no rule can. */

#include "cli/base/common.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/deadline.h>

#include "agent/base/env.h"
#include "cli/base/text_codes.h"
#include "cli/base/container.h"
#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "cli/view/cluster.h"
#include "cli/view/overview.h"

#include "better_kept.h"
#include "stakes.h"

#define DEFAULT_WAIT_MS 180000
#define DAEMON_POLL_MS  50
#define CLUSTER_POLL_MS 250
#define CLUSTER_LOOK_MS 10000
#define QUIET_MS        1000 /* a monitor ends before this and needs no message */

/* All waiting is done here and not in the daemon, so that an interrupted command leaves
 * no request behind. */
struct waiting {
    ovnha_msec began;
    long limit_ms;
    const char *announced;
};

/* Sleeps for 'ms' and returns true, or reports that the wait for 'what' has timed out. */
static bool wait_more(struct waiting *waiting, const char *what, int ms)
{
    const ovnha_msec waited = ovnha_now() - waiting->began;
    const double limit = (double)waiting->limit_ms / 1000;

    if (waited >= waiting->limit_ms) {
        ovnha_activity_hide();
        fprintf(stderr,
                "ovnha: %s did not finish within %g s: check 'ovnha status', or increase "
                "--timeout\n",
                what, limit);
        return false;
    }
    if (waiting->announced != what && waited >= QUIET_MS) {
        ovnha_activity_hide();
        fprintf(stderr, "ovnha: waiting up to %g s for %s\n", limit, what);
        waiting->announced = what;
    }
    ovnha_activity_step("Waiting for %s", what);
    poll(NULL, 0, ms);
    return true;
}

/* Whether this node is known to run no daemon for 'resource', or for any if NULL. */
static bool lacks_daemon(const char *resource)
{
    const char *state = ovnha_env_state_dir(ovnha_env_variable, NULL);
    char name[OVNHA_NODE_SIZE], path[PATH_MAX];

    if (!resource) {
        const size_t n = ovnha_cli_find_resources(OVNHA_STATE_CONTROL, name);

        if (n != 1) {
            return n == 0 && !ovnha_cli_takes_root(state);
        }
        resource = name;
    }
    /* A container that was killed leaves the socket behind on its host. */
    ovnha_cli_state_path(resource, OVNHA_STATE_CONTROL, path);
    return !ovnha_cli_takes_root(path) && ovnha_cli_listener_pid(path) == 0;
}

/* Whether Pacemaker is in a transition, or is still electing its DC. */
static bool pacemaker_is_busy(const char *resource)
{
    const struct ovnha_cli_limit limit = {
        .deadline = ovnha_deadline_after(ovnha_now(), CLUSTER_LOOK_MS)};
    struct ovnha_cli_cluster cluster;
    char state[OVNHA_CLI_STATE_SIZE];
    const bool busy =
        ovnha_cli_cluster_read(resource, limit, &cluster, NULL) == OVNHA_OK &&
        strcmp(ovnha_cli_cluster_state(cluster.dc, limit, state), "S_IDLE") != 0;

    ovnha_cli_cluster_free(&cluster);
    return busy;
}

/* Disaster recovery restores quorum just before this command.  Pacemaker then starts the
 * resource, and the daemon is the last step of that. */
static void await_start(struct waiting *waiting, const char *resource)
{
    ovnha_activity_step("Reading the cluster status");
    while (lacks_daemon(resource) && pacemaker_is_busy(resource) &&
           wait_more(waiting, "the Pacemaker transition", CLUSTER_POLL_MS)) {
    }
    ovnha_activity_hide();
}

/* Sends 'method' to the daemon, and again for as long as an operation keeps the daemon
 * busy.  After a timeout, returns the daemon's last answer. */
static enum ovnha_result ask_when_idle(struct waiting *waiting, const char *resource,
                                       const char *method, char **reply,
                                       struct ovnha_err *err)
{
    ovnha_activity_step("Waiting for the ovnha daemon");
    for (;;) {
        const enum ovnha_result result = ovnha_cli_ask(resource, method, reply, err);

        if (!ovnha_refusal_is_busy(result == OVNHA_OK ? *reply : err->text) ||
            !wait_more(waiting, "the resource operation on this node", DAEMON_POLL_MS)) {
            ovnha_activity_hide();
            return result;
        }
        free(*reply);
        *reply = NULL;
    }
}

/* What tells one copy from another: how old each is, and how large. */
static void print_copies(const struct ovnha_overview *overview)
{
    char when[OVNHA_STAMP_SIZE];

    printf("\nDatabases on the reachable nodes:\n");
    for (size_t i = 0; i < overview->n_nodes; i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        for (size_t d = 0; d < node->n_dbs; d++) {
            const struct ovnha_overview_db *db = &node->db[d];

            ovnha_stamp_local(db->written_at * 1000, when);
            printf("    %-12s %-5s last write %s, %lld bytes%s\n", node->name, db->name,
                   db->written_at > 0 ? when : "unknown", (long long)db->bytes,
                   strcmp(node->name, overview->self) == 0 ? ", on this node" : "");
        }
    }
}

/* What there is to lose, and how to go on; unless there is nothing to accept. */
static int explain(const struct ovnha_cli *cli, struct waiting *waiting,
                   const char *resource)
{
    struct ovnha_err err;
    static struct ovnha_role_changes history;
    char *objection = NULL, *reply = NULL, path[PATH_MAX];
    size_t n_damaged;

    if (ask_when_idle(waiting, resource, "ovnha/object-to-loss", &objection, &err) !=
        OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return EXIT_UNKNOWN;
    }
    if (objection[0]) {
        fprintf(stderr, "ovnha: refused: %s\n", objection);
        free(objection);
        return EXIT_CRITICAL;
    }
    free(objection);
    ovnha_activity_step("Reading the cluster status");
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);

    ovnha_activity_hide();
    if (ovnha_refuse_worse_copy(stderr, overview)) {
        ovnha_overview_free(overview);
        return EXIT_CRITICAL;
    }
    const int code = ovnha_cli_show(stdout, cli, overview);

    if (!overview->histories.differ) { /* the status has compared them */
        print_copies(overview);
    }
    ovnha_cli_state_path(resource, OVNHA_STATE_HISTORY, path);
    if (ovnha_role_changes_read(path, &history, &n_damaged, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
    }
    ovnha_print_stakes(stdout, overview, &history);
    json_t *report = ovnha_cli_ask(resource, "ovnha/status", &reply, &err) == OVNHA_OK
                         ? json_loads(reply, 0, NULL)
                         : NULL;

    ovnha_print_better_kept(stdout, overview, report);
    json_decref(report);
    free(reply);
    ovnha_overview_free(overview);
    printf("\nThis command makes the databases of THIS node authoritative. Changes\n"
           "that exist only on other nodes will be lost, including changes to\n"
           "Pacemaker's configuration. If a missing node can be recovered, wait for\n"
           "it instead. If the databases are on a volume that is not mounted, mount\n"
           "it instead. To continue:\n"
           "    ovnha accept-loss --yes\n");
    return code == EXIT_UNKNOWN ? code : EXIT_WARNING;
}

/* After a timeout or a hangup the helper may have done it, or be about to.  Whoever took
 * that for a no would go on to another node, and choose two copies. */
static int failure(enum ovnha_result result, const struct ovnha_err *err)
{
    if (result == OVNHA_ERR_TIMEOUT || result == OVNHA_ERR_LOST) {
        fprintf(stderr,
                "ovnha: the request may or may not have taken effect: %s\n"
                "Do not run accept-loss on another node until 'ovnha status' on this\n"
                "node shows the outcome.\n",
                err->text);
        return EXIT_UNKNOWN;
    }
    fprintf(stderr, "ovnha: not done: %s\n", err->text);
    return EXIT_CRITICAL;
}

int ovnha_cli_accept_loss(const struct ovnha_cli *cli)
{
    struct waiting waiting = {
        .began = ovnha_now(),
        .limit_ms = cli->timeout_ms ? cli->timeout_ms : DEFAULT_WAIT_MS,
    };
    char resource[OVNHA_NODE_SIZE];
    struct ovnha_err err;
    char *reply = NULL;

    ovnha_activity_begin(cli);
    await_start(&waiting, cli->resource);
    if (!ovnha_cli_choose_resource(cli, resource)) {
        return EXIT_UNKNOWN;
    }
    if (!cli->yes) {
        return explain(cli, &waiting, resource);
    }
    /* Only to wait until the daemon has heard its peers.  The request repeats any error. */
    (void)ask_when_idle(&waiting, resource, "ovnha/object-to-loss", &reply, &err);
    free(reply);
    reply = NULL;
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const bool is_refused = ovnha_refuse_worse_copy(stderr, overview);

    ovnha_overview_free(overview);
    if (is_refused) {
        return EXIT_CRITICAL;
    }
    const enum ovnha_result result =
        ask_when_idle(&waiting, resource, "ovnha/accept-loss", &reply, &err);

    if (result != OVNHA_OK) {
        return failure(result, &err);
    }
    printf("%s\n", reply);
    free(reply);
    return EXIT_OK;
}
