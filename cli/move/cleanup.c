/* SPDX-License-Identifier: Apache-2.0 */
/* Clears the recorded failures of the databases, in a clone or in a bundle. */
#include "cleanup.h"

#include <string.h>

#include "cli/base/text_codes.h"
#include "cli/view/bundle.h"

/* Without --force, crm_resource cleans up the whole bundle. */
static int clean_up_part(struct ovnha_cli_work *work, const char *id, const char *node)
{
    const char *const argv[] = {"crm_resource", "--cleanup", "--force",
                                "--resource",   id,          node ? "--node" : NULL,
                                node,           NULL};

    return ovnha_cli_tell_pacemaker(work, argv);
}

static int clean_up_replicas(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *cluster, const char *node)
{
    int code = EXIT_OK;

    for (size_t i = 0; i < cluster->n_failures && code == EXIT_OK; i++) {
        const struct ovnha_cli_failure *failure = &cluster->failure[i];

        if (!failure->replica || (node && strcmp(failure->node, node) != 0)) {
            continue;
        }
        if (ovnha_cli_is_connection_failure(failure)) {
            ovnha_cli_tell(work,
                           "the failure of connection %s is kept, because clearing it "
                           "can restart the container: see 'ovnha status'",
                           failure->replica);
        } else {
            code = clean_up_part(work, failure->replica, failure->node);
        }
    }
    return code;
}

/* An instance fails on its guest node, which is unknown while the host runs none.
 * Without a node, crm_resource would clean up only the first replica. */
static int clean_up_bundle(struct ovnha_cli_work *work,
                           const struct ovnha_cli_cluster *cluster, const char *node)
{
    int code = EXIT_OK;

    for (size_t i = 0; i < cluster->n_nodes && code == EXIT_OK; i++) {
        const struct ovnha_cli_node *host = &cluster->node[i];

        if (host->container[0] && (!node || strcmp(host->name, node) == 0)) {
            code = clean_up_part(work, cluster->db->id, host->container);
        }
    }
    for (size_t i = 0; i < cluster->n_failures && code == EXIT_OK; i++) {
        const struct ovnha_cli_failure *failure = &cluster->failure[i];

        /* No host runs this guest node, so it may belong to any of them. */
        if (failure->guest && strcmp(failure->guest, failure->node) == 0) {
            code = clean_up_part(work, cluster->db->id, failure->guest);
        }
    }
    return code == EXIT_OK ? clean_up_replicas(work, cluster, node) : code;
}

int ovnha_cli_clean_up(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster, const char *node)
{
    const char *const argv[] = {
        "crm_resource",         "--cleanup", "--resource", cluster->db->id,
        node ? "--node" : NULL, node,        NULL};

    return ovnha_cli_in_bundle(cluster) ? clean_up_bundle(work, cluster, node)
                                        : ovnha_cli_tell_pacemaker(work, argv);
}

static bool has_only_schema_conflicts(const struct ovnha_cli_cluster *cluster,
                                      const char *node)
{
    size_t n_failures = 0, n_conflicts = 0;

    for (size_t i = 0; i < cluster->n_failures; i++) {
        const struct ovnha_cli_failure *failure = &cluster->failure[i];

        if (strcmp(failure->node, node) == 0 &&
            strcmp(failure->resource, cluster->db->id) == 0) {
            n_failures++;
            n_conflicts += ovnha_exit_is_schema_conflict(failure->reason);
        }
    }
    return n_failures > 0 && n_conflicts == n_failures;
}

/* Neither an offline node nor the guest node of a stopped container can be cleaned up. */
int ovnha_cli_clean_up_schema_conflict(struct ovnha_cli_work *work,
                                       const struct ovnha_cli_cluster *cluster,
                                       const char *node)
{
    const struct ovnha_cli_node *seen = ovnha_cli_cluster_node(cluster, node);

    if (!seen || !seen->online || ovnha_cli_role_runs(seen->role) ||
        ovnha_cli_in_bundle(cluster) || !has_only_schema_conflicts(cluster, node)) {
        return EXIT_OK;
    }
    ovnha_cli_tell(work, "clearing the earlier report that %s cannot replicate", node);
    return ovnha_cli_clean_up(work, cluster, node);
}
