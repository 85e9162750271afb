/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether the role and the virtual IP would reach a peer, and could return. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/listeners/return_path.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/view.h"

/* How long a forecast is used.  Each costs some tenths of a second of CPU time. */
#define PERMITS_MS     2000
#define OBJECTS_MS     5000
#define OBJECTS_MAX_MS 30000 /* after this many objections in a row: */
#define OBJECTIONS_MAX 24

/* Forecasts in advance pause for this many times their duration. */
#define PAUSE_FACTOR 10

/* The child's time limit, in case Pacemaker does not answer. */
#define LIMIT_S (OVNHA_FORECAST_MAX_MS / 1000 + 6)

struct answer {
    struct ovnha_forecast forecast;
    bool blocks_replicas;
};

static const char *target_of(const struct resident *r)
{
    return ovnha_peers_at(r, r->takeover->forecast_peer)->state.node;
}

static enum ovnha_result ask(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    struct answer *answer = call->data;
    const enum ovnha_result result = r->cluster->ops->forecast_move(
        r->cluster, target_of(r), &answer->forecast, call->err);

    /* Only a trial needs a way back. */
    answer->blocks_replicas = ovnha_reachability_trial(r).turn &&
                              ovnha_return_path_is_blocked(r->context, target_of(r));
    return result;
}

static const struct ovnha_task_class forecast_task = {.name = "ovnha-forecast",
                                                      .run = ask,
                                                      .data_size = sizeof(struct answer),
                                                      .limit_s = LIMIT_S,
                                                      .lost =
                                                          "Pacemaker did not respond"};

static void note(struct resident *r, const struct ovnha_task_outcome *outcome,
                 const struct answer *answer)
{
    struct resident_prospect *prospect =
        &r->takeover->prospect[r->takeover->forecast_peer];

    prospect->in_forecast = OVNHA_LACKS_ADDRESS;
    if (outcome->result != OVNHA_OK) {
        prospect->in_forecast = OVNHA_LACKS_FORECAST;
        ovnha_fail(&prospect->objection, outcome->result,
                   "cannot determine whether the virtual IP would follow: %.180s",
                   outcome->err.text);
    } else if (answer->forecast.stranded[0]) {
        ovnha_fail(&prospect->objection, OVNHA_ERR_REFUSED, "%s",
                   answer->forecast.stranded);
    } else if (strcmp(answer->forecast.promoted, target_of(r)) != 0) {
        ovnha_fail(&prospect->objection, OVNHA_ERR_REFUSED,
                   "Pacemaker would not move the role and the virtual IP to %.128s",
                   target_of(r));
    } else if (answer->blocks_replicas) {
        prospect->in_forecast = OVNHA_BLOCKS_REPLICAS;
    } else {
        *prospect = (struct resident_prospect){.in_forecast = 0};
    }
    prospect->version = r->takeover->forecast_version;
    prospect->ended_at = ovnha_now();
    if (r->takeover->is_in_advance) {
        prospect->forecast_due = 0;
        r->takeover->prepare_due +=
            outcome->result == OVNHA_OK
                ? PAUSE_FACTOR * (ovnha_now() - r->takeover->forecast_began)
                : OBJECTS_MAX_MS;
        return;
    }
    prospect->forecast_due = ovnha_deadline_after(
        ovnha_now(), !prospect->in_forecast                      ? PERMITS_MS
                     : ++prospect->n_objections > OBJECTIONS_MAX ? OBJECTS_MAX_MS
                                                                 : OBJECTS_MS);
}

static void take_answer(void *aux)
{
    struct resident *r = aux;
    struct ovnha_task_outcome outcome;
    struct answer answer;

    if (ovnha_task_take(&r->takeover->forecast, &outcome, &answer)) {
        note(r, &outcome, &answer);
        ovnha_resident_wake(r);
    }
}

static void start(struct resident *r, size_t p, enum forecast_age age)
{
    struct ovnha_task *task = &r->takeover->forecast;
    struct ovnha_task_outcome outcome;

    r->takeover->forecast_peer = p;
    r->takeover->forecast_began = ovnha_now();
    r->takeover->is_in_advance = age == FORECAST_ADVANCE;
    ovnha_text_copy(r->takeover->forecast_version.text, sizeof(struct cib_version),
                    ovnha_view(r)->version);
    outcome.result = ovnha_task_start_watched(task, &forecast_task, r, r->loop,
                                              QB_LOOP_HIGH, take_answer, &outcome.err);
    if (outcome.result != OVNHA_OK) {
        note(r, &outcome, NULL);
    }
}

/* A forecast that was awaited outlasts changes of the status, which may never pause. */
static bool is_usable(const struct resident *r, size_t p, enum forecast_age age)
{
    const struct resident_prospect *prospect = &r->takeover->prospect[p];
    const char *then = prospect->version.text, *now = ovnha_view(r)->version;

    if (!ovnha_deadline_passed(prospect->forecast_due, ovnha_now())) {
        return strncmp(then, now, strcspn(now, " ") + 1) == 0;
    }
    return age != FORECAST_FRESH && prospect->in_forecast != OVNHA_LACKS_FORECAST &&
           now[0] && strcmp(then, now) == 0;
}

bool ovnha_takeover_has_fresh_forecast(const struct resident *r, size_t p)
{
    return is_usable(r, p, FORECAST_FRESH) &&
           (!ovnha_view(r)->is_known ||
            ovnha_view(r)->read_at >= r->takeover->prospect[p].ended_at);
}

unsigned ovnha_takeover_forecast(struct resident *r, size_t p, enum forecast_age age)
{
    const struct resident_takeover *self = r->takeover;

    /* The CIB may have changed during the forecast. */
    if (ovnha_view_await_since(r, self->prospect[p].ended_at) == OVNHA_UNKNOWN) {
        return OVNHA_LACKS_ADDRESS;
    }
    if (!is_usable(r, p, age) && !ovnha_task_is_pending(&self->forecast)) {
        start(r, p, age);
    }
    return is_usable(r, p, age) ? self->prospect[p].in_forecast : OVNHA_LACKS_ADDRESS;
}

void ovnha_takeover_request_forecast(struct resident *r, size_t p)
{
    (void)ovnha_takeover_forecast(r, p, FORECAST_FRESH);
}
