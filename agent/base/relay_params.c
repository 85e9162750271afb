/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters of a relay: their table, and where the database is. */
#include "relay_params.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/*
 * The table.
 */

#define AT(FIELD) offsetof(struct ovnha_relay_params, FIELD)

/* Two relays of one node must differ in this. */
#define GROUP_LISTENER "listener"

static const struct ovnha_choices schemas = {
    .word = {[OVNHA_RELAYED_SB] = "OVN_Southbound",
             [OVNHA_RELAYED_NB] = "OVN_Northbound"},
    .wrong = "cannot be relayed",
    .is_string = true,
};

const struct ovnha_param ovnha_relay_params_table[] = {
    {
        .name = "sb_db",
        .protects = true,
        .type = OVNHA_PARAM_REMOTES,
        .fallback = "",
        .offset = AT(remotes[OVNHA_RELAYED_SB]),
        .shortdesc = "Address of the Southbound database",
        .longdesc =
            "Address of the Southbound database, normally its virtual IP, for example "
            "tcp:192.0.2.10:6642. If several addresses are given, separated by commas, "
            "the relay uses one that responds. Required unless database=OVN_Northbound.",
    },
    {
        .name = "nb_db",
        .protects = true,
        .type = OVNHA_PARAM_REMOTES,
        .fallback = "",
        .offset = AT(remotes[OVNHA_RELAYED_NB]),
        .shortdesc = "Address of the Northbound database",
        .longdesc =
            "Address of the Northbound database, in the same format as sb_db, for "
            "example tcp:192.0.2.10:6641. Required if database=OVN_Northbound.",
    },
    {
        .name = "database",
        .type = OVNHA_PARAM_CHOICE,
        .choices = &schemas,
        .fallback = "OVN_Southbound",
        .offset = AT(relayed),
        .shortdesc = "Database to relay",
        .longdesc = "Database that the relay serves: OVN_Southbound or OVN_Northbound.",
    },
    {
        .name = "resync",
        .type = OVNHA_PARAM_CHOICE,
        .choices = &(
            const struct ovnha_choices){.word = {[OVNHA_RELAY_RELOADS] = "full",
                                                 [OVNHA_RELAY_RESUMES] = "incremental"}},
        .fallback = "full",
        .offset = AT(resync),
        .shortdesc = "How the relay catches up when it reconnects",
        .longdesc =
            "How the relay catches up after a failover or switchover. With full, it "
            "reloads the whole database, which blocks the active server meanwhile. With "
            "incremental, it resumes: it receives only the rows that differ, through a "
            "local feeder process. This needs the virtual IP as the only database "
            "address, and an instance of ocf:ovnha:ovndb-servers on the relay's node.",
    },
    {
        .name = "client_resume",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "no",
        .offset = AT(client_resume),
        .shortdesc = "Let clients resume on any relay",
        .longdesc =
            "Whether a client that reconnects to any relay of the cluster receives only "
            "the changes that it has missed. Chassis then need only the relay's port on "
            "the virtual IP. Requires resync=incremental and the Southbound database. "
            "Resuming exposes two defects of Open vSwitch, as it does with Raft. Its "
            "Python IDL can lose elements of sets before versions 2.17.8, 3.0.5, 3.1.3 "
            "and 3.2.1, so keep such clients, including Neutron's metadata agent, off "
            "these relays. In all versions up to at least 3.7.1, a client that has "
            "changed its monitor conditions can miss a row. The relay prevents that for "
            "clients that monitor the table RBAC_Permission and keep reading, such as "
            "ovn-controller: each transaction also changes a temporary row of that table, "
            "and so wakes every chassis. While a row of the database has a dangling weak "
            "reference, clients cannot resume on another relay.",
    },
    {
        .name = "port",
        .type = OVNHA_PARAM_PORT,
        .fallback = "16642",
        .unique_group = GROUP_LISTENER,
        .offset = AT(port),
        .shortdesc = "Port for clients",
        .longdesc =
            "TCP port on which the relay accepts clients. On a node that also runs the "
            "databases, it must differ from their ports (by default 6641 to 6644).",
    },
    {
        .name = "address",
        .type = OVNHA_PARAM_ADDRESS,
        .fallback = "",
        .unique_group = GROUP_LISTENER,
        .offset = AT(address),
        .shortdesc = "Address for clients",
        .longdesc =
            "Local IP address on which the relay accepts clients. By default, the relay "
            "listens on all IPv4 addresses, and also on all IPv6 addresses if the "
            "database address is IPv6.",
    },
    {
        .name = "protocol",
        .protects = true,
        .type = OVNHA_PARAM_PROTOCOL,
        .fallback = "",
        .offset = AT(protocol),
        .shortdesc = "Protocol for clients",
        .longdesc =
            "Protocol for clients: tcp, or ssl for TLS; by default, that of the database "
            "address. With ssl, the relay uses privkey, cert and cacert.",
    },
    {
        .name = "privkey",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/etc/openvswitch/ovnsb-privkey.pem",
        .offset = AT(tls.privkey),
        .shortdesc = "Private key file",
        .longdesc = "Absolute path of the relay's private key, in PEM format. Used if "
                    "protocol=ssl or if the database address begins with ssl:.",
    },
    {
        .name = "cert",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/etc/openvswitch/ovnsb-cert.pem",
        .offset = AT(tls.cert),
        .shortdesc = "Certificate file",
        .longdesc =
            "Absolute path of the relay's certificate, in PEM format. Used together with "
            "privkey.",
    },
    {
        .name = "cacert",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/etc/openvswitch/cacert.pem",
        .offset = AT(tls.cacert),
        .shortdesc = "CA certificate file",
        .longdesc =
            "Absolute path of the CA certificate that verifies the clients and the "
            "database server, in PEM format.",
    },
    {
        .name = "rbac_role",
        .protects = true,
        .type = OVNHA_PARAM_ROLE,
        .fallback = "",
        .offset = AT(rbac_role),
        .shortdesc = "RBAC role of clients",
        .longdesc =
            "Restricts clients to this role, normally ovn-controller. "
            "A relay cannot fully enforce RBAC; see "
            "doc/security.md. Requires protocol=ssl and the Southbound database. By "
            "default, clients are unrestricted.",
    },
    {
        .name = "inactive_probe_interval",
        .type = OVNHA_PARAM_PROBE,
        .fallback = "60000",
        .offset = AT(client_probe_ms),
        .shortdesc = "Inactivity probe interval for clients (ms)",
        .longdesc =
            "Idle time, in milliseconds, after which the relay sends an inactivity probe "
            "to a client. The client is disconnected if it does not respond within the "
            "same time. The minimum is 1000; 0 disables probes. Avoid short intervals, "
            "because a busy ovn-controller can be unresponsive for several seconds.",
    },
    {
        .name = "ovn_rundir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/run/ovn",
        .offset = AT(ovn_rundir),
        .shortdesc = "Runtime directory",
        .longdesc = "Directory for the relay's sockets and PID file.",
    },
    {
        .name = "ovn_logdir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/log/ovn",
        .offset = AT(ovn_logdir),
        .shortdesc = "Log directory",
        .longdesc = "Directory for the relay's log file.",
    },
    OVNHA_OPTION_ROWS_SERVER(AT(options)),
    OVNHA_OPTION_ROWS_COMMON(AT(options), "root."),
};

const size_t ovnha_n_relay_params =
    sizeof ovnha_relay_params_table / sizeof ovnha_relay_params_table[0];

/*
 * The values.
 */

struct getter {
    ovnha_params_get *get;
    void *aux;
    const char *hidden;
};

static const char *get_unless_hidden(const char *name, void *aux)
{
    const struct getter *getter = aux;

    return strcmp(name, getter->hidden) == 0 ? NULL : getter->get(name, getter->aux);
}

static enum ovnha_result check_rbac(const struct ovnha_relay_params *params,
                                    struct ovnha_err *err)
{
    const char *role = params->rbac_role;

    if (role[0] && params->protocol != OVNHA_SSL) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "rbac_role: '%s' requires TLS: set protocol=ssl", role);
    }
    if (role[0] && params->database != ovnha_database_find("sb")) {
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "rbac_role: '%s' has no effect: %s does not support RBAC; remove "
            "the parameter",
            role, params->database->schema);
    }
    return OVNHA_OK;
}

/* Whether the list is one address with a numeric host and a port. */
static bool is_one_numeric_address(const char *remotes)
{
    const char *host = remotes + strlen("tcp:"), *port = strrchr(remotes, ':');
    char text[OVNHA_REMOTES_SIZE], address[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    snprintf(text, sizeof text, "%.*s", (int)(port - host), host);
    return port[1] && ovnha_addr_parse(text, address, &family, NULL) == OVNHA_OK;
}

static enum ovnha_result check_source(const struct ovnha_relay_params *params,
                                      struct ovnha_err *err)
{
    if (!params->source[0]) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s_db is required: expected %s",
                          params->database->name,
                          ovnha_param_type_expects(OVNHA_PARAM_REMOTES));
    }
    if (params->resync == OVNHA_RELAY_RESUMES &&
        !is_one_numeric_address(params->source)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s_db: '%.100s' does not work with resync=incremental: "
                          "expected only the virtual IP and the port",
                          params->database->name, params->source);
    }
    /* The feeder's address is in ovn_rundir. */
    return ovnha_param_check_unsplit("ovn_rundir", params->ovn_rundir,
                                     params->resync == OVNHA_RELAY_RESUMES ? " ," : "",
                                     err);
}

static enum ovnha_result check_client_resume(const struct ovnha_relay_params *params,
                                             struct ovnha_err *err)
{
    if (params->client_resume && params->resync != OVNHA_RELAY_RESUMES) {
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "client_resume: 'yes' requires a feeder: set resync=incremental");
    }
    if (params->client_resume && params->relayed != OVNHA_RELAYED_SB) {
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "client_resume: 'yes' does not work with %s: remove the parameter",
            params->database->schema);
    }
    return OVNHA_OK;
}

/* An empty protocol leaves its field unchanged, so a second reading keeps this default.
 */
static void read_with_default_protocol(ovnha_params_get *get, void *aux,
                                       struct ovnha_relay_params *params)
{
    params->protocol = strstr(params->source, "ssl:") ? OVNHA_SSL : OVNHA_TCP;
    (void)!ovnha_params_read(ovnha_relay_params_table, ovnha_n_relay_params, true, get,
                             aux, params, NULL);
}

/* The address of the database that is not relayed may be invalid. */
enum ovnha_result ovnha_relay_params_parse(ovnha_params_get *get, void *aux,
                                           struct ovnha_relay_params *params,
                                           struct ovnha_err *err)
{
    ovnha_relay_params_parse_leniently(get, aux, params);
    struct getter getter = {get, aux,
                            params->relayed == OVNHA_RELAYED_SB ? "nb_db" : "sb_db"};
    enum ovnha_result result =
        ovnha_params_read(ovnha_relay_params_table, ovnha_n_relay_params, false,
                          get_unless_hidden, &getter, params, err);

    if (result == OVNHA_OK) {
        result = check_source(params, err);
    }
    if (result == OVNHA_OK) {
        result = check_client_resume(params, err);
    }
    return result == OVNHA_OK ? check_rbac(params, err) : result;
}

void ovnha_relay_params_parse_leniently(ovnha_params_get *get, void *aux,
                                        struct ovnha_relay_params *params)
{
    memset(params, 0, sizeof *params);
    (void)!ovnha_params_read(ovnha_relay_params_table, ovnha_n_relay_params, true, get,
                             aux, params, NULL);
    params->database =
        ovnha_database_find(params->relayed == OVNHA_RELAYED_SB ? "sb" : "nb");
    memcpy(params->source, params->remotes[params->relayed], sizeof params->source);
    read_with_default_protocol(get, aux, params);
}

bool ovnha_relay_address_is_any(const char *address)
{
    return !address[0] || strcmp(address, "0.0.0.0") == 0 || strcmp(address, "::") == 0;
}

bool ovnha_relay_params_use_tls(const struct ovnha_relay_params *params)
{
    return params->protocol == OVNHA_SSL || strstr(params->source, "ssl:");
}

enum ovnha_ocf ovnha_relay_params_check_host(const struct ovnha_relay_params *params,
                                             struct ovnha_err *err)
{
    const struct {
        const char *name, *path;
    } files[] = {
        {"privkey", params->tls.privkey},
        {"cert", params->tls.cert},
        {"cacert", params->tls.cacert},
    };

    for (size_t i = 0; ovnha_relay_params_use_tls(params) && i < 3; i++) {
        if (access(files[i].path, R_OK) != 0) {
            ovnha_fail_errno(err, errno, "%s: '%s' cannot be read: expected a PEM file",
                             files[i].name, files[i].path);
            return OVNHA_OCF_ERR_ARGS;
        }
    }
    return OVNHA_OCF_SUCCESS;
}
