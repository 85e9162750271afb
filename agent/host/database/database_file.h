/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DATABASE_FILE_H
#define OVNHA_AGENT_HOST_DATABASE_FILE_H

#include <sys/types.h>

#include <stdbool.h>

#include <ovnha/continuity.h>
#include <ovnha/err.h>
#include <ovnha/facts.h>

#include "libovnha/ovsdb/db_log.h"

/* A database file up to the first record that ovsdb-server could not read. */

struct ovnha_database_file {
    char last[OVNHA_SHA1_SIZE];
    off_t last_at; /* where its header begins */
    off_t end;     /* where the next one would */
    int64_t date;  /* of the last one, in ms; 0: it has none */
    uint64_t chain; /* hash over the checksums of all records, in order */
    bool has_chain; /* some of the records, from the first on, give the wanted chain */
    struct ovnha_file_look look;
    struct ovnha_db_log_report report;
};

/* Reads and verifies all records.  'wanted' is a record's checksum, or "". */
void ovnha_database_file_scan(struct ovnha_db_log *log, const char *wanted,
                              uint64_t wanted_chain, struct ovnha_database_file *file);

/* All records of the first `size` bytes; `wanted` is a record's hash, or "", and
 * `file->look` says whether it is among them.  OVNHA_ERR_PROTOCOL when the file does not
 * begin with a record. */
enum ovnha_result ovnha_database_file_read(int fd, off_t size, const char *wanted,
                                           struct ovnha_database_file *file,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

/* The same, by name and to its end. */
enum ovnha_result ovnha_database_file_read_named(const char *path, const char *wanted,
                                                 struct ovnha_database_file *file,
                                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* Only what was appended since; the look stays, and of the report only the status
 * is updated.  False when something else has happened
 * to the file, and nothing is changed then. */
bool ovnha_database_file_read_on(int fd, off_t size, struct ovnha_database_file *file);

/* Whether it is another one than was noted, while nobody watched: it has no continuity,
 * or is gone.  Says so in the log. */
bool ovnha_database_file_was_replaced(const char *path,
                                      const struct ovnha_file_note *note);

/* Whether "ovsdb-tool compact" or "ovsdb-tool convert" wrote it. */
bool ovnha_database_file_is_by_tool(const char *path);

/* Whether anything follows the schema.  A file that does not exist has no data. */
enum ovnha_tristate ovnha_database_file_has_data(const char *path);

/* In bytes; 0 when it cannot be seen. */
uint64_t ovnha_database_file_size(const char *path);

struct ovnha_file_note ovnha_database_file_note(const struct ovnha_database_file *file);

/* What keeps a server from writing so much, and a large transaction more, beside the file
 * `path`: errno (full, read-only after an error, over quota), or 0.  It is tried once
 * little room is left, since what statvfs(2) says is not what everybody may use. */
int ovnha_disk_room_lacks(const char *path, uint64_t bytes);

#endif
