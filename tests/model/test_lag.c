/* SPDX-License-Identifier: Apache-2.0 */
/* The lag rule, in every order of writes, reloads, restarts and seconds.
 *
 * The world has an active with two databases, one replica, and a clock that ticks once
 * per beat.  The lag measurement, the active's duties and the replica's verdict are the
 * shipped functions of libovnha/protocol/.  The active can be lost at any moment, so
 * these must hold in every reachable state:
 *
 *   - a promotable replica has no half-reloaded or outdated database;
 *   - it lacks no acknowledged write older than max_lag plus one tick;
 *   - a replica that the record names, with whole databases, is promotable unless it has
 *     withdrawn.
 *
 * With a strictly synchronous Northbound (the first database), the second property holds
 * for that database alone, and two more are added:
 *
 *   - no lag of Southbound removes the replica from the record;
 *   - its score is lowered if it lacks an older write to Southbound.
 *
 * Each mutation removes one rule and must be caught.  test_model.c explores how such
 * records fare with partitions and power loss. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/promotion.h"

#define DBS             2
#define MAX_LAG         2 /* ticks */
#define BOUND           (MAX_LAG + 1)
#define WRITES_MAX      1
#define FAULTS_MAX      2
#define ATTACHMENTS_MAX 3
#define STATES_MAX      500000
#define SLOTS           (1U << 20U)
#define OLD_TOKEN       1 /* of an attachment before the first state */
#define FIRST_TOKEN     2
#define N(array)        (sizeof(array) / sizeof((array)[0]))

enum entry { OUT, CURRENT, LAGS_BY_TOKEN, LAGS_BY_GENERATION };
enum session { NO_SESSION, CONFIRMED_SESSION, RESET, NEW_SESSION };

struct contents {
    uint8_t stamp, generation, parent, token; /* all 0: empty */
};

struct database {
    struct contents active, replica;
    uint8_t dead;     /* the active's server */
    uint8_t session;  /* enum session */
    uint8_t outdated; /* the replica's file is from before its confirmation */
    uint8_t write;    /* the stamp of the client's write; 0: none */
    uint8_t age;      /* of that write, in ticks in which the server ran */
    uint8_t ms, held, mark, marked, seen, paused, complete; /* struct ovnha_lag */
};

struct world {
    struct database db[DBS];
    uint8_t generation, entry, entry_id;
    uint8_t stalled; /* the active's daemon */
    uint8_t attachment, last_attachment, confirmed;
    uint8_t counted; /* by the replica: the last reported lag, and its beats since */
    uint8_t withdrawn;
    uint8_t writes, faults;
};

enum mutation {
    NONE,
    NO_LIMIT,
    EMPTY_IS_WHOLE,
    FIRST_DATABASE_ONLY,
    ANY_TOKEN,
    NO_LATER_TOKEN,
    NO_WITHDRAWAL,
    COUNT_FROM_ZERO,
    RESTART_FORGETS,
    JOIN_ENDED,
    CARRY_AFTER_FAILOVER,
    SOUTHBOUND_BARS,
    SOUTHBOUND_IS_IGNORED,
    REBUILT_WITHOUT_GATE,
};

static enum mutation mutation;
static bool is_strict; /* Northbound is synchronous */

/*
 * The shipped rules.
 */

static void name(char *text, char prefix, unsigned id)
{
    text[0] = prefix;
    text[1] = (char)('0' + id);
    text[id ? 2 : 0] = '\0';
}

static void expand_record(const struct world *w, struct ovnha_repl_state *record)
{
    static struct ovnha_repl_state parent = {.in_sync = {1, {{.node = "B"}}}};
    char *token = parent.in_sync.member[0].attachment;

    name(record->generation.uuid, 'g', w->generation);
    record->generation.counter = w->generation;
    record->revision = record->in_sync.n = 0;
    strcpy(record->active, "A");
    ovnha_repl_join(record, "A", "");
    name(token, 't', w->entry == LAGS_BY_GENERATION ? 0 : w->entry_id);
    name(parent.generation.uuid, 'g', w->entry_id);
    if (w->entry == CURRENT) {
        ovnha_repl_join(record, "B", token);
    } else if (w->entry != OUT) {
        ovnha_repl_carry(record, &parent, "B");
    }
}

static void expand_marks(const struct world *w, size_t i, struct ovnha_copy_marks *marks)
{
    struct contents seen = w->db[i].replica;

    if ((mutation == EMPTY_IS_WHOLE && !seen.stamp) || mutation == FIRST_DATABASE_ONLY) {
        seen = w->db[0].replica;
    }
    if ((mutation == ANY_TOKEN && seen.token) && w->entry == LAGS_BY_TOKEN) {
        seen.token = w->entry_id;
    }
    name(marks->generation, 'g', seen.generation);
    name(marks->parent, 'g', seen.parent);
    name(marks->attachment, 't', seen.token);
}

static bool is_promotable(const struct world *w)
{
    static struct ovnha_promotion_facts facts = {.self = "B",
                                                 .quorate = OVNHA_YES,
                                                 .n_reports = 1,
                                                 .n_dbs = DBS,
                                                 .report = {{.id = ""}}};
    static struct ovnha_repl_state full;
    struct ovnha_promotion_facts *copy = &facts;
    struct ovnha_candidacy_verdict verdict;
    char id[OVNHA_UUID_SIZE];

    expand_record(w, &full);
    facts.report[0].record = &full;
    strcpy(copy->report[0].node, "B");
    copy->standing = OVNHA_STANDING_CURRENT;
    copy->marks_known = true;
    name(copy->withdrawn, 't', 0);
    if (w->withdrawn) {
        snprintf(copy->withdrawn, sizeof copy->withdrawn, "%s",
                 ovnha_members_find(&full.in_sync, "B")->attachment);
    }
    facts.attachments.n = 0;
    for (unsigned t = OLD_TOKEN; t <= w->last_attachment && mutation != NO_LATER_TOKEN;
         t++) {
        name(id, 't', t);
        ovnha_attachments_add(&facts.attachments, id);
    }
    for (size_t i = 0; i < DBS; i++) {
        expand_marks(w, i, &copy->marks[i]);
    }
    ovnha_promotion_decide(&facts, &verdict);
    return verdict.candidacy == OVNHA_MAY;
}

static enum ovnha_lag_effect effect_of(size_t i)
{
    const enum ovnha_lag_effect effect = ovnha_lag_effect(
        i == 0 ? "nb" : "sb", is_strict && i == 0,
        (is_strict && mutation != SOUTHBOUND_BARS) || mutation == REBUILT_WITHOUT_GATE);

    return mutation == SOUTHBOUND_IS_IGNORED ? OVNHA_LAG_HARMLESS : effect;
}

static unsigned lag_with(const struct world *w, enum ovnha_lag_effect effect)
{
    unsigned ms = 0;

    for (size_t i = 0; i < DBS; i++) {
        ms = w->db[i].ms > ms && effect_of(i) == effect ? w->db[i].ms : ms;
    }
    return ms;
}

static unsigned largest_lag(const struct world *w)
{
    return lag_with(w, OVNHA_LAG_BARS);
}

static bool is_attached(const struct world *w)
{
    return w->entry == CURRENT && w->entry_id == w->attachment;
}

static enum ovnha_duty_kind next_duty(const struct world *w)
{
    static struct ovnha_partner partner = {
        .node = "B", .present = true, .may_be_awaited = true};
    static struct ovnha_duty_facts facts = {.self = "A",
                                            .serving = true,
                                            .quorate = OVNHA_YES,
                                            .n_partners = 1,
                                            .partner = {&partner}};
    const bool has_token = w->db[0].active.token == w->attachment;

    if (w->stalled || w->db[0].dead || w->db[1].dead) {
        return OVNHA_DUTY_NOTHING;
    }
    if (mutation == JOIN_ENDED && w->entry == LAGS_BY_TOKEN && w->confirmed) {
        return OVNHA_DUTY_JOIN;
    }
    expand_record(w, &facts.record);
    facts.synchronous = facts.strict = is_strict;
    facts.coverage[0] = OVNHA_GATE_COVERED;
    partner.kept.generation = facts.record.generation;
    name(partner.attachment, 't', w->attachment);
    name(partner.token, 't', has_token ? w->attachment : 0);
    name(partner.confirmed, 't', w->confirmed ? w->attachment : 0);
    partner.late = is_attached(w) && largest_lag(w) >= MAX_LAG;
    partner.within_lag = largest_lag(w) < MAX_LAG || mutation == NO_LIMIT;
    return ovnha_next_duty(&facts).kind;
}

static struct ovnha_lag load_lag(const struct database *db)
{
    return (struct ovnha_lag){.ms = db->ms,
                              .held = db->held,
                              .mark = db->mark,
                              .marked = db->marked,
                              .seen = db->seen,
                              .paused = db->paused,
                              .complete = db->complete};
}

static void store_lag(struct database *db, const struct ovnha_lag *lag)
{
    db->ms = (uint8_t)(lag->ms < BOUND ? lag->ms : BOUND);
    db->held = (uint8_t)lag->held;
    db->mark = (uint8_t)lag->mark;
    db->marked = (uint8_t)lag->marked;
    db->seen = (uint8_t)lag->seen;
    db->paused = lag->paused;
    db->complete = lag->paused && lag->complete;
}

static void begin_lag(struct database *db, unsigned stamp)
{
    struct ovnha_lag lag;

    ovnha_lag_begin(&lag, stamp);
    store_lag(db, &lag);
}

/*
 * Events.  Each returns whether it is possible; `i` is a database.  Faults hit the second
 * database only; clients write to either.
 */

static bool fault(struct world *w)
{
    return w->faults++ < FAULTS_MAX;
}

static bool write_row(struct world *w, size_t i)
{
    w->db[i].write = ++w->db[i].active.stamp;
    if (is_strict && i == 0) {
        w->db[i].write = 0; /* it is acknowledged only once the replica has it */
    }
    return !w->db[i].dead && w->writes++ < WRITES_MAX;
}

static bool replicate(struct world *w, size_t i)
{
    struct database *db = &w->db[i];

    if (db->session == NO_SESSION) {
        return false;
    }
    db->replica = db->active;
    db->outdated = 0;
    db->session = db->session == RESET ? NEW_SESSION : db->session;
    return true;
}

static bool reset(struct world *w, size_t i)
{
    struct database *db = &w->db[i];

    if (db->session != NO_SESSION || db->dead) {
        return false;
    }
    db->session = RESET;
    db->replica = (struct contents){0};
    return true;
}

static bool disconnect(struct world *w, size_t i)
{
    const bool had_session = w->db[i].session != NO_SESSION;

    w->db[i].session = NO_SESSION;
    return i == 1 && had_session && fault(w);
}

/* A power loss takes a reload away again. */
static bool revert(struct world *w, size_t i)
{
    w->db[i].replica = (struct contents){1, 1, 0, OLD_TOKEN};
    w->db[i].outdated = 1;
    return i == 1 && w->db[i].session == NO_SESSION && w->entry == LAGS_BY_TOKEN &&
           fault(w);
}

static bool kill_server(struct world *w, size_t i)
{
    struct ovnha_lag lag = load_lag(&w->db[i]);
    const bool possible = i == 1 && !w->db[i].dead && !w->stalled && fault(w);

    ovnha_lag_pause(&lag, w->db[i].active.stamp);
    store_lag(&w->db[i], &lag);
    w->db[i].dead = 1;
    w->db[i].session = NO_SESSION;
    return possible;
}

static bool restart(struct world *w, size_t i)
{
    if (!w->db[i].dead || w->stalled) {
        return false;
    }
    for (struct database *db = w->db; db < w->db + DBS; db++) {
        struct ovnha_lag lag = load_lag(db);

        db->active.parent = w->generation;
        db->active.generation = (uint8_t)(w->generation + 1);
        lag.complete = lag.complete || mutation == RESTART_FORGETS;
        ovnha_lag_resume(&lag, ++db->active.stamp);
        store_lag(db, &lag);
        db->dead = 0;
    }
    w->generation++;
    w->entry = w->entry == CURRENT ? LAGS_BY_TOKEN : w->entry;
    return true;
}

/* A replica whose session stalls unnoticed depends on the active's daemon. */
static bool stall(struct world *w, size_t i)
{
    const bool possible = i == 0 && !w->stalled && !is_attached(w) && fault(w);

    w->stalled = 1;
    return possible;
}

static bool end_attachment(struct world *w, size_t i)
{
    const bool has_ended = w->db[i].session != CONFIRMED_SESSION ||
                           (w->entry != CURRENT && w->entry_id == w->attachment);

    w->attachment = w->confirmed = 0;
    return has_ended;
}

static bool attach(struct world *w, size_t i)
{
    const bool possible = i == 0 && !w->attachment &&
                          w->last_attachment < ATTACHMENTS_MAX &&
                          w->db[0].session != NO_SESSION && w->db[0].session != RESET &&
                          w->db[1].session != NO_SESSION && w->db[1].session != RESET;

    w->attachment = ++w->last_attachment;
    return possible;
}

static bool confirm(struct world *w, size_t i)
{
    w->confirmed = 1;
    return i == 0 && w->attachment && w->db[0].replica.token == w->attachment &&
           w->db[1].replica.token == w->attachment;
}

/* A replica that leaves or joins anew ends what is explored here. */
static bool do_duty(struct world *w, size_t i)
{
    const enum ovnha_duty_kind kind = i == 0 ? next_duty(w) : OVNHA_DUTY_NOTHING;
    const bool is_same = w->entry == LAGS_BY_TOKEN && w->entry_id == w->attachment;

    if (kind == OVNHA_DUTY_WRITE_TOKEN) {
        for (struct database *db = w->db; db < w->db + DBS; db++) {
            db->active.token = w->attachment;
            db->active.stamp++;
        }
    } else if (kind == OVNHA_DUTY_LAG) {
        w->entry = LAGS_BY_TOKEN;
    } else if (kind == OVNHA_DUTY_JOIN && is_same) {
        w->entry = CURRENT;
    } else if (kind == OVNHA_DUTY_JOIN || kind == OVNHA_DUTY_LEAVE) {
        w->entry = OUT;
    }
    return kind != OVNHA_DUTY_NOTHING;
}

static void measure(struct database *db)
{
    const struct ovnha_lag_sample sample = {db->active.stamp,
                                            db->session == CONFIRMED_SESSION,
                                            db->active.stamp, db->replica.stamp};
    struct ovnha_lag lag = load_lag(db);

    ovnha_lag_step(&lag, &sample, 1);
    store_lag(db, &lag);
}

/* A daemon that runs does its duty within a tick, and a restart takes less than one. */
static bool tick(struct world *w, size_t i)
{
    const bool is_due = !w->stalled && (w->db[0].dead || w->db[1].dead);

    if (i != 0 || is_due || next_duty(w) == OVNHA_DUTY_LEAVE) {
        return false;
    }
    for (struct database *db = w->db; db < w->db + DBS; db++) {
        db->age += db->write && !db->dead && db->age <= BOUND;
        if (!w->stalled) {
            measure(db);
        }
    }
    if (!w->stalled) {
        w->counted = mutation == COUNT_FROM_ZERO ? 0 : (uint8_t)largest_lag(w);
    } else if (w->counted < MAX_LAG && effect_of(1) == OVNHA_LAG_BARS) {
        w->counted++;
    }
    w->withdrawn = w->stalled && w->counted >= MAX_LAG && mutation != NO_WITHDRAWAL;
    return true;
}

static const struct {
    bool (*happen)(struct world *w, size_t i);
    const char *text;
} events[] = {
    {tick, "a second passes"},
    {write_row, "a client writes"},
    {replicate, "the replica catches up"},
    {reset, "the replica reconnects and empties its database"},
    {disconnect, "the session ends"},
    {revert, "the replica's file goes back to before its confirmation"},
    {kill_server, "the active's server dies"},
    {restart, "the active restarts in place"},
    {stall, "the active's daemon stalls"},
    {end_attachment, "the replica ends its attachment"},
    {attach, "the replica begins an attachment"},
    {confirm, "the replica reads its token back"},
    {do_duty, "the active does its next duty"},
};

/*
 * Properties and search.
 */

static const char *violation(const struct world *w)
{
    const bool promotable = is_promotable(w);
    bool whole = true, too_old = false;

    for (const struct database *db = w->db; db < w->db + DBS; db++) {
        whole = whole && db->replica.stamp && !db->outdated;
        too_old = too_old || (db->replica.stamp < db->write && db->age > BOUND);
    }
    if (is_strict && next_duty(w) == OVNHA_DUTY_LEAVE) {
        return "a replica with every Northbound write is removed";
    }
    if (is_strict && too_old && !w->stalled && lag_with(w, OVNHA_LAG_LOWERS) < MAX_LAG) {
        return "a replica with an outdated Southbound keeps its score";
    }
    too_old = too_old && !is_strict;
    if (promotable) {
        return !whole    ? "a half-reloaded or outdated replica is promotable"
               : too_old ? "a promotable replica lacks more than max_lag"
                         : NULL;
    }
    /* A third generation is not recognized by an entry for the first. */
    return whole && !w->withdrawn &&
                   !(w->entry == LAGS_BY_GENERATION && w->generation > 3)
               ? "a whole replica within max_lag is not promotable"
               : NULL;
}

static struct state {
    struct world world;
    uint8_t event, db;
    uint32_t parent;
} *states;
static uint32_t *slots, n_states;

static bool add_state(const struct state *state)
{
    const uint8_t *byte = (const uint8_t *)&state->world;
    uint32_t at = 2166136261U;

    for (size_t i = 0; i < sizeof state->world; i++) {
        at = (at ^ byte[i]) * 16777619U;
    }
    for (at = (at ^ at >> 15U) % SLOTS; slots[at]; at = (at + 1) % SLOTS) {
        if (memcmp(&states[slots[at] - 1].world, byte, sizeof state->world) == 0) {
            return false;
        }
    }
    if (n_states == STATES_MAX) {
        abort();
    }
    states[n_states++] = *state;
    slots[at] = n_states;
    return true;
}

static void print_trace(uint32_t at, const char *wrong)
{
    printf("# %s; the last event first:\n", wrong);
    for (; at > 0; at = states[at].parent) {
        printf("#   %s (database %d)\n", events[states[at].event].text, states[at].db);
    }
}

/* Clears what cannot matter any more, so that equivalent states are equal. */
static void normalize(struct world *w)
{
    for (struct database *db = w->db; db < w->db + DBS; db++) {
        if (db->replica.stamp >= db->write) {
            db->write = db->age = 0;
        }
        if (db->session != CONFIRMED_SESSION) {
            db->mark = db->marked = db->seen = 0;
            db->held = db->held == db->active.stamp ? db->held : 0;
        }
        if (w->stalled) {
            begin_lag(db, 0);
        }
    }
}

/* Every reachable state; returns whether the properties hold. */
static bool explore(const struct world *first)
{
    memset(slots, 0, SLOTS * sizeof *slots);
    n_states = 0;
    (void)add_state(&(struct state){.world = *first});
    for (uint32_t at = 0; at < n_states; at++) {
        const char *wrong = violation(&states[at].world);

        if (wrong) {
            print_trace(at, wrong);
            return false;
        }
        for (size_t e = 0; e < N(events) * DBS && !states[at].world.withdrawn; e++) {
            struct state next = {states[at].world, (uint8_t)(e / DBS), e % DBS, at};

            if (events[next.event].happen(&next.world, next.db) &&
                next.world.entry != OUT) {
                normalize(&next.world);
                (void)add_state(&next);
            }
        }
    }
    return true;
}

/* CURRENT: in sync.  Otherwise a switchover has just opened generation 2. */
static struct world first_world(enum entry entry)
{
    struct world w = {.generation = 1, .entry = entry, .entry_id = FIRST_TOKEN};

    w.last_attachment = FIRST_TOKEN;
    for (struct database *db = w.db; db < w.db + DBS; db++) {
        db->active = db->replica = (struct contents){2, 1, 0, FIRST_TOKEN};
        if (entry == CURRENT) {
            db->session = CONFIRMED_SESSION;
        } else {
            db->active = (struct contents){4, 2, 1, FIRST_TOKEN};
        }
        begin_lag(db, db->active.stamp);
    }
    if (entry == CURRENT) {
        w.attachment = FIRST_TOKEN;
        w.confirmed = 1;
    } else {
        w.generation = 2;
        w.entry_id = entry == LAGS_BY_GENERATION ? 1 : FIRST_TOKEN;
    }
    /* The new active got a write that the replica, just within max_lag, did not. */
    if (mutation == CARRY_AFTER_FAILOVER) {
        w.db[0].write = 3;
        w.db[0].age = MAX_LAG;
    }
    return w;
}

static const struct {
    const char *name;
    enum entry entry;
    enum mutation mutation;
    bool is_strict;
} tests[] = {
    {"holds: a replica in sync", CURRENT, NONE, false},
    {"holds: a replica after a switchover", LAGS_BY_TOKEN, NONE, false},
    {"holds: the former active after a switchover", LAGS_BY_GENERATION, NONE, false},
    {"caught: the active does not limit the lag", CURRENT, NO_LIMIT, false},
    {"caught: an emptied database counts as whole", LAGS_BY_TOKEN, EMPTY_IS_WHOLE, false},
    {"caught: one database stands for all", LAGS_BY_GENERATION, FIRST_DATABASE_ONLY,
     false},
    {"caught: an earlier token is accepted", CURRENT, ANY_TOKEN, false},
    {"caught: a later token is refused", CURRENT, NO_LATER_TOKEN, false},
    {"caught: the replica does not withdraw", CURRENT, NO_WITHDRAWAL, false},
    {"caught: the replica ignores the reported lag", CURRENT, COUNT_FROM_ZERO, false},
    {"caught: a restart forgets what the replica lacked", CURRENT, RESTART_FORGETS,
     false},
    {"caught: an ended attachment joins again", CURRENT, JOIN_ENDED, false},
    {"caught: a failover keeps the other replicas", LAGS_BY_TOKEN, CARRY_AFTER_FAILOVER,
     false},
    {"holds: a synchronous Northbound", CURRENT, NONE, true},
    {"caught: a lagging Southbound forbids a failover", CURRENT, SOUTHBOUND_BARS, true},
    {"caught: a lagging Southbound costs no score", CURRENT, SOUTHBOUND_IS_IGNORED, true},
    {"caught: Southbound may lag without a gate", CURRENT, REBUILT_WITHOUT_GATE, false},
};

int main(void)
{
    bool all_ok = true;

    states = calloc(STATES_MAX, sizeof *states);
    slots = calloc(SLOTS, sizeof *slots);
    if (!states || !slots) {
        abort();
    }
    printf("1..%zu\n", N(tests));
    for (size_t i = 0; i < N(tests); i++) {
        mutation = tests[i].mutation;
        is_strict = tests[i].is_strict;
        const struct world first = first_world(tests[i].entry);
        const bool ok = explore(&first) == (mutation == NONE);

        printf("%s %zu - %s (%u states)\n", ok ? "ok" : "not ok", i + 1, tests[i].name,
               n_states);
        fflush(stdout);
        all_ok = all_ok && ok;
    }
    free(states);
    free(slots);
    return all_ok ? EXIT_SUCCESS : EXIT_FAILURE;
}
