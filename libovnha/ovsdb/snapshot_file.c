/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a standalone database file from a stream of rows. */
#include "snapshot_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "../base/atomic_file.h"
#include "../base/file_access.h"
#include "../base/spool.h"
#include "../base/wall_clock.h"
#include "datum.h"
#include "libovnha/base/digest.h"

enum ovnha_result ovnha_snapshot_open(struct ovnha_snapshot *snapshot, json_t *schema,
                                      struct ovnha_err *err)
{
    *snapshot = (struct ovnha_snapshot){.schema = schema, .comment = OVNHA_SNAPSHOT_COPY};
    return ovnha_spool_open(&snapshot->rows, err);
}

void ovnha_snapshot_close(struct ovnha_snapshot *snapshot)
{
    if (snapshot->rows) {
        fclose(snapshot->rows);
    }
}

/* A server gives a new row a default that violates a constraint, but does not load it. */
static bool is_written(json_t *column, json_t *value)
{
    struct datum_buffer packed = {0};
    struct datum_type type;
    const bool is_default =
        datum_type_parse(json_object_get(column, "type"), &type) &&
        datum_pack(&type, value, &packed) && !packed.out_of_memory &&
        datum_equal((struct datum){packed.bytes, packed.size}, datum_default(&type));

    free(packed.bytes);
    return column && !is_default && !json_is_true(json_object_get(column, "ephemeral"));
}

static char *format_row(json_t *table, json_t *row)
{
    json_t *columns = json_copy(row), *value;
    const char *name;

    json_object_foreach(row, name, value)
    {
        if (!is_written(json_object_get(json_object_get(table, "columns"), name),
                        value)) {
            json_object_del(columns, name);
        }
    }
    char *text = json_dumps(columns, JSON_COMPACT);

    json_decref(columns);
    return text;
}

/* Write errors are found when the spool is rewound. */
static enum ovnha_result add_row(void *aux, const char *table, const char *uuid,
                                 json_t *row, struct ovnha_err *err)
{
    struct ovnha_snapshot *snapshot = aux;
    char *text = format_row(
        json_object_get(json_object_get(snapshot->schema, "tables"), table), row);

    if (!text) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    if (strcmp(table, snapshot->table) == 0) {
        fputc(',', snapshot->rows);
    } else {
        fprintf(snapshot->rows, "%s\"%s\":{", snapshot->table[0] ? "}," : "{", table);
        ovnha_text_copy(snapshot->table, sizeof snapshot->table, table);
    }
    fprintf(snapshot->rows, "\"%s\":%s", uuid, text);
    free(text);
    return OVNHA_OK;
}

struct ovnha_row_visitor ovnha_snapshot_visitor(struct ovnha_snapshot *snapshot)
{
    return (struct ovnha_row_visitor){.row = add_row, .aux = snapshot};
}

/* Reads `body` twice, because the header has its length and its checksum. */
static bool write_record(FILE *body, FILE *out)
{
    uint8_t piece[32768], digest[SHA1_DIGEST_SIZE];
    struct sha1_ctx sha1;
    size_t n, length = 0;

    sha1_init(&sha1);
    while ((n = fread(piece, 1, sizeof piece, body)) > 0) {
        sha1_update(&sha1, n, piece);
        length += n;
    }
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    fprintf(out, "OVSDB JSON %zu ", length);
    for (size_t i = 0; i < sizeof digest; i++) {
        fprintf(out, "%02x", digest[i]);
    }
    fputc('\n', out);
    if (ferror(body) || fseek(body, 0, SEEK_SET) != 0) {
        return false;
    }
    while ((n = fread(piece, 1, sizeof piece, body)) > 0 &&
           fwrite(piece, 1, n, out) == n) {
    }
    return !ferror(body) && fflush(out) == 0 && !ferror(out);
}

struct records {
    const struct ovnha_snapshot *snapshot;
    const char *path;
};

static bool write_records(int fd, const void *aux)
{
    const struct records *records = aux;
    const int copy = dup(fd);
    FILE *out = copy >= 0 ? fdopen(copy, "w") : NULL;
    const bool written = out && ovnha_file_access_inherit(fd, records->path) == 0 &&
                         ovnha_db_log_write(fd, records->snapshot->schema) &&
                         write_record(records->snapshot->rows, out);
    const int errnum = errno;

    if (out) {
        fclose(out);
    } else if (copy >= 0) {
        close(copy);
    }
    errno = errnum;
    return written;
}

enum ovnha_result ovnha_snapshot_write(struct ovnha_snapshot *snapshot, const char *path,
                                       struct ovnha_err *err)
{
    const struct ovnha_atomic_file file = {.path = path, .durability = OVNHA_SYNC_ALL};
    const struct records records = {snapshot, path};

    fprintf(snapshot->rows, "%s\"_date\":%" PRId64 ",\"_comment\":\"%s\"}\n",
            snapshot->table[0] ? "}," : "{", ovnha_wall_clock_ms(), snapshot->comment);
    const enum ovnha_result result = ovnha_spool_rewind(snapshot->rows, err);
    const int errnum =
        result ? 0 : ovnha_atomic_file_replace(&file, write_records, &records);

    return errnum ? ovnha_fail_errno(err, errnum, "cannot write %s", path) : result;
}

enum ovnha_result ovnha_snapshot_of_store(const struct ovnha_row_store *rows,
                                          const char *comment, const char *path,
                                          struct ovnha_err *err)
{
    struct ovnha_snapshot snapshot;
    const struct ovnha_row_visitor visitor = ovnha_snapshot_visitor(&snapshot);
    enum ovnha_result result =
        ovnha_snapshot_open(&snapshot, ovnha_row_store_schema(rows), err);

    snapshot.comment = comment;
    result = result ? result : ovnha_row_store_visit(rows, NULL, &visitor, err);
    result = result ? result : ovnha_snapshot_write(&snapshot, path, err);
    ovnha_snapshot_close(&snapshot);
    return result;
}
