/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha accept-loss: choose this node's copy where no rule can. */

#include "cli/base/common.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/deadline.h>

#include "agent/resident/accept.h"
#include "cli/base/stamp.h"
#include "cli/view/overview.h"

#define DEFAULT_WAIT_MS 180000
#define RETRY_MS        50
#define QUIET_MS        1000 /* a monitor is over before this, and is not worth a message */

/* Sends 'method' to the daemon, and again for as long as an operation keeps the daemon
 * busy.  The waiting is done here and not in the daemon, so that an interrupted command
 * leaves no request behind.  After a timeout, the daemon's last answer is returned. */
static enum ovnha_result ask_when_idle(const struct ovnha_cli *cli, const char *resource,
                                       const char *method, char **reply,
                                       struct ovnha_err *err)
{
    const long wait_ms = cli->timeout_ms ? cli->timeout_ms : DEFAULT_WAIT_MS;
    const ovnha_msec began = ovnha_now();
    bool announced = false;

    for (;;) {
        const enum ovnha_result result = ovnha_cli_ask(resource, method, reply, err);

        if (!strstr(result == OVNHA_OK ? *reply : err->text, OVNHA_ACCEPT_BUSY)) {
            return result;
        }
        if (ovnha_now() - began >= wait_ms) {
            fprintf(stderr,
                    "ovnha: the operation has not ended within %g s: check 'ovnha "
                    "status', or raise --timeout\n",
                    (double)wait_ms / 1000);
            return result;
        }
        free(*reply);
        *reply = NULL;
        if (!announced && ovnha_now() - began >= QUIET_MS) {
            fprintf(stderr, "ovnha: waiting up to %g s for an operation on this node\n",
                    (double)wait_ms / 1000);
            announced = true;
        }
        poll(NULL, 0, RETRY_MS);
    }
}

/* What tells one copy from another: how old each is, and how large. */
static void print_copies(const struct ovnha_overview *overview)
{
    char when[OVNHA_STAMP_SIZE];

    printf("\nThe copies that can be heard:\n");
    for (size_t i = 0; i < overview->n_nodes; i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        for (size_t d = 0; d < node->n_dbs; d++) {
            const struct ovnha_overview_db *db = &node->db[d];

            ovnha_stamp_local(db->written_at * 1000, when);
            printf("    %-12s %-5s last write %s, %lld bytes%s\n", node->name, db->name,
                   db->written_at > 0 ? when : "not known", (long long)db->bytes,
                   strcmp(node->name, overview->self) == 0 ? ", on this node" : "");
        }
    }
}

/* What there is to lose, and how to go on; unless there is nothing to accept. */
static int explain(const struct ovnha_cli *cli, const char *resource)
{
    struct ovnha_err err;
    char *objection = NULL;

    if (ask_when_idle(cli, resource, "ovnha/object-to-loss", &objection, &err) !=
        OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return EXIT_UNKNOWN;
    }
    if (objection[0]) {
        fprintf(stderr, "ovnha: not now: %s\n", objection);
        free(objection);
        return EXIT_CRITICAL;
    }
    free(objection);
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const int code = ovnha_cli_show(stdout, cli, overview);

    print_copies(overview);
    ovnha_overview_free(overview);
    printf("\nThis chooses the copy of THIS node.  Whatever only other copies hold is "
           "lost to the\ncluster: wait for the nodes named above if they can come "
           "back.  To go on:\n    ovnha accept-loss --yes\n");
    return code == EXIT_UNKNOWN ? code : EXIT_WARNING;
}

/* After a timeout or a hangup the helper may have done it, or be about to.  Whoever took
 * that for a no would go on to another node, and choose two copies. */
static int failure(enum ovnha_result result, const struct ovnha_err *err)
{
    if (result == OVNHA_ERR_TIMEOUT || result == OVNHA_ERR_LOST) {
        fprintf(stderr,
                "ovnha: not known whether it is done: %s\n"
                "Choose no other copy before 'ovnha status' has answered on this node.\n",
                err->text);
        return EXIT_UNKNOWN;
    }
    fprintf(stderr, "ovnha: not done: %s\n", err->text);
    return EXIT_CRITICAL;
}

int ovnha_cli_accept_loss(const struct ovnha_cli *cli)
{
    char resource[OVNHA_NODE_SIZE];
    struct ovnha_err err;
    char *reply = NULL;

    if (!ovnha_cli_choose_resource(cli, resource)) {
        return EXIT_UNKNOWN;
    }
    if (!cli->yes) {
        return explain(cli, resource);
    }
    const enum ovnha_result result =
        ask_when_idle(cli, resource, "ovnha/accept-loss", &reply, &err);

    if (result != OVNHA_OK) {
        return failure(result, &err);
    }
    printf("%s\n", reply);
    free(reply);
    return EXIT_OK;
}
