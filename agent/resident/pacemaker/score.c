/* SPDX-License-Identifier: Apache-2.0 */
/* Publishes the promotion score, and notices when Pacemaker has dropped or changed it. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/resident/decision.h"
#include "agent/resident/view.h"

/* The time that attrd has to write a score to the CIB.  It doubles with each attempt to
 * restore the score. */
#define STORE_MS      2000
#define DOUBLINGS_MAX 5

#define WRITE_MS 5000

static enum ovnha_result write_score(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), WRITE_MS);
    const enum ovnha_result result = r->cluster->ops->set_score(r->context, r->pacemaker->score.pending, deadline, call->err);

    return result == OVNHA_OK && ovnha_decision(r)->publication == OVNHA_PUBLISH_AGAIN
               ? r->cluster->ops->restore_attributes(deadline, call->err)
               : result;
}

static void take_outcome(void *aux)
{
    struct resident *r = aux;
    struct resident_score *self = &r->pacemaker->score;
    struct ovnha_task_outcome outcome;

    if (!ovnha_task_take(&self->task, &outcome, NULL)) {
        return;
    }
    if (outcome.result != OVNHA_OK) {
        self->published = (struct ovnha_published_score){.score = OVNHA_SCORE_NEVER};
        qb_log(LOG_WARNING, "%s", outcome.err.text);
        return;
    }
    self->published = (struct ovnha_published_score){self->pending, .is_known = true};
    self->stored_by = ovnha_deadline_after(ovnha_now(), STORE_MS << self->n_restores);
    ovnha_resident_tell(r);
    ovnha_resident_wake(r); /* what was done since may deserve another score */
}

static void publish(struct resident *r, const struct ovnha_role_decision *decision)
{
    static const struct ovnha_task_class task = {.name = "ovnha-publish", .run = write_score};
    struct resident_score *self = &r->pacemaker->score;
    struct ovnha_err err;
    char text[16];

    ovnha_score_format(decision->score.score, text);
    if (decision->publication == OVNHA_PUBLISH_AGAIN) {
        qb_log(LOG_NOTICE, "Pacemaker has dropped this node's score of %s: restoring it", text);
        self->n_restores += self->n_restores < DOUBLINGS_MAX;
    } else {
        qb_log(LOG_NOTICE, OVNHA_LINE_SCORE, text, decision->score.reason);
    }
    self->pending = decision->score.score;
    self->published.is_pending =
        ovnha_task_start_watched(&self->task, &task, r, r->loop, QB_LOOP_MED,
                                 take_outcome, &err) == OVNHA_OK;
    if (!self->published.is_pending) {
        self->published.is_known = false;
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

static void check_published(struct resident *r)
{
    struct resident_score *self = &r->pacemaker->score;
    const struct resident_view *view = ovnha_view(r);
    const bool differs = view->knows_score && view->score != self->published.score;

    self->published.is_dropped = self->published.is_known && view->is_known && differs &&
                                 view->read_at > self->stored_by;
    self->n_restores = differs ? self->n_restores : 0;
}

void ovnha_resident_publish_if_changed(struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);

    check_published(r);
    ovnha_decision_keep(r);
    if (decision->publication != OVNHA_PUBLISH_NOTHING) {
        publish(r, decision);
    }
}
