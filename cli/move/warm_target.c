/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the ovn-northd and the relay of a switchover's target load before the role moves.
 */
#include "warm_target.h"

#include "cli/base/progress.h"

#define LOAD_MS   60000
#define ASK_MS    5000
#define REPEAT_MS 250

static const char relay[] = "the relay", score[] = "the promotion score";

/* Returns what is loading, or NULL.  An unguarded instance has no daemon, and an older
 * daemon refuses the command. */
static const char *find_loading(const char *resource, const char *node)
{
    json_t *json = ovnha_cli_try_ask(resource, "ovnha/prepare", node, ASK_MS);
    const bool loads = json_is_false(json_object_get(json, "ready"));
    const bool is_relay = json_is_true(json_object_get(json, "relay"));
    const bool is_score = json_is_true(json_object_get(json, "score"));

    json_decref(json);
    return !loads ? NULL : is_relay ? relay : is_score ? score : "ovn-northd";
}

bool ovnha_cli_warm_target(struct ovnha_cli_work *work, const char *resource,
                           const char *node, const char **awaited)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), LOAD_MS);

    *awaited = NULL;
    for (const char *loading; (loading = find_loading(resource, node));) {
        *awaited = loading;
        if (ovnha_deadline_passed(deadline, ovnha_now()) &&
            (loading != relay || work->cli->force)) {
            ovnha_cli_tell(work, "%s on %s has not %s within %d s; continuing", loading,
                           node, loading == score ? "returned" : "loaded",
                           LOAD_MS / 1000);
            return true;
        }
        ovnha_activity_step("Waiting for %s on %s%s", loading, node,
                            loading == score ? "" : " to load the databases");
        if (!ovnha_cli_pause(work, REPEAT_MS)) {
            if (loading == relay) {
                ovnha_cli_tell(
                    work,
                    "the relay on %s is behind: check its log there, or add --force",
                    node);
            }
            return false;
        }
    }
    return true;
}
