/* SPDX-License-Identifier: Apache-2.0 */
/* Prints, as JSON, what the daemon and the command read in the CIB that $CIB_file names.
 *
 *   read_cib RESOURCE NODE...
 *
 * The daemon's queries go through libcib.  The parameters are those on the first NODE. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <crm/crm.h>
#include <jansson.h>

#include "agent/cluster/cib.h"
#include "cli/view/cluster.h"

static void require(enum ovnha_result result, const struct ovnha_err *err)
{
    if (result != OVNHA_OK) {
        fprintf(stderr, "read_cib: %s\n", err->text);
        exit(EXIT_FAILURE);
    }
}

static json_t *read_as_daemon(const char *resource, char **nodes)
{
    struct ovnha_cib *cib = ovnha_cib_new(resource);
    json_t *managed = json_object();
    struct ovnha_err err;
    char policy[32];

    for (; *nodes; nodes++) {
        bool is_managed = true;

        require(ovnha_cib_is_managed(cib, *nodes, &is_managed, &err), &err);
        json_object_set_new(managed, *nodes, json_boolean(is_managed));
    }
    require(ovnha_cib_property(cib, "no-quorum-policy", policy, sizeof policy, &err),
            &err);
    json_t *json = json_pack("{s:o,s:o,s:s}", "managed", managed, "bans",
                             ovnha_cib_bans(cib), "no-quorum-policy", policy);

    ovnha_cib_free(cib);
    return json;
}

static json_t *pairs_to_json(const struct ovnha_cli_pairs *pairs)
{
    json_t *json = json_object();

    for (size_t i = 0; i < pairs->n; i++) {
        json_object_set_new(json, pairs->pair[i].name, json_string(pairs->pair[i].value));
    }
    return json;
}

static long long start_timeout(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->db->n_ops; i++) {
        if (strcmp(cluster->db->op[i].name, "start") == 0) {
            return ovnha_cli_msec(cluster->db->op[i].timeout);
        }
    }
    return ovnha_cli_msec(ovnha_cli_default_timeout(cluster, "start"));
}

static json_t *read_as_command(const char *resource, const char *node)
{
    const struct ovnha_cli_limit limit = {.deadline =
                                              ovnha_deadline_after(ovnha_now(), 60000)};
    struct ovnha_cli_cluster cluster, view;
    struct ovnha_err err;

    require(ovnha_cli_cluster_read_configuration(resource, limit, &cluster, &err), &err);
    ovnha_cli_cluster_view_on(&cluster, node, &view);
    json_t *json = json_pack(
        "{s:o,s:o,s:b,s:b,s:I}", "parameters", pairs_to_json(&view.db->params), "meta",
        pairs_to_json(&view.db->all_meta), "maintenance-mode", cluster.maintenance_mode,
        "fencing", ovnha_cli_cluster_fencing(&cluster) != OVNHA_CLI_FENCING_OFF,
        "start-timeout", (json_int_t)start_timeout(&cluster));

    ovnha_cli_cluster_free_view(&view);
    ovnha_cli_cluster_free(&cluster);
    return json;
}

int main(int argc, char **argv)
{
    if (!getenv("CIB_file") || argc < 2) {
        fprintf(stderr, "usage: CIB_file=FILE read_cib RESOURCE NODE...\n");
        return EXIT_FAILURE;
    }
    crm_log_preinit(NULL, argc, argv); /* loads the schemas, which a file needs */
    json_t *json = json_pack("{s:o,s:o}", "daemon", read_as_daemon(argv[1], argv + 2),
                             "command", read_as_command(argv[1], argv[2]));

    json_dumpf(json, stdout, JSON_SORT_KEYS);
    putchar('\n');
    json_decref(json);
    return EXIT_SUCCESS;
}
