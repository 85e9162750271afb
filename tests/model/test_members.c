/* SPDX-License-Identifier: Apache-2.0 */
/* Who counts, in every order in which hosts come, go and are lost.
 *
 * The members' part of the record as it ships (libovnha/protocol/), with what its callers
 * do around it: the active does one duty after the other, a node that may be promoted is.
 * Corosync calls any one group of hosts quorate, however small: witnesses, a quorum
 * device and an administrator can do that.  One write is followed.  It is acknowledged
 * when every copy in sync has it and the record counts; whoever is promoted later has to
 * have it.  And when all hosts are up, somebody can be promoted.
 *
 * test_model.c explores what is left out here: tokens, disks, the CIB, broken-off steps.
 *
 * Up to four hosts it tries every order; of four and five it walks at random, further.
 *
 * OVNHA_MODEL_STATES: worlds per exploration.  OVNHA_MODEL_WALKS: random ones. */

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/promotion.h"

#define HOSTS_MAX      5
#define STATES_DEFAULT 100000
#define WALKS_DEFAULT  500
#define WALK_LENGTH    60
#define MUTATION_MAX   1000000 /* enough for the shortest trace of each */
#define RECORDS_MAX    32768
#define BUCKETS        ((size_t)2 * RECORDS_MAX)
#define N(array)       (sizeof(array) / sizeof((array)[0]))

typedef uint16_t record_id; /* 0: no record */

struct world {
    record_id file[HOSTS_MAX];
    uint8_t marker[HOSTS_MAX]; /* the generation that a copy is of */
    uint8_t quorate;           /* one bit a host, as below */
    uint8_t follows;           /* the active, and holds all that it has */
    uint8_t lived;             /* through all since it was confirmed */
    uint8_t leaves;            /* in order: it waits, or has gone */
    uint8_t has_write;
    uint8_t active; /* 1 + host */
    uint8_t written, faults;
    uint8_t unused; /* worlds are compared by their bytes */
};

enum rule_taken_away {
    NONE,
    NO_BEFORE, /* a change counts by the new members alone */
    CARELESS,  /* the active serves on while its record does not count */
    NO_WAITING /* nobody has to be heard before a promotion */
};

struct exploration {
    const char *name;
    unsigned hosts, members; /* the others join later */
    unsigned faults;
    enum rule_taken_away without;
};

static const struct exploration explorations[] = {
    {"2 members", 2, 2, 4, NONE}, {"2 members and a third that joins", 3, 2, 3, NONE},
    {"3 members", 3, 3, 3, NONE}, {"3 members, and a fourth", 4, 3, 2, NONE},
    {"4 members", 4, 4, 3, NONE},
};

static const struct exploration far[] = {
    {"4 members, and a fifth", 5, 4, WALK_LENGTH, NONE},
    {"5 members", 5, 5, WALK_LENGTH, NONE},
};

static const struct exploration mutations[] = {
    {"a change counts by the new members alone", 3, 2, 3, NO_BEFORE},
    {"an active whose record does not count serves on", 3, 3, 3, CARELESS},
    {"nobody has to be heard", 3, 3, 3, NO_WAITING},
};

static const struct exploration *now;

/*
 * Records by number.
 */

static struct ovnha_repl_state *records;
static uint64_t record_hash[RECORDS_MAX];
static size_t n_records = 1;
static record_id bucket[BUCKETS];

static uint64_t hash(const void *data, size_t size)
{
    const uint8_t *byte = data;
    uint64_t h = 14695981039346656037u;

    for (size_t i = 0; i < size; i++) {
        h = (h ^ byte[i]) * 1099511628211u;
    }
    return h ^ h >> 29;
}

/* What makes a record another one; order and attachments do not. */
static uint64_t hash_record(const struct ovnha_repl_state *record)
{
    uint64_t key[8] = {record->generation.counter, record->revision,
                       record->attempt.counter,
                       (uint64_t)(unsigned char)record->active[0] << 8 |
                           (unsigned char)record->attempt_node[0]};

    for (size_t i = 0; i < record->in_sync.n; i++) {
        key[4] |= 1u << (record->in_sync.member[i].node[0] - 'A');
    }
    for (size_t i = 0; i < record->leaving.n; i++) {
        key[5] |= 1u << (record->leaving.member[i].node[0] - 'A');
    }
    for (size_t i = 0; i < record->voters.n; i++) {
        key[6] |= 1u << (record->voters.voter[i].node[0] - 'A');
    }
    for (size_t i = 0; i < record->before.n; i++) {
        key[7] |= 1u << (record->before.voter[i].node[0] - 'A');
    }
    return hash(key, sizeof key);
}

static record_id intern(const struct ovnha_repl_state *record)
{
    const uint64_t h = hash_record(record);
    size_t i = h % BUCKETS;

    for (; bucket[i]; i = (i + 1) % BUCKETS) {
        if (record_hash[bucket[i]] == h) {
            return bucket[i];
        }
    }
    if (n_records == RECORDS_MAX) {
        fprintf(stderr, "more than %d records: explore less\n", RECORDS_MAX);
        abort();
    }
    records[n_records] = *record;
    record_hash[n_records] = h;
    bucket[i] = (record_id)n_records;
    return (record_id)n_records++;
}

static void name(char *text, size_t size, const char *prefix, unsigned h)
{
    snprintf(text, size, "%s%c", prefix, 'A' + (int)h);
}

static void name_generation(char *text, unsigned number)
{
    snprintf(text, OVNHA_UUID_SIZE, "g%u", number);
}

/*
 * What the helpers see.
 */

static struct ovnha_partner partners[HOSTS_MAX];
static struct ovnha_duty_facts duties;
static struct ovnha_promotion_facts judgement;

static void see_partner(const struct world *world, unsigned h)
{
    struct ovnha_partner *partner = &partners[h];
    const bool present = world->quorate >> h & 1;
    const bool follows = present && world->follows >> h & 1;

    name(partner->node, sizeof partner->node, "", h);
    name(partner->id, sizeof partner->id, "id-", h);
    partner->present = present;
    partner->blank = present && !world->file[h];
    partner->leaves = world->leaves >> h & 1;
    partner->off = partner->went = !present; /* fenced, or gone in order */
    ovnha_text_copy(partner->attachment, OVNHA_UUID_SIZE, follows ? "t" : "");
    ovnha_text_copy(partner->token, OVNHA_UUID_SIZE, partner->attachment);
    ovnha_text_copy(partner->confirmed, OVNHA_UUID_SIZE, partner->attachment);
    partner->kept = records[world->file[h]];
}

static void see(const struct world *world, unsigned self)
{
    name(duties.self, sizeof duties.self, "", self);
    name(duties.id, sizeof duties.id, "id-", self);
    duties.serving = world->active == self + 1;
    duties.quorate = OVNHA_YES;
    duties.record = records[world->file[self]];
    duties.n_partners = 0;
    for (unsigned h = 0; h < now->hosts; h++) {
        if (h != self) {
            see_partner(world, h);
            duties.partner[duties.n_partners++] = &partners[h];
        }
    }
}

static void judge(const struct world *world, unsigned self,
                  struct ovnha_candidacy_verdict *verdict)
{
    static char ids[HOSTS_MAX][8];
    struct ovnha_promotion_facts *copy = &judgement;
    const struct ovnha_repl_state *record = &records[world->file[self]];

    copy->n_reports = 0;
    name(copy->self, sizeof copy->self, "", self);
    copy->quorate = OVNHA_YES;
    copy->lived_through = world->lived >> self & 1 || now->without == NO_WAITING;
    copy->marks_known = true;
    copy->n_dbs = 1;
    name_generation(copy->marks[0].generation, world->marker[self]);
    ovnha_text_copy(copy->marks[0].attachment, OVNHA_UUID_SIZE,
                    strcmp(record->active, copy->self) == 0 ? "" : "t");
    for (unsigned h = 0; h < now->hosts; h++) {
        if (world->quorate >> h & 1) {
            const size_t i = copy->n_reports++;

            name(copy->report[i].node, OVNHA_NODE_SIZE, "", h);
            name(ids[h], sizeof ids[h], "id-", h);
            judgement.report[i].id = ids[h];
            judgement.report[i].record = &records[world->file[h]];
        }
    }
    ovnha_promotion_decide(&judgement, verdict);
}

/*
 * Events.
 */

enum event {
    WRITE,
    DUTY,
    TELL,
    FOLLOW,
    LATE,
    LEAVE,
    PROMOTE,
    LOSE,
    RETURN,
    KILL,
    N_EVENTS
};

static const char *const events[N_EVENTS] = {
    "the active acknowledges the write",
    "the active does its next duty",
    "hears of the newest record",
    "follows the active",
    "does not keep up",
    "stops in order",
    "is promoted",
    "is lost",
    "is back",
    "has a server killed",
};

static uint8_t mask_of(const struct ovnha_members *members)
{
    uint8_t mask = 0;

    for (size_t i = 0; i < members->n; i++) {
        mask |= (uint8_t)(1u << (members->member[i].node[0] - 'A'));
    }
    return mask;
}

static bool write_(struct world *world)
{
    const unsigned a = world->active - 1u;
    const uint8_t in_sync = mask_of(&records[world->file[a]].in_sync);

    see(world, a);
    if (world->written || in_sync & ~world->quorate ||
        !(ovnha_repl_is_committed(&duties) || now->without == CARELESS)) {
        return false;
    }
    world->written = 1;
    world->has_write = in_sync | (world->follows & world->quorate);
    return true;
}

static bool do_duty(struct world *world)
{
    static struct ovnha_repl_state fresh;
    const unsigned a = world->active - 1u;
    struct ovnha_duty duty;

    see(world, a);
    duty = ovnha_next_duty(&duties);
    if (!ovnha_duty_fulfil(&duties, &duty, &fresh)) {
        return false;
    }
    if (now->without == NO_BEFORE) {
        fresh.before.n = 0;
    }
    world->file[a] = intern(&fresh);
    return true;
}

static bool tell(struct world *world, unsigned h)
{
    const record_id before = world->file[h];
    const uint8_t lived = world->lived;

    for (unsigned i = 0; i < now->hosts && world->quorate >> h & 1; i++) {
        if (world->quorate >> i & 1 &&
            ovnha_repl_supersedes(&records[world->file[i]], &records[world->file[h]],
                                  world->active == i + 1)) {
            world->file[h] = world->file[i];
        }
    }
    if (!(mask_of(&records[world->file[h]].in_sync) >> h & 1)) {
        world->lived &= (uint8_t) ~(1u << h);
    } else if (world->follows >> h & 1 && world->active &&
               world->file[h] == world->file[world->active - 1]) {
        world->lived |= (uint8_t)(1u << h);
    }
    return world->file[h] != before || world->lived != lived;
}

static bool follow(struct world *world, unsigned h)
{
    const unsigned a = world->active - 1u;

    if (h == a || world->follows >> h & 1 || world->leaves >> h & 1 ||
        !(world->quorate >> h & 1)) {
        return false;
    }
    world->follows |= (uint8_t)(1u << h);
    world->marker[h] = world->marker[a];
    world->has_write &= (uint8_t) ~(1u << h);
    world->has_write |= (uint8_t)((world->has_write >> a & 1) << h);
    return true;
}

static void end_service(struct world *world)
{
    world->active = 0;
    world->follows = 0;
}

/* Whoever is there promises, as far as it may; the attempt counts, or nothing happens. */
static bool promote(struct world *world, unsigned h)
{
    static struct ovnha_candidacy_verdict verdict;
    static struct ovnha_repl_state fresh;
    record_id attempt;

    if (world->active || !(world->quorate >> h & 1) || world->leaves >> h & 1) {
        return false;
    }
    judge(world, h, &verdict);
    if (verdict.candidacy != OVNHA_MAY || !ovnha_promotion_newest(&judgement, &fresh)) {
        return false;
    }
    const uint64_t counter = ovnha_promotion_counter(&judgement) + 1;
    char generation[OVNHA_UUID_SIZE];

    name_generation(generation, (unsigned)counter);
    ovnha_repl_attempt(&fresh, judgement.self, generation);
    ovnha_repl_attempt_above(&fresh, counter - 1);
    attempt = intern(&fresh);
    world->file[h] = attempt;
    for (unsigned i = 0; i < now->hosts; i++) {
        (void)tell(world, i);
    }
    see(world, h);
    if (world->file[h] != attempt || !ovnha_repl_is_committed(&duties)) {
        return false;
    }
    ovnha_repl_open(&fresh);
    world->file[h] = intern(&fresh);
    world->marker[h] = (uint8_t)counter;
    world->active = (uint8_t)(h + 1);
    world->lived |= (uint8_t)(1u << h);
    return true;
}

static bool lose(struct world *world, unsigned h)
{
    const uint8_t bit = (uint8_t)(1u << h);

    if (!(world->quorate & bit) || world->faults == now->faults) {
        return false;
    }
    world->faults++;
    world->quorate &= (uint8_t)~bit;
    world->lived &= (uint8_t)~bit;
    world->follows &= (uint8_t)~bit;
    if (world->active == h + 1) {
        end_service(world);
    }
    return true;
}

static bool come_back(struct world *world, unsigned h)
{
    const uint8_t bit = (uint8_t)(1u << h);

    if (world->quorate & bit && !(world->leaves & bit)) {
        return false;
    }
    world->quorate |= bit;
    world->leaves &= (uint8_t)~bit;
    return true;
}

/* A replica: its servers are stopped first. */
static bool leave(struct world *world, unsigned h)
{
    const uint8_t bit = (uint8_t)(1u << h);

    if (world->active == h + 1 || !(world->quorate & bit) || world->leaves & bit) {
        return false;
    }
    world->leaves |= bit;
    world->follows &= (uint8_t)~bit;
    return true;
}

static bool step(const struct world *from, enum event event, unsigned h,
                 struct world *world)
{
    const uint8_t bit = (uint8_t)(1u << h);

    *world = *from;
    if (!world->active && (event <= DUTY || event == FOLLOW || event == KILL)) {
        return false;
    }
    switch (event) {
    case WRITE:
        return h == 0 && write_(world);
    case DUTY:
        return h == 0 && do_duty(world);
    case TELL:
        return h + 1 != world->active && tell(world, h);
    case FOLLOW:
        return follow(world, h);
    case LATE:
        world->follows &= (uint8_t)~bit;
        return from->follows & bit;
    case LEAVE:
        return leave(world, h);
    case PROMOTE:
        return promote(world, h);
    case LOSE:
        return lose(world, h);
    case RETURN:
        return come_back(world, h);
    case KILL:
        if (h > 0 || world->faults++ == now->faults) {
            return false;
        }
        end_service(world);
        return true;
    case N_EVENTS:
        break;
    }
    return false;
}

/*
 * What has to hold.
 */

static bool somebody_can_serve(const struct world *from)
{
    struct world world = *from, next;

    world.quorate = (uint8_t)((1u << now->hosts) - 1);
    world.leaves = 0;
    for (unsigned h = 0; h < now->hosts; h++) {
        (void)tell(&world, h);
    }
    for (unsigned h = 0; h < now->hosts && !world.active; h++) {
        next = world;
        if (promote(&next, h)) {
            return true;
        }
    }
    return world.active;
}

static const char *violation(const struct world *world, enum event event)
{
    if (event == PROMOTE && world->written &&
        !(world->has_write >> (world->active - 1) & 1)) {
        return "a copy is promoted without the acknowledged write";
    }
    return somebody_can_serve(world) ? NULL : "all hosts are up and none can be promoted";
}

/*
 * Every order.
 */

struct visited {
    struct world world;
    uint32_t parent;
    uint8_t event, host;
};

static void print_trace(const struct visited *visited, size_t at)
{
    if (visited[at].parent != at) {
        print_trace(visited, visited[at].parent);
        printf("#   %c %s\n", 'A' + visited[at].host, events[visited[at].event]);
    }
}

static void begin(struct world *world)
{
    static struct ovnha_repl_state record;
    char node[2], id[8];

    memset(&record, 0, sizeof record);
    memset(world, 0, sizeof *world);
    ovnha_repl_attempt(&record, "A", "g1");
    ovnha_repl_open(&record);
    for (unsigned h = 0; h < now->members; h++) {
        name(node, sizeof node, "", h);
        name(id, sizeof id, "id-", h);
        ovnha_voters_put(&record.voters, node, id);
        if (h > 0) {
            ovnha_repl_join(&record, node, "t");
        }
        world->marker[h] = 1;
        world->lived |= (uint8_t)(1u << h);
    }
    for (unsigned h = 0; h < now->members; h++) {
        world->file[h] = intern(&record);
    }
    world->quorate = (uint8_t)((1u << now->hosts) - 1);
    world->follows = world->lived & (uint8_t)~1u;
    world->active = 1;
}

static bool is_known(const struct visited *visited, uint32_t *slot, size_t slots,
                     const struct world *world, size_t n)
{
    size_t i = hash(world, sizeof *world) % slots;

    for (; slot[i]; i = (i + 1) % slots) {
        if (memcmp(&visited[slot[i] - 1].world, world, sizeof *world) == 0) {
            return true;
        }
    }
    slot[i] = (uint32_t)n + 1;
    return false;
}

static const char *explore(size_t max, size_t *n)
{
    struct visited *visited = calloc(max + 1, sizeof *visited);
    uint32_t *slot = calloc(2 * max + 1, sizeof *slot);
    const char *wrong = NULL;

    if (!visited || !slot) {
        abort();
    }
    n_records = 1;
    memset(bucket, 0, sizeof bucket);
    begin(&visited[0].world);
    *n = 1;
    for (size_t i = 0; i < *n && *n < max && !wrong; i++) {
        for (unsigned e = 0; e < N_EVENTS && !wrong; e++) {
            for (unsigned h = 0; h < now->hosts && *n < max && !wrong; h++) {
                struct visited *next = &visited[*n];

                if (step(&visited[i].world, (enum event)e, h, &next->world) &&
                    !is_known(visited, slot, 2 * max + 1, &next->world, *n)) {
                    next->parent = (uint32_t)i;
                    next->event = (uint8_t)e;
                    next->host = (uint8_t)h;
                    wrong = violation(&next->world, (enum event)e);
                    ++*n;
                }
            }
        }
    }
    if (wrong) {
        printf("# %s:\n", wrong);
        print_trace(visited, *n - 1);
    }
    free(visited);
    free(slot);
    return wrong;
}

/*
 * At random.
 */

static uint64_t draw(uint64_t *seed)
{
    return hash(seed, sizeof *seed) ^ (*seed += 0x9e3779b97f4a7c15u);
}

/* The first that is possible; a host that is lost is rarer than all else. */
static bool random_step(struct visited *from, uint64_t *seed, struct visited *next)
{
    for (int i = 0; i < 1000; i++) {
        next->event = (uint8_t)(draw(seed) % N_EVENTS);
        next->host = (uint8_t)(draw(seed) % now->hosts);
        if ((next->event != LOSE || draw(seed) % 4 == 0) &&
            step(&from->world, (enum event)next->event, next->host, &next->world)) {
            return true;
        }
    }
    return false;
}

static const char *walk(uint64_t seed)
{
    static struct visited visited[WALK_LENGTH + 1];

    n_records = 1;
    memset(bucket, 0, sizeof bucket);
    memset(visited, 0, sizeof visited);
    begin(&visited[0].world);
    for (uint32_t i = 0;
         i < WALK_LENGTH && random_step(&visited[i], &seed, &visited[i + 1]); i++) {
        const char *wrong =
            violation(&visited[i + 1].world, (enum event)visited[i + 1].event);

        visited[i + 1].parent = i;
        if (wrong) {
            printf("# %s:\n", wrong);
            print_trace(visited, i + 1);
            return wrong;
        }
    }
    return NULL;
}

static size_t from_environment(const char *name, size_t otherwise)
{
    const char *text = getenv(name);

    return text ? strtoul(text, NULL, 10) : otherwise;
}

static bool walk_far(const struct exploration *exploration)
{
    const size_t walks = from_environment("OVNHA_MODEL_WALKS", WALKS_DEFAULT);

    now = exploration;
    for (size_t seed = 1; seed <= walks; seed++) {
        if (walk(seed)) {
            return false;
        }
    }
    return true;
}

int main(void)
{
    const size_t max = from_environment("OVNHA_MODEL_STATES", STATES_DEFAULT);
    unsigned number = 0, failed = 0;
    size_t n;

    records = calloc(RECORDS_MAX, sizeof *records);
    if (!records) {
        return EXIT_FAILURE;
    }
    printf("1..%zu\n", N(explorations) + N(mutations) + N(far));
    for (size_t i = 0; i < N(mutations) + N(explorations); i++) {
        const bool mutated = i < N(mutations);

        now = mutated ? &mutations[i] : &explorations[i - N(mutations)];
        const bool ok = !explore(mutated ? MUTATION_MAX : max, &n) != mutated;

        failed += !ok;
        printf("%s %u - %s: %s (%zu worlds)\n", ok ? "ok" : "not ok", ++number,
               mutated ? "caught" : "every order", now->name, n);
        fflush(stdout);
    }
    for (size_t i = 0; i < N(far); i++) {
        const bool ok = walk_far(&far[i]);

        failed += !ok;
        printf("%s %u - random walks: %s\n", ok ? "ok" : "not ok", ++number, far[i].name);
        fflush(stdout);
    }
    free(records);
    return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
