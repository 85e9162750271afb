/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of this host: files, certificates, programs, the clock, ports, disks. */
#include "doctor.h"

#include <string.h>
#include <time.h>

#include <ovnha/aside.h>

#include "agent/host/tls_check.h"

void ovnha_check_files(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;

    if (facts->host.host_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s: start and promote are refused on this node",
                  facts->host.host_trouble);
        ovnha_by_pcs(findings, "put the file there, or pcs resource update %s NAME=PATH",
                     id);
        ovnha_by_crm(findings,
                     "put the file there, or crm resource param %s set NAME PATH", id);
    }
}

void ovnha_check_user(const struct ovnha_doctor_facts *facts,
                      struct ovnha_findings *findings)
{
    if (facts->host.user_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s", facts->host.user_trouble);
        ovnha_advise(findings,
                     "fix that on this node, or set ovn_user of %s to another account: "
                     "until then, a start fails here",
                     facts->cluster->db->id);
    }
}

#define DAY 86400LL

/* A month ahead, or in the last third of a shorter life. */
void ovnha_check_certificates(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const int64_t now = (int64_t)time(NULL), left = host->certificate_until - now;

    if (!host->certificate[0] ||
        !ovnha_tls_ends_soon(host->certificate_from, host->certificate_until, now)) {
        return;
    }
    if (left <= 0) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "the certificate %s has ended: no client gets in here",
                  host->certificate);
    } else {
        ovnha_say(findings, OVNHA_WARNING, "the certificate %s ends in %lld %s",
                  host->certificate, left >= 2 * DAY ? left / DAY : left / 3600,
                  left >= 2 * DAY ? "days" : "hours");
    }
    ovnha_advise(findings, "put a new one there: servers read it without a restart");
}

void ovnha_check_units(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    if (facts->host.unit_trouble[0]) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s", facts->host.unit_trouble);
        ovnha_advise(findings, "systemctl mask --now ovn-central ovn-ovsdb-server-nb "
                               "ovn-ovsdb-server-sb ovn-northd (those that there are)");
    }
}

void ovnha_check_old_settings(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;

    if (facts->host.old_file[0]) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s has options for the distribution's units, which have no effect "
                  "on this resource: %s",
                  facts->host.old_file, facts->host.old_options);
        ovnha_by_pcs(findings,
                     "set parameters instead (pcs resource describe "
                     "ocf:ovnha:ovndb-servers), as: pcs resource update %s "
                     "northd_threads=4; then take them out of the file",
                     id);
        ovnha_by_crm(findings,
                     "set parameters instead (crm ra info ocf:ovnha:ovndb-servers), "
                     "as: crm resource param %s set northd_threads 4; then take them "
                     "out of the file",
                     id);
    }
}

void ovnha_check_server_version(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const char *installed = facts->host.installed, *running = facts->self->db[0].version;
    const char *clone = ovnha_cli_top_of(facts->cluster->db);

    if (!installed[0] || !running[0] || strcmp(installed, running) == 0) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "ovsdb-server %s runs here and %s is installed: a restart brings another "
              "version, perhaps another schema, at a time that nobody has chosen",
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
                  "the kernel's clock is not synchronised: logs of the nodes do not fit "
                  "together, and certificates may be taken for invalid");
        ovnha_advise(findings, "systemctl enable --now chronyd (or systemd-timesyncd)");
    }
}

void ovnha_check_reachability(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    for (size_t i = 0; i < facts->host.n_ports; i++) {
        const struct ovnha_doctor_port *port = &facts->host.port[i];

        if (!port->reached) {
            ovnha_say(findings, port->replicas ? OVNHA_CRITICAL : OVNHA_WARNING,
                      "%s cannot be reached from this node (%s): %s", port->url,
                      port->why,
                      port->replicas ? "it cannot replicate" : "neither may clients");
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
                  "the disk of the databases has %lld MB free, and %lld MB may be "
                  "needed to compact them or to load them anew: a server whose disk is "
                  "full does not write any more",
                  host->free_bytes / MB, needed / MB);
        ovnha_advise(findings, "make room on the disk that has the databases");
    }
    if (host->aside_free_bytes >= 0 &&
        host->aside_free_bytes < host->database_bytes + 100 * MB) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the disk of copies that are set aside has %lld MB free, and %lld MB "
                  "are set aside already: without room a copy is not overwritten, so "
                  "it does not follow",
                  host->aside_free_bytes / MB, host->aside_bytes / MB);
        ovnha_advise(findings,
                     "ovnha salvage (and ovnha salvage --done NAME), or make room");
    }
}

/* A move or two more, and there is no room for another copy. */
#define MANY_COPIES (OVNHA_ASIDE_MAX / 2)

void ovnha_check_set_aside(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    if (facts->self->set_aside < MANY_COPIES) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "%lld copies are set aside here that nobody has salvaged: with %d of one "
              "database, the next copy is not overwritten, so it does not follow",
              (long long)facts->self->set_aside, OVNHA_ASIDE_MAX);
    ovnha_advise(findings,
                 "ovnha salvage, and for what is done: ovnha salvage --done NAME");
}

void ovnha_check_northd_standby(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;

    if (!facts->self->northd_costly) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "ovn-northd of this version costs too much while it waits, so here it is "
              "started at a promotion only: new flows come about a second later");
    ovnha_by_pcs(findings, "upgrade OVN, or pcs resource update %s northd_standby=cold",
                 id);
    ovnha_by_crm(findings,
                 "upgrade OVN, or crm resource param %s set northd_standby cold", id);
}
