/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the rows that decided on each node. */
#include "decision.h"

#include <string.h>

#include <ovnha/eligibility.h>

static bool is_lowered(const char *score)
{
    return score[0] && ovnha_cli_score(score) < OVNHA_SCORE_FOLLOWING;
}

static bool has_lowered_score(const struct ovnha_overview_node *node)
{
    return is_lowered(node->decision.score_value) || is_lowered(node->seen->score);
}

static bool differs_in_pacemaker(const struct ovnha_overview_node *node)
{
    return node->seen->score[0] &&
           strcmp(node->seen->score, node->decision.score_value) != 0;
}

/* A row that repeats the verdict's reason names its condition, too. */
static void print_reason(FILE *out, const struct ovnha_overview_decision *decision,
                         const struct ovnha_overview_row *row)
{
    const char *condition =
        strcmp(row->reason, decision->verdict.reason) == 0 ? decision->condition : "";

    fprintf(out, "%s [%s%s%s]\n", row->reason, row->name, condition[0] ? ": " : "",
            condition);
}

void ovnha_print_lowered_scores(FILE *out, const struct ovnha_overview *overview)
{
    const char *gap = "\n";

    for (size_t i = 0; i < overview->n_nodes; i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        if (!node->decision.score.name[0]) {
            continue;
        }
        if (!has_lowered_score(node)) {
            continue;
        }
        fprintf(out, "%sscore        %s on %s: ", gap, node->decision.score_value,
                node->name);
        print_reason(out, &node->decision, &node->decision.score);
        if (differs_in_pacemaker(node)) {
            fprintf(out, "publication  Pacemaker has %s: ", node->seen->score);
            print_reason(out, &node->decision, &node->decision.publication);
        }
        gap = "";
    }
}

static void print_row(FILE *out, const struct ovnha_overview_decision *decision,
                      const char *table, const char *subject,
                      const struct ovnha_overview_row *row)
{
    if (row->name[0]) {
        fprintf(out, "  %-11s %s%s", table, subject, subject[0] ? ": " : "");
        print_reason(out, decision, row);
    }
}

void ovnha_print_decision(FILE *out, const struct ovnha_overview_node *node)
{
    const struct ovnha_overview_decision *decision = &node->decision;

    if (node->standing_cause[0]) {
        fprintf(out, "  %-11s %s [%s]\n", "standing", node->standing,
                node->standing_cause);
    } else if (node->standing[0]) {
        fprintf(out, "  %-11s %s\n", "standing", node->standing);
    }
    print_row(out, decision, "verdict", "", &decision->verdict);
    print_row(out, decision, "service", "", &decision->service);
    print_row(out, decision, "score", decision->score_value, &decision->score);
    print_row(out, decision, "publication", "", &decision->publication);
    print_row(out, decision, "response", decision->operation, &decision->response);
}
