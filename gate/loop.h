/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_LOOP_H
#define OVNHA_GATE_LOOP_H

#include <stdint.h>
#include <sys/epoll.h>

#include <qb/qbloop.h>

#include "agent/loop/loop_timer.h"

/* The event loop.  Data sockets share one epoll descriptor in libqb's loop, because libqb
 * visits all of its descriptors in every iteration, and because one confirmation should
 * cover a whole batch of output. */

/* A batch includes at most this many sockets of the background. */
#define GATE_SLICE 16

struct gate_socket {
    int fd;
    void (*ready)(struct gate_socket *socket, uint32_t events);
    uint32_t events;
    bool registered, hung_up, in_background;
};

/* `after_batch` runs after each batch of socket events.  Exits on failure. */
void gate_loop_open(void (*after_batch)(void));
qb_loop_t *gate_loop(void);

/* Sets the level-triggered events to report.  Errors are reported regardless. */
void gate_socket_watch(struct gate_socket *socket, uint32_t events);

/* Sockets in the background take turns, so that the others never wait for all of them.
 * While the background is suspended, their events do not even wake the process. */
void gate_socket_set_background(struct gate_socket *socket, bool in_background);
void gate_loop_suspend_background(bool suspend);

/* No event is reported for the socket afterwards, not even from the current batch. */
void gate_socket_close(struct gate_socket *socket);

struct ovnha_loop_timer *gate_timer_new(void (*expired)(void *aux), void *aux);

#endif
