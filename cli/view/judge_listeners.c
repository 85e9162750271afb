/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the Connection rows with the parameters. */
#include "judge_listeners.h"

#include <stdio.h>
#include <string.h>

#include <glib.h>

#include "libovnha/base/shell_word.h"
#include "libovnha/base/text_match.h"
#include "listeners.h"

void ovnha_by_either_address(struct ovnha_findings *findings, const char *resource,
                             const char *master_ip, const char *vip_resource,
                             const char *vip)
{
    ovnha_advise(findings, "correct the address that is wrong");
    ovnha_by_pcs(findings,
                 "pcs resource update %s master_ip=%s, or pcs resource update %s ip=%s",
                 resource, vip, vip_resource, master_ip);
    ovnha_by_crm(findings,
                 "crm resource param %s set master_ip %s, or crm resource param %s set "
                 "ip %s",
                 resource, vip, vip_resource, master_ip);
}

/* One database under examination. */
struct subject {
    struct ovnha_findings *findings;
    const struct ovnha_params *params;
    size_t i; /* in params->settings.db */
    const struct ovnha_db_settings *db;
    const struct ovnha_cli_listeners *listeners;
    const char *role;
    uint16_t privileged_port;
    bool replicates_with_tls;
};

struct name {
    char text[OVNHA_PARAM_NAME_SIZE];
};

static struct name name_of(const char *prefix, const struct ovnha_database *database,
                           const char *suffix)
{
    struct name name;

    ovnha_param_name(prefix, database, suffix, name.text);
    return name;
}

#define REPORT(s, listener, severity, kind, format, ...)                                 \
    ovnha_findings_add((s)->findings, severity, kind, "",                                \
                       "the %s Connection row %s " format, (s)->db->database->name,      \
                       ovnha_cli_word_or((listener)->row.target, (listener)->uuid),      \
                       __VA_ARGS__)

/*
 * Remedies.
 */

static void by_removal(const struct subject *s, const struct ovnha_cli_listener *listener)
{
    const struct ovnha_database *database = s->db->database;

    ovnha_advise(s->findings, "on the promoted node: %s remove %s . %s %s",
                 database->client_tool, database->root_table, database->connections,
                 listener->uuid);
}

static void by_column(const struct subject *s, const struct ovnha_cli_listener *listener,
                      const char *column, const char *value)
{
    json_auto_t *string = json_string(value);
    g_autofree char *quoted = json_dumps(string, JSON_ENCODE_ANY);

    ovnha_advise(s->findings, "on the promoted node: %s set Connection %s %s=%s",
                 s->db->database->client_tool, listener->uuid, column,
                 OVNHA_SHELL(quoted ? quoted : ""));
}

static void by_target(const struct subject *s, const struct ovnha_cli_listener *listener,
                      enum ovnha_protocol protocol, const char *addr)
{
    char target[OVNHA_METHOD_SIZE];

    ovnha_method_passive(target, protocol, addr, listener->row.port);
    by_column(s, listener, "target", target);
}

/* The parameters replace the SSL table, so they have to name the same files. */
static void by_tls_parameters(const struct subject *s)
{
    static const char *const suffixes[] = {"_db_privkey", "_db_cert", "_db_cacert"};
    const struct ovnha_tls_files *row = &s->listeners->ssl_row;
    const char *const files[] = {row->privkey, row->cert, row->cacert};
    const char *resource = s->params->settings.resource;

    for (size_t i = 0; i < 3; i++) {
        ovnha_by_parameter(s->findings, resource,
                           name_of("ovn_", s->db->database, suffixes[i]).text,
                           files[i] && files[i][0] ? files[i] : "FILE");
    }
    ovnha_by_parameter(s->findings, resource,
                       name_of("", s->db->database, "_master_protocol").text, "ssl");
}

static void by_role_parameter(const struct subject *s, const char *role)
{
    if (s->db->protocol != OVNHA_SSL) {
        by_tls_parameters(s);
    }
    ovnha_by_parameter(s->findings, s->params->settings.resource, "sb_rbac_role",
                       ovnha_cli_word_or(role, "ROLE"));
}

/*
 * Rows on the client port.
 */

static bool is_loopback(const struct ovnha_cli_listener *listener)
{
    return strncmp(listener->row.addr, "127.", 4) == 0 ||
           strcmp(listener->row.addr, "::1") == 0;
}

/* Whether it is the listener that clients reach, or competes with that one. */
static bool serves_clients(const struct subject *s,
                           const struct ovnha_cli_listener *listener)
{
    const struct ovnha_settings *settings = &s->params->settings;

    return listener->row.port == s->db->port &&
           (!settings->listen_on_master_ip_only ||
            ovnha_cli_listener_covers(listener, settings->master_ip) ||
            listener == ovnha_cli_client_listener(s->listeners, s->params, s->i));
}

static void judge_protocol(const struct subject *s,
                           const struct ovnha_cli_listener *listener)
{
    const struct name parameter = name_of("", s->db->database, "_master_protocol");

    if (listener->row.protocol == OVNHA_SSL && !s->replicates_with_tls) {
        REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_TLS,
               "uses TLS, but %s is tcp: replication runs in plain text", parameter.text);
        by_tls_parameters(s);
    } else if (listener->row.protocol == OVNHA_TCP && s->db->protocol == OVNHA_SSL &&
               (serves_clients(s, listener) || !is_loopback(listener))) {
        REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_PLAIN,
               "uses plain TCP, but %s is ssl: it admits clients without a certificate",
               parameter.text);
        by_removal(s, listener);
    }
}

static void judge_role(const struct subject *s, const struct ovnha_cli_listener *listener)
{
    const char *role = ovnha_cli_word_or(listener->row.role, "ROLE");

    if (strcmp(listener->row.role, s->role) == 0) {
        return;
    }
    if (!s->role[0]) {
        REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_ROLE,
               "has the role %s, but sb_rbac_role is not set: %s", role,
               listener->row.protocol == OVNHA_SSL
                   ? "RBAC is no longer enforced if this row is removed or replaced"
                   : "without TLS, RBAC denies every write");
        by_role_parameter(s, listener->row.role);
    } else if (listener->row.role[0]) {
        REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_ROLE,
               "has the role %s, but sb_rbac_role is %s", role, s->role);
        by_column(s, listener, "role", s->role);
    }
}

static void judge_read_only(const struct subject *s,
                            const struct ovnha_cli_listener *listener)
{
    if (listener->row.read_only && serves_clients(s, listener)) {
        REPORT(s, listener, OVNHA_CRITICAL, OVNHA_FINDING_CONNECTION_READ_ONLY,
               "is read-only and uses %s: clients cannot write",
               name_of("", s->db->database, "_master_port").text);
        ovnha_advise(s->findings,
                     "on the promoted node: %s set Connection %s read_only=false",
                     s->db->database->client_tool, listener->uuid);
    }
}

/* The agent adds no row of its own beside a stricter one, whatever its address. */
static void judge_address(const struct subject *s,
                          const struct ovnha_cli_listener *listener)
{
    const struct ovnha_settings *settings = &s->params->settings;
    const char *wildcard = strchr(settings->master_ip, ':') ? "::" : "0.0.0.0";
    const bool only = settings->listen_on_master_ip_only;
    const char *addr = only ? settings->master_ip : wildcard;
    struct ovnha_connection ours = {.role = s->role,
                                    .is_listener = true,
                                    .protocol = s->db->protocol,
                                    .port = s->db->port};

    snprintf(ours.addr, sizeof ours.addr, "%s", addr);
    const bool is_stricter = ovnha_connection_is_stricter(&listener->row, &ours);
    const bool is_comparable = addr[0] && listener->row.addr[0]; /* no host name */

    if (!is_comparable || !is_stricter || ovnha_cli_listener_covers(listener, addr) ||
        listener != ovnha_cli_client_listener(s->listeners, s->params, s->i)) {
        return;
    }
    REPORT(s, listener, only ? OVNHA_CRITICAL : OVNHA_WARNING,
           OVNHA_FINDING_CONNECTION_ADDRESS,
           "replaces the client listener, but does not listen on %s (%s)",
           only ? addr : "all addresses",
           only ? "master_ip" : "listen_on_master_ip_only=no");
    by_target(s, listener, listener->row.protocol, addr);
}

/*
 * Rows on other ports.
 */

static bool judge_replication_port(const struct subject *s,
                                   const struct ovnha_cli_listener *listener)
{
    const struct ovnha_settings *settings = &s->params->settings;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (listener->row.port == settings->db[i].replication_port) {
            REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_REPLICATION_PORT,
                   "is on %s and conflicts with the read-only replication listener",
                   name_of("", settings->db[i].database, "_replication_port").text);
            by_removal(s, listener);
            return true;
        }
    }
    return false;
}

static void judge_privileged_port(const struct subject *s,
                                  const struct ovnha_cli_listener *listener)
{
    if (listener->row.role[0] || listener->row.read_only) {
        REPORT(s, listener, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_PRIVILEGED_PORT,
               "%s, but is on sb_privileged_port, which must be unrestricted: this row "
               "blocks writes by ovn-northd and Neutron",
               listener->row.read_only ? "is read-only" : "has an RBAC role");
        by_removal(s, listener);
    }
}

/* The role that turns RBAC on: the parameter's, or that of any row; "" for none. */
static const char *find_role(const struct subject *s)
{
    const char *role = s->role;

    for (size_t i = 0; i < s->listeners->n && !role[0]; i++) {
        role = s->listeners->listener[i].row.role;
    }
    return role;
}

static void judge_bypass(const struct subject *s,
                         const struct ovnha_cli_listener *listener)
{
    const struct ovnha_connection *row = &listener->row;
    const bool has_tls = row->protocol == OVNHA_SSL, is_client = row->port == s->db->port;
    const bool is_local = is_loopback(listener) && !serves_clients(s, listener);
    const char *role = find_role(s);
    char port[8];

    if (!role[0] || row->role[0] || row->read_only ||
        (row->port == s->privileged_port && has_tls) ||
        (listener->is_ours && (!is_client || s->role[0]))) {
        return;
    }
    REPORT(s, listener, is_local ? OVNHA_FINE : OVNHA_WARNING, OVNHA_FINDING_RBAC_BYPASS,
           "accepts unrestricted writes%s although RBAC is on, and %s",
           is_local ? " from local users" : "",
           listener->is_ours                 ? "sb_rbac_role is not set"
           : row->port == s->privileged_port ? "uses plain TCP on sb_privileged_port"
                                             : "is not on sb_privileged_port");
    if (listener->is_ours) {
        by_role_parameter(s, role);
    } else if (has_tls && is_client) {
        by_column(s, listener, "role", ovnha_cli_word_or(role, "ROLE"));
    } else if (has_tls && !s->privileged_port) {
        snprintf(port, sizeof port, "%u", row->port);
        ovnha_advise(
            s->findings,
            "if only the control plane uses port %s, declare the port as privileged",
            port);
        ovnha_by_parameter(s->findings, s->params->settings.resource,
                           "sb_privileged_port", port);
    } else {
        by_removal(s, listener);
    }
}

static void judge_listener(const struct subject *s,
                           const struct ovnha_cli_listener *listener)
{
    if (!listener->is_ours && judge_replication_port(s, listener)) {
        return;
    }
    if (!listener->is_ours && listener->row.port == s->db->port) {
        judge_address(s, listener);
        judge_protocol(s, listener);
    }
    /* The agent keeps a restriction that an administrator sets on one of its rows. */
    if (listener->row.port == s->db->port) {
        judge_read_only(s, listener);
        judge_role(s, listener);
    } else if (s->privileged_port && listener->row.port == s->privileged_port) {
        judge_privileged_port(s, listener);
    }
    judge_bypass(s, listener);
}

/* The rows show the address in use, which can differ from a rejected master_ip.  That
 * address can also be managed outside the cluster. */
static void judge_virtual_ip(const struct subject *s, const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *node = ovnha_overview_node(o, o->vip_node);
    const struct ovnha_cli_listener *ours = NULL;
    char vip[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    if (!node || !node->lacks_address || !s->params->settings.listen_on_master_ip_only ||
        ovnha_addr_parse(o->vip_address, vip, &family, NULL) != OVNHA_OK) {
        return;
    }
    for (size_t i = 0; i < s->listeners->n; i++) {
        const struct ovnha_cli_listener *listener = &s->listeners->listener[i];

        if (listener->row.port == s->db->port) {
            if (ovnha_cli_listener_covers(listener, vip)) {
                return;
            }
            ours = listener->is_ours ? listener : ours;
        }
    }
    if (ours) {
        const char *address = ovnha_cli_word_or(ours->row.addr, "ADDRESS");

        ovnha_findings_add(s->findings, OVNHA_CRITICAL, OVNHA_FINDING_VIP_NOT_SERVED, "",
                           "the databases listen on %s (master_ip), but the virtual IP "
                           "is %s (resource %s): clients are not served",
                           address, vip, o->vip);
        ovnha_by_either_address(s->findings, s->params->settings.resource, address,
                                o->vip, vip);
    }
}

static void judge_replication_listeners(struct ovnha_findings *findings,
                                        const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (strcmp(node->db[i].replicas, "writable") == 0) {
            ovnha_findings_add(
                findings, OVNHA_WARNING, OVNHA_FINDING_REPLICATION_WRITABLE, node->name,
                "the %s replication listener on %s accepts writes, but should be read-only",
                node->db[i].name, node->name);
            findings->finding[findings->n - 1].db = node->db[i].name;
            ovnha_advise(
                findings,
                "the next monitor replaces the listener; if this warning lasts a minute");
            ovnha_run(findings, OVNHA_SWITCH_OVER);
        }
    }
}

static bool replicates_with_tls(const struct ovnha_overview *overview,
                                const struct ovnha_params *params, size_t i)
{
    for (size_t k = 0; k < overview->n_nodes; k++) {
        const struct ovnha_overview_node *node = &overview->node[k];

        if (i < node->n_dbs && ovnha_starts_with(node->db[i].replicas, "pssl:")) {
            return true;
        }
    }
    return params->settings.db[i].protocol == OVNHA_SSL;
}

void ovnha_find_listener_mismatches(struct ovnha_findings *findings,
                                    const struct ovnha_overview *overview)
{
    struct ovnha_params params;

    for (size_t i = 0; i < overview->n_nodes; i++) {
        judge_replication_listeners(findings, &overview->node[i]);
    }
    if (!overview->cluster_known) {
        return;
    }
    ovnha_cli_params(&overview->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        const struct subject subject = {
            .findings = findings,
            .params = &params,
            .i = i,
            .db = &params.settings.db[i],
            .listeners = &overview->listeners[i],
            .role = ovnha_params_of_db(&params, i)->rbac_role,
            .privileged_port = ovnha_params_of_db(&params, i)->privileged_port,
            .replicates_with_tls = replicates_with_tls(overview, &params, i),
        };

        for (size_t k = 0; k < subject.listeners->n; k++) {
            judge_listener(&subject, &subject.listeners->listener[k]);
        }
        judge_virtual_ip(&subject, overview);
    }
}
