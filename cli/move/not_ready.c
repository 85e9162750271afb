/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the daemons about the target of a move: its readiness, clients and contents. */
#include "not_ready.h"

#include <string.h>

#include "cli/base/verification.h"
#include "cli/view/judge_readiness.h"
#include "libovnha/base/json_member.h"

struct ovnha_finding ovnha_explain_not_ready(const char *resource,
                                             const struct ovnha_finding *finding)
{
    if (finding->kind != OVNHA_FINDING_NOT_READY) {
        return *finding;
    }
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_overview_node *node = ovnha_overview_node(overview, finding->node);
    struct ovnha_findings found = {0};
    struct ovnha_finding result = node && ovnha_find_not_ready(&found, overview, node)
                                      ? found.finding[0]
                                      : *finding;

    result.severity = finding->severity;
    ovnha_overview_free(overview);
    return result;
}

bool ovnha_serves_other_clients(const char *resource, const char *database)
{
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&overview->cluster);
    const struct ovnha_overview_node *node =
        active ? ovnha_overview_node(overview, active->name) : NULL;
    const struct ovnha_overview_db *db = ovnha_overview_db(node, database);
    const bool serves = db && strcmp(db->state, "active") == 0 && !db->unwritable &&
                        strcmp(db->service.state, "served") == 0;

    ovnha_overview_free(overview);
    return serves;
}

bool ovnha_lacks_log(const char *resource, const char *node)
{
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_overview_node *found = ovnha_overview_node(overview, node);
    bool lacks = false;

    for (size_t i = 0; found && i < found->n_dbs; i++) {
        lacks = lacks || found->db[i].lacks_log;
    }
    ovnha_overview_free(overview);
    return lacks;
}

int ovnha_verify_target(struct ovnha_cli_work *work, const char *resource,
                        const char *node)
{
    struct ovnha_verify_session session;
    struct ovnha_err err = {"inconclusive; --force accepts that"};
    json_t *results;

    ovnha_cli_tell(work, "%s cannot log the changes that it skips: verifying it", node);
    ovnha_verify_session_init(&session, resource);
    session.ms_per_mb = work->cli->timeout_ms > 0 ? 0 : OVNHA_VERIFY_MS_PER_MB;
    (void)!ovnha_verification_run(&session, &results, work->deadline, &err);
    for (size_t i = json_array_size(results); i-- > 0;) {
        if (strcmp(ovnha_json_string(json_array_get(results, i), "node"), node) != 0) {
            json_array_remove(results, i);
        }
    }
    const int code = ovnha_verification_exit_code(results);

    json_decref(results);
    ovnha_cli_renew_deadline(work);
    if (code == EXIT_OK || (code != EXIT_CRITICAL && work->cli->force)) {
        ovnha_cli_tell(work, "%s is %s", node, code == EXIT_OK ? "equal" : "unverified");
        return EXIT_OK;
    }
    return ovnha_cli_complain(
        work, "not done: %s may lack changes (%s): run 'ovnha verify'", node,
        code == EXIT_CRITICAL ? "diverged or damaged" : err.text);
}
