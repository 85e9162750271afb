/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the command's facts about which node can take over. */
#include "takeover.h"

#include <string.h>

#include "libovnha/base/json_member.h"
#include "libovnha/protocol/lag.h"

#define TEXT_OF(NUMBER)  TEXT_OF_(NUMBER)
#define TEXT_OF_(NUMBER) #NUMBER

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

unsigned ovnha_cli_impediments(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_node *node)
{
    const long score = ovnha_cli_score(node->score);

    return ovnha_impediment_if(!node->online || node->unclean || node->pending ||
                                   node->standby || node->standby_onfail,
                               OVNHA_IS_ABSENT) |
           ovnha_impediment_if(cluster->maintenance_mode || node->maintenance ||
                                   node->blocked || !node->managed,
                               OVNHA_IS_UNMANAGED) |
           ovnha_impediment_if(is_banned(cluster, node->name), OVNHA_IS_BANNED) |
           ovnha_impediment_if(node->role == OVNHA_CLI_STOPPED ||
                                   node->role == OVNHA_CLI_NOTHING,
                               OVNHA_IS_STOPPED) |
           ovnha_impediment_if(ovnha_repl_exists(&cluster->record) &&
                                   !ovnha_repl_is_current(&cluster->record, node->name),
                               OVNHA_IS_OUT_OF_SYNC) |
           ovnha_impediment_if(score == OVNHA_SCORE_LAST_CHOICE, OVNHA_IS_NOT_READY) |
           ovnha_impediment_if(score <= 0, OVNHA_LACKS_SCORE);
}

bool ovnha_cli_could_take_over(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_node *node)
{
    return node->role == OVNHA_CLI_UNPROMOTED && !ovnha_cli_impediments(cluster, node);
}

void ovnha_cli_anticipate_scores(struct ovnha_cli_cluster *cluster,
                                 const json_t *judgement)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (json_object_get(json_object_get(judgement, "withheld"), node->name)) {
            node->score = TEXT_OF(OVNHA_SCORE_TRIED);
        }
    }
}

void ovnha_cli_take_paths(struct ovnha_cli_cluster *cluster, const json_t *judgement)
{
    const json_t *paths = json_object_get(judgement, "client-paths");

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];
        const char *name = ovnha_json_string(paths, node->name);

        if (name) {
            node->path = ovnha_client_path_parse(name);
        } else if (ovnha_cli_score(node->score) == OVNHA_SCORE_NO_PATH) {
            node->path = OVNHA_PATH_LOST;
        }
    }
}
