/* SPDX-License-Identifier: Apache-2.0 */
/* Waits until the target of a move serves its clients, and reports the outcome. */
#include "served_wait.h"

#include <stdio.h>

#include "cli/base/progress.h"
#include "served.h"

#define ASK_MS  5000
#define LOOK_MS 500

#define PHRASE_SIZE 300

static json_t *ask_status(const char *resource)
{
    return ovnha_cli_try_ask(resource, "ovnha/status", NULL, ASK_MS);
}

static enum ovnha_client_path find_path(const struct ovnha_cli_cluster *cluster,
                                        const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);

    return node ? node->path : OVNHA_PATH_PRESUMED;
}

bool ovnha_cli_expects_service(const struct ovnha_cli_cluster *before, const char *to)
{
    if (find_path(before, to) != OVNHA_PATH_PRESUMED) {
        return true;
    }
    json_auto_t *status = ask_status(before->db->id);
    return ovnha_served_is_expected(status, to);
}

static void describe_role(const struct ovnha_served_watch *watch,
                          enum ovnha_served served, char text[PHRASE_SIZE])
{
    if (served == OVNHA_SERVED_RETURNED) {
        snprintf(text, PHRASE_SIZE, "the active role has returned to %.128s",
                 watch->active);
    } else if (served == OVNHA_SERVED_NO && watch->stays[0]) {
        snprintf(text, PHRASE_SIZE, "the active role has not returned (%.240s)",
                 watch->stays);
    } else {
        snprintf(text, PHRASE_SIZE, "the active role may still return");
    }
}

static void report_failure(struct ovnha_cli_work *work,
                           const struct ovnha_served_watch *watch,
                           enum ovnha_served served)
{
    const char *to = watch->target;
    const bool is_unexplained = served == OVNHA_SERVED_RETURNED && !watch->cause[0];
    char role[PHRASE_SIZE];

    if (is_unexplained) {
        ovnha_cli_complain(work,
                           "the switchover to %s failed: it has lost the active role to "
                           "%s; for the cause: ovnha status",
                           to, watch->active);
        return;
    }
    describe_role(watch, served, role);
    ovnha_cli_complain(
        work,
        "the switchover to %s %s: clients are not served there%s%s; %s; check %s %s%s, "
        "and run 'ovnha status'",
        to, ovnha_cli_interrupted() ? "was interrupted" : "failed",
        watch->cause[0] ? " on " : " yet", watch->cause, role,
        watch->doubts_path ? "the connection of" : "the network and the firewall of", to,
        watch->doubts_path ? " to the clients' network" : "");
}

static bool accept_doubt(struct ovnha_cli_work *work,
                         const struct ovnha_served_watch *watch)
{
    const bool is_acceptable = !watch->needs_verdict || work->cli->force;

    if (is_acceptable) {
        ovnha_cli_tell(work, "cannot determine whether %s serves new clients",
                       watch->target);
        return true;
    }
    ovnha_cli_complain(work,
                       "cannot determine whether %s serves new clients, and it had lost "
                       "its path to them: run 'ovnha status' there; --force accepts that",
                       watch->target);
    return false;
}

static bool is_final(enum ovnha_served served)
{
    return served != OVNHA_SERVED_PENDING && served != OVNHA_SERVED_FAILING;
}

bool ovnha_cli_await_service(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *before, const char *to)
{
    struct ovnha_served_watch watch = {
        .target = to, .needs_verdict = find_path(before, to) == OVNHA_PATH_LOST};
    enum ovnha_served served;
    bool has_told = false;

    ovnha_activity_step("Waiting for %s to serve its clients", to);
    do {
        json_t *status = ask_status(before->db->id);

        served = ovnha_served_observe(&watch, status, ovnha_now());
        json_decref(status);
        if (watch.cause[0] && !has_told) {
            ovnha_cli_tell(work, "%s does not serve clients on %s", to, watch.cause);
            has_told = true;
        }
    } while (!is_final(served) && ovnha_cli_pause(work, LOOK_MS));

    switch (served) {
    case OVNHA_SERVED_YES:
        ovnha_cli_tell(work, "%s serves its clients", to);
        return true;
    case OVNHA_SERVED_PENDING:
    case OVNHA_SERVED_UNKNOWN:
        return accept_doubt(work, &watch);
    case OVNHA_SERVED_FAILING:
    case OVNHA_SERVED_RETURNED:
    case OVNHA_SERVED_NO:
        break;
    }
    report_failure(work, &watch, served);
    return false;
}
