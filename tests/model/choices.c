/* SPDX-License-Identifier: Apache-2.0 */
/* The events that bring another history into the cluster, and the commands that choose
 * between histories. */
#include "events.h"

#include <string.h>

/* Above the site's initial number.  The site's promotions can pass it. */
#define FOREIGN_COUNTER 4

/* An earlier version obeys any higher number, so the protection needs all hosts. */
static bool all_know_histories(const struct config *config, const struct world *world)
{
    for (unsigned h = 0; h < config->n; h++) {
        if (!knows_histories(&world->host[h])) {
            return false;
        }
    }
    return true;
}

/*
 * Choices.
 */

static void give_up_write(const struct config *config, struct world *world)
{
    world->written = world->protected_ = world->in_memory = world->acknowledged = 0;
    world->write_line = SITE_LINE;
    memset(world->tail, 0, sizeof world->tail);
    for (unsigned h = 0; h < config->n; h++) {
        struct host *host = &world->host[h];

        host->memory.write = host->disk.write = host->excused = 0;
        host->gate.confirmed = 0;
        drop_queued_write(host);
    }
}

/* The line of a record, and those that its choice has overruled. */
static uint8_t find_lines(const struct world *world, record_id id)
{
    const unsigned line = protocol_record(id)->line;

    return bit(line) | (line >= FIRST_CHOICE ? world->overruled[line - FIRST_CHOICE] : 0);
}

static uint8_t find_known_lines(const struct config *config, const struct world *world,
                                const struct reports *reports)
{
    uint8_t lines = reports->shared ? find_lines(world, reports->shared) : 0;

    for (unsigned h = 0; h < config->n; h++) {
        lines |= reports->file[h] ? find_lines(world, reports->file[h]) : 0;
    }
    return lines;
}

static record_id mutate_choice(const struct config *config, const struct world *world,
                               record_id chosen)
{
    struct small_history history = protocol_record(chosen)->history;

    if (config->mutation == CHOICE_NAMES_NOTHING) {
        history.superseded = 0;
    }
    for (unsigned h = 0; h < config->n && config->mutation == CHOICE_NAMES_UNSEEN; h++) {
        history.superseded |= 1U << protocol_record(world->host[h].file)->history.id;
    }
    return with_history(chosen, history);
}

/* The conditions of agent/resident/roles/accept.c.  Its refusal in favor of a successor
 * lasts only until the servers notice the lost connection, which they do at once here. */
static bool may_accept_loss(const struct config *config, const struct world *world,
                            unsigned a)
{
    const unsigned peers = present(config, world, a);

    for (unsigned h = 0; h < config->n; h++) {
        if (has(peers, h) && world->host[h].role == ACTIVE) {
            return false;
        }
    }
    return quorate(config, world, a) && !world->host[a].source;
}

bool accept_loss(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const uint8_t generation = unused_generation(config, world);

    if (!generation || !may_accept_loss(config, world, step.a)) {
        return false;
    }
    receive_shared(config, world, step.a);
    struct reports reports;

    gather_reports(config, world, step.a, present(config, world, step.a), &reports);
    world->overruled[world->choices] = find_known_lines(config, world, &reports);
    world->line = FIRST_CHOICE + world->choices;
    give_up_write(config, world);

    host->memory.marker = generation;
    host->memory.parent = 0;
    host->memory.line = world->line;
    host->memory.written_at = world->choices++;
    host->disk = host->memory;
    const record_id chosen =
        protocol_choose(&reports, generation, world->choices, world->line);

    if (config->mutation == CHOICE_NAMES_NOTHING) {
        host->file = 0; /* or the host would refuse its own choice as foreign */
    }
    return publish(config, world, step, world->cib[side(world, step.a)],
                   mutate_choice(config, world, chosen), true);
}

/* At any time at which the daemon accepts it, whether or not status advises it. */
bool on_accept_loss(const struct config *config, struct world *world, struct step step)
{
    return world->choices < CHOICES_MAX && all_know_histories(config, world) &&
           accept_loss(config, world, step);
}

/* b: the active host, whose history the administrator thereby chooses. */
bool on_reinit(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];
    const struct host *active = &world->host[step.b];
    const record_id shared = world->cib[side(world, step.a)];

    if (active->role != ACTIVE || !quorate(config, world, step.a)) {
        return false;
    }
    if (!has(unheeded(find_rivals(config, world, step.a)), step.b)) {
        return false;
    }
    if (!protocol_may_reinit(step.a, step.b, shared)) {
        return false;
    }
    if (world->line != line_of(active)) {
        world->line = (uint8_t)line_of(active);
        give_up_write(config, world);
    }
    host->memory = host->disk = (struct database){0};
    change_standing(host, OVNHA_ON_RESYNC);
    if (config->mutation != REINIT_KEEPS_STATE &&
        protocol_reinit_discards(host->file, shared)) {
        host->file = 0;
        host->id++;
        world->destroyed = 1;
    }
    return true;
}

/*
 * Histories from elsewhere.
 */

/* The other cluster has the same host names, and `a` was its last active host. */
static struct small_record make_foreign(const struct config *config,
                                        const struct world *world, unsigned a)
{
    struct small_record record = {
        .generation = ID_MAX,
        .counter = FOREIGN_COUNTER,
        .active = (uint8_t)(a + 1),
        .in_sync = bit(a),
        .voters = configured(config, world),
        .line = FOREIGN_LINE,
        .history = {.id = ID_MAX, .origin = OVNHA_ORIGIN_FIRST_START},
    };

    memset(record.voter_id, ID_MAX, config->n);
    return record;
}

bool on_push(const struct config *config, struct world *world, struct step step)
{
    struct small_record record = make_foreign(config, world, 0);

    (void)step;
    record.counter = 2;
    record.in_sync = record.voters;
    world->cib[0] = protocol_intern(&record);
    return true;
}

/* c: 1 if the host's CIB wins. */
static bool boot_with(const struct config *config, struct world *world, struct step step,
                      const struct small_record *record)
{
    struct host *host = &world->host[step.a];

    if (!all_know_histories(config, world) || !destroy(world, step.a)) {
        return false;
    }
    host->file = protocol_intern(record);
    host->disk = (struct database){
        .marker = record->generation, .line = FOREIGN_LINE, .written_at = world->choices};
    host->memory = host->disk;
    if (step.c) {
        world->cib[side(world, step.a)] = host->file;
    }
    return on_boot(config, world, (struct step){.a = step.a});
}

/* b: 1 if the other cluster ran an earlier version. */
bool on_foreign_disk(const struct config *config, struct world *world, struct step step)
{
    struct small_record record = make_foreign(config, world, step.a);

    if (step.b) {
        record.history = (struct small_history){0};
    }
    world->host[step.a].id = ID_MAX;
    return boot_with(config, world, step, &record);
}

/* A clone looks like a failover of the site unless all other hosts run, have kept their
 * power, and store a record that does not name `a`. */
static bool can_tell_clone(const struct config *config, const struct world *world,
                           unsigned a)
{
    const struct small_record *record = protocol_record(world->cib[0]);

    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];

        if (h != a && (host->file != world->cib[0] || !is_unbroken(host))) {
            return false;
        }
    }
    return world_is_served(config, world) && !has(record->in_sync | record->leaving, a);
}

/* b: 1 if the test cluster needed accept-loss.  The site has been written since. */
bool on_clone(const struct config *config, struct world *world, struct step step)
{
    const struct host *host = &world->host[step.a];
    const struct small_record *own = protocol_record(host->file);
    struct small_record record = make_foreign(config, world, step.a);

    record.counter = protocol_record(world->cib[0])->counter + 2;
    record.history = own->history;
    record.voters = own->voters;
    memcpy(record.voter_id, own->voter_id, sizeof record.voter_id);
    if (step.b) {
        record.history = (struct small_history){.id = ID_MAX,
                                                .origin = OVNHA_ORIGIN_ACCEPT_LOSS,
                                                .superseded = 1U << own->history.id};
    }
    return can_tell_clone(config, world, step.a) &&
           boot_with(config, world, step, &record);
}

/*
 * Versions.
 */

static bool has_one_line(const struct config *config, const struct world *world)
{
    for (unsigned h = 0; h < config->n; h++) {
        if (line_of(&world->host[h]) != world->line) {
            return false;
        }
    }
    return protocol_record(world->cib[0])->line == world->line && !world->isolated;
}

/* A daemon writes its record again when it starts. */
bool on_switch_version(const struct config *config, struct world *world, struct step step)
{
    struct host *host = &world->host[step.a];

    host->is_1_3 = !host->is_1_3;
    host->file = as_read(config, host, host->file);
    return !host->is_1_3 || has_one_line(config, world);
}
