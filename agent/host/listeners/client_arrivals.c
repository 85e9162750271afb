/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out from the kernel whether new clients are served on a port. */
#include "client_arrivals.h"

#include <linux/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/deadline.h>

#include "client_sessions.h"
#include "client_wake.h"
#include "libovnha/base/close.h"
#include "libovnha/base/socket_diag.h"

/* The acknowledged bytes that prove a reply.  SYN and FIN count as one each. */
#define REPLY_BYTES 3

/* Less than the schema of Northbound or Southbound, which real clients ask for. */
#define SCHEMA_BYTES 12000

/* A client that fails the TLS handshake can receive any amount, but it sends at most its
 * hello, a second one, its certificate, and then a request or an alert. */
#define HANDSHAKE_MESSAGES 4

/* More than a health check receives without TLS.  A probe sends more than it receives. */
#define PROBE_BYTES 256

struct ovnha_arrivals {
    unsigned char family;
    uint16_t port;
    bool is_tls;
    int closed;    /* the subscription, or -1 */
    uint64_t *old; /* the cookies of the ignored sockets, sorted */
    size_t n_old;
    ovnha_msec opened_at;
    size_t n_silent, turn;
    struct ovnha_clients_seen seen;
};

static uint64_t cookie_of(const struct ovnha_socket *socket)
{
    const uint32_t *cookie = socket->message->id.idiag_cookie;

    return (uint64_t)cookie[1] << 32 | cookie[0];
}

static int compare_cookies(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return (x > y) - (x < y);
}

/* A connection that the server has not accepted yet has no inode.  It is still new, and
 * behind a long backlog, no later one is served for a long time. */
static bool ignore(const struct ovnha_socket *socket, void *aux)
{
    struct ovnha_arrivals *arrivals = aux;

    if (socket->message->idiag_state == OVNHA_TCP_ESTABLISHED &&
        !socket->message->idiag_inode) {
        return true;
    }
    uint64_t *more = reallocarray(arrivals->old, arrivals->n_old + 1, sizeof *more);

    if (more) {
        arrivals->old = more;
        more[arrivals->n_old++] = cookie_of(socket);
    }
    return more != NULL;
}

static bool is_old(const struct ovnha_arrivals *arrivals,
                   const struct ovnha_socket *socket)
{
    const uint64_t cookie = cookie_of(socket);

    return arrivals->old && bsearch(&cookie, arrivals->old, arrivals->n_old,
                                    sizeof cookie, compare_cookies);
}

/* A message ends with a segment that is not full, however long it is. */
static bool has_passed_handshake(const struct tcp_info *info)
{
    const uint64_t n_full =
        info->tcpi_snd_mss ? info->tcpi_bytes_received / info->tcpi_snd_mss : 0;

    return info->tcpi_data_segs_in > n_full + HANDSHAKE_MESSAGES &&
           info->tcpi_bytes_acked >= SCHEMA_BYTES;
}

static bool examine(const struct ovnha_socket *socket, void *aux)
{
    struct ovnha_arrivals *arrivals = aux;
    struct tcp_info info = {0};

    ovnha_diag_copy_attribute(socket, INET_DIAG_INFO, &info, sizeof info);
    const uint64_t sent = info.tcpi_bytes_acked;

    if (socket->local_port != arrivals->port || sent < REPLY_BYTES) {
        return true;
    }
    struct ovnha_clients_seen *seen = &arrivals->seen;
    const bool was_there = is_old(arrivals, socket);
    const bool has_reply = !arrivals->is_tls || has_passed_handshake(&info);
    const bool is_new = !seen->has_new && has_reply && !was_there;
    const bool is_real = !seen->has_any && has_reply && sent >= PROBE_BYTES &&
                         (sent >= SCHEMA_BYTES || sent > info.tcpi_bytes_received);
    /* A session whose TLS handshake has failed does not last. */
    const bool is_open = !seen->has_live && (has_reply || was_there) &&
                         !socket->message->idiag_retrans &&
                         socket->message->idiag_state == OVNHA_TCP_ESTABLISHED;
    const ovnha_msec watched_ms = ovnha_now() - arrivals->opened_at;
    const bool is_live = is_open && (info.tcpi_last_ack_recv <= watched_ms ||
                                     info.tcpi_last_data_recv <= watched_ms);

    if (is_open && !is_live && !ovnha_client_address_is_here(socket->remote) &&
        arrivals->n_silent++ == arrivals->turn) {
        seen->silent = socket->message->idiag_inode;
    }
    if ((is_new || is_real || is_live) && !ovnha_client_address_is_here(socket->remote)) {
        seen->has_new = seen->has_new || is_new;
        seen->has_any = seen->has_any || is_real;
        seen->has_live = seen->has_live || is_live;
    }
    return true;
}

static void list_sessions(struct ovnha_arrivals *arrivals, ovnha_diag_take *take)
{
    struct ovnha_diag_question question;

    ovnha_diag_ask_for(&question, arrivals->family, OVNHA_TCP_ESTABLISHED, NLM_F_DUMP);
    question.request.idiag_states |=
        1U << OVNHA_TCP_FIN_WAIT1 | 1U << OVNHA_TCP_CLOSE_WAIT | 1U << OVNHA_TCP_LAST_ACK;
    question.request.idiag_ext = 1U << (INET_DIAG_INFO - 1);
    question.request.id.idiag_sport = htons(arrivals->port);
    ovnha_diag_query(&question, take, arrivals);
}

struct ovnha_arrivals *ovnha_arrivals_open(const char *address, uint16_t port,
                                           bool is_tls)
{
    struct ovnha_arrivals *arrivals = calloc(1, sizeof *arrivals);

    if (!arrivals) {
        return NULL;
    }
    arrivals->family = strchr(address, ':') ? AF_INET6 : AF_INET;
    arrivals->port = port;
    arrivals->opened_at = ovnha_now();
    arrivals->is_tls = is_tls;
    list_sessions(arrivals, ignore);
    if (arrivals->old) {
        qsort(arrivals->old, arrivals->n_old, sizeof *arrivals->old, compare_cookies);
    }
    arrivals->closed = ovnha_diag_subscribe();
    return arrivals;
}

void ovnha_arrivals_close(struct ovnha_arrivals *arrivals)
{
    if (!arrivals) {
        return;
    }
    ovnha_close(arrivals->closed);
    free(arrivals->old);
    free(arrivals);
}

struct ovnha_clients_seen ovnha_arrivals_check(struct ovnha_arrivals *arrivals)
{
    arrivals->turn = arrivals->turn + 1 < arrivals->n_silent ? arrivals->turn + 1 : 0;
    arrivals->n_silent = arrivals->seen.silent = 0;
    arrivals->seen.has_live = false;
    list_sessions(arrivals, examine);
    if (arrivals->closed >= 0) {
        ovnha_diag_take_closed(arrivals->closed, examine, arrivals);
    }
    return arrivals->seen;
}

bool ovnha_port_lacks_listener(const char *address, uint16_t port, bool is_bound,
                               pid_t pid)
{
    const char *any = strchr(address, ':') ? "::" : "0.0.0.0";
    const uint32_t inode = ovnha_client_queue_find(is_bound ? address : any, port).inode;

    return inode ? ovnha_diag_can_inspect(pid) && ovnha_diag_descriptor(pid, inode) < 0
                 : is_bound;
}
