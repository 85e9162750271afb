/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the trial of a node that has not served its clients. */
#include "service_search.h"

/* Between the critical status and the move.  A short fault costs no switchover, and the
 * alert is sent before the transition. */
#define MOVE_AFTER_MS 5000

/* The outage is over when the active node has had no failing port for this long. */
#define OVER_AFTER_MS 30000

/* Long enough for a complete check of a node that has just been demoted. */
#define READY_MS 10000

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
    const uint32_t n_unexplained = facts->n_failing - facts->n_diagnosed;

    if (n_unexplained > search->n_unexplained) {
        search->n_unexplained = n_unexplained;
    }
}

bool ovnha_search_is_diagnosed(const struct ovnha_search *search)
{
    return search->trial.turn && search->trial.n_failed > search->n_unexplained;
}

/* The diagnosed fault has ended, and the active node has failed its own trial.  This
 * counts only once, because a fault may show only while its node is active. */
static void note_recovery(struct ovnha_search *search,
                          const struct ovnha_search_facts *facts, ovnha_msec now)
{
    const bool is_needed = facts->n_failing && facts->n_failed;
    const bool may_recover = ovnha_search_is_diagnosed(search) && !search->has_recovered;

    note(&search->ready_since, facts->is_ready && !facts->is_active, now);
    if (!is_needed || !may_recover) {
        return;
    }
    if (has_lasted(search->ready_since, READY_MS, now)) {
        search->has_recovered = true;
        search->trial.n_failed = search->n_unexplained;
        search->trial.turn = search->trial.n_failed ? search->trial.turn : 0;
    }
}

/* A node that is promoted despite its trial is either the best one, or the choice of an
 * administrator or a constraint.  It then keeps the role against equally bad nodes. */
static void note_role(struct ovnha_search *search, bool is_active)
{
    if (is_active && !search->was_active && search->trial.turn) {
        search->trial.turn = 1;
    }
    search->is_released = search->is_released && !is_active;
    search->was_active = is_active;
}

void ovnha_search_observe(struct ovnha_search *search,
                          const struct ovnha_search_facts *facts, ovnha_msec now)
{
    note_role(search, facts->is_active);
    note_recovery(search, facts, now);
    search->is_equal = facts->n_failed >= search->trial.n_failed;
    note(&search->failed_since, facts->is_active && facts->may_move, now);
    note(&search->served_since, facts->has_active && !facts->n_failing, now);
    if (has_lasted(search->failed_since, MOVE_AFTER_MS, now)) {
        record_failure(search, facts);
    }
    if (has_lasted(search->served_since, OVER_AFTER_MS, now)) {
        search->n_outages = facts->is_active ? 0 : search->n_outages;
        search->trial.turn = 0;
        search->has_recovered = false;
        /* Without its path, a node that a constraint pulls back would fail again. */
        if (!ovnha_search_is_final(search) && !facts->has_lost_path) {
            search->trial.n_failed = search->n_unexplained = 0;
        }
    }
}

void ovnha_search_release(struct ovnha_search *search)
{
    search->n_outages = 0;
    search->is_released = true;
}

/* A location preference must not bring the role back from a node that may be better. */
bool ovnha_search_withholds(const struct ovnha_search *search, ovnha_msec now)
{
    if (search->was_active) {
        return has_lasted(search->failed_since, MOVE_AFTER_MS, now);
    }
    return search->trial.n_failed && !search->is_released && !search->is_equal;
}

bool ovnha_trial_is_better(const struct ovnha_trial *trial,
                           const struct ovnha_trial *than)
{
    return trial->n_failed != than->n_failed ? trial->n_failed < than->n_failed
                                             : trial->turn < than->turn;
}
