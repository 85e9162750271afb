/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the agents ovn-northd, ovn-relay and cluster-proxy. */
#include "metadata.h"

#include "agent/base/relay_params.h"

static const char *const northd_shared[] = {
    "ovn_ctl",           "northd_threads",   "ovn_rundir", "ovn_logdir",
    "northd_log_levels", "northd_args",      "ovn_user",   "ssl_protocols",
    "ssl_ciphers",       "ssl_ciphersuites", NULL};

static const struct ovnha_param northd_params[] = {
    {.name = "nb_db",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .shortdesc = "Address of the Northbound database",
     .longdesc =
         "Address of the Northbound database, as tcp:ADDRESS:PORT, ssl:ADDRESS:PORT or "
         "unix:PATH, for example tcp:192.0.2.10:6641. Separate several addresses with "
         "commas. By default, ovn-northd uses the local socket of the database."},
    {.name = "sb_db",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .shortdesc = "Address of the Southbound database",
     .longdesc =
         "Address of the Southbound database, in the same format as nb_db, for example "
         "tcp:192.0.2.10:6642. If the database uses RBAC, use its sb_privileged_port. By "
         "default, ovn-northd uses the local socket of the database."},
    {.name = "privkey",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = offsetof(struct ovnha_tls_files, privkey),
     .shortdesc = "Private key file",
     .longdesc =
         "Absolute path of ovn-northd's private key, in PEM format. A database address "
         "that begins with ssl: requires the parameters privkey, cert and cacert."},
    {.name = "cert",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = offsetof(struct ovnha_tls_files, cert),
     .shortdesc = "Certificate file",
     .longdesc = "Absolute path of ovn-northd's certificate, in PEM format."},
    {.name = "cacert",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = offsetof(struct ovnha_tls_files, cacert),
     .shortdesc = "CA certificate file",
     .longdesc =
         "Absolute path of the CA certificate that verifies the database servers, in PEM "
         "format."},
};

const struct ovnha_metadata ovnha_northd_metadata = {
    .name = "ovn-northd",
    .shortdesc = "Standalone ovn-northd",
    .longdesc =
        "Runs ovn-northd as a separate resource, for use with manage_northd=no in "
        "ocf:ovnha:ovndb-servers. By default, ovn-northd connects to the databases on "
        "the local node, so colocate this resource with their promoted role, or set "
        "nb_db and sb_db. While ovn-northd is not connected to both databases, the "
        "monitor reports the resource as degraded, with the reason. A failed stop never "
        "causes fencing, because a lock in the Southbound database allows only one "
        "ovn-northd to be active.",
    .param = northd_params,
    .n_params = sizeof northd_params / sizeof northd_params[0],
    .shared = northd_shared,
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
