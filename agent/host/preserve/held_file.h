/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_HELD_FILE_H
#define OVNHA_AGENT_HOST_PRESERVE_HELD_FILE_H

#include "agent/host/database/open_file.h"

/* A deleted database file exists only while a process has it open.  The daemon or the
 * agent holds a descriptor of the file, and puts the file back when the server has ended
 * and nothing is at the database's path.  The next server then starts on the same data.
 *
 * A duplicate that has taken the file's place gets the records that it lacks.  No other
 * file is changed, and none is created in a directory on another mount, where a volume
 * may be missing. */

/* Starts as all zeros. */
struct ovnha_held_file {
    pid_t server;     /* 0: no file is held */
    int fd;           /* valid with a server */
    char path[48];    /* of that descriptor in /proc */
    bool is_outdated; /* the server may have compacted into another file */
    bool has_watch;
    int watch; /* the inotify instance that reports compactions */
};

/* Calls ovnha_open_file_check() with `file`, and holds the file that the server has open.
 * Keeps the earlier one if that server has ended, also if another one runs. */
void ovnha_held_file_update(const struct ovnha_context *context, size_t i,
                            struct ovnha_open_file *file, struct ovnha_held_file *held);

/* Call when the server has ended.  Puts the file back if it is missing, and releases it.
 * With `is_last_chance`, a deleted file that cannot be put back is quarantined.  Blocks
 * on the disk while the copy makes progress.  Failures are logged. */
void ovnha_held_file_put_back(const struct ovnha_context *context, size_t i,
                              bool is_last_chance, struct ovnha_held_file *held);

void ovnha_held_file_destroy(struct ovnha_held_file *held);

/* Ends the server of database `i` with `end`, and then puts its file back. */
typedef enum ovnha_result ovnha_server_end(const struct ovnha_context *context, size_t i,
                                           struct ovnha_err *err);
[[nodiscard]] enum ovnha_result
ovnha_held_file_outlive(const struct ovnha_context *context, size_t i,
                        ovnha_server_end *end, struct ovnha_err *err);

#endif
