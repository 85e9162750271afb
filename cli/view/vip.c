/* SPDX-License-Identifier: Apache-2.0 */
/* What clients find, and where: the databases, and the virtual address. */
#include "vip.h"

#include <string.h>

#include "agent/cib/address.h"

static const char *value_of(const struct ovnha_cli_resource *resource, const char *name)
{
    const char *value = ovnha_cli_pairs_get(&resource->params, name);

    return value ? value : "";
}

bool ovnha_cli_has_master_ip(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_resource *resource)
{
    return ovnha_address_equal(value_of(resource, "ip"),
                               value_of(cluster->db, "master_ip"));
}

bool ovnha_cli_is_vip(const struct ovnha_cli_cluster *cluster,
                      const struct ovnha_cli_resource *resource)
{
    return value_of(resource, "ip")[0] &&
           (resource->with_promoted || ovnha_cli_has_master_ip(cluster, resource));
}

/* What blocks ports of an address has its "ip", too, and so have a cloud's agents. */
static int rank_of(const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_cli_resource *resource)
{
    const bool is_IPaddr = strncmp(resource->type, "IPaddr", strlen("IPaddr")) == 0;

    if (!ovnha_cli_is_vip(cluster, resource)) {
        return 0;
    }
    return 1 + is_IPaddr + 2 * ovnha_cli_has_master_ip(cluster, resource);
}

const struct ovnha_cli_resource *ovnha_cli_vip(const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_resource *vip = NULL;
    int best = 0;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const int rank = rank_of(cluster, &cluster->resource[i]);

        if (rank > best) {
            best = rank;
            vip = &cluster->resource[i];
        }
    }
    return vip;
}

const char *ovnha_cli_vip_address(const struct ovnha_cli_cluster *cluster)
{
    const char *master_ip = value_of(cluster->db, "master_ip");
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(cluster);

    return master_ip[0] || !vip ? master_ip : value_of(vip, "ip");
}

static const char *get_parameter(const char *name, void *aux)
{
    const struct ovnha_cli_resource *resource = aux;

    return ovnha_cli_pairs_get(&resource->params, name);
}

struct ovnha_params ovnha_cli_params_of(const struct ovnha_cli_resource *resource)
{
    struct ovnha_params params;

    ovnha_params_parse_leniently(get_parameter, (void *)resource, &params);
    return params;
}

enum ovnha_result ovnha_cli_params_check(const struct ovnha_cli_resource *resource,
                                         struct ovnha_err *err)
{
    struct ovnha_params params;

    return ovnha_params_parse(get_parameter, (void *)resource, &params, err);
}

unsigned ovnha_cli_databases(const struct ovnha_cli_resource *resource)
{
    return ovnha_cli_params_of(resource).databases;
}

unsigned ovnha_cli_synchronous_databases(const struct ovnha_cli_resource *resource)
{
    const struct ovnha_params params = ovnha_cli_params_of(resource);

    return params.synchronous & params.databases;
}

bool ovnha_cli_is_strict(const struct ovnha_cli_resource *resource)
{
    return ovnha_cli_synchronous_databases(resource) != 0 &&
           ovnha_cli_is_true(value_of(resource, "synchronous_strict"));
}
