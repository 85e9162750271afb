/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_OWNED_FILE_H
#define LIBOVNHA_OWNED_FILE_H

/* Internal: access by root to a file in a directory that an unprivileged server owns.
 *
 * A database may be a symbolic link, but the server's user could point it at any file.
 * These functions follow a link only if its directory belongs to root, or to the owner of
 * the target.  Otherwise they fail with ELOOP. */

/* As open(2), without O_CREAT. */
int ovnha_owned_file_open(const char *path, int flags);

/* As link(2), for the file that 'from' leads to. */
int ovnha_owned_file_link(const char *from, const char *to);

/* As realpath(3), but returns 0 or -1. */
int ovnha_owned_file_resolve(const char *path, char *target);

#endif
