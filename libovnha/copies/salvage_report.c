/* SPDX-License-Identifier: Apache-2.0 */
/* Prints lost changes as JSON and as text, one at a time. */
#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/printable.h"

/* The limit for a value in a line of text.  The JSON output has the whole value. */
#define SHOWN_MAX 200

static const struct {
    const char *code, *text;
    const char *unrelated; /* replaces `text` if the cause is not a failover */
} conflicts[] = {
    [SALVAGE_NO_CONFLICT] = {NULL, NULL, NULL},
    [SALVAGE_CHANGED] = {"changed", "changed on the active node since the failover",
                         "changed by a later transaction"},
    [SALVAGE_UNCERTAIN] = {"uncertain",
                           "may have been replicated and changed afterwards on the "
                           "active node",
                           "changed since the backup"},
    [SALVAGE_RECREATED] = {"recreated", "the row was created again with other values",
                           "a newer row has the same name"},
    [SALVAGE_TAKEN] = {"taken", "another row now has the same address, match or name",
                       NULL},
    [SALVAGE_PARTIAL] = {"partial", "the current schema lacks some of its columns", NULL},
    [SALVAGE_NO_SCHEMA] = {"schema", "not in the current schema", NULL},
    [SALVAGE_ROW_GONE] = {"row-deleted", "the row was deleted since the failover",
                          "the row was deleted later"},
    [SALVAGE_TARGET_GONE] = {"target-deleted", "refers to a row that no longer exists",
                             NULL},
    [SALVAGE_IN_USE] = {"in-use", "another row now refers to it", NULL},
    [SALVAGE_DUPLICATE] = {"duplicate", "another row now has the same name or key", NULL},
    [SALVAGE_DEPENDS] = {"depends", "depends on a skipped change", NULL},
};

struct salvage_change *salvage_column_end(struct salvage_change *change)
{
    struct salvage_change *end = change->next;

    while (end && end->row == change->row && end->column == change->column) {
        end = end->next;
    }
    return end;
}

bool salvage_is_link(const struct salvage_change *change)
{
    return salvage_row_change(change->to, SALVAGE_INSERT) && !change->column->is_map;
}

bool salvage_is_unlink(const struct salvage_change *change)
{
    return salvage_row_change(change->from, SALVAGE_DELETE) && !change->saved &&
           !change->column->is_map;
}

static json_t *whole_row(struct salvage *s, const struct salvage_change *change)
{
    json_auto_t *cells = change->kind == SALVAGE_DELETE
                             ? salvage_server_cells(s, change->row)
                             : salvage_saved_cells(s, change->row);
    json_t *row = salvage_row_value(change->row->table, cells, false);

    return row;
}

/*
 * JSON.
 */

struct list {
    struct salvage *s;
    FILE *out;
    size_t n;
};

static struct list begin_list(struct salvage *s, const char *name, FILE *out)
{
    fprintf(out, ",\n  \"%s\": [", name);
    return (struct list){.s = s, .out = out};
}

static void end_list(const struct list *list)
{
    fputs(list->n ? "\n  ]" : "]", list->out);
}

/* Steals the reference to `details`. */
static void print_entry(struct list *list, const struct salvage_change *change,
                        json_t *details)
{
    json_auto_t *entry = json_pack("{s:s,s:s}", "table", change->row->table->name, "uuid",
                                   salvage_present(change->row)->uuid);

    if (change->column) {
        json_object_set_new(entry, "column", json_string(change->column->name));
    }
    list->s->out_of_memory |= json_object_update(entry, details) != 0;
    json_object_set_new(entry, "conflict",
                        json_pack("s?", conflicts[change->conflict].code));
    json_object_set_new(entry, "skipped", json_boolean(change->skipped));
    fputs(list->n++ ? ",\n    " : "\n    ", list->out);
    json_dump_callback(entry, ovnha_write_printable_json, list->out, 0);
    json_decref(details);
}

static void print_rows(struct salvage *s, const char *name, enum salvage_kind kind,
                       FILE *out)
{
    struct list list = begin_list(s, name, out);

    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        if (c->kind == kind) {
            print_entry(&list, c,
                        json_pack("{s:o,s:o*}", "row", whole_row(s, c), "unverified",
                                  c->unverified ? json_true() : NULL));
        }
    }
    end_list(&list);
}

static void print_links(struct salvage *s, const char *name,
                        bool (*is_meant)(const struct salvage_change *change), FILE *out)
{
    struct list list = begin_list(s, name, out);

    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        if (is_meant(c)) {
            print_entry(&list, c,
                        json_pack("{s:s}", "to", (c->to ? c->to : c->from)->uuid));
        }
    }
    end_list(&list);
}

/* One entry for the cells of a column that have the same conflict, or none. */
static void print_column(struct list *list, struct salvage_change *first,
                         enum salvage_conflict conflict)
{
    const struct salvage_change *end = salvage_column_end(first), *found = NULL;
    json_t *add = json_array(), *remove = json_array();

    for (const struct salvage_change *c = first; c != end; c = c->next) {
        if (c->conflict == conflict && !salvage_is_link(c) && !salvage_is_unlink(c)) {
            json_array_append(add, c->saved); /* ignores NULL */
            json_array_append(remove, c->now);
            found = c;
        }
    }
    if (found) {
        json_t *saved = salvage_saved_cells(list->s, first->row);
        json_t *now = salvage_server_cells(list->s, salvage_present(first->row));

        print_entry(list, found,
                    json_pack("{s:o,s:o,s:O,s:O}", "saved",
                              salvage_value(first->column, saved), "now",
                              salvage_value(first->column, now), "add", add, "remove",
                              remove));
        json_decref(saved);
        json_decref(now);
    }
    json_decref(add);
    json_decref(remove);
}

void ovnha_salvage_print_json(struct salvage *s, json_t *head, FILE *out)
{
    const char *key;
    json_t *value;

    fputs("{\n", out);
    json_object_foreach(head, key, value)
    {
        fprintf(out, "  \"%s\": ", key);
        json_dump_callback(value, ovnha_write_printable_json, out, JSON_ENCODE_ANY);
        fputs(",\n", out);
    }
    fprintf(out, "  \"base_known\": %s,\n  \"undecided\": %zu,\n  \"conflicts\": %zu",
            s->summary.base_known ? "true" : "false", s->summary.undecided,
            s->summary.conflicts);
    print_rows(s, "rows", SALVAGE_INSERT, out);
    print_links(s, "links", salvage_is_link, out);
    struct list list = begin_list(s, "changed", out);

    for (struct salvage_change *c = s->changes; c; c = salvage_column_end(c)) {
        for (int i = 0; c->kind == SALVAGE_UPDATE && i <= SALVAGE_DEPENDS; i++) {
            print_column(&list, c, (enum salvage_conflict)i);
        }
    }
    end_list(&list);
    print_rows(s, "deleted", SALVAGE_DELETE, out);
    print_links(s, "unlinks", salvage_is_unlink, out);
    fputs("\n}\n", out);
}

/*
 * Text.
 */

static void print_value(json_t *value, FILE *out)
{
    OVNHA_AUTO_FREE char *text = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);

    if (text) {
        ovnha_write_json_excerpt(text, SHOWN_MAX, out);
    }
}

static void print_element(const struct salvage_column *column, json_t *element, FILE *out)
{
    const char *uuid = salvage_target_uuid(column, element);

    if (!element) {
        fputs("(unset)", out);
    } else if (column->is_map) {
        print_value(json_array_get(element, 0), out);
        putc('=', out);
        print_value(json_array_get(element, 1), out);
    } else if (uuid) {
        fputs(uuid, out);
    } else {
        print_value(element, out);
    }
}

static void describe_update(const struct salvage_change *change, FILE *out)
{
    fprintf(out, "%s: ", change->column->name);
    if (change->column->is_scalar || (change->saved && change->now)) {
        print_element(change->column, change->now, out);
        fputs(" -> ", out);
        print_element(change->column, change->saved, out);
    } else {
        fputs(change->saved ? "add " : "remove ", out);
        print_element(change->column, change->saved ? change->saved : change->now, out);
    }
}

json_t *salvage_name(const struct salvage_table *table, json_t *cells)
{
    const struct salvage_column *name = salvage_column(table, "name");

    return name && !salvage_is_default(name, cells) ? salvage_value(name, cells) : NULL;
}

/* The name of the row of `change`, or NULL; a new reference. */
static json_t *row_name(struct salvage *s, const struct salvage_change *change)
{
    json_auto_t *cells = salvage_saved_cells(s, change->row);
    json_t *name = salvage_name(change->row->table, cells);

    return name;
}

static const char *explain(const struct salvage *s, enum salvage_conflict conflict)
{
    return (s->is_undo || s->request->is_backup) && conflicts[conflict].unrelated
               ? conflicts[conflict].unrelated
               : conflicts[conflict].text;
}

static void describe(struct salvage *s, const struct salvage_change *change, json_t *name,
                     FILE *out)
{
    static const char *const verbs[] = {[SALVAGE_INSERT] = "insert",
                                        [SALVAGE_UPDATE] = "update",
                                        [SALVAGE_DELETE] = "delete"};

    fprintf(out, "%s %s %s ", verbs[change->kind], change->row->table->name,
            salvage_present(change->row)->uuid);
    if (name) {
        print_value(name, out);
        putc(' ', out);
    }
    if (change->kind == SALVAGE_UPDATE) {
        describe_update(change, out);
    } else {
        json_t *row = whole_row(s, change);

        print_value(row, out);
        json_decref(row);
    }
    if (change->conflict) {
        fprintf(out, " [CONFLICT, %s: %s]", change->skipped ? "skipped" : "forced",
                explain(s, change->conflict));
    }
    if (change->unverified && !s->request->is_backup) {
        fputs(" [unverified: may have been deleted after the failover]", out);
    }
    putc('\n', out);
}

void salvage_describe(struct salvage *s, const char *prefix, FILE *out)
{
    json_t *name = NULL;

    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        if (c == c->row->change) {
            json_decref(name);
            name = c->kind == SALVAGE_UPDATE || s->is_undo ? row_name(s, c) : NULL;
        }
        /* A script's own commands show the plain inserts. */
        if (!prefix[0] || c->conflict || c->unverified ||
            (c->kind != SALVAGE_INSERT && !salvage_is_link(c))) {
            fputs(prefix, out);
            describe(s, c, name, out);
        }
    }
    json_decref(name);
}

void ovnha_salvage_print_preview(struct salvage *s, FILE *out)
{
    salvage_describe(s, "", out);
}
