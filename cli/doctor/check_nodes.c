/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of all nodes: their guard, and the versions, readiness and clocks they report.
 */
#include "doctor.h"

#include <stdio.h>
#include <string.h>

#include "cli/view/judge_guard.h"
#include "cli/view/judge_readiness.h"

void ovnha_check_mixed_guard(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    ovnha_find_unguarded_nodes(findings, facts->cluster);
}

void ovnha_check_node_versions(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *findings)
{
    static const char *const programs[] = {"ovnha-helper", "ovsdb-server", "ovn-northd"};
    const struct ovnha_overview *all = facts->all;

    for (size_t program = 0; program < 3; program++) {
        const char *first = NULL;
        char list[400] = "";
        bool differ = false;

        for (size_t i = 0; i < all->n_nodes; i++) {
            const struct ovnha_overview_node *node = &all->node[i];
            const char *const versions[] = {node->version, node->db[0].version,
                                            node->northd_version};
            const char *own = versions[program];
            const size_t length = strlen(list);

            if (own[0]) {
                snprintf(list + length, sizeof list - length, "%s%s on %s",
                         length ? ", " : "", own, node->name);
                differ = differ || (first && strcmp(first, own) != 0);
                first = own;
            }
        }
        if (differ) {
            ovnha_say(findings, OVNHA_WARNING,
                      "%s versions differ between nodes (%s): an upgrade is incomplete, "
                      "so a failover can change the version in use",
                      programs[program], list);
            ovnha_advise(findings,
                         "finish the upgrade, one node at a time (doc/upgrade.md)");
        }
    }
}

void ovnha_check_readiness(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    for (size_t i = 0; i < facts->all->n_nodes; i++) {
        const struct ovnha_overview_node *node = &facts->all->node[i];
        /* By the checks "synchronous" and "files". */
        const bool is_reported = node->synchronous.obstacle[0] ||
                                 (node == facts->self && facts->host.host_trouble[0]);

        if (!is_reported) {
            (void)ovnha_find_not_ready(findings, facts->all, node);
        }
        if (node != facts->self || !facts->host.tls_trouble[0]) {
            ovnha_find_tls_trouble(findings, node);
        }
    }
    ovnha_find_service_tls_trouble(findings, facts->cluster);
}

/* A second is what people see in logs. */
#define SKEW_MS 1000

/* Between the first of the helpers' answers and the last. */
#define ANSWERS_MS 1200

void ovnha_check_clock_skew(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_overview *all = facts->all;
    const struct ovnha_overview_node *early = NULL, *late = NULL;

    for (size_t i = 0; i < all->n_nodes; i++) {
        const struct ovnha_overview_node *node = &all->node[i];

        if (node->time_ms >= 0) {
            early = early && early->time_ms <= node->time_ms ? early : node;
            late = late && late->time_ms >= node->time_ms ? late : node;
        }
    }
    const long long apart = early ? late->time_ms - early->time_ms - ANSWERS_MS : 0;

    if (apart >= SKEW_MS) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the clock of %s is at least %lld s behind that of %s: log timestamps "
                  "are not comparable, and time-limited Pacemaker constraints expire too "
                  "early or too late",
                  early->name, apart / 1000, late->name);
        ovnha_advise(findings,
                     "synchronize the clocks of both nodes, for example with chronyc "
                     "makestep");
    }
}
