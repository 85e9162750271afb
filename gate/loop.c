/* SPDX-License-Identifier: Apache-2.0 */
#include "loop.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "log.h"

#define BATCH_SIZE 256

static qb_loop_t *loop;
static int epoll_fd;
static void (*batch_done)(void);
static struct epoll_event batch[BATCH_SIZE];
static int batch_size;

static int32_t run_batch(int32_t fd, int32_t events, void *aux)
{
    (void)events;
    (void)aux;
    batch_size = epoll_wait(fd, batch, BATCH_SIZE, 0);
    for (int i = 0; i < batch_size; i++) {
        struct gate_socket *socket = batch[i].data.ptr;

        if (socket) {
            socket->hung_up |= (batch[i].events & EPOLLHUP) != 0;
            socket->ready(socket, batch[i].events);
        }
    }
    batch_size = 0;
    batch_done();
    return 0;
}

static int32_t stop(int32_t signal_number, void *aux)
{
    (void)signal_number;
    (void)aux;
    qb_loop_stop(loop);
    return 0;
}

static void handle_signals(void)
{
    sigset_t none;

    signal(SIGPIPE, SIG_IGN);
    if (qb_loop_signal_add(loop, QB_LOOP_HIGH, SIGTERM, NULL, stop, NULL) != 0 ||
        qb_loop_signal_add(loop, QB_LOOP_HIGH, SIGINT, NULL, stop, NULL) != 0) {
        gate_fatal("cannot handle signals");
    }
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

void gate_loop_open(void (*after_batch)(void))
{
    batch_done = after_batch;
    loop = qb_loop_create();
    epoll_fd = epoll_create1(EPOLL_CLOEXEC);
    if (!loop || epoll_fd < 0 ||
        qb_loop_poll_add(loop, QB_LOOP_HIGH, epoll_fd, POLLIN, NULL, run_batch) != 0) {
        gate_fatal("cannot create the event loop: %s", strerror(errno));
    }
    handle_signals();
}

qb_loop_t *gate_loop(void)
{
    return loop;
}

static void control(struct gate_socket *socket, int operation)
{
    struct epoll_event event = {.events = socket->events, .data.ptr = socket};

    if (epoll_ctl(epoll_fd, operation, socket->fd, &event) != 0) {
        gate_fatal("cannot poll a socket: %s", strerror(errno));
    }
    socket->registered = operation != EPOLL_CTL_DEL;
}

void gate_socket_watch(struct gate_socket *socket, uint32_t events)
{
    const bool changed = events != socket->events;

    socket->events = events;
    if (socket->hung_up && events == 0) {
        /* EPOLLHUP cannot be masked. */
        if (socket->registered) {
            control(socket, EPOLL_CTL_DEL);
        }
    } else if (!socket->registered) {
        control(socket, EPOLL_CTL_ADD);
    } else if (changed) {
        control(socket, EPOLL_CTL_MOD);
    }
}

void gate_socket_close(struct gate_socket *socket)
{
    for (int i = 0; i < batch_size; i++) {
        if (batch[i].data.ptr == socket) {
            batch[i].data.ptr = NULL;
        }
    }
    close(socket->fd);
}

struct ovnha_loop_timer *gate_timer_new(void (*expired)(void *aux), void *aux)
{
    struct ovnha_loop_timer *timer;
    struct ovnha_err err;

    if (ovnha_loop_timer_open(loop, expired, aux, &timer, &err) != OVNHA_OK) {
        gate_fatal("%s", err.text);
    }
    return timer;
}
