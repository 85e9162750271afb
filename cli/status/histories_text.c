/* SPDX-License-Identifier: Apache-2.0 */
/* Compares different histories for the administrator who must choose one. */
#include "histories.h"

#include <string.h>

#include "cli/base/stamp.h"
#include "cli/view/best_copy.h"
#include "text.h"

#define INDENT "             "

struct ovnha_history_words ovnha_history_nodes(const struct ovnha_overview *o,
                                               size_t group)
{
    struct ovnha_history_words nodes = {""};

    for (size_t i = 0; i < o->n_nodes; i++) {
        const size_t used = strlen(nodes.text);

        if (o->node[i].history.group == group) {
            snprintf(nodes.text + used, sizeof nodes.text - used, "%s%s",
                     used ? ", " : "", o->node[i].name);
        }
    }
    return nodes;
}

static void append_count(struct ovnha_history_words *words, int64_t n, const char *one,
                         const char *many)
{
    const size_t used = strlen(words->text);

    if (n >= 0) {
        snprintf(words->text + used, sizeof words->text - used, "%lld %s, ", (long long)n,
                 n == 1 ? one : many);
    }
}

struct ovnha_history_words ovnha_history_contents(const struct ovnha_overview_node *node)
{
    const struct ovnha_node_history *history = &node->history;
    struct ovnha_history_words words = {"contents unknown"};
    char when[OVNHA_STAMP_SIZE] = "an unknown time";
    int64_t bytes = 0;

    if (node->n_dbs == 0) {
        return words;
    }
    if (history->written_at > 0) {
        ovnha_stamp_local(history->written_at * 1000, when);
    }
    snprintf(words.text, sizeof words.text, "last served at %s; holds ", when);
    append_count(&words, history->n_switches, "logical switch", "logical switches");
    append_count(&words, history->n_routers, "logical router", "logical routers");
    for (size_t i = 0; i < node->n_dbs; i++) {
        bytes += node->db[i].bytes > 0 ? node->db[i].bytes : 0;
    }
    const size_t used = strlen(words.text);

    snprintf(words.text + used, sizeof words.text - used, "%s",
             ovnha_text_size((double)bytes).text);
    return words;
}

static void print_identity(FILE *out, const struct ovnha_history_identity *identity,
                           const char *relation)
{
    char when[OVNHA_STAMP_SIZE];

    fprintf(out, "history      %.8s: %s", identity->id[0] ? identity->id : "unnamed",
            relation);
    if (identity->chosen_at > 0) {
        ovnha_stamp_local(identity->chosen_at * 1000, when);
        fprintf(out, "; chosen by accept-loss at %s", when);
    }
    fputc('\n', out);
}

static const char *describe_relation(const struct ovnha_overview_node *node)
{
    const bool is_foreign = node->history.is_foreign;

    switch (node->history.state) {
    case OVNHA_HISTORY_OF_SITE:
        return node->serving ? "the site's, being served" : "the site's";
    case OVNHA_HISTORY_HELD:
        return is_foreign ? "another cluster's" : "conflicts with the site's";
    case OVNHA_HISTORY_UNDECIDED:
        break;
    }
    return is_foreign ? "unrelated to the others" : "conflicts with another";
}

/* After a ban, a replica of the same history takes over. */
static void print_how_to_keep(FILE *out, const struct ovnha_overview_node *node)
{
    fputs(INDENT "to keep it instead of the site's, which interrupts the service:\n",
          out);
    fputs(INDENT "  1. until no node is active: ovnha ban --force\n", out);
    fprintf(out, INDENT "  2. on %s: ovnha accept-loss\n", node->name);
    fprintf(out, INDENT "  3. when %s is active: ovnha clear\n", node->name);
}

void ovnha_print_histories(FILE *out, const struct ovnha_overview *o)
{
    if (!o->histories.differ) {
        return;
    }
    fputc('\n', out);
    for (size_t group = 1; group <= o->histories.n_groups; group++) {
        const struct ovnha_overview_node *best = ovnha_find_best_of_history(o, group);

        print_identity(out, &best->history.identity, describe_relation(best));
        fprintf(out, INDENT "on %s: %s\n", ovnha_history_nodes(o, group).text,
                ovnha_history_contents(best).text);
        if (best->history.state == OVNHA_HISTORY_HELD) {
            print_how_to_keep(out, best);
        }
    }
    if (o->histories.n_groups == 1) {
        print_identity(out, &o->histories.cib.identity,
                       "in the CIB, but on no reachable node");
    }
}
