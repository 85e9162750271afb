/* SPDX-License-Identifier: Apache-2.0 */
/* Hands the role over although Pacemaker sends no demote.
 *
 * Pacemaker records a reload as a start, so it considers the active instance unpromoted
 * until a promote or a monitor shows the role.  If it chooses another node meanwhile, the
 * only sign without notifications is a monitor of the unpromoted role.  That monitor then
 * demotes, and the other node's promotion waits.  See also agent/ocf/omitted_demote.h. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"

void ovnha_pacemaker_track_role(struct resident *r,
                                const struct ovnha_invocation *invocation,
                                struct ovnha_operation *operation)
{
    struct resident_calls *calls = &r->pacemaker->calls;

    if (operation->action == OVNHA_PROMOTE) {
        calls->was_reloaded = calls->was_demote_called = false;
    }
    calls->was_demote_called |= operation->action == OVNHA_DEMOTE;
    calls->was_reloaded |= operation->action == OVNHA_RELOAD && !operation->is_manual;
    if (operation->action != OVNHA_MONITOR || operation->is_manual) {
        return;
    }
    if (invocation->is_probe || invocation->expected == OVNHA_ROLE_ACTIVE) {
        calls->was_reloaded = false;
    } else if (ovnha_pacemaker_has_forgotten_role(r) && ovnha_resident_is_managed(r)) {
        qb_log(LOG_NOTICE,
               "demoting: Pacemaker has left this instance unpromoted after a reload");
        operation->action = OVNHA_DEMOTE; /* both succeed with the same exit code */
        ovnha_text_copy(operation->name, sizeof operation->name, "demote");
    }
}

/* A demote that has failed is not repeated.  A busy server does not count as serving. */
void ovnha_pacemaker_say_demote_need(struct resident *r, struct ovnha_request *request)
{
    const bool is_needed =
        !r->pacemaker->calls.was_demote_called &&
        (ovnha_resident_is_serving(r) || ovnha_pacemaker_has_forgotten_role(r));

    ovnha_request_reply(request, is_needed ? "true" : "false");
}

bool ovnha_pacemaker_waits_for_demote(const struct resident *r,
                                      const struct resident_call *call)
{
    const struct resident_peer *active =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);

    return call->operation.action == OVNHA_PROMOTE && !call->operation.is_manual &&
           active && active->state.present && active->beat.has_forgotten_role &&
           !ovnha_deadline_passed(call->patience, ovnha_now());
}
