/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVER_LOG_H
#define OVNHA_AGENT_HOST_SERVER_LOG_H

#include "agent/base/context.h"

/* If an update does not fit a replica's rows, ovsdb-server skips the rest of that table's
 * changes and goes on replicating.  The only sign is a "consistency violation" in its
 * log, by default at most once a minute. */

#define OVNHA_LOGGED_TABLE_SIZE 64

/* Initialize with zeros.  The file stays open until the process exits. */
struct ovnha_server_log {
    ino_t inode; /* 0: not open */
    int fd;
    pid_t server;
    off_t offset;
    bool is_missing; /* the server has no regular log file open, or its disk is full */
};

/* Has the server log every violation from now on.  Returns whether its settings for the
 * file have included the errors of `module`, and `fields` in the pattern, until now. */
enum ovnha_tristate ovnha_server_log_enable(const struct ovnha_context *context, size_t i,
                                            const char *module, const char *fields);

/* Reads the new lines in the log of database `i`, across rotations.  Returns true, and
 * stores the table's name, if they report a violation.  The first call continues where an
 * earlier process stopped for the same `server`, or else begins at the end. */
bool ovnha_server_log_read(const struct ovnha_context *context, size_t i, pid_t server,
                           struct ovnha_server_log *log,
                           char table[OVNHA_LOGGED_TABLE_SIZE]);

#endif
