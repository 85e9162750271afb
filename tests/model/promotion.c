/* SPDX-License-Identifier: Apache-2.0 */
/* The judgement and the steps of a promotion. */
#include "events.h"

#include <string.h>

/* What the hosts report about themselves. */
struct eligibility {
    uint8_t candidates, ineligible;
};

static bool lags(const struct world *world, unsigned h)
{
    return protocol_record(world->host[h].file)->in_sync_entry[h] > ID_MAX;
}

/* The hosts that `a` may wait for. */
static uint8_t find_online(const struct config *config, const struct world *world,
                           unsigned a, unsigned reported)
{
    uint8_t set = 0;

    if ((is_unbroken(&world->host[a]) && !lags(world, a)) ||
        config->mutation == POWER_IS_NO_RANK ||
        config->mutation == AWAIT_ONLY_CANDIDATES) {
        return 0;
    }
    for (unsigned h = 0; h < config->n; h++) {
        const bool is_hidden =
            config->mutation == LAGGING_HAS_NO_RANK &&
            protocol_record(world->host[a].file)->in_sync_entry[h] > ID_MAX;

        set |= connected(world, a, h) && !is_hidden ? bit(h) : 0;
    }
    return config->mutation == AWAIT_ONLY_REPORTED ? set & reported : set;
}

static struct judgement_query describe(const struct config *config,
                                       const struct world *world, unsigned a,
                                       unsigned reported)
{
    const struct host *host = &world->host[a];
    struct judgement_query query = {
        .quorate = quorate(config, world, a),
        .online = find_online(config, world, a, reported),
        .is_synchronous =
            config->options & SYNCHRONOUS && config->mutation != LAGGING_RANKS_LAST,
        .skips_dispute = config->mutation == DISPUTE_IGNORED,
        .skips_lagging_wait = config->mutation == LAGGING_WAITS_FOR_NONE,
        .marker = host->memory.marker,
        .parent = config->mutation == NO_PARENT ? 0 : host->memory.parent,
        .token = host->memory.token[a],
    };

    gather_reports(config, world, a, reported, &query.reports);
    memcpy(query.recent, host->recent, sizeof query.recent);
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *peer = &world->host[h];

        if (has(query.reports.reported, h)) {
            query.populated |= peer->memory.write ? bit(h) : 0;
            query.stateless_marker[h] = peer->file ? 0 : peer->memory.marker;
            query.unbroken |= is_unbroken(peer) ? bit(h) : 0;
        }
    }
    if (config->mutation == CIB_HISTORY_IGNORED && !shares_history(config, world, a)) {
        query.reports.shared = query.reports.file[a];
    }
    return query;
}

static struct judgement judge_with(const struct config *config, const struct world *world,
                                   unsigned a, unsigned reported,
                                   struct eligibility peers)
{
    const struct host *host = &world->host[a];

    if (!host->on || host->daemon != RUNNING) {
        return (struct judgement){0};
    }
    struct judgement_query query = describe(config, world, a, reported);
    struct reports *reports = &query.reports;

    query.candidates = peers.candidates & reports->reported;
    query.ineligible = peers.ineligible & reports->reported;
    struct judgement judgement = protocol_judge(&query);
    const struct small_record *newest = protocol_record(judgement.newest);

    if (config->mutation == NO_TOKEN_CHECK || config->mutation == JOIN_BY_STATUS) {
        query.token = newest->in_sync_entry[a];
    } else if (config->mutation == NO_MARKER_CHECK) {
        query.marker = newest->generation;
    } else if (config->mutation == NO_ID_CHECK && newest->voters) {
        memcpy(reports->id, newest->voter_id, sizeof reports->id);
    } else if (config->mutation == OLD_VOTERS_UNHEARD) {
        reports->shared = without_old_voters(reports->shared);
        for (unsigned h = 0; h < config->n; h++) {
            reports->file[h] = without_old_voters(reports->file[h]);
        }
    } else {
        return judgement;
    }
    const struct judgement mutated = protocol_judge(&query);

    judgement.may = mutated.may;
    judgement.candidate = mutated.candidate;
    judgement.ineligible = mutated.ineligible;
    judgement.preferred = mutated.preferred;
    return judgement;
}

/* The daemon of an active host that briefly lost quorum promotes that host again. */
static bool resumes(const struct world *world, unsigned h)
{
    const struct host *host = &world->host[h];

    return is_unbroken(host) && protocol_record(host->file)->active == h + 1;
}

static struct eligibility find_eligibility(const struct config *config,
                                           const struct world *world, unsigned reported)
{
    static const struct eligibility unknown;
    struct eligibility found = {0};

    for (unsigned h = 0; h < config->n && config->mutation != POWER_IS_NO_RANK; h++) {
        const struct host *host = &world->host[h];

        if (has(reported, h) && is_unbroken(host) &&
            (host->role == BACKUP || (resumes(world, h) && host->role < ACTIVE))) {
            const struct judgement own =
                judge_with(config, world, h, present(config, world, h), unknown);

            found.candidates |= own.candidate ? bit(h) : 0;
            found.ineligible |= own.ineligible ? bit(h) : 0;
        }
    }
    return found;
}

static struct judgement judge_among(const struct config *config,
                                    const struct world *world, unsigned a,
                                    unsigned reported)
{
    const unsigned relevant =
        is_unbroken(&world->host[a]) && !lags(world, a) ? 0 : reported;

    return judge_with(config, world, a, reported,
                      find_eligibility(config, world, relevant));
}

struct judgement judge(const struct config *config, const struct world *world, unsigned a)
{
    return judge_among(config, world, a, present(config, world, a));
}

/* A constraint can outweigh any score but -INFINITY, so Pacemaker may choose any
 * candidate.  It chooses another host, on an outdated score, only if none is preferred.
 */
static bool can_be_chosen(const struct config *config, const struct world *world,
                          unsigned a)
{
    if (judge(config, world, a).may) {
        return true;
    }
    for (unsigned h = 0; h < config->n; h++) {
        if (h != a && connected(world, a, h)) {
            const struct judgement other = judge(config, world, h);

            if (other.may && other.preferred) {
                return false;
            }
        }
    }
    return true;
}

/* Pacemaker runs one promotion at a time, but a daemon's own promotion can overlap it. */
static bool is_blocked(const struct config *config, const struct world *world, unsigned a)
{
    for (unsigned h = 0; h < config->n; h++) {
        const uint8_t role = world->host[h].role;

        if (is_left_out(world, h)) {
            continue;
        }
        if (role != BACKUP && connected(world, a, h) &&
            (role >= OPENED || !(resumes(world, a) || resumes(world, h)))) {
            return true;
        }
    }
    return world->host[a].unclean || is_left_out(world, a);
}

static bool begin(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (has(step.c, step.a) || is_blocked(config, world, step.a)) {
        return false;
    }
    const unsigned all = present(config, world, step.a);

    if (step.c & ~all) {
        return false;
    }
    const struct judgement judgement = judge_among(config, world, step.a, all ^ step.c);

    if (!judgement.may || (step.c && !can_be_chosen(config, world, step.a))) {
        return false;
    }
    detach(host);
    host->role = JUDGED;
    host->base = judgement.newest;
    host->counter = judgement.counter;
    host->seen = world->cib[side(world, step.a)];
    return true;
}

/* b: 1 if the CIB is too slow to be read, so that the host knows only its own record
 * there. c: the present hosts whose reports are delayed. */
bool on_begin(const struct config *config, struct world *world, struct step step)
{
    record_id *cib = &world->cib[side(world, step.a)];
    const record_id shared = *cib;

    if (!step.b) {
        return begin(config, world, step);
    }
    *cib = world->host[step.a].file;
    const bool is_possible = *cib != shared && begin(config, world, step);

    *cib = shared;
    return is_possible;
}

static bool advance(struct world *world, struct step step, enum role role)
{
    struct host *host = &world->host[step.a];

    host->role = (uint8_t)role;
    host->base = host->file;
    host->seen = 0;
    host->counter = 0;
    if (is_interrupted(step)) {
        make_backup(host);
    }
    return true;
}

bool on_attempt(const struct config *config, struct world *world, struct step step)
{
    const struct host *host = &world->host[step.a];
    const unsigned generation = unused_generation(config, world);

    return generation &&
           publish(config, world, step, host->seen,
                   protocol_attempt(host->base, step.a, generation, host->counter),
                   true) &&
           advance(world, step, ATTEMPTED);
}

bool on_mark(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (host->file != host->base || (config->mutation != OPEN_UNPROMISED &&
                                     !is_attempt_committed(config, world, step.a))) {
        return false;
    }
    host->memory.parent = protocol_record(host->base)->generation;
    host->memory.marker = protocol_record(host->base)->attempt;
    host->memory.written_at = world->choices;
    if (config->mutation != MARKER_NOT_SYNCED) {
        host->disk = host->memory;
    }
    host->role = MARKED;
    return true;
}

/* The daemon can omit hosts, so a step may also carry none.  The model has no clock:
 * test_lag.c checks the time limit. */
static unsigned find_carried(const struct config *config, unsigned a)
{
    unsigned set = 0;

    for (unsigned h = 0; h < config->n; h++) {
        if (h != a && config->mutation != OPEN_ALONE) {
            set |= bit(h);
        }
    }
    return set;
}

/* The CIB gets the open generation later, when the active host rewrites it. */
bool on_open(const struct config *config, struct world *world, struct step step)
{
    const record_id attempt = world->host[step.a].base;
    const unsigned carried = step.b ? find_carried(config, step.a) : 0;
    const record_id opened =
        protocol_open(attempt, carried, has_final_barrier(&world->host[step.a]));

    return publish(config, world, step, attempt, opened, false) &&
           advance(world, step, OPENED);
}

bool on_listen(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (host->file != host->base ||
        (config->mutation != LISTEN_EARLY && !is_committed(config, world, step.a))) {
        return false;
    }
    host->role = ACTIVE;
    host->base = 0;
    change_standing(host, OVNHA_ON_SERVING);
    return true;
}
