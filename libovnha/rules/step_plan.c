/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a step into substeps, and runs them in order. */
#include "step_plan.h"

#include "step_rules.h"

void ovnha_step_decide(const struct ovnha_step_input *in, struct ovnha_substeps *list)
{
    static ovnha_step_rule *const rules[OVNHA_STEP_REMEMBER + 1] = {
        [OVNHA_STEP_START_SERVER] = ovnha_rule_start_server,
        [OVNHA_STEP_STOP_SERVER] = ovnha_rule_stop_server,
        [OVNHA_STEP_MAKE_WRITABLE] = ovnha_rule_make_writable,
        [OVNHA_STEP_FOLLOW] = ovnha_rule_follow,
        [OVNHA_STEP_FOLLOW_OR_HOLD] = ovnha_rule_follow,
        [OVNHA_STEP_WRITE_ROWS] = ovnha_rule_write_rows,
        [OVNHA_STEP_OPEN_REPLICAS] = ovnha_rule_open_replicas,
        [OVNHA_STEP_OPEN_CLIENTS] = ovnha_rule_open_clients,
        [OVNHA_STEP_CLOSE_CLIENTS] = ovnha_rule_close_clients,
    };

    list->n = 0;
    list->refusal.text[0] = '\0';
    if (rules[in->step->kind]) {
        rules[in->step->kind](in, list);
    }
}

enum ovnha_result ovnha_step_run(const struct ovnha_facts *facts,
                                 const struct ovnha_step *step,
                                 struct ovnha_step_facts *found, ovnha_substep_run *run,
                                 void *aux, struct ovnha_err *err)
{
    const struct ovnha_step_input in = {.facts = facts, .step = step, .found = found};
    enum ovnha_result first = OVNHA_OK;
    struct ovnha_substeps list;

    ovnha_step_decide(&in, &list);
    for (size_t k = 0; k < list.n; k++) {
        struct ovnha_err why = {""};
        const enum ovnha_result result = run(list.item[k].kind, aux, &why);

        if (result != OVNHA_OK && !list.item[k].continues) {
            return ovnha_fail(err, result, "%s", why.text);
        }
        if (result != OVNHA_OK && first == OVNHA_OK) {
            first = ovnha_fail(err, result, "%s", why.text);
            found->has_failed = true;
        }
        ovnha_step_decide(&in, &list);
    }
    return list.refusal.text[0]
               ? ovnha_fail(err, OVNHA_ERR_REFUSED, "%s", list.refusal.text)
               : first;
}
