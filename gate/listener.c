/* SPDX-License-Identifier: Apache-2.0 */
#include "listener.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblist.h>

#include "admission.h"
#include "libovnha/ovsdb/private_socket.h"
#include "log.h"
#include "loop.h"
#include "socket_file.h"
#include "tcp.h"

#define ACCEPTS_PER_EVENT 16
#define FIRST_RETRY_MS    1
#define LAST_RETRY_MS     128
#define BIND_RETRY_MS     1000

struct listener {
    struct gate_socket socket;
    const struct gate_listener_config *config;
    struct ovnha_loop_timer *timer;
    int retry_ms;
    int peer, server; /* the pair that is being connected, or -1 */
    int error;        /* why it does not listen yet, or 0 */
    struct listener *next;
};

static struct listener *listeners, **end = &listeners;
static uint64_t refused;

static void retry_later(struct listener *listener, int ms)
{
    gate_socket_watch(&listener->socket, 0);
    ovnha_loop_timer_set(listener->timer, ms);
}

static void refuse(int fd)
{
    gate_tcp_reset_on_close(fd);
    close(fd);
    refused++;
}

static void finish_pair(struct listener *listener, int error)
{
    const struct gate_listener_config *config = listener->config;

    if (error == 0) {
        config->service->open(listener->peer, listener->server);
    } else {
        gate_warn("cannot connect to the server at %s: %s", config->backend->name,
                  strerror(error));
        refuse(listener->peer);
    }
    listener->peer = listener->server = -1;
    listener->retry_ms = FIRST_RETRY_MS;
}

/* Returns false if the pair is still pending. */
static bool connect_pair(struct listener *listener)
{
    const int error = gate_backend_connect(listener->config->backend, &listener->server);

    if (error == EAGAIN) {
        retry_later(listener, listener->retry_ms);
        listener->retry_ms *= listener->retry_ms < LAST_RETRY_MS ? 2 : 1;
        return false;
    }
    finish_pair(listener, error);
    return true;
}

/* Returns whether to accept another connection now. */
static bool accept_one(struct listener *listener)
{
    const int fd = accept4(listener->socket.fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

    if (fd < 0) {
        if (errno != EAGAIN && errno != ECONNABORTED && errno != EINTR) {
            gate_warn("cannot accept a connection on %s: %s", listener->config->name,
                      strerror(errno));
            retry_later(listener, LAST_RETRY_MS);
        }
        return false;
    }
    if (listener->config->is_for_nodes && !gate_admits(fd)) {
        refuse(fd);
        return true;
    }
    if (!listener->config->service->make_room()) {
        refuse(fd);
        return true;
    }
    listener->peer = fd;
    return connect_pair(listener);
}

static void on_ready(struct gate_socket *socket, uint32_t events)
{
    struct listener *listener = qb_list_entry(socket, struct listener, socket);

    (void)events;
    for (int i = 0; i < ACCEPTS_PER_EVENT && accept_one(listener); i++) {
    }
}

/* Returns -1 with errno set on failure. */
static int open_socket(const struct gate_listener_config *config)
{
    if (!config->path) {
        return gate_tcp_listen(&config->address, config->dscp);
    }
    if (config->is_optional && ovnha_socket_is_bound(config->name)) {
        errno = EADDRINUSE;
        return -1;
    }
    return gate_socket_file_listen(config->path, config->model);
}

static void try_listen(struct listener *listener)
{
    const struct gate_listener_config *config = listener->config;
    const int fd = open_socket(config);
    const int error = fd < 0 ? errno : 0;

    if (error && !config->is_optional) {
        gate_fatal("cannot listen on %s: %s", config->name, strerror(error));
    }
    if (error && error != listener->error) {
        gate_warn("cannot listen on %s: %s; retrying", config->name, strerror(error));
    }
    listener->socket.fd = fd;
    listener->error = error;
    if (error) {
        ovnha_loop_timer_set(listener->timer, BIND_RETRY_MS);
    } else {
        gate_socket_watch(&listener->socket, EPOLLIN);
    }
}

static void on_timer(void *aux)
{
    struct listener *listener = aux;

    if (listener->error) {
        try_listen(listener);
    } else if (listener->peer < 0 || connect_pair(listener)) {
        gate_socket_watch(&listener->socket, EPOLLIN);
    }
}

void gate_listener_open(const struct gate_listener_config *config)
{
    struct listener *listener = gate_alloc(sizeof *listener);

    *listener = (struct listener){.socket.ready = on_ready,
                                  .config = config,
                                  .timer = gate_timer_new(on_timer, listener),
                                  .retry_ms = FIRST_RETRY_MS,
                                  .peer = -1,
                                  .server = -1};
    *end = listener;
    end = &listener->next;
    try_listen(listener);
}

json_t *gate_listeners_unbound(void)
{
    json_t *array = json_array();

    for (const struct listener *one = listeners; one; one = one->next) {
        if (one->error) {
            json_array_append_new(
                array, json_sprintf("%s: %s", one->config->name, strerror(one->error)));
        }
    }
    return array;
}

uint64_t gate_listeners_refused(void)
{
    return refused;
}
