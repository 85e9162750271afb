/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether ovn-northd has stopped applying changes. */
#include "northd_stall.h"

/* A commit can fail once or twice because of a concurrent change. */
#define FAILING_MS 14000

#define BEHIND_MIN_MS 30000
#define BEHIND_MAX_MS 600000
#define USUAL_FACTOR  4

static void observe_cfg(struct ovnha_northd_stall *stall,
                        const struct ovnha_northd_sample *sample)
{
    const bool is_behind = sample->sb_cfg < sample->nb_cfg;

    if (stall->behind_since && (!is_behind || sample->sb_cfg != stall->last.sb_cfg)) {
        const ovnha_msec took = sample->at - stall->behind_since;

        if (!stall->failing_since) {
            stall->usual_ms =
                took > stall->usual_ms ? took : (stall->usual_ms + took) / 2;
        }
        stall->behind_since = 0;
    }
    if (is_behind && !stall->behind_since) {
        stall->behind_since = sample->at;
    }
    stall->last.sb_cfg = sample->sb_cfg;
}

/* The counters cover both databases.  A computation commits at most once to each. */
static void observe_commits(struct ovnha_northd_stall *stall,
                            const struct ovnha_northd_sample *sample)
{
    const uint64_t failed = sample->failed - stall->last.failed;

    if (!stall->last.has_commits || failed == 0 ||
        failed < sample->successful - stall->last.successful) {
        stall->failing_since = 0;
    } else if (!stall->failing_since) {
        stall->failing_since = sample->at;
    }
    stall->last.has_commits = true;
    stall->last.failed = sample->failed;
    stall->last.successful = sample->successful;
}

void ovnha_northd_stall_observe(struct ovnha_northd_stall *stall,
                                const struct ovnha_northd_sample *sample)
{
    if (sample->has_cfg) {
        observe_cfg(stall, sample);
    }
    if (sample->pid != stall->last.pid) {
        stall->last.pid = sample->pid;
        stall->last.has_commits = false;
        stall->failing_since = 0;
    }
    if (sample->has_commits) {
        observe_commits(stall, sample);
    }
    /* Time counts only as far as a sample confirms the stall. */
    if (stall->failing_since ? sample->has_commits : sample->has_cfg) {
        stall->last.at = sample->at;
    }
}

ovnha_msec ovnha_northd_stall_ms(const struct ovnha_northd_stall *stall, bool *is_failing)
{
    const ovnha_msec failing =
        stall->failing_since ? stall->last.at - stall->failing_since : 0;
    const ovnha_msec behind =
        stall->behind_since ? stall->last.at - stall->behind_since : 0;

    *is_failing = failing >= FAILING_MS;
    if (*is_failing) {
        return failing;
    }
    return behind >= BEHIND_MAX_MS ||
                   (behind >= BEHIND_MIN_MS && behind >= USUAL_FACTOR * stall->usual_ms)
               ? behind
               : 0;
}
