/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the daemons about the target of a move: its readiness, clients and logs. */
#include "not_ready.h"

#include <string.h>

#include "cli/view/judge_readiness.h"

struct ovnha_finding ovnha_explain_not_ready(const char *resource,
                                             const struct ovnha_finding *finding)
{
    if (finding->kind != OVNHA_FINDING_NOT_READY) {
        return *finding;
    }
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_overview_node *node = ovnha_overview_node(overview, finding->node);
    struct ovnha_findings found = {0};
    struct ovnha_finding result = node && ovnha_find_not_ready(&found, overview, node)
                                      ? found.finding[0]
                                      : *finding;

    result.severity = finding->severity;
    ovnha_overview_free(overview);
    return result;
}

bool ovnha_serves_other_clients(const char *resource, const char *database)
{
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&overview->cluster);
    const struct ovnha_overview_node *node =
        active ? ovnha_overview_node(overview, active->name) : NULL;
    const struct ovnha_overview_db *db = ovnha_overview_db(node, database);
    const bool serves = db && strcmp(db->state, "active") == 0 && !db->unwritable &&
                        strcmp(db->service.state, "served") == 0;

    ovnha_overview_free(overview);
    return serves;
}

bool ovnha_lacks_log(const char *resource, const char *node)
{
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_overview_node *found = ovnha_overview_node(overview, node);
    bool lacks = false;

    for (size_t i = 0; found && i < found->n_dbs; i++) {
        lacks = lacks || found->db[i].lacks_log;
    }
    ovnha_overview_free(overview);
    return lacks;
}

bool ovnha_holds_other_history(const char *resource)
{
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    bool is_held = false;

    for (size_t i = 0; i < overview->n_nodes; i++) {
        is_held = is_held || overview->node[i].history.state == OVNHA_HISTORY_HELD;
    }
    ovnha_overview_free(overview);
    return is_held;
}
