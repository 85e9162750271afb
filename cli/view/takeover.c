/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the command's facts about which node can take over. */
#include "takeover.h"

#include <string.h>

static bool is_banned(const struct ovnha_cli_cluster *cluster, const char *node)
{
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];

        if (ban->never && strcmp(ban->node, node) == 0 &&
            ovnha_cli_is_named(cluster->db, ban->resource)) {
            return true;
        }
    }
    return false;
}

struct ovnha_takeover_facts
ovnha_cli_takeover_facts(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node)
{
    return (struct ovnha_takeover_facts){
        .node = node->name,
        .record = ovnha_repl_exists(&cluster->record) ? &cluster->record : NULL,
        .absent = !node->online || node->unclean || node->pending || node->standby ||
                  node->standby_onfail,
        .unmanaged = cluster->maintenance_mode || node->maintenance || node->blocked ||
                     !node->managed,
        .banned = is_banned(cluster, node->name),
        .stopped = node->role == OVNHA_CLI_STOPPED || node->role == OVNHA_CLI_NOTHING,
        .not_ready = ovnha_cli_score(node->score) == OVNHA_SCORE_LAST_CHOICE,
        .no_score = ovnha_cli_score(node->score) <= 0,
    };
}
