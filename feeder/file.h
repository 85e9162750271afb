/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_FILE_H
#define OVNHA_FEEDER_FILE_H

#include <sys/stat.h>

#include "libovnha/ovsdb/db_log.h"
#include "tables.h"

/* Reads the rows in the records of a database file, one at a time.  A last record that is
 * torn, or is still being written, counts as absent.  Failures are OVNHA_ERR_PROTOCOL if
 * the file is damaged, and OVNHA_ERR_SYSTEM otherwise. */

/* Identifies the records before an offset, and so a state of the database. */
struct feeder_prefix {
    off_t offset;
    struct feeder_mac mac; /* of their checksums */
};

/* Must not be copied. */
struct feeder_file {
    const char *path;
    struct stat status; /* when it was opened */
    struct feeder_schema schema;
    struct feeder_prefix first; /* the schema alone */
    struct feeder_prefix read;  /* the records that have been read completely */
    const char *kept;           /* how the paths of its kept hashes begin, or NULL */
    off_t trusted;              /* earlier checksums are not verified again */

    /* After FEEDER_FILE_ROW: the row's ID, and its text or an empty one for a deletion.
     * After FEEDER_FILE_RECORD: `tables.is_diff`. */
    struct feeder_tables tables;
    struct json_extent row;

    enum ovnha_result result;
    struct ovnha_err err;

    struct ovnha_db_record record;
    bool is_in_record;
    struct json_pull reader;
    struct ovnha_db_log log;
};

enum feeder_file_item {
    FEEDER_FILE_ROW,
    FEEDER_FILE_RECORD, /* the end of a record */
    FEEDER_FILE_END,    /* or a failure: see `result` */
};

/* Reads the schema.  `active` is the active server's, or NULL on the active node.  Call
 * feeder_file_close() even after a failure.  `path` must remain valid. */
bool feeder_file_open(struct feeder_file *file, const char *path, json_t *active,
                      const uint8_t key[FEEDER_KEY_SIZE]);
void feeder_file_close(struct feeder_file *file);

enum feeder_file_item feeder_file_next(struct feeder_file *file);

/* Skips the records that end at or before `offset`, up to an unreadable one. */
void feeder_file_skip(struct feeder_file *file, off_t offset);

/* Continues after `from`, and makes `end` the end of the file. */
void feeder_file_select(struct feeder_file *file, struct feeder_prefix from, off_t end);

/* Records that the text at `offset` is invalid, or that `reader` could not read it. */
void feeder_file_reject(struct feeder_file *file, const struct json_pull *reader,
                        off_t offset);

/* Whether the path still leads to this file. */
bool feeder_file_is_current(const struct feeder_file *file);

/* The present size of the file, or -1. */
off_t feeder_file_size(const struct feeder_file *file);

#endif
