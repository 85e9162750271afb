/* SPDX-License-Identifier: Apache-2.0 */
/* What a host makes of the histories of others, as agent/resident/sync/histories.c. */
#include "events.h"

#include <string.h>

record_id with_history(record_id id, struct small_history history)
{
    struct small_record record = *protocol_record(id);

    record.history = history;
    return record.generation ? protocol_intern(&record) : id;
}

/* Applies the mutations, which hide a fact from the rules. */
static void falsify(const struct config *config, struct reports *reports)
{
    const enum mutation mutation = config->mutation;

    if (mutation == NO_FORK_RULE || mutation == ORDER_BY_NUMBER) {
        reports->kept_power = 0;
    } else if (mutation == SERVING_IGNORED) {
        reports->serves = 0;
    } else if (mutation == WRITE_TIME_IGNORED) {
        memset(reports->written_at, 0, sizeof reports->written_at);
    } else if (mutation == NO_FINAL_BARRIER) {
        reports->final = 0;
    } else if (mutation == NO_WAITING) {
        reports->lived_through = 1;
    }
}

/* The model has no torn files, so a host that has kept its power has lost nothing. */
void gather_reports(const struct config *config, const struct world *world, unsigned a,
                    unsigned reported, struct reports *reports)
{
    const struct host *host = &world->host[a];
    unsigned readable = 0, serves = 0, kept_power = 0, barriers = 0;

    *reports = (struct reports){
        .configured = configured(config, world),
        .self = (uint8_t)a,
        .shared = as_read(config, host, world->cib[side(world, a)]),
        .lived_through = ovnha_standing_knows_newest(host->standing),
    };
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *peer = &world->host[h];

        if (!has(reported, h)) {
            continue;
        }
        reports->file[h] = as_read(config, host, reported_file(world, a, h));
        reports->id[h] = peer->id;
        /* The clock starts at 1, because 0 stands for an unknown time. */
        reports->written_at[h] = knows_histories(peer) ? peer->memory.written_at + 1 : 0;
        readable |= bit(h);
        barriers |= has_final_barrier(peer) ? bit(h) : 0;
        serves |= peer->role == ACTIVE ? bit(h) : 0;
        kept_power |= is_unbroken(peer) ? bit(h) : 0;
    }
    reports->reported = (uint8_t)readable;
    reports->serves = (uint8_t)serves;
    reports->kept_power = (uint8_t)kept_power;
    reports->final = (uint8_t)barriers;
    falsify(config, reports);
}

static struct dispute find_dispute(const struct config *config, const struct world *world,
                                   unsigned a)
{
    struct reports reports;

    gather_reports(config, world, a, present(config, world, a), &reports);
    return protocol_resolve(&reports);
}

/* Such records have one history.  Most are like this, and need not pay for a query. */
static bool have_one_generation(record_id a, record_id b)
{
    return protocol_record(a)->generation == protocol_record(b)->generation;
}

struct rivals find_rivals(const struct config *config, const struct world *world,
                          unsigned a)
{
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *peer = &world->host[h];

        if (peer->on && !have_one_generation(peer->file, world->host[a].file)) {
            return find_dispute(config, world, a).rivals;
        }
    }
    return (struct rivals){0};
}

bool shares_history(const struct config *config, const struct world *world, unsigned a)
{
    const record_id shared = world->cib[side(world, a)];

    if (!shared || have_one_generation(shared, world->host[a].file)) {
        return true;
    }
    return !find_dispute(config, world, a).cib_differs;
}

bool may_replace_shared(const struct config *config, const struct world *world,
                        unsigned a, record_id known)
{
    const struct host *host = &world->host[a];
    const record_id shared = as_read(config, host, world->cib[side(world, a)]);

    if (!shared) {
        return true;
    }
    if (!shares_history(config, world, a)) {
        return find_dispute(config, world, a).replaces_cib;
    }
    if (!protocol_share_history(as_read(config, host, known), shared)) {
        return false;
    }
    return protocol_same(known, shared) || protocol_compare(known, shared) > 0;
}
