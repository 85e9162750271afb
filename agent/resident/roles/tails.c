/* SPDX-License-Identifier: Apache-2.0 */
/* What clients wrote after a barrier, compared between nodes. */
#include "private.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/storage.h"

/* Of a file's end, where the barrier is looked for: what OVNHA_TAIL_ROWS_MAX rows come
 * to, and some more. */
#define END_OF_FILE_MAX (4 * 1024 * 1024)

/* In the place of a table's name: all rows.  An older helper finds no such table, comes to
 * another digest, and counts as one that lacks something. */
#define ALL "*"

void ovnha_resident_tails_clear(struct ovnha_tails *tails)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        json_decref(tails->rows[i]);
        json_decref(tails->columns[i]);
    }
    memset(tails, 0, sizeof *tails);
}

json_t *ovnha_resident_tails_to_json(const struct ovnha_tails *tails)
{
    json_t *json = json_array();

    for (size_t i = 0; tails->known && i < OVNHA_DB_MAX && tails->rows[i]; i++) {
        json_array_append_new(json, json_pack("[O,s,O*]", tails->rows[i], tails->digest[i],
                                              tails->columns[i]));
    }
    return json;
}

bool ovnha_resident_tails_read(json_t *json, struct ovnha_tails *tails)
{
    const size_t n = json_array_size(json);
    bool ok = json_is_array(json) && n <= OVNHA_DB_MAX;

    ovnha_resident_tails_clear(tails);
    for (size_t i = 0; i < n && ok; i++) {
        json_t *one = json_array_get(json, i), *rows = json_array_get(one, 0);
        const char *digest = json_string_value(json_array_get(one, 1));

        ok = json_is_object(rows) && digest &&
             ovnha_text_copy(tails->digest[i], OVNHA_TAIL_DIGEST_SIZE, digest);
        tails->rows[i] = json_incref(rows);
        tails->columns[i] = json_incref(json_array_get(one, 2));
    }
    tails->known = ok && n > 0;
    return ok;
}

/* Nothing that was there before the barrier has to be read, however much that is.  A file
 * that is shorter now was compacted. */
static enum ovnha_result read_end(const char *path, off_t from, char **bytes, size_t *n,
                                  struct ovnha_err *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const off_t end = fd >= 0 ? lseek(fd, 0, SEEK_END) : -1;
    const off_t whole = end > END_OF_FILE_MAX ? end - END_OF_FILE_MAX : 0;
    const off_t begin = from > whole && from < end ? from : whole;
    ssize_t length = -1;

    *bytes = end > 0 ? malloc((size_t)(end - begin)) : NULL;
    if (*bytes) {
        length = pread(fd, *bytes, (size_t)(end - begin), begin);
    }
    const int error = errno;

    if (fd >= 0) {
        close(fd);
    }
    *n = length > 0 ? (size_t)length : 0;
    return length > 0 ? OVNHA_OK : ovnha_fail_errno(err, error, "cannot read %s", path);
}

static enum ovnha_result read_tail(struct resident *r, size_t i, struct ovnha_err *err)
{
    struct ovnha_tails *tails = &r->roles->handover.tails;
    char *bytes = NULL;
    size_t n;
    enum ovnha_result result = read_end(
        ovnha_storage_file(r, i), r->roles->handover.barrier_from[i], &bytes, &n, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_tail_read(bytes, n, r->roles->handover.barrier, &tails->rows[i], err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_digest_tail(r, i, tails->rows[i], NULL, tails->digest[i],
                                            err);
    }
    if (result == OVNHA_OK) {
        qb_log(LOG_INFO, "%s: digest of the rows written after the barrier: %s",
               ovnha_instance_settings(r)->db[i].database->name, tails->digest[i]);
    }
    free(bytes);
    return result;
}

static bool is_all(json_t *rows)
{
    return json_object_get(rows, ALL) != NULL;
}

bool ovnha_resident_tails_are_all(const struct ovnha_tails *tails)
{
    for (size_t i = 0; i < OVNHA_DB_MAX && tails->rows[i]; i++) {
        if (!is_all(tails->rows[i])) {
            return false;
        }
    }
    return tails->known;
}

static enum ovnha_result read_all(struct resident *r, size_t i, struct ovnha_err *err)
{
    struct ovnha_tails *tails = &r->roles->handover.tails;

    json_decref(tails->rows[i]);
    tails->rows[i] = json_pack("{s:[]}", ALL);
    return ovnha_resident_digest_all(r, i, NULL, tails->digest[i], err);
}

/* A barrier that could not be written is in no replica. */
static enum ovnha_result read_tail_or_all(struct resident *r, size_t i,
                                          struct ovnha_err *err)
{
    if (r->roles->handover.barrier_is_out && read_tail(r, i, err) == OVNHA_OK) {
        return OVNHA_OK;
    }
    qb_log(LOG_NOTICE, "%s: comparing all rows with the replicas for the switchover: %s",
           ovnha_instance_settings(r)->db[i].database->name,
           r->roles->handover.barrier_is_out ? err->text : "no switchover marker "
                                                           "(barrier) was written");
    return read_all(r, i, err);
}

/* The columns of the tables that `rows` covers.  NULL if the schema cannot be read. */
static json_t *list_columns(const char *file, json_t *rows)
{
    json_t *schema, *table, *column;
    const char *table_name, *name;

    if (ovnha_saved_copy_schema(file, &schema, NULL) != OVNHA_OK) {
        return NULL;
    }
    json_t *columns = json_object();

    json_object_foreach(json_object_get(schema, "tables"), table_name, table)
    {
        if (is_all(rows) || json_object_get(rows, table_name)) {
            json_t *names = json_pack("[s]", "_uuid");

            json_object_foreach(json_object_get(table, "columns"), name, column)
            {
                json_array_append_new(names, json_string(name));
            }
            json_object_set_new(columns, table_name, names);
        }
    }
    json_decref(schema);
    return columns;
}

void ovnha_resident_read_tails(struct resident *r)
{
    struct ovnha_err err;

    ovnha_resident_tails_clear(&r->roles->handover.tails);
    r->roles->handover.tails.known = true;
    for (size_t i = 0;
         i < ovnha_instance_settings(r)->n_dbs && r->roles->handover.tails.known; i++) {
        if (read_tail_or_all(r, i, &err) != OVNHA_OK) {
            qb_log(LOG_WARNING,
                   "%s: cannot read the last writes to compare them with the replicas, "
                   "so no replica counts as in sync for this switchover: %s",
                   ovnha_instance_settings(r)->db[i].database->name, err.text);
            ovnha_resident_tails_clear(&r->roles->handover.tails);
        } else {
            r->roles->handover.tails.columns[i] =
                list_columns(ovnha_storage_file(r, i), r->roles->handover.tails.rows[i]);
        }
    }
}

static bool holds_tail(struct resident *r, size_t i, const struct ovnha_tails *tails)
{
    char digest[OVNHA_TAIL_DIGEST_SIZE];

    if (!tails->rows[i]) {
        return false;
    }
    const enum ovnha_result result =
        is_all(tails->rows[i])
            ? ovnha_resident_digest_all(r, i, tails->columns[i], digest, NULL)
            : ovnha_resident_digest_tail(r, i, tails->rows[i], tails->columns[i], digest,
                                         NULL);

    return result == OVNHA_OK && strcmp(digest, tails->digest[i]) == 0;
}

bool ovnha_resident_holds_tails(struct resident *r, const struct ovnha_tails *tails)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!holds_tail(r, i, tails)) {
            return false;
        }
    }
    return tails->known;
}
