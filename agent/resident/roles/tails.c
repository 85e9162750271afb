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

#include "agent/host/database/database_file.h"
#include "agent/resident/storage.h"
#include "libovnha/base/close.h"

/* Of a file's end, where the barrier is looked for: what OVNHA_TAIL_ROWS_MAX rows come
 * to, and some more. */
#define END_OF_FILE_MAX (4 * 1024 * 1024)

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
        json_array_append_new(json, json_pack("[O,s,O?,s]", tails->rows[i],
                                              tails->digest[i].exact, tails->columns[i],
                                              tails->digest[i].resolved));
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
        const char *resolved = json_string_value(json_array_get(one, 3));

        ok = json_is_object(rows) && digest &&
             ovnha_text_copy(tails->digest[i].exact, OVNHA_TAIL_DIGEST_SIZE, digest) &&
             ovnha_text_copy(tails->digest[i].resolved, OVNHA_TAIL_DIGEST_SIZE,
                             resolved ? resolved : "");
        tails->rows[i] = json_incref(rows);
        tails->columns[i] = json_incref(json_array_get(one, 2));
    }
    tails->known = ok && n > 0;
    return ok;
}

/* Nothing that was there before the barrier has to be read, however much that is.  A file
 * that is shorter now was compacted. */
static enum ovnha_result read_tail(struct resident *r, size_t i, struct ovnha_err *err)
{
    struct resident_handover *handover = &r->roles->handover;
    const char *path = ovnha_storage_file(r, i);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const off_t end = fd >= 0 ? lseek(fd, 0, SEEK_END) : -1;
    const off_t whole = end > END_OF_FILE_MAX ? end - END_OF_FILE_MAX : 0;
    const off_t from = handover->barrier_from[i];
    const off_t begin = from > whole && from < end ? from : whole;
    char *bytes = end > 0 ? malloc((size_t)(end - begin)) : NULL;
    const ssize_t n = bytes ? pread(fd, bytes, (size_t)(end - begin), begin) : -1;
    const enum ovnha_result result =
        n > 0 ? ovnha_tail_read(bytes, (size_t)n, handover->barrier,
                                &handover->tails.rows[i], err)
              : ovnha_fail_errno(err, errno, "cannot read %s", path);

    ovnha_close(fd);
    free(bytes);
    return result;
}

static bool is_all(json_t *rows)
{
    return json_object_get(rows, OVNHA_ROWS_ALL) != NULL;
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

/* A barrier that could not be written is in no replica. */
bool ovnha_resident_list_tails(struct resident *r)
{
    struct ovnha_tails *tails = &r->roles->handover.tails;
    struct ovnha_err err = {"no switchover marker (barrier) was written"};
    bool are_few = true;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!r->roles->handover.barrier_is_out || read_tail(r, i, &err) != OVNHA_OK) {
            qb_log(LOG_NOTICE, "%s: cannot list the last writes for the switchover: %s",
                   ovnha_instance_settings(r)->db[i].database->name, err.text);
            tails->rows[i] = json_pack("{s:[]}", OVNHA_ROWS_ALL);
            are_few = are_few &&
                      ovnha_database_file_size(ovnha_storage_file(r, i)) <= END_OF_FILE_MAX;
        }
        tails->columns[i] = list_columns(ovnha_storage_file(r, i), tails->rows[i]);
    }
    return are_few;
}
