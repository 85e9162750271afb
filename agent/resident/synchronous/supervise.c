/* SPDX-License-Identifier: Apache-2.0 */
/* Restarts a gate that has exited or hangs, and stops one whose server is gone. */
#include "private.h"

#include <stdio.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/service/gate_process.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/view.h"
#include "libovnha/rules/restart_rate.h"

static const struct ovnha_restart_rate restart_rate = {.max = GATE_RESTARTS_MAX,
                                                       .within_ms = 60000};

/* After a failed start, and between restarts of an unmanaged resource beyond the limit.
 */
#define RETRY_MS 200

static void task_ended(json_t *report, void *aux)
{
    struct resident_gate *gate = aux;
    const char *error = json_string_value(json_object_get(report, "error"));

    gate->task = NULL;
    ovnha_text_copy(gate->error.text, sizeof gate->error.text, error ? error : "");
    if (error) {
        qb_log(LOG_ERR, "%s", error);
        gate->retry_at = ovnha_deadline_after(ovnha_now(), RETRY_MS);
    }
    ovnha_synchronous_poll(gate->r);
    ovnha_resident_wake(gate->r);
}

static void start_task(struct resident_gate *gate, enum gate_task_kind kind)
{
    ovnha_gate_disconnect(gate);
    gate->task = ovnha_gate_task_start(gate->r, kind, gate->i, task_ended, gate);
    if (!gate->task) {
        qb_log(LOG_ERR, "cannot start a process to manage the gate of %s",
               ovnha_gate_name(gate));
    }
}

static void set_failed(struct resident *r, bool failed)
{
    r->synchronous->has_failed = failed;
    ovnha_synchronous_set_flag(r, OVNHA_STATE_GATE_FAILED, failed);
}

/* The decision of this turn ends the service.  The next monitor operation then fails, and
 * Pacemaker recovers the resource.  It must prefer another node. */
static void give_up(struct resident_gate *gate)
{
    struct ovnha_err *why = &gate->r->synchronous->lost_gate;

    snprintf(why->text, sizeof why->text,
             "the gate of %s failed after %d restarts in a minute%s%.300s",
             ovnha_gate_name(gate), GATE_RESTARTS_MAX, gate->error.text[0] ? ": " : "",
             gate->error.text);
    ovnha_gate_disconnect(gate);
    set_failed(gate->r, true);
    ovnha_resident_wake(gate->r);
}

static const char *describe_fault(const struct resident_gate *gate)
{
    if (ovnha_gate_has_wrong_mode(gate)) {
        return "does not match synchronous_durable";
    }
    return gate->connection.link ? "does not respond" : "is not running";
}

/* An unmanaged resource has no other node to fall back on. */
static void restart(struct resident_gate *gate)
{
    const bool is_frequent =
        !ovnha_restart_rate_allows(&restart_rate, gate->restarted_at, ovnha_now());

    gate->failed_at = gate->failed_at ? gate->failed_at : ovnha_now();
    if (is_frequent && !ovnha_view_is_unmanaged(gate->r)) {
        if (ovnha_resident_is_managed(gate->r)) {
            give_up(gate);
        }
        return;
    }
    qb_log(LOG_WARNING, "the gate of %s %s: restarting it", ovnha_gate_name(gate),
           describe_fault(gate));
    ovnha_journal_note(gate->r, (struct ovnha_event){.kind = OVNHA_EVENT_GATE_FAILED,
                                                     .subject = ovnha_gate_name(gate),
                                                     .detail = describe_fault(gate)});
    ovnha_restart_rate_note(&restart_rate, gate->restarted_at, ovnha_now());
    gate->n_restarts++;
    gate->retry_at = is_frequent ? ovnha_deadline_after(ovnha_now(), RETRY_MS) : 0;
    start_task(gate, GATE_TASK_RESTART);
}

/* Plans start and stop gates too, except for that which recovers ovn-northd. */
bool ovnha_synchronous_may_intervene(struct resident *r)
{
    return (ovnha_resident_may_begin(r) || (ovnha_pacemaker_job(r) == RESIDENT_NORTHD &&
                                            !ovnha_synchronous_is_busy(r))) &&
           !ovnha_core_is_exiting(r) && !ovnha_resident_is_dying(r) &&
           !ovnha_roles_recovery_postponed(r);
}

/* A load balancer takes an open port for an active node. */
bool ovnha_synchronous_lacks_server(const struct resident *r, size_t i)
{
    const struct ovnha_server_facts *server = &ovnha_instance_facts(r)->server[i];

    return server->presence == OVNHA_PRESENCE_ABSENT ||
           (server->answered && server->sync.state == OVNHA_SYNC_BACKUP);
}

static void supervise(struct resident_gate *gate)
{
    if (!ovnha_client_gate_is_wanted(gate->r->context, gate->i)) {
        gate->failed_at = 0;
        return;
    }
    if (!ovnha_deadline_passed(gate->retry_at, ovnha_now())) {
        return;
    }
    const bool is_down = !gate->connection.link || ovnha_gate_hangs(gate);
    const bool is_outdated =
        ovnha_gate_has_wrong_mode(gate) && !ovnha_view_is_unmanaged(gate->r);

    if (is_down) {
        ovnha_pacemaker_interrupt_monitor(gate->r);
    }
    if (!ovnha_synchronous_may_intervene(gate->r)) {
        return;
    }
    if (ovnha_synchronous_lacks_server(gate->r, gate->i)) {
        qb_log(LOG_NOTICE, "stopping the gate of %s: its server is not active",
               ovnha_gate_name(gate));
        start_task(gate, GATE_TASK_STOP);
    } else if (is_down || is_outdated) {
        restart(gate);
    }
}

void ovnha_synchronous_supervise(struct resident *r)
{
    if (r->synchronous->has_failed &&
        (ovnha_resident_serving_peer(r) || ovnha_resident_is_promoting(r))) {
        set_failed(r, false);
    }
    if (!ovnha_synchronous_is_on(r)) {
        return;
    }
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        ovnha_gate_settle_stamp(&r->synchronous->gate[g]);
    }
    ovnha_synchronous_poll(r);
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        supervise(&r->synchronous->gate[g]);
    }
}
