/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the records with which ovsdb-server empties a database before a resync. */
#include "resync.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/base/hash.h"
#include "libovnha/ovsdb/row_stream.h"

static bool read_record(const struct ovnha_db_record *record,
                        struct ovnha_record_info *info,
                        const struct ovnha_row_visitor *visitor)
{
    return ovnha_row_stream_record(&record->json, info, visitor, INT64_MAX, NULL) ==
           OVNHA_OK;
}

/* A reset is {"_date": MS, TABLE: {UUID: null, ...}, ...}.  Any other record is rejected
 * at its first row that has columns. */
struct deletions {
    const char *root_table;
    bool has_root;
    uint64_t rows;
};

static enum ovnha_result count_deletion(void *aux, const char *table, const char *uuid,
                                        json_t *row, struct ovnha_err *err)
{
    struct deletions *d = aux;

    (void)uuid;
    (void)err;
    d->rows++;
    d->has_root = d->has_root || strcmp(table, d->root_table) == 0;
    return row ? OVNHA_ERR_REFUSED : OVNHA_OK;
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
        const struct ovnha_row_visitor visitor = {
            .row = count_deletion, .aux = &d, .skip_columns = true};
        struct ovnha_record_info info;

        if (last->offset > 0 && read_record(last, NULL, &visitor) && d.has_root) {
            (void)read_record(last, &info, NULL);
            *resync = (struct ovnha_resync){.offset = last->offset,
                                            .rows = d.rows,
                                            .time = (time_t)(info.date / 1000)};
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
    bool is_sorted; /* all rows have been added */
};

static int compare_ids(const void *left, const void *right)
{
    const uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;

    return (a > b) - (a < b);
}

static enum ovnha_result take_row(void *aux, const char *table, const char *uuid,
                                  json_t *row, struct ovnha_err *err)
{
    struct row_set *set = aux;
    const uint64_t id = hash_text(hash_text(HASH_EMPTY, table), uuid);
    const uint64_t *found =
        set->is_sorted ? bsearch(&id, set->id, set->n, sizeof id, compare_ids) : NULL;

    (void)row;
    (void)err;
    if (!set->is_sorted && set->n_seen < set->n) {
        set->id[set->n_seen++] = id;
    } else if (found && !set->is_seen[found - set->id]) {
        set->is_seen[found - set->id] = true;
        set->n_seen++;
    }
    return OVNHA_OK;
}

/* Whether each row that 'resync' deleted was written after 'from'.  A client's deletion
 * of the root row looks like a reset, but leaves other rows in place. */
static bool has_all_rows(struct ovnha_db_log *log, off_t from,
                         const struct ovnha_resync *resync)
{
    struct row_set set = {.id = calloc(resync->rows, sizeof *set.id),
                          .is_seen = calloc(resync->rows, sizeof *set.is_seen),
                          .n = resync->rows};
    const struct ovnha_row_visitor visitor = {
        .row = take_row, .aux = &set, .skip_columns = true};
    struct ovnha_db_record reset, record = {.offset = from, .end = from};

    if (set.id && set.is_seen &&
        ovnha_db_log_read_header(log, resync->offset, &reset) == OVNHA_DB_LOG_OK) {
        (void)read_record(&reset, NULL, &visitor);
        qsort(set.id, set.n, sizeof *set.id, compare_ids);
        set.n_seen = 0;
        set.is_sorted = true;
        while (next_record(log, &record) && record.offset < resync->offset) {
            (void)read_record(&record, NULL, &visitor);
        }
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
