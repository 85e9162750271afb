/* SPDX-License-Identifier: Apache-2.0 */
/* The databases: the write, tokens, reloads and disks. */
#include "events.h"

#include <string.h>

/* A transaction in a queue is the write, or a token with 1 + its host in the high bits.
 */
#define THE_WRITE  1
#define HOST_SHIFT 5U

/*
 * New UUIDs.  Reusing the lowest number that nothing refers to merges equivalent states.
 */

struct used {
    uint32_t generations, tokens;
};

static void use_tokens(struct used *used, const uint8_t *entries, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        *(entries[i] & LAGS_BY_GENERATION ? &used->generations : &used->tokens) |=
            1U << (entries[i] & ID_MAX);
    }
}

static void use_record(struct used *used, record_id id)
{
    const struct small_record *record = protocol_record(id);

    if (id) {
        used->generations |= 1U << record->generation | 1U << record->attempt;
        used->generations |= 1U << record->history.id | record->history.superseded;
        for (unsigned i = 0; i < ANCESTORS_MAX; i++) {
            used->generations |= 1U << record->history.ancestor[i];
        }
        use_tokens(used, record->in_sync_entry, HOSTS_MAX);
        use_tokens(used, record->leaving_entry, HOSTS_MAX);
    }
}

static void use_database(struct used *used, const struct database *database)
{
    used->generations |= 1U << database->marker | 1U << database->parent;
    use_tokens(used, database->token, HOSTS_MAX);
}

static struct used find_used(const struct config *config, const struct world *world)
{
    struct used used = {1, 1};

    use_record(&used, world->cib[0]);
    use_record(&used, world->cib[1]);
    use_tokens(&used, world->tail, HOSTS_MAX);
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];

        use_record(&used, host->file);
        use_record(&used, host->base);
        use_record(&used, host->seen);
        use_record(&used, host->heard);
        use_record(&used, host->late);
        use_record(&used, host->late_seen);
        use_database(&used, &host->memory);
        use_database(&used, &host->disk);
        use_tokens(&used, host->session, HOSTS_MAX);
        use_tokens(&used, host->recent, RECENT_MAX);
        used.tokens |= 1U << host->attachment | 1U << host->confirmed;
        for (unsigned i = 0; i < QUEUE_MAX; i++) {
            used.tokens |= 1U << (host->queue[i] & ID_MAX);
        }
    }
    return used;
}

/* 0 if all are in use. */
static uint8_t lowest_unused(uint32_t used)
{
    return ~used ? (uint8_t)__builtin_ctz(~used) : 0;
}

uint8_t unused_generation(const struct config *config, const struct world *world)
{
    return lowest_unused(find_used(config, world).generations);
}

/*
 * On the active host.
 */

static bool send_to_replicas(const struct config *config, struct world *world, unsigned a,
                             unsigned transaction)
{
    for (unsigned h = 0; h < config->n; h++) {
        struct host *host = &world->host[h];

        if (host->source == a + 1 && host->loaded) {
            uint8_t *end = memchr(host->queue, 0, QUEUE_MAX);

            if (!end) {
                return false;
            }
            *end = (uint8_t)transaction;
        }
    }
    return true;
}

bool on_write(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (world->written) {
        return false;
    }
    world->written = host->memory.write = 1;
    world->write_line = host->memory.line;
    host->memory.written_at = world->choices;
    memcpy(world->tail, host->memory.token, sizeof world->tail);
    return send_to_replicas(config, world, step.a, THE_WRITE);
}

bool write_token(const struct config *config, struct world *world, unsigned a, unsigned b)
{
    struct host *host = &world->host[a];

    host->memory.token[b] = host->session[b];
    return send_to_replicas(config, world, a, (b + 1) << HOST_SHIFT | host->session[b]);
}

bool on_notice(const struct config *config, struct world *world, struct step step)
{
    uint8_t *session = &world->host[step.a].session[step.b];
    const struct host *replica = &world->host[step.b];

    (void)config;
    if (!*session || (replica->source == step.a + 1 && replica->attachment == *session)) {
        return false;
    }
    *session = 0;
    return true;
}

/*
 * On a replica.
 */

/* A host without a generation has no history to protect. */
static bool is_barred(const struct config *config, const struct world *world, unsigned a,
                      unsigned source)
{
    if (!protocol_record(world->host[a].file)->generation) {
        return false;
    }
    return config->mutation != HELD_CONNECTS &&
           has(find_rivals(config, world, a).hosts, source);
}

bool on_attach(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (is_left_out(world, step.b)) {
        return false; /* Pacemaker names only a member as the source */
    }
    if (host->source || !connected(world, step.a, step.b) ||
        world->host[step.b].role != ACTIVE) {
        return false;
    }
    if (is_barred(config, world, step.a, step.b)) {
        return false;
    }
    host->attachment = lowest_unused(find_used(config, world).tokens);
    host->memory = (struct database){.written_at = world->choices};
    if (!has(protocol_record(host->file)->in_sync, step.a)) {
        change_standing(host, OVNHA_ON_RESYNC);
    }
    host->source = step.b + 1;
    world->host[step.b].session[step.a] = host->attachment;
    if (config->options & LAG) {
        memmove(host->recent, host->recent + 1, RECENT_MAX - 1);
        host->recent[RECENT_MAX - 1] = host->attachment;
    }
    return host->attachment;
}

bool on_load(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    (void)config;
    if (!host->source || host->loaded) {
        return false;
    }
    host->loaded = 1;
    host->memory = world->host[host->source - 1].memory;
    host->memory.written_at = world->choices;
    host->excused = world->host[host->source - 1].excused && !host->memory.write;
    return true;
}

bool on_replicate(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const unsigned transaction = host->queue[0];

    (void)config;
    if (transaction == THE_WRITE) {
        host->memory.write = 1;
    } else if (transaction) {
        host->memory.token[(transaction >> HOST_SHIFT) - 1] = transaction & ID_MAX;
    }
    host->memory.written_at = world->choices;
    memmove(host->queue, host->queue + 1, QUEUE_MAX - 1);
    host->queue[QUEUE_MAX - 1] = 0;
    return transaction;
}

void drop_queued_write(struct host *host)
{
    uint8_t *write = memchr(host->queue, THE_WRITE, QUEUE_MAX);

    if (write) {
        memmove(write, write + 1, (size_t)(host->queue + QUEUE_MAX - 1 - write));
        host->queue[QUEUE_MAX - 1] = 0;
    }
}

bool on_confirm(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    if (!host->loaded || host->confirmed == host->attachment ||
        (host->memory.token[step.a] != host->attachment &&
         config->mutation != JOIN_BY_STATUS)) {
        return false;
    }
    host->confirmed = host->attachment;
    change_standing(host, OVNHA_ON_TOKEN_READ);
    return true;
}

bool on_sync(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const bool differs = memcmp(&host->memory, &host->disk, sizeof host->disk) != 0;

    (void)config;
    host->disk = host->memory;
    return differs;
}

/*
 * Protection of the write, as defined in world.h.
 */

static void update_in_force(const struct config *config, struct world *world, unsigned a)
{
    struct host *host = &world->host[a];
    const uint8_t in_sync = protocol_record(host->file)->in_sync;

    host->in_force |= in_sync;
    if (host->in_force != in_sync &&
        (config->mutation == ACKNOWLEDGE_UNCOMMITTED || is_committed(config, world, a))) {
        host->in_force = in_sync;
    }
}

void update_protection(const struct config *config, struct world *world)
{
    unsigned memory = 0, disk = 0;

    for (unsigned h = 0; h < config->n; h++) {
        memory |= (unsigned)world->host[h].memory.write << h;
        disk |= (unsigned)world->host[h].disk.write << h;
    }
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];

        if (host->role == ACTIVE) {
            update_in_force(config, world, h);
            world->protected_ |= host->memory.write && !(host->in_force & ~disk);
            world->in_memory |= host->memory.write && !(host->in_force & ~memory);
        }
    }
}
