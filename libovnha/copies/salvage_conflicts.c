/* SPDX-License-Identifier: Apache-2.0 */
/* Skips the changes that would break references or indexes, and groups the others. */
#include "salvage_model.h"

#include <stdlib.h>

enum edge_kind {
    NEEDS, /* `from` can be applied only together with `to` */
    HOLDS, /* ... and keeps the row that `to` inserts from being garbage collected */
    JOINS, /* they merely belong in one transaction */
};

struct edge {
    struct edge *next;
    struct salvage_change *from, *to;
    enum edge_kind kind;
};

struct graph {
    struct salvage *s;
    struct edge *edges;
    bool may_orphan; /* some row has a `dropper` */
};

static void add_edge(struct graph *g, struct salvage_change *from,
                     struct salvage_change *to, enum edge_kind kind)
{
    struct edge *edge = salvage_alloc(g->s, sizeof *edge);

    if (edge) {
        *edge = (struct edge){.next = g->edges, .from = from, .to = to, .kind = kind};
        g->edges = edge;
    }
}

/* The greater reason wins, so one that cannot be forced is never hidden. */
static void flag(struct salvage_change *change, enum salvage_conflict conflict)
{
    change->conflict = conflict > change->conflict ? conflict : change->conflict;
}

/*
 * References.
 */

static void add_reference(struct graph *g, struct salvage_change *change,
                          const struct salvage_column *column, struct salvage_row *target)
{
    struct salvage_change *insert = salvage_row_change(target, SALVAGE_INSERT);
    /* The server drops a dangling weak reference, and the rest of a new row is valid. */
    const bool dispensable =
        column->is_weak && change->kind == SALVAGE_INSERT && !column->omitted;

    if (insert) {
        add_edge(g, change, insert,
                 dispensable       ? JOINS
                 : column->is_weak ? NEEDS
                                   : HOLDS);
    } else if (!target || !target->on_server) {
        flag(change, dispensable ? SALVAGE_NO_CONFLICT : SALVAGE_TARGET_GONE);
    } else if (salvage_row_change(target, SALVAGE_DELETE)) {
        flag(target->change, column->is_weak ? SALVAGE_CHANGED : SALVAGE_IN_USE);
        if (!column->is_weak) {
            target->adopter = change;
        }
    } else if (!column->is_weak && !target->table->is_root) {
        target->adopter = change;
        if (target->twin) {
            flag(change, SALVAGE_DUPLICATE); /* it would get a second parent */
        }
    }
}

static void add_inserted_reference(void *aux, struct salvage_row *row,
                                   const struct salvage_column *column,
                                   struct salvage_row *target)
{
    add_reference(aux, row->change, column, target);
}

/* Dropping the last strong reference to a child row deletes it.  That is allowed only if
 * the child's own deletion, or its move to another parent, is applied too. */
static void drop_reference(struct graph *g, struct salvage_change *change,
                           const struct salvage_column *column,
                           struct salvage_row *target)
{
    struct salvage_change *deletion = salvage_row_change(target, SALVAGE_DELETE);
    const bool is_child = target && !column->is_weak && !target->table->is_root;

    if (deletion && (is_child || change->kind == SALVAGE_UPDATE)) {
        add_edge(g, change, deletion, NEEDS);
    } else if (is_child && target->adopter) {
        add_edge(g, change, target->adopter, NEEDS);
        add_edge(g, target->adopter, change, NEEDS);
    } else if (is_child && g->s->is_undo && change->row->on_server &&
               !target->is_daemons) {
        target->dropper = change;
        target->n_dropped++;
        g->may_orphan = true;
    }
}

static struct salvage_change *find_removal(struct salvage_row *row,
                                           const struct salvage_column *column,
                                           const struct salvage_row *target)
{
    row = row->twin ? row->twin : row;
    for (struct salvage_change *c = row->change; c && c->row == row; c = c->next) {
        if (c->kind == SALVAGE_DELETE || (c->column == column && c->from == target)) {
            return c;
        }
    }
    return NULL;
}

static void check_server_reference(void *aux, struct salvage_row *row,
                                   const struct salvage_column *column,
                                   struct salvage_row *target)
{
    struct salvage_change *deletion = salvage_row_change(target, SALVAGE_DELETE);

    if (target && !column->is_weak) {
        target->n_holders++;
    }
    if (salvage_row_change(row, SALVAGE_DELETE)) {
        drop_reference(aux, row->change, column, target);
    }
    if (!deletion) {
        return;
    }
    struct salvage_change *removal = find_removal(row, column, target);

    if (removal) {
        add_edge(aux, deletion, removal, NEEDS);
    } else {
        flag(deletion, column->is_weak ? SALVAGE_CHANGED : SALVAGE_IN_USE);
    }
}

static void check_references(struct graph *g)
{
    struct salvage *s = g->s;
    bool deletes = false;

    for (struct salvage_change *c = s->changes; c; c = c->next) {
        if (c->kind == SALVAGE_INSERT) {
            json_t *cells = salvage_saved_cells(s, c->row);

            salvage_visit_references(s, c->row, cells, add_inserted_reference, g);
            json_decref(cells);
        } else if (c->saved && c->column->is_reference) {
            add_reference(g, c, c->column, c->to);
        }
        deletes = deletes || c->kind == SALVAGE_DELETE;
    }
    for (struct salvage_change *c = s->changes; c; c = c->next) {
        if (c->from) {
            drop_reference(g, c, c->column, c->from);
        }
    }
    for (struct salvage_row *row = s->rows; row && (deletes || g->may_orphan);
         row = row->next) {
        json_t *cells = salvage_server_cells(s, row);

        salvage_visit_references(s, row, cells, check_server_reference, g);
        json_decref(cells);
    }
    /* A later change has removed the row's other parents. */
    for (struct salvage_row *row = s->rows; row && g->may_orphan; row = row->next) {
        if (row->dropper && row->n_dropped >= row->n_holders) {
            flag(row->dropper, SALVAGE_CHANGED);
        }
    }
}

/*
 * Indexes.
 */

static bool changes_key(const struct salvage_change *change, json_t *index)
{
    json_t *name;
    size_t i;

    json_array_foreach(index, i, name)
    {
        if (change->kind != SALVAGE_UPDATE ||
            salvage_column(change->row->table, json_string_value(name)) ==
                change->column) {
            return true;
        }
    }
    return false;
}

struct index {
    const struct salvage_table *table;
    json_t *columns;
};

/* `change` gives a row the key that `holder` has on the server. */
static void require_key(struct graph *g, struct salvage_change *change,
                        struct salvage_row *holder, const struct index *index)
{
    for (struct salvage_change *c = holder->change; c && c->row == holder; c = c->next) {
        if (changes_key(c, index->columns)) {
            add_edge(g, change, c, NEEDS);
            return;
        }
    }
    flag(change, SALVAGE_DUPLICATE);
}

static void read_keys(struct salvage *s, const struct index *index,
                      struct salvage_keys *keys)
{
    for (struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->table == index->table && row->on_server) {
            json_t *cells = salvage_server_cells(s, row);

            salvage_keys_add(s, keys, salvage_hash(row->table, index->columns, cells),
                             row);
            json_decref(cells);
        }
    }
    salvage_keys_sort(keys);
}

/* Rows that had a key at different times cannot all get it back. */
static void check_claims(struct salvage_keys *claims, const struct index *index)
{
    salvage_keys_sort(claims);
    for (size_t i = 1; i < claims->n; i++) {
        struct salvage_row *row = claims->entries[i].row;

        for (struct salvage_change *c = row->change;
             c && c->row == row && claims->entries[i].key == claims->entries[i - 1].key;
             c = c->next) {
            if (changes_key(c, index->columns)) {
                flag(c, SALVAGE_DUPLICATE);
            }
        }
    }
}

static void check_index(struct graph *g, const struct index *index)
{
    struct salvage_keys keys = {.n = 0}, claims = {.n = 0};
    const struct salvage_row *claimant = NULL;
    bool keys_known = false;

    for (struct salvage_change *c = g->s->changes; c; c = c->next) {
        if (c->row->table != index->table || c->kind == SALVAGE_DELETE ||
            !changes_key(c, index->columns)) {
            continue;
        }
        if (!keys_known) {
            read_keys(g->s, index, &keys);
            keys_known = true;
        }
        json_t *cells = salvage_saved_cells(g->s, c->row);
        const uint64_t key = salvage_hash(index->table, index->columns, cells);
        const size_t i = salvage_keys_find(&keys, key);

        if (i < keys.n && keys.entries[i].key == key &&
            keys.entries[i].row != salvage_present(c->row)) {
            require_key(g, c, keys.entries[i].row, index);
        }
        if (c->row != claimant && g->s->is_undo && !salvage_must_skip(g->s, c)) {
            salvage_keys_add(g->s, &claims, key, c->row);
            claimant = c->row;
        }
        json_decref(cells);
    }
    check_claims(&claims, index);
    free(claims.entries);
    free(keys.entries);
}

static void check_indexes(struct graph *g, const struct salvage_table *table)
{
    struct index index = {.table = table};
    size_t i;

    json_array_foreach(table->indexes, i, index.columns)
    {
        check_index(g, &index);
    }
}

static void note_claim(void *aux, struct salvage_change *change,
                       struct salvage_change *release, enum salvage_conflict conflict)
{
    flag(change, conflict);
    if (release) {
        add_edge(aux, change, release, NEEDS);
    }
}

/*
 * Consequences.
 */

static bool skip_dependent(struct salvage_change *change)
{
    if (change->skipped) {
        return false;
    }
    change->skipped = true;
    change->conflict = SALVAGE_DEPENDS;
    return true;
}

/* True if it skipped another change. */
static bool propagate(struct graph *g)
{
    bool more = false;

    for (struct salvage_change *c = g->s->changes; c; c = c->next) {
        c->row->held = false;
    }
    for (const struct edge *edge = g->edges; edge; edge = edge->next) {
        if (edge->kind != JOINS && edge->to->skipped) {
            more = skip_dependent(edge->from) || more;
        }
        edge->to->row->held |= edge->kind == HOLDS && !edge->from->skipped;
    }
    for (struct salvage_change *c = g->s->changes; c; c = c->next) {
        if (c->kind == SALVAGE_INSERT && !c->row->table->is_root && !c->row->held) {
            more = skip_dependent(c) || more;
        }
    }
    return more;
}

struct salvage_change *salvage_group(struct salvage_change *change)
{
    while (change->group) {
        if (change->group->group) {
            change->group = change->group->group;
        }
        change = change->group;
    }
    return change;
}

static void join(struct salvage_change *a, struct salvage_change *b)
{
    a = salvage_group(a);
    b = salvage_group(b);
    if (a != b) {
        b->group = a;
    }
}

static void find_groups(struct graph *g)
{
    for (const struct edge *edge = g->edges; edge; edge = edge->next) {
        if (!edge->from->skipped && !edge->to->skipped) {
            join(edge->from, edge->to);
        }
    }
    for (struct salvage_change *c = g->s->changes; c; c = c->next) {
        join(c->row->change, c);
    }
}

void salvage_resolve(struct salvage *s)
{
    struct graph g = {.s = s};

    check_references(&g);
    for (const struct salvage_table *t = s->tables; t < s->tables + s->n_tables; t++) {
        check_indexes(&g, t);
    }
    salvage_check_claims(s, note_claim, &g);
    for (struct salvage_change *c = s->changes; c; c = c->next) {
        c->skipped = salvage_must_skip(s, c);
    }
    while (propagate(&g)) {
    }
    find_groups(&g);
    while (g.edges) {
        struct edge *next = g.edges->next;

        free(g.edges);
        g.edges = next;
    }
}
