/* SPDX-License-Identifier: Apache-2.0 */
/* Verifies and loads a database file that is to be restored. */
#include "restore_file.h"

#include <ovnha/replace.h>

#include "cli/base/container_exec.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/row_replay.h"
#include "libovnha/ovsdb/snapshot_file.h"
#include "libovnha/base/shell_word.h"

/* A server would start with the records before an incomplete one.  A restore must not:
 * the file may be a truncated copy, or a replica's whose last complete record is the
 * reset before a resynchronization. */
static enum ovnha_result check_complete(const char *path,
                                        const struct ovnha_db_log_report *report,
                                        struct ovnha_err *err)
{
    const long long end = report->end;

    if (report->status == OVNHA_DB_LOG_END) {
        return OVNHA_OK;
    }
    return ovnha_fail(
        err, OVNHA_ERR_REFUSED,
        "%s is damaged at offset %lld: its last %lld bytes are not a complete "
        "record; use another file, or, if a crash interrupted its last write, "
        "restore the output of: head -c %lld %s",
        path, end, (long long)report->size - end, end, OVNHA_SHELL(path));
}

enum ovnha_result ovnha_cli_restore_file_check(const char *path, struct ovnha_err *err)
{
    struct ovnha_db_log_report report;
    const enum ovnha_result result = ovnha_db_log_check(path, &report, err);

    if (result == OVNHA_ERR_SYSTEM) {
        return result;
    }
    if (report.n_records == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s is not a database file, or is damaged at offset 0: "
                          "expected the directory of a backup or a standalone database "
                          "file, uncompressed and without CRLF line endings; unpack an "
                          "archive, or use another backup",
                          path);
    }
    /* An end that is shorter than a checksum, such as a blank line, holds no record. */
    if (result == OVNHA_OK || (report.status == OVNHA_DB_LOG_BAD_HEADER &&
                               report.n_records >= 2 && report.size - report.end < 40)) {
        return check_complete(path, &report, err);
    }
    return result == OVNHA_ERR_PROTOCOL
               ? ovnha_fail(err, result, "%s; use another backup or another node's file",
                            err->text)
               : result;
}

/* The row store applies every record but does not check references and indexes.
 * ovsdb-tool checks them, but silently stops at the first record that violates one.  If
 * both arrive at the same rows, the file is whole and a server will accept it. */
struct confirmation {
    const struct ovnha_row_store *rows;
    json_t *query;
    size_t n_rows; /* of the current table */
};

static enum ovnha_result inconsistent(const char *table, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_REFUSED,
                      "a record violates a constraint of the schema, so table %s is "
                      "incomplete; use another file, or restore a copy that 'ovsdb-tool "
                      "compact' has reduced to the records before that one",
                      table);
}

static enum ovnha_result confirm_row(void *aux, const char *table, const char *uuid,
                                     json_t *row, struct ovnha_err *err)
{
    struct confirmation *c = aux;
    json_t *columns;
    const enum ovnha_result result =
        ovnha_row_store_differences(c->rows, table, uuid, row, &columns, err);
    const bool same = columns && json_object_size(columns) == 0;

    json_decref(columns);
    c->n_rows++;
    return result != OVNHA_OK || same ? result : inconsistent(table, err);
}

/* Other tables than root tables may have unreferenced rows, which a server drops. */
static enum ovnha_result confirm_table(void *aux, size_t index, json_t *result,
                                       struct ovnha_err *err)
{
    struct confirmation *c = aux;
    const char *table = ovnha_json_string(json_array_get(c->query, index), "table");
    json_t *tables = json_object_get(ovnha_row_store_schema(c->rows), "tables");
    const bool is_root =
        json_is_true(json_object_get(json_object_get(tables, table), "isRoot"));
    const bool missing = is_root && c->n_rows != ovnha_row_store_count(c->rows, table);

    (void)result;
    c->n_rows = 0;
    return missing ? inconsistent(table, err) : OVNHA_OK;
}

/* ovsdb-tool can misread a history, or crash on it, so it gets only the result. */
static enum ovnha_result confirm(pid_t container, const struct ovnha_cli_scratch *scratch,
                                 const struct ovnha_row_store *rows, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    static const char *const tool[] = {"ovsdb-tool", NULL};
    json_t *schema = ovnha_row_store_schema(rows);
    struct confirmation c = {.rows = rows, .query = ovnha_replace_query(schema)};
    const struct ovnha_row_visitor visitor = {
        .row = confirm_row, .result = confirm_table, .aux = &c};
    struct ovnha_cli_command command;
    char path[PATH_MAX];

    snprintf(path, sizeof path, "/proc/self/fd/%d/" OVNHA_RESTORE_SNAPSHOT, scratch->fd);
    enum ovnha_result result =
        ovnha_snapshot_of_store(rows, OVNHA_SNAPSHOT_COPY, path, err);

    if (result == OVNHA_OK) {
        ovnha_cli_scratch_path(scratch, OVNHA_RESTORE_SNAPSHOT, path);
        result = ovnha_row_stream_query(
            ovnha_cli_container_command(container, tool, &command), path,
            ovnha_json_string(schema, "name"), c.query, &visitor, deadline, err);
    }
    json_decref(c.query);
    return result;
}

enum ovnha_result ovnha_cli_restore_file_load(const char *path, pid_t container,
                                              const struct ovnha_cli_scratch *scratch,
                                              json_t *schema,
                                              struct ovnha_row_store **rows,
                                              ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_db_log_report report;
    enum ovnha_result result =
        ovnha_row_store_load(path, schema, rows, &report, deadline, err);

    if (result == OVNHA_OK) {
        result = check_complete(path, &report, err);
    }
    if (result == OVNHA_OK &&
        (result = confirm(container, scratch, *rows, deadline, err)) != OVNHA_OK) {
        ovnha_err_wrap(err, "%s cannot be loaded", path);
    }
    return result;
}
