/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_DB_LOG_H
#define OVNHA_OVSDB_DB_LOG_H

#include <stdint.h>
#include <sys/types.h>

#include <jansson.h>
#include <ovnha/err.h>

/* Reads the records of a standalone database file (ovsdb(5)) in constant memory.
 *
 * A record is the line "OVSDB JSON LENGTH SHA1" followed by LENGTH bytes of JSON.  The
 * first record is the schema.  ovsdb-server stops at the first record that it cannot
 * read, serves what came before, and truncates the file there on its next write.  These
 * functions accept the same headers and verify the same checksums.  They do not
 * interpret the JSON, and they do not move the file offset. */

#define OVNHA_DB_LOG_SHA1_SIZE  41
#define OVNHA_DB_LOG_HEADER_MAX 127 /* ovsdb-server reads no longer line */

enum ovnha_db_log_status {
    OVNHA_DB_LOG_OK,
    OVNHA_DB_LOG_END,        /* no more records */
    OVNHA_DB_LOG_INCOMPLETE, /* the file ends inside the record */
    OVNHA_DB_LOG_BAD_HEADER,
    OVNHA_DB_LOG_BAD_CHECKSUM,
    OVNHA_DB_LOG_BAD_BODY, /* the checksum matches, but it is not a JSON object */
    OVNHA_DB_LOG_IO_ERROR,
};

/* For example "checksum mismatch". */
const char *ovnha_db_log_status_to_str(enum ovnha_db_log_status status);

struct ovnha_db_header {
    size_t size;                       /* of the line, including its line break */
    unsigned long length;              /* of the JSON, in bytes */
    char sha1[OVNHA_DB_LOG_SHA1_SIZE]; /* in lowercase hexadecimal */
};

/* Parses the header at the start of the 'n' bytes at 'bytes', which need not include the
 * body or a null byte.  Sets '*header' only if it returns OVNHA_DB_LOG_OK. */
enum ovnha_db_log_status ovnha_db_log_parse_header(const char *bytes, size_t n,
                                                   struct ovnha_db_header *header);

/* Whether the file at 'path' can be read and starts like a Raft database. */
bool ovnha_db_log_is_clustered(const char *path);

/* The JSON text of a record.  Read with pread(2). */
struct ovnha_record_body {
    int fd;
    uint64_t offset, length;
};

struct ovnha_db_record {
    off_t offset;                      /* of the header */
    off_t body;                        /* offset of the JSON */
    off_t end;                         /* offset of the next record */
    char sha1[OVNHA_DB_LOG_SHA1_SIZE]; /* in lowercase hexadecimal */
    struct ovnha_record_body json;     /* for row_stream.h */
};

struct ovnha_db_log {
    int fd;
    off_t size; /* bytes beyond this are ignored */

    /* Optional.  Called before each read, for rate limiting; false fails the read. */
    bool (*before_read)(off_t offset, size_t n, void *aux);
    void *aux;

    /* Private: initialize to zero. */
    off_t buffer_offset;
    size_t buffer_length;
    char buffer[65536];
};

/* Reads and verifies the record at 'offset'.  Always sets 'record->offset'. */
enum ovnha_db_log_status ovnha_db_log_read(struct ovnha_db_log *log, off_t offset,
                                           struct ovnha_db_record *record);

/* The same without verifying the body. */
enum ovnha_db_log_status ovnha_db_log_read_header(struct ovnha_db_log *log, off_t offset,
                                                  struct ovnha_db_record *record);

/* Offset of the first occurrence of the 'n' bytes at 'pattern' in ['begin', 'end'), or
 * -1. */
off_t ovnha_db_log_find(struct ovnha_db_log *log, off_t begin, off_t end,
                        const void *pattern, size_t n);

/* Finds the first valid record that starts after 'offset'. */
bool ovnha_db_log_resync(struct ovnha_db_log *log, off_t offset,
                         struct ovnha_db_record *record);

struct ovnha_db_log_report {
    enum ovnha_db_log_status status; /* OVNHA_DB_LOG_END if the file is intact */
    off_t size;
    off_t end; /* of the last readable record */
    size_t n_records;
    /* If the file is not intact: */
    bool records_follow; /* there are valid records after 'end' */
    bool zero_filled;    /* the unreadable part contains null bytes */
};

/* Called for each valid record, in order. */
typedef void ovnha_db_log_visitor(struct ovnha_db_log *log,
                                  const struct ovnha_db_record *record, void *aux);

/* Verifies all records.  'visit' may be NULL. */
void ovnha_db_log_scan(struct ovnha_db_log *log, ovnha_db_log_visitor *visit, void *aux,
                       struct ovnha_db_log_report *report);

/* Whether all that is wrong is a partly written last record, which a crash or a power
 * loss leaves behind.  That never happens to the schema or to a compacted database. */
bool ovnha_db_log_is_torn(const struct ovnha_db_log_report *report);

/* Verifies the file at 'path'.  Returns OVNHA_ERR_PROTOCOL, naming the file and the
 * offset, if it is neither intact nor merely torn. */
[[nodiscard]] enum ovnha_result ovnha_db_log_check(const char *path,
                                                   struct ovnha_db_log_report *report,
                                                   struct ovnha_err *err);

/* Writes 'json' as a record.  On failure, returns false and sets errno. */
bool ovnha_db_log_write(int fd, const json_t *json);

#endif
