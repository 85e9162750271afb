/* SPDX-License-Identifier: Apache-2.0 */
#include "loop.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "log.h"

#define BATCH_SIZE 256

struct poller {
    struct gate_socket socket; /* an epoll descriptor */
    struct epoll_event batch[BATCH_SIZE];
    int batch_size;
};

static qb_loop_t *loop;
static struct poller foreground, background;
static void (*batch_done)(void);

static void dispatch(struct poller *poller, int limit)
{
    poller->batch_size = epoll_wait(poller->socket.fd, poller->batch, limit, 0);
    for (int i = 0; i < poller->batch_size; i++) {
        struct gate_socket *socket = poller->batch[i].data.ptr;

        if (socket) {
            socket->hung_up |= (poller->batch[i].events & EPOLLHUP) != 0;
            socket->ready(socket, poller->batch[i].events);
        }
    }
    poller->batch_size = 0;
}

static int32_t run_batch(int32_t fd, int32_t events, void *aux)
{
    (void)fd;
    (void)events;
    (void)aux;
    dispatch(&foreground, BATCH_SIZE);
    batch_done();
    return 0;
}

static void run_background(struct gate_socket *socket, uint32_t events)
{
    (void)socket;
    (void)events;
    dispatch(&background, GATE_SLICE);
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
    foreground.socket.fd = epoll_create1(EPOLL_CLOEXEC);
    background.socket.fd = epoll_create1(EPOLL_CLOEXEC);
    background.socket.ready = run_background;
    if (!loop || foreground.socket.fd < 0 || background.socket.fd < 0 ||
        qb_loop_poll_add(loop, QB_LOOP_HIGH, foreground.socket.fd, POLLIN, NULL,
                         run_batch) != 0) {
        gate_fatal("cannot create the event loop: %s", strerror(errno));
    }
    gate_loop_suspend_background(false);
    handle_signals();
}

void gate_loop_suspend_background(bool suspend)
{
    gate_socket_watch(&background.socket, suspend ? 0 : EPOLLIN);
}

qb_loop_t *gate_loop(void)
{
    return loop;
}

static void control(struct gate_socket *socket, int operation)
{
    const struct poller *poller = socket->in_background ? &background : &foreground;
    struct epoll_event event = {.events = socket->events, .data.ptr = socket};

    if (epoll_ctl(poller->socket.fd, operation, socket->fd, &event) != 0) {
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

void gate_socket_set_background(struct gate_socket *socket, bool in_background)
{
    if (socket->in_background == in_background) {
        return;
    }
    if (socket->registered) {
        control(socket, EPOLL_CTL_DEL);
    }
    socket->in_background = in_background;
    gate_socket_watch(socket, socket->events);
}

static void forget_events(struct poller *poller, const struct gate_socket *socket)
{
    for (int i = 0; i < poller->batch_size; i++) {
        if (poller->batch[i].data.ptr == socket) {
            poller->batch[i].data.ptr = NULL;
        }
    }
}

void gate_socket_close(struct gate_socket *socket)
{
    forget_events(&foreground, socket);
    forget_events(&background, socket);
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
