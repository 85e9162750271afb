/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPEN_FILE_H
#define OVNHA_AGENT_HOST_OPEN_FILE_H

#include <sys/stat.h>

#include <ovnha/facts.h>

#include "agent/base/context.h"

/* A server keeps its database file open, so a mount, a rename or a deletion can separate
 * it from the file at the database's path.  The server still compacts onto that path. */

/* What the file at the database's path is to the server. */
enum ovnha_file_relation {
    OVNHA_FILE_NO_SERVER,
    OVNHA_FILE_UNINSPECTED, /* the server's descriptors cannot be read */
    OVNHA_FILE_OWN,
    OVNHA_FILE_CHANGED, /* its own inode, but the file does not end where it last wrote */
    OVNHA_FILE_OTHER,   /* another file in the server's directory */
    OVNHA_FILE_MISSING, /* no file in the server's directory */
    OVNHA_FILE_MOVED,   /* the database or state directory is not the one of its start */
};

struct ovnha_open_file {
    enum ovnha_file_relation relation;
    pid_t pid;         /* of the server, or 0 */
    int fd;            /* the server's descriptor; speeds up the next check */
    char detached[48]; /* the server's file in /proc if it is not the path's; or "" */

    /* With CHANGED: the file ends before the server's offset.  That also happens when the
     * server takes back a write that has failed, so the file's records must decide. */
    bool is_short;
};

/* Checks the server of database 'i'.  'file' is all zeros or an earlier result. */
void ovnha_open_file_check(const struct ovnha_context *context, size_t i,
                           struct ovnha_open_file *file);

/* The path from which the server's own file can be read. */
const char *ovnha_open_file_path(const struct ovnha_context *context, size_t i,
                                 const struct ovnha_open_file *file);

/* Completes the sentence "the server ..." for a file that is not its own; otherwise "".
 */
const char *ovnha_file_relation_problem(enum ovnha_file_relation relation);

/* Whether the server that holds 'pidfile' has 'file' open.  OVNHA_UNKNOWN if no server
 * runs or it cannot be inspected. */
enum ovnha_tristate ovnha_server_has_open(const char *pidfile, const struct stat *file);

/* Makes '*fd', which is -1 at first, a descriptor of the file at 'path', and stores that
 * file's status.  Returns 0 or an errno value.
 *
 * The descriptor changes only with the file.  Linux reports a failed write to every
 * descriptor that was open at the time, but not to a new one if any process has seen it.
 */
int ovnha_file_hold(const char *path, int *fd, struct stat *status);

#endif
