/* SPDX-License-Identifier: Apache-2.0 */
/* The table of events, the initial states, scenes and traces. */
#include "events.h"

#include <stdio.h>
#include <string.h>

/* The condition of the host that acts: a role of a running host, or one of the others. */
enum condition {
    IS_BACKUP = 1U << BACKUP,
    IS_JUDGED = 1U << JUDGED,
    IS_ATTEMPTED = 1U << ATTEMPTED,
    IS_MARKED = 1U << MARKED,
    IS_OPENED = 1U << OPENED,
    IS_ACTIVE = 1U << ACTIVE,
    IS_STOPPING = IS_ACTIVE << 1U,
    IS_STOPPED = IS_ACTIVE << 2U,
    IS_DEAD = IS_ACTIVE << 3U,
    IS_OFF = IS_ACTIVE << 4U,
    IS_RUNNING = IS_STOPPING - 1,
    IS_ON = IS_OFF - 1,
    IS_ANY = IS_ON | IS_OFF,
};

/* The values of `b` and `c` in a step. */
enum arguments {
    PLAIN,
    PEER,
    RECORD,
    LAG_RECORD,
    BOOT_CIB,
    HEAL_CIB,
    READ_CIB,
    DELAYED,
    JOINERS,
    REPLACEMENT,
    FOREIGN_STATE,
    CLONE_STATE
};

static const struct {
    const char *name;
    event_fn *apply;
    unsigned condition; /* 0: the event has no host */
    enum arguments arguments;
    unsigned option;
    bool fault;
    const char *text;
} events[N_EVENTS] = {
    [WRITE] = {"write", on_write, IS_ACTIVE, PLAIN, 0, false, "commits the write"},
    [REPLICATE] = {"replicate", on_replicate, IS_BACKUP | IS_DEAD, PLAIN, 0, false,
                   "applies one transaction"},
    [ATTACH] = {"attach", on_attach, IS_BACKUP, PEER, 0, false,
                "connects and empties its database"},
    [LOAD] = {"load", on_load, IS_BACKUP, PLAIN, 0, false, "loads the database"},
    [CONFIRM] = {"confirm", on_confirm, IS_BACKUP, PLAIN, 0, false, "reports its token"},
    [NOTICE] = {"notice", on_notice, IS_ACTIVE, PEER, 0, false,
                "notices that the session has ended"},
    [DUTY] = {"duty", on_duty, IS_ACTIVE, LAG_RECORD, 0, false, "does its next duty"},
    [RECEIVE] = {"receive", on_receive, IS_RUNNING | IS_STOPPING, READ_CIB, 0, false,
                 "receives the records of the others"},
    [REWRITE] = {"rewrite", on_rewrite, IS_ACTIVE, PLAIN, 0, false,
                 "replaces the CIB's older record"},
    [SYNC] = {"sync", on_sync, IS_ON, PLAIN, 0, false, "syncs its database to disk"},
    [POWER_OFF] = {"power-off", on_power_off, IS_ON, PLAIN, 0, true, "loses power"},
    [BLACKOUT] = {"blackout", on_blackout, 0, PLAIN, 0, true, "all hosts lose power"},
    [BOOT] = {"boot", on_boot, IS_OFF, BOOT_CIB, 0, false, "boots"},
    [CRASH] = {"crash", on_crash, IS_RUNNING, PLAIN, 0, true,
               "loses its server, agent or session"},
    [CUT] = {"cut", on_cut, IS_ANY, PLAIN, PARTITIONS, true, "is isolated"},
    [HEAL] = {"heal", on_heal, 0, HEAL_CIB, PARTITIONS, false, "the partition ends"},
    [BEGIN] = {"begin", on_begin, IS_BACKUP, DELAYED, 0, false,
               "is chosen and judges itself promotable"},
    [ATTEMPT] = {"attempt", on_attempt, IS_JUDGED, RECORD, 0, false,
                 "records its attempt"},
    [MARK] = {"mark", on_mark, IS_ATTEMPTED, PLAIN, 0, false, "writes the marker"},
    [OPEN] = {"open", on_open, IS_MARKED, LAG_RECORD, 0, false, "opens its generation"},
    [LISTEN] = {"listen", on_listen, IS_OPENED, PLAIN, 0, false, "accepts clients"},
    [DEMOTE] = {"demote", on_demote, IS_ACTIVE, PLAIN, 0, true, "is demoted"},
    [STOP] = {"stop", on_stop, IS_BACKUP, PLAIN, STOPS, true, "begins a clean stop"},
    [EXIT] = {"exit", on_exit_daemon, IS_STOPPING, PLAIN, STOPS, false,
              "completes its clean stop"},
    [START] = {"start", on_start, IS_STOPPED, PLAIN, STOPS, false, "starts the resource"},
    [NEW_DISK] = {"new-disk", on_new_disk, IS_OFF, PLAIN, DISKS, true,
                  "gets an empty disk and a new voter ID"},
    [NEW_ID] = {"new-id", on_new_id, IS_OFF | IS_STOPPED, PLAIN, DISKS, true,
                "loses its voter ID"},
    [REMOVE] = {"remove", on_remove, IS_OFF, PLAIN, REMOVALS, true,
                "is removed from the cluster"},
    [PUSH] = {"push", on_push, 0, PLAIN, OLD_STATE, true,
              "the CIB gets the record of another cluster"},
    [REVERT] = {"revert", on_revert, IS_RUNNING, PLAIN, OLD_STATE, true,
                "is reverted to a snapshot after a clean stop of all hosts"},
    [AWAIT] = {"await", on_await, IS_ACTIVE, JOINERS, SYNCHRONOUS, false,
               "sets the awaited set of its gate"},
    [ACKNOWLEDGE] = {"acknowledge", on_acknowledge, IS_ACTIVE, PLAIN, SYNCHRONOUS, false,
                     "lets a client see the write"},
    [STALL] = {"stall", on_stall, IS_ACTIVE, PEER, SYNCHRONOUS, true,
               "finds that the replica holds clients up"},
    [GATE_RESTART] = {"new-gate", on_gate_restart, IS_ACTIVE, PLAIN, SYNCHRONOUS, true,
                      "restarts its gate"},
    [DAEMON_RESTART] = {"new-daemon", on_daemon_restart, IS_ACTIVE, PLAIN, SYNCHRONOUS,
                        true, "restarts its daemon, which adopts the gate"},
    [LATE_SWAP] = {"late-swap", on_late_swap, IS_ON, PLAIN, SLOW_CIB, false,
                   "has its swap processed after the timeout"},
    [KILL] = {"kill", on_kill, IS_BACKUP, PLAIN, DAEMONS, true, "loses its daemon"},
    [REVIVE] = {"revive", on_revive, IS_DEAD, REPLACEMENT, DAEMONS, false,
                "has a daemon again"},
    [HEAR] = {"hear", on_hear, IS_BACKUP, PEER, DAEMONS, false,
              "reports a removal that it has not saved"},
    [SHUT_OUT] = {"shut-out", on_shut_out, IS_ON, PLAIN, DAEMONS | FENCING | PARTITIONS,
                  false, "is fenced, and keeps its power"},
    [ACCEPT_LOSS] = {"accept-loss", on_accept_loss, IS_BACKUP, RECORD, CHOICES, true,
                     "is chosen by an administrator"},
    [REINIT] = {"reinit", on_reinit, IS_BACKUP, PEER, CHOICES, false,
                "discards its databases to replicate"},
    [FOREIGN_DISK] = {"foreign", on_foreign_disk, IS_OFF, FOREIGN_STATE, FOREIGN, true,
                      "boots from the disk of another cluster"},
    [CLONE] = {"clone", on_clone, IS_OFF, CLONE_STATE, CLONES, true,
               "boots after its disk has run in a test cluster"},
    [SWITCH_VERSION] = {"switch", on_switch_version, IS_OFF | IS_STOPPED, PLAIN, MIXED,
                        true, "changes to or from 1.3.0"},
    [SILENCE] = {"silence", on_silence, 0, PLAIN, SILENCES, true,
                 "Corosync stops delivering"},
    [LEAVE_OUT] = {"leave-out", on_leave_out, IS_ACTIVE, PLAIN, SILENCES, true,
                   "is left out of a new ring, and does not notice"},
    [DELIVER] = {"deliver", on_deliver, 0, PLAIN, SILENCES, false,
                 "Corosync delivers again"},
    [HEED] = {"heed", on_heed, IS_BACKUP, PLAIN, SILENCES | SYNCHRONOUS, false,
              "stores the revision that its source has announced"},
};

/* Scenes and traces name a duty by its kind. */
static const struct {
    const char *name;
    bool has_host;
} duties[N_DUTIES] = {
    [DUTY_NONE] = {"duty", false},
    [DUTY_TOKEN] = {"token", true},
    [DUTY_JOIN] = {"join", true},
    [DUTY_LEAVE] = {"leave", true},
    [DUTY_LAG] = {"lag", true},
    [DUTY_SETTLE] = {"settle", false},
    [DUTY_ADMIT] = {"admit", true},
    [DUTY_DISMISS] = {"dismiss", true},
    [DUTY_FORMAT_2] = {"format-2", false},
};

/*
 * Steps.
 */

static unsigned count_b(const struct config *config, enum arguments arguments)
{
    if (arguments == FOREIGN_STATE || arguments == CLONE_STATE) {
        return 2;
    }
    if (arguments == READ_CIB || arguments == DELAYED) {
        return config->options & SLOW_CIB ? 2 : 1;
    }
    return arguments == PEER                                  ? config->n
           : arguments == LAG_RECORD && config->options & LAG ? 2
                                                              : 1;
}

static unsigned count_c(const struct config *config, enum arguments arguments)
{
    if (arguments == READ_CIB) {
        return 1;
    }
    if (arguments == FOREIGN_STATE || arguments == CLONE_STATE) {
        return 2;
    }
    if (arguments == RECORD || arguments == LAG_RECORD) {
        return config->options & SLOW_CIB ? 4 : 3;
    }
    return arguments == PLAIN || arguments == PEER                                     ? 1
           : arguments == HEAL_CIB || arguments == JOINERS || arguments == REPLACEMENT ? 2
           : arguments == DELAYED ? 1U << config->n
                                  : 3;
}

static size_t list_steps(const struct config *config, struct step *steps)
{
    size_t n = 0;

    for (unsigned e = 0; e < N_EVENTS; e++) {
        const unsigned n_a = events[e].condition ? config->n : 1;
        const unsigned n_b = count_b(config, events[e].arguments);
        const unsigned n_c = count_c(config, events[e].arguments);

        for (unsigned i = 0;
             i < n_a * n_b * n_c && !(events[e].option & ~config->options); i++) {
            steps[n++] = (struct step){(uint8_t)e, (uint8_t)(i / n_c / n_b),
                                       (uint8_t)(i / n_c % n_b), (uint8_t)(i % n_c)};
        }
    }
    return n;
}

size_t world_steps(const struct config *config, const struct step **steps)
{
    static struct step all[1024];
    static struct config listed;
    static size_t n;

    if (config->n != listed.n || config->options != listed.options) {
        listed = *config;
        n = list_steps(config, all);
    }
    *steps = all;
    return n;
}

static bool times_out(struct step step)
{
    const enum arguments arguments = events[step.event].arguments;

    return (arguments == RECORD || arguments == LAG_RECORD) && step.c == CIB_TIMES_OUT;
}

bool world_step_is_fault(struct step step)
{
    if (times_out(step) || step.event == REVIVE) {
        return false;
    }
    return events[step.event].fault ||
           (step.c && step.event != BEGIN && step.event != HEAL && step.event != AWAIT);
}

static unsigned condition_of(const struct host *host)
{
    return !host->on                  ? IS_OFF
           : host->daemon == STOPPING ? IS_STOPPING
           : host->daemon == STOPPED  ? IS_STOPPED
           : host->daemon == DEAD     ? IS_DEAD
                                      : 1U << host->role;
}

bool world_step(const struct config *config, const struct world *world, struct step step,
                struct world *next)
{
    const unsigned condition = events[step.event].condition;

    if (condition && !(condition & condition_of(&world->host[step.a]))) {
        return false;
    }
    *next = *world;
    if ((config->faults && world_step_is_fault(step) &&
         next->faults++ == config->faults) ||
        !events[step.event].apply(config, next, step)) {
        return false;
    }
    update_hosts(config, next);
    update_gaps(config, world, next);
    update_protection(config, next);
    update_gates(config, next);
    return true;
}

/*
 * Initial states.
 */

static void start_serving(struct world *world, uint8_t n, enum start start)
{
    const bool format_1 = start == SERVING_FORMAT_1;
    struct small_record record = {.generation = 1, .counter = 1, .active = 1};
    struct database database = {.marker = 1};

    for (uint8_t h = 0; h < n; h++) {
        struct host *host = &world->host[h];

        record.revision = h;
        record.in_sync |= bit(h);
        record.voters |= format_1 ? 0 : bit(h);
        record.voter_id[h] = format_1 ? 0 : host->id;
        record.in_sync_entry[h] = database.token[h] = world->host[0].session[h] = h;
        host->attachment = host->confirmed = h;
        host->source = host->loaded = h > 0;
        host->standing = OVNHA_STANDING_CURRENT;
    }
    if (!format_1 && start != SERVING_1_3) {
        record.history.id = record.generation;
        record.history.origin = OVNHA_ORIGIN_FIRST_START;
    }
    world->cib[0] = protocol_intern(&record);
    for (unsigned h = 0; h < n; h++) {
        world->host[h].memory = world->host[h].disk = database;
        world->host[h].file = world->cib[0];
    }
    world->host[0].role = ACTIVE;
}

void world_start(const struct config *config, enum start start, struct world *world)
{
    memset(world, 0, sizeof *world);
    for (unsigned h = 0; h < config->n; h++) {
        world->host[h].on = world->host[h].id = 1;
        world->host[h].is_1_3 = start == SERVING_1_3;
    }
    if (start == POPULATED) {
        world->written = world->protected_ = world->in_memory = 1;
        world->host[0].memory.write = world->host[0].disk.write = 1;
    } else if (start != EMPTY) {
        start_serving(world, (uint8_t)(config->n - (start == SERVING_NEW_HOST)), start);
    }
    update_hosts(config, world);
    update_protection(config, world);
    if (config->options & SYNCHRONOUS && world->host[0].role == ACTIVE) {
        (void)on_await(config, world, (struct step){.event = AWAIT});
    }
}

/*
 * Scenes.  A step is written as its name, its hosts, "~" if its `b` is 1 and no host,
 * and its `c` unless that is 0.
 */

#define STEP_TEXT_SIZE 32

static void format_step(const struct config *config, const struct world *world,
                        struct step step, char text[STEP_TEXT_SIZE])
{
    const char *name = events[step.event].name;
    char a[] = {' ', (char)('A' + step.a), '\0'}, b[] = {' ', (char)('A' + step.b), '\0'};
    char c[8] = "";
    bool has_b = events[step.event].arguments == PEER;
    const bool lags = !has_b && step.b;

    if (step.event == DUTY) {
        const struct duty duty = next_duty(config, world, step);

        name = duties[duty.kind].name;
        has_b = duties[duty.kind].has_host;
        b[1] = (char)('A' + duty.host);
    }
    if (step.c) {
        snprintf(c, sizeof c, " %u", step.c);
    }
    snprintf(text, STEP_TEXT_SIZE, "%s%s%s%s%s", name,
             events[step.event].condition ? a : "", has_b ? b : "", lags ? " ~" : "", c);
}

static bool play_step(const struct config *config, const char *wanted, size_t length,
                      struct world *world)
{
    const struct step *steps;
    const size_t n = world_steps(config, &steps);
    char text[STEP_TEXT_SIZE];
    struct world next;

    for (size_t i = 0; i < n; i++) {
        if (world_step(config, world, steps[i], &next)) {
            format_step(config, world, steps[i], text);
            if (strlen(text) == length && strncmp(text, wanted, length) == 0) {
                *world = next;
                return true;
            }
        }
    }
    return false;
}

const char *world_play(const struct config *config, const char *scene,
                       struct world *world)
{
    struct config unlimited = *config;

    unlimited.faults = 0;
    while (*scene) {
        const size_t length = strcspn(scene, ",");

        if (!play_step(&unlimited, scene, length, world)) {
            return scene;
        }
        scene += length + strspn(scene + length, ", ");
    }
    return NULL;
}

/*
 * Traces.
 */

static const char *describe_disturbance(struct step step)
{
    if (!step.c) {
        return "";
    }
    if (times_out(step)) {
        return " and continues after the CIB has timed out";
    }
    if (step.event == BOOT) {
        return step.c == 1 ? " and brings its old CIB" : " and finds no CIB";
    }
    if (step.event == FOREIGN_DISK || step.event == CLONE) {
        return ", whose CIB wins";
    }
    if (step.event == HEAL) {
        return ", and the isolated side's CIB wins";
    }
    if (step.event == AWAIT) {
        return " without the replicas that are joining";
    }
    if (step.event == REVIVE) {
        return ", which replaces the previous one";
    }
    if (step.event == BEGIN) {
        return " while reports are delayed";
    }
    return step.c == LOSES_POWER ? " and loses power before the CIB is written"
                                 : " and is interrupted before the CIB is written";
}

void world_print_step(const struct config *config, const struct world *world,
                      struct step step)
{
    char text[STEP_TEXT_SIZE];

    format_step(config, world, step, text);
    printf("%-16s", text);
    if (events[step.event].condition) {
        printf("%c ", 'A' + step.a);
    }
    printf("%s%s", events[step.event].text, describe_disturbance(step));
}

static void print_hosts(const char *title, unsigned set, const char *kind,
                        const uint8_t *values)
{
    printf("%s", set ? title : "");
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(set, h)) {
            printf(" %c", 'A' + h);
        }
        if (values[h]) {
            printf(":%s%u",
                   values[h] & LAGS_BY_TOKEN        ? "~t"
                   : values[h] & LAGS_BY_GENERATION ? "^g"
                                                    : kind,
                   values[h] & ID_MAX);
        }
    }
}

static void print_history(const struct small_history *history)
{
    if (history->id) {
        printf(" history g%u", history->id);
    }
    for (unsigned id = 1; id <= ID_MAX; id++) {
        if (has(history->superseded, id)) {
            printf(">g%u", id);
        }
    }
}

/* "g2(3).1" is generation 2 with counter 3, in revision 1. */
static void print_record(record_id id)
{
    const struct small_record *record = protocol_record(id);

    if (!id) {
        printf("none");
        return;
    }
    printf("g%u(%u).%u", record->generation, record->counter, record->revision);
    print_history(&record->history);
    print_hosts(" in sync", record->in_sync, "t", record->in_sync_entry);
    print_hosts(" leaving", record->leaving, "t", record->leaving_entry);
    print_hosts(" voters", record->voters, "", record->voter_id);
    print_hosts(" before", record->before, "", record->before_id);
    if (record->attempt) {
        printf(" attempt g%u(%u) by %c", record->attempt, record->attempt_counter,
               'A' + record->attempt_host - 1);
    }
}

static void print_database(const char *title, const struct database *database, unsigned h)
{
    printf(" %s{%sg%u<g%u t%u line %u}", title, database->write ? "w " : "",
           database->marker, database->parent, database->token[h], database->line);
}

static void print_host(const struct host *host, unsigned h)
{
    static const char *const roles[] = {"backup", "judged", "attempted",
                                        "marked", "opened", "ACTIVE"};
    static const char *const daemons[] = {"", " stopping", " stopped", " dead"};

    printf("#      %c:%u %s%s %s%s", 'A' + h, host->id,
           host->on ? roles[host->role] : "off", daemons[host->daemon],
           ovnha_standing_name(host->standing), host->unclean ? " peer-unclean" : "");
    printf("%s", host->is_1_3 ? " 1.3.0" : "");
    print_database("memory", &host->memory, h);
    print_database("disk", &host->disk, h);
    if (host->source) {
        printf(" replicates from %c as t%u", 'A' + host->source - 1, host->attachment);
    }
    print_hosts(" awaits", host->gate.awaited, "", (uint8_t[HOSTS_MAX]){0});
    printf(" file: ");
    print_record(host->file);
    putchar('\n');
}

void world_print(const struct config *config, const struct world *world)
{
    printf("#      CIB: ");
    print_record(world->cib[0]);
    if (world->isolated) {
        printf(" | on %c: ", 'A' + world->isolated - 1);
        print_record(world->cib[1]);
    }
    printf("%s\n", world->protected_ ? "; the write is protected"
                   : world->written  ? "; the write is committed"
                                     : "");
    for (unsigned h = 0; h < config->n; h++) {
        print_host(&world->host[h], h);
    }
}
