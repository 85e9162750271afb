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

static void print_reason(FILE *out, const struct ovnha_overview_row *row)
{
    fprintf(out, "%s [%s]\n", row->reason, row->name);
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
        print_reason(out, &node->decision.score);
        if (differs_in_pacemaker(node)) {
            fprintf(out, "publication  Pacemaker has %s: ", node->seen->score);
            print_reason(out, &node->decision.publication);
        }
        gap = "";
    }
}

static void print_row(FILE *out, const char *table, const char *subject,
                      const struct ovnha_overview_row *row)
{
    if (row->name[0]) {
        fprintf(out, "  %-11s %s%s", table, subject, subject[0] ? ": " : "");
        print_reason(out, row);
    }
}

void ovnha_print_decision(FILE *out, const struct ovnha_overview_node *node)
{
    const struct ovnha_overview_decision *decision = &node->decision;

    if (node->standing[0]) {
        fprintf(out, "  %-11s %s\n", "standing", node->standing);
    }
    print_row(out, "verdict", "", &decision->verdict);
    print_row(out, "score", decision->score_value, &decision->score);
    print_row(out, "publication", "", &decision->publication);
    print_row(out, "response", decision->operation, &decision->response);
}
