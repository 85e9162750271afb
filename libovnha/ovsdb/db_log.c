/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and verifies the records of a database file. */
#include "db_log.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <nettle/base16.h>

#include "json_nesting.h"
#include "libovnha/base/digest.h"

#define MAGIC        "OVSDB JSON "
#define MAGIC_LENGTH (sizeof MAGIC - 1)
#define SHA1_LENGTH  (OVNHA_DB_LOG_SHA1_SIZE - 1)

const char *ovnha_db_log_status_to_str(enum ovnha_db_log_status status)
{
    switch (status) {
    case OVNHA_DB_LOG_OK:
    case OVNHA_DB_LOG_END:
        return "intact";
    case OVNHA_DB_LOG_INCOMPLETE:
        return "incomplete record";
    case OVNHA_DB_LOG_BAD_HEADER:
        return "invalid record header";
    case OVNHA_DB_LOG_BAD_CHECKSUM:
        return "checksum mismatch";
    case OVNHA_DB_LOG_BAD_BODY:
        return "record is not a JSON object";
    case OVNHA_DB_LOG_IO_ERROR:
        break;
    }
    return "read error";
}

static size_t limit(off_t available, size_t wanted)
{
    return available < (off_t)wanted ? (size_t)available : wanted;
}

/* Returns the bytes at 'offset' and stores their number in '*n': at least 'wanted',
 * unless the file ends sooner.  Returns NULL on error. */
static const char *peek(struct ovnha_db_log *log, off_t offset, size_t wanted, size_t *n)
{
    const off_t left = offset < log->size ? log->size - offset : 0;
    const off_t buffer_end = log->buffer_offset + (off_t)log->buffer_length;

    if (offset < log->buffer_offset || offset + (off_t)limit(left, wanted) > buffer_end) {
        const size_t length = limit(left, sizeof log->buffer);

        log->buffer_offset = offset;
        log->buffer_length = 0;
        if (log->before_read && !log->before_read(offset, length, log->aux)) {
            return NULL;
        }
        while (log->buffer_length < length) {
            const ssize_t got =
                pread(log->fd, log->buffer + log->buffer_length,
                      length - log->buffer_length, offset + (off_t)log->buffer_length);

            if (got > 0) {
                log->buffer_length += (size_t)got;
            } else if (got == 0 || log->buffer_length >= wanted) {
                break; /* an error further on must not fail the records before it */
            } else if (errno != EINTR) {
                return NULL;
            }
        }
    }
    const size_t skipped = (size_t)(offset - log->buffer_offset);

    *n = limit(left, log->buffer_length - skipped);
    return log->buffer + skipped;
}

/* strtoul() is what ovsdb-server uses, so the length may have a sign or leading spaces
 * and zeros. */
static bool parse_line(const char *line, struct ovnha_db_header *header)
{
    char *rest;

    if (strncmp(line, MAGIC, MAGIC_LENGTH) != 0) {
        return false;
    }
    const unsigned long length = strtoul(line + MAGIC_LENGTH, &rest, 10);

    if (length == 0 || length == ULONG_MAX || *rest++ != ' ' ||
        strspn(rest, "0123456789abcdefABCDEF") != SHA1_LENGTH ||
        rest[SHA1_LENGTH] != '\n') {
        return false;
    }
    *header = (struct ovnha_db_header){.size = strlen(line), .length = length};
    for (size_t i = 0; i < SHA1_LENGTH; i++) {
        header->sha1[i] = (char)tolower((unsigned char)rest[i]);
    }
    return true;
}

enum ovnha_db_log_status ovnha_db_log_parse_header(const char *bytes, size_t n,
                                                   struct ovnha_db_header *header)
{
    char line[OVNHA_DB_LOG_HEADER_MAX + 1] = "";

    if (n == 0) {
        return OVNHA_DB_LOG_END;
    }
    const char *newline = memchr(bytes, '\n', limit((off_t)n, OVNHA_DB_LOG_HEADER_MAX));

    if (!newline) {
        return n < OVNHA_DB_LOG_HEADER_MAX ? OVNHA_DB_LOG_INCOMPLETE
                                           : OVNHA_DB_LOG_BAD_HEADER;
    }
    memcpy(line, bytes, (size_t)(newline + 1 - bytes));
    return parse_line(line, header) ? OVNHA_DB_LOG_OK : OVNHA_DB_LOG_BAD_HEADER;
}

bool ovnha_db_log_is_clustered(const char *path)
{
    static const char magic[] = "OVSDB CLUSTER ";
    char start[sizeof magic] = "";
    FILE *file = fopen(path, "re");

    if (file) {
        (void)!fread(start, 1, sizeof magic - 1, file);
        fclose(file);
    }
    return strcmp(start, magic) == 0;
}

enum ovnha_db_log_status ovnha_db_log_read_header(struct ovnha_db_log *log, off_t offset,
                                                  struct ovnha_db_record *record)
{
    struct ovnha_db_header header;
    size_t n;
    const char *bytes = peek(log, offset, OVNHA_DB_LOG_HEADER_MAX, &n);
    const enum ovnha_db_log_status status =
        bytes ? ovnha_db_log_parse_header(bytes, n, &header) : OVNHA_DB_LOG_IO_ERROR;

    *record = (struct ovnha_db_record){.offset = offset};
    if (status != OVNHA_DB_LOG_OK) {
        return status;
    }
    memcpy(record->sha1, header.sha1, sizeof record->sha1);
    record->body = offset + (off_t)header.size;
    if (header.length > (uintmax_t)(log->size - record->body)) {
        return OVNHA_DB_LOG_INCOMPLETE;
    }
    record->end = record->body + (off_t)header.length;
    record->json =
        (struct ovnha_record_body){log->fd, (uint64_t)record->body, header.length};
    return OVNHA_DB_LOG_OK;
}

/* Tracks the first and the last character that is not white space. */
static void track_outline(const char *bytes, size_t n, char outline[2])
{
    while (n > 0 && is_json_space(bytes[n - 1])) {
        n--;
    }
    if (n > 0) {
        outline[1] = bytes[n - 1];
    }
    for (size_t i = 0; i < n && !outline[0]; i++) {
        if (!is_json_space(bytes[i])) {
            outline[0] = bytes[i];
        }
    }
}

static enum ovnha_db_log_status verify_body(struct ovnha_db_log *log,
                                            const struct ovnha_db_record *record)
{
    uint8_t digest[SHA1_DIGEST_SIZE];
    char hex[SHA1_LENGTH], outline[2] = {'\0', '\0'};
    struct sha1_ctx sha1;
    size_t n;

    sha1_init(&sha1);
    for (off_t at = record->body; at < record->end; at += (off_t)n) {
        const char *bytes = peek(log, at, 1, &n);

        if (!bytes || n == 0) {
            return bytes ? OVNHA_DB_LOG_INCOMPLETE : OVNHA_DB_LOG_IO_ERROR;
        }
        n = limit(record->end - at, n);
        sha1_update(&sha1, n, (const uint8_t *)bytes);
        track_outline(bytes, n, outline);
    }
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    if (memcmp(hex, record->sha1, sizeof hex) != 0) {
        return OVNHA_DB_LOG_BAD_CHECKSUM;
    }
    return outline[0] == '{' && outline[1] == '}' ? OVNHA_DB_LOG_OK
                                                  : OVNHA_DB_LOG_BAD_BODY;
}

enum ovnha_db_log_status ovnha_db_log_read(struct ovnha_db_log *log, off_t offset,
                                           struct ovnha_db_record *record)
{
    const enum ovnha_db_log_status status = ovnha_db_log_read_header(log, offset, record);

    return status == OVNHA_DB_LOG_OK ? verify_body(log, record) : status;
}

/* Returns `offset`, or the end of the hole of a sparse file that it is in. */
static off_t skip_hole(const struct ovnha_db_log *log, off_t offset)
{
    const off_t position = lseek(log->fd, 0, SEEK_CUR);
    const off_t data = lseek(log->fd, offset, SEEK_DATA);
    const bool is_last = data < 0 && errno == ENXIO;

    lseek(log->fd, position, SEEK_SET);
    return is_last ? log->size : data > offset ? data : offset;
}

off_t ovnha_db_log_find(struct ovnha_db_log *log, off_t begin, off_t end,
                        const void *pattern, size_t n)
{
    for (off_t at = begin; at + (off_t)n <= end;) {
        size_t length;
        const char *bytes = peek(log, at, n, &length);

        if (!bytes || length < n) {
            break;
        }
        length = limit(end - at, length);
        const char *found = memmem(bytes, length, pattern, n);

        if (found) {
            return at + (found - bytes);
        }
        at += (off_t)(length - n + 1);
        if (!bytes[length - 1] && *(const char *)pattern) {
            at = skip_hole(log, at);
        }
    }
    return -1;
}

/* A header ends with a line break, which JSON escapes in a string, so data in a row
 * cannot pass for a record. */
bool ovnha_db_log_resync(struct ovnha_db_log *log, off_t offset,
                         struct ovnha_db_record *record)
{
    for (off_t at = offset;;) {
        at = ovnha_db_log_find(log, at + 1, log->size, MAGIC, MAGIC_LENGTH);
        if (at < 0) {
            return false;
        }
        if (ovnha_db_log_read(log, at, record) == OVNHA_DB_LOG_OK) {
            return true;
        }
    }
}

void ovnha_db_log_scan(struct ovnha_db_log *log, ovnha_db_log_visitor *visit, void *aux,
                       struct ovnha_db_log_report *report)
{
    struct ovnha_db_record record;

    *report = (struct ovnha_db_log_report){.size = log->size};
    while ((report->status = ovnha_db_log_read(log, report->end, &record)) ==
           OVNHA_DB_LOG_OK) {
        report->end = record.end;
        report->n_records++;
        if (visit) {
            visit(log, &record, aux);
        }
    }
    if (report->status != OVNHA_DB_LOG_END) {
        report->records_follow = ovnha_db_log_resync(log, report->end, &record);
        report->zero_filled =
            ovnha_db_log_find(log, report->end,
                              report->records_follow ? record.offset : log->size, "",
                              1) >= 0;
    }
}

bool ovnha_db_log_is_torn(const struct ovnha_db_log_report *report)
{
    return report->n_records >= 2 && !report->records_follow &&
           report->status != OVNHA_DB_LOG_IO_ERROR &&
           (report->status == OVNHA_DB_LOG_INCOMPLETE || report->zero_filled);
}

enum ovnha_result ovnha_db_log_check(const char *path, struct ovnha_db_log_report *report,
                                     struct ovnha_err *err)
{
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
    struct ovnha_db_record first;
    struct stat status;

    *report = (struct ovnha_db_log_report){.status = OVNHA_DB_LOG_IO_ERROR};
    if (log.fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot open %s", path);
    }
    if (fstat(log.fd, &status) == 0) {
        report->size = log.size = status.st_size;
        report->status = ovnha_db_log_read_header(&log, 0, &first);
    }
    if (report->status != OVNHA_DB_LOG_BAD_HEADER &&
        report->status != OVNHA_DB_LOG_IO_ERROR) {
        ovnha_db_log_scan(&log, NULL, NULL, report);
    }
    close(log.fd);
    if (report->status == OVNHA_DB_LOG_BAD_HEADER && report->n_records == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s is damaged at offset 0: invalid record header (a database "
                          "file has one within its first %d bytes)",
                          path, OVNHA_DB_LOG_HEADER_MAX);
    }
    if (report->status == OVNHA_DB_LOG_END && report->n_records == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is empty", path);
    }
    if (report->status == OVNHA_DB_LOG_END || ovnha_db_log_is_torn(report)) {
        return OVNHA_OK;
    }
    return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is damaged at offset %jd: %s", path,
                      (intmax_t)report->end, ovnha_db_log_status_to_str(report->status));
}

bool ovnha_db_log_write(int fd, const json_t *json)
{
    char *text = json_dumps(json, JSON_COMPACT), hex[SHA1_LENGTH + 1] = "";
    uint8_t digest[SHA1_DIGEST_SIZE];
    struct sha1_ctx sha1;

    if (!text) {
        errno = ENOMEM;
        return false;
    }
    sha1_init(&sha1);
    sha1_update(&sha1, strlen(text), (const uint8_t *)text);
    sha1_update(&sha1, 1, (const uint8_t *)"\n");
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    const bool written =
        dprintf(fd, MAGIC "%zu %s\n%s\n", strlen(text) + 1, hex, text) > 0;

    free(text);
    return written;
}
