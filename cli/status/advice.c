/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps `ovnha status` from advising a command that would be refused. */
#include "advice.h"

#include <string.h>

#include "cli/view/reinit_check.h"
#include "cli/view/best_copy.h"
#include "libovnha/base/shell_word.h"

/*
 * accept-loss.
 */

/* Prefers this node.  Returns NULL if every node refuses. */
static const struct ovnha_overview_node *find_accepting(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *found = NULL;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];
        const bool is_preferred = !found || strcmp(node->name, o->self) == 0;

        if (node->history.state == OVNHA_HISTORY_HELD) {
            continue;
        }
        if (is_preferred && ovnha_may_accept_loss(o, node)) {
            found = node;
        }
    }
    return found;
}

static void refuse_loss(const struct ovnha_overview *o, struct ovnha_remedy *remedy,
                        struct ovnha_remedy_step *step)
{
    const struct ovnha_overview_node *better = ovnha_find_better_copy(o, o->self);
    const struct ovnha_overview_node *best =
        better ? better : ovnha_overview_node(o, o->self);

    if (!best) {
        return;
    }
    if (best->heard == OVNHA_HEARD_ALL) {
        ovnha_remedy_refuse(remedy, step, "%s cannot accept a loss now (%.300s)",
                            best->name, best->loss_objection);
    } else {
        ovnha_remedy_refuse(
            remedy, step,
            "no node can accept a loss until the resource runs on %s, or that "
            "node is stopped (pcs cluster stop %s)",
            best->name, OVNHA_SHELL(best->name));
    }
}

static void check_accept_loss(const struct ovnha_overview *o,
                              struct ovnha_finding *finding)
{
    struct ovnha_remedy_step *step =
        ovnha_remedy_find(&finding->remedy, OVNHA_ACCEPT_LOSS);

    if (!step) {
        return;
    }
    const struct ovnha_overview_node *node = find_accepting(o);

    if (!node) {
        refuse_loss(o, &finding->remedy, step);
        return;
    }
    if (finding->kind == OVNHA_FINDING_HISTORIES_DIFFER) {
        return; /* it names its nodes */
    }
    const bool is_best =
        ovnha_find_better_copy(o, o->self) || node == ovnha_find_best_copy(o);

    if (is_best || strcmp(node->name, o->self) != 0) {
        ovnha_remedy_set_host(&finding->remedy, step, node->name, is_best);
    }
}

/*
 * reinit.
 */

static const struct ovnha_finding *find_refusal(const struct ovnha_findings *checks)
{
    for (size_t i = 0; i < checks->n; i++) {
        if (checks->finding[i].severity == OVNHA_CRITICAL) {
            return &checks->finding[i];
        }
    }
    return NULL;
}

static void check_reinit(const struct ovnha_overview *o, struct ovnha_remedy *remedy)
{
    struct ovnha_remedy_step *step = ovnha_remedy_find(remedy, OVNHA_REINIT_NODE);

    if (!step) {
        return;
    }
    const struct ovnha_overview_node *node =
        ovnha_overview_node(o, ovnha_remedy_operand(remedy, step, 0));

    if (!node || !node->in_cluster) {
        return;
    }
    struct ovnha_findings checks = {.n = 0};

    ovnha_reinit_check(&o->cluster, node->seen, &checks);

    const struct ovnha_finding *refusal = find_refusal(&checks);

    if (refusal) {
        ovnha_remedy_refuse(remedy, step, "%s cannot be reinitialized now (%.300s)",
                            node->name, refusal->text);
    }
}

void ovnha_check_advice(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < f->n; i++) {
        if (o->helper_known) {
            check_accept_loss(o, &f->finding[i]);
        }
        if (o->cluster_known) {
            check_reinit(o, &f->finding[i].remedy);
        }
    }
}
