/* SPDX-License-Identifier: Apache-2.0 */
/* A difference as commands that somebody reviews, and runs.
 *
 * Rows that point to each other have to come back in one transaction, so each such group
 * is one command line of ovn-nbctl and its like: a row that others point to is @N there
 * (ovs-vsctl(8), "--id").  Strings are always quoted twice, for the tool and for the
 * shell: no name can become an option, a set or a command. */

#include <ovnha/salvage.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../copies/row_index.h"
#include "libovnha/base/shell_word.h"

struct writer {
    FILE *out;
    const struct ovnha_database *database;
    json_t *rows;
    json_t *number; /* {UUID: index in `rows`} */
    size_t *group;  /* of each row: the lowest index in its group ... */
    size_t *next;   /* ... and the next one in it; 0: there is none */
};

/*
 * Groups.
 */

static size_t group_of(const struct writer *w, size_t i)
{
    while (w->group[i] != i) {
        i = w->group[i];
    }
    return i;
}

/* The number of the missing row that an atom points to, or -1. */
static long points_to(const struct writer *w, json_t *atom)
{
    const char *uuid = atom_uuid(atom);
    json_t *number = uuid ? json_object_get(w->number, uuid) : NULL;

    return number ? (long)json_integer_value(number) : -1;
}

/* One group of a row and all that a value of it points to. */
static void unite(struct writer *w, size_t row, json_t *value)
{
    const long other = points_to(w, value);
    json_t *element;
    size_t i;

    if (other >= 0) {
        const size_t a = group_of(w, row), b = group_of(w, (size_t)other);

        w->group[a > b ? a : b] = a < b ? a : b;
        return;
    }
    json_array_foreach(value, i, element)
    {
        unite(w, row, element);
    }
}

static void find_groups(struct writer *w)
{
    json_t *row, *value;
    const char *column;
    size_t i, first;

    json_array_foreach(w->rows, i, row)
    {
        w->group[i] = i;
        json_object_set_new(w->number, json_string_value(json_object_get(row, "uuid")),
                            json_integer((json_int_t)i));
    }
    json_array_foreach(w->rows, i, row)
    {
        json_object_foreach(json_object_get(row, "row"), column, value)
        {
            unite(w, i, value);
        }
    }
    for (i = json_array_size(w->rows); i-- > 0;) {
        first = group_of(w, i);
        if (first != i) {
            w->next[i] = w->next[first];
            w->next[first] = i;
        }
    }
}

/*
 * Words.
 */

static void write_atom(const struct writer *w, FILE *out, json_t *atom)
{
    const long number = points_to(w, atom);

    if (number >= 0) {
        fprintf(out, "@r%ld", number);
    } else if (json_is_array(atom)) {
        fputs(json_string_value(json_array_get(atom, 1)), out);
    } else {
        json_dumpf(atom, out, JSON_ENCODE_ANY | JSON_COMPACT);
    }
}

static void write_value(const struct writer *w, FILE *out, json_t *value)
{
    const bool is_map = is_tagged(value, "map");
    json_t *element;
    size_t i;

    if (!is_map && !is_tagged(value, "set")) {
        write_atom(w, out, value);
        return;
    }
    putc(is_map ? '{' : '[', out);
    json_array_foreach(json_array_get(value, 1), i, element)
    {
        fputs(i > 0 ? "," : "", out);
        if (is_map) {
            write_atom(w, out, json_array_get(element, 0));
            putc('=', out);
            write_atom(w, out, json_array_get(element, 1));
        } else {
            write_atom(w, out, element);
        }
    }
    putc(is_map ? '}' : ']', out);
}

/* COLUMN=VALUE, quoted. */
static void write_assignment(const struct writer *w, const char *column, json_t *value)
{
    char *text = NULL;
    size_t size;
    FILE *word = open_memstream(&text, &size);

    if (word) {
        fprintf(word, "%s=", column);
        write_value(w, word, value);
        fclose(word);
        putc(' ', w->out);
        ovnha_shell_print_quoted(w->out, text);
    }
    free(text);
}

/*
 * Lines.
 */

static const char *member(json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));

    return text ? text : "";
}

static void write_group(const struct writer *w, size_t group, json_t *links)
{
    json_t *row, *value, *link;
    const char *column;
    size_t i = group;

    fprintf(w->out, "%s --no-leader-only", w->database->client_tool);
    do {
        row = json_array_get(w->rows, i);
        fprintf(w->out, " \\\n    -- --id=@r%zu create %s", i, member(row, "table"));
        json_object_foreach(json_object_get(row, "row"), column, value)
        {
            write_assignment(w, column, value);
        }
        i = w->next[i];
    } while (i > 0);
    json_array_foreach(links, i, link)
    {
        json_t *number = json_object_get(w->number, member(link, "to"));
        const size_t to = (size_t)json_integer_value(number);

        if (number && group_of(w, to) == group) {
            fprintf(w->out, " \\\n    -- add %s %s %s @r%zu", member(link, "table"),
                    member(link, "uuid"), member(link, "column"), to);
        }
    }
    fputs("\n", w->out);
}

static void write_change(const struct writer *w, json_t *change)
{
    fputs("# now", w->out);
    write_assignment(w, member(change, "column"), json_object_get(change, "now"));
    fprintf(w->out, ":\n# %s set %s %s", w->database->client_tool,
            member(change, "table"), member(change, "uuid"));
    write_assignment(w, member(change, "column"), json_object_get(change, "saved"));
    fputs("\n", w->out);
}

char *ovnha_salvage_commands(const struct ovnha_database *database, json_t *difference)
{
    struct writer w = {.database = database,
                       .rows = json_object_get(difference, "rows"),
                       .number = json_object()};
    char *text = NULL;
    size_t size, i;
    json_t *change;

    w.group = calloc(json_array_size(w.rows) + 1, sizeof *w.group);
    w.next = calloc(json_array_size(w.rows) + 1, sizeof *w.next);
    w.out = open_memstream(&text, &size);
    if (w.group && w.next && w.out) {
        find_groups(&w);
        for (i = 0; i < json_array_size(w.rows); i++) {
            if (w.group[i] == i) {
                write_group(&w, i, json_object_get(difference, "links"));
            }
        }
        json_array_foreach(json_object_get(difference, "changed"), i, change)
        {
            write_change(&w, change);
        }
    }
    if (w.out) {
        fclose(w.out);
    }
    free(w.group);
    free(w.next);
    json_decref(w.number);
    return text;
}
