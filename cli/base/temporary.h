/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_TEMPORARY_H
#define OVNHA_CLI_BASE_TEMPORARY_H

#include <limits.h>
#include <sys/types.h>

/* A private directory, STEM.partial.SUFFIX, that does not outlive the command.  A signal
 * that ends the command removes it.  After a kill or a power loss, the next command that
 * creates one in the same parent does.
 *
 * The parent may be shared with other hosts, or with a container that can put links into
 * it.  Only descriptors are used, and no link is followed. */
struct ovnha_temporary {
    int parent_fd, fd;
    char name[NAME_MAX + 1];
    /* Private. */
    pid_t owner;
    struct ovnha_temporary *next;
};

/* Takes over `parent_fd`, which may be -1 with errno set.  Returns false with errno set.
 * `temporary` must not move until it is closed. */
bool ovnha_temporary_create(struct ovnha_temporary *temporary, int parent_fd,
                            const char *stem);

/* Renames the directory within its parent, and closes it.  Returns false with errno set,
 * to EEXIST if a directory of that name has contents. */
bool ovnha_temporary_keep(struct ovnha_temporary *temporary, const char *name);

/* Removes the directory with its contents, and closes it. */
void ovnha_temporary_remove(struct ovnha_temporary *temporary);

#endif
