/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the records of a database file. */
#include "file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/ovsdb/db_json.h"

#define READ_AHEAD (64 * (size_t)1024)

static void fail_damaged(struct feeder_file *file, off_t offset, const char *cause)
{
    file->result =
        ovnha_fail(&file->err, OVNHA_ERR_PROTOCOL, "%s is damaged at offset %jd: %s",
                   file->path, (intmax_t)offset, cause);
}

void feeder_file_reject(struct feeder_file *file, const struct json_pull *reader,
                        off_t offset)
{
    if (reader->error == ENOMEM) {
        file->result = ovnha_fail(&file->err, OVNHA_ERR_SYSTEM,
                                  "out of memory for a row of %s", file->path);
        return;
    }
    fail_damaged(file, offset,
                 reader->error ? strerror(reader->error) : "invalid contents");
}

/* Nothing but the end of a file may be unreadable, and then only as a crash leaves it. */
static void check_end(struct feeder_file *file, enum ovnha_db_log_status status)
{
    const off_t offset = file->read.offset;
    struct ovnha_db_log_report report = {.status = status, .n_records = 2};
    struct ovnha_db_record later;

    if (status == OVNHA_DB_LOG_END && offset > 0) {
        return;
    }
    report.records_follow = ovnha_db_log_resync(&file->log, offset, &later);
    report.zero_filled =
        ovnha_db_log_find(&file->log, offset, file->log.size, "", 1) >= 0;
    if (offset == 0 || !ovnha_db_log_is_torn(&report)) {
        fail_damaged(file, offset,
                     status == OVNHA_DB_LOG_END ? "it is empty"
                                                : ovnha_db_log_status_to_str(status));
    }
}

static enum ovnha_db_log_status read_record(struct feeder_file *file)
{
    const off_t offset = file->read.offset;

    return (offset < file->trusted ? ovnha_db_log_read_header : ovnha_db_log_read)(
        &file->log, offset, &file->record);
}

static bool begin_record(struct feeder_file *file)
{
    const enum ovnha_db_log_status status = read_record(file);

    if (status != OVNHA_DB_LOG_OK) {
        check_end(file, status);
        return false;
    }
    json_pull_seek(&file->reader, file->record.body);
    file->tables = (struct feeder_tables){0};
    file->is_in_record = true;
    return true;
}

static void end_record(struct feeder_file *file)
{
    file->read.offset = file->record.end;
    file->read.mac = feeder_mac_add(file->schema.cmac, file->read.mac, file->record.sha1,
                                    strlen(file->record.sha1));
    file->is_in_record = false;
}

static void read_schema(struct feeder_file *file, json_t *active,
                        const uint8_t key[FEEDER_KEY_SIZE])
{
    const struct json_text text = json_pull_text(&file->reader);
    json_auto_t *json =
        ovnha_db_json_parse(text.bytes, text.length, OVNHA_DB_RECORD, NULL);

    if (feeder_schema_init(&file->schema, json, active ? active : json, key)) {
        end_record(file);
        file->first = file->read;
    } else {
        feeder_file_reject(file, &file->reader, 0);
    }
}

bool feeder_file_open(struct feeder_file *file, const char *path, json_t *active,
                      const uint8_t key[FEEDER_KEY_SIZE])
{
    memset(file, 0, sizeof *file);
    file->path = path;
    file->log.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (file->log.fd < 0 || fstat(file->log.fd, &file->status) != 0) {
        file->result = OVNHA_ERR_SYSTEM;
        ovnha_fail_errno(&file->err, errno, "cannot open %s", path);
        return false;
    }
    feeder_file_select(file, file->read, file->status.st_size);
    if (begin_record(file)) {
        read_schema(file, active, key);
    }
    return file->result == OVNHA_OK;
}

void feeder_file_close(struct feeder_file *file)
{
    if (file->log.fd >= 0) {
        close(file->log.fd);
    }
    json_pull_free(&file->reader);
    feeder_schema_free(&file->schema);
}

/* A server replaces a torn record, so nothing that was read before is kept. */
void feeder_file_select(struct feeder_file *file, struct feeder_prefix from, off_t end)
{
    json_pull_free(&file->reader);
    file->reader = json_pull_of_file(file->log.fd, end, READ_AHEAD);
    file->log.size = end;
    file->log.buffer_offset = 0;
    file->log.buffer_length = 0;
    file->read = from;
    file->is_in_record = false;
}

static void read_row(struct feeder_file *file)
{
    const struct json_text text = json_pull_text(&file->reader);

    file->row = json_pull_extent(&file->reader, text);
    if (json_text_is(text, "null")) {
        file->row.length = 0;
    }
}

enum feeder_file_item feeder_file_next(struct feeder_file *file)
{
    struct json_pull *reader = &file->reader;

    if (file->result != OVNHA_OK || (!file->is_in_record && !begin_record(file))) {
        return FEEDER_FILE_END;
    }
    const bool has_row = feeder_tables_next(&file->tables, reader, &file->schema);

    if (has_row) {
        read_row(file);
    }
    if (!json_pull_require(reader, json_pull_tell(reader) <= file->record.end)) {
        feeder_file_reject(file, reader, file->record.offset);
        return FEEDER_FILE_END;
    }
    if (!has_row) {
        end_record(file);
    }
    return has_row ? FEEDER_FILE_ROW : FEEDER_FILE_RECORD;
}

void feeder_file_skip(struct feeder_file *file, off_t offset)
{
    while (file->read.offset < offset && read_record(file) == OVNHA_DB_LOG_OK &&
           file->record.end <= offset) {
        end_record(file);
    }
}

bool feeder_file_is_current(const struct feeder_file *file)
{
    struct stat now;

    return stat(file->path, &now) == 0 && now.st_dev == file->status.st_dev &&
           now.st_ino == file->status.st_ino;
}

off_t feeder_file_size(const struct feeder_file *file)
{
    struct stat now;

    return fstat(file->log.fd, &now) == 0 ? now.st_size : -1;
}
