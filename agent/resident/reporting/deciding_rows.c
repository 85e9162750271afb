/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the row that decided in each table of the role decision. */
#include "private.h"

#include "agent/resident/decision.h"

/* `detail` is the key of `value`, or NULL. */
static void add_row(json_t *rows, const char *table, const struct ovnha_deciding_row *row,
                    const char *detail, const char *value)
{
    if (!row->name) {
        return;
    }
    json_t *json = json_pack("{s:s}", "row", row->name);

    json_object_set_new(json, "reason", json_string(row->reason));
    if (detail) {
        json_object_set_new(json, detail, json_string(value));
    }
    json_object_set_new(rows, table, json);
}

json_t *ovnha_reporting_deciding_rows(const struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const struct resident_response *response = ovnha_decision_last_response(r);
    json_t *rows = json_object();
    char score[16];

    ovnha_score_format(decision->score.score, score);
    add_row(rows, "verdict", &decision->row.verdict, "condition",
            ovnha_promotion_condition_name(decision->grounds.condition));
    add_row(rows, "service", &decision->row.service, NULL, NULL);
    add_row(rows, "score", &decision->row.score, "value", score);
    add_row(rows, "publication", &decision->row.publication, NULL, NULL);
    add_row(rows, "response", &response->row, "operation",
            ovnha_action_to_str(response->action));
    return rows;
}
