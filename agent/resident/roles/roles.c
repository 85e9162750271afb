/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the roles module, and access to it. */
#include "private.h"

#include <string.h>

#include "libovnha/base/json_member.h"

void ovnha_roles_destroy(struct resident_roles *roles)
{
    ovnha_task_kill(&roles->handover.reader.task);
    json_decref(roles->handover.proofs.drained);
    json_decref(roles->handover.drained);
    ovnha_resident_tails_clear(&roles->handover.tails);
}

const struct ovnha_repl_state *ovnha_roles_promotion(const struct resident *r)
{
    return &r->roles->promotion;
}

const struct ovnha_tails *ovnha_roles_tails(const struct resident *r)
{
    return &r->roles->handover.tails;
}

json_t *ovnha_roles_drained(const struct resident *r)
{
    return r->roles->handover.drained;
}

const char *ovnha_roles_completed(const struct resident *r)
{
    return r->roles->handover.completed;
}

const char *ovnha_roles_last_barrier(const struct resident *r)
{
    const struct resident_handover *handover = &r->roles->handover;

    if (strcmp(handover->completed_in, ovnha_sync_record(r)->generation.uuid) != 0) {
        return "";
    }
    return ovnha_resident_is_recorded(r)
               ? ovnha_json_string_or_empty(handover->drained, "barrier")
               : handover->completed;
}

const char *ovnha_roles_completed_in(const struct resident *r)
{
    return r->roles->handover.completed_in;
}

bool ovnha_roles_recovery_postponed(const struct resident *r)
{
    return r->roles->restart.put_off;
}

bool ovnha_roles_awaits_quorum(const struct resident *r)
{
    return r->roles->resume.awaits_quorum;
}

bool ovnha_roles_is_resuming(const struct resident *r)
{
    return r->roles->resume.under_way;
}

bool ovnha_roles_needs_sentry(const struct resident *r)
{
    return r->roles->needs_sentry;
}

void ovnha_roles_stop(struct resident *r)
{
    ovnha_roles_unmute_address(r);
    ovnha_roles_admit_peer(r);
    ovnha_resident_refuse(&r->roles->promoting, "the ovnha daemon is stopping");
    ovnha_resident_refuse(&r->roles->handover.at_barrier, "the ovnha daemon is stopping");
    ovnha_resident_refuse(&r->roles->handover.handing_over,
                          "the ovnha daemon is stopping");
}

bool ovnha_roles_is_catching_up(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct ovnha_server_facts *server = &ovnha_instance_facts(r)->server[i];

        if (!server->answered && server->stalled == OVNHA_BUSY) {
            return true;
        }
    }
    return ovnha_task_is_pending(&r->roles->handover.reader.task);
}
