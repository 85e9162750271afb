/* SPDX-License-Identifier: Apache-2.0 */
/* Finds changes that would create a duplicate which the schema allows, but clients
 * refuse.
 *
 * A rule derives keys from a row.  A change claims the keys that its row would gain, and
 * conflicts with another row that has or claims one of them.  Rows that have had the key
 * at the same time, such as ECMP routes, do not conflict. */

#include "salvage_model.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/hash.h"
#include "libovnha/base/json_member.h"

#define FIELDS_MAX 6
#define WORD_SIZE  64

/* A scalar column, or one key of a map. */
struct field {
    const char *column, *key;
    const char *implied; /* what an absent value means */
};

struct rule {
    const char *table;
    struct field same[FIELDS_MAX];
    const char *addresses; /* a column; each IP address in it gives a key of its own */
    const char *allocated; /* a column in which ovn-northd stores more addresses */
    bool (*applies)(json_t *a, json_t *b); /* to rows with these cells; NULL: to all */
    bool is_prefix;                        /* the addresses are networks */
    bool is_global; /* otherwise, only rows with the same parent are compared */
};

static json_t *field_value(json_t *cells, const char *column, const char *key)
{
    json_t *element = json_object_get(json_object_get(cells, column), key ? key : "");

    return key ? json_array_get(element, 1) : element;
}

static bool has_value(json_t *cells, const char *column, const char *key,
                      const char *value)
{
    const char *text = json_string_value(field_value(cells, column, key));

    return text && strcmp(text, value) == 0;
}

static bool may_share_gateway(json_t *a, json_t *b)
{
    json_t *left = field_value(a, "gateway_port", NULL);
    json_t *right = field_value(b, "gateway_port", NULL);

    return !left || !right || json_equal(left, right);
}

static bool are_snat(json_t *a, json_t *b)
{
    return has_value(a, "type", NULL, "snat") && may_share_gateway(a, b);
}

static bool are_dnat(json_t *a, json_t *b)
{
    return !has_value(a, "type", NULL, "snat") && may_share_gateway(a, b);
}

static bool are_floating_ips(json_t *a, json_t *b)
{
    return has_value(a, "type", NULL, "dnat_and_snat") && may_share_gateway(a, b);
}

static bool one_is_stateless(json_t *a, json_t *b)
{
    return has_value(a, "options", "stateless", "true") ||
           has_value(b, "options", "stateless", "true");
}

/* The checks of ovn-nbctl, and those for the addresses of a router's ports and for a
 * floating IP on another router.  A column that the schema lacks is the same in all rows.
 */
static const struct rule rules[] = {
    {"Logical_Switch", .is_global = true, .same = {{.column = "name"}}},
    {"Logical_Router", .is_global = true, .same = {{.column = "name"}}},
    {"Load_Balancer", .is_global = true, .same = {{.column = "name"}}},
    {"Forwarding_Group", .is_global = true, .same = {{.column = "name"}}},
    {"Logical_Switch_Port", .addresses = "addresses", .allocated = SALVAGE_ALLOCATED},
    {"Logical_Router_Port", .addresses = "networks"},
    {"NAT", .same = {{.column = "type"}, {.column = "match"}}, .addresses = "logical_ip",
     .is_prefix = true, .applies = are_snat},
    {"NAT", .same = {{.column = "type"}, {.column = "match"}}, .addresses = "external_ip",
     .applies = are_dnat},
    {"NAT", .addresses = "external_ip", .applies = one_is_stateless},
    {"NAT", .is_global = true, .same = {{.column = "type"}, {.column = "match"}},
     .addresses = "external_ip", .applies = are_floating_ips},
    {"Logical_Router_Static_Route",
     .same = {{.column = "route_table"}, {"policy", .implied = "dst-ip"}},
     .addresses = "ip_prefix", .is_prefix = true},
    {"Logical_Router_Policy",
     .same = {{.column = "priority"}, {.column = "match"}, {.column = "chain"}}},
    {"ACL", .same = {{.column = "direction"},
                     {.column = "priority"},
                     {.column = "match"},
                     {.column = "tier"},
                     {"options", "apply-after-lb", "false"}}},
    {"QoS",
     .same = {{.column = "direction"}, {.column = "priority"}, {.column = "match"}}},
    {"HA_Chassis", .same = {{.column = "chassis_name"}}},
};

/* A key that a row has on the server, or would gain. */
struct entry {
    uint64_t key;
    size_t order;
    struct salvage_row *row; /* as salvage_present() returns it */
    json_t *cells;           /* only if the rule needs them */
    bool is_claim;
    struct salvage_change
        *change; /* that claims the key; else that releases it, if any */
};

/* The rows that are compared with each other. */
struct scope {
    struct salvage *s;
    const struct rule *rule;
    const struct salvage_table *table;
    salvage_claim_fn *report;
    void *aux;

    struct salvage_row *parent; /* NULL for a global rule */
    const struct salvage_column *column;
    json_t *past; /* the parent's cells at `past_time`, or NULL */
    uint32_t past_time;

    size_t n, allocated;
    struct entry *entries;
};

/*
 * Keys.  A set of them is a JSON object.
 */

static void add_address(json_t *keys, const char *fields, char *word, bool is_prefix)
{
    const int family = strchr(word, ':') ? AF_INET6 : AF_INET;
    const unsigned long bits = family == AF_INET ? 32 : 128;
    char *slash = strchr(word, '/'), text[INET6_ADDRSTRLEN], key[2 * WORD_SIZE];
    const unsigned long length = slash && is_prefix ? strtoul(slash + 1, NULL, 10) : bits;
    unsigned char address[16];

    word[strcspn(word, "/")] = '\0';
    if (inet_pton(family, word, address) != 1) {
        return;
    }
    for (unsigned long bit = length; bit < bits; bit++) {
        address[bit / 8] &= (unsigned char)~(0x80U >> bit % 8);
    }
    snprintf(key, sizeof key, "%s %s/%lu", fields,
             inet_ntop(family, address, text, sizeof text), length);
    json_object_set_new_nocheck(keys, key, json_true());
}

static void add_addresses(json_t *keys, const char *fields, const char *text,
                          bool is_prefix)
{
    char word[WORD_SIZE];

    for (int n = 0; text && sscanf(text, "%63s%n", word, &n) == 1; text += n) {
        add_address(keys, fields, word, is_prefix);
    }
}

static uint64_t hash_fields(const struct rule *rule, json_t *cells)
{
    uint64_t hash = HASH_EMPTY;

    for (const struct field *f = rule->same; f->column; f++) {
        json_t *value = field_value(cells, f->column, f->key);
        const char *text = value ? json_string_value(value) : f->implied;
        char number[32];

        snprintf(number, sizeof number, "\n%lld\n", (long long)json_integer_value(value));
        hash = hash_text(hash_text(hash, text ? text : ""), number);
    }
    return hash;
}

/* `cells` is NULL for a row that does not exist.  An empty name is not a key. */
static json_t *find_keys(const struct rule *rule, json_t *cells, const char *allocated)
{
    json_t *keys = json_object(), *element;
    const char *key;
    char fields[32];

    snprintf(fields, sizeof fields, "%llx", (unsigned long long)hash_fields(rule, cells));
    if (rule->addresses) {
        json_object_foreach(json_object_get(cells, rule->addresses), key, element)
        {
            add_addresses(keys, fields, json_string_value(element), rule->is_prefix);
        }
        add_addresses(keys, fields, allocated, false);
    } else if (cells && !has_value(cells, rule->same[0].column, NULL, "")) {
        json_object_set_new_nocheck(keys, fields, json_true());
    }
    return keys;
}

static json_t *find_server_keys(const struct scope *scope, const struct salvage_row *row,
                                json_t *cells)
{
    const char *column = scope->rule->allocated;
    json_auto_t *values =
        column ? salvage_stored_values(scope->s, scope->s->server, row) : NULL;
    json_t *keys = find_keys(scope->rule, cells, ovnha_json_string(values, column));

    return keys;
}

/*
 * The rows of a scope.
 */

/* A recreated row has its changes and its history under its UUID in the file. */
static struct salvage_row *logged(struct salvage_row *row)
{
    return row->on_server && row->twin ? row->twin : row;
}

#define FOREACH_CHANGE(CHANGE, ROW)                                                      \
    for (struct salvage_change * (CHANGE) = logged(ROW)->change;                         \
         (CHANGE) && (CHANGE)->row == logged(ROW); (CHANGE) = (CHANGE)->next)

static bool affects_keys(const struct rule *rule, const struct salvage_change *c)
{
    for (const struct field *f = rule->same; c->column && f->column; f++) {
        if (strcmp(f->column, c->column->name) == 0) {
            return true;
        }
    }
    return !c->column ||
           (rule->addresses && strcmp(rule->addresses, c->column->name) == 0);
}

static const char *cell_key(const struct salvage_column *column, json_t *element)
{
    return column->is_scalar
               ? ""
               : json_string_value(column->is_map ? json_array_get(element, 0) : element);
}

/* Only cells with a text for a key are updated, because rules use no others. */
static void apply_update(json_t *cells, const struct salvage_change *c)
{
    json_t *own = json_object_get(cells, c->column->name);
    const char *key = cell_key(c->column, c->saved ? c->saved : c->now);

    if (key && c->saved) {
        json_object_set_nocheck(own, key, c->saved);
    } else if (key) {
        json_object_del(own, key);
    }
}

/* The cells after the changes that are not skipped so far, or NULL without a row. */
static json_t *planned_cells(struct salvage *s, struct salvage_row *row)
{
    json_t *cells = row->on_server ? salvage_server_cells(s, row) : NULL;

    FOREACH_CHANGE(c, row)
    {
        if (salvage_must_skip(s, c)) {
            continue;
        }
        if (c->kind == SALVAGE_UPDATE) {
            apply_update(cells, c);
        } else {
            json_decref(cells);
            cells = c->kind == SALVAGE_INSERT ? salvage_saved_cells(s, row) : NULL;
        }
    }
    return cells;
}

static struct salvage_change *find_key_change(const struct scope *scope,
                                              struct salvage_row *row)
{
    FOREACH_CHANGE(c, row)
    {
        if (affects_keys(scope->rule, c) && !salvage_must_skip(scope->s, c)) {
            return c;
        }
    }
    return NULL;
}

static void add_entry(struct scope *scope, const char *key, struct entry entry)
{
    if (scope->n == scope->allocated) {
        void *all = reallocarray(scope->entries, 2 * scope->n + 16, sizeof entry);

        if (!all) {
            scope->s->out_of_memory = true;
            return;
        }
        scope->entries = all;
        scope->allocated = 2 * scope->n + 16;
    }
    entry.key = hash_text(HASH_EMPTY, key);
    entry.order = scope->n;
    entry.cells = scope->rule->applies ? json_incref(entry.cells) : NULL;
    scope->entries[scope->n++] = entry;
}

/* `link` adds the row to the scope, and `unlink` removes it; either may be NULL. */
static void add_member(struct scope *scope, struct salvage_row *row,
                       struct salvage_change *link, struct salvage_change *unlink)
{
    struct salvage_change *own = find_key_change(scope, row);
    json_auto_t *now =
        row->on_server && !link ? salvage_server_cells(scope->s, row) : NULL;
    json_auto_t *planned = !unlink && (own || link) ? planned_cells(scope->s, row) : NULL;
    json_auto_t *held = now ? find_server_keys(scope, row, now) : NULL;
    json_t *wanted = find_keys(scope->rule, planned, NULL), *value;
    const char *key;

    json_object_foreach(held, key, value)
    {
        struct salvage_change *release = json_object_get(wanted, key) ? NULL : own;

        add_entry(scope, key,
                  (struct entry){
                      .row = row, .cells = now, .change = unlink ? unlink : release});
    }
    json_object_foreach(wanted, key, value)
    {
        if (!json_object_get(held, key)) {
            add_entry(scope, key,
                      (struct entry){.row = row,
                                     .cells = planned,
                                     .is_claim = true,
                                     .change = link && row->on_server ? link : own});
        }
    }
    json_decref(wanted);
}

static struct salvage_change *find_unlink(const struct scope *scope,
                                          const struct salvage_row *row)
{
    FOREACH_CHANGE(c, scope->parent)
    {
        if (c->column == scope->column && c->from == row &&
            !salvage_must_skip(scope->s, c)) {
            return c;
        }
    }
    return NULL;
}

/* Adds nothing if neither the parent nor a child has a change. */
static void add_children(struct scope *scope)
{
    struct salvage *s = scope->s;
    struct salvage_change *insert = salvage_row_change(scope->parent, SALVAGE_INSERT);
    json_auto_t *cells = insert ? salvage_saved_cells(s, scope->parent)
                                : salvage_server_cells(s, scope->parent);
    json_t *children = json_object_get(cells, scope->column->name), *element;
    bool is_changed = logged(scope->parent)->change != NULL;
    const char *key;

    json_object_foreach(children, key, element)
    {
        struct salvage_row *row = salvage_target(s, scope->column, element);

        is_changed = is_changed || (row && logged(row)->change);
    }
    json_object_foreach(is_changed ? children : NULL, key, element)
    {
        struct salvage_row *row = salvage_target(s, scope->column, element);

        if (row) {
            add_member(scope, row, insert, find_unlink(scope, row));
        }
    }
    FOREACH_CHANGE(c, scope->parent)
    {
        if (c->column == scope->column && c->to && !salvage_must_skip(s, c)) {
            add_member(scope, c->to, c, NULL);
        }
    }
}

/*
 * Conflicts.
 */

/* The cells after the record `time`, or NULL if the row did not exist.  A row that is not
 * in the history of an undo has not changed. */
static json_t *cells_at(struct salvage *s, struct salvage_row *row, uint32_t time)
{
    struct salvage_fragment *last = NULL;

    if (!row->first && s->is_undo) {
        return salvage_server_cells(s, row);
    }
    for (struct salvage_fragment *f = row->first; f && f->time <= time; f = f->next) {
        last = f;
    }
    if (!last || !last->text[0]) {
        return NULL;
    }
    struct salvage_fragment *later = last->next;

    last->next = NULL;
    json_t *cells = salvage_saved_cells(s, row);

    last->next = later;
    return cells;
}

static bool had_key(struct scope *scope, const struct entry *entry, uint32_t time)
{
    json_auto_t *cells = cells_at(scope->s, logged(entry->row), time);
    json_t *keys = find_keys(scope->rule, cells, NULL), *value;
    const char *key;
    bool found = false;

    json_object_foreach(keys, key, value)
    {
        found = found || hash_text(HASH_EMPTY, key) == entry->key;
    }
    json_decref(keys);
    return found;
}

static bool was_member(struct scope *scope, const struct entry *entry, uint32_t time)
{
    if (scope->parent && (!scope->past || scope->past_time != time)) {
        json_decref(scope->past);
        scope->past = cells_at(scope->s, logged(scope->parent), time);
        scope->past_time = time;
    }
    return !scope->parent ||
           json_object_get(json_object_get(scope->past, scope->column->name),
                           entry->row->uuid);
}

static bool shared_at(struct scope *scope, const struct entry *a, const struct entry *b,
                      uint32_t time)
{
    return had_key(scope, a, time) && had_key(scope, b, time) &&
           was_member(scope, a, time) && was_member(scope, b, time);
}

/* A shared key ends with a change of one of the rows, or lasts to the end of the log. */
static bool have_shared(struct scope *scope, const struct entry *a, const struct entry *b)
{
    const struct salvage_row *rows[] = {logged(a->row), logged(b->row)};

    for (size_t i = 0; i < 2; i++) {
        for (const struct salvage_fragment *f = rows[i]->first; f; f = f->next) {
            if (f->time > 0 && shared_at(scope, a, b, f->time - 1)) {
                return true;
            }
        }
    }
    return shared_at(scope, a, b, 0) || shared_at(scope, a, b, SALVAGE_NEVER - 1);
}

static void report_taken(const struct scope *scope, const struct entry *claim)
{
    const enum salvage_conflict conflict =
        scope->rule->is_global && !scope->rule->addresses && scope->s->is_undo
            ? SALVAGE_RECREATED
            : SALVAGE_TAKEN;

    if (claim->change->row != logged(claim->row)) {
        scope->report(scope->aux, claim->change, NULL, conflict);
        return;
    }
    FOREACH_CHANGE(c, claim->row)
    {
        if (affects_keys(scope->rule, c)) {
            scope->report(scope->aux, c, NULL, conflict);
        }
    }
}

/* Compares a claim with the entries that precede it, from `first` on. */
static void check_claim(struct scope *scope, const struct entry *first,
                        const struct entry *claim)
{
    const struct rule *rule = scope->rule;

    for (const struct entry *other = first; other < claim; other++) {
        if (other->row == claim->row ||
            (other->is_claim && salvage_must_skip(scope->s, other->change)) ||
            (rule->applies && !rule->applies(claim->cells, other->cells))) {
            continue;
        }
        if (have_shared(scope, claim, other)) {
            if (other->is_claim) {
                return; /* that row was compared with the others */
            }
        } else if (other->is_claim || !other->change) {
            report_taken(scope, claim);
            return;
        } else {
            scope->report(scope->aux, claim->change, other->change, SALVAGE_NO_CONFLICT);
        }
    }
}

/* By key; then the rows that have it before those that claim it. */
static int compare_entries(const void *a, const void *b)
{
    const struct entry *left = a, *right = b;

    if (left->key != right->key) {
        return left->key < right->key ? -1 : 1;
    }
    return left->is_claim != right->is_claim
               ? left->is_claim - right->is_claim
               : (left->order > right->order) - (left->order < right->order);
}

/* Leaves the scope empty. */
static void check_scope(struct scope *scope)
{
    if (scope->n > 0) {
        qsort(scope->entries, scope->n, sizeof *scope->entries, compare_entries);
    }
    for (size_t i = 0, first = 0; i < scope->n; i++) {
        first = scope->entries[i].key == scope->entries[first].key ? first : i;
        if (scope->entries[i].is_claim) {
            check_claim(scope, &scope->entries[first], &scope->entries[i]);
        }
    }
    while (scope->n > 0) {
        json_decref(scope->entries[--scope->n].cells);
    }
    json_decref(scope->past);
    scope->past = NULL;
}

static void check_children(struct scope *scope, struct salvage_row *parent)
{
    SALVAGE_FOREACH_COLUMN(column, parent->table)
    {
        if (column->target == scope->table && !column->is_weak && !column->is_scalar) {
            scope->parent = parent;
            scope->column = column;
            add_children(scope);
            check_scope(scope);
        }
    }
}

static bool is_needed(const struct scope *scope)
{
    for (const struct salvage_change *c = scope->s->changes; c; c = c->next) {
        if (c->kind == SALVAGE_INSERT ||
            (c->row->table == scope->table && affects_keys(scope->rule, c)) ||
            (c->to && c->to->table == scope->table)) {
            return true;
        }
    }
    return false;
}

static void check_rule(struct scope *scope)
{
    for (struct salvage_row *row = scope->s->rows; row; row = row->next) {
        if (!row->on_server && !salvage_row_change(row, SALVAGE_INSERT)) {
            continue;
        }
        if (!scope->rule->is_global) {
            check_children(scope, row);
        } else if (row->table == scope->table) {
            add_member(scope, row, NULL, NULL);
        }
    }
    check_scope(scope);
    free(scope->entries);
}

void salvage_check_claims(struct salvage *s, salvage_claim_fn *report, void *aux)
{
    if (strcmp(s->database->schema, "OVN_Northbound") != 0) {
        return;
    }
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        struct scope scope = {.s = s,
                              .rule = &rules[i],
                              .table = salvage_table(s, rules[i].table),
                              .report = report,
                              .aux = aux};

        if (scope.table && is_needed(&scope)) {
            check_rule(&scope);
        }
    }
}
