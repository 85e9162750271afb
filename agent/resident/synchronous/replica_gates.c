/* SPDX-License-Identifier: Apache-2.0 */
/* Supervises the gates of the asynchronous databases.  The client ports do not depend on
 * them, so their failure never moves the role. */
#include "private.h"

#include <stdio.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting/journal.h"

#define RESTART_EVERY_MS 1000

/* A gate that keeps failing to start must not fill the log. */
#define RETRY_MS 5000

static void task_ended(json_t *report, void *aux)
{
    struct resident_replica_gate *gate = aux;
    const char *error = json_string_value(json_object_get(report, "error"));

    gate->task = NULL;
    gate->silent_since = 0;
    gate->retry_at =
        ovnha_deadline_after(ovnha_now(), error ? RETRY_MS : RESTART_EVERY_MS);
    if (error) {
        qb_log(LOG_ERR, "%s", error);
        ovnha_text_copy(gate->trouble.text, sizeof gate->trouble.text, error);
    }
    ovnha_resident_wake(gate->r);
}

static void start_task(struct resident *r, size_t i, enum gate_task_kind kind)
{
    struct resident_replica_gate *gate = &r->synchronous->replica_gate[i];

    gate->r = r;
    gate->task = ovnha_gate_task_start(r, kind, i, task_ended, gate);
}

static void take_status(struct resident *r, size_t i, const json_t *status)
{
    struct resident_replica_gate *gate = &r->synchronous->replica_gate[i];
    const json_t *unbound = json_array_get(json_object_get(status, "unbound"), 0);
    const json_t *sessions = json_object_get(status, "replicas");
    uint64_t sum = 0;

    gate->trouble.text[0] = '\0';
    if (json_is_string(unbound)) {
        snprintf(gate->trouble.text, sizeof gate->trouble.text,
                 "the gate cannot listen on %s", json_string_value(unbound));
    }
    for (size_t k = 0; k < json_array_size(sessions); k++) {
        sum += (uint64_t)ovnha_gate_status_number(json_array_get(sessions, k), "id");
    }
    if (sum != gate->sum_of_ids) {
        gate->sum_of_ids = sum;
        ovnha_replica_listeners_enlarge_buffers(r->context);
    }
}

/* Returns why the gate needs a restart, or NULL. */
static const char *check(struct resident *r, size_t i)
{
    const struct resident_gate_answer *answer = ovnha_peers_ask_replica_gate(r, i);
    const bool is_absent = answer->result == OVNHA_ERR_UNAVAILABLE;
    const bool is_silent = !answer->status && !is_absent;

    if (ovnha_resident_lasts(&r->synchronous->replica_gate[i].silent_since, is_silent,
                             OVNHA_GATE_HUNG_MS)) {
        return "does not respond";
    }
    if (answer->status) {
        take_status(r, i, answer->status);
        return NULL;
    }
    return is_absent ? "is not running" : NULL;
}

/* A switchover waits for the replicas before it touches a listener. */
static bool may_restart(struct resident *r)
{
    return ovnha_synchronous_may_intervene(r) ||
           ovnha_resident_phase(r) == RESIDENT_HANDING_OVER;
}

static void handle_closed_backend(struct resident *r, size_t i)
{
    struct ovnha_err *trouble = &r->synchronous->replica_gate[i].trouble;

    if (!ovnha_synchronous_lacks_server(r, i)) {
        ovnha_text_copy(trouble->text, sizeof trouble->text,
                        "ovsdb-server has no socket for the gate; see its log");
    } else if (ovnha_synchronous_may_intervene(r)) {
        start_task(r, i, GATE_TASK_STOP);
    }
}

static void supervise(struct resident *r, size_t i)
{
    struct resident_replica_gate *gate = &r->synchronous->replica_gate[i];

    if (gate->task) {
        return;
    }
    if (!ovnha_replica_gate_is_wanted(r->context, i)) {
        *gate = (struct resident_replica_gate){.task = NULL};
        return;
    }
    if (!ovnha_deadline_passed(gate->retry_at, ovnha_now())) {
        return;
    }
    /* A demotion makes the server read-only, and closes the backend only once the
     * replicas have the last writes.  They need the gate until then. */
    if (!ovnha_replica_listeners_have_backend(r->context, i)) {
        handle_closed_backend(r, i);
        return;
    }
    const char *fault = check(r, i);

    if (!fault) {
        return;
    }
    if (may_restart(r)) {
        const char *name = ovnha_instance_settings(r)->db[i].database->name;

        qb_log(LOG_WARNING, "the gate of %s %s: restarting it", name, fault);
        ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_GATE_FAILED,
                                                   .subject = name,
                                                   .detail = fault});
        start_task(r, i, GATE_TASK_RESTART);
    }
}

void ovnha_replica_gates_supervise(struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        supervise(r, i);
    }
}
