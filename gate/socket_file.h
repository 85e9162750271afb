/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_SOCKET_FILE_H
#define OVNHA_GATE_SOCKET_FILE_H

#include <sys/types.h>

/* The files of Unix sockets, in directories that another user may control. */

/* Changes the owner of the socket `path` if the caller is root.  Returns an O_PATH
 * descriptor of it, or -1 if it does not exist.  Exits if it is another kind of file. */
int gate_socket_file_give(const char *path, uid_t user, gid_t group);

/* Listens on the absolute `path`, in place of any socket there.  The file gets the owner
 * and mode of the file `model`, and is created with the rights of that owner.  If `model`
 * is NULL or missing, only the caller can connect.  Returns a non-blocking socket, or -1
 * with errno set. */
int gate_socket_file_listen(const char *path, const char *model);

#endif
