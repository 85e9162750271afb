/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SALVAGE_MODEL_H
#define LIBOVNHA_SALVAGE_MODEL_H

#include <stdint.h>

#include "../ovsdb/row_store.h"
#include "inheritance.h"
#include "salvage_plan.h"

/* Internal to salvage_*.c: the state of one three-way comparison.
 *
 * The preserved file is a log, and the server descends from some prefix of it.  Records
 * are numbered from 1, and "time" means a record's number.  Three bounds locate the end
 * of the prefix; see struct salvage_bounds.
 *
 * The unit of comparison is the cell: a scalar, a set element or a map key.  The cells of
 * a row are {COLUMN: {KEY: ELEMENT}}, where ELEMENT is an atom or a pair (RFC 7047) and
 * KEY is "" for a scalar.  They are built for one row at a time, because a jansson tree
 * takes about 30 times the size of its text.
 *
 * undo_*.c find their changes in another way, and share the steps that follow. */
#pragma GCC visibility push(hidden)

#define SALVAGE_NEVER       UINT32_MAX
#define SALVAGE_LOST_FORMAT 2 /* of OVNHA_ASIDE_LOST; that of 0.2.0 has no number */

struct salvage_column {
    const char *name;
    size_t index;
    json_t *initial;          /* default element in the file; NULL if that is empty */
    json_t *omitted;          /* the same in the server's schema */
    const char *derived_from; /* see ovnha_column_derived_from() */
    bool known;               /* the server's schema has it */
    bool ignored;             /* derived or ephemeral */
    bool is_map;
    bool is_scalar;     /* at most one element, in both schemas */
    bool is_whole;      /* a set that clients replace as a whole */
    bool diff_is_value; /* at most one element in the file */
    bool has_real_key, has_real_value;
    bool is_reference, is_weak;
    const struct salvage_table *target; /* of a reference */
};

struct salvage_table {
    const char *name;
    json_t *indexes; /* borrowed; may be NULL */
    bool known;
    bool is_global;     /* the table with exactly one row */
    bool is_root;       /* its rows are not garbage collected */
    bool merges_sets;   /* clients change its sets element by element */
    bool is_referenced; /* some column refers to it strongly */
    size_t n_columns;
    struct salvage_column *columns;
};

/* What one record says about one row. */
struct salvage_fragment {
    struct salvage_fragment *next;
    uint32_t time;
    bool is_diff;
    bool is_insert;
    char text[]; /* JSON; empty for a deletion */
};

struct salvage_row {
    char uuid[OVNHA_UUID_SIZE]; /* first, because the row is its own search key */
    bool in_file;               /* at the end of the log */
    bool on_server;
    bool is_daemons;
    bool is_equal;       /* written once, and the same on the server */
    bool held;           /* an applied change refers to it strongly */
    bool created;        /* by the script so far */
    uint32_t born, died; /* first insertion (0: never in the log), last deletion */
    uint64_t listed;     /* columns in the stored result, by index modulo 64 */
    struct salvage_table *table;
    struct salvage_fragment *first, *last;
    /* A ring of the rows with this UUID, which is unique only within a table. */
    struct salvage_row *namesake;
    struct salvage_row *twin;   /* the same row, recreated with another UUID; mutual */
    struct salvage_row *parent; /* a row that refers to it strongly */
    struct salvage_change *change, *adopter; /* its first one; one that refers to it */
    /* For an undo. */
    struct salvage_change *dropper; /* one that removes a strong reference to it */
    size_t n_holders, n_dropped;    /* strong references on the server; removed ones */
    json_t *allocated;              /* {COLUMN: VALUE}: derived values to insert too */
    struct salvage_row *next;
};

enum salvage_kind { SALVAGE_INSERT, SALVAGE_UPDATE, SALVAGE_DELETE };

enum salvage_conflict {
    SALVAGE_NO_CONFLICT,
    /* These can be forced. */
    SALVAGE_CHANGED,
    SALVAGE_UNCERTAIN,
    SALVAGE_RECREATED,
    SALVAGE_TAKEN,
    SALVAGE_PARTIAL,
    /* These cannot. */
    SALVAGE_NO_SCHEMA,
    SALVAGE_ROW_GONE,
    SALVAGE_TARGET_GONE,
    SALVAGE_IN_USE,
    SALVAGE_DUPLICATE,
    SALVAGE_DEPENDS,
};

/* The changes of a row are adjacent in the list, and so are those of a column. */
struct salvage_change {
    struct salvage_change *next;
    struct salvage_row *row;
    enum salvage_kind kind;
    enum salvage_conflict conflict;
    bool skipped;
    bool unverified; /* an insert that may instead have been deleted later */
    /* Updates only.  An element is NULL where the cell is absent. */
    const struct salvage_column *column;
    json_t *saved, *now;
    struct salvage_row *to, *from; /* the rows that `saved` and `now` refer to */
    /* Changes that belong in one transaction form a tree; see salvage_group(). */
    struct salvage_change *group, *first_in_group, *last_in_group, *next_in_group;
};

enum salvage_record_kind {
    SALVAGE_ATOMIC,   /* one transaction */
    SALVAGE_BATCH,    /* possibly several: a replica merges what it receives */
    SALVAGE_SNAPSHOT, /* a whole database, from a compaction or a resync */
};

struct salvage_record {
    enum salvage_record_kind kind;
    bool proven;    /* the server has a marker that this record introduced */
    bool has_trace; /* or a UUID, which a client or a reverted host can repeat */
    uint64_t state; /* a hash of the content after it; see salvage_hash_states() */
    int64_t date;   /* in milliseconds */
};

struct salvage_bounds {
    uint32_t base;    /* all records up to this one were replicated */
    uint32_t visible; /* the server shows no trace of any record after this one */
    uint32_t lost;    /* no record from this one on was replicated */
};

struct salvage {
    const struct ovnha_salvage_request *request;
    const struct ovnha_database *database;
    bool out_of_memory;
    bool comparing; /* the request's deadline applies */
    bool timed_out;
    bool is_undo;

    json_t *file_schema, *server_schema;
    size_t n_tables;
    struct salvage_table *tables;

    struct ovnha_row_store *server;
    json_t *markers; /* {KEY: VALUE}: ovnha's keys on the server */
    void *tree;      /* of rows, for tsearch(3) */
    struct salvage_row *rows, *last_row;

    uint64_t file_size;
    uint64_t position; /* of the log in its generation; see struct ovnha_inherited */
    bool is_confirmed; /* at that position */
    uint32_t begun;    /* the first record with the marker of that generation, or 0 */
    uint32_t n_records;
    struct salvage_record *records; /* by time */
    bool compacted;                 /* the first record hides earlier history */
    struct salvage_bounds bounds;
    int stored_format; /* of the stored result; 0 if there is none */

    struct salvage_change *changes, *last_change;
    struct ovnha_salvage_summary summary;
};

/* Whether the change's own conflict prevents it. */
static inline bool salvage_must_skip(const struct salvage *s,
                                     const struct salvage_change *change)
{
    return change->conflict > (s->request->force ? SALVAGE_PARTIAL : SALVAGE_NO_CONFLICT);
}

/* salvage_schema.c */

/* Zeroed memory, or NULL and `out_of_memory` set. */
void *salvage_alloc(struct salvage *s, size_t size);
void salvage_read_schemas(struct salvage *s);
void salvage_free_schemas(struct salvage *s);
struct salvage_table *salvage_table(const struct salvage *s, const char *name);
struct salvage_column *salvage_column(const struct salvage_table *table,
                                      const char *name);

#define SALVAGE_FOREACH_COLUMN(COLUMN, TABLE)                                            \
    for (const struct salvage_column *(COLUMN) = (TABLE)->columns;                       \
         (COLUMN) < (TABLE)->columns + (TABLE)->n_columns; (COLUMN)++)

/* salvage_cells.c.  Returned JSON values are new references. */

struct salvage_row *salvage_row(const struct salvage *s,
                                const struct salvage_table *table, const char *uuid);

/* Whether the file has a row with the same UUID in another table. */
bool salvage_shares_uuid(const struct salvage_row *row);

struct salvage_row *salvage_add_row(struct salvage *s, struct salvage_table *table,
                                    const char *uuid);

/* The row that a record mentions, which is added if it is new. */
enum ovnha_result salvage_logged_row(struct salvage *s, struct salvage_table *table,
                                     const char *uuid, struct salvage_row **row,
                                     struct ovnha_err *err);

/* Appends a fragment with the members of `kind`.  `values` is NULL for a deletion. */
bool salvage_add_fragment(struct salvage *s, struct salvage_row *row, json_t *values,
                          const struct salvage_fragment *kind);
void salvage_drop_fragments(struct salvage_row *row);

/* The row's values in `store`, or NULL. */
json_t *salvage_stored_values(struct salvage *s, const struct ovnha_row_store *store,
                              const struct salvage_row *row);

/* The object `key` of `parent`, which is added if it is missing; borrowed. */
json_t *salvage_member(struct salvage *s, json_t *parent, const char *key);

/* The row itself, or the one that stands for it on the server. */
struct salvage_row *salvage_present(struct salvage_row *row);

/* The UUID that `element` refers to, and the row if it is known; else NULL. */
const char *salvage_target_uuid(const struct salvage_column *column, json_t *element);
struct salvage_row *salvage_target(const struct salvage *s,
                                   const struct salvage_column *column, json_t *element);

/* The row's insertion or deletion, if it has one of that kind; `row` may be NULL. */
struct salvage_change *salvage_row_change(const struct salvage_row *row,
                                          enum salvage_kind kind);

/* Called for each cell that the record `time` changes; absent elements are NULL. */
typedef void salvage_observer(void *aux, const struct salvage_column *column,
                              const char *key, json_t *before, json_t *after,
                              uint32_t time);

/* The cells at the end of the log, or before the row's deletion. */
json_t *salvage_replay(struct salvage *s, const struct salvage_row *row,
                       salvage_observer *observe, void *aux);

/* Replaces references to recreated rows, and drops those to daemons' rows that are gone.
 * Steals the reference to `cells`. */
json_t *salvage_translate(struct salvage *s, const struct salvage_table *table,
                          json_t *cells);

/* The cells in the file, translated, and those on the server. */
json_t *salvage_saved_cells(struct salvage *s, const struct salvage_row *row);
json_t *salvage_server_cells(struct salvage *s, const struct salvage_row *row);

/* Whether daemons fill `column` in the row with these cells. */
bool salvage_is_derived(const struct salvage_column *column, json_t *cells);

/* A set or map of `elements`, an array whose reference is stolen. */
json_t *salvage_collection(const struct salvage_column *column, json_t *elements);

/* A column's value (RFC 7047), and whether that is the server's default. */
json_t *salvage_value(const struct salvage_column *column, json_t *cells);
bool salvage_is_default(const struct salvage_column *column, json_t *cells);

/* {COLUMN: VALUE} without defaults and derived columns. */
json_t *salvage_row_value(const struct salvage_table *table, json_t *cells,
                          bool known_only);

/* The steps of a comparison, in order. */

enum ovnha_result salvage_read_server(struct salvage *s, const char *socket,
                                      struct ovnha_err *err);
enum ovnha_result salvage_read_log(struct salvage *s, struct ovnha_err *err);
void salvage_repair_weak_refs(struct salvage *s);
void salvage_read_stored(struct salvage *s);
void salvage_find_bounds(struct salvage *s, uint32_t inherited);
void salvage_find_twins(struct salvage *s);
void salvage_find_changes(struct salvage *s);
void salvage_flag_applied(struct salvage *s);
void salvage_resolve(struct salvage *s);
void salvage_summarize(struct salvage *s);

/* salvage_changes.c */

/* Appends a change; NULL if out of memory. */
struct salvage_change *salvage_add_change(struct salvage *s, struct salvage_row *row,
                                          enum salvage_kind kind,
                                          enum salvage_conflict conflict);

/* Appends a copy of the update `c`. */
void salvage_add_update(struct salvage *s, const struct salvage_change *c);

/* salvage_history.c */

/* The history of a row's cells after `bounds.base`: {COLUMN: {KEY: [LAST, SEEN]}}.  LAST
 * is the time of the cell's last change.  SEEN is the first time at which it had its
 * value in `now`, or -1.  *saved is a new reference to the cells at the end. */
json_t *salvage_history(struct salvage *s, const struct salvage_row *row, json_t *now,
                        json_t **saved);
bool salvage_is_touched(const struct salvage *s, const struct salvage_row *row);
bool salvage_is_daemons_cell(const struct salvage *s, const struct salvage_row *row,
                             const struct salvage_column *column, const char *key,
                             json_t *element);

/* salvage_states.c */

/* Sets the `state` of every record.  Call it only once. */
void salvage_hash_states(struct salvage *s);

/* The last contents of the log's generation up to `time`.  Borrows `older`. */
struct ovnha_states salvage_states(const struct salvage *s, uint32_t time,
                                   char older[OVNHA_OLDER_SIZE]);

/* Whether this pair of the root row has an entry for the log's generation. */
bool salvage_read_inherited(const struct salvage *s, const char *key, json_t *value,
                            struct ovnha_inherited *inherited);

/* The last time up to which the node that ended the log's generation is known to have had
 * the log's changes, or 0.  Sets `summary.in_doubt` if it may have had later ones. */
uint32_t salvage_find_inherited(struct salvage *s);

/* salvage_twins.c */

/* A hash of the named columns, or of all if `names` is NULL. */
uint64_t salvage_hash(const struct salvage_table *table, json_t *names, json_t *cells);

struct salvage_keyed_row {
    uint64_t key;
    struct salvage_row *row;
};

/* Rows sorted by key. */
struct salvage_keys {
    size_t n, allocated;
    struct salvage_keyed_row *entries;
};

void salvage_keys_add(struct salvage *s, struct salvage_keys *keys, uint64_t key,
                      struct salvage_row *row);
void salvage_keys_sort(struct salvage_keys *keys);
/* The position of the first entry whose key is not less than `key`. */
size_t salvage_keys_find(const struct salvage_keys *keys, uint64_t key);

/* Calls `visit` for each reference in `cells` outside derived columns.  `target` is NULL
 * for an unknown row. */
typedef void salvage_reference_fn(void *aux, struct salvage_row *row,
                                  const struct salvage_column *column,
                                  struct salvage_row *target);
void salvage_visit_references(struct salvage *s, struct salvage_row *row, json_t *cells,
                              salvage_reference_fn *visit, void *aux);

/* salvage_claims.c */

/* The only column of ovn-northd that the rules read from the server. */
#define SALVAGE_ALLOCATED "dynamic_addresses"

/* `change` can be applied only together with `release`, or else it has `conflict`. */
typedef void salvage_claim_fn(void *aux, struct salvage_change *change,
                              struct salvage_change *release,
                              enum salvage_conflict conflict);
void salvage_check_claims(struct salvage *s, salvage_claim_fn *report, void *aux);

/* salvage_conflicts.c */

struct salvage_change *salvage_group(struct salvage_change *change);

/* salvage_report.c */

/* The first change that is not of the same row and column. */
struct salvage_change *salvage_column_end(struct salvage_change *change);

/* Whether an update only follows from the insertion or deletion of another row. */
bool salvage_is_link(const struct salvage_change *change);
bool salvage_is_unlink(const struct salvage_change *change);

/* The name in a row's cells, or NULL; a new reference. */
json_t *salvage_name(const struct salvage_table *table, json_t *cells);

/* Prints a line for each change.  With a prefix, plain inserts are left out. */
void salvage_describe(struct salvage *s, const char *prefix, FILE *out);

#pragma GCC visibility pop

/* Like json_equal(), but two absent values are the same. */
static inline bool is_same_value(json_t *a, json_t *b)
{
    return a == b || json_equal(a, b);
}

static inline json_t *cell_of(json_t *cells, const struct salvage_column *column,
                              const char *key)
{
    return json_object_get(json_object_get(cells, column->name), key);
}

#endif
