/* SPDX-License-Identifier: Apache-2.0 */
/* Power, network, quorum, and what an administrator does to a host. */
#include "events.h"

#include <string.h>

static uint8_t reachable(const struct config *config, const struct world *world,
                         unsigned h)
{
    uint8_t set = 0;

    for (unsigned i = 0; i < config->n; i++) {
        set |= connected(world, h, i) ? bit(i) : 0;
    }
    return set;
}

uint8_t present(const struct config *config, const struct world *world, unsigned h)
{
    uint8_t set = 0;

    for (unsigned i = 0; i < config->n && world->host[h].daemon < STOPPED; i++) {
        set |= connected(world, h, i) && world->host[i].daemon < STOPPED ? bit(i) : 0;
    }
    return set;
}

bool quorate(const struct config *config, const struct world *world, unsigned h)
{
    if (!world->host[h].on || world->host[h].is_shut_out) {
        return false;
    }
    if (config->options & WITNESS) {
        return !side(world, h);
    }
    if (config->n == 2) { /* two_node */
        return !(config->options & WAIT_FOR_ALL) || world->host[h].met_all;
    }
    unsigned votes = 0;

    for (unsigned i = 0; i < config->n; i++) {
        votes += connected(world, h, i);
    }
    return 2 * votes > config->n - (world->removed != 0);
}

void detach(struct host *host)
{
    host->source = host->attachment = host->loaded = 0;
    memset(host->queue, 0, sizeof host->queue);
}

void make_backup(struct host *host)
{
    detach(host);
    host->role = BACKUP;
    host->base = host->seen = 0;
    host->counter = host->in_force = host->stale = 0;
    memset(host->session, 0, sizeof host->session);
    host->gate = (struct gate){0};
}

static void end_daemon(struct host *host)
{
    make_backup(host);
    host->leavers = host->confirmed = 0;
    memset(host->recent, 0, sizeof host->recent);
}

/* Fencing is the same event, so the other hosts know that this one is off. */
void power_off(const struct config *config, struct world *world, unsigned h)
{
    struct host *host = &world->host[h];

    end_daemon(host);
    host->daemon = RUNNING;
    host->on = host->met_all = host->unclean = host->gap = 0;
    host->standing = (uint8_t)ovnha_standing_recall(0);
    host->late = host->late_seen = 0;
    host->memory = host->disk;
    host->excused =
        config->options & SYNCHRONOUS && !(config->options & DURABLE) && world->written;
    if (config->mutation == NO_FILE) {
        host->file = 0;
    }
    if (config->mutation == FORK_NOT_STORED) {
        host->file = with_history(host->file, protocol_record(world->cib[0])->history);
    }
    for (unsigned i = 0; i < config->n; i++) {
        world->host[i].unclean &= (uint8_t)~bit(h);
    }
}

/* An active host without quorum may serve until quorum returns: safety must not depend on
 * how soon it becomes read-only. */
static void update_quorum(const struct config *config, struct world *world, unsigned h)
{
    struct host *host = &world->host[h];

    if (config->options & WAIT_FOR_ALL) {
        host->met_all |= reachable(config, world, h) == configured(config, world);
    }
    if (!quorate(config, world, h)) {
        if (host->daemon != DEAD) {
            change_standing(host, OVNHA_ON_QUORUM_LOST);
        }
        host->stale = host->role == ACTIVE && protocol_stops_serving(false, true);
    } else if (host->stale) {
        make_backup(host);
    }
}

static void update_peers(const struct config *config, struct world *world, unsigned h)
{
    struct host *host = &world->host[h];
    const unsigned peers = present(config, world, h) & ~(unsigned)bit(h);

    if (host->source && (!connected(world, h, host->source - 1U) ||
                         world->host[host->source - 1].role != ACTIVE)) {
        detach(host);
    }
    host->leavers &= (uint8_t)~peers;
    for (unsigned i = 0; i < config->n; i++) {
        if (!has(peers, i)) {
            host->session[i] = 0;
        } else if (world->host[i].daemon == STOPPING) {
            host->leavers |= bit(i);
        }
    }
}

void update_hosts(const struct config *config, struct world *world)
{
    for (unsigned h = 0; h < config->n; h++) {
        update_quorum(config, world, h);
    }
    for (unsigned h = 0; h < config->n; h++) {
        update_peers(config, world, h);
    }
}

/*
 * Faults.
 */

bool on_power_off(const struct config *config, struct world *world, struct step step)
{
    power_off(config, world, step.a);
    return true;
}

bool on_blackout(const struct config *config, struct world *world, struct step step)
{
    unsigned on = 0;

    (void)step;
    for (unsigned h = 0; h < config->n; h++) {
        on += world->host[h].on;
        power_off(config, world, h);
    }
    return on > 1;
}

static void find_unclean(const struct config *config, struct world *world, unsigned h)
{
    for (unsigned i = 0; i < config->n && config->options & FENCING; i++) {
        if (world->host[h].on && world->host[i].on && !connected(world, h, i)) {
            world->host[h].unclean |= bit(i);
        }
    }
}

/* c: 1 if the host's own older CIB wins, 2 if it boots alone and has no CIB. */
bool on_boot(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    record_id *cib = &world->cib[side(world, step.a)];
    const record_id brought = step.c == 1 ? host->file : 0;

    end_silence(world);
    host->on = 1;
    find_unclean(config, world, step.a);
    if (step.c) {
        const bool alone = reachable(config, world, step.a) == bit(step.a);

        if (!(config->options & LOST_CIB) || brought == *cib ||
            (step.c == 2 && (!alone || !host->file))) {
            return false;
        }
        *cib = brought;
    }
    return !has(world->removed, step.a);
}

bool on_crash(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const bool has_effect = host->role != BACKUP || host->source;

    (void)config;
    make_backup(host);
    return has_effect;
}

bool on_cut(const struct config *config, struct world *world, struct step step)
{
    const bool symmetric = config->n == 2 && !(config->options & WITNESS);

    if (world->isolated || (symmetric && step.a == 0)) {
        return false;
    }
    world->isolated = step.a + 1;
    world->cib[1] = world->cib[0];
    for (unsigned h = 0; h < config->n; h++) {
        find_unclean(config, world, h);
    }
    return true;
}

/* c: the side whose CIB wins. */
bool on_heal(const struct config *config, struct world *world, struct step step)
{
    if (!world->isolated || (step.c && world->cib[0] == world->cib[1])) {
        return false;
    }
    end_silence(world);
    world->cib[0] = world->cib[step.c];
    world->cib[1] = 0;
    world->isolated = 0;
    for (unsigned h = 0; h < config->n; h++) {
        world->host[h].unclean = world->host[h].is_shut_out = 0;
    }
    return true;
}

/*
 * Administration.
 */

bool on_demote(const struct config *config, struct world *world, struct step step)
{
    (void)config;
    make_backup(&world->host[step.a]);
    return true;
}

static bool is_alone(const struct config *config, const struct world *world, unsigned h)
{
    for (unsigned i = 0; i < config->n; i++) {
        if (i != h && connected(world, h, i)) {
            return false;
        }
    }
    return true;
}

bool on_stop(const struct config *config, struct world *world, struct step step)
{
    detach(&world->host[step.a]);
    change_standing(&world->host[step.a],
                    is_alone(config, world, step.a) ? OVNHA_ON_LONE_STOP : OVNHA_ON_STOP);
    world->host[step.a].daemon = STOPPING;
    return true;
}

/* At any time, because the daemon's wait for its dismissal has a deadline.  The host
 * still has its vote in Corosync. */
bool on_exit_daemon(const struct config *config, struct world *world, struct step step)
{
    (void)config;
    end_daemon(&world->host[step.a]);
    world->host[step.a].daemon = STOPPED;
    return true;
}

bool on_start(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const struct ovnha_standing_gap gap = {.is_quorate = quorate(config, world, step.a),
                                           .is_alone = is_alone(config, world, step.a),
                                           .has_same_ring = !host->gap};

    end_silence(world);
    change_standing(host, ovnha_standing_judge_gap(&gap));
    host->gap = 0;
    host->daemon = RUNNING;
    return true;
}

bool destroy(struct world *world, unsigned h)
{
    return !world->destroyed++ && world->host[h].file;
}

bool on_new_id(const struct config *config, struct world *world, struct step step)
{
    (void)config;
    world->host[step.a].id++;
    return destroy(world, step.a);
}

bool on_new_disk(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const bool possible = on_new_id(config, world, step);

    host->file = 0;
    host->memory = host->disk = (struct database){0};
    return possible;
}

bool on_remove(const struct config *config, struct world *world, struct step step)
{
    (void)config;
    world->removed |= bit(step.a);
    return destroy(world, step.a);
}

/* The handover has proven that all hosts have the write.  The snapshot precedes it. */
bool on_revert(const struct config *config, struct world *world, struct step step)
{
    const struct small_record *record = protocol_record(world->host[step.a].file);

    if (!world_is_served(config, world) || record->attempt ||
        record->in_sync != configured(config, world)) {
        return false;
    }
    for (unsigned h = 0; h < config->n; h++) {
        struct host *host = &world->host[h];

        if (host->file != world->host[step.a].file || !host->memory.write ||
            (host->role != ACTIVE &&
             (!host->source || host->attachment != record->in_sync_entry[h]))) {
            return false;
        }
        host->disk = host->memory;
        host->disk.write = h != step.a;
        host->final = h != step.a ? record->counter : 0;
        power_off(config, world, h);
    }
    world->protected_ = 1;
    return true;
}
