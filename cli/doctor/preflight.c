/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that the cluster has what a new configuration relies on. */
#include "doctor.h"

#include <string.h>

void ovnha_doctor_preflight(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    static const struct {
        const char *name;
        ovnha_check_run *run;
    } checks[] = {
        {"fencing", ovnha_check_fencing},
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
