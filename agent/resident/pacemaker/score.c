/* SPDX-License-Identifier: Apache-2.0 */
/* Publishes the promotion score, and notices when Pacemaker has dropped it. */
#include "private.h"

#include <poll.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/resident/decision.h"
#include "agent/resident/view.h"

/* By then attrd's instances have come to agree.  A value that is there already costs
 * nothing when it is written again. */
#define REPEAT_MS 15000

/* The time that attrd has to write a score to the CIB.  It doubles with each attempt to
 * restore the score. */
#define STORE_MS      2000
#define DOUBLINGS_MAX 5

static void finish_publishing(struct resident *r)
{
    struct resident_score *self = &r->pacemaker->score;
    struct ovnha_err err;

    if (r->cluster->ops->finish_score(r->cluster, &err) != OVNHA_OK) {
        self->published = (struct ovnha_published_score){.score = OVNHA_SCORE_NEVER};
        qb_log(LOG_WARNING, "%s", err.text);
        return;
    }
    self->published = (struct ovnha_published_score){self->pending, .is_known = true};
    self->stored_by = ovnha_deadline_after(ovnha_now(), STORE_MS << self->n_restores);
    ovnha_resident_tell(r);
    ovnha_resident_wake(r); /* what was done since may deserve another score */
}

static int32_t was_published(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    qb_loop_poll_del(r->loop, fd);
    finish_publishing(r);
    return 0;
}

static void publish(struct resident *r, const struct ovnha_eligibility *score, bool restores)
{
    struct resident_score *self = &r->pacemaker->score;
    struct ovnha_err err;
    char text[16];
    int fd;

    ovnha_score_format(score->score, text);
    if (restores) {
        qb_log(LOG_NOTICE, "Pacemaker has dropped this node's score of %s: restoring it", text);
        self->n_restores += self->n_restores < DOUBLINGS_MAX;
    } else {
        qb_log(LOG_NOTICE, OVNHA_LINE_SCORE, text, score->reason);
    }
    if (r->cluster->ops->start_score(r->cluster, score->score, restores, &fd, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        return;
    }
    self->published.is_pending = true;
    self->pending = score->score;
    if (qb_loop_poll_add(r->loop, QB_LOOP_MED, fd, POLLIN, r, was_published) != 0) {
        finish_publishing(r); /* waits for it */
    }
}

void ovnha_resident_repeat_score(struct resident *r)
{
    r->pacemaker->score.again_at = ovnha_deadline_after(ovnha_now(), REPEAT_MS);
}

static void check_published(struct resident *r)
{
    struct resident_score *self = &r->pacemaker->score;
    const struct resident_view *view = ovnha_view(r);

    if (self->again_at && ovnha_deadline_passed(self->again_at, ovnha_now())) {
        self->again_at = 0;
        self->published.is_known = false;
    }
    self->published.is_dropped = self->published.is_known && view->is_known &&
                                 view->lacks_score && view->read_at > self->stored_by;
    self->n_restores = view->lacks_score ? self->n_restores : 0;
}

void ovnha_resident_publish_if_changed(struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);

    check_published(r);
    ovnha_decision_keep(r);
    if (decision->publication != OVNHA_PUBLISH_NOTHING) {
        publish(r, &decision->score, decision->publication == OVNHA_PUBLISH_AGAIN);
    }
}
