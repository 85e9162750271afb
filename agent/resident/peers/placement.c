/* SPDX-License-Identifier: Apache-2.0 */
/* Asks where copies may run, when the configuration has changed. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/eligibility.h>

#include "agent/cluster/relocation.h"
#include "agent/resident/membership.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* Mostly the others have come, or one of them was promoted, by then. */
#define FIRST_MS 3000
#define EVERY_MS 5000
/* The child's time limit, in case Pacemaker does not answer. */
#define LIMIT_S 10
/* Instances that are starting have reported by then. */
#define STALLED_MS 10000

static enum ovnha_result ask(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;

    return r->cluster->ops->get_placement(
        r->cluster, r->peers->placement.asks_whether_barred, call->data, call->err);
}

static const struct ovnha_task_class placement_task = {
    .name = "ovnha-placement",
    .run = ask,
    .data_size = sizeof(struct ovnha_placement),
    .limit_s = LIMIT_S,
    .lost = "Pacemaker did not respond"};

static void start_asking(struct resident *r, bool whether_barred)
{
    struct ovnha_err err;

    r->peers->placement.asks_whether_barred = whether_barred;
    if (ovnha_task_start(&r->peers->placement.task, &placement_task, r, &err) !=
        OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

/* Pacemaker calls a copy barred, too, whose own score says so. */
static void take_answer(struct resident *r)
{
    struct resident_placement *placement = &r->peers->placement;
    struct ovnha_task_outcome outcome;
    struct ovnha_placement answer;

    if (!ovnha_task_take(&placement->task, &outcome, &answer)) {
        return;
    }
    if (outcome.result != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot determine on which nodes the resource can run: %s",
               outcome.err.text);
    } else if (!placement->asks_whether_barred) {
        placement->possible = answer;
    }
    if (placement->asks_whether_barred) {
        placement->live = answer;
        placement->live.known = outcome.result == OVNHA_OK;
        placement->barred = outcome.result == OVNHA_OK &&
                            ovnha_pacemaker_published(r)->score > OVNHA_SCORE_NEVER &&
                            ovnha_placement_barred(&answer, ovnha_instance_node(r));
    }
}

/* In a new cluster, and while the record does not name its members. */
static bool awaits_configured(const struct resident *r)
{
    const bool lacks_voters =
        ovnha_sync_record(r)->voters.n == 0 || !ovnha_repl_exists(ovnha_sync_shared(r));

    for (size_t i = 0; i < ovnha_membership_nodes(r)->n && lacks_voters; i++) {
        if (!ovnha_resident_is_there(r, ovnha_membership_nodes(r)->node[i].name)) {
            return true;
        }
    }
    return false;
}

/* Whether the databases were served before, and no node with an instance can be promoted
 * although the cluster has quorum. */
static bool is_stalled(const struct resident *r)
{
    struct ovnha_repl_state newest;

    if (ovnha_resident_serving_peer(r) || ovnha_resident_may_acknowledge(r) ||
        ovnha_membership_quorate(r) != OVNHA_YES || ovnha_view_is_unmanaged(r) ||
        ovnha_instance_facts(r)->lineage.candidacy == OVNHA_MAY) {
        return false;
    }
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        if (ovnha_peers_at(r, i)->state.present && ovnha_peers_at(r, i)->offered) {
            return false;
        }
    }
    return ovnha_promotion_newest(ovnha_sync_judgement(r), &newest) &&
           newest.generation.uuid[0];
}

const char *ovnha_peers_relocation_target(const struct resident *r)
{
    const struct resident_placement *placement = &r->peers->placement;
    struct ovnha_repl_state newest;

    if (!placement->stalled_at || !placement->live.known ||
        !ovnha_deadline_passed(placement->stalled_at + STALLED_MS, ovnha_now()) ||
        !is_stalled(r) || !ovnha_promotion_newest(ovnha_sync_judgement(r), &newest)) {
        return NULL;
    }
    return ovnha_relocation_target(&placement->live, &newest, ovnha_instance_node(r));
}

void ovnha_resident_placement_changed(struct resident *r)
{
    r->peers->placement.due = ovnha_deadline_after(ovnha_now(), FIRST_MS);
}

void ovnha_resident_keep_placement(struct resident *r)
{
    const ovnha_msec now = ovnha_now();
    const bool awaits = awaits_configured(r);
    const bool is_needed =
        awaits || (!ovnha_resident_serving_peer(r) && !ovnha_resident_may_acknowledge(r));
    const bool stalled =
        ovnha_resident_lasts(&r->peers->placement.stalled_at, is_stalled(r), 0);

    if (!stalled) {
        r->peers->placement.live.known = false;
    }
    /* In a move nobody serves for a moment, and the scheduler would slow that down. */
    if (!r->peers->placement.due || !is_needed) {
        ovnha_resident_placement_changed(r);
    }
    take_answer(r);
    if (!ovnha_task_is_pending(&r->peers->placement.task) &&
        ovnha_deadline_passed(r->peers->placement.due, now)) {
        r->peers->placement.due = ovnha_deadline_after(now, EVERY_MS);
        /* A stalled node that awaits others needs both answers, in turn. */
        start_asking(r, !awaits || (stalled && !r->peers->placement.asks_whether_barred));
    }
}

bool ovnha_peers_is_banned_by_rule(const struct resident *r)
{
    return r->peers->placement.barred;
}
