/* SPDX-License-Identifier: Apache-2.0 */
/* Corosync delivers nothing while it forms a ring.  The hosts then act on outdated
 * reports, and only the replication sessions carry revisions and receipts. */
#include "events.h"

static bool begin_silence(const struct config *config, struct world *world, uint8_t hosts)
{
    if (world->silent) {
        return false;
    }
    for (unsigned h = 0; h < config->n; h++) {
        world->host[h].told = world->host[h].file;
    }
    world->silent = hosts;
    return true;
}

bool on_silence(const struct config *config, struct world *world, struct step)
{
    return begin_silence(config, world, UINT8_MAX);
}

/* The active host believes in its quorum, and its replication sessions work. */
bool on_leave_out(const struct config *config, struct world *world, struct step step)
{
    return begin_silence(config, world, bit(step.a));
}

/* A host that was left out learns that it has lost quorum. */
void end_silence(struct world *world)
{
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (is_left_out(world, h)) {
            make_backup(&world->host[h]);
            change_standing(&world->host[h], OVNHA_ON_QUORUM_LOST);
        }
        world->host[h].told = 0;
    }
    world->silent = 0;
}

bool on_deliver(const struct config *, struct world *world, struct step)
{
    const bool was_silent = world->silent;

    end_silence(world);
    return was_silent;
}

/* At other times, a report does the same. */
static bool gets_announcement(const struct world *world, unsigned h)
{
    const struct host *host = &world->host[h];

    if (!world->silent || !host->source || host->daemon != RUNNING) {
        return false;
    }
    return protocol_heeds(world->host[host->source - 1].file, host->file, h, host->id);
}

bool on_heed(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (!gets_announcement(world, step.a)) {
        return false;
    }
    const record_id record = world->host[host->source - 1].file;
    const bool is_accepted = config->mutation == ANNOUNCEMENT_BREAKS_PROMISE
                                 ? protocol_compare(record, host->file) > 0
                                 : protocol_supersedes(record, host->file, false);

    if (!has(protocol_record(record)->in_sync, step.a)) {
        change_standing(host, OVNHA_ON_REMOVAL_HEARD);
    }
    host->file = record;
    host->heard = 0;
    return is_accepted;
}

/* A receipt that outlasts its session says no more than the last report of an absent
 * host, which counts in any case once Corosync delivers again. */
uint8_t find_receipts(const struct config *config, const struct world *world, unsigned a)
{
    uint8_t set = 0;

    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];
        const bool has_stored = protocol_same(host->file, world->host[a].file) ||
                                config->mutation == RECEIPT_BEFORE_STORING;

        if (host->source == a + 1 && gets_announcement(world, h) && has_stored) {
            set |= bit(h);
        }
    }
    return set;
}

record_id mutate_stride(const struct config *config, const struct world *world,
                        unsigned a, record_id fresh)
{
    struct small_record record = *protocol_record(fresh);

    if (config->mutation != NO_STRIDE) {
        return fresh;
    }
    record.revision = protocol_record(world->host[a].file)->revision + 1;
    return protocol_intern(&record);
}
