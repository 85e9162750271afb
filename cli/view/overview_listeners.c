/* SPDX-License-Identifier: Apache-2.0 */
/* Adds the Connection rows of the local servers to the overview. */
#include "overview.h"

#include <string.h>

#include <ovnha/text.h>

/* A busy server is not worth waiting for, and a disconnected replica has stale rows. */
static bool is_worth_asking(const struct ovnha_overview *overview,
                            const struct ovnha_database *database)
{
    struct ovnha_overview_node *self = ovnha_overview_node(overview, overview->self);
    const struct ovnha_overview_db *db = ovnha_overview_db(self, database->name);

    if (!db) {
        return self && ovnha_overview_runs(overview, self);
    }
    return db->answered &&
           (strcmp(db->state, "active") == 0 || strcmp(db->link, "replicating") == 0);
}

/* The daemon reports the listener that the parameters ask for. */
static void show_actual_listener(struct ovnha_overview *overview,
                                 const struct ovnha_params *params, size_t i)
{
    const struct ovnha_cli_listener *listener =
        ovnha_cli_client_listener(&overview->listeners[i], params, i);

    for (size_t k = 0; listener && !listener->is_ours && k < overview->n_nodes; k++) {
        struct ovnha_overview_db *db =
            ovnha_overview_db(&overview->node[k], params->settings.db[i].database->name);

        if (db && db->clients[0]) {
            ovnha_text_copy(db->clients, sizeof db->clients,
                            ovnha_cli_word_or(listener->row.target, listener->uuid));
        }
    }
}

void ovnha_overview_read_listeners(struct ovnha_overview *overview, int timeout_ms)
{
    struct ovnha_params params;

    if (!overview->cluster_known) {
        return;
    }
    ovnha_cli_params(&overview->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        if (!overview->listeners[i].results &&
            is_worth_asking(overview, params.settings.db[i].database)) {
            ovnha_cli_listeners_read(&overview->listeners[i], &overview->cluster, &params,
                                     i, ovnha_deadline_after(ovnha_now(), timeout_ms));
            show_actual_listener(overview, &params, i);
        }
    }
}
