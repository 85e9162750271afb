/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that this node could serve clients, before it is needed.
 *
 * A failed promotion makes Pacemaker restart the instance, and that start can fail for
 * the same cause.  The other nodes may need this one as a voter, so it must not be chosen
 * in the first place. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "agent/host/listeners/gate_check.h"
#include "agent/host/operation/gather.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"

#define EVERY_MS 5000
#define CHECK_MS 3000

/* An incomplete check neither prevents a promotion nor clears a known obstacle. */
static void check_gates(const struct resident *r, const struct ovnha_facts *facts,
                        ovnha_msec deadline, struct ovnha_err *obstacle)
{
    bool has_checked_all = true;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_err err;
        bool is_complete;
        const enum ovnha_result result =
            ovnha_gate_check(r->context, facts, i, &is_complete, deadline, &err);

        if (result == OVNHA_ERR_CONFLICT || result == OVNHA_ERR_REFUSED) {
            *obstacle = err;
            return;
        }
        has_checked_all = has_checked_all && result == OVNHA_OK && is_complete;
    }
    if (has_checked_all) {
        obstacle->text[0] = '\0';
    }
}

static enum ovnha_result check(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), CHECK_MS);
    struct ovnha_facts facts = *ovnha_instance_facts(r);
    struct resident_checked *checked = call->data;

    *checked = r->takeover->readiness.checked;
    ovnha_readiness_check(r->context, &facts, deadline, &checked->host);
    if (r->context->params.synchronous && ovnha_condition(&facts) == OVNHA_COPY_BACKUP) {
        ovnha_gather_own_address(r->context, &facts);
        check_gates(r, &facts, deadline, &checked->gate);
    }
    return OVNHA_OK;
}

static const struct ovnha_task_class check_task = {.name = "ovnha-readiness",
                                                   .run = check,
                                                   .data_size =
                                                       sizeof(struct resident_checked)};

static void take_result(void *aux)
{
    struct resident *r = aux;
    struct resident_readiness *readiness = &r->takeover->readiness;
    struct ovnha_task_outcome outcome;
    struct resident_checked checked;

    if (!ovnha_task_take(&readiness->task, &outcome, &checked) ||
        outcome.result != OVNHA_OK) {
        return;
    }
    if (checked.gate.text[0] && !readiness->checked.gate.text[0]) {
        qb_log(LOG_WARNING, "this node cannot be promoted: %s", checked.gate.text);
    }
    /* The usual result deserves no extra turn. */
    if (!readiness->is_known ||
        !checked.gate.text[0] != !readiness->checked.gate.text[0] ||
        !checked.host.hindrance.text[0] != !readiness->checked.host.hindrance.text[0]) {
        ovnha_resident_wake(r);
    }
    readiness->checked = checked;
    readiness->is_known = true;
}

/* New TLS files and the loss of the active node are reasons to check at once. */
static void advance_check(struct resident *r)
{
    struct resident_readiness *readiness = &r->takeover->readiness;
    const uint64_t stamp = ovnha_readiness_tls_stamp(&r->context->params);
    const bool has_active = ovnha_resident_is_there(r, ovnha_sync_record(r)->active);

    if (stamp != readiness->tls_stamp || (readiness->had_active && !has_active)) {
        readiness->due_at = 0;
    }
    readiness->tls_stamp = stamp;
    readiness->had_active = has_active;
}

static void start_check(struct resident *r)
{
    struct resident_readiness *readiness = &r->takeover->readiness;

    readiness->due_at = ovnha_deadline_after(ovnha_now(), EVERY_MS);
    if (ovnha_task_start_watched(&readiness->task, &check_task, r, r->loop, QB_LOOP_HIGH,
                                 take_result, NULL) != OVNHA_OK) {
        readiness->is_known = true;
    }
}

static const char *find_hindrance(const struct resident *r)
{
    const char *found = r->takeover->readiness.checked.host.hindrance.text;

    if (*ovnha_storage_state_failure(r)) {
        return ovnha_storage_state_failure(r);
    }
    if (found[0]) {
        return found;
    }
    if (*ovnha_instance_certificate_hindrance(r)) {
        return ovnha_instance_certificate_hindrance(r);
    }
    found = ovnha_resident_rejected_by_tls(r);
    return found ? found : "";
}

/* A node has given way for a taken port or for its relay, and its successor serves even
 * less.  The role must be able to return, so the trial alone ranks this node.  That does
 * not hold for TLS files or the state directory, from which it could not move again. */
static bool is_measured_by_trial(const struct resident *r, unsigned impediment)
{
    const bool has_tls_fault = r->takeover->readiness.checked.host.is_about_tls ||
                               *ovnha_instance_certificate_hindrance(r) ||
                               ovnha_resident_rejected_by_tls(r);

    if (has_tls_fault || *ovnha_storage_state_failure(r)) {
        return false;
    }
    return impediment && ovnha_reachability_has_measured(r, impediment);
}

static void note_hindrance(struct resident *r)
{
    struct resident_readiness *readiness = &r->takeover->readiness;
    const char *found = find_hindrance(r);
    const unsigned impediment =
        found[0] ? OVNHA_IS_NOT_READY
                 : ovnha_reachability_relay_impediment(r) & OVNHA_LACKS_RELAY;
    const bool is_measured = is_measured_by_trial(r, impediment);

    ovnha_reachability_note_readiness(r, !found[0] && !*ovnha_takeover_gate_obstacle(r));
    if (impediment == OVNHA_LACKS_RELAY) {
        found = ovnha_reachability_relay_hindrance(r);
    }
    if (!impediment != !readiness->impediment) {
        qb_log(impediment ? LOG_WARNING : LOG_NOTICE, "this node is %s%s",
               impediment ? "not ready to serve: " : "ready to serve again", found);
    }
    ovnha_text_copy(readiness->hindrance.text, sizeof readiness->hindrance.text, found);
    if (impediment != readiness->impediment || is_measured != readiness->is_measured) {
        readiness->impediment = impediment;
        readiness->is_measured = is_measured;
        ovnha_resident_tell(r);
    }
}

void ovnha_takeover_watch_readiness(struct resident *r)
{
    struct resident_readiness *readiness = &r->takeover->readiness;
    const bool is_due = ovnha_deadline_passed(readiness->due_at, ovnha_now());

    if (ovnha_resident_is_promoting(r) || ovnha_resident_is_restarting(r)) {
        ovnha_task_kill(&readiness->task); /* it would find this node's own gate */
        readiness->checked.gate.text[0] = '\0';
    } else if (ovnha_task_is_pending(&readiness->task)) {
        readiness->is_known = readiness->is_known || is_due; /* a disk may hang */
    } else if (ovnha_instance_condition(r) == OVNHA_COPY_BACKUP ||
               ovnha_resident_is_serving(r)) {
        readiness->is_known = readiness->is_known || readiness->due_at; /* it has died */
        advance_check(r);
        if (ovnha_deadline_passed(readiness->due_at, ovnha_now())) {
            start_check(r);
        }
    }
    note_hindrance(r);
    (void)ovnha_resident_lasts(&r->takeover->unwritable_since,
                               *ovnha_resident_write_trouble(r), 0);
}

const char *ovnha_takeover_hindrance(const struct resident *r)
{
    return r->takeover->readiness.hindrance.text;
}

uint64_t ovnha_takeover_checked_tls(const struct resident *r)
{
    return r->takeover->readiness.checked.host.tls_stamp;
}
