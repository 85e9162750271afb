/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the rows of a record of a database file, one at a time. */
#include "row_stream.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "datum.h"
#include "json_pull.h"
#include "libovnha/base/hash.h"

struct source {
    struct ovnha_record_body unread;
    ovnha_msec deadline;
};

static enum ovnha_result read_body(void *aux, char *bytes, size_t size, size_t *got,
                                   struct ovnha_err *err)
{
    struct source *source = aux;
    struct ovnha_record_body *unread = &source->unread;
    ssize_t n = 0;

    if (ovnha_deadline_passed(source->deadline, ovnha_now())) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "timed out while reading a record");
    }
    if (unread->length > 0) {
        do {
            n = pread(unread->fd, bytes, unread->length < size ? unread->length : size,
                      (off_t)unread->offset);
        } while (n < 0 && errno == EINTR);
    }
    if (n < 0) {
        return ovnha_fail_errno(err, errno, "cannot read a record");
    }
    *got = (size_t)n;
    unread->offset += *got;
    unread->length -= *got;
    return OVNHA_OK;
}

static enum ovnha_result finish(struct json_pull *pull)
{
    if (json_pull_peek(pull) >= 0) {
        json_pull_invalid(pull, "text after the end of the record");
    }
    return pull->result;
}

enum ovnha_result ovnha_row_stream_record_json(const struct ovnha_record_body *body,
                                               json_t **json, ovnha_msec deadline,
                                               struct ovnha_err *err)
{
    struct source source = {*body, deadline};
    JSON_PULL_AUTO_FREE struct json_pull pull =
        json_pull_of_stream(read_body, &source, err);

    *json = json_pull_part(&pull, OVNHA_DB_RECORD);
    const enum ovnha_result result = finish(&pull);

    if (result) {
        json_decref(*json);
        *json = NULL;
    }
    return result;
}

static void read_table(struct json_pull *pull, const char *table,
                       const struct ovnha_row_visitor *visitor)
{
    char uuid[JSON_PULL_KEY_SIZE];

    for (size_t n = 0; json_pull_member(pull, &n, uuid);) {
        const bool skip = visitor->skip_columns && json_pull_peek(pull) == '{';
        json_t *row = skip && json_pull_skip(pull) ? json_object()
                                                   : json_pull_part(pull, OVNHA_DB_ROW);

        for (char *c = uuid; *c; c++) {
            *c = (char)tolower((unsigned char)*c);
        }
        if (json_is_object(row) || json_is_null(row)) {
            pull->result = visitor->row(visitor->aux, table, uuid,
                                        json_is_null(row) ? NULL : row, pull->err);
        } else {
            json_pull_invalid(pull, "a row must be an object or null");
        }
        json_decref(row);
    }
}

static enum ovnha_result read_rows(struct source source,
                                   const struct ovnha_row_visitor *visitor,
                                   struct ovnha_err *err)
{
    char key[JSON_PULL_KEY_SIZE];
    JSON_PULL_AUTO_FREE struct json_pull pull =
        json_pull_of_stream(read_body, &source, err);

    for (size_t n = 0; json_pull_member(&pull, &n, key);) {
        if (key[0] != '_' &&
            (!visitor->only_table || strcmp(key, visitor->only_table) == 0)) {
            read_table(&pull, key, visitor);
        } else {
            json_pull_skip(&pull);
        }
    }
    return finish(&pull);
}

/* Of the members with one name, only the last counts.  No server writes such a record, so
 * it is parsed whole, and the rows are read from a copy. */
static enum ovnha_result read_last_rows(struct source source,
                                        const struct ovnha_row_visitor *visitor,
                                        struct ovnha_err *err)
{
    json_t *record;
    enum ovnha_result result =
        ovnha_row_stream_record_json(&source.unread, &record, source.deadline, err);

    if (result) {
        return result;
    }
    const int fd = memfd_create("record", MFD_CLOEXEC);

    source.unread = (struct ovnha_record_body){.fd = fd, .length = UINT64_MAX};
    result = fd < 0 || json_dumpfd(record, fd, JSON_COMPACT) != 0
                 ? ovnha_fail_errno(err, errno, "cannot copy a record")
                 : read_rows(source, visitor, err);
    json_decref(record);
    close(fd);
    return result;
}

static void read_annotations(struct json_pull *pull, json_t *annotations,
                             struct ovnha_record_info *info)
{
    const char *key;
    json_t *value;

    memset(info, 0, sizeof *info);
    json_object_foreach(annotations, key, value)
    {
        if (strcmp(key, "_is_diff") == 0 && json_is_boolean(value)) {
            info->is_diff = json_is_true(value);
        } else if (strcmp(key, "_date") == 0 && json_is_integer(value)) {
            /* Old versions of ovsdb-server wrote seconds. */
            const int64_t date = json_integer_value(value);

            info->date = date > 0 && date < INT32_MAX ? date * 1000 : date;
        } else if (strcmp(key, "_comment") != 0) {
            json_pull_invalid(pull, "unknown annotation in a record");
        } else if (json_is_string(value)) {
            (void)ovnha_text_copy_utf8(info->comment, sizeof info->comment,
                                       json_string_value(value));
        }
    }
}

/* Skips a table, and appends hashes of its name and of the names of its rows. */
static void note_names(struct json_pull *pull, const char *table,
                       struct datum_buffer *names)
{
    const uint64_t of_table = hash_text(HASH_EMPTY, table);
    char uuid[JSON_PULL_KEY_SIZE];

    datum_buffer_put(names, &of_table, sizeof of_table);
    for (size_t n = 0; json_pull_member(pull, &n, uuid) && json_pull_skip(pull);) {
        const uint64_t of_row = hash_text(of_table, uuid);

        datum_buffer_put(names, &of_row, sizeof of_row);
    }
}

static int compare_names(const void *a, const void *b, void *are_repeated)
{
    const int order = memcmp(a, b, sizeof(uint64_t));

    *(bool *)are_repeated |= order == 0 && a != b;
    return order;
}

/* Finds what must be known before the first row.  Either result may be NULL. */
static enum ovnha_result survey(struct source source, struct ovnha_record_info *info,
                                bool *repeats_names, struct ovnha_err *err)
{
    json_auto_t *annotations = json_object();
    struct datum_buffer names = {0};
    char key[JSON_PULL_KEY_SIZE];
    JSON_PULL_AUTO_FREE struct json_pull pull =
        json_pull_of_stream(read_body, &source, err);

    for (size_t n = 0; json_pull_member(&pull, &n, key);) {
        if (key[0] == '_' && info) {
            names.out_of_memory |= json_object_set_new(
                annotations, key, json_pull_part(&pull, OVNHA_DB_ANNOTATION));
        } else if (key[0] != '_' && repeats_names) {
            note_names(&pull, key, &names);
        } else {
            json_pull_skip(&pull);
        }
    }
    if (names.out_of_memory && !pull.result) {
        pull.result = ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    if (info) {
        read_annotations(&pull, annotations, info);
    }
    if (names.size > 0) { /* a sort must compare each element with its final neighbors */
        qsort_r(names.bytes, names.size / sizeof(uint64_t), sizeof(uint64_t),
                compare_names, repeats_names);
    }
    free(names.bytes);
    return finish(&pull);
}

/* Members are in hash order: "_is_diff" may follow the rows that it applies to. */
enum ovnha_result ovnha_row_stream_record(const struct ovnha_record_body *body,
                                          struct ovnha_record_info *info,
                                          const struct ovnha_row_visitor *visitor,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    const struct source source = {*body, deadline};
    const bool needs_values = visitor && !visitor->skip_columns;
    bool repeats_names = false;
    const enum ovnha_result result =
        info || needs_values
            ? survey(source, info, needs_values ? &repeats_names : NULL, err)
            : OVNHA_OK;

    return result || !visitor
               ? result
               : (repeats_names ? read_last_rows : read_rows)(source, visitor, err);
}

enum ovnha_result ovnha_row_stream_file(const char *path, ovnha_record_fn *visit,
                                        void *aux, struct ovnha_db_log_report *report,
                                        struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_db_log_check(path, report, err);

    if (result) {
        return result;
    }
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_CLOEXEC),
                               .size = report->end};
    struct ovnha_db_record record = {0};

    if (log.fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot open %s", path);
    }
    for (size_t i = 0; !result && record.end < log.size; i++) {
        if (ovnha_db_log_read(&log, record.end, &record) == OVNHA_DB_LOG_OK) {
            result = visit(aux, i, &record.json, err);
        } else {
            result = ovnha_fail(err, OVNHA_ERR_CONFLICT,
                                "the file changed while it was being read");
        }
    }
    if (result) {
        ovnha_err_wrap(err, "%s, record at offset %lld", path, (long long)record.offset);
    }
    close(log.fd);
    return result;
}
