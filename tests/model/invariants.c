/* SPDX-License-Identifier: Apache-2.0 */
/* What must hold in every state. */
#include "events.h"

void all_receive(const struct config *config, struct world *world)
{
    end_silence(world);
    for (unsigned h = 0; h < config->n; h++) {
        if (world->host[h].on && world->host[h].daemon != DEAD) {
            (void)on_receive(config, world, (struct step){.a = (uint8_t)h});
        }
    }
}

bool promote(const struct config *config, struct world *world, unsigned a,
             unsigned delayed)
{
    const struct step begin = {.a = (uint8_t)a, .c = (uint8_t)delayed};
    const struct step step = {.a = (uint8_t)a};

    if (!on_begin(config, world, begin) || !on_attempt(config, world, step)) {
        return false;
    }
    all_receive(config, world);
    if (!on_mark(config, world, step) || !on_open(config, world, step)) {
        return false;
    }
    all_receive(config, world);
    return on_listen(config, world, step);
}

static bool can_promote(const struct config *config, struct world world, unsigned a,
                        unsigned delayed)
{
    return promote(config, &world, a, delayed);
}

/* A host of another line can be promoted while it knows of no other, and a line that an
 * administrator has discarded promises nothing.  history_invariants.c covers both. */
static bool misses_write(const struct world *world, unsigned h)
{
    const struct host *host = &world->host[h];
    const bool is_promised = world->write_line == world->line;

    return !host->memory.write && is_promised && host->memory.line == world->line;
}

/*
 * Safety.
 */

static bool has_two_active_hosts(const struct config *config, const struct world *world)
{
    for (unsigned a = 0; a < config->n; a++) {
        for (unsigned b = 0; b < a && world->host[a].role == ACTIVE; b++) {
            if (is_left_out(world, a) || is_left_out(world, b)) {
                continue;
            }
            if (world->host[b].role == ACTIVE && connected(world, a, b) &&
                quorate(config, world, a)) {
                return true;
            }
        }
    }
    return false;
}

/* Whether `h` can be promoted as soon as its instance runs, and outranks `rival`.  By the
 * rules in doc/development/protocol.md, a lagging replica outranks only another lagging
 * one, unless the mode is synchronous. */
static bool can_take_over(const struct config *config, struct world world, unsigned h,
                          unsigned rival)
{
    world.host[h].daemon = RUNNING;
    const struct config sound = {
        config->n, config->options, config->faults,
        config->mutation == LAGGING_RANKS_LAST ? NO_MUTATION : config->mutation};
    const struct judgement own = judge(&sound, &world, h);
    const uint8_t *entry = protocol_record(own.newest)->in_sync_entry;
    const bool may_outrank = entry[rival] > ID_MAX || config->options & SYNCHRONOUS;

    return own.may &&
           (entry[h] <= ID_MAX || (may_outrank && !is_unbroken(&world.host[rival])));
}

/* A host that kept power does not wait for `h`.  Only the
 * higher score of a running host covers a delayed report then, and no promotable host is
 * preferred while a host of higher rank is stopping. */
static bool may_overlook(const struct config *config, const struct world *world,
                         struct step begin, unsigned h)
{
    bool stopping = false;

    for (unsigned i = 0; i < config->n; i++) {
        stopping |= connected(world, begin.a, i) && world->host[i].daemon == STOPPING;
    }
    return is_unbroken(&world->host[begin.a]) &&
           (world->host[h].daemon != RUNNING || (stopping && has(begin.c, h)));
}

/* Another online host kept its power, and with it the write. */
static bool has_better_candidate(const struct config *config, const struct world *world,
                                 struct step begin)
{
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];

        if (connected(world, begin.a, h) && host->memory.write && is_unbroken(host) &&
            !may_overlook(config, world, begin, h) &&
            can_take_over(config, *world, h, begin.a)) {
            return true;
        }
    }
    return false;
}

/* A lagging host begins a promotion although it has the report of an in-sync host that
 * could be promoted. */
static bool overtakes_current_host(const struct config *config, const struct world *world,
                                   struct step begin)
{
    const struct host *own = &world->host[begin.a];
    const uint8_t *entry = protocol_record(own->file)->in_sync_entry;

    for (unsigned h = 0; h < config->n && entry[begin.a] > ID_MAX; h++) {
        const struct host *host = &world->host[h];

        if (has(present(config, world, begin.a) & ~begin.c, h) && entry[h] <= ID_MAX &&
            host->file == own->file && host->role == BACKUP && is_unbroken(host) &&
            judge(config, world, h).may) {
            return true;
        }
    }
    return false;
}

static unsigned generation_counter(const struct host *host)
{
    return protocol_record(host->file)->counter;
}

/* Looks ahead to the loss of host `a` and a whole promotion, which the bounded search
 * would rarely reach step by step. */
static bool failover_loses_write(const struct config *config, struct world world,
                                 unsigned a)
{
    power_off(config, &world, a);
    update_hosts(config, &world);
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world.host[h];

        if (host->daemon == DEAD) {
            (void)on_revive(config, &world, (struct step){.a = (uint8_t)h});
        }
        const bool lacks_write =
            host->on && host->role == BACKUP && misses_write(&world, h) && !host->excused;

        for (unsigned delayed = 0; lacks_write && delayed < bit(config->n); delayed++) {
            if (can_promote(config, world, h, delayed)) {
                return true;
            }
        }
    }
    return false;
}

/* Looks ahead to a power loss of all hosts, and a promotion after any of them have
 * booted. */
static bool blackout_loses_write(const struct config *config, struct world dark)
{
    (void)on_blackout(config, &dark, (struct step){0});
    update_hosts(config, &dark);
    for (unsigned booted = 1; booted < bit(config->n); booted++) {
        struct world world = dark;

        for (unsigned h = 0; h < config->n; h++) {
            if (has(booted, h)) {
                (void)on_boot(config, &world, (struct step){.a = (uint8_t)h});
                update_hosts(config, &world);
            }
        }
        for (unsigned h = 0; h < config->n; h++) {
            const bool lacks_write = world.host[h].on && misses_write(&world, h);

            if (lacks_write && can_promote(config, world, h, 0)) {
                return true;
            }
        }
    }
    return false;
}

/* A former active host may still serve an earlier generation in its partition. */
static const char *check_acknowledged(const struct config *config,
                                      const struct world *world, struct step step)
{
    const bool acknowledges = step.event == ACKNOWLEDGE;
    const bool looks_ahead = world->acknowledged && (acknowledges || step.event == DUTY);
    unsigned copies = 0;

    if (looks_ahead && config->options & DURABLE &&
        blackout_loses_write(config, *world)) {
        return "a power loss of all hosts can lose the acknowledged write";
    }
    if (looks_ahead && failover_loses_write(config, *world, step.a)) {
        return "a failover can promote a host that lacks the acknowledged write";
    }
    if (!world->acknowledged || (!acknowledges && step.event != LISTEN)) {
        return NULL;
    }
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];
        const bool is_successor =
            acknowledges
                ? host->role == ACTIVE &&
                      generation_counter(host) > generation_counter(&world->host[step.a])
                : h == step.a;

        if (is_successor && misses_write(world, h) && !host->excused) {
            return "a host that kept its power serves without the acknowledged write";
        }
        copies += h == step.a || has(world->host[step.a].gate.confirmed, h);
    }
    return acknowledges && config->options & STRICT && copies < 2
               ? "strict mode acknowledges a write that only one host has"
               : NULL;
}

/*
 * Availability.
 */

/* Whether `h` can be promoted after the loss of `a`, whose messages have arrived. */
static bool can_succeed(const struct config *config, struct world world, unsigned a,
                        unsigned h)
{
    all_receive(config, &world);
    power_off(config, &world, a);
    update_hosts(config, &world);
    return world.host[h].role == BACKUP && can_promote(config, world, h, 0);
}

/* Whether the step cost a running replica that kept its power the ability to take over.
 */
static bool disqualifies(const struct config *config, const struct world *before,
                         struct step step, const struct world *after)
{
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &before->host[h];

        if (h != step.a && connected(before, step.a, h) && host->daemon == RUNNING &&
            is_unbroken(host) && !can_succeed(config, *after, step.a, h) &&
            can_succeed(config, *before, step.a, h)) {
            return true;
        }
    }
    return false;
}

static bool has_current_replica(const struct small_record *record)
{
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(record->in_sync, h) && record->in_sync_entry[h] <= ID_MAX &&
            record->active != h + 1) {
            return true;
        }
    }
    return false;
}

/* A concurrent promotion or a change of voters can disqualify a replica by itself, and so
 * can an earlier revision that it never receives. */
static bool is_undisturbed(const struct config *config, const struct world *before,
                           struct step step, const struct world *after)
{
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &before->host[h];
        const bool skips_revision = step.event == DUTY && connected(before, step.a, h) &&
                                    host->file != before->host[step.a].file;

        if (h != step.a && (host->role != BACKUP || skips_revision)) {
            return false;
        }
    }
    return !is_interrupted(step) && protocol_record(before->host[step.a].file)->voters ==
                                        protocol_record(after->host[step.a].file)->voters;
}

/* `step.b` stands for a daemon that knows the versions of the replicas, and that they
 * lack less than max_lag of the asynchronous databases.  A gate acknowledges nothing
 * without the last replica until that has stalled, and a strict one not even then. */
static const char *check_availability(const struct config *config,
                                      const struct world *before, struct step step,
                                      const struct world *after)
{
    const bool promotes =
        step.event == MARK || step.event == LISTEN || (step.event == OPEN && step.b);
    const unsigned stalled = before->host[step.a].gate.stalled;
    const unsigned listed = protocol_record(after->host[step.a].file)->in_sync;
    const unsigned removed =
        protocol_record(before->host[step.a].file)->in_sync & ~listed;
    const unsigned working = listed & ~stalled & ~bit(step.a);
    const bool replaces_stalled = working && !(removed & ~stalled);
    const bool is_patient = (config->options & STRICT && !replaces_stalled) ||
                            (config->options & SYNCHRONOUS && !stalled);
    const bool holds = step.event == DUTY && step.b && is_patient &&
                       !has_current_replica(protocol_record(after->host[step.a].file));

    if (!(config->options & LAG) || !(promotes || holds) ||
        !is_undisturbed(config, before, step, after) ||
        !disqualifies(config, before, step, after)) {
        return NULL;
    }
    return promotes
               ? "a promotion that has not served leaves a replica unpromotable"
               : "the active host gives up a replica that has every acknowledged write";
}

/* A replica's daemon has returned to the membership that it left. */
static bool restart_disqualifies(const struct config *config, const struct world *before,
                                 struct step step, const struct world *after)
{
    const struct host *dead = &before->host[step.a];

    return step.event == REVIVE && !dead->gap && quorate(config, after, step.a) &&
           dead->standing == OVNHA_STANDING_UNWATCHED &&
           !ovnha_standing_knows_newest(after->host[step.a].standing);
}

const char *world_violation(const struct config *config, const struct world *before,
                            struct step step, const struct world *after)
{
    const bool lacks_write = misses_write(after, step.a);
    /* On outdated reports, any host may begin a promotion that it cannot complete. */
    const bool is_informed_choice = step.event == BEGIN && !before->silent;
    const char *displaced = check_lines(config, before, step, after);
    const char *lost = check_acknowledged(config, after, step);
    const char *unavailable = check_availability(config, before, step, after);

    if (displaced) {
        return displaced;
    }
    if (lost || unavailable) {
        return lost ? lost : unavailable;
    }
    if (restart_disqualifies(config, before, step, after)) {
        return "a restart of its daemon makes a replica unpromotable";
    }
    if (step.event == LISTEN && before->protected_ && lacks_write) {
        return "a host serves without the protected write";
    }
    if (is_informed_choice && (before->in_memory || before->acknowledged) &&
        lacks_write && has_better_candidate(config, before, step)) {
        return "a host that lost the write is chosen over one that has it";
    }
    if (is_informed_choice && overtakes_current_host(config, before, step)) {
        return "a lagging host is chosen over one that is in sync";
    }
    return has_two_active_hosts(config, after)
               ? "two active hosts in one quorate partition"
               : NULL;
}

bool world_is_served(const struct config *config, const struct world *world)
{
    for (unsigned h = 0; h < config->n; h++) {
        if (world->host[h].role == ACTIVE && quorate(config, world, h)) {
            return true;
        }
    }
    return false;
}

/*
 * Recovery.
 */

static void bring_all_up(const struct config *config, struct world *world, record_id cib)
{
    end_silence(world);
    world->isolated = 0;
    world->cib[0] = cib;
    world->cib[1] = 0;
    for (unsigned h = 0; h < config->n; h++) {
        struct host *host = &world->host[h];

        host->on = !has(world->removed, h);
        host->daemon = RUNNING;
        host->unclean = host->is_shut_out = 0;
        change_standing(host, OVNHA_ON_GAP_DOUBTFUL);
        make_backup(host);
    }
    update_hosts(config, world);
}

/* A mutation that only causes a detected split brain does not count as caught. */
static const char *stuck_with(const struct config *config, struct world world,
                              record_id cib, size_t *refused)
{
    bool needs_administrator = world.destroyed;

    bring_all_up(config, &world, cib);
    if (config->options & CHOICES) {
        return check_reunion(config, world, refused);
    }
    for (unsigned h = 0; h < config->n; h++) {
        if (can_promote(config, world, h, 0)) {
            return NULL;
        }
        needs_administrator |= config->mutation && judge(config, &world, h).split;
    }
    *refused += needs_administrator;
    return needs_administrator ? NULL : "all hosts are up and none can be promoted";
}

const char *world_stuck(const struct config *config, const struct world *world,
                        size_t *refused)
{
    const char *estranged = check_relations(config, world);

    if (estranged || world_is_served(config, world)) {
        return estranged;
    }
    const char *stuck = stuck_with(config, *world, world->cib[0], refused);

    if (!stuck && world->cib[1] && world->cib[1] != world->cib[0]) {
        stuck = stuck_with(config, *world, world->cib[1], refused);
    }
    if (!stuck && config->options & LOST_CIB) {
        stuck = stuck_with(config, *world, 0, refused);
    }
    return stuck;
}
