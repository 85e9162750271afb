/* SPDX-License-Identifier: Apache-2.0 */
/* Explains a server that is busy because its clients overload it. */
#include "overload.h"

#include <stdio.h>
#include <string.h>

/* With fewer, the cause is one large request, against which relays do not help. */
#define MANY_CLIENTS 10

/* After that, it is busy with one computation, which may never end. */
#define RECENT_MS 30000

static const struct ovnha_overview_db *
find_overloaded(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (node->db[i].waiting_clients >= MANY_CLIENTS &&
            node->db[i].progress_age_ms <= RECENT_MS &&
            (node->db[i].open_files_limit <= 0 ||
             node->db[i].open_files < node->db[i].open_files_limit)) {
            return &node->db[i];
        }
    }
    return NULL;
}

void ovnha_explain_overload(const struct ovnha_overview_node *node,
                            struct ovnha_findings *f)
{
    const struct ovnha_overview_db *db = find_overloaded(node);

    for (struct ovnha_finding *one = f->finding; db && one < f->finding + f->n; one++) {
        if (one->kind == OVNHA_FINDING_SERVER_BUSY &&
            strcmp(one->node, node->name) == 0) {
            snprintf(one->text, sizeof one->text,
                     "the %s server on %s is overloaded by %lld clients; it keeps its "
                     "role while it serves them",
                     db->name, node->name, (long long)db->waiting_clients);
            ovnha_remedy_advise(
                &one->remedy,
                "do not switch over, because every client would load again; if this lasts a minute, use relays: see \"Large sites\" in doc/topologies.md");
            return;
        }
    }
}
