/* SPDX-License-Identifier: Apache-2.0 */
/* The findings about different histories. */
#include "histories.h"

#include <string.h>

#include "cli/view/best_copy.h"
#include "cli/view/judge.h"

static void append(char *text, size_t size, const char *separator, const char *item)
{
    const size_t used = strlen(text);

    snprintf(text + used, size - used, "%s%s", used ? separator : "", item);
}

static void find_held_node(const struct ovnha_overview_node *node,
                           struct ovnha_findings *f)
{
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_OTHER_HISTORY, node->name,
                       "%s does not replicate, because %s", node->name,
                       node->history.is_foreign
                           ? "it has the databases of another cluster"
                           : "its history conflicts with the site's");
    ovnha_advise(f, "to discard its history");
    ovnha_run(f, OVNHA_REINIT_NODE, node->name);
}

static void find_rivals(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    char sides[OVNHA_FINDING_TEXT / 2] = "";
    char choices[OVNHA_FINDING_TEXT / 2] = "";
    bool are_foreign = true;

    for (size_t group = 1; group <= o->histories.n_groups; group++) {
        const struct ovnha_overview_node *best = ovnha_find_best_of_history(o, group);

        append(sides, sizeof sides, " and of ", ovnha_history_nodes(o, group).text);
        are_foreign &= best->history.is_foreign;
        if (ovnha_may_accept_loss(o, best)) {
            append(choices, sizeof choices, " or ", best->name);
        }
    }
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_HISTORIES_DIFFER, "",
                       "no node is promoted: the databases of %s %s", sides,
                       are_foreign ? "belong to different clusters"
                                   : "have conflicting histories");
    ovnha_advise(f, "run on the node whose history you want to keep (%s)", choices);
    ovnha_run(f, OVNHA_ACCEPT_LOSS);
}

static void find_history_in_cib(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cib_history *cib = &o->histories.cib;
    const struct ovnha_overview_node *awaited = ovnha_overview_node(o, cib->awaited);
    const struct ovnha_overview_node *best = ovnha_find_best_of_history(o, 1);

    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_HISTORIES_DIFFER, "",
                       "no node is promoted: the CIB names another history than that of "
                       "%s, and %s may have it",
                       ovnha_history_nodes(o, 1).text, cib->awaited);
    if (!awaited || !awaited->seen->online) {
        ovnha_run(f, OVNHA_START_CLUSTER, cib->awaited);
        ovnha_then(f, OVNHA_IF_UNREACHABLE);
    } else if (awaited->heard == OVNHA_HEARD_ALL) {
        ovnha_advise(f, "mount the volumes with the databases and /var/lib/ovnha on %s",
                     cib->awaited);
    } else if (awaited->seen->standby) {
        ovnha_run(f, OVNHA_END_STANDBY, cib->awaited);
    } else {
        ovnha_advise(f, "let the resource start on %s (crm_mon -1 -rf)", cib->awaited);
    }
    ovnha_then(f, "to discard the CIB's history instead, run on %s", best->name);
    ovnha_run(f, OVNHA_ACCEPT_LOSS);
}

void ovnha_find_other_histories(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].history.state == OVNHA_HISTORY_HELD) {
            find_held_node(&o->node[i], f);
        }
    }
    if (!ovnha_histories_are_undecided(o)) {
        return;
    }
    if (o->histories.n_groups > 1) {
        find_rivals(o, f);
    } else {
        find_history_in_cib(o, f);
    }
}

void ovnha_find_discarded_history(const struct ovnha_overview *o, const char *name,
                                  struct ovnha_findings *f)
{
    const struct ovnha_overview_node *node = ovnha_overview_node(o, name);

    if (!node || !node->history.group) {
        ovnha_say(f, OVNHA_FINE,
                  "if %s has another history than the site's, that will be discarded",
                  name);
    } else if (node->history.state != OVNHA_HISTORY_OF_SITE) {
        ovnha_say(f, OVNHA_FINE, "the history of %s, which %s, will be discarded: it %s",
                  name,
                  node->history.is_foreign ? "is another cluster's"
                                           : "conflicts with the site's",
                  ovnha_history_contents(node).text);
    }
}
