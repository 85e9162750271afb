/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters of a relay: their table, and where the database is. */
#include "relay_params.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "param_types.h"

/*
 * The table.
 */

#define AT(FIELD) offsetof(struct ovnha_relay_params, FIELD)

/* Two relays of one node must differ in this. */
#define GROUP_LISTENER "listener"

/* Those that have no type of their own come first. */
#define N_WORDS 3

#define REMOTES "tcp:ADDRESS:PORT or ssl:ADDRESS:PORT, separated by commas"

const struct ovnha_param ovnha_relay_params_table[] = {
    {
        .name = "sb_db",
        .fallback = "",
        .shortdesc = "Address of the Southbound database",
        .longdesc =
            "Address of the Southbound database, normally its virtual IP, for example "
            "tcp:192.0.2.10:6642. If several addresses are given, separated by commas, "
            "the relay uses one that responds. Required unless database=OVN_Northbound.",
    },
    {
        .name = "nb_db",
        .fallback = "",
        .shortdesc = "Address of the Northbound database",
        .longdesc =
            "Address of the Northbound database, in the same format as sb_db, for "
            "example tcp:192.0.2.10:6641. Required if database=OVN_Northbound.",
    },
    {
        .name = "database",
        .fallback = "OVN_Southbound",
        .shortdesc = "Database to relay",
        .longdesc = "Database that the relay serves: OVN_Southbound or OVN_Northbound.",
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
        .type = OVNHA_PARAM_PROTOCOL,
        .fallback = "tcp",
        .offset = AT(protocol),
        .shortdesc = "Protocol for clients",
        .longdesc =
            "Protocol for clients: tcp, or ssl for TLS. With ssl, the relay uses the "
            "files given by the parameters privkey, cert and cacert.",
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
        .type = OVNHA_PARAM_ROLE,
        .fallback = "",
        .offset = AT(rbac_role),
        .shortdesc = "RBAC role of clients",
        .longdesc =
            "Restricts clients to this role, normally ovn-controller, and keeps them from "
            "changing the relay's listeners. A relay cannot fully enforce RBAC; see "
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
 * Which database, and where it is.
 */

/* The next one of `text`, which goes on behind it; false when there is none. */
static bool next_word(const char **text, char word[OVNHA_RELAY_SOURCE_SIZE])
{
    static const char separators[] = ", \t\r\n";

    *text += strspn(*text, separators);
    const size_t length = strcspn(*text, separators);

    snprintf(word, OVNHA_RELAY_SOURCE_SIZE, "%.*s", (int)length, *text);
    *text += length;
    return length > 0;
}

/* An IPv6 address needs its brackets; what has letters may be a host's name. */
static bool is_host(const char *text)
{
    char addr[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    if (ovnha_addr_parse(text, addr, &family, NULL) == OVNHA_OK) {
        return (family == OVNHA_IPV6) == (text[0] == '[');
    }
    return !strpbrk(text, "[]:") && text[strspn(text, "0123456789.")];
}

static bool is_remote(const char *word)
{
    char host[OVNHA_RELAY_SOURCE_SIZE];
    const char *port = strrchr(word, ':');
    uint16_t number;

    if ((strncmp(word, "tcp:", 4) != 0 && strncmp(word, "ssl:", 4) != 0) ||
        port < word + 4) {
        return false;
    }
    snprintf(host, sizeof host, "%.*s", (int)(port - word) - 4, word + 4);
    return is_host(host) && !ovnha_param_parse_value(OVNHA_PARAM_PORT, port + 1, &number);
}

static enum ovnha_result parse_database(const char *given,
                                        struct ovnha_relay_params *params,
                                        struct ovnha_err *err)
{
    static const char *const served[] = {"sb", "nb"}; /* the first by default */
    char word[OVNHA_RELAY_SOURCE_SIZE];
    const char *text = given ? given : "";
    const bool said = next_word(&text, word);

    for (size_t i = 0; i < sizeof served / sizeof served[0]; i++) {
        params->database = ovnha_database_find(served[i]);
        if (!said || strcmp(word, params->database->schema) == 0) {
            return OVNHA_OK;
        }
    }
    return ovnha_fail(err, OVNHA_ERR_INVALID,
                      "database: '%s' cannot be relayed: expected OVN_Southbound or "
                      "OVN_Northbound",
                      given);
}

static enum ovnha_result parse_source(const char *name, const char *given,
                                      struct ovnha_relay_params *params,
                                      struct ovnha_err *err)
{
    char word[OVNHA_RELAY_SOURCE_SIZE];
    const char *text = given ? given : "";
    size_t length = 0;

    params->source[0] = '\0';
    if (strlen(text) >= sizeof params->source) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s is longer than %zu bytes", name,
                          sizeof params->source - 1);
    }
    while (next_word(&text, word)) {
        if (!is_remote(word)) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "%s: '%s' is not a database address: expected " REMOTES,
                              name, word);
        }
        length +=
            (size_t)snprintf(params->source + length, sizeof params->source - length,
                             "%s%s", length ? "," : "", word);
    }
    return length ? OVNHA_OK
                  : ovnha_fail(err, OVNHA_ERR_INVALID,
                               "%s is required: expected " REMOTES, name);
}

/*
 * All of them.
 */

static enum ovnha_result parse_where(ovnha_params_get *get, void *aux,
                                     struct ovnha_relay_params *params,
                                     struct ovnha_err *err)
{
    const enum ovnha_result result = parse_database(get("database", aux), params, err);
    char name[16];

    if (result != OVNHA_OK) {
        return result;
    }
    snprintf(name, sizeof name, "%s_db", params->database->name);
    return parse_source(name, get(name, aux), params, err);
}

static enum ovnha_result read_typed(bool leniently, ovnha_params_get *get, void *aux,
                                    struct ovnha_relay_params *params,
                                    struct ovnha_err *err)
{
    return ovnha_params_read(ovnha_relay_params_table + N_WORDS,
                             ovnha_n_relay_params - N_WORDS, leniently, get, aux, params,
                             err);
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

enum ovnha_result ovnha_relay_params_parse(ovnha_params_get *get, void *aux,
                                           struct ovnha_relay_params *params,
                                           struct ovnha_err *err)
{
    memset(params, 0, sizeof *params);
    enum ovnha_result result = parse_where(get, aux, params, err);

    if (result == OVNHA_OK) {
        result = read_typed(false, get, aux, params, err);
    }
    return result == OVNHA_OK ? check_rbac(params, err) : result;
}

void ovnha_relay_params_parse_leniently(ovnha_params_get *get, void *aux,
                                        struct ovnha_relay_params *params)
{
    memset(params, 0, sizeof *params);
    if (parse_where(get, aux, params, NULL) != OVNHA_OK) {
        params->source[0] = '\0';
    }
    (void)!read_typed(true, get, aux, params, NULL);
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
