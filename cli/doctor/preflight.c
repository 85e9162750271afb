/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that the cluster has what a new configuration relies on. */
#include "doctor.h"

#include <string.h>

#include "cli/view/fencing.h"

/* A majority protects the writes of guarded instances without fencing: the minority can
 * neither confirm a write nor exclude the replicas that it misses. */
static bool is_protected_by_majority(const struct ovnha_doctor_facts *facts)
{
    if (ovnha_doctor_count_nodes(facts) == 2) {
        return false;
    }
    if (facts->host.quorum.has_exception) {
        return false;
    }
    return ovnha_cli_is_true(ovnha_doctor_parameter(facts->cluster->db, "guard"));
}

static void check_fencing(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    const bool is_off =
        ovnha_cli_cluster_fencing(facts->cluster) == OVNHA_CLI_FENCING_OFF;

    if (is_off && is_protected_by_majority(facts)) {
        return;
    }
    ovnha_check_fencing(facts, findings);
}

void ovnha_doctor_preflight(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    static const struct {
        const char *name;
        ovnha_check_run *run;
    } checks[] = {
        {"fencing", check_fencing},
        {"requires", ovnha_check_witness},
        {"quorum-policy", ovnha_check_quorum_policy},
        {"quorum-device", ovnha_check_quorum_device},
        {"watchdog", ovnha_check_watchdog},
        {"parameters", ovnha_check_parameters},
    };
    static struct ovnha_findings found;

    memset(&found, 0, sizeof found);
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        found.check = checks[i].name;
        checks[i].run(facts, &found);
    }
    memset(findings, 0, sizeof *findings);
    ovnha_findings_take(findings, &found, OVNHA_CRITICAL);
}
