/* SPDX-License-Identifier: Apache-2.0 */
/* The records of a database file that ovsdb-server would read. */
#include "database_file.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "libovnha/base/close.h"
#include "libovnha/base/hash.h"
#include "libovnha/ovsdb/snapshot_file.h"
#include "libovnha/base/disk_spare.h"

/* Keys and texts as ovsdb-server writes them, with no blank between them.  In a value of
 * the data their quotes would have a backslash. */
#define DATE       "\"_date\":"
#define BY_COMPACT "\"_comment\":\"compacting database online\""
#define BY_CONVERT "\"_comment\":\"converted by ovsdb-server\""
#define BY_AGENT   "\"_comment\":\"" OVNHA_SNAPSHOT_COMPACTION "\""
#define BY_TOOL_COMPACT "\"_comment\":\"compacted by ovsdb-tool"
#define BY_TOOL_CONVERT "\"_comment\":\"converted by ovsdb-tool"

/* A record may be as large as the database, so it is searched, not parsed. */
static off_t find(struct ovnha_db_log *log, const struct ovnha_db_record *record,
                  const char *text)
{
    return ovnha_db_log_find(log, record->body, record->end, text, strlen(text));
}

static int64_t read_date(struct ovnha_db_log *log, const struct ovnha_db_record *record)
{
    const off_t at = find(log, record, DATE);
    char digits[24] = "";

    return at >= 0 &&
                   pread(log->fd, digits, sizeof digits - 1, at + (off_t)strlen(DATE)) > 0
               ? strtoll(digits, NULL, 10)
               : 0;
}

struct scan {
    const char *wanted;
    uint64_t wanted_chain;
    struct ovnha_database_file *file;
    struct ovnha_db_record first, last;
};

static void take_record(struct ovnha_db_log *log, const struct ovnha_db_record *record,
                        void *aux)
{
    struct scan *scan = aux;
    struct ovnha_database_file *file = scan->file;

    (void)log;
    if (record->offset > 0 && !file->look.first[0]) {
        ovnha_text_copy(file->look.first, sizeof file->look.first, record->sha1);
        scan->first = *record;
    }
    scan->last = *record;
    ovnha_text_copy(file->last, sizeof file->last, record->sha1);
    file->last_at = record->offset;
    file->end = record->end;
    file->chain = hash_text(record->offset > 0 ? file->chain : HASH_EMPTY, record->sha1);
    file->look.has_last = file->look.has_last || strcmp(record->sha1, scan->wanted) == 0;
    file->has_chain = file->has_chain || file->chain == scan->wanted_chain;
}

static void read_dates(struct ovnha_db_log *log, const struct scan *scan)
{
    struct ovnha_database_file *file = scan->file;

    if (scan->first.end > 0) {
        file->look.first_date = read_date(log, &scan->first);
        file->look.first_is_servers = find(log, &scan->first, BY_COMPACT) >= 0 ||
                                      find(log, &scan->first, BY_CONVERT) >= 0 ||
                                      find(log, &scan->first, BY_AGENT) >= 0;
    }
    if (scan->last.end > 0) {
        file->date = read_date(log, &scan->last);
    }
}

void ovnha_database_file_scan(struct ovnha_db_log *log, const char *wanted,
                              uint64_t wanted_chain, struct ovnha_database_file *file)
{
    struct scan scan = {.wanted = wanted, .wanted_chain = wanted_chain, .file = file};

    memset(file, 0, sizeof *file);
    ovnha_db_log_scan(log, take_record, &scan, &file->report);
    read_dates(log, &scan);
}

enum ovnha_result ovnha_database_file_read(int fd, off_t size, const char *wanted,
                                           struct ovnha_database_file *file,
                                           struct ovnha_err *err)
{
    struct ovnha_db_log log = {.fd = fd, .size = size};

    ovnha_database_file_scan(&log, wanted, 0, file);
    return file->end > 0 ? OVNHA_OK
                         : ovnha_fail(err, OVNHA_ERR_PROTOCOL, "the file has no records");
}

enum ovnha_result ovnha_database_file_read_named(const char *path, const char *wanted,
                                                 struct ovnha_database_file *file,
                                                 struct ovnha_err *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat status;
    enum ovnha_result result;

    memset(file, 0, sizeof *file);
    if (fd < 0 || fstat(fd, &status) != 0) {
        result = ovnha_fail_errno(err, errno, "cannot read the file");
    } else {
        result = ovnha_database_file_read(fd, status.st_size, wanted, file, err);
    }
    ovnha_close(fd);
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s", path);
    }
    return result;
}

bool ovnha_database_file_read_on(int fd, off_t size, struct ovnha_database_file *file)
{
    struct ovnha_db_log log = {.fd = fd, .size = size};
    struct scan scan = {.wanted = "", .file = file};
    struct ovnha_db_record record;

    if (file->end == 0 ||
        ovnha_db_log_read_header(&log, file->last_at, &record) != OVNHA_DB_LOG_OK ||
        strcmp(record.sha1, file->last) != 0 || record.end != file->end) {
        return false;
    }
    while ((file->report.status = ovnha_db_log_read(&log, file->end, &record)) ==
           OVNHA_DB_LOG_OK) {
        take_record(&log, &record, &scan);
    }
    read_dates(&log, &scan);
    return true;
}

struct ovnha_file_note ovnha_database_file_note(const struct ovnha_database_file *file)
{
    struct ovnha_file_note note = {.date = file->date};

    ovnha_text_copy(note.first, sizeof note.first, file->look.first);
    ovnha_text_copy(note.last, sizeof note.last, file->last);
    return note;
}

/* A file that should be there and is not was replaced by nothing. */
bool ovnha_database_file_was_replaced(const char *path,
                                      const struct ovnha_file_note *note)
{
    struct ovnha_database_file file;
    struct ovnha_err err;

    if (!note->last[0]) {
        ovnha_log(LOG_NOTICE,
                  "%s: no checksum from an earlier run is stored, so ovnha cannot detect "
                  "whether the file was replaced",
                  path);
        return false;
    }
    if (ovnha_database_file_read_named(path, note->last, &file, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "%s", err.text);
        return true;
    }
    switch (ovnha_continuity(note, &file.look)) {
    case OVNHA_FILE_UNKNOWN:
    case OVNHA_FILE_CONTINUES:
        return false;
    case OVNHA_FILE_REWRITTEN:
        ovnha_log(LOG_NOTICE, "%s was compacted since the last check", path);
        return false;
    case OVNHA_FILE_REPLACED:
        if (file.report.status == OVNHA_DB_LOG_END) {
            ovnha_log(LOG_ERR,
                      "%s lacks the last record that this node wrote to it: the file was "
                      "truncated or replaced",
                      path);
        } else {
            ovnha_log(LOG_ERR, "%s is damaged at offset %jd: %s", path,
                      (intmax_t)file.end, ovnha_db_log_status_to_str(file.report.status));
        }
        return true;
    }
    return true;
}

bool ovnha_database_file_is_by_tool(const char *path)
{
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_CLOEXEC),
                               .size = (off_t)ovnha_database_file_size(path)};
    struct ovnha_db_record schema, first;
    const bool by_tool =
        ovnha_db_log_read_header(&log, 0, &schema) == OVNHA_DB_LOG_OK &&
        ovnha_db_log_read_header(&log, schema.end, &first) == OVNHA_DB_LOG_OK &&
        (find(&log, &first, BY_TOOL_COMPACT) >= 0 || find(&log, &first, BY_TOOL_CONVERT) >= 0);

    ovnha_close(log.fd);
    return by_tool;
}

enum ovnha_tristate ovnha_database_file_has_data(const char *path)
{
    struct ovnha_db_log log = {.size = (off_t)ovnha_database_file_size(path)};
    struct ovnha_db_record schema;

    log.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (log.fd < 0) {
        return errno == ENOENT ? OVNHA_NO : OVNHA_UNKNOWN;
    }
    const bool has_schema = ovnha_db_log_read_header(&log, 0, &schema) == OVNHA_DB_LOG_OK;

    close(log.fd);
    return !has_schema ? OVNHA_UNKNOWN : schema.end < log.size ? OVNHA_YES : OVNHA_NO;
}

uint64_t ovnha_database_file_size(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 ? (uint64_t)status.st_size : 0;
}

/*
 * The disk that it is on.
 */

/* A large transaction, and what a move of the role writes. */
#define NEEDED (UINT64_C(256) * 1024)

static bool has_plenty(const struct statvfs *disk, uint64_t bytes)
{
    return !(disk->f_flag & ST_RDONLY) &&
           ovnha_disk_spare(disk, OVNHA_DISK_RESERVE(bytes)) > 0;
}

int ovnha_disk_room_lacks(const char *path, uint64_t bytes)
{
    char directory[PATH_MAX], *slash;
    struct statvfs disk;

    /* The usual case, once a second: no need to resolve the directory. */
    if (statvfs(path, &disk) == 0 && has_plenty(&disk, bytes)) {
        return 0;
    }
    if (!realpath(path, directory)) {
        snprintf(directory, PATH_MAX, "%s", path);
    }
    slash = strrchr(directory, '/');
    if (slash) {
        *slash = '\0';
    }
    if (statvfs(directory, &disk) != 0 || has_plenty(&disk, bytes)) {
        return 0;
    }
    if (!(disk.f_flag & ST_RDONLY) && ovnha_disk_spare(&disk, bytes + NEEDED) < 0) {
        return ENOSPC; /* but for root, as which the servers may not run */
    }
    /* By a file without a name, so that nothing stays, whatever happens. */
    const int fd = open(directory, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    int errnum = errno;

    if (fd < 0) {
        return errnum == EOPNOTSUPP || errnum == EISDIR || errnum == ENOENT ? 0 : errnum;
    }
    errnum = fallocate(fd, 0, 0, (off_t)(bytes + NEEDED)) == 0 ? 0 : errno;
    close(fd);
    return errnum == EOPNOTSUPP ? 0 : errnum;
}
