/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the agents ovndb-servers, ovn-northd, ovn-relay and cluster-proxy. */
#include "metadata.h"

#include "agent/base/northd_params.h"
#include "agent/base/relay_params.h"

/* Timeouts are what tools put into a new resource's operations.  start and stop
 * may convert or write back large databases; the two monitors must differ in
 * their interval, or Pacemaker takes one for the other. */
static const struct ovnha_ocf_action database_actions[] = {
    {.name = "start", .timeout = "60s"},
    {.name = "stop", .timeout = "60s"},
    {.name = "promote", .timeout = "50s"},
    {.name = "demote", .timeout = "50s"},
    {.name = "notify", .timeout = "20s"},
    {.name = "monitor", .timeout = "20s", .interval = "10s", .role = "Promoted"},
    {.name = "monitor", .timeout = "20s", .interval = "30s", .role = "Unpromoted"},
    {.name = "reload-agent", .timeout = "20s"},
    {.name = "status", .timeout = "20s"},
    {.name = "validate-all", .timeout = "20s"},
    {.name = "meta-data", .timeout = "5s"},
    {.name = NULL},
};

/* Of an agent whose instances are all alike. */
static const struct ovnha_ocf_action plain_actions[] = {
    {.name = "start", .timeout = "60s"},
    {.name = "stop", .timeout = "60s"},
    {.name = "monitor", .timeout = "20s", .interval = "10s"},
    {.name = "status", .timeout = "20s"},
    {.name = "validate-all", .timeout = "20s"},
    {.name = "meta-data", .timeout = "5s"},
    {.name = NULL},
};

struct ovnha_metadata ovnha_databases_metadata(void)
{
    return (struct ovnha_metadata){
        .name = "ovndb-servers",
        .shortdesc = "OVN databases with one active server and replicas",
        .longdesc =
            "Runs OVN's Northbound and Southbound ovsdb-server, or those of OVN "
            "interconnection, as a promotable clone: the promoted instance accepts "
            "writes, and the others replicate from it. With manage_northd=yes, "
            "ovn-northd also runs on the promoted node. Colocate an IPaddr2 resource for "
            "the address master_ip with the active role. Setting notify=true on the "
            "clone is recommended.",
        .param = ovnha_params_table,
        .n_params = ovnha_n_params,
        .actions = database_actions,
    };
}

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
    .actions = plain_actions,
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
        .actions = plain_actions,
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
    .actions = plain_actions,
};
