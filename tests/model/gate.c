/* SPDX-License-Identifier: Apache-2.0 */
/* Synchronous mode: the gate of an active host, and the daemon that controls it. */
#include "events.h"

#include <string.h>

static uint8_t find_sessions(const struct config *config, const struct world *world,
                             unsigned a)
{
    uint8_t set = 0;

    for (unsigned h = 0; h < config->n; h++) {
        set |= world->host[h].source == a + 1 ? bit(h) : 0;
    }
    return set;
}

/* `omission` is the mutation that removes the flush of this host. */
static bool has_write(const struct config *config, const struct host *host,
                      enum mutation omission)
{
    const bool needs_flush = config->options & DURABLE && config->mutation != omission;

    return host->memory.write && (host->disk.write || !needs_flush);
}

/* A replica confirms as soon as it has the write.  A later confirmation would only delay
 * the acknowledgement, which is a step of its own. */
static void update_gate(const struct config *config, struct world *world, unsigned a)
{
    struct gate *gate = &world->host[a].gate;
    const struct small_record *record = protocol_record(world->host[a].file);

    gate->closed |= gate->awaited & ~find_sessions(config, world, a);
    for (unsigned h = 0; h < config->n; h++) {
        if (has(gate->awaited & ~gate->closed, h) &&
            has_write(config, &world->host[h], REPLICA_NOT_FLUSHED)) {
            gate->confirmed |= bit(h);
        }
    }
    gate->stalled &= record->in_sync;
    gate->released = find_released(config, world, a) |
                     (config->mutation == RELEASE_FOR_EVER ? gate->released : 0);
}

void update_gates(const struct config *config, struct world *world)
{
    for (unsigned h = 0; h < config->n && config->options & SYNCHRONOUS; h++) {
        if (world->host[h].role == ACTIVE) {
            update_gate(config, world, h);
        }
    }
}

uint8_t find_covered(const struct config *config, const struct world *world, unsigned a)
{
    const struct gate *gate = &world->host[a].gate;
    const uint8_t awaited = gate->awaited & ~gate->closed;

    if (!world->acknowledged && config->mutation == JOIN_UNAWAITED) {
        return find_sessions(config, world, a);
    }
    return world->acknowledged && config->mutation != JOIN_BEHIND
               ? awaited & gate->confirmed
               : awaited;
}

/* The hosts that a mutation hides from the rule. */
static uint8_t find_hidden(const struct config *config, const struct world *world,
                           unsigned a)
{
    const struct host *host = &world->host[a];
    const struct small_record *record = protocol_record(host->file);
    uint8_t lagging = 0;

    for (unsigned h = 0; h < config->n; h++) {
        lagging |= record->in_sync_entry[h] > ID_MAX ? bit(h) : 0;
    }
    return config->mutation == RELEASE_UNCOMMITTED ? record->leaving
           : config->mutation == RELEASE_CLOSED    ? host->gate.closed
           : config->mutation == RELEASE_STALLED   ? host->gate.stalled
           : config->mutation == RELEASE_LAGGING   ? lagging
                                                   : 0;
}

static record_id without_hosts(record_id id, unsigned hosts)
{
    struct small_record record = *protocol_record(id);

    record.in_sync &= (uint8_t)~hosts;
    record.leaving &= (uint8_t)~hosts;
    return hosts ? protocol_intern(&record) : id;
}

/* c: 1 if no replica joins.  Otherwise all do, even those that have not caught up: the
 * daemon's choice among them must not matter for safety. */
bool on_await(const struct config *config, struct world *world, struct step step)
{
    struct gate *gate = &world->host[step.a].gate;
    const struct gate before = *gate;
    const uint8_t sessions = find_sessions(config, world, step.a);
    const struct await await = protocol_await(&(struct await_query){
        .record =
            without_hosts(world->host[step.a].file, find_hidden(config, world, step.a)),
        .self = step.a,
        .released = gate->released,
        .sessions = sessions,
        .joins = step.c ? 0 : sessions,
        .strict = config->options & STRICT && config->mutation != STRICT_IGNORED,
    });

    gate->open = !await.hold;
    gate->awaited = await.hosts;
    gate->confirmed &= await.hosts & ~gate->closed;
    gate->closed = 0;
    return step.c || memcmp(&before, gate, sizeof before) != 0;
}

/* Also by a later active host, whose clients read the write. */
bool on_acknowledge(const struct config *config, struct world *world, struct step step)
{
    const struct host *host = &world->host[step.a];
    const bool is_released =
        host->gate.open && !(host->gate.awaited & ~host->gate.confirmed);

    return has_write(config, host, ACTIVE_NOT_FLUSHED) &&
           (is_released || config->mutation == NO_GATE) && !world->acknowledged++;
}

/* At any time, because the model has no clock. */
bool on_stall(const struct config *config, struct world *world, struct step step)
{
    struct gate *gate = &world->host[step.a].gate;
    const bool possible = has(gate->awaited & ~gate->stalled, step.b) &&
                          has(protocol_record(world->host[step.a].file)->in_sync, step.b);

    (void)config;
    gate->stalled |= bit(step.b);
    return possible;
}

bool on_gate_restart(const struct config *config, struct world *world, struct step step)
{
    struct gate *gate = &world->host[step.a].gate;

    for (unsigned h = 0; h < config->n; h++) {
        if (world->host[h].source == step.a + 1) {
            detach(&world->host[h]);
        }
    }
    *gate = (struct gate){.open = config->mutation == NEW_GATE_IS_OPEN,
                          .released = gate->released};
    return true;
}

bool on_daemon_restart(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    host->gate.stalled = 0;
    host->gate.released =
        config->mutation == RESTART_RELEASES ? protocol_record(host->file)->leaving : 0;
    return true;
}
