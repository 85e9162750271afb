/* SPDX-License-Identifier: Apache-2.0 */
/* Checks protocol/liveness against a Pacemaker whose records are rewritten, in every
 * reachable state of observer.h.  The daemon's own commit rule, duties and role decision
 * act on the evidence.
 *
 * OVNHA_TEST_ONLY       run only the rows whose name matches this pattern */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/role_decision.h"
#include "observer.h"

#define STATES_MAX (1U << 21U)
#define SLOTS      ((size_t)2 * STATES_MAX)
#define DUTIES_MAX 16

static const char split_brain[] = "the role is taken from a holder that serves";
static const char lost_write[] = "a removal is committed without a promotable replica";
static const char falsely_off[] = "a node that can act is judged to be off";
static const char forgotten[] = "a fenced node becomes unknown before it runs";
static const char unnoticed[] = "a fencing is never noticed";
static const char unhealed[] = "the replacement of a removed node never gets in sync";

#define ACTIVE PEER_IS_ACTIVE

static const struct row {
    const char *name;
    struct pair_config config;
    const char *violation; /* the expected one, which is the only one that is checked */
} rows[] = {
    {"a replica", {RESTARTS | REMOVALS, NO_MUTATION}, NULL},
    {"an active node", {ACTIVE | RESTARTS, NO_MUTATION}, NULL},
    {"an active node, and a third node", {ACTIVE | THIRD_NODE, NO_MUTATION}, NULL},
    {"a replica, deletions by hand", {PROMPT | DELETIONS | REMOVALS, NO_MUTATION}, NULL},
    {"an active node, deletions by hand",
     {ACTIVE | PROMPT | DELETIONS, NO_MUTATION},
     NULL},
    /* A shutdown followed by this deletion leaves the same entry as fencing does. */
    {"known limit: a deletion by hand while the observer is behind",
     {ACTIVE | DELETIONS, NO_MUTATION},
     split_brain},
    {"1.2.0: a missing history counts as fencing",
     {ACTIVE | PROMPT, NO_HISTORY_IS_OFF},
     split_brain},
    {"1.2.0: expected=down counts as off", {PROMPT, EXPECTED_DOWN_IS_OFF}, lost_write},
    {"1.2.0: a removal deletes the proof",
     {PROMPT | REMOVALS, ONLY_THE_CIB_COUNTS},
     unhealed},
    {"the knowledge ends with the daemon",
     {PROMPT | RESTARTS, KNOWLEDGE_IS_NOT_SAVED},
     forgotten},
    {"an earlier fencing counts",
     {ACTIVE | PROMPT | DELETIONS, EARLIER_FENCING_COUNTS},
     split_brain},
    {"a new entry is ignored", {ACTIVE | THIRD_NODE, NEW_ENTRY_IS_IGNORED}, split_brain},
};

/*
 * What the daemon does on each kind of evidence.  A is the observer, and B the peer.
 */

static struct consequences {
    bool takes_role;      /* from an unmanaged holder that is unreachable */
    bool commits_removal; /* of an absent replica from the in-sync set */
    bool heals[REPLACED + 1];
} consequences[OVNHA_N_EVIDENCES];

static void make_record(const char *active, const char *replica,
                        struct ovnha_repl_state *record)
{
    *record = (struct ovnha_repl_state){.revision = 0};
    ovnha_repl_attempt(record, active, "g1");
    ovnha_repl_open(record);
    ovnha_repl_join(record, replica, "t1");
    ovnha_voters_put(&record->voters, "A", "a");
    ovnha_voters_put(&record->voters, "B", "b");
}

static bool takes_role(enum ovnha_evidence evidence)
{
    static struct ovnha_repl_state record;
    static const struct ovnha_promotion_facts replication = {
        .self = "A",
        .quorate = OVNHA_YES,
        .n_reports = 1,
        .report = {{.node = "A", .id = "a", .record = &record}}};
    const struct ovnha_role_facts facts = {
        .now = 1,
        .record = &record,
        .replication = &replication,
        .holder = {.is_configured = true,
                   .was_heard = true,
                   .holds_role = true,
                   .says_unmanaged = true,
                   .answers = OVNHA_NO,
                   .is_off = ovnha_evidence_liveness(evidence) == OVNHA_LIVENESS_OFF},
        .node = {.condition = OVNHA_COPY_BACKUP, .assigned = OVNHA_ROLE_BACKUP}};
    struct ovnha_role_memory memory = {0};
    struct ovnha_role_decision decision;

    make_record("B", "A", &record);
    ovnha_role_decide(&facts, &memory, &decision);
    return decision.holder == OVNHA_HOLDER_GONE;
}

static struct ovnha_duty_facts *describe_site(const struct ovnha_partner *partner)
{
    static struct ovnha_duty_facts facts;

    facts = (struct ovnha_duty_facts){.self = "A",
                                      .id = "a",
                                      .serving = true,
                                      .quorate = OVNHA_YES,
                                      .n_partners = 1,
                                      .partner = {partner}};
    make_record("A", "B", &facts.record);
    return &facts;
}

/* A replica that is still in sync by its own record would be promoted without the writes
 * that follow. */
static bool commits_removal(enum ovnha_evidence evidence)
{
    static struct ovnha_partner peer = {.node = "B", .id = "b"};
    struct ovnha_duty_facts *facts = describe_site(&peer);

    peer.evidence = evidence;
    ovnha_repl_leave(&facts->record, "B");
    return ovnha_repl_is_committed(facts);
}

/* Whether the duties make a new node the only other voter, and get it in sync. */
static bool heals(enum ovnha_evidence evidence, enum placement placement)
{
    static struct ovnha_partner removed = {.node = "B", .id = "b", .removed = true};
    static struct ovnha_partner added = {.id = "c",
                                         .present = true,
                                         .evidence = OVNHA_EVIDENCE_HEARD,
                                         .attachment = "t2",
                                         .token = "t2",
                                         .confirmed = "t2"};
    struct ovnha_duty_facts *facts = describe_site(&added);
    struct ovnha_duty duty;

    ovnha_text_copy(added.node, sizeof added.node, placement == REMOVED ? "C" : "B");
    if (placement == REMOVED) {
        removed.evidence = evidence;
        facts->partner[facts->n_partners++] = &removed;
    }
    added.kept = facts->record;
    for (int i = 0; i < DUTIES_MAX; i++) {
        duty = ovnha_next_duty(facts);
        if (ovnha_duty_fulfil(facts, &duty, &added.kept)) {
            facts->record = added.kept;
        }
    }
    const struct ovnha_repl_state *record = &facts->record;

    return duty.kind == OVNHA_DUTY_NOTHING && record->before.n == 0 &&
           record->voters.n == 2 && ovnha_voters_find_id(&record->voters, "c") &&
           ovnha_members_find(&record->in_sync, added.node);
}

static void find_consequences(void)
{
    for (enum ovnha_evidence e = 0; e < OVNHA_N_EVIDENCES; e++) {
        consequences[e] = (struct consequences){
            .takes_role = takes_role(e),
            .commits_removal = commits_removal(e),
            .heals = {[REMOVED] = heals(e, REMOVED), [REPLACED] = heals(e, REPLACED)}};
    }
}

/*
 * The properties.
 */

/* With a third node, that node's vote protects the peer until the observer has its
 * record. */
static const char *check_safety(const struct pair_config *config, const struct pair *p)
{
    if (!p->can_act || p->is_down || p->misses_entry) {
        return NULL;
    }
    const enum ovnha_evidence evidence = pair_judge(config, p);

    if (config->options & PEER_IS_ACTIVE) {
        if (p->is_cut && consequences[evidence].takes_role) {
            return split_brain;
        }
    } else if (!p->is_present && consequences[evidence].commits_removal) {
        return lost_write;
    }
    return ovnha_evidence_is_final(evidence) ? falsely_off : NULL;
}

static const char *check_service(const struct pair_config *config, const struct pair *p)
{
    if (p->knew_fencing && !ovnha_evidence_is_final(pair_judge(config, p))) {
        return forgotten;
    }
    if (!p->is_fenced && p->placement == CONFIGURED) {
        return NULL;
    }
    struct pair later = *p;

    pair_catch_up(config, &later);
    const enum ovnha_evidence evidence = pair_judge(config, &later);

    if (p->is_fenced && !ovnha_evidence_is_final(evidence)) {
        return unnoticed;
    }
    if (p->placement == CONFIGURED) {
        return NULL;
    }
    return consequences[evidence].heals[p->placement] ? NULL : unhealed;
}

static const char *find_violation(const struct row *row, const struct pair *pair)
{
    const char *unsafe = check_safety(&row->config, pair);
    const char *violation = unsafe ? unsafe : check_service(&row->config, pair);

    return !row->violation || violation == row->violation ? violation : NULL;
}

/*
 * The search, breadth first.
 */

static struct visit {
    struct pair pair;
    uint32_t parent, event;
} visits[STATES_MAX];
static uint32_t n_visits;
static uint32_t slots[SLOTS]; /* 1 + the index of a visit */

static size_t hash(const struct pair *pair)
{
    uint64_t words[(sizeof *pair + 7) / 8] = {0}, h = 0;

    memcpy(words, pair, sizeof *pair);
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        h = (h ^ words[i]) * 0xd6e8feb86659fd93U;
        h ^= h >> 32U;
    }
    return h % SLOTS;
}

static void add(const struct pair *pair, uint32_t parent, uint32_t event)
{
    size_t i = hash(pair);

    for (; slots[i]; i = (i + 1) % SLOTS) {
        if (memcmp(&visits[slots[i] - 1].pair, pair, sizeof *pair) == 0) {
            return;
        }
    }
    if (n_visits == STATES_MAX) {
        printf("Bail out! more than %u states\n", STATES_MAX);
        exit(EXIT_FAILURE);
    }
    visits[n_visits] = (struct visit){*pair, parent, event};
    slots[i] = ++n_visits;
}

static void add_successors(const struct pair_config *config, uint32_t parent)
{
    const struct pair *pair = &visits[parent].pair;

    for (uint32_t event = 0; event < pair_n_events(); event++) {
        struct pair next = *pair;

        if (pair_step(config, &next, event) && memcmp(&next, pair, sizeof next) != 0) {
            add(&next, parent, event);
        }
    }
}

static void print_trace(const struct pair_config *config, uint32_t last)
{
    uint32_t path[256];
    size_t n = 0;

    for (uint32_t i = last; i && n < sizeof path / sizeof path[0]; i = visits[i].parent) {
        path[n++] = i;
    }
    while (n > 0) {
        const struct visit *visit = &visits[path[--n]];

        printf("# %-56s %s\n", pair_event_text(visit->event),
               ovnha_evidence_name(pair_judge(config, &visit->pair)));
    }
}

static const char *explore(const struct row *row)
{
    struct pair start = pair_start();

    memset(slots, 0, sizeof slots);
    n_visits = 0;
    pair_catch_up(&row->config, &start);
    add(&start, 0, 0);
    for (uint32_t i = 0; i < n_visits; i++) {
        const char *violation = find_violation(row, &visits[i].pair);

        if (violation) {
            print_trace(&row->config, i);
            return violation;
        }
        add_successors(&row->config, i);
    }
    return NULL;
}

int main(void)
{
    const char *only = getenv("OVNHA_TEST_ONLY");
    unsigned n_tests = 0, n_failed = 0;

    find_consequences();
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (only && fnmatch(only, rows[i].name, 0) != 0) {
            continue;
        }
        const char *violation = explore(&rows[i]);
        const bool is_right = violation == rows[i].violation;

        printf("%s %u - %s: %s (%u states)\n", is_right ? "ok" : "not ok", ++n_tests,
               rows[i].name, violation ? violation : "no violation", n_visits);
        n_failed += !is_right;
    }
    printf("1..%u\n", n_tests);
    return n_failed || !n_tests ? EXIT_FAILURE : EXIT_SUCCESS;
}
