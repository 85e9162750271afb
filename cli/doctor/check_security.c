/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of listeners, RBAC, CAs and file modes (doc/security.md). */
#include "doctor.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/view/judge_listeners.h"
#include "cli/view/vip.h"
#include "libovnha/base/shell_word.h"

/* One database, by its parameters and, where they are known, its Connection rows. */
struct database {
    struct ovnha_params params;
    size_t i; /* in params.settings.db */
    const struct ovnha_db_settings *settings;
    const struct ovnha_cli_listeners *listeners;
    struct ovnha_cli_client_access access;
};

/* False if the resource does not serve it. */
static bool find_database(const struct ovnha_doctor_facts *facts, const char *name,
                          struct database *db)
{
    ovnha_cli_params(facts->cluster, &db->params);
    for (db->i = 0; db->i < db->params.settings.n_dbs; db->i++) {
        db->settings = &db->params.settings.db[db->i];
        if (strcmp(db->settings->database->name, name) == 0) {
            db->listeners = &facts->all->listeners[db->i];
            db->access = ovnha_cli_client_access(db->listeners, &db->params, db->i);
            return true;
        }
    }
    return false;
}

void ovnha_check_connections(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    ovnha_find_listener_mismatches(findings, facts->all);
}

void ovnha_check_plain_ports(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    char ports[OVNHA_DB_MAX * sizeof ", 65535 (ic-nb)"] = "";
    size_t length = 0;
    struct database db;

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const char *name = ovnha_databases[i].name;

        if (find_database(facts, name, &db) && db.access.protocol == OVNHA_TCP) {
            length += (size_t)snprintf(ports + length, sizeof ports - length, "%s%u (%s)",
                                       length ? ", " : "", db.settings->port, name);
        }
    }
    if (length > 0) {
        ovnha_say(findings, OVNHA_FINE,
                  "any host that reaches these client ports can change the network, "
                  "because they use plain TCP: %s",
                  ports);
        ovnha_advise(findings, "set up TLS (doc/security.md)");
    }
}

void ovnha_check_rbac(const struct ovnha_doctor_facts *facts,
                      struct ovnha_findings *findings)
{
    struct database sb;

    if (!find_database(facts, "sb", &sb) || sb.access.protocol != OVNHA_SSL ||
        sb.access.role[0] || ovnha_params_of_db(&sb.params, sb.i)->rbac_role[0]) {
        return;
    }
    ovnha_say(findings, OVNHA_FINE,
              "Southbound uses TLS, but sb_rbac_role is not set: without RBAC, any "
              "chassis can rewrite the whole database");
    ovnha_advise(findings, "with sb_master_protocol=ssl, issue a certificate for each "
                           "chassis, move other writers to sb_privileged_port "
                           "(doc/security.md), then enable RBAC");
    ovnha_by_parameter(findings, facts->cluster->db->id, "sb_rbac_role",
                       "ovn-controller");
}

void ovnha_check_rbac_role(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    struct database sb;

    if (!find_database(facts, "sb", &sb)) {
        return;
    }
    for (size_t i = 0; i < sb.listeners->n; i++) {
        const struct ovnha_connection *row = &sb.listeners->listener[i].row;

        if (row->role[0] && !ovnha_cli_has_rbac_role(sb.listeners, row->role)) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "the role %s of the sb Connection row %s is not in the RBAC_Role "
                      "table: RBAC denies every write on that listener",
                      ovnha_cli_word_or(row->role, "ROLE"),
                      ovnha_cli_word_or(row->target, sb.listeners->listener[i].uuid));
            ovnha_advise(findings,
                         "check the spelling of sb_rbac_role (ovn-sbctl list RBAC_Role), "
                         "and that ovn-northd, which creates the role ovn-controller, is "
                         "running");
        }
    }
}

static bool trusts_chassis(const struct ovnha_doctor_facts *facts, const char *nb_ca,
                           const char *sb_ca)
{
    return facts->host.security.nb_trusts_sb_cas ||
           (nb_ca && sb_ca && strcmp(nb_ca, sb_ca) == 0);
}

void ovnha_check_rbac_northbound(const struct ovnha_doctor_facts *facts,
                                 struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;
    struct database nb, sb;

    if (!find_database(facts, "nb", &nb) || !find_database(facts, "sb", &sb)) {
        return;
    }
    const char *nb_ca = nb.access.tls.cacert, *sb_ca = sb.access.tls.cacert;
    const bool have_tls =
        nb.access.protocol == OVNHA_SSL && sb.access.protocol == OVNHA_SSL;

    if (nb.access.protocol == OVNHA_TCP && sb.access.role[0]) {
        ovnha_say(findings, OVNHA_WARNING,
                  "Southbound has RBAC, but Northbound accepts plain TCP: a chassis that "
                  "reaches port %u can rewrite the network",
                  nb.settings->port);
        ovnha_advise(
            findings,
            "restart Northbound with TLS and a separate CA, and switch its clients to "
            "ssl: (doc/security.md)");
        ovnha_by_parameter(findings, id, "ovn_nb_db_privkey", "FILE");
        ovnha_by_parameter(findings, id, "ovn_nb_db_cert", "FILE");
        ovnha_by_parameter(findings, id, "ovn_nb_db_cacert", "FILE");
        ovnha_by_parameter(findings, id, "nb_master_protocol", "ssl");
    } else if (have_tls && trusts_chassis(facts, nb_ca, sb_ca)) {
        ovnha_say(findings, OVNHA_WARNING,
                  "Northbound trusts the same CA as Southbound (%s): a chassis that "
                  "reaches port %u can write to Northbound",
                  ovnha_cli_word_or(nb_ca, "ovn_nb_db_cacert"), nb.settings->port);
        ovnha_advise(findings, "create a separate CA for Northbound (doc/security.md)");
        ovnha_by_parameter(findings, id, "ovn_nb_db_privkey", "FILE");
        ovnha_by_parameter(findings, id, "ovn_nb_db_cert", "FILE");
        ovnha_by_parameter(findings, id, "ovn_nb_db_cacert", "FILE");
    }
}

/* Why the privileged port of `sb` admits chassis, or NULL. */
static const char *find_weakness(const struct ovnha_doctor_facts *facts,
                                 const struct database *sb)
{
    const struct ovnha_db_params *nb = &sb->params.given[0];

    if (sb->access.protocol == OVNHA_TCP) {
        return "it uses plain TCP";
    }
    if (sb->settings->protocol == OVNHA_TCP &&
        !ovnha_params_is_synchronous(&sb->params, sb->i)) {
        return "sb_master_protocol is not ssl";
    }
    if (nb->protocol == OVNHA_TCP) {
        return "nb_master_protocol is not ssl, so the control plane's CA is unknown";
    }
    if (trusts_chassis(facts, nb->tls.cacert, sb->access.tls.cacert)) {
        return "ovn_nb_db_cacert includes their CA";
    }
    if (facts->host.security.nb_rejects_sb_certificate) {
        return "the node's Southbound certificate is not from the CA in ovn_nb_db_cacert";
    }
    return nullptr;
}

void ovnha_check_privileged_port(const struct ovnha_doctor_facts *facts,
                                 struct ovnha_findings *findings)
{
    struct database sb;

    if (!find_database(facts, "sb", &sb)) {
        return;
    }
    const unsigned port = ovnha_params_of_db(&sb.params, sb.i)->privileged_port;
    const char *weakness = port ? find_weakness(facts, &sb) : nullptr;

    if (weakness) {
        ovnha_say(
            findings, OVNHA_WARNING,
            "port %u (sb_privileged_port) accepts unrestricted writes from chassis: %s",
            port, weakness);
        ovnha_advise(findings,
                     "use one CA for the nodes and the control plane and another for "
                     "chassis, or block chassis with a firewall (doc/security.md)");
    }
}

/* Whether "ssl:ADDRESS:PORT" is the client port of `sb`.  A host name may be. */
static bool is_client_method(const struct database *sb, const char *vip, char *method)
{
    char *host = strchr(method, ':'), *port = strrchr(method, ':');
    char addr[OVNHA_ADDR_SIZE], ours[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    if (host == port || strncmp(method, "unix:", 5) == 0 ||
        strtoul(port + 1, NULL, 10) != sb->settings->port) {
        return false;
    }
    *port = '\0';
    return ovnha_addr_parse(host + 1, addr, &family, NULL) != OVNHA_OK ||
           ovnha_addr_parse(vip, ours, &family, NULL) != OVNHA_OK ||
           strcmp(addr, ours) == 0;
}

static bool names_client_port(const struct database *sb, const char *vip,
                              const char *methods)
{
    while (methods && *methods) {
        const size_t length = strcspn(methods, ", ");
        char method[OVNHA_METHOD_SIZE];

        snprintf(method, sizeof method, "%.*s", (int)length, methods);
        if (is_client_method(sb, vip, method)) {
            return true;
        }
        methods += length + (methods[length] != '\0');
    }
    return false;
}

static void advise_privileged_port(const struct database *sb, const char *vip,
                                   const char *resource, struct ovnha_findings *findings)
{
    const uint16_t port = ovnha_params_of_db(&sb->params, sb->i)->privileged_port;
    char addr[OVNHA_ADDR_SIZE], method[OVNHA_METHOD_SIZE];
    enum ovnha_family family;

    if (port && ovnha_addr_parse(vip, addr, &family, NULL) == OVNHA_OK) {
        ovnha_method_active(method, sb->settings->protocol, addr, port);
        ovnha_by_parameter(findings, resource, "sb_db", method);
    } else {
        ovnha_advise(findings, "set sb_privileged_port of %s, and use that port in sb_db",
                     sb->params.settings.resource);
    }
}

void ovnha_check_northd_port(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const char *vip = ovnha_cli_vip_address(cluster);
    struct database sb;

    if (!find_database(facts, "sb", &sb) || !sb.access.role[0]) {
        return;
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *northd = &cluster->resource[i];
        const char *methods = ovnha_cli_pairs_get(&northd->params, "sb_db");

        if (ovnha_is(northd->type, "ovn-northd") &&
            names_client_port(&sb, vip, methods)) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "sb_db of %s is %s, where RBAC denies the writes of ovn-northd: no "
                      "change takes effect",
                      northd->id, methods);
            advise_privileged_port(&sb, vip, northd->id, findings);
        }
    }
}

static void check_relay(const struct database *sb, const char *vip,
                        const struct ovnha_cli_resource *relay,
                        struct ovnha_findings *findings)
{
    const char *role = ovnha_cli_pairs_get(&relay->params, "rbac_role");
    const char *methods = ovnha_cli_pairs_get(&relay->params, "sb_db");

    if (!role || !role[0]) {
        ovnha_say(
            findings, OVNHA_WARNING,
            "relay %s has no rbac_role, so its clients have all the write access of the relay",
            relay->id);
        ovnha_advise(findings, "set rbac_role=%s and protocol=ssl on %s", sb->access.role,
                     relay->id);
    } else if (!names_client_port(sb, vip, methods)) {
        ovnha_say(
            findings, OVNHA_WARNING,
            "relay %s forwards to %s, bypassing the restricted port, and a relay "
            "cannot fully enforce RBAC: its clients can change any column and delete "
            "any row in the tables that the role may write",
            relay->id, methods);
        ovnha_advise(findings, "connect untrusted chassis directly to port %u",
                     sb->settings->port);
    }
}

void ovnha_check_relay_rbac(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    struct database sb;

    if (!find_database(facts, "sb", &sb) || !sb.access.role[0]) {
        return;
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *relay = &cluster->resource[i];

        if (ovnha_doctor_is_southbound_relay(relay)) {
            check_relay(&sb, ovnha_cli_vip_address(cluster), relay, findings);
        }
    }
}

void ovnha_check_permissions(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    static const char *const kinds[] = {[OVNHA_FILE_KEY] = "private key",
                                        [OVNHA_FILE_CERTIFICATE] = "certificate",
                                        [OVNHA_FILE_DATABASE] = "database file",
                                        [OVNHA_FILE_SOCKET] = "socket",
                                        [OVNHA_FILE_DIRECTORY] = "directory"};
    const struct ovnha_doctor_security *security = &facts->host.security;
    struct ovnha_params params;
    bool has_tls = false;

    ovnha_cli_params(facts->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        has_tls |=
            ovnha_cli_client_access(&facts->all->listeners[i], &params, i).protocol ==
            OVNHA_SSL;
    }
    for (size_t i = 0; i < security->n_exposed; i++) {
        const struct ovnha_doctor_file *file = &security->exposed[i];
        const bool is_writable = file->mode & S_IWOTH;
        const bool is_secret =
            file->kind == OVNHA_FILE_KEY || file->kind == OVNHA_FILE_DATABASE;
        /* Over plain TCP, any user can read the databases anyway. */
        const bool matters = is_writable || has_tls || file->kind == OVNHA_FILE_KEY;

        ovnha_say(findings, matters ? OVNHA_WARNING : OVNHA_FINE,
                  "every user of this node can %s the %s %s (mode %04o)",
                  is_writable ? "write to" : "read", kinds[file->kind],
                  ovnha_cli_word_or(file->path, "FILE"), (unsigned)file->mode);
        ovnha_advise(findings, "chmod %s %s", is_secret ? "o-rwx" : "o-w",
                     OVNHA_SHELL(file->path));
    }
}
