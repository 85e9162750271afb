/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of this host: files, certificates, programs, the clock, ports, disks. */
#include "doctor.h"

#include <string.h>
#include <time.h>

#include "agent/host/checks/tls_check.h"
#include "cli/view/judge.h"
#include "cli/view/vip.h"

void ovnha_check_files(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;

    if (facts->host.host_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s; the resource cannot use this value on this node",
                  facts->host.host_trouble);
        ovnha_by_pcs(findings, "install the file, or pcs resource update %s NAME=PATH",
                     id);
        ovnha_by_crm(findings, "install the file, or crm resource param %s set NAME PATH",
                     id);
    }
}

void ovnha_check_user(const struct ovnha_doctor_facts *facts,
                      struct ovnha_findings *findings)
{
    if (facts->host.user_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s", facts->host.user_trouble);
        ovnha_advise(findings,
                     "correct the account or the file on this node, or set ovn_user of "
                     "%s to another account; until then, the resource cannot use it here",
                     facts->cluster->db->id);
    }
}

#define HOUR 3600LL
#define DAY  86400LL

/* A month ahead, or in the last third of a shorter life. */
void ovnha_check_certificates(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const int64_t now = (int64_t)time(NULL), left = host->certificate_until - now;

    if (host->tls_trouble[0] && (!host->certificate[0] || left > 0)) {
        ovnha_say(findings, OVNHA_WARNING, "%s", host->tls_trouble);
        ovnha_advise(findings, "see \"Expired certificate\" in doc/troubleshooting.md");
    }
    if (!host->certificate[0] ||
        !ovnha_tls_ends_soon(host->certificate_from, host->certificate_until, now)) {
        return;
    }
    if (left <= 0) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "certificate %s has expired: clients cannot connect to this node",
                  host->certificate);
    } else if (left < 2 * HOUR) {
        ovnha_say(findings, OVNHA_WARNING, "certificate %s expires in less than 2 hours",
                  host->certificate);
    } else {
        ovnha_say(findings, OVNHA_WARNING, "certificate %s expires in %lld %s",
                  host->certificate, left >= 2 * DAY ? left / DAY : left / HOUR,
                  left >= 2 * DAY ? "days" : "hours");
    }
    ovnha_advise(findings, "renew the certificate; no restart is needed: see \"Expired "
                           "certificate\" in doc/troubleshooting.md");
}

void ovnha_check_units(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    if (facts->host.unit_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s", facts->host.unit_trouble);
        ovnha_advise(findings, "systemctl mask --now ovn-central ovn-ovsdb-server-nb "
                               "ovn-ovsdb-server-sb ovn-northd (omit units that are not "
                               "installed)");
    }
}

void ovnha_check_old_settings(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;

    if (facts->host.old_file[0]) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s sets options that apply only to the distribution's systemd units "
                  "and have no effect on this resource: '%s'",
                  facts->host.old_file, facts->host.old_options);
        ovnha_by_pcs(findings,
                     "set the equivalent parameters (pcs resource describe "
                     "ocf:ovnha:ovndb-servers), for example: pcs resource update %s "
                     "northd_threads=4; then remove the options from the file",
                     id);
        ovnha_by_crm(findings,
                     "set the equivalent parameters (crm ra info "
                     "ocf:ovnha:ovndb-servers), for example: crm resource param %s set "
                     "northd_threads 4; then remove the options from the file",
                     id);
    }
}

void ovnha_check_server_version(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const char *installed = facts->host.installed, *reported = facts->self->db[0].version;
    const char *running = reported[0] ? reported : facts->host.running;
    const char *clone = ovnha_cli_top_of(facts->cluster->db);

    if (!installed[0] || !running[0] || strcmp(installed, running) == 0) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "ovsdb-server %s is running on this node, but %s is installed: the next "
              "restart, even an unplanned one, changes the version and possibly the "
              "schema",
              running, installed);
    ovnha_by_pcs(findings,
                 "pcs resource ban %s %s; pcs resource clear %s (doc/upgrade.md)", clone,
                 facts->self->name, clone);
    ovnha_by_crm(findings,
                 "crm resource ban %s %s; crm resource clear %s (doc/upgrade.md)", clone,
                 facts->self->name, clone);
}

void ovnha_check_clock(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    if (facts->host.clock_synced == OVNHA_NO) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the system clock is not synchronized: log timestamps can differ "
                  "between nodes, and valid certificates can be rejected");
        ovnha_advise(findings, "systemctl enable --now chronyd (or systemd-timesyncd)");
    }
}

static bool needs_connection(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (!node->serving && strcmp(node->db[i].link, "replicating") != 0) {
            return true;
        }
    }
    return node->n_dbs == 0;
}

void ovnha_check_reachability(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(facts->cluster);

    for (size_t i = 0; i < facts->host.n_ports; i++) {
        const struct ovnha_doctor_port *port = &facts->host.port[i];

        if (port->reached) {
            continue;
        }
        const bool is_cut_off = port->replicas && needs_connection(facts->self);

        ovnha_say(findings, is_cut_off ? OVNHA_CRITICAL : OVNHA_WARNING,
                  "%s is unreachable from this node (%s): %s", port->url, port->why,
                  is_cut_off       ? "this node cannot replicate"
                  : port->replicas ? "a replica could not reconnect"
                                   : "clients may be unable to connect");
        if (!port->replicas && vip && vip->n_on == 0) {
            ovnha_advise(findings,
                         "the virtual IP (resource %s) is stopped: see ovnha status",
                         vip->id);
        } else if (ovnha_is_routing_error(port->why)) {
            ovnha_advise(findings,
                         "check this node's connection to the %s, then whether a "
                         "firewall rejects TCP port %s",
                         port->replicas ? "other nodes" : "clients' network",
                         strrchr(port->url, ':') + 1);
        } else {
            ovnha_advise(
                findings, "open TCP port %s for the %s in the firewall of every node",
                strrchr(port->url, ':') + 1, port->replicas ? "other nodes" : "clients");
        }
    }
}

void ovnha_check_disk(const struct ovnha_doctor_facts *facts,
                      struct ovnha_findings *findings)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const long long needed = 2 * host->database_bytes + 100 * MB;

    if (host->free_bytes >= 0 && host->free_bytes < needed) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "the file system of the databases has %lld MB free, but a compaction "
                  "or a resync can need %lld MB: a server cannot write once its disk is "
                  "full",
                  host->free_bytes / MB, needed / MB);
        ovnha_advise(findings, "free up space on the file system that holds the "
                               "databases");
    }
    if (host->aside_free_bytes >= 0 &&
        host->aside_free_bytes < host->database_bytes + 100 * MB) {
        ovnha_say(
            findings, OVNHA_WARNING,
            "the file system for preserved databases has only %lld MB free (kept "
            "files use %lld MB): there may be no space to keep lost writes before the "
            "next resync",
            host->aside_free_bytes / MB, host->aside_bytes / MB);
        ovnha_advise(findings,
                     "free up space, or review the files that ovnha kept lists; mark "
                     "preserved databases with ovnha salvage --done NAME");
    }
}

#define MANY_COPIES 6

void ovnha_check_set_aside(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    if (facts->self->set_aside < MANY_COPIES) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "this node has %lld preserved databases (old files that may hold lost "
              "writes) that have not been reviewed: they use disk space until then",
              (long long)facts->self->set_aside);
    ovnha_advise(findings,
                 "review them with ovnha salvage, then run ovnha salvage --done NAME for "
                 "each");
}
