/* SPDX-License-Identifier: Apache-2.0 */
/* A host's standing, and the events that put it to the test: a replica's daemon that
 * dies, a disk that stalls, and fencing that leaves the power on. */
#include "events.h"

#include <string.h>

void change_standing(struct host *host, enum ovnha_standing_event event)
{
    host->standing = (uint8_t)ovnha_standing_next(host->standing, event);
}

bool is_unbroken(const struct host *host)
{
    return ovnha_standing_stored(host->standing) & OVNHA_CLAIM_FILES;
}

/* Its servers continue to replicate. */
bool on_kill(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const bool keeps_claim = config->mutation == REPORT_BEFORE_STORING && host->heard;
    const unsigned claims =
        ovnha_standing_stored(host->standing) | (keeps_claim ? OVNHA_CLAIM_LISTING : 0);

    host->daemon = DEAD;
    host->leavers = 0;
    host->standing = (uint8_t)ovnha_standing_recall(claims);
    host->gap = 0;
    return true;
}

/* c: 1 if one Pacemaker operation replaces the daemon.  That is too short to be fenced
 * and to return, or to lose quorum and regain it. */
bool on_revive(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const struct ovnha_standing_gap gap = {
        .is_quorate = quorate(config, world, step.a),
        .has_same_server = true,
        .has_same_ring = !host->gap || config->mutation == RING_IGNORED,
        .is_replacement = step.c};

    if (step.c && host->gap != GAP_NEW_RING) {
        return false;
    }
    end_silence(world);
    change_standing(host, ovnha_standing_judge_gap(&gap));
    host->daemon = RUNNING;
    host->gap = 0;
    if (!ovnha_standing_knows_newest(host->standing)) {
        detach(host);
        host->confirmed = 0;
        memset(host->recent, 0, sizeof host->recent);
    } else if (host->source) {
        world->host[host->source - 1].session[step.a] = host->attachment;
    }
    return true;
}

/* The host cannot save the record of `step.b`, and may never do so. */
bool on_hear(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const record_id record = reported_file(world, step.a, step.b);
    const struct small_record *own = protocol_record(host->file);

    if (!has(present(config, world, step.a), step.b) || record == host->heard) {
        return false;
    }
    if (!protocol_supersedes(record, host->file, world->host[step.b].role == ACTIVE)) {
        return false;
    }
    if (has(find_rivals(config, world, step.a).hosts, step.b)) {
        return false;
    }
    if (own->active == step.a + 1 || own->attempt_host == step.a + 1) {
        return false;
    }
    if (config->mutation != HEARING_KEEPS_STANDING) {
        change_standing(host, OVNHA_ON_REMOVAL_HEARD);
    }
    host->heard = record;
    return !has(protocol_record(record)->in_sync, step.a);
}

/* The host is shut out until the partition ends, and must then join the cluster anew. */
bool on_shut_out(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (world->isolated != step.a + 1 || host->is_shut_out) {
        return false;
    }
    host->is_shut_out = 1;
    host->met_all = 0;
    for (unsigned h = 0; h < config->n; h++) {
        world->host[h].unclean &= (uint8_t)~bit(step.a);
    }
    return true;
}

void update_gaps(const struct config *config, const struct world *before,
                 struct world *world)
{
    for (unsigned h = 0; h < config->n; h++) {
        struct host *host = &world->host[h];

        if (host->daemon != DEAD && host->standing != OVNHA_STANDING_UNWATCHED) {
            continue;
        }
        for (unsigned i = 0; i < config->n; i++) {
            host->gap |=
                connected(before, h, i) != connected(world, h, i) ? GAP_NEW_RING : 0;
        }
        if (host->gap && !quorate(config, world, h)) {
            host->gap |= GAP_NO_QUORUM;
        }
        if (host->is_shut_out) {
            host->gap = GAP_NEW_RING | GAP_NO_QUORUM;
        }
    }
}
