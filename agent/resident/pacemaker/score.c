/* SPDX-License-Identifier: Apache-2.0 */
/* The promotion score of this copy, and when it is published. */
#include "private.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/eligibility.h>
#include <ovnha/log_line.h>
#include <ovnha/publication.h>
#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "agent/resident/takeover.h"
#include "libovnha/rules/busy_rule.h"

/* By then attrd's instances have come to agree.  A value that is there already costs
 * nothing when it is written again. */
#define REPEAT_MS 15000

/* With a large transaction, or with a replica that reads everything.  The active is not
 * replaced for that. */
static bool active_is_busy(const struct resident *r)
{
    return ovnha_busy_keeps_score(
        ovnha_instance_facts(r),
        strcmp(ovnha_sync_record(r)->active, ovnha_instance_node(r)) == 0);
}

static enum ovnha_result finish_publishing(struct resident *r, struct ovnha_err *err)
{
    r->pacemaker->score.is_publishing = false;
    return r->cluster->ops->finish_score(r->cluster, err);
}

/* What was done since may deserve another score: look again. */
static int32_t was_published(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    struct ovnha_err err;

    (void)events;
    qb_loop_poll_del(r->loop, fd);
    r->pacemaker->score.known = finish_publishing(r, &err) == OVNHA_OK;
    if (r->pacemaker->score.known) {
        r->pacemaker->score.published = r->pacemaker->score.pending;
        ovnha_resident_tell(r);
        ovnha_resident_wake(r);
    } else {
        r->pacemaker->score.published = OVNHA_SCORE_NEVER;
        qb_log(LOG_WARNING, "%s", err.text);
    }
    return 0;
}

static enum ovnha_result publish(struct resident *r, int score, struct ovnha_err *err)
{
    int fd;
    const enum ovnha_result result =
        r->cluster->ops->start_score(r->cluster, score, &fd, err);

    if (result != OVNHA_OK) {
        return result;
    }
    r->pacemaker->score.is_publishing = true;
    r->pacemaker->score.pending = score;
    if (qb_loop_poll_add(r->loop, QB_LOOP_MED, fd, POLLIN, r, was_published) != 0) {
        return finish_publishing(r, err); /* waits for it */
    }
    return OVNHA_OK;
}

/* A job is at it: from a promotion's attempt on its servers turn writable one by one,
 * and are remembered as the active's only when that is open; and from a barrier on they
 * turn read-only. */
static bool is_being_converted(const struct resident *r)
{
    const enum ovnha_condition condition = ovnha_instance_condition(r);
    const bool promoting =
        ovnha_pacemaker_is_promote_called(r) ||
        (ovnha_repl_exists(ovnha_roles_promotion(r)) &&
         ovnha_repl_same(ovnha_roles_promotion(r), ovnha_sync_record(r)));
    const bool is_between =
        condition == OVNHA_COPY_MIXED || ovnha_busy_hides_roles(ovnha_instance_facts(r));

    return (is_between && (promoting || ovnha_roles_barrier(r)[0])) ||
           (condition == OVNHA_COPY_SELF_PROMOTED && promoting);
}

static void note_generation(struct resident *r)
{
    if (strcmp(r->pacemaker->score.generation, ovnha_sync_record(r)->generation.uuid) !=
        0) {
        ovnha_text_copy(r->pacemaker->score.generation,
                        sizeof r->pacemaker->score.generation,
                        ovnha_sync_record(r)->generation.uuid);
        r->pacemaker->score.moved_at = ovnha_now();
    }
}

/* A replica, and the active that it is to follow is there.  A lagging one that waits
 * gives up its score at once, unless the new active's first beat is still to come. */
static bool is_left_out(const struct resident *r)
{
    const struct resident_peer *active =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);

    return ovnha_instance_condition(r) == OVNHA_COPY_BACKUP && active &&
           active->state.present &&
           !(ovnha_peers_awaits_better_node(r) &&
             active->beat.counter == ovnha_sync_record(r)->generation.counter);
}

/* The active, after its demote, until another one's attempt is heard of. */
static bool is_unsucceeded(struct resident *r)
{
    return ovnha_resident_lasts(
        &r->pacemaker->score.demoted_at,
        ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
            strcmp(ovnha_sync_record(r)->active, ovnha_instance_node(r)) == 0 &&
            !ovnha_sync_record(r)->attempt_node[0],
        0);
}

void ovnha_resident_repeat_score(struct resident *r)
{
    r->pacemaker->score.again_at = ovnha_deadline_after(ovnha_now(), REPEAT_MS);
}

static void forget_if_repeated(struct resident *r)
{
    if (r->pacemaker->score.again_at &&
        ovnha_deadline_passed(r->pacemaker->score.again_at, ovnha_now())) {
        r->pacemaker->score.again_at = 0;
        r->pacemaker->score.known = false;
    }
}

void ovnha_resident_publish_if_changed(struct resident *r)
{
    forget_if_repeated(r);
    ovnha_decision_make(r, NULL);
    note_generation(r);
    struct ovnha_publication_facts facts = {.known = r->pacemaker->score.known,
                                            .published = r->pacemaker->score.published,
                                            .left_out = is_left_out(r),
                                            .unsucceeded = is_unsucceeded(r)};
    struct ovnha_eligibility eligibility;
    struct ovnha_err err;
    char score[16];
    /* A node that has been busy since its promotion still has a replica's score. */
    const bool is_busy = active_is_busy(r);
    const bool is_due = ovnha_resident_is_silent(r) &&
                        (!facts.known || (facts.published > OVNHA_SCORE_NEVER &&
                                          facts.published < OVNHA_SCORE_ACTIVE));

    if ((is_busy && !is_due) || ovnha_resident_is_dying(r) ||
        ovnha_roles_recovery_postponed(r) ||
        !ovnha_resident_may(r, RESIDENT_PUBLISH_SCORE) ||
        r->pacemaker->score.is_publishing) {
        ovnha_compare_score(r, false, NULL, false);
        return;
    }
    ovnha_resident_judge(r);
    ovnha_resident_update_candidate(r);
    eligibility = is_busy ? (struct ovnha_eligibility){OVNHA_SCORE_ACTIVE, "is active"}
                          : ovnha_eligibility(ovnha_instance_facts(r));
    if (ovnha_pacemaker_awaits_check(r, eligibility.score)) {
        ovnha_compare_score(r, true, NULL, false);
        return;
    }
    ovnha_takeover_lower_score(r, &eligibility);
    ovnha_pacemaker_withhold_score(r, &eligibility);
    facts.score = eligibility.score;
    facts.converting = is_being_converted(r);
    facts.moved_at = r->pacemaker->score.moved_at;
    facts.demoted_at = r->pacemaker->score.demoted_at;
    /* -INFINITY would have it demoted when quorum is back. */
    if (ovnha_roles_awaits_quorum(r) || !ovnha_publication_is_due(&facts, ovnha_now())) {
        ovnha_compare_score(r, true, &eligibility, false);
        return;
    }
    ovnha_compare_score(r, true, &eligibility, true);
    ovnha_score_format(eligibility.score, score);
    qb_log(LOG_NOTICE, OVNHA_LINE_SCORE, score, eligibility.reason);
    if (publish(r, eligibility.score, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
