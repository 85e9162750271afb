/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "absence.h"
#include "libovnha/protocol/announcement.h"
#include "libovnha/protocol/awaited.h"
#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/reinit_request.h"
#include "libovnha/protocol/role_decision.h"

#define RECORDS_MAX   65536
#define BUCKETS       ((size_t)2 * RECORDS_MAX)
#define CACHE_SLOTS   (1U << 18U)
#define DISPUTE_SLOTS (1U << 15U)

static size_t hash(const void *data, size_t size)
{
    uint64_t h = size;

    for (size_t i = 0; i < size; i += sizeof h) {
        uint64_t word = 0;

        memcpy(&word, (const char *)data + i, size - i < sizeof h ? size - i : sizeof h);
        h = (h ^ word) * 0xd6e8feb86659fd93U;
        h ^= h >> 32U;
    }
    return (size_t)(h * 0x9e3779b97f4a7c15U >> 32U);
}

static bool has(unsigned set, unsigned host)
{
    // NOLINTNEXTLINE(clang-analyzer-core.BitwiseShift): a model has only a few hosts
    return set >> host & 1U;
}

/*
 * Records by number.
 */

_Static_assert(offsetof(struct small_record, history) ==
                   offsetof(struct small_record, line) + 1,
               "records are compared bytewise, so they must have no padding");

struct small_record protocol_records[RECORDS_MAX];
static struct small_record *const records = protocol_records;
static size_t n_records = 1;
static record_id bucket[BUCKETS];

record_id protocol_intern(const struct small_record *record)
{
    size_t i = hash(record, sizeof *record) % BUCKETS;

    if (memcmp(record, &records[0], sizeof *record) == 0) {
        return 0;
    }
    for (; bucket[i]; i = (i + 1) % BUCKETS) {
        if (memcmp(&records[bucket[i]], record, sizeof *record) == 0) {
            return bucket[i];
        }
    }
    if (n_records == RECORDS_MAX) {
        printf("Bail out! more than %d records: lower the bounds\n", RECORDS_MAX);
        exit(EXIT_FAILURE);
    }
    records[n_records] = *record;
    bucket[i] = (record_id)n_records;
    return (record_id)n_records++;
}

/*
 * Names.  Each is a letter for its kind and a character for its number.
 */

static void name(char *text, char kind, unsigned number)
{
    text[0] = text[2] = '\0';
    if (number) {
        text[0] = kind;
        text[1] = (char)('0' + number);
    }
}

static uint8_t number(const char *text)
{
    return text[0] ? (uint8_t)(text[1] - '0') : 0;
}

static void name_host(char *text, unsigned host)
{
    name(text, 'h', host + 1);
}

static unsigned host_named(const char *text)
{
    if (text[0] != 'h') {
        printf("Bail out! the record names an unknown host '%s'\n", text);
        exit(EXIT_FAILURE);
    }
    return number(text) - 1U;
}

/* The IDs of different hosts differ in their letter. */
static void name_id(char *text, unsigned host, unsigned id)
{
    name(text, (char)('A' + host), id);
}

static void name_entry(char *text, unsigned entry)
{
    if (entry > ID_MAX) {
        *text++ = entry & LAGS_BY_TOKEN ? '~' : '^';
    }
    name(text, entry & LAGS_BY_GENERATION ? 'g' : 't', entry & ID_MAX);
}

static uint8_t entry_named(const char *text)
{
    return text[0] == '~'   ? LAGS_BY_TOKEN | number(text + 1)
           : text[0] == '^' ? LAGS_BY_GENERATION | number(text + 1)
                            : number(text);
}

/*
 * Conversion of records.
 */

static void expand_members(unsigned set, const uint8_t *entry,
                           struct ovnha_members *members)
{
    members->n = 0;
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(set, h)) {
            name_host(members->member[members->n].node, h);
            name_entry(members->member[members->n++].attachment, entry[h]);
        }
    }
}

static void expand_voters(unsigned set, const uint8_t *id, struct ovnha_voters *voters)
{
    voters->n = 0;
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(set, h)) {
            name_host(voters->voter[voters->n].node, h);
            name_id(voters->voter[voters->n++].id, h, id[h]);
        }
    }
}

static void expand_ancestors(const struct small_history *small,
                             struct ovnha_history *history)
{
    history->n_ancestors = 0;
    for (unsigned i = 0; i < ANCESTORS_MAX && small->ancestor[i]; i++) {
        struct ovnha_ancestor *ancestor = &history->ancestor[history->n_ancestors++];

        ancestor->counter = small->ancestor_counter[i];
        name(ancestor->generation, 'g', small->ancestor[i]);
        name(ancestor->barrier, 'b', has(small->barriers, i));
    }
}

static void expand_history(const struct small_history *small,
                           struct ovnha_history *history)
{
    name(history->id, 'g', small->id);
    history->origin = (enum ovnha_history_origin)small->origin;
    history->chosen_at_ms = small->chosen_at;
    expand_ancestors(small, history);
    history->n_superseded = 0;
    for (uint32_t ids = small->superseded; ids; ids &= ids - 1) {
        name(history->superseded[history->n_superseded++], 'g',
             (unsigned)__builtin_ctz(ids));
    }
}

static void expand(record_id id, struct ovnha_repl_state *record)
{
    const struct small_record *small = &records[id];

    expand_history(&small->history, &record->history);
    name(record->generation.uuid, 'g', small->generation);
    record->generation.counter = small->counter;
    record->revision = small->revision;
    name(record->active, 'h', small->active);
    expand_members(small->in_sync, small->in_sync_entry, &record->in_sync);
    expand_members(small->leaving, small->leaving_entry, &record->leaving);
    name(record->attempt.uuid, 'g', small->attempt);
    record->attempt.counter = small->attempt_counter;
    name(record->attempt_node, 'h', small->attempt_host);
    expand_voters(small->voters, small->voter_id, &record->voters);
    expand_voters(small->before, small->before_id, &record->before);
}

static uint8_t shrink_members(const struct ovnha_members *members, uint8_t *entry)
{
    unsigned set = 0;

    for (size_t i = 0; i < members->n; i++) {
        const unsigned h = host_named(members->member[i].node);

        set |= 1U << h;
        entry[h] = entry_named(members->member[i].attachment);
    }
    return (uint8_t)set;
}

static uint8_t shrink_voters(const struct ovnha_voters *voters, uint8_t *id)
{
    unsigned set = 0;

    for (size_t i = 0; i < voters->n; i++) {
        const unsigned h = host_named(voters->voter[i].node);

        set |= 1U << h;
        id[h] = number(voters->voter[i].id);
    }
    return (uint8_t)set;
}

static struct small_history shrink_history(const struct ovnha_history *history)
{
    struct small_history small = {.id = number(history->id),
                                  .origin = (uint8_t)history->origin,
                                  .chosen_at = (uint8_t)history->chosen_at_ms};

    for (size_t i = 0; i < history->n_superseded; i++) {
        small.superseded |= 1U << number(history->superseded[i]);
    }
    for (unsigned i = 0; i < history->n_ancestors && i < ANCESTORS_MAX; i++) {
        const struct ovnha_ancestor *ancestor = &history->ancestor[i];

        small.ancestor[i] = number(ancestor->generation);
        small.ancestor_counter[i] = (uint8_t)ancestor->counter;
        small.barriers |= ancestor->barrier[0] ? 1U << i : 0;
    }
    return small;
}

static record_id shrink(const struct ovnha_repl_state *record, unsigned line)
{
    struct small_record small = {
        .line = (uint8_t)line,
        .history = shrink_history(&record->history),
        .generation = number(record->generation.uuid),
        .counter = (uint8_t)record->generation.counter,
        .revision = (uint16_t)record->revision,
        .active = number(record->active),
        .attempt = number(record->attempt.uuid),
        .attempt_counter = (uint8_t)record->attempt.counter,
        .attempt_host = number(record->attempt_node),
    };

    small.in_sync = shrink_members(&record->in_sync, small.in_sync_entry);
    small.leaving = shrink_members(&record->leaving, small.leaving_entry);
    small.voters = shrink_voters(&record->voters, small.voter_id);
    small.before = shrink_voters(&record->before, small.before_id);
    return protocol_intern(&small);
}

/*
 * Operations on records.
 */

enum operation { COMPARE = 1, RELATE, SUPERSEDES, INHERIT, FORK, ATTEMPT, OPEN };

struct call {
    record_id a, b;
    uint8_t operation, x, y, z;
};

static struct {
    struct call call;
    int result;
} calls[CACHE_SLOTS];

static struct ovnha_repl_state one, other;

static record_id make_attempt(const struct call *call)
{
    char node[OVNHA_NODE_SIZE], uuid[OVNHA_UUID_SIZE];

    name_host(node, call->x);
    name(uuid, 'g', call->y);
    ovnha_repl_attempt(&one, node, uuid);
    ovnha_repl_attempt_above(&one, call->z);
    return shrink(&one, records[call->a].line);
}

static record_id make_open(const struct call *call)
{
    const struct ovnha_repl_state *parent = &other;
    char barrier[OVNHA_UUID_SIZE];

    expand(call->a, &other);
    name(barrier, 'b', call->y);
    ovnha_history_add_ancestor(&one, barrier);
    ovnha_repl_open(&one);
    for (size_t i = 0; i < parent->in_sync.n; i++) {
        const struct ovnha_member *entry = &parent->in_sync.member[i];

        if (has(call->x, host_named(entry->node))) {
            ovnha_repl_carry(&one, parent, entry->node);
        }
    }
    return shrink(&one, records[call->a].line);
}

static int evaluate(const struct call *call)
{
    expand(call->a, &one);
    expand(call->b, &other);
    switch (call->operation) {
    case COMPARE:
        return ovnha_repl_compare(&one, &other);
    case RELATE:
        return (int)ovnha_history_relate(&one, &other);
    case INHERIT:
        ovnha_history_inherit(&one, &other);
        return shrink(&one, records[call->a].line);
    case FORK:
        ovnha_history_fork(&one);
        return shrink(&one, records[call->a].line);
    case SUPERSEDES:
        return ovnha_repl_supersedes(&one, &other, call->x);
    case ATTEMPT:
        return make_attempt(call);
    default:
        return make_open(call);
    }
}

static int cached(struct call call)
{
    const size_t i = hash(&call, sizeof call) % CACHE_SLOTS;

    if (memcmp(&calls[i].call, &call, sizeof call) != 0) {
        calls[i].call = call;
        calls[i].result = evaluate(&call);
    }
    return calls[i].result;
}

bool protocol_same(record_id a, record_id b)
{
    return a == b ||
           memcmp(&records[a], &records[b], offsetof(struct small_record, history)) == 0;
}

int protocol_compare(record_id a, record_id b)
{
    return cached((struct call){a, b, COMPARE, 0, 0, 0});
}

bool protocol_share_history(record_id a, record_id b)
{
    return cached((struct call){a, b, RELATE, 0, 0, 0}) == OVNHA_RELATION_SAME;
}

record_id protocol_inherit(record_id id, record_id known)
{
    return (record_id)cached((struct call){id, known, INHERIT, 0, 0, 0});
}

record_id protocol_fork(record_id id)
{
    return (record_id)cached((struct call){id, 0, FORK, 0, 0, 0});
}

bool protocol_supersedes(record_id received, record_id own, bool served)
{
    return cached((struct call){received, own, SUPERSEDES, served, 0, 0});
}

record_id protocol_attempt(record_id id, unsigned host, unsigned generation,
                           unsigned counter)
{
    return (record_id)cached((struct call){id, 0, ATTEMPT, (uint8_t)host,
                                           (uint8_t)generation, (uint8_t)counter});
}

record_id protocol_open(record_id id, unsigned carried, bool has_barrier)
{
    return (record_id)cached(
        (struct call){id, 0, OPEN, (uint8_t)carried, has_barrier, 0});
}

/*
 * Reports and histories.
 */

static struct {
    struct reports reports;
    struct dispute result;
} disputes[DISPUTE_SLOTS];

static void add_report(const struct reports *reports, unsigned h,
                       struct ovnha_promotion_facts *facts)
{
    static struct ovnha_repl_state kept[HOSTS_MAX];
    static char id[HOSTS_MAX][OVNHA_UUID_SIZE];
    struct ovnha_node_report *report = &facts->report[facts->n_reports++];

    name_host(report->node, h);
    report->serves = has(reports->serves, h);
    report->kept_power = has(reports->kept_power, h);
    report->written_at_ms = reports->written_at[h];
    name(report->final_barrier, 'b', has(reports->final, h));
    expand(reports->file[h], &kept[h]);
    name_id(id[h], h, reports->id[h]);
    report->record = &kept[h];
    report->id = id[h];
}

static void expand_reports(const struct reports *reports,
                           struct ovnha_promotion_facts *facts)
{
    name_host(facts->self, reports->self);
    facts->n_configured = facts->n_reports = 0;
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(reports->configured, h)) {
            name_host(facts->configured[facts->n_configured++], h);
        }
        if (has(reports->reported, h)) {
            add_report(reports, h, facts);
        }
    }
    expand(reports->shared, &facts->shared);
    facts->standing =
        reports->lived_through ? OVNHA_STANDING_CURRENT : OVNHA_STANDING_INTACT;
}

static struct dispute resolve(const struct reports *reports)
{
    static struct ovnha_promotion_facts facts;

    expand_reports(reports, &facts);
    ovnha_dispute_resolve(&facts);
    struct dispute result = {
        .rivals.have_won = facts.dispute.outcome == OVNHA_DISPUTE_LOST,
        .rivals.expose_fork = facts.dispute.has_forked,
        .cib_differs = facts.dispute.shared != OVNHA_RELATION_SAME,
        .replaces_cib = facts.dispute.replaces_shared,
    };

    for (size_t i = 0; i < facts.n_reports; i++) {
        const struct ovnha_node_report *report = &facts.report[i];
        const unsigned host = 1U << host_named(report->node);

        result.rivals.hosts |= report->relation != OVNHA_RELATION_SAME ? host : 0;
        result.rivals.superseding |=
            report->relation == OVNHA_RELATION_SUPERSEDES ? host : 0;
    }
    return result;
}

struct dispute protocol_resolve(const struct reports *reports)
{
    const size_t i = hash(reports, sizeof *reports) % DISPUTE_SLOTS;

    if (memcmp(&disputes[i].reports, reports, sizeof *reports) != 0) {
        disputes[i].reports = *reports;
        disputes[i].result = resolve(reports);
    }
    return disputes[i].result;
}

record_id protocol_choose(const struct reports *reports, unsigned generation,
                          unsigned now, unsigned line)
{
    static struct ovnha_promotion_facts facts;
    char uuid[OVNHA_UUID_SIZE];

    expand_reports(reports, &facts);
    name(uuid, 'g', generation);
    ovnha_dispute_choose(&facts, uuid, now, &one);
    return shrink(&one, line);
}

bool protocol_may_reinit(unsigned host, unsigned promoted, record_id shared)
{
    char node[OVNHA_NODE_SIZE], active[OVNHA_NODE_SIZE];

    name_host(node, host);
    name_host(active, promoted);
    expand(shared, &one);
    return !ovnha_reinit_objection(node, active, &one);
}

bool protocol_reinit_discards(record_id own, record_id shared)
{
    expand(own, &one);
    expand(shared, &other);
    return ovnha_reinit_discards_state(&one, &other);
}

/*
 * The judgement.
 */

static struct {
    struct judgement_query query;
    struct judgement result;
} judgements[CACHE_SLOTS];

static void complete_report(const struct judgement_query *query,
                            struct ovnha_node_report *report)
{
    const unsigned h = host_named(report->node);

    report->populated = has(query->populated, h);
    name(report->marker, 'g', query->stateless_marker[h]);
    report->unbroken = has(query->unbroken, h);
    report->candidate = has(query->candidates, h);
    report->ineligible = has(query->ineligible, h);
}

static void expand_judgement(const struct judgement_query *query,
                             struct ovnha_promotion_facts *facts)
{
    const struct reports *reports = &query->reports;

    expand_reports(reports, facts);
    for (size_t i = 0; i < facts->n_reports; i++) {
        complete_report(query, &facts->report[i]);
    }
    facts->quorate = query->quorate ? OVNHA_YES : OVNHA_NO;
    expand_voters(query->online, reports->id, &facts->online);
    facts->attachments.n = 0;
    for (unsigned i = 0; i < RECENT_MAX; i++) {
        if (query->recent[i]) {
            name(facts->attachments.id[facts->attachments.n++], 't', query->recent[i]);
        }
    }
    facts->is_synchronous = query->is_synchronous;
    facts->marks_known = true;
    facts->n_dbs = 1;
    name(facts->marks[0].generation, 'g', query->marker);
    name(facts->marks[0].parent, 'g', query->parent);
    name(facts->marks[0].attachment, 't', query->token);
    name(facts->marks[0].barrier, 'b', has(reports->final, reports->self));
}

/* The model has no clock.  With these facts, a lagging host waits only for a candidate,
 * as it does after its time limit, and a host that lost power waits without a limit. */
static void expand_role_facts(const struct ovnha_promotion_facts *replication,
                              struct ovnha_role_facts *facts)
{
    static const struct ovnha_repl_state none;

    *facts = (struct ovnha_role_facts){.now = 1,
                                       .record = &none,
                                       .replication = replication,
                                       .is_synchronous = true,
                                       .node.condition = OVNHA_COPY_BACKUP};
    for (size_t i = 0; i < replication->n_reports; i++) {
        const struct ovnha_node_report *report = &replication->report[i];

        if (strcmp(report->node, replication->self) == 0) {
            facts->record = report->record;
            facts->is_unbroken = report->unbroken;
        } else {
            facts->peer[facts->n_peers++] =
                (struct ovnha_peer_facts){.name = report->node,
                                          .is_present = true,
                                          .has_reported = true,
                                          .is_candidate = report->candidate,
                                          .is_ineligible = report->ineligible};
        }
    }
}

static bool decide_service(bool is_quorate, bool is_recorded)
{
    static struct ovnha_repl_state record = {.active = "active"};
    static const struct ovnha_promotion_facts replication = {
        .n_reports = 1, .report = {{.id = "", .record = &record}}};
    static struct ovnha_role_facts facts;
    static struct ovnha_role_decision decision;
    struct ovnha_role_memory memory = {0};

    facts = (struct ovnha_role_facts){
        .now = 1,
        .record = &record,
        .replication = &replication,
        .node = {OVNHA_COPY_ACTIVE, OVNHA_ROLE_ACTIVE, .may_write = true,
                 .is_recorded = is_recorded},
        .service = {.lacks_quorum = !is_quorate, .has_active_server = true}};
    ovnha_role_decide(&facts, &memory, &decision);
    return decision.service == OVNHA_SERVING_STOPS ||
           decision.service == OVNHA_SERVING_PAUSES;
}

bool protocol_stops_serving(bool is_quorate, bool is_recorded)
{
    static bool is_known[2][2], stops[2][2];

    if (!is_known[is_quorate][is_recorded]) {
        stops[is_quorate][is_recorded] = decide_service(is_quorate, is_recorded);
        is_known[is_quorate][is_recorded] = true;
    }
    return stops[is_quorate][is_recorded];
}

static unsigned find_line(const struct reports *reports, unsigned generation)
{
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (records[reports->file[h]].generation == generation) {
            return records[reports->file[h]].line;
        }
    }
    return generation ? records[reports->shared].line : 0;
}

static struct judgement judge(const struct judgement_query *query)
{
    static struct ovnha_promotion_facts facts;
    static struct ovnha_role_facts role_facts;
    static struct ovnha_role_decision decision;
    struct ovnha_role_memory memory = {0};
    struct judgement result = {0};

    expand_judgement(query, &facts);
    ovnha_dispute_resolve(&facts);
    if (query->skips_dispute) {
        facts.dispute.outcome = OVNHA_DISPUTE_NONE;
    }
    expand_role_facts(&facts, &role_facts);
    role_facts.has_completed = query->skips_lagging_wait;
    ovnha_role_decide(&role_facts, &memory, &decision);
    result.may = decision.verdict.candidacy == OVNHA_MAY;
    result.preferred = decision.verdict.preferred;
    result.candidate = memory.is_candidate;
    result.ineligible = memory.is_ineligible;
    result.awaits_choice = decision.code == OVNHA_REASON_HISTORIES_DIFFER;
    result.counter = (uint8_t)ovnha_promotion_counter(&facts);
    result.split = !ovnha_promotion_newest(&facts, &one);
    if (!result.split) {
        ovnha_promotion_first_voters(&facts, &one);
        result.newest =
            shrink(&one, find_line(&query->reports, number(one.generation.uuid)));
    }
    return result;
}

struct judgement protocol_judge(const struct judgement_query *query)
{
    const size_t i = hash(query, sizeof *query) % CACHE_SLOTS;

    if (memcmp(&judgements[i].query, query, sizeof *query) != 0) {
        judgements[i].query = *query;
        judgements[i].result = judge(query);
    }
    return judgements[i].result;
}

/*
 * Duties.
 */

static struct duty_slot {
    struct duty_query query;
    struct duty duty;
    bool committed;
    uint8_t released;
} duties[CACHE_SLOTS];

static void expand_partner(const struct duty_query *query, unsigned h,
                           struct ovnha_partner *partner)
{
    name_host(partner->node, h);
    name_id(partner->id, h, query->id[h]);
    partner->present = has(query->present, h);
    partner->blank = partner->present && (!query->file[h] || has(query->rivals, h));
    partner->evidence = absence_evidence(query->absence[h], query->has_fencing);
    partner->leaves = has(query->leaves, h);
    partner->removed = has(query->removed, h);
    partner->has_failed_disk = has(query->failed_disk, h);
    partner->within_lag = has(query->within_lag, h);
    partner->may_be_awaited = has(query->unbroken, h);
    name(partner->attachment, 't', query->attachment[h]);
    name(partner->token, 't', query->token[h]);
    name(partner->confirmed, 't', query->confirmed[h]);
    name(partner->removal.generation, 'g', records[query->heard[h]].generation);
    partner->removal.revision = records[query->heard[h]].revision;
    expand(query->file[h], &partner->kept);
}

static void expand_duty(const struct duty_query *query, struct ovnha_duty_facts *facts)
{
    static struct ovnha_partner partners[HOSTS_MAX];

    name_host(facts->self, query->self);
    name_id(facts->id, query->self, query->id[query->self]);
    facts->serving = true;
    facts->quorate = query->is_quorate ? OVNHA_YES : OVNHA_NO;
    facts->synchronous = query->synchronous;
    facts->strict = query->strict;
    expand_voters(query->configured, query->id, &facts->configured);
    expand_voters(query->configured, query->id, &facts->candidates);
    expand(query->file[query->self], &facts->record);
    facts->n_partners = 0;
    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (h != query->self && has(query->configured | query->removed, h)) {
            expand_partner(query, h, &partners[h]);
            facts->coverage[facts->n_partners] =
                has(query->stalled, h)   ? OVNHA_GATE_STALLED
                : has(query->covered, h) ? OVNHA_GATE_COVERED
                                         : OVNHA_GATE_UNCOVERED;
            facts->has_receipt[facts->n_partners] = has(query->receipts, h);
            facts->partner[facts->n_partners++] = &partners[h];
        }
    }
}

static enum duty_kind shrink_kind(enum ovnha_duty_kind kind)
{
    switch (kind) {
    case OVNHA_DUTY_WRITE_TOKEN:
        return DUTY_TOKEN;
    case OVNHA_DUTY_JOIN:
        return DUTY_JOIN;
    case OVNHA_DUTY_LEAVE:
        return DUTY_LEAVE;
    case OVNHA_DUTY_LAG:
        return DUTY_LAG;
    case OVNHA_DUTY_SETTLE:
        return DUTY_SETTLE;
    case OVNHA_DUTY_ADMIT:
        return DUTY_ADMIT;
    case OVNHA_DUTY_DISMISS:
        return DUTY_DISMISS;
    case OVNHA_DUTY_NAME_MEMBERS:
        return DUTY_FORMAT_2;
    case OVNHA_DUTY_NOTHING:
        break;
    }
    return DUTY_NONE;
}

static struct ovnha_awaited *expand_awaited(unsigned released)
{
    static const uint8_t no_entries[HOSTS_MAX];
    static struct ovnha_awaited awaited;

    expand_members(released, no_entries, &awaited.released);
    return &awaited;
}

static uint8_t find_released(const struct duty_query *query,
                             const struct ovnha_duty_facts *facts)
{
    struct ovnha_awaited *awaited = expand_awaited(query->released);
    uint8_t entries[HOSTS_MAX];

    ovnha_awaited_update(awaited, facts);
    return shrink_members(&awaited->released, entries);
}

static const struct duty_slot *find_duty(const struct duty_query *query)
{
    static struct ovnha_duty_facts facts;
    struct duty_slot *slot = &duties[hash(query, sizeof *query) % CACHE_SLOTS];

    if (memcmp(&slot->query, query, sizeof *query) != 0) {
        expand_duty(query, &facts);
        const struct ovnha_duty duty = ovnha_next_duty(&facts);
        const unsigned line = records[query->file[query->self]].line;

        slot->query = *query;
        slot->committed = ovnha_repl_is_committed(&facts);
        slot->released = query->synchronous ? find_released(query, &facts) : 0;
        slot->duty = (struct duty){
            .revision = ovnha_duty_fulfil(&facts, &duty, &one) ? shrink(&one, line) : 0,
            .kind = (uint8_t)shrink_kind(duty.kind),
            .host = (uint8_t)(duty.node[0] ? host_named(duty.node) : 0),
            .attachment = entry_named(duty.attachment),
        };
    }
    return slot;
}

struct duty protocol_next_duty(const struct duty_query *query)
{
    return find_duty(query)->duty;
}

bool protocol_is_committed(const struct duty_query *query)
{
    return find_duty(query)->committed;
}

uint8_t protocol_released(const struct duty_query *query)
{
    return find_duty(query)->released;
}

bool protocol_heeds(record_id announced, record_id own, unsigned host, unsigned id)
{
    static struct ovnha_repl_state stored;
    char node[OVNHA_NODE_SIZE], voter[OVNHA_UUID_SIZE];

    name_host(node, host);
    name_id(voter, host, id);
    expand(announced, &one);
    expand(own, &stored);
    return ovnha_heeds_announcement(&one, &stored, node, voter);
}

struct await protocol_await(const struct await_query *query)
{
    char self[OVNHA_NODE_SIZE], node[HOSTS_MAX][OVNHA_NODE_SIZE];
    struct ovnha_gate_replica replicas[HOSTS_MAX];
    struct await result = {0};
    size_t n = 0;

    for (unsigned h = 0; h < HOSTS_MAX; h++) {
        if (has(query->sessions, h)) {
            name_host(node[h], h);
            replicas[n++] = (struct ovnha_gate_replica){.node = node[h],
                                                        .joins = has(query->joins, h)};
        }
    }
    name_host(self, query->self);
    expand(query->record, &one);
    result.hold = ovnha_awaited_select(expand_awaited(query->released), &one, self,
                                       query->strict, replicas, n);
    for (size_t i = 0; i < n; i++) {
        result.hosts |= replicas[i].awaited ? 1U << host_named(replicas[i].node) : 0;
    }
    return result;
}

void protocol_reset(void)
{
    n_records = 1;
    memset(bucket, 0, sizeof bucket);
    memset(calls, 0, sizeof calls);
    memset(disputes, 0, sizeof disputes);
    memset(judgements, 0, sizeof judgements);
    memset(duties, 0, sizeof duties);
}
