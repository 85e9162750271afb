/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the facts of a case. */
#include "facts.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#define N(array) (sizeof(array) / sizeof((array)[0]))

enum kind { FLAG, NUMBER, BITS, TEXT };

/* A word is the name of its member, with dashes. */
struct field {
    const char *member;
    enum kind kind;
    size_t offset;
};

/* clang-format off */
#define FIELD(type, kind, member) {#member, kind, offsetof(struct type, member)}
#define FACT(kind, member)        FIELD(ovnha_role_facts, kind, member)
#define END                       {NULL, FLAG, 0}

static const struct field general[] = {
    FACT(FLAG, awaits_view), FACT(FLAG, awaits_peers), FACT(FLAG, is_unmanaged),
    FACT(FLAG, is_barred), FACT(FLAG, is_synchronous), FACT(FLAG, is_only_busy),
    FACT(FLAG, may_be_busy_active), FACT(FLAG, hides_roles), FACT(FLAG, is_promoting), FACT(FLAG, is_demoting),
    FACT(FLAG, is_recovering), FACT(FLAG, is_stopping), FACT(FLAG, awaits_quorum),
    FACT(FLAG, awaits_handover), FACT(FLAG, awaits_check), FACT(FLAG, cannot_write),
    FACT(FLAG, is_unbroken), FACT(FLAG, has_kept_power), FACT(FLAG, has_completed),
    FACT(FLAG, needs_restart), FACT(TEXT, damage), FACT(TEXT, rewritten_file),
    FACT(TEXT, write_trouble), FACT(TEXT, interface), FACT(TEXT, gate_obstacle),
    FACT(TEXT, hindrance), FACT(FLAG, promotes_several), FACT(TEXT, hung_disk),
    FACT(FLAG, lacks_fencing), END};

#define OF(kind, member) FIELD(ovnha_serving_facts, kind, member)
static const struct field service[] = {
    OF(FLAG, lacks_corosync), OF(FLAG, lacks_quorum), OF(FLAG, freezes),
    OF(FLAG, ignores_quorum), OF(FLAG, has_rival), OF(FLAG, has_active_server),
    OF(NUMBER, abandoned_ms), OF(FLAG, voter_is_storing), OF(NUMBER, unrecorded_ms),
    OF(FLAG, has_failed_flush), OF(TEXT, shortfall), OF(TEXT, failed_gate), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_vote_facts, kind, member)
static const struct field vote[] = {OF(NUMBER, disk), OF(FLAG, has_proof), OF(FLAG, is_owed), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_node_facts, kind, member)
static const struct field node[] = {
    OF(NUMBER, condition), OF(NUMBER, assigned), OF(FLAG, may_write), OF(FLAG, has_served),
    OF(FLAG, is_opening), OF(FLAG, hands_over), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_holder_facts, kind, member)
static const struct field holder[] = {
    OF(FLAG, is_configured), OF(FLAG, is_member), OF(FLAG, is_present), OF(FLAG, has_stopped),
    OF(FLAG, was_heard), OF(FLAG, is_heard), OF(FLAG, knows_generation), OF(FLAG, serves),
    OF(FLAG, holds_role), OF(FLAG, says_unmanaged), OF(FLAG, says_rival),
    OF(FLAG, is_unmanaged), OF(FLAG, in_maintenance), OF(FLAG, is_off), OF(NUMBER, answers),
    OF(FLAG, is_gated), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_peer_facts, kind, member)
static const struct field peer[] = {
    OF(FLAG, is_present), OF(FLAG, serves), OF(FLAG, measures), OF(FLAG, has_reported),
    OF(FLAG, is_candidate), OF(FLAG, is_ineligible), OF(BITS, in_cib),
    OF(FLAG, has_forecast), OF(BITS, in_forecast), OF(BITS, contender.impediments),
    OF(NUMBER, contender.failed_turn), OF(FLAG, is_off), OF(FLAG, can_vote),
    OF(FLAG, lacks_proof), END};
#undef OF

static const struct field self[] = {
    FIELD(ovnha_contender, BITS, impediments), FIELD(ovnha_contender, NUMBER, failed_turn), END};

#define OF(kind, member) FIELD(ovnha_promotion_facts, kind, member)
static const struct field replication[] = {
    OF(NUMBER, quorate), OF(NUMBER, standing), OF(FLAG, marks_known), OF(FLAG, replaced), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_published_score, kind, member)
static const struct field published[] = {
    OF(NUMBER, score), OF(FLAG, is_known), OF(FLAG, is_pending), OF(FLAG, is_dropped), END};
#undef OF

#define OF(kind, member) FIELD(ovnha_order_facts, kind, member)
static const struct field order[] = {
    OF(NUMBER, action), OF(FLAG, is_ordered), OF(FLAG, is_probe), OF(FLAG, is_manual),
    OF(FLAG, expects_promoted), OF(FLAG, is_overdue), OF(FLAG, has_claimed),
    OF(FLAG, has_yielded), OF(FLAG, awaits_view), OF(FLAG, has_stalled),
    OF(FLAG, is_attempt), END};
#undef OF

#define VALUE(prefix, name) {#name, prefix##name}
static const struct {
    const char *name;
    int value;
} values[] = {
    VALUE(OVNHA_, YES), VALUE(OVNHA_, NO), VALUE(OVNHA_, UNKNOWN),
    VALUE(OVNHA_, PROMOTE), VALUE(OVNHA_, DEMOTE), VALUE(OVNHA_, MONITOR),
    VALUE(OVNHA_, ROLE_ACTIVE), VALUE(OVNHA_, ROLE_BACKUP),
    VALUE(OVNHA_COPY_, STOPPED), VALUE(OVNHA_COPY_, SILENT), VALUE(OVNHA_COPY_, MIXED),
    VALUE(OVNHA_COPY_, SELF_PROMOTED), VALUE(OVNHA_COPY_, ACTIVE), VALUE(OVNHA_COPY_, BACKUP),
    VALUE(OVNHA_, IS_ABSENT), VALUE(OVNHA_, IS_BANNED), VALUE(OVNHA_, IS_OUT_OF_SYNC),
    VALUE(OVNHA_, LACKS_ADDRESS), VALUE(OVNHA_, FAILED_PROMOTION), VALUE(OVNHA_, IS_UNWRITABLE),
    VALUE(OVNHA_, FAILED_GATE), VALUE(OVNHA_, LACKS_CARRIER), VALUE(OVNHA_, FAILED_CLIENTS),
    VALUE(OVNHA_, LACKS_GATE), VALUE(OVNHA_, IS_OUTDATED), VALUE(OVNHA_, RELAY_LOADS),
    VALUE(OVNHA_, IS_UPGRADED), VALUE(OVNHA_, IS_NOT_READY), VALUE(OVNHA_, LACKS_PATH),
    VALUE(OVNHA_STATE_DISK_, WORKS), VALUE(OVNHA_STATE_DISK_, UNSAVED),
    VALUE(OVNHA_STATE_DISK_, HUNG), VALUE(OVNHA_STATE_DISK_, FAILED)};
/* clang-format on */

static const char *const names[] = {"node1", "node2", "node3"};

/* Compares a word with a C name. */
static bool spells(const char *word, const char *name)
{
    name = strchr(name, '.') ? strchr(name, '.') + 1 : name;
    for (; *word && *name; word++, name++) {
        if (*word != (*name == '_' ? '-' : *name | 0x20)) {
            return false;
        }
    }
    return *word == *name;
}

static bool parse_number(const char *text, int *number)
{
    char *end;

    for (size_t i = 0; i < N(values); i++) {
        if (spells(text, values[i].name)) {
            *number = values[i].value;
            return true;
        }
    }
    *number = (int)strtol(text, &end, 10);
    return end != text && !*end;
}

/* `word` is NAME, !NAME or NAME=VALUE. */
static bool set_field(struct scene *scene, const struct field *field, void *base,
                      char *word)
{
    const bool is_so = *word != '!';
    char *value = word;
    const char *name = strsep(&value, "=") + !is_so;
    int number;

    while (field->member && !spells(name, field->member)) {
        field++;
    }
    void *member = (char *)base + field->offset;

    if (!field->member || (field->kind == FLAG) != !value) {
        return false;
    }
    if (field->kind == FLAG) {
        *(bool *)member = is_so;
    } else if (field->kind == TEXT) {
        char *text = scene->text[scene->n_texts++ % N(scene->text)];

        ovnha_text_copy(text, LINE_SIZE, value);
        *(const char **)member = *value ? text : NULL;
    } else if (parse_number(value, &number)) {
        memcpy(member, &number, sizeof number);
    } else {
        return false;
    }
    return true;
}

/* `word` is NODE=STANDING. */
static bool set_standing(struct ovnha_repl_state *record, char *word)
{
    struct ovnha_member entry = {.attachment = "t1"};

    ovnha_text_copy(entry.node, sizeof entry.node, strsep(&word, "="));
    if (!word) {
        return false;
    }
    if (strcmp(entry.node, "generation") == 0) {
        ovnha_text_copy(record->generation.uuid, OVNHA_UUID_SIZE, word);
    } else if (strcmp(word, "active") == 0) {
        ovnha_text_copy(record->active, sizeof record->active, entry.node);
    } else if (strcmp(word, "in-sync") == 0) {
        ovnha_repl_join(record, entry.node, "");
    } else if (strcmp(word, "lagging") == 0) {
        struct ovnha_repl_state parent = {.in_sync = {1, {entry}}};

        ovnha_repl_leave(record, entry.node);
        ovnha_repl_carry(record, &parent, entry.node);
    } else if (strcmp(word, "voter") == 0) {
        ovnha_voters_put(&record->voters, entry.node, "");
    } else if (strcmp(word, "previous-voter") == 0) {
        ovnha_voters_put(&record->before, entry.node, "");
    } else if (strcmp(word, "out") == 0) {
        ovnha_repl_leave(record, entry.node);
    } else {
        return false;
    }
    record->leaving.n = 0;
    return true;
}

static bool apply_word(struct scene *scene, const char *key, char *word)
{
    struct ovnha_role_facts *facts = &scene->facts;
    const struct {
        const char *key;
        const struct field *fields;
        void *base;
    } lines[] = {{"facts", general, facts},
                 {"node", node, &facts->node},
                 {"self", self, &facts->self},
                 {"service", service, &facts->service},
                 {"vote", vote, &facts->vote},
                 {"holder", holder, &facts->holder},
                 {"node2", peer, &facts->peer[0]},
                 {"node3", peer, &facts->peer[1]},
                 {"replication", replication, &scene->replication},
                 {"published", published, &facts->published},
                 {"decide", order, &scene->order}};
    int ms;

    for (size_t i = 0; i < N(lines); i++) {
        if (strcmp(key, lines[i].key) == 0) {
            facts->order = lines[i].fields == order ? &scene->order : facts->order;
            return set_field(scene, lines[i].fields, lines[i].base, word);
        }
    }
    if (strcmp(key, "after") == 0 && parse_number(word, &ms)) {
        facts->now += ms;
        return true;
    }
    if (strcmp(key, "online") == 0) {
        ovnha_voters_put(&scene->replication.online, word, "");
        return true;
    }
    if (strcmp(key, "newer") == 0) {
        if (!ovnha_repl_exists(&scene->newer)) {
            scene->newer = scene->record;
        }
        scene->newer.revision++;
        return set_standing(&scene->newer, word);
    }
    return strcmp(key, "record") == 0 && set_standing(&scene->record, word);
}

const char *scene_apply(struct scene *scene, const char *key, char *words)
{
    if (strcmp(key, "online") == 0) {
        scene->replication.online.n = 0;
    }
    for (char *word; (word = strsep(&words, " "));) {
        if (*word && !apply_word(scene, key, word)) {
            return word;
        }
    }
    return NULL;
}

void scene_init(struct scene *scene)
{
    *scene = (struct scene){
        .facts = {.now = 1000000,
                  .service.membership_changed_at = 1000000,
                  .record = &scene->record,
                  .replication = &scene->replication,
                  .recovery_ms = 30000,
                  .holder = {.is_configured = true,
                             .is_member = true,
                             .is_present = true,
                             .was_heard = true,
                             .is_heard = true,
                             .knows_generation = true,
                             .serves = true,
                             .holds_role = true},
                  .n_peers = 2,
                  .node = {.condition = OVNHA_COPY_BACKUP, .assigned = OVNHA_ROLE_BACKUP},
                  .is_unbroken = true},
        .replication = {.self = "node1",
                        .quorate = OVNHA_YES,
                        .standing = OVNHA_STANDING_CURRENT,
                        .marks_known = true},
        .memory = {.generation = "g1", .generation_seen_at = 1},
        .order.is_ordered = true};
    ovnha_repl_attempt(&scene->record, "node2", "g1");
    ovnha_repl_open(&scene->record);
    for (size_t i = 0; i < N(names); i++) {
        ovnha_repl_join(&scene->record, names[i], "");
        ovnha_voters_put(&scene->replication.online, names[i], "");
    }
    for (size_t p = 0; p < scene->facts.n_peers; p++) {
        scene->facts.peer[p] =
            (struct ovnha_peer_facts){names[p + 1], .is_present = true, .serves = p == 0,
                                      .can_vote = true, .has_reported = true};
    }
}

/* The other two nodes have the same record, and have kept their power. */
static void add_reports(struct scene *scene)
{
    struct ovnha_promotion_facts *all = &scene->replication;
    const bool has_newer = ovnha_repl_exists(&scene->newer);

    all->n_reports = 0;
    for (size_t i = 0; i < N(names); i++) {
        if (i == 0 || scene->facts.peer[i - 1].is_present) {
            struct ovnha_node_report *report = &all->report[all->n_reports++];

            *report = (struct ovnha_node_report){
                .id = "",
                .record = i > 0 && has_newer ? &scene->newer : &scene->record,
                .unbroken = i > 0 || scene->facts.is_unbroken,
                .candidate = i > 0 && scene->facts.peer[i - 1].is_candidate};
            ovnha_text_copy(report->node, sizeof report->node, names[i]);
        }
    }
}

void scene_decide(struct scene *scene, struct ovnha_role_decision *decision)
{
    add_reports(scene);
    scene->facts.node.is_recorded = strcmp(scene->record.active, "node1") == 0;
    ovnha_role_decide(&scene->facts, &scene->memory, decision);
    if (decision->publication != OVNHA_PUBLISH_NOTHING) {
        scene->facts.published =
            (struct ovnha_published_score){decision->score.score, .is_known = true};
    }
    scene->facts.order = NULL;
    scene->order = (struct ovnha_order_facts){.is_ordered = true};
}
