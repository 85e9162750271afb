/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha switchover: a planned move of the role, and of nothing else. */

#include <stdio.h>
#include <string.h>

#include "cli/base/progress.h"
#include "cli/view/overview.h"
#include "cli/view/vip.h"
#include "mover.h"
#include "preflight.h"

#define POLL_MS   200
#define ASK_MS    10000
#define NORTHD_MS 60000

/* The node's part of the status.  Returns a new reference, or NULL without a daemon. */
static json_t *ask_node(const char *resource, const char *node)
{
    json_t *status = ovnha_cli_try_ask(resource, "ovnha/status", NULL, ASK_MS);
    json_t *answer = json_incref(json_object_get(json_object_get(status, "nodes"), node));

    json_decref(status);
    return answer;
}

static bool awaits_northd(const json_t *answer)
{
    return json_is_true(
        json_object_get(json_object_get(answer, "role-change"), "awaits_northd"));
}

static bool northd_is_failing(const json_t *answer)
{
    return json_is_true(
        json_object_get(json_object_get(answer, "northd-stall"), "failing"));
}

static void report_time(struct ovnha_cli_work *work, const json_t *change,
                        const char *key, const char *what)
{
    const json_t *ms = json_object_get(change, key);

    if (work->json) {
        json_object_set_new(work->json, key,
                            json_is_integer(ms) ? json_deep_copy(ms) : json_null());
    }
    if (json_is_integer(ms)) {
        ovnha_cli_tell(
            work, "%s %lld ms after the %s", what, (long long)json_integer_value(ms),
            json_is_integer(json_object_get(change, "duration_ms")) ? "demotion"
                                                                    : "promotion");
    }
}

/* After a switchover to `node`: reports how long ovn-northd needed to catch up and the
 * first replica to get in sync, as that node's daemon has measured it for `ovnha
 * history`.  Waits only while the daemon is still timing ovn-northd. */
static void report_recovery(struct ovnha_cli_work *work,
                            const struct ovnha_cli_resource *db, const char *node)
{
    const char *resource = db->id;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), NORTHD_MS);
    json_t *answer = ask_node(resource, node);

    ovnha_activity_step("Waiting for ovn-northd to catch up");
    while (awaits_northd(answer) && !northd_is_failing(answer) &&
           !ovnha_deadline_passed(deadline, ovnha_now()) &&
           ovnha_cli_pause(work, POLL_MS)) {
        json_decref(answer);
        answer = ask_node(resource, node);
    }
    const json_t *change = json_object_get(answer, "role-change");

    /* The probe changes nothing, so it does not wait for a replica as a write does. */
    if (ovnha_cli_synchronous_databases(db)) {
        report_time(work, change, "duration_ms", "a replica could confirm writes");
    }
    report_time(work, change, "northd_ms", "ovn-northd had caught up");
    report_time(work, change, "in_sync_ms", "a replica was in sync");
    if (northd_is_failing(answer)) {
        ovnha_cli_tell(work, "ovn-northd cannot commit its changes: see 'ovnha status'");
    } else if (awaits_northd(answer)) {
        ovnha_cli_tell(work,
                       "ovn-northd has not caught up yet: 'ovnha history' will have "
                       "the time");
    }
    json_decref(answer);
}

static int go(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
              const char *wanted)
{
    const char *resource = cluster->db->id;
    struct ovnha_cli_preflight preflight;

    ovnha_cli_preflight(cluster, wanted, &preflight);
    if (preflight.findings.worst != OVNHA_CRITICAL &&
        strcmp(preflight.from, preflight.to) != 0) {
        struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);

        ovnha_cli_preflight_hosts(overview, &preflight);
        ovnha_overview_free(overview);
    }
    if (work->json) {
        json_object_set_new(work->json, "resource", json_string(resource));
        json_object_set_new(work->json, "from", json_string(preflight.from));
        json_object_set_new(work->json, "to", json_string(preflight.to));
    } else {
        ovnha_activity_hide();
        printf("%s: switchover from %s to %s\n", resource,
               preflight.from[0] ? preflight.from : "(none)",
               preflight.to[0] ? preflight.to : "(none)");
    }
    ovnha_cli_tell_findings(work, &preflight.findings);
    if (work->cli->dry_run) {
        return ovnha_severities[preflight.findings.worst].code;
    }
    if (preflight.to[0] && strcmp(preflight.from, preflight.to) == 0) {
        ovnha_cli_tell(work, "%s is already the active node", preflight.to);
        return EXIT_OK;
    }
    if (!ovnha_cli_accepts(work, &preflight.findings)) {
        return EXIT_CRITICAL;
    }
    const int code = ovnha_cli_move(work, cluster, preflight.to);

    if (code == EXIT_OK || code == EXIT_WARNING) {
        report_recovery(work, cluster->db, preflight.to);
    }
    return code;
}

int ovnha_cli_switchover(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, go);
}
