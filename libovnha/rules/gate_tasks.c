/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the databases are flushed. */
#include "gate_tasks.h"

/* Clients do not wait longer for a disk that hangs. */
#define FLUSH_MS 5000

enum ovnha_flush_action ovnha_flush_decide(const struct ovnha_flush_facts *facts)
{
    if (facts->is_done) {
        return OVNHA_FLUSH_REMOVE;
    }
    /* In strict mode, the removal would release no client, and would discard the only
     * copy that is known to be complete.  An unmanaged resource cannot fail over to it.
     */
    if (facts->has_failed || ovnha_deadline_passed(facts->since + FLUSH_MS, facts->now)) {
        return facts->strict && facts->is_managed ? OVNHA_FLUSH_KEEP_REPLICA
                                                  : OVNHA_FLUSH_REMOVE_UNFLUSHED;
    }
    return !facts->is_running && facts->all_gates_hold ? OVNHA_FLUSH_START
                                                       : OVNHA_FLUSH_WAIT;
}
