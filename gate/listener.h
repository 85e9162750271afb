/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_LISTENER_H
#define OVNHA_GATE_LISTENER_H

#include <stdint.h>

#include <jansson.h>

#include "backend.h"

/* Accepts connections and pairs each with a new connection to the server.  While the
 * server accepts none, new connections wait in the listener's backlog. */

struct gate_service {
    bool (*make_room)(void); /* false: at the limit, which it has logged */
    void (*open)(int peer, int server);
};

struct gate_listener_config {
    const char *name;
    const char *path;  /* of a Unix socket, or NULL for `address` */
    const char *model; /* the socket whose owner and mode `path` gets, or NULL */
    struct gate_address address;
    int dscp;
    bool is_optional;  /* retry instead of exiting if it cannot listen */
    bool is_for_nodes; /* see admission.h */
    struct gate_backend *backend;
    const struct gate_service *service;
};

/* `config` must remain valid. */
void gate_listener_open(const struct gate_listener_config *config);

/* A new array with "ADDR:PORT: ERROR" for each listener that is being retried. */
json_t *gate_listeners_unbound(void);
uint64_t gate_listeners_refused(void);

#endif
