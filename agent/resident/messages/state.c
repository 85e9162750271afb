/* SPDX-License-Identifier: Apache-2.0 */
/* Composes the state message. */
#include "agent/resident/messages.h"

#include <stdlib.h>

#include <qb/qblog.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/takeover.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/wall_clock.h"

void ovnha_resident_tell(struct resident *r)
{
    ovnha_sync_store_standing(r);
    char *record = ovnha_repl_format(ovnha_sync_record(r));
    const char *attachment = ovnha_instance_attachment(r);
    json_t *message = ovnha_json_object((const struct ovnha_json_member[]){
        {"protocol", json_integer(RESIDENT_PROTOCOL)},
        {"version", json_string(PACKAGE_VERSION)},
        {"node", json_string(ovnha_instance_node(r))},
        {"member", json_string(ovnha_membership_voter_id(r))},
        {"record", json_string(record)},
        {"removal", ovnha_sync_removal_to_json(r)},
        {"unreadable", json_string(ovnha_sync_unreadable(r))},
        {"serving", json_boolean(ovnha_resident_is_serving(r))},
        {"stopped", json_boolean(r->base->exit->stopped)},
        {"leaving", json_boolean(r->base->exit->leaving)},
        {"unbroken", json_boolean(ovnha_sync_is_unbroken(r))},
        {"kept-power", json_boolean(ovnha_sync_has_kept_power(r))},
        {"written-at", json_integer(ovnha_sync_last_write_ms(r))},
        {"clock", json_integer(ovnha_wall_clock_ms())},
        {"candidate", json_boolean(ovnha_decision_memory(r)->is_candidate)},
        {"offered",
         json_boolean(ovnha_pacemaker_published(r)->score > OVNHA_SCORE_NEVER)},
        {"looked",
         json_boolean(ovnha_instance_content_known(r) && !*ovnha_sync_unreadable(r))},
        {"populated", json_boolean(ovnha_instance_is_populated(r))},
        {"content", json_string(ovnha_instance_content(r))},
        {"marker", json_string(ovnha_instance_marks(r)[0].generation)},
        {"attachment", json_string(attachment)},
        {"confirmed", json_string(ovnha_instance_is_confirmed(r) ? attachment : "")},
        {"barrier", json_string(ovnha_roles_barrier(r))},
        {"barrier-seen", json_string(ovnha_instance_barrier_seen(r))},
        {"final-barrier", json_string(ovnha_final_state_barrier(r))},
        {"final-barrier-missed", json_boolean(ovnha_final_state_was_missed(r))},
        {"tails", ovnha_resident_tails_to_json(ovnha_roles_tails(r))},
        {"completed", json_string(ovnha_roles_completed(r))},
        {"drained", json_incref(ovnha_roles_drained(r))},
        {"unwritable", json_boolean(*ovnha_resident_write_trouble(r))},
        {"votes", json_boolean(ovnha_resident_can_vote(r))},
        {"state-failed", json_boolean(*ovnha_storage_state_failure(r))},
        {"no-carrier", json_boolean(ovnha_takeover_doubts_carrier(r))},
        {"not-ready", json_boolean(ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY)},
        {"failures", ovnha_peers_failures_to_json(r)},
        {"schemas", ovnha_peers_schemas_to_json(r)},
        /* 1.4.0 still asks for these two. */
        {"ranks-lagging", json_true()},
        {"answers-feeders", json_true()},
        {NULL, NULL}});
    struct ovnha_err err;

    free(record);
    if (ovnha_peers_send_state(r, message, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
