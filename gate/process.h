/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_PROCESS_H
#define OVNHA_GATE_PROCESS_H

#include <stddef.h>
#include <sys/types.h>

/* The identity and the limits of the process.  These functions exit on failure. */

struct gate_user {
    uid_t uid;
    gid_t gid;
    char name[256]; /* empty: keep the current user */
};

/* `text` is USER[:GROUP], or NULL for the default. */
struct gate_user gate_user_find(const char *text);

/* The default of gate_user_find(), or the current user if the process cannot change. */
struct gate_user gate_user_nobody_if_possible(void);

/* Changes to `user` and gives up all capabilities permanently. */
void gate_drop_privileges(const struct gate_user *user);

/* Writes the pidfile and locks it until the process ends. */
void gate_lock_pidfile(const char *path);

/* Raises the limit on open files as far as allowed, and returns it. */
size_t gate_raise_file_limit(void);

#endif
