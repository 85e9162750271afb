/* SPDX-License-Identifier: Apache-2.0 */
/* Decides between resuming and reloading, and what a running feeder needs. */
#include "resync_rules.h"

#include <string.h>

#include "step_rules.h"

bool ovnha_resync_may_feed(const struct ovnha_resync_facts *facts)
{
    const bool has_daemon = facts->is_guarded || facts->is_durable;

    return facts->mode != OVNHA_RESYNC_FULL && has_daemon && !facts->probe_failed;
}

static bool can_resume(const struct ovnha_resync_facts *facts)
{
    return ovnha_resync_may_feed(facts) && !facts->is_suspect;
}

/* A replica keeps its feeder because the schemas cannot always be compared again. */
bool ovnha_resync_uses_feeder(const struct ovnha_resync_facts *facts)
{
    const bool is_better = facts->mode == OVNHA_RESYNC_INCREMENTAL || facts->has_feeder ||
                           facts->bytes >= OVNHA_RESUME_MIN_BYTES;

    if (facts->is_durable || facts->uses_table_tls) {
        return true;
    }
    return ovnha_resync_may_feed(facts) &&
           (facts->is_wider || (is_better && !facts->is_suspect));
}

bool ovnha_resync_is_possible(const struct ovnha_resync_facts *facts,
                              bool schema_conflicts)
{
    return !schema_conflicts || (facts->is_wider && ovnha_resync_may_feed(facts));
}

static bool is_source(const struct ovnha_facts *facts, const char *method)
{
    return method[0] && strcmp(method, facts->settings.hold) != 0;
}

bool ovnha_resync_has_lost_source(const struct ovnha_facts *facts, size_t i)
{
    const struct ovnha_server_facts *server = &facts->server[i];

    return facts->memory.role == OVNHA_ROLE_BACKUP && server->answered &&
           server->sync.state == OVNHA_SYNC_BACKUP &&
           is_source(facts, facts->memory.remote[i]) &&
           server->sync.link == OVNHA_LINK_CONNECTING &&
           !is_source(facts, server->sync.source);
}

/* A feeder that cannot be used leaves a reload, unless the schemas rule that out. */
void ovnha_rule_follow(const struct ovnha_step_input *in, struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;
    struct ovnha_resync_facts unprobed = found->resync;

    if (!is_source(in->facts, in->step->text)) {
        return;
    }
    if (found->has_gate) {
        ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE); /* left from the active role */
    }
    unprobed.probe_failed = false;
    if (ovnha_resync_uses_feeder(&unprobed) && ovnha_resync_may_feed(&unprobed)) {
        ovnha_substeps_add(list, OVNHA_SUB_PROBE_SERVER);
    }
    if (ovnha_resync_uses_feeder(&found->resync)) {
        ovnha_substeps_add(list, OVNHA_SUB_START_FEEDER);
        if (!found->feeder_failed) {
            ovnha_substeps_add(list, can_resume(&found->resync)
                                         ? OVNHA_SUB_CONNECT_FEEDER
                                         : OVNHA_SUB_RELOAD_BY_FEEDER);
            return;
        }
    }
    if (found->resync.is_wider) {
        ovnha_substeps_refuse(list, "the local schema has wider column types than the "
                                    "active node's, and no feeder can be used: see "
                                    "'ovnha status'");
    } else if (found->resync.is_durable) {
        ovnha_substeps_refuse(
            list,
            "synchronous_durable requires a feeder, which has failed to start: see the log");
    } else {
        ovnha_substeps_add(list, OVNHA_SUB_CONNECT_SOURCE);
    }
}

/* A working connection is never replaced, because that would cost redundancy. */
enum ovnha_feeder_duty ovnha_feeder_duty(const struct ovnha_feeder_facts *facts)
{
    const bool uses_feeder = ovnha_resync_uses_feeder(&facts->resync);

    if (facts->has_failed) {
        return OVNHA_FEEDER_GIVE_UP;
    }
    if (facts->lacks_flusher && facts->active_serves) {
        return OVNHA_FEEDER_DISCONNECT;
    }
    switch (facts->state) {
    case OVNHA_FEEDER_NONE:
        return uses_feeder && facts->lacks_connection ? OVNHA_FEEDER_DISCONNECT
                                                      : OVNHA_FEEDER_LEAVE;
    case OVNHA_FEEDER_IDLE:
        return !facts->active_serves                        ? OVNHA_FEEDER_LEAVE
               : !uses_feeder                               ? OVNHA_FEEDER_DISCONNECT
               : facts->retries >= OVNHA_FEEDER_RETRIES_MAX ? OVNHA_FEEDER_GIVE_UP
                                                            : OVNHA_FEEDER_RETRY;
    case OVNHA_FEEDER_READY:
        return uses_feeder && can_resume(&facts->resync) ? OVNHA_FEEDER_APPLY
                                                         : OVNHA_FEEDER_DISCONNECT;
    case OVNHA_FEEDER_CONNECTING:
    case OVNHA_FEEDER_COMPARING:
    case OVNHA_FEEDER_APPLYING:
    case OVNHA_FEEDER_REPLICATING:
        break;
    }
    return OVNHA_FEEDER_LEAVE;
}
