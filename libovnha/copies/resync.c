/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the records with which ovsdb-server empties a database before a resync. */
#include "resync.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/base/hash.h"

/* A reset is {"_date": MS, TABLE: {UUID: null, ...}, ...}.  It can hold millions of rows,
 * so it is examined as a stream.  Any other record is rejected at its first row that has
 * columns. */
struct deletions {
    const char *root_table;
    int depth;
    bool in_string, escaped;
    char key[64]; /* the last string at the top level, truncated */
    size_t key_length;
    bool has_root;
    uint64_t rows;
    uint64_t date;
};

static void feed_string(struct deletions *d, char c)
{
    if (c == '"' && !d->escaped) {
        d->in_string = false;
    } else if (d->depth == 1 && d->key_length < sizeof d->key - 1) {
        d->key[d->key_length++] = c;
        d->key[d->key_length] = '\0';
    }
    d->escaped = c == '\\' && !d->escaped;
}

/* Returns false if the record inserts or modifies a row. */
static bool feed(struct deletions *d, char c)
{
    if (d->in_string) {
        feed_string(d, c);
    } else if (c == '"') {
        d->in_string = true;
        if (d->depth == 1) {
            d->key_length = 0;
            d->key[0] = '\0';
        }
    } else if (c == '{') {
        d->depth++;
    } else if (c == '}') {
        d->depth--;
    } else if (c == ':' && d->depth == 2) {
        d->rows++;
        d->has_root = d->has_root || strcmp(d->key, d->root_table) == 0;
    } else if (c >= '0' && c <= '9' && d->depth == 1 && strcmp(d->key, "_date") == 0) {
        d->date = d->date * 10 + (uint64_t)(c - '0');
    }
    return d->depth >= 0 && d->depth <= 2;
}

static bool is_reset(int fd, const struct ovnha_db_record *record, struct deletions *d)
{
    char buffer[4096];

    for (off_t at = record->body; at < record->end;) {
        const off_t left = record->end - at;
        const ssize_t n = pread(
            fd, buffer, left < (off_t)sizeof buffer ? (size_t)left : sizeof buffer, at);

        if (n <= 0) {
            return false;
        }
        for (ssize_t i = 0; i < n; i++) {
            if (!feed(d, buffer[i])) {
                return false;
            }
        }
        at += n;
    }
    return d->has_root;
}

/* Checksums are not verified here: damage in one record must not hide a later resync. */
static bool next_record(struct ovnha_db_log *log, struct ovnha_db_record *last)
{
    struct ovnha_db_record record;
    const enum ovnha_db_log_status status =
        ovnha_db_log_read_header(log, last->end, &record);

    if (status != OVNHA_DB_LOG_OK && (status == OVNHA_DB_LOG_END ||
                                      !ovnha_db_log_resync(log, last->offset, &record))) {
        return false;
    }
    *last = record;
    return true;
}

bool ovnha_resync_next(struct ovnha_db_log *log, const char *root_table,
                       struct ovnha_db_record *last, struct ovnha_resync *resync)
{
    while (next_record(log, last)) {
        struct deletions d = {.root_table = root_table};

        if (last->offset > 0 && is_reset(log->fd, last, &d)) {
            *resync = (struct ovnha_resync){
                .offset = last->offset, .rows = d.rows, .time = (time_t)(d.date / 1000)};
            return true;
        }
    }
    return false;
}

/* Row IDs, as sorted hashes. */
struct row_set {
    uint64_t *id;
    bool *is_seen;
    size_t n, n_seen;
};

static int compare_ids(const void *left, const void *right)
{
    const uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;

    return (a > b) - (a < b);
}

static void add_row(struct row_set *set, uint64_t id)
{
    if (set->n_seen < set->n) {
        set->id[set->n_seen++] = id;
    }
}

static void see_row(struct row_set *set, uint64_t id)
{
    const uint64_t *found = bsearch(&id, set->id, set->n, sizeof id, compare_ids);

    if (found && !set->is_seen[found - set->id]) {
        set->is_seen[found - set->id] = true;
        set->n_seen++;
    }
}

/* Visits the ID of each row that the records from 'at' up to 'end' insert, change or
 * delete.  Record headers contain no quotes or braces. */
static void visit_rows(int fd, off_t at, off_t end, struct row_set *set,
                       void (*visit)(struct row_set *set, uint64_t id))
{
    struct deletions d = {.root_table = ""};
    uint64_t id = HASH_EMPTY;
    char buffer[16384];

    for (ssize_t n; at < end && (n = pread(fd, buffer, sizeof buffer, at)) > 0;) {
        for (ssize_t i = 0; i < n && at < end; i++, at++) {
            const uint64_t rows = d.rows;

            if (d.in_string && d.depth == 2) {
                id = hash_text(id, (const char[]){buffer[i], '\0'});
            }
            (void)feed(&d, buffer[i]);
            if (d.rows != rows) {
                visit(set, id);
                id = HASH_EMPTY;
            }
        }
    }
}

/* Whether each row that 'resync' deleted was written after 'from'.  A client's deletion
 * of the root row looks like a reset, but leaves other rows in place. */
static bool has_all_rows(struct ovnha_db_log *log, off_t from,
                         const struct ovnha_resync *resync)
{
    struct row_set set = {.id = calloc(resync->rows, sizeof *set.id),
                          .is_seen = calloc(resync->rows, sizeof *set.is_seen),
                          .n = resync->rows};
    struct ovnha_db_record reset;

    if (set.id && set.is_seen &&
        ovnha_db_log_read_header(log, resync->offset, &reset) == OVNHA_DB_LOG_OK) {
        visit_rows(log->fd, reset.body, reset.end, &set, add_row);
        qsort(set.id, set.n, sizeof *set.id, compare_ids);
        set.n_seen = 0;
        visit_rows(log->fd, from, resync->offset, &set, see_row);
    }
    free(set.id);
    free(set.is_seen);
    return set.n_seen == set.n;
}

void ovnha_resync_find_obsolete(struct ovnha_db_log *log, const char *root_table,
                                const struct ovnha_resync *resync, off_t *begin,
                                off_t *end)
{
    struct ovnha_db_record last = {0}, schema;
    struct ovnha_resync earlier;
    off_t from = 0;

    while (ovnha_resync_next(log, root_table, &last, &earlier) &&
           earlier.offset < resync->offset) {
        from = last.end;
    }
    *begin = *end = 0;
    if (from > 0 && ovnha_db_log_read_header(log, 0, &schema) == OVNHA_DB_LOG_OK &&
        has_all_rows(log, from, resync)) {
        *begin = schema.end;
        *end = from;
    }
}

/* A record holds the key whenever its value is set or changed. */
void ovnha_resync_generation(struct ovnha_db_log *log, const struct ovnha_resync *resync,
                             const char *resource, char generation[OVNHA_UUID_SIZE])
{
    enum { UUID_LENGTH = 36 };
    char pattern[512];

    snprintf(pattern, sizeof pattern, "[\"ovnha-%s-generation\",\"", resource);
    const size_t n = strlen(pattern);

    generation[0] = '\0';
    for (off_t at = 0;
         (at = ovnha_db_log_find(log, at, resync->offset, pattern, n)) >= 0;) {
        char value[OVNHA_UUID_SIZE] = "";

        at += (off_t)n;
        if (pread(log->fd, value, UUID_LENGTH, at) == UUID_LENGTH &&
            strspn(value, "0123456789abcdef-") == UUID_LENGTH) {
            memcpy(generation, value, sizeof value);
        }
    }
}
