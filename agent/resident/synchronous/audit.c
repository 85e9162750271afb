/* SPDX-License-Identifier: Apache-2.0 */
/* Periodic checks of a running gate: whether other listeners bypass it. */
#include "private.h"

#include <qb/qblog.h>

#define AUDIT_MS 5000

/* The gate is busiest right after a promotion. */
#define FIRST_AUDIT_MS 1000

static bool is_new(const json_t *report, const json_t *before, const char *key)
{
    return !json_equal(json_object_get(report, key), json_object_get(before, key));
}

static void log_findings(const struct resident_gate *gate, const json_t *report)
{
    const json_t *bypassing = json_object_get(report, "bypassing");

    for (size_t k = 0;
         k < json_array_size(bypassing) && is_new(report, gate->findings, "bypassing");
         k++) {
        qb_log(LOG_CRIT,
               "the remote %s of %s bypasses the gate, so a failover can lose writes "
               "that it acknowledges: remove it",
               json_string_value(json_array_get(bypassing, k)), ovnha_gate_name(gate));
    }
}

/* A busy server fails the audit, so the last findings remain. */
static void audited(json_t *report, void *aux)
{
    struct resident_gate *gate = aux;

    gate->audit = NULL;
    if (!json_object_get(report, "error")) {
        log_findings(gate, report);
        json_decref(gate->findings);
        gate->findings = json_incref(report);
    }
}

void ovnha_synchronous_audit(struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        struct resident_gate *gate = &r->synchronous->gate[g];

        if (ovnha_resident_phase(r) != RESIDENT_SERVING) {
            gate->audit_at = ovnha_deadline_after(ovnha_now(), FIRST_AUDIT_MS);
        } else if (!gate->audit && ovnha_deadline_passed(gate->audit_at, ovnha_now())) {
            gate->audit_at = ovnha_deadline_after(ovnha_now(), AUDIT_MS);
            gate->audit =
                ovnha_gate_task_start(r, GATE_TASK_AUDIT, gate->i, audited, gate);
        }
    }
}
