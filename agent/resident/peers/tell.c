/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the other helpers all about this one. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/eligibility.h>

#include "agent/resident/core.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"

void ovnha_resident_tell(struct resident *r)
{
    const bool serving = ovnha_resident_is_serving(r);
    struct ovnha_err err;
    char *record = ovnha_repl_format(ovnha_sync_record(r));
    json_t *message = json_pack(
        "{s:i,s:s,s:s,s:b,s:b,s:b,s:b,s:b,s:b,s:s,s:s,s:s,s:s,s:s,s:o,s:s,s:s,s:s,s:s,s:b,"
        "s:b,s:b,s:b,s:b}",
        "protocol", RESIDENT_PROTOCOL, "node", ovnha_instance_node(r), "record", record,
        "serving", serving, "stopped", ovnha_core_has_stopped(r), "unbroken",
        ovnha_sync_is_unbroken(r), "candidate", ovnha_decision_memory(r)->is_candidate,
        "looked", ovnha_instance_content_known(r) && !ovnha_sync_unreadable(r)[0],
        "populated", ovnha_instance_is_populated(r), "content", ovnha_instance_content(r),
        "attachment", ovnha_instance_attachment(r), "confirmed",
        ovnha_instance_is_confirmed(r) ? ovnha_instance_attachment(r) : "", "barrier",
        ovnha_roles_barrier(r), "barrier-seen", ovnha_instance_barrier_seen(r), "tails",
        ovnha_resident_tails_to_json(ovnha_roles_tails(r)), "completed",
        ovnha_roles_completed(r), "version", PACKAGE_VERSION, "unreadable",
        ovnha_sync_unreadable(r), "member", ovnha_membership_voter_id(r), "leaving",
        ovnha_core_is_leaving(r), "offered",
        ovnha_pacemaker_published(r)->score > OVNHA_SCORE_NEVER, "unwritable",
        *ovnha_resident_write_trouble(r) != '\0', "kept-power",
        ovnha_sync_has_kept_power(r), "ranks-lagging", true);

    json_object_set_new(message, "no-carrier",
                        json_boolean(ovnha_pacemaker_doubts_carrier(r)));
    json_object_set_new(message, "not-ready",
                        json_boolean(ovnha_pacemaker_readiness(r) & OVNHA_IS_NOT_READY));
    json_object_set_new(message, "votes", json_boolean(ovnha_resident_can_vote(r)));
    json_object_set_new(message, "state-failed",
                        json_boolean(*ovnha_storage_state_failure(r)));
    json_object_set_new(message, "failures", ovnha_peers_failures_to_json(r));
    json_object_set_new(message, "schemas", ovnha_peers_schemas_to_json(r));
    json_object_set_new(message, "answers-feeders", json_true());
    json_object_set_new(message, "final-barrier",
                        json_string(ovnha_final_state_barrier(r)));
    json_object_set(message, "drained", ovnha_roles_drained(r));
    free(record);
    r->peers->told_serving = serving;
    if (r->cluster->ops->group_send(r->peers->group, message, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
