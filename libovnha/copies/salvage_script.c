/* SPDX-License-Identifier: Apache-2.0 */
/* Prints lost changes as commands for ovn-nbctl and its siblings.
 *
 * Changes that depend on each other are one command, and thus one transaction.  The
 * kernel limits the size of a command line, so a large group is split into several
 * commands, in an order that leaves the database valid after each.  Rows keep their
 * UUIDs, by which later commands refer to them. */

#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "../base/json_member.h"
#include "../ovsdb/weak_refs.h"
#include "libovnha/base/printable.h"
#include "libovnha/base/shell_word.h"

/* execve(2) allows 128 kB for one argument, and at least that for all of them. */
#define COMMAND_BYTES 64000
#define INLINE_BYTES  16000 /* of the sets and maps in a "create" */
#define GUARD_BYTES   60000 /* of a value in a "wait-until" */
#define ARGUMENT_MAX  131071

/* Ends a "wait-until" whose value has changed since the script was printed. */
#define GUARD_TIMEOUT "60"

enum phase {
    PHASE_REMOVE, /* frees names, and room in bounded sets */
    PHASE_ADD,
    PHASE_WEAK,    /* needs its targets to exist */
    PHASE_RELEASE, /* needs the additions: children that move, sets that cannot be empty
                    */
    PHASE_DESTROY, /* needs the strong references to be gone */
};

/* A cell of a created row that did not fit into its "create". */
struct pending {
    struct pending *next;
    struct salvage_row *row;
    const struct salvage_column *column;
    json_t *element;
};

struct writer {
    struct salvage *s;
    FILE *out;
    size_t length; /* of the current command; 0 if there is none */
    bool guarded;  /* the group has a "wait-until" */
    /* The step at the end of the command, if it takes more values.  A "wait-until" has no
     * column. */
    const struct salvage_row *open_row;
    const struct salvage_column *open_column;
    const char *open_verb;
    struct pending *strong, *weak;
};

/*
 * Words.  Strings are quoted twice, for the tool and for the shell.
 */

static void format_atom(json_t *atom, FILE *out)
{
    if (json_is_array(atom)) {
        fputs(json_string_value(json_array_get(atom, 1)), out);
    } else {
        json_dump_callback(atom, ovnha_write_printable_json, out, JSON_ENCODE_ANY);
    }
}

/* [COLUMN=]VALUE for an array of elements; malloc'ed. */
static char *format_value(const struct salvage_column *column, bool named,
                          json_t *elements)
{
    const bool is_bare = column->is_scalar && json_array_size(elements) == 1 && named;
    char *text = NULL;
    size_t size, i;
    json_t *element;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        return NULL;
    }
    fprintf(out, "%s%s%s", named ? column->name : "", named ? "=" : "",
            is_bare          ? ""
            : column->is_map ? "{"
                             : "[");
    json_array_foreach(elements, i, element)
    {
        fputs(i > 0 ? "," : "", out);
        format_atom(column->is_map ? json_array_get(element, 0) : element, out);
        if (column->is_map) {
            putc('=', out);
            format_atom(json_array_get(element, 1), out);
        }
    }
    fputs(is_bare ? "" : column->is_map ? "}" : "]", out);
    fclose(out);
    return text;
}

/* COLUMN:KEY{=}[VALUE], for the pair that a change replaces; malloc'ed. */
static char *format_key_test(const struct salvage_change *c)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        return NULL;
    }
    fprintf(out, "%s:", c->column->name);
    format_atom(json_array_get(c->now ? c->now : c->saved, 0), out);
    fputs("{=}[", out);
    if (c->now) {
        format_atom(json_array_get(c->now, 1), out);
    }
    putc(']', out);
    fclose(out);
    return text;
}

/* Frees `text`.  Returns the size of the argument. */
static size_t write_word(struct writer *w, char *text)
{
    const size_t length = text ? strlen(text) : 0;

    w->s->out_of_memory |= !text;
    putc(' ', w->out);
    ovnha_shell_print_quoted(w->out, text ? text : "");
    free(text);
    return length + 1 + sizeof(char *);
}

/* Steals the reference to `elements`.  Returns the size of the argument. */
static size_t write_value(struct writer *w, const struct salvage_column *column,
                          bool named, json_t *elements)
{
    char *text = elements ? format_value(column, named, elements) : NULL;

    json_decref(elements);
    return write_word(w, text);
}

/* Steals the reference to `cells`. */
static json_t *elements_of(const struct salvage_column *column, json_t *cells)
{
    json_t *elements = json_array(), *element;
    const char *key;

    json_object_foreach(json_object_get(cells, column->name), key, element)
    {
        json_array_append(elements, element);
    }
    json_decref(cells);
    return elements;
}

static json_t *alone(json_t *element)
{
    return json_pack("[O*]", element);
}

/*
 * Commands.
 */

static void end_command(struct writer *w)
{
    fputs(w->length ? "\n" : "", w->out);
    if (w->length > ARGUMENT_MAX) {
        fputs("# If a value above is too long for a command line, use "
              "'ovnha salvage --apply'.\n",
              w->out);
    }
    w->length = 0;
    w->open_row = NULL;
}

/* Called wherever the database is valid. */
static void allow_split(struct writer *w)
{
    if (w->length > COMMAND_BYTES) {
        end_command(w);
    }
}

static void begin_step(struct writer *w, const char *verb, struct salvage_row *row)
{
    const char *table = row->table->name, *uuid = salvage_present(row)->uuid;

    if (w->length == 0) {
        fprintf(w->out, "%s --no-leader-only%s", w->s->database->client_tool,
                w->guarded ? " --timeout=" GUARD_TIMEOUT : "");
    }
    if (strcmp(verb, "create") == 0) {
        fprintf(w->out, " \\\n    -- --id=%s create %s", uuid, table);
    } else {
        fprintf(w->out, " \\\n    -- %s %s %s", verb, table, uuid);
    }
    w->length += strlen(table) + 128; /* the other words, and pointers to them */
    w->open_row = NULL;
}

/* "add" leaves an existing key alone and "remove" matches the value too, so neither
 * overwrites a concurrent change. */
static void write_element(struct writer *w, const char *verb, struct salvage_row *row,
                          const struct salvage_column *column, json_t *element)
{
    if (!w->open_row || w->open_row != row || w->open_column != column ||
        strcmp(w->open_verb, verb) != 0) {
        begin_step(w, verb, row);
        fprintf(w->out, " %s", column->name);
        w->open_row = row;
        w->open_column = column;
        w->open_verb = verb;
    }
    w->length += write_value(w, column, false, alone(element));
}

static void write_assignment(struct writer *w, const char *verb,
                             const struct salvage_change *change, json_t *element)
{
    begin_step(w, verb, change->row);
    w->length += write_value(w, change->column, true, alone(element));
}

/*
 * New rows.
 */

static bool awaits_creation(const struct salvage_row *row)
{
    const struct salvage_change *insert = salvage_row_change(row, SALVAGE_INSERT);

    return row && insert && !insert->skipped && !row->created;
}

static void defer(struct writer *w, struct salvage_row *row,
                  const struct salvage_column *column, json_t *element)
{
    struct pending **list = column->is_weak ? &w->weak : &w->strong;
    struct pending *pending = salvage_alloc(w->s, sizeof *pending);

    if (pending) {
        *pending = (struct pending){
            .next = *list, .row = row, .column = column, .element = json_incref(element)};
        *list = pending;
    }
}

/* Writes the part of a column that goes into the "create", and defers the rest.  Appends
 * to `needed` [TABLE, UUID] of each row that must be created in the same transaction. */
static void write_initial(struct writer *w, struct salvage_row *row,
                          const struct salvage_column *column, json_t *cells,
                          json_t *needed)
{
    json_t *elements = json_array(), *element;
    size_t bytes = 0;
    const char *key;

    json_object_foreach(json_object_get(cells, column->name), key, element)
    {
        const struct salvage_row *target = salvage_target(w->s, column, element);
        const bool is_new = awaits_creation(target);
        const bool required = column->omitted && json_array_size(elements) == 0;

        bytes += json_dumpb(element, NULL, 0, JSON_ENCODE_ANY);
        if (!required && (is_new || (!column->is_scalar && bytes > INLINE_BYTES))) {
            defer(w, row, column, element);
            continue;
        }
        json_array_append(elements, element);
        if (is_new) {
            json_array_append_new(needed,
                                  json_pack("[s,s]", target->table->name, target->uuid));
        }
    }
    if (json_array_size(elements) > 0) {
        w->length += write_value(w, column, true, json_incref(elements));
    }
    json_decref(elements);
}

/* "create" requires a column, even for a row that has only defaults. */
static void write_default(struct writer *w, const struct salvage_table *table)
{
    SALVAGE_FOREACH_COLUMN(column, table)
    {
        if (column->known && !column->ignored) {
            w->length += write_value(w, column, true, alone(column->omitted));
            return;
        }
    }
}

static struct salvage_row *needed_row(const struct salvage *s, json_t *pair)
{
    return salvage_row(s, salvage_table(s, json_string_value(json_array_get(pair, 0))),
                       json_string_value(json_array_get(pair, 1)));
}

static void create(struct writer *w, struct salvage_row *first)
{
    json_auto_t *needed = json_pack("[[s,s]]", first->table->name, first->uuid);

    for (size_t i = 0; i < json_array_size(needed); i++) {
        struct salvage_row *row = needed_row(w->s, json_array_get(needed, i));

        if (!awaits_creation(row)) {
            continue;
        }
        json_t *cells = salvage_saved_cells(w->s, row);

        row->created = true;
        begin_step(w, "create", row);
        const size_t length = w->length;

        SALVAGE_FOREACH_COLUMN(column, row->table)
        {
            if (column->known && !salvage_is_derived(column, cells) &&
                !salvage_is_default(column, cells)) {
                write_initial(w, row, column, cells, needed);
            }
        }
        if (w->length == length) {
            write_default(w, row->table);
        }
        json_decref(cells);
    }
}

/* A child row is created in the transaction that first refers to it. */
static void create_target(struct writer *w, const struct salvage_column *column,
                          json_t *element)
{
    struct salvage_row *target = salvage_target(w->s, column, element);

    if (awaits_creation(target)) {
        create(w, target);
    }
}

static void write_pending(struct writer *w, struct pending **list)
{
    while (*list) {
        struct pending *pending = *list;

        *list = pending->next;
        allow_split(w);
        create_target(w, pending->column, pending->element);
        write_element(w, "add", pending->row, pending->column, pending->element);
        json_decref(pending->element);
        free(pending);
    }
}

/*
 * Guards.  They precede the changes of their group.
 */

static bool is_too_long(json_t *elements)
{
    return json_dumpb(elements, NULL, 0, JSON_COMPACT) > GUARD_BYTES;
}

/* Whether a column of a deleted row is left to empty_large_columns(). */
static bool is_emptied(const struct salvage_row *row, const struct salvage_column *column,
                       json_t *elements)
{
    return row->table->is_root && !column->is_scalar && !column->omitted &&
           is_too_long(elements);
}

static void guard_column(struct writer *w, struct salvage_row *row,
                         const struct salvage_column *column, json_t *elements)
{
    allow_split(w);
    if (w->open_row != row || w->open_column) {
        begin_step(w, "wait-until", row);
        w->open_row = row;
        w->open_column = NULL;
    }
    w->length += write_value(w, column, true, json_incref(elements));
}

static void guard_deletion(struct writer *w, struct salvage_row *row)
{
    json_auto_t *cells = salvage_server_cells(w->s, row);

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        json_t *elements = elements_of(column, json_incref(cells));

        if (column->known && !salvage_is_derived(column, cells) &&
            !is_emptied(row, column, elements)) {
            guard_column(w, row, column, elements);
        }
        json_decref(elements);
    }
}

/* A value that is too long for one argument is removed element by element, and the guard
 * then requires that nothing is left. */
static void empty_large_columns(struct writer *w, struct salvage_row *row)
{
    json_t *cells = salvage_server_cells(w->s, row), *element;
    size_t i;

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        json_t *elements = elements_of(column, json_incref(cells));

        if (column->known && is_emptied(row, column, elements)) {
            json_array_foreach(elements, i, element)
            {
                allow_split(w);
                write_element(w, "remove", row, column, element);
            }
            json_array_clear(elements);
            guard_column(w, row, column, elements);
        }
        json_decref(elements);
    }
    json_decref(cells);
}

/* Additions to other sets and removals from them commute with those of other clients. */
static bool needs_guard(const struct salvage_change *c)
{
    return c->kind == SALVAGE_DELETE ||
           (c->kind == SALVAGE_UPDATE && (c->column->is_scalar || c->column->is_map ||
                                          c->column->is_whole || c->column->omitted));
}

/* A scalar has its guard next to the "set".  `previous` may be NULL. */
static void write_guard(struct writer *w, const struct salvage_change *c,
                        const struct salvage_change *previous)
{
    if (c->kind == SALVAGE_DELETE) {
        guard_deletion(w, c->row);
    } else if (c->column->is_map) {
        allow_split(w);
        begin_step(w, "wait-until", c->row);
        w->length += write_word(w, format_key_test(c));
    } else if (!c->column->is_scalar &&
               !(previous && previous->row == c->row && previous->column == c->column)) {
        json_t *elements =
            elements_of(c->column, salvage_server_cells(w->s, salvage_present(c->row)));

        guard_column(w, c->row, c->column, elements);
        json_decref(elements);
    }
}

/*
 * Groups.
 */

static enum phase phase_of(const struct salvage_change *c)
{
    switch (c->kind) {
    case SALVAGE_INSERT:
        return PHASE_ADD;
    case SALVAGE_DELETE:
        return c->row->table->is_referenced ? PHASE_DESTROY : PHASE_REMOVE;
    case SALVAGE_UPDATE:
        break;
    }
    if (c->saved) {
        return c->column->is_weak ? PHASE_WEAK : PHASE_ADD;
    }
    return c->column->omitted || (c->from && c->from->adopter) ? PHASE_RELEASE
                                                               : PHASE_REMOVE;
}

static void write_update(struct writer *w, const struct salvage_change *c)
{
    create_target(w, c->column, c->saved);
    if (c->column->is_scalar) {
        write_assignment(w, "wait-until", c, c->now);
        write_assignment(w, "set", c, c->saved);
        return;
    }
    if (c->now) {
        write_element(w, "remove", c->row, c->column, c->now);
    }
    if (c->saved) {
        write_element(w, "add", c->row, c->column, c->saved);
    }
}

/* Child rows come and go with the references to them. */
static void write_change(struct writer *w, const struct salvage_change *c)
{
    allow_split(w);
    if (c->kind == SALVAGE_UPDATE) {
        write_update(w, c);
    } else if (c->row->table->is_root && c->kind == SALVAGE_INSERT) {
        create(w, c->row);
    } else if (c->row->table->is_root) {
        empty_large_columns(w, c->row);
        begin_step(w, "destroy", c->row);
    }
    write_pending(w, &w->strong);
}

static void write_group(struct writer *w, const struct salvage_change *first)
{
    w->guarded = false;
    for (const struct salvage_change *c = first; c; c = c->next_in_group) {
        w->guarded = w->guarded || needs_guard(c);
    }
    for (const struct salvage_change *c = first, *previous = NULL; c;
         previous = c, c = c->next_in_group) {
        if (needs_guard(c)) {
            write_guard(w, c, previous);
        }
    }
    for (int phase = PHASE_REMOVE; phase <= PHASE_DESTROY; phase++) {
        for (const struct salvage_change *c = first; c; c = c->next_in_group) {
            if (phase_of(c) == (enum phase)phase) {
                write_change(w, c);
            }
        }
        write_pending(w, &w->weak);
    }
    end_command(w);
}

/* The whole values of an updated column, with a command that would restore it exactly. */
static void write_comparison(struct writer *w, struct salvage_change *first)
{
    const struct salvage_change *c = first, *end = salvage_column_end(first);
    struct salvage_row *present = salvage_present(first->row);

    while (c != end && (salvage_is_link(c) || salvage_is_unlink(c))) {
        c = c->next;
    }
    if (c == end || !c->column || !present->on_server) {
        return;
    }
    fputs("# now", w->out);
    write_value(w, c->column, true,
                elements_of(c->column, salvage_server_cells(w->s, present)));
    fprintf(w->out, ":\n# %s set %s %s", w->s->database->client_tool,
            present->table->name, present->uuid);
    write_value(w, c->column, true,
                elements_of(c->column, salvage_saved_cells(w->s, c->row)));
    putc('\n', w->out);
}

/* The test keeps a second run from removing a reference that the first has restored. */
static void write_removal(struct writer *w, json_t *entry)
{
    const char *tool = w->s->database->client_tool;
    const struct salvage_table *table =
        salvage_table(w->s, ovnha_json_string(entry, "table"));
    const struct salvage_column *column =
        table ? salvage_column(table, ovnha_json_string(entry, "column")) : NULL;
    json_t *element;
    size_t i;

    if (!column || !column->is_reference) {
        return;
    }
    json_array_foreach(json_array_get(json_object_get(entry, "value"), 1), i, element)
    {
        /* "get" can find the IDL's placeholder for the missing row. */
        fprintf(w->out,
                "# A dangling reference crashes the server if its row returns.\n"
                "rows=$(%s --no-leader-only --bare --columns=_uuid list %s)\n"
                "echo \"$rows\" | grep -q %s || "
                "%s --no-leader-only --if-exists remove %s %s %s",
                tool, column->target->name, salvage_target_uuid(column, element), tool,
                table->name, ovnha_json_string(entry, "uuid"), column->name);
        write_value(w, column, false, alone(element));
        putc('\n', w->out);
    }
}

static void write_removals(struct writer *w, json_t *dangling)
{
    if (!json_incref(dangling) &&
        ovnha_weak_refs_find(w->s->server, &dangling, NULL) != OVNHA_OK) {
        w->s->out_of_memory = true;
    }
    for (size_t i = 0; w->s->summary.to_apply > 0 && i < json_array_size(dangling); i++) {
        write_removal(w, json_array_get(dangling, i));
    }
    json_decref(dangling);
}

static bool is_in_group(const struct salvage_row *row, struct salvage_change *change)
{
    row = row->on_server && row->twin ? row->twin : row;
    return row->change && salvage_group(row->change) == salvage_group(change);
}

/* The tools abort if they create a row whose UUID is already in the transaction. */
static void refuse_namesakes(const struct writer *w, const struct salvage_row *row)
{
    for (const struct salvage_row *other = row->namesake; other != row;
         other = other->namesake) {
        if (is_in_group(other, row->change)) {
            fprintf(w->out,
                    "echo \"%s cannot write the UUID %s to two tables at once: "
                    "run 'ovnha salvage --apply' instead\" >&2; exit 1\n",
                    w->s->database->client_tool, row->uuid);
        }
    }
}

void ovnha_salvage_print_script(struct salvage *s, json_t *dangling, FILE *out)
{
    struct writer w = {.s = s, .out = out};

    salvage_describe(s, "# ", out);
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (awaits_creation(row)) {
            refuse_namesakes(&w, row);
        }
    }
    write_removals(&w, dangling);
    for (struct salvage_change *c = s->changes; c; c = salvage_column_end(c)) {
        write_comparison(&w, c);
    }
    /* Chain the applied changes of each group, in order; the root keeps the end. */
    for (struct salvage_change *c = s->changes; c; c = c->next) {
        struct salvage_change *root = salvage_group(c);

        if (!c->skipped) {
            *(root->last_in_group ? &root->last_in_group->next_in_group
                                  : &root->first_in_group) = c;
            root->last_in_group = c;
        }
    }
    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        write_group(&w, c->first_in_group);
    }
}
