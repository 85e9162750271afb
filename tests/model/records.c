/* SPDX-License-Identifier: Apache-2.0 */
/* How records are written and spread, and the duties of the active host. */
#include "events.h"

#include <string.h>

#include "absence.h"

static bool is_newer(record_id a, record_id b)
{
    return a && !protocol_same(a, b) && (!b || protocol_compare(a, b) > 0);
}

static bool accepts(const struct config *config, const struct host *host,
                    record_id record, bool served)
{
    if (protocol_same(record, host->file)) {
        return false;
    }
    if (config->mutation == OBEY_LOWER) {
        return record;
    }
    if (config->mutation == BREAK_PROMISE ||
        (config->mutation == TRUST_BLANK && !host->file)) {
        return is_newer(record, host->file);
    }
    return protocol_supersedes(record, host->file, served);
}

/*
 * Writing a record.
 */

record_id without_old_voters(record_id id)
{
    struct small_record record = *protocol_record(id);

    record.before = 0;
    memset(record.before_id, 0, sizeof record.before_id);
    return protocol_intern(&record);
}

static record_id without_leaving(record_id id)
{
    struct small_record record = *protocol_record(id);

    record.leaving = 0;
    memset(record.leaving_entry, 0, sizeof record.leaving_entry);
    return protocol_intern(&record);
}

/* An earlier version leaves the property with the identity as it is.  That property
 * counts only for the generation that it names. */
static void write_cib(record_id *cib, record_id record)
{
    const struct small_record *fresh = protocol_record(record);
    const struct small_record *old = protocol_record(*cib);
    const bool keeps_identity =
        !fresh->history.id && fresh->generation == old->generation;

    *cib = keeps_identity ? with_history(record, old->history) : record;
}

/* The daemon rolls its file back if the CIB refuses, so a refusal is no step. */
bool publish(const struct config *config, struct world *world, struct step step,
             record_id expected, record_id record, bool share)
{
    struct host *host = &world->host[step.a];
    record_id *cib = &world->cib[side(world, step.a)];
    const bool cib_first = config->mutation == CIB_FIRST;

    record = as_read(config, host, record);
    if (config->mutation == NO_LEAVING) {
        record = without_leaving(record);
    } else if (config->mutation == NO_OLD_VOTERS) {
        record = without_old_voters(record);
    }
    if (!quorate(config, world, step.a) || !accepts(config, host, record, true)) {
        return false;
    }
    if (step.c == CIB_TIMES_OUT) {
        host->file = record;
        if (share) {
            host->late = record;
            host->late_seen = *cib;
        }
        return true;
    }
    const bool may_swap = protocol_same(*cib, expected) ||
                          config->options & UNORDERED_CIB ||
                          may_replace_shared(config, world, step.a, expected);

    if (!may_swap) {
        return false;
    }
    if (step.c == UNINTERRUPTED || !cib_first) {
        host->file = record;
    }
    if (step.c == UNINTERRUPTED ? share : cib_first) {
        write_cib(cib, record);
    }
    if (step.c == LOSES_POWER) {
        power_off(config, world, step.a);
    }
    return true;
}

/* The swap succeeds if the CIB has not changed since the timeout, even if the host did
 * not know that record.  The daemon that sent it may have ended. */
bool on_late_swap(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    record_id *cib = &world->cib[side(world, step.a)];

    (void)config;
    if (!host->late) {
        return false;
    }
    if (protocol_same(*cib, host->late_seen)) {
        write_cib(cib, host->late);
    }
    host->late = host->late_seen = 0;
    return true;
}

bool on_rewrite(const struct config *config, struct world *world, struct step step)
{
    const struct host *host = &world->host[step.a];
    record_id *cib = &world->cib[side(world, step.a)];

    if (protocol_same(*cib, host->file)) {
        return false;
    }
    if (!may_replace_shared(config, world, step.a, host->file)) {
        return false;
    }
    write_cib(cib, host->file);
    return quorate(config, world, step.a);
}

/*
 * Receiving records.
 */

static void receive(const struct config *config, struct host *host, record_id record,
                    bool served)
{
    record = as_read(config, host, record);
    if (accepts(config, host, record, served)) {
        host->file = protocol_inherit(record, host->file);
    }
}

static bool is_voter(record_id id, unsigned h, const struct host *host)
{
    const struct small_record *record = protocol_record(id);

    return has(record->voters, h) && record->voter_id[h] == host->id;
}

static void leave_discarded_voters(const struct config *config, struct host *host,
                                   unsigned a, record_id chosen)
{
    if (config->mutation == SUPERSEDED_KEEPS_ID) {
        return;
    }
    if (is_voter(host->file, a, host) && !is_voter(chosen, a, host)) {
        host->id++;
    }
}

/* A record that is stored can change how the host relates to the remaining ones. */
static void receive_from_peers(const struct config *config, struct world *world,
                               unsigned a)
{
    const unsigned peers = present(config, world, a);
    struct host *host = &world->host[a];
    struct rivals rivals = find_rivals(config, world, a);

    for (unsigned h = 0; h < config->n; h++) {
        const record_id before = host->file;

        if (rivals.have_won) {
            change_standing(host, OVNHA_ON_OTHER_HISTORY);
        }
        if (rivals.expose_fork) {
            host->file = protocol_fork(host->file);
        }
        if (has(rivals.superseding, h)) {
            leave_discarded_voters(config, host, a, world->host[h].file);
        }
        if (has(peers & ~(unsigned)unheeded(rivals), h)) {
            receive(config, host, reported_file(world, a, h),
                    world->host[h].role == ACTIVE);
        }
        if (host->file != before) {
            rivals = find_rivals(config, world, a);
        }
    }
}

void receive_shared(const struct config *config, struct world *world, unsigned a)
{
    struct host *host = &world->host[a];
    const record_id shared = world->cib[side(world, a)];

    if (config->mutation == OBEY_FOREIGN && shared) {
        receive(config, host, with_history(shared, protocol_record(host->file)->history),
                false);
    } else if (shares_history(config, world, a)) {
        receive(config, host, shared, false);
    }
}

/* Every daemon sends its record to all others, even that of an interrupted promotion.
 * b: 1 if the CIB is too slow to be read. */
bool on_receive(const struct config *config, struct world *world, struct step step)
{
    const unsigned a = step.a;
    struct host *host = &world->host[a];
    const struct host before = *host;

    receive_from_peers(config, world, a);
    if (!step.b) {
        receive_shared(config, world, a);
    }
    const struct small_record *record = protocol_record(host->file);

    if (host->role == ACTIVE && protocol_stops_serving(true, record->active == a + 1)) {
        make_backup(host);
    }
    if (!is_newer(host->heard, host->file)) {
        host->heard = 0;
    }
    if (!has(record->in_sync, a)) {
        change_standing(host, OVNHA_ON_REMOVAL_HEARD);
    } else if (host->role == ACTIVE) {
        change_standing(host, OVNHA_ON_SERVING);
    } else if (host->attachment && record->in_sync_entry[a] == host->attachment) {
        change_standing(host, OVNHA_ON_LISTED);
    }
    if (!quorate(config, world, a)) {
        change_standing(host, OVNHA_ON_QUORUM_LOST);
    }
    return memcmp(&before, host, sizeof before) != 0;
}

/*
 * Duties.
 */

static enum absence find_absence(const struct config *config, const struct world *world,
                                 unsigned a, unsigned h)
{
    if (has(world->host[a].leavers, h)) {
        return ABSENCE_STOP_REPORTED;
    }
    if (connected(world, a, h)) {
        return ABSENCE_DAEMON_EXITED;
    }
    const bool is_fenced = config->options & FENCING && !has(world->host[a].unclean, h);

    return is_fenced ? ABSENCE_FENCED : ABSENCE_UNREACHABLE;
}

static void describe_absent(const struct config *config, const struct world *world,
                            unsigned h, struct duty_query *query)
{
    const struct host *self = &world->host[query->self];
    const struct small_record *record = protocol_record(self->file);

    query->id[h] = has(record->voters, h) ? record->voter_id[h] : record->before_id[h];
    query->absence[h] = (uint8_t)find_absence(config, world, query->self, h);
}

/* The file of an absent host counts too: its last message may have arrived. */
static struct duty_query describe_peers(const struct config *config,
                                        const struct world *world, unsigned a)
{
    struct duty_query query = {
        .self = (uint8_t)a,
        .configured = configured(config, world),
        .removed = world->removed,
        .is_quorate = quorate(config, world, a),
        .present = present(config, world, a),
        .leaves = world->host[a].leavers,
        .receipts = find_receipts(config, world, a),
        .has_fencing = config->options & FENCING && config->mutation != ABSENT_IS_OFF,
    };

    if (config->mutation != HELD_IS_AWAITED) {
        query.rivals = unheeded(find_rivals(config, world, a));
    }
    for (unsigned h = 0; h < config->n; h++) {
        query.file[h] = as_read(config, &world->host[a], reported_file(world, a, h));
        query.heard[h] = world->host[h].heard;
        if (has(query.present, h)) {
            query.id[h] = world->host[h].id;
        } else {
            describe_absent(config, world, h, &query);
        }
    }
    return query;
}

bool is_committed(const struct config *config, const struct world *world, unsigned a)
{
    const struct duty_query query = describe_peers(config, world, a);

    return protocol_is_committed(&query);
}

/* The report of a later attempt ends a promotion (ovnha_resident_check_promotion()), so
 * it is no vote.  Otherwise, one report could commit two attempts with the same counter.
 * Only a slow CIB makes those likely; the other rows hold even if the report counts. */
bool is_attempt_committed(const struct config *config, const struct world *world,
                          unsigned a)
{
    static const struct small_record other = {.generation = ID_MAX, .counter = 1};
    struct duty_query query = describe_peers(config, world, a);

    for (unsigned h = 0; h < config->n && config->options & SLOW_CIB; h++) {
        if (accepts(config, &world->host[a], query.file[h], false)) {
            query.file[h] = protocol_intern(&other);
        }
    }
    return protocol_is_committed(&query);
}

uint8_t find_released(const struct config *config, const struct world *world, unsigned a)
{
    struct duty_query query = describe_peers(config, world, a);

    query.synchronous = 1;
    query.released = world->host[a].gate.released;
    return protocol_released(&query);
}

struct duty next_duty(const struct config *config, const struct world *world,
                      struct step step)
{
    const struct host *host = &world->host[step.a];
    struct duty_query query = describe_peers(config, world, step.a);

    for (unsigned h = 0; h < config->n; h++) {
        if (step.b) {
            query.within_lag |= bit(h);
        }
        if (h == step.a || !has(query.present, h)) {
            continue;
        }
        if (config->mutation == SETTLE_EARLY && protocol_record(host->file)->leaving) {
            query.file[h] = host->file;
        }
        if (config->options & FAILED_DISK && h == config->n - 1) {
            query.failed_disk = bit(h);
        }
        query.attachment[h] = host->session[h];
        query.token[h] = host->memory.token[h];
        query.confirmed[h] = world->host[h].confirmed;
        if (config->options & SYNCHRONOUS && is_unbroken(&world->host[h])) {
            query.unbroken |= bit(h);
        }
        if (config->mutation == JOIN_LATE && !host->session[h] &&
            !has(protocol_record(host->file)->in_sync, h)) {
            query.attachment[h] = query.confirmed[h];
        }
    }
    if (config->options & SYNCHRONOUS) {
        query.synchronous = 1;
        query.strict = (config->options & STRICT) != 0;
        query.unbroken = config->mutation == STRICT_REMOVES ? 0 : query.unbroken;
        query.covered = find_covered(config, world, step.a);
        query.stalled = host->gate.stalled;
    }
    return protocol_next_duty(&query);
}

/* A write that follows the token may still be in transit to the joining replica, so it is
 * unprotected again.  A write that precedes the token stays protected. */
static void widen_loss_window(struct world *world, unsigned a, const struct duty *join)
{
    const unsigned b = join->host;

    if (world->tail[b] == join->attachment &&
        world->host[a].session[b] == join->attachment) {
        world->protected_ &= world->host[b].disk.write;
        world->in_memory &= world->host[b].memory.write;
    }
}

bool on_duty(const struct config *config, struct world *world, struct step step)
{
    if (!quorate(config, world, step.a)) {
        return false;
    }
    const struct duty duty = next_duty(config, world, step);

    if (duty.kind == DUTY_TOKEN) {
        return !step.c && write_token(config, world, step.a, duty.host);
    }
    if (duty.kind == DUTY_JOIN) {
        widen_loss_window(world, step.a, &duty);
    }
    return duty.revision &&
           publish(config, world, step, world->host[step.a].file,
                   mutate_stride(config, world, step.a, duty.revision), true);
}
