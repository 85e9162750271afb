/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when a node that is not served gives up the active role, and to which node. */
#include "service_search.h"

/* Between the critical status and the move.  A short fault costs no switchover, and the
 * alert is sent before the transition. */
#define MOVE_AFTER_MS 5000

/* The outage is over when the active node has had no failing port for this long. */
#define OVER_AFTER_MS 30000

static void note(ovnha_msec *since, bool is_so, ovnha_msec now)
{
    if (!is_so) {
        *since = 0;
    } else if (!*since) {
        *since = now;
    }
}

static bool has_lasted(ovnha_msec since, ovnha_msec ms, ovnha_msec now)
{
    return since && now - since >= ms;
}

bool ovnha_search_is_final(const struct ovnha_search *search)
{
    return search->n_outages > 1;
}

static void record_failure(struct ovnha_search *search,
                           const struct ovnha_search_facts *facts)
{
    if (!search->trial.turn) {
        search->trial.turn = facts->last_turn + 1;
        search->n_outages += facts->last_turn == 0;
    }
    if (facts->n_failing > search->trial.n_failed) {
        search->trial.n_failed = facts->n_failing;
    }
}

void ovnha_search_observe(struct ovnha_search *search,
                          const struct ovnha_search_facts *facts, ovnha_msec now)
{
    note(&search->failed_since, facts->is_active && facts->is_confirmed, now);
    note(&search->served_since, facts->has_active && !facts->n_failing, now);
    if (has_lasted(search->failed_since, MOVE_AFTER_MS, now)) {
        record_failure(search, facts);
    }
    if (has_lasted(search->served_since, OVER_AFTER_MS, now)) {
        search->n_outages = facts->is_active ? 0 : search->n_outages;
        search->trial.turn = 0;
        if (!ovnha_search_is_final(search)) {
            search->trial.n_failed = 0;
        }
    }
}

bool ovnha_search_yields_to(const struct ovnha_search *search, bool is_active,
                            const struct ovnha_trial *other, ovnha_msec now)
{
    const struct ovnha_trial *own = &search->trial;

    if (is_active && !has_lasted(search->failed_since, MOVE_AFTER_MS, now)) {
        return false;
    }
    return other->n_failed != own->n_failed ? other->n_failed < own->n_failed
                                            : other->turn < own->turn;
}
