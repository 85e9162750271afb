/* SPDX-License-Identifier: Apache-2.0 */
/* The first line of `ovnha status`. */
#include "text.h"

#include <string.h>

/* Pacemaker reports a lost node in its last role until that node is fenced. */
static bool is_reachable(const struct ovnha_overview_node *node)
{
    return !node->in_cluster || node->seen->online ||
           (node->serving && !node->seen->unclean);
}

static bool has_unavailable_db(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        const struct ovnha_overview_db *db = &node->db[i];

        if (db->answered ? strcmp(db->state, "active") != 0 || db->unwritable
                         : strcmp(db->stalled, "busy") != 0) {
            return true;
        }
    }
    return strcmp(node->synchronous.state, "blocked") == 0;
}

static bool has_unserved_db(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (strcmp(node->db[i].service.state, "not-served") == 0) {
            return true;
        }
    }
    return false;
}

static void print_replicas(FILE *out, const struct ovnha_overview *o,
                           const struct ovnha_overview_node *active)
{
    const bool has_set = o->cluster.record_known && ovnha_repl_exists(&o->cluster.record);
    int64_t good = 0, expected = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node != active && !node->excluded) {
            expected++;
            good += is_reachable(node) && ovnha_overview_runs(o, node) &&
                    ((node->in_sync && !node->unverified) || !has_set);
        }
    }
    if (o->wanted > 0 && expected > o->wanted - 1) {
        expected = o->wanted - 1 > good ? o->wanted - 1 : good;
    }
    if (expected == 0) {
        fputs(", no replicas", out);
    } else {
        fprintf(out, ", %lld of %lld replica%s %s", (long long)good, (long long)expected,
                expected == 1 ? "" : "s", has_set ? "in sync" : "running");
    }
}

void ovnha_print_verdict(FILE *out, bool colour, const struct ovnha_overview *o,
                         enum ovnha_severity worst, size_t n_problems)
{
    const struct ovnha_overview_node *active = NULL;
    size_t n_active = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        if (ovnha_overview_is_active(o, &o->node[i]) && is_reachable(&o->node[i])) {
            active = &o->node[i];
            n_active++;
        }
    }
    ovnha_text_put(out, colour, ovnha_text_style(worst), ovnha_severities[worst].status);
    fprintf(out, ": %s ", o->resource);
    if (!active) {
        /* Another partition may have one. */
        fputs(o->cluster_known && o->cluster.quorate ? "has no active node"
                                                     : "has no reachable active node",
              out);
    } else if (n_active > 1) {
        fprintf(out, "is promoted on %zu nodes", n_active);
    } else if (has_unavailable_db(active)) {
        fprintf(out, "is promoted on %s, but not all of its databases accept writes",
                active->name);
    } else if (has_unserved_db(active)) {
        fprintf(out, "is promoted on %s, but new clients are not served", active->name);
    } else {
        fprintf(out, "is active on %s", active->name);
        print_replicas(out, o, active);
    }
    if (n_problems > 0) {
        fprintf(out, "; %zu problem%s", n_problems, n_problems == 1 ? "" : "s");
    }
    fputc('\n', out);
}
