/* SPDX-License-Identifier: Apache-2.0 */
/* Names the checks that lack their facts, so that silence does not pass for a result. */
#include "doctor.h"

#define FILE_CHECKS "files, user, certificates"
#define COROSYNC_CHECKS                                                                  \
    "requires, token, links, two-nodes, consensus, quorum-device, witness-tls, "         \
    "heuristic, watchdog"
#define ROW_CHECKS    "connections, rbac-role"
#define DAEMON_CHECKS "node-versions, synchronous, readiness, relays, clock-skew"

static void say(struct ovnha_findings *f, enum ovnha_severity severity, const char *cause,
                const char *checks)
{
    ovnha_findings_add(f, severity, OVNHA_FINDING_UNCHECKED, "",
                       "%s, so these checks could not run in full: %s", cause, checks);
}

static bool has_all_rows(const struct ovnha_doctor_facts *facts)
{
    struct ovnha_params params;

    ovnha_cli_params(facts->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        if (!facts->all->listeners[i].results) {
            return false;
        }
    }
    return true;
}

static void name_for_cluster(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;

    if (host->corosync_is_silent) {
        say(f, OVNHA_NOT_KNOWN, "Corosync does not respond", COROSYNC_CHECKS);
    } else if (!host->knows_quorum) {
        say(f, OVNHA_FINE, "the settings of Corosync cannot be read here",
            COROSYNC_CHECKS);
    }
    if (ovnha_doctor_has_watchdog_fencing(facts) && !host->sbd.file) {
        say(f, OVNHA_FINE, "the file of sbd cannot be read", "watchdog");
    }
}

static void name_for_node(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *f)
{
    const struct ovnha_overview *all = facts->all;

    if (facts->host.lacks_container) {
        say(f, OVNHA_FINE, "no container runs on this node", FILE_CHECKS);
    }
    if (all->guarded && !all->helper_known) {
        say(f, OVNHA_FINE, "no ovnha daemon answers on this node",
            ROW_CHECKS ", " DAEMON_CHECKS);
    } else if (!has_all_rows(facts)) {
        say(f, OVNHA_FINE, "a local server is busy or has no current data", ROW_CHECKS);
    }
    /* Elsewhere, the daemon reports whether this node replicates. */
    if (!all->guarded && !facts->host.has_tried_ports) {
        say(f, OVNHA_FINE, "only ovnha doctor connects to ports", "reachability");
    }
}

void ovnha_doctor_name_unchecked(const struct ovnha_doctor_facts *facts,
                                 struct ovnha_findings *f)
{
    f->check = nullptr;
    if (!facts->host.looked) {
        say(f, OVNHA_FINE, "a file has only the configuration",
            "fencing, fencing-race, pacemaker-versions, vip-held, members, and the node "
            "checks of ovnha doctor --list");
        return;
    }
    name_for_cluster(facts, f);
    if (!facts->all->may_ask) {
        say(f, OVNHA_FINE, "this user is not root",
            FILE_CHECKS ", set-aside, reachability, " ROW_CHECKS ", " DAEMON_CHECKS);
    } else if (facts->host.is_excluded) {
        say(f, OVNHA_FINE, "the databases must not run on this node",
            FILE_CHECKS ", units, disk, reachability, " ROW_CHECKS ", " DAEMON_CHECKS);
    } else {
        name_for_node(facts, f);
    }
}
