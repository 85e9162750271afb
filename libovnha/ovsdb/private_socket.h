/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_PRIVATE_SOCKET_H
#define OVNHA_OVSDB_PRIVATE_SOCKET_H

#include <stddef.h>

/* The default socket of a synchronous database, DIRECTORY/NAME.sock, leads to the gate
 * on the active node.  The server therefore also listens on DIRECTORY/NAME.priv, whose
 * replies are never held.  Nothing that is written there may be acknowledged to a user.
 *
 * Sockets are given as connection methods, "unix:PATH". */

/* Writes the private socket that belongs to `default_socket`, or "" if there is none.  A
 * plain path gives a plain path. */
void ovnha_private_socket(const char *default_socket, char *to, size_t size);

/* Whether a process has bound this socket.  Does not block, and opens no session. */
bool ovnha_socket_is_bound(const char *method);

/* Writes the socket that leads directly to the server: the private one if the server has
 * it, otherwise `default_socket`.  The buffers must not overlap. */
void ovnha_direct_socket(const char *default_socket, char *to, size_t size);

#endif
