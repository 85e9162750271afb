/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_FILE_LOCK_H
#define OVNHA_OVSDB_FILE_LOCK_H

#include <sys/types.h>

#include <ovnha/err.h>

/* The POSIX locks that Open vSwitch holds on pidfiles and on databases' lock files.  A
 * query releases the caller's own lock on the file. */

struct ovnha_file_lock {
    bool file_exists;
    bool is_held;
    pid_t pid;  /* of the holder, or 0 if it is in another pid namespace */
    int errnum; /* why the file could not be opened, or 0 */
};

enum ovnha_result ovnha_file_lock_query(const char *path, struct ovnha_file_lock *lock,
                                        struct ovnha_err *err);
enum ovnha_result ovnha_database_lock_query(const char *database,
                                            struct ovnha_file_lock *lock,
                                            struct ovnha_err *err);

/* The process that holds `pidfile`, or 0.  Unlike ovnha_daemon_look(), this never
 * searches all processes for the monitor of a crashed one. */
pid_t ovnha_pidfile_holder(const char *pidfile);

#endif
