/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_BACKEND_H
#define OVNHA_GATE_BACKEND_H

#include <sys/types.h>

#include "address.h"

/* A listener of ovsdb-server. */
struct gate_backend {
    const char *name;
    struct gate_address address;
    const char *path; /* of a unix socket, of any length; or NULL */
    char handle[32];  /* another path to that socket, or "" */
};

/* Before privileges are dropped: makes an existing unix socket usable for `user`. */
void gate_backend_prepare(struct gate_backend *backend, uid_t user);

/* Connects without blocking; *fd must be -1 at first.  Returns 0 and the connection in
 * *fd, EAGAIN to be called again later with the same *fd, or another errno value. */
int gate_backend_connect(const struct gate_backend *backend, int *fd);

/* Whether the server still listens on the unix socket that was prepared. */
bool gate_backend_is_open(const struct gate_backend *backend);

/* Shows that the server makes progress, by the modification time of its socket, because
 * the kernel does not count what is sent through a Unix socket. */
void gate_backend_note_output(void);

#endif
