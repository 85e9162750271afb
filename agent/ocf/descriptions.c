/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the agents ovn-northd, ovn-relay and cluster-proxy. */
#include "metadata.h"

#include "agent/base/northd_params.h"
#include "agent/base/relay_params.h"

const struct ovnha_metadata ovnha_northd_metadata = {
    .name = "ovn-northd",
    .shortdesc = "Standalone ovn-northd",
    .longdesc =
        "Runs ovn-northd as a separate resource, for use with manage_northd=no in "
        "ocf:ovnha:ovndb-servers. By default, ovn-northd connects to the databases on "
        "the local node, so colocate this resource with their active role, or set "
        "nb_db and sb_db. While ovn-northd is not connected to both databases, the "
        "monitor reports the resource as degraded, with the reason. A failed stop never "
        "causes fencing, because a lock in the Southbound database allows only one "
        "ovn-northd to be active.",
    .param = ovnha_northd_params_table,
    .n_params = OVNHA_N_NORTHD_PARAMS,
    .shared = ovnha_northd_shared_params,
};

struct ovnha_metadata ovnha_relay_metadata(void)
{
    return (struct ovnha_metadata){
        .name = "ovn-relay",
        .shortdesc = "OVSDB relay for an OVN database",
        .longdesc =
            "Runs ovsdb-server as a relay for the Southbound (or Northbound) database. "
            "The relay serves its clients from memory and forwards their writes to the "
            "database, and the clients stay connected when the database moves to another "
            "node. Run this resource as a clone on any nodes, and list several relays in "
            "the ovn-remote of each chassis. Do not connect ovn-northd to a relay. A "
            "relay that cannot reach its database is reported as degraded and is not "
            "restarted. A failed stop never causes fencing, because a relay stores no "
            "data.",
        .param = ovnha_relay_params_table,
        .n_params = ovnha_n_relay_params,
    };
}

static const struct ovnha_param proxy_params[] = {
    {.name = "resource",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .unique_group = "resource",
     .shortdesc = "Resource in the bundle",
     .longdesc = "ID of the ocf:ovnha:ovndb-servers primitive in the bundle, for example "
                 "ovndb. This parameter is required."},
};

const struct ovnha_metadata ovnha_proxy_metadata = {
    .name = "cluster-proxy",
    .shortdesc = "Cluster access for OVN databases in a bundle",
    .longdesc =
        "Gives ocf:ovnha:ovndb-servers in a bundle access to the host's Corosync and "
        "Pacemaker, so that promotions are guarded as they are on hosts. Run this "
        "resource as a clone on the cluster nodes, order the bundle after it with "
        "kind=Optional, and map /run/ovnha and /var/lib/ovnha into the bundle. A restart "
        "of the proxy does not affect the databases. A failed stop never causes fencing, "
        "because the proxy stores no data.",
    .param = proxy_params,
    .n_params = sizeof proxy_params / sizeof proxy_params[0],
    .n_required = 1,
};
