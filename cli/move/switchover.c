/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha switchover: a planned move of the role, and of nothing else. */

#include <stdio.h>
#include <string.h>

#include "cli/base/progress.h"
#include "cli/view/overview.h"
#include "mover.h"
#include "preflight.h"
#include "recovery.h"

static int go(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
              const char *wanted)
{
    const char *resource = cluster->db->id;
    struct ovnha_cli_preflight preflight;

    ovnha_cli_preflight(cluster, wanted, &preflight);
    if (preflight.findings.worst != OVNHA_CRITICAL &&
        strcmp(preflight.from, preflight.to) != 0) {
        struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);

        ovnha_cli_preflight_hosts(overview, &preflight);
        ovnha_overview_free(overview);
    }
    if (work->json) {
        json_object_set_new(work->json, "resource", json_string(resource));
        json_object_set_new(work->json, "from", json_string(preflight.from));
        json_object_set_new(work->json, "to", json_string(preflight.to));
    } else {
        ovnha_activity_hide();
        printf("%s: switchover from %s to %s\n", resource,
               preflight.from[0] ? preflight.from : "(none)",
               preflight.to[0] ? preflight.to : "(none)");
    }
    ovnha_cli_tell_findings(work, &preflight.findings);
    if (work->cli->dry_run) {
        return ovnha_severities[preflight.findings.worst].code;
    }
    if (preflight.to[0] && strcmp(preflight.from, preflight.to) == 0) {
        ovnha_cli_tell(work, "%s is already the active node", preflight.to);
        return EXIT_OK;
    }
    if (!ovnha_cli_accepts(work, &preflight.findings)) {
        return EXIT_CRITICAL;
    }
    const int code = ovnha_cli_move(work, cluster, preflight.to);

    if (code == EXIT_OK || code == EXIT_WARNING) {
        ovnha_cli_report_recovery(work, resource, preflight.to);
    }
    return code;
}

int ovnha_cli_switchover(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, go);
}
