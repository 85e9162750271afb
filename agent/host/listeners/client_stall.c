/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the requests of clients from a server that is about to become read-only. */
#include "client_stall.h"

#include <linux/filter.h>
#include <netinet/in.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/process_stat.h>

#include "agent/base/log.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/start_settings.h"
#include "libovnha/base/socket_diag.h"
#include "replica_listeners.h"

struct stall {
    pid_t server;
    pid_t listener;   /* the server, or its gate */
    pid_t privileged; /* a replica gate that has the privileged port, or 0 */
    uint16_t replication_port;
    bool is_client_port[UINT16_MAX + 1];
    int errnum;
};

typedef bool socket_visitor(struct stall *stall, int fd);

/* TCP never cuts a segment's header, so acknowledgements still arrive, and so do new
 * connections.  These inherit the filter from their listener. */
static struct sock_filter header_only[] = {BPF_STMT(BPF_RET | BPF_K, 1)};

/* The filter for admission is longer. */
static bool is_stalled(int fd)
{
    socklen_t n_instructions = 0;

    return getsockopt(fd, SOL_SOCKET, SO_GET_FILTER, NULL, &n_instructions) == 0 &&
           n_instructions == 1;
}

static bool is_ready(int fd, short event)
{
    struct pollfd wanted = {.fd = fd, .events = event};

    return poll(&wanted, 1, 0) == 1 && (wanted.revents & event);
}

/* Returns 0 for a socket that has no port. */
static uint16_t local_port(int fd)
{
    struct sockaddr_in6 local = {0}; /* the port of IPv4 is in the same place */
    socklen_t size = sizeof local;

    return getsockname(fd, (struct sockaddr *)&local, &size) == 0 &&
                   (local.sin6_family == AF_INET || local.sin6_family == AF_INET6)
               ? ntohs(local.sin6_port)
               : 0;
}

/* Clients use every TCP port on which the process listens, except that of replicas.
 * Returns whether clients are waiting to be accepted. */
static bool note_listener(struct stall *stall, int fd)
{
    const uint16_t port = local_port(fd);
    int listens = 0;
    socklen_t size = sizeof listens;

    if (!port || port == stall->replication_port ||
        getsockopt(fd, SOL_SOCKET, SO_ACCEPTCONN, &listens, &size) != 0 || !listens) {
        return false;
    }
    stall->is_client_port[port] = true;
    return is_ready(fd, POLLIN);
}

static bool attach(struct stall *stall, int fd)
{
    const struct sock_fprog program = {.len = 1, .filter = header_only};

    return stall->is_client_port[local_port(fd)] && !is_stalled(fd) &&
           setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0;
}

static bool detach(struct stall *stall, int fd)
{
    const int unused = 0;

    return stall->is_client_port[local_port(fd)] && is_stalled(fd) &&
           setsockopt(fd, SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused) == 0;
}

/* A server processes no request of a client that has yet to read its output, so it would
 * refuse that request later.  Waiting for such a client would stall all others. */
static bool disconnect_if_behind(struct stall *stall, int fd)
{
    int n_unread;

    return stall->is_client_port[local_port(fd)] &&
           ioctl(fd, FIONREAD, &n_unread) == 0 && /* fails for a listener */
           (n_unread > 0 || !is_ready(fd, POLLOUT)) && shutdown(fd, SHUT_WR) == 0;
}

/* Returns whether `visit` has returned true for a socket.  It misses the sessions that
 * the process has yet to accept. */
static bool visit_process(struct stall *stall, pid_t pid, socket_visitor *visit)
{
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(pid);
    bool any = false;

    for (int fd; (fd = ovnha_socket_walk_borrow(&walk, OVNHA_ANY_SOCKET)) >= 0;
         close(fd)) {
        any = visit(stall, fd) || any;
    }
    ovnha_socket_walk_end(&walk);
    stall->errnum = walk.errnum ? walk.errnum : stall->errnum;
    return any;
}

static bool visit_sockets(struct stall *stall, socket_visitor *visit)
{
    const bool in_gate =
        stall->privileged && visit_process(stall, stall->privileged, visit);

    return visit_process(stall, stall->listener, visit) || in_gate;
}

static pid_t find_gate(const struct ovnha_context *context, size_t i)
{
    struct ovnha_daemon process;

    return ovnha_gate_look(context, i, &process, NULL) == OVNHA_OK ? process.pid : 0;
}

static void find_processes(const struct ovnha_context *context, size_t i,
                           struct stall *stall)
{
    stall->replication_port = context->params.settings.db[i].replication_port;
    stall->server = stall->listener = ovnha_start_settings_pid(context, i);
    if (ovnha_client_gate_is_wanted(context, i)) {
        stall->listener = find_gate(context, i);
    } else if (ovnha_replica_gate_has_privileged_port(context, i)) {
        stall->privileged = find_gate(context, i);
    }
}

/* An event loop sleeps only when it has processed all the input that it can.  Returns
 * false after the deadline. */
static bool await_sleep(pid_t pid, ovnha_msec deadline)
{
    struct ovnha_process_stat stat;

    while (!ovnha_deadline_passed(deadline, ovnha_now())) {
        if (ovnha_process_stat_read_main_thread(pid, &stat, NULL) != OVNHA_OK ||
            stat.state == 'S') {
            return true;
        }
        poll(NULL, 0, 1);
    }
    return false;
}

void ovnha_client_stall_begin(const struct ovnha_context *context, size_t i,
                              ovnha_msec deadline)
{
    struct stall stall = {0};
    bool is_in_time = true;

    find_processes(context, i, &stall);
    (void)visit_sockets(&stall, note_listener);
    while (is_in_time && visit_sockets(&stall, attach)) {
        is_in_time = await_sleep(stall.privileged, deadline) &&
                     await_sleep(stall.listener, deadline) &&
                     await_sleep(stall.server, deadline);
    }
    (void)visit_sockets(&stall, disconnect_if_behind);
    if (stall.errnum != 0 || !is_in_time) {
        ovnha_log(LOG_NOTICE, "%s: clients may get errors during this switchover: %s",
                  context->params.settings.db[i].database->name,
                  is_in_time ? strerror(stall.errnum) : "the server is still busy");
    }
}

bool ovnha_client_stall_end(const struct ovnha_context *context, size_t i)
{
    struct stall stall = {0};

    find_processes(context, i, &stall);
    const bool has_queue = visit_sockets(&stall, note_listener);

    return !visit_sockets(&stall, detach) && !has_queue;
}
