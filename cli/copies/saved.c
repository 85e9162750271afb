/* SPDX-License-Identifier: Apache-2.0 */
/* A directory of saved copies, and its manifest. */
#include "saved.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <nettle/base16.h>

#include <ovnha/text.h>

#include "cli/base/program.h"
#include "cli/base/progress.h"
#include "cli/base/temporary.h"
#include "libovnha/base/close.h"
#include "libovnha/base/digest.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/patience.h"
#include "libovnha/ovsdb/ask_once.h"
#include "libovnha/ovsdb/row_monitor.h"
#include "libovnha/ovsdb/snapshot_file.h"

#define MANIFEST   OVNHA_CLI_MANIFEST
#define MANIFEST_MAX 1048576 /* bytes; one for four databases has about 5,000 */
#define FORMAT     1
#define SHA256_HEX_SIZE (2 * SHA256_DIGEST_SIZE + 1)
#define NUMBER_SIZE 16 /* of the suffix that makes a name unique */
#define YEAR_10000 253402300800 /* seconds since the epoch */

/* Of files in a directory whose own path fits: the kernel refuses what is too long. */
#define FILE_PATH_SIZE (OVNHA_CLI_PATH_SIZE + 300)

static enum ovnha_result sync_path(const char *path, struct ovnha_err *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const int rc = fd >= 0 ? fsync(fd) : -1, error = errno;

    ovnha_close(fd);
    return rc == 0 ? OVNHA_OK
                   : ovnha_fail_errno(err, error, "cannot write %s to disk", path);
}

enum ovnha_result ovnha_cli_read_schema(const struct ovnha_cli_server *server,
                                        json_t **schema, struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), OVNHA_SILENCE_MS);

    return ovnha_ask_schema(server->local_socket, server->database->schema, schema,
                            deadline, err);
}

/* What a backup file contains. */
struct contents {
    json_t *schema;
    json_t *counts; /* {TABLE: N} */
};

static enum ovnha_result count_row(void *counts, const char *table, const char *uuid,
                                   json_t *row, struct ovnha_err *err)
{
    json_t *count = json_object_get(counts, table);

    if (!count || !row) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "unexpected row %s in table %s", uuid,
                          table);
    }
    json_integer_set(count, json_integer_value(count) + 1);
    return OVNHA_OK;
}

static enum ovnha_result read_record(void *aux, size_t index,
                                     const struct ovnha_record_body *body,
                                     struct ovnha_err *err)
{
    struct contents *contents = aux;
    const struct ovnha_row_visitor visitor = {
        .row = count_row, .aux = contents->counts, .skip_columns = true};
    const ovnha_msec deadline = OVNHA_NO_DEADLINE;
    const char *table;
    json_t *definition;

    if (index > 0) {
        return ovnha_row_stream_record(body, NULL, &visitor, deadline, err);
    }
    const enum ovnha_result result =
        ovnha_row_stream_record_json(body, &contents->schema, deadline, err);

    json_object_foreach(json_object_get(contents->schema, "tables"), table, definition)
    {
        json_object_set_new(contents->counts, table, json_integer(0));
    }
    return result;
}

/* Verifies a snapshot, which is the schema and one transaction. */
static enum ovnha_result verify(const char *path, struct contents *contents,
                                struct ovnha_err *err)
{
    struct ovnha_db_log_report report;
    enum ovnha_result result =
        ovnha_row_stream_file(path, read_record, contents, &report, err);

    if (result == OVNHA_OK &&
        (report.status != OVNHA_DB_LOG_END || report.n_records != 2)) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is incomplete at offset %lld",
                            path, (long long)report.end);
    }
    return result == OVNHA_ERR_PROTOCOL
               ? ovnha_fail(err, result, "%s; check that its file system has free space",
                            err->text)
               : result;
}

/* "ovsdb-client (Open vSwitch) 3.1.0" */
static json_t *version_of(pid_t container, const char *program)
{
    const char *const argv[] = {program, "--version", NULL};
    const char *last = NULL;
    char *text = NULL;

    if (ovnha_cli_capture(container, argv, &text, NULL) == OVNHA_OK) {
        text[strcspn(text, "\n")] = '\0';
        last = strrchr(text, ' ');
    }
    json_t *version = json_string(last ? last + 1 : "");

    free(text);
    return version;
}

static enum ovnha_result sha256_of(const char *path, char hex[SHA256_HEX_SIZE],
                                   struct ovnha_err *err)
{
    uint8_t piece[65536], digest[SHA256_DIGEST_SIZE];
    struct sha256_ctx context;
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t n = -1;

    sha256_init(&context);
    while (fd >= 0 && (n = read(fd, piece, sizeof piece)) > 0) {
        sha256_update(&context, (size_t)n, piece);
    }
    const int errnum = errno;

    ovnha_close(fd);
    OVNHA_DIGEST(sha256_digest, &context, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    hex[SHA256_HEX_SIZE - 1] = '\0';
    return n == 0 ? OVNHA_OK : ovnha_fail_errno(err, errnum, "cannot read %s", path);
}

enum ovnha_result ovnha_cli_saved_describe(const struct ovnha_cli_server *server,
                                           const char *path, json_t *entries,
                                           struct ovnha_err *err)
{
    struct contents contents = {.counts = json_object()};
    char sha256[SHA256_HEX_SIZE];
    struct stat st;
    enum ovnha_result result = verify(path, &contents, err);

    if (result == OVNHA_OK) {
        result = sha256_of(path, sha256, err);
    }
    if (result == OVNHA_OK && stat(path, &st) != 0) {
        result = ovnha_fail_errno(err, errno, "cannot access %s", path);
    }
    if (result == OVNHA_OK) {
        json_array_append_new(
            entries,
            json_pack("{s:s,s:s,s:s,s:s,s:s,s:I,s:s,s:O}", "name", server->database->name,
                      "schema", server->database->schema, "file", strrchr(path, '/') + 1,
                      "version", ovnha_json_string_or_empty(contents.schema, "version"),
                      "cksum", ovnha_json_string_or_empty(contents.schema, "cksum"), "size",
                      (json_int_t)st.st_size, "sha256", sha256, "rows", contents.counts));
    }
    json_decref(contents.counts);
    json_decref(contents.schema);
    return result;
}

enum ovnha_result ovnha_cli_snapshot(const struct ovnha_cli_server *server, const char *path,
                                     struct ovnha_err *err)
{
    json_auto_t *schema = nullptr;
    struct ovnha_row_store *rows = nullptr;

    ovnha_activity_step("Saving %s", server->database->name);
    enum ovnha_result result = ovnha_cli_read_schema(server, &schema, err);

    result = result ? result : ovnha_row_store_new(schema, &rows, err);
    result = result ? result : ovnha_row_monitor_copy(server->local_socket, rows, err);
    result = result ? result : ovnha_snapshot_of_store(rows, OVNHA_SNAPSHOT_COPY, path, err);
    ovnha_row_store_free(rows);
    return result;
}

static enum ovnha_result write_manifest(const struct ovnha_cli_site *site,
                                        const char *path, json_t *entries,
                                        struct ovnha_err *err)
{
    json_t *manifest =
        json_pack("{s:i,s:s,s:s,s:s,s:s,s:I,s:I,s:o,s:o,s:O}", "format", FORMAT,
                  "resource", site->view.resource, "node", site->view.self, "history",
                  site->view.cluster.record.history.id, "generation",
                  site->view.cluster.record.generation.uuid, "counter",
                  (json_int_t)site->view.cluster.record.generation.counter, "taken",
                  (json_int_t)time(NULL), "ovs",
                  version_of(site->container, "ovsdb-client"), "ovn",
                  version_of(site->container, "ovn-nbctl"), "databases", entries);
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    const bool written =
        fd >= 0 && json_dumpfd(manifest, fd, JSON_INDENT(2)) == 0 && fsync(fd) == 0;
    const enum ovnha_result result =
        written ? OVNHA_OK : ovnha_fail_errno(err, errno, "cannot write %s", path);

    ovnha_close(fd);
    json_decref(manifest);
    return result;
}

static enum ovnha_result fill(const struct ovnha_cli_site *site, const char *directory,
                              struct ovnha_err *err)
{
    char path[FILE_PATH_SIZE];
    json_t *entries = json_array();
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < site->n_servers && result == OVNHA_OK; i++) {
        snprintf(path, sizeof path, "%s/%s.db", directory,
                 site->server[i].database->basename);
        result = ovnha_cli_snapshot(&site->server[i], path, err);
        if (result == OVNHA_OK) {
            ovnha_activity_step("Verifying the backup of %s (%zu of %zu)",
                                site->server[i].database->name, i + 1, site->n_servers);
            result = ovnha_cli_saved_describe(&site->server[i], path, entries, err);
        }
    }
    if (result == OVNHA_OK) {
        result = ovnha_cli_check_still_in_sync(site, err);
    }
    if (result == OVNHA_OK) {
        snprintf(path, sizeof path, "%s/" MANIFEST, directory);
        result = write_manifest(site, path, entries, err);
    }
    json_decref(entries);
    return result == OVNHA_OK ? sync_path(directory, err) : result;
}

/* rename(2) does not replace a directory that has contents, so of several commands that
 * chose the same name, on whichever hosts, only one gets it. */
static bool keep(struct ovnha_temporary *partial, char path[OVNHA_CLI_PATH_SIZE],
                 bool may_number)
{
    const size_t length = strlen(path);

    for (int n = 2; !ovnha_temporary_keep(partial, basename(path)); n++) {
        if (errno != EEXIST || !may_number) {
            return false;
        }
        snprintf(path + length, NUMBER_SIZE, "-%d", n);
    }
    return true;
}

/* Under its final name it is whole. */
static enum ovnha_result save(const struct ovnha_cli_site *site,
                              char path[OVNHA_CLI_PATH_SIZE], bool may_number,
                              struct ovnha_err *err)
{
    char parent[OVNHA_CLI_PATH_SIZE], directory[OVNHA_CLI_PATH_SIZE + NAME_MAX + 1];
    struct ovnha_temporary partial;
    const char *name = basename(path);

    snprintf(parent, sizeof parent, "%.*s", name > path ? (int)(name - path) : 2,
             name > path ? path : "./");
    if (!ovnha_temporary_create(&partial, open(parent, O_PATH | O_DIRECTORY | O_CLOEXEC),
                                name)) {
        return ovnha_fail_errno(err, errno, "cannot create the directory %s", path);
    }
    snprintf(directory, sizeof directory, "%s%s", parent, partial.name);
    enum ovnha_result result = fill(site, directory, err);

    if (result == OVNHA_OK && !keep(&partial, path, may_number)) {
        result =
            ovnha_fail_errno(err, errno, "cannot rename the backup directory to %s", path);
    }
    if (result != OVNHA_OK) {
        ovnha_temporary_remove(&partial);
        return result;
    }
    return sync_path(parent, err);
}

static enum ovnha_result save_in(const struct ovnha_cli_site *site, const char *parent,
                                 const char *prefix, char path[OVNHA_CLI_PATH_SIZE],
                                 struct ovnha_err *err)
{
    const time_t now = time(NULL);
    char when[32];
    struct tm tm;

    strftime(when, sizeof when, "%Y%m%dT%H%M%SZ", gmtime_r(&now, &tm));
    if (snprintf(path, OVNHA_CLI_PATH_SIZE, "%s/%s%s-generation-%llu", parent, prefix, when,
                 (unsigned long long)site->view.cluster.record.generation.counter) >=
        OVNHA_CLI_PATH_SIZE - NUMBER_SIZE) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "the path is too long: %.200s...", path);
    }
    return save(site, path, true, err);
}

enum ovnha_result ovnha_cli_save(const struct ovnha_cli_site *site, const char *prefix,
                                 char path[OVNHA_CLI_PATH_SIZE], struct ovnha_err *err)
{
    if (mkdir(site->backups, 0700) != 0 && errno != EEXIST) {
        return ovnha_fail_errno(err, errno, "cannot create the directory %s",
                                site->backups);
    }
    return save_in(site, site->backups, prefix, path, err);
}

bool ovnha_cli_is_backup(const char *directory)
{
    char path[FILE_PATH_SIZE];

    snprintf(path, sizeof path, "%s/" MANIFEST, directory);
    return access(path, F_OK) == 0;
}

enum ovnha_result ovnha_cli_save_at(const struct ovnha_cli_site *site, const char *given,
                                    char path[OVNHA_CLI_PATH_SIZE], struct ovnha_err *err)
{
    char bare[OVNHA_CLI_PATH_SIZE];
    size_t length = strlen(given);

    if (!ovnha_text_copy(bare, sizeof bare, given)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "the path is too long: %s", given);
    }
    while (length > 0 && bare[length - 1] == '/') {
        bare[--length] = '\0';
    }
    if (given[length] == '/' && access(given, F_OK) == 0 && !ovnha_cli_is_backup(bare)) {
        return save_in(site, bare, "", path, err);
    }
    if (access(bare, F_OK) == 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s already exists: specify a new directory", bare);
    }
    memcpy(path, bare, length + 1);
    return save(site, path, false, err);
}

#define COPY_AGAIN \
    "copy it again, uncompressed and without CRLF line endings, or use another backup"

static enum ovnha_result find_file(const char *path, struct stat *st,
                                   struct ovnha_err *err)
{
    if (stat(path, st) == 0) {
        return OVNHA_OK;
    }
    if (errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED,
                      "%s is missing: check the path, and copy the whole directory of the "
                      "backup, with its files uncompressed",
                      path);
}

static enum ovnha_result check_file(const char *directory, json_t *entry,
                                    struct ovnha_err *err)
{
    const char *file, *sha256;
    char path[FILE_PATH_SIZE];

    if (json_unpack(entry, "{s:s,s:s}", "file", &file, "sha256", &sha256) != 0 ||
        strchr(file, '/')) {
        return ovnha_fail(
            err, OVNHA_ERR_PROTOCOL,
            "%s/" MANIFEST
            " is invalid: a database entry lacks a valid 'file' or 'sha256'",
            directory);
    }
    ovnha_activity_step("Verifying the checksum of %s", file);
    snprintf(path, sizeof path, "%s/%s", directory, file);
    const json_int_t size = json_integer_value(json_object_get(entry, "size"));
    struct ovnha_db_log_report report;
    struct stat st;

    if (find_file(path, &st, err) != OVNHA_OK) {
        return OVNHA_ERR_REFUSED;
    }
    /* A much longer file is hashed only if it is intact: it may have any size. */
    if (st.st_size < size ||
        (st.st_size / 2 > size && (ovnha_db_log_check(path, &report, NULL) != OVNHA_OK ||
                                   report.status != OVNHA_DB_LOG_END))) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          st.st_size < size
                              ? "%s does not match the manifest: it has only %lld of %lld "
                                "bytes; " COPY_AGAIN
                              : "%s does not match the manifest: it has %lld bytes instead "
                                "of %lld; " COPY_AGAIN,
                          path, (long long)st.st_size, (long long)size);
    }
    char sum[SHA256_HEX_SIZE];

    if (sha256_of(path, sum, err) != OVNHA_OK) {
        return OVNHA_ERR_SYSTEM;
    }
    /* In a manifest of 0.5.0 or earlier, the sum may begin with sha256sum's backslash. */
    const enum ovnha_result result =
        strcmp(sum, sha256 + (sha256[0] == '\\')) == 0
            ? OVNHA_OK
            : ovnha_fail(err, OVNHA_ERR_REFUSED,
                         "%s does not match the manifest: its sha256 is '%s', expected "
                         "'%s'; " COPY_AGAIN,
                         path, sum, sha256);

    if (result != OVNHA_OK &&
        ovnha_db_log_check(path, &report, NULL) != OVNHA_ERR_SYSTEM &&
        report.status != OVNHA_DB_LOG_END) {
        ovnha_err_wrap(err, "damage at offset %lld", (long long)report.end);
    }
    return result;
}

/* People go by when it was taken.  A year of five digits is nothing to reckon with, or to
 * print. */
static enum ovnha_result check_manifest(const char *directory, json_t *manifest,
                                        struct ovnha_err *err)
{
    json_t *databases = json_object_get(manifest, "databases"), *entry;
    json_t *taken = json_object_get(manifest, "taken");
    enum ovnha_result result = OVNHA_OK;
    size_t i;

    if (json_integer_value(json_object_get(manifest, "format")) != FORMAT ||
        json_array_size(databases) == 0) {
        return ovnha_fail(
            err, OVNHA_ERR_PROTOCOL,
            "%s/" MANIFEST
            " is not a supported manifest: expected format %d and at least one database",
            directory, FORMAT);
    }
    if (!json_is_string(json_object_get(manifest, "resource")) ||
        !json_is_integer(taken) || json_integer_value(taken) < 0 ||
        json_integer_value(taken) >= YEAR_10000) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s/" MANIFEST
                          " is invalid: 'resource' or 'taken' is missing or malformed",
                          directory);
    }
    json_array_foreach(databases, i, entry)
    {
        if (result == OVNHA_OK) {
            result = check_file(directory, entry, err);
        }
    }
    return result;
}

enum ovnha_result ovnha_cli_saved_read(const char *directory, json_t **manifest,
                                       struct ovnha_err *err)
{
    char path[FILE_PATH_SIZE];
    json_error_t error;
    struct stat st;

    snprintf(path, sizeof path, "%s/" MANIFEST, directory);
    *manifest = NULL;
    if (find_file(path, &st, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    if (st.st_size > MANIFEST_MAX) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s is not a manifest: it has %lld bytes, and the limit is %d",
                          path, (long long)st.st_size, MANIFEST_MAX);
    }
    *manifest = json_load_file(path, JSON_REJECT_DUPLICATES, &error);
    if (!*manifest && json_error_code(&error) == json_error_cannot_open_file) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s", error.text);
    }
    if (!*manifest) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s: %s (line %d); expected JSON in UTF-8, uncompressed and "
                          "without a byte order mark",
                          path, error.text, error.line);
    }
    const enum ovnha_result result = check_manifest(directory, *manifest, err);

    if (result != OVNHA_OK) {
        json_decref(*manifest);
        *manifest = NULL;
    }
    return result;
}
