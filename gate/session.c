/* SPDX-License-Identifier: Apache-2.0 */
#include "session.h"

#include <malloc.h>

#include "backend.h"
#include "database_list.h"

#define READ_SIZE (64 * (size_t)1024)

/* Input stops when this much is queued for the other side. */
#define QUEUE_LIMIT (256 * (size_t)1024)

/* Above this total, a queue is limited to GATE_MIN_READ.  It is never limited to nothing,
 * so sessions that are stuck cannot stall the others. */
#define MEMORY_BUDGET (64 * (size_t)1024 * 1024)

/* For a TLS handshake, and for progress in a session that one side has closed. */
#define TIMEOUT_MS 10000
#define SWEEP_MS   1000

static QB_LIST_DECLARE(timed_sessions);
static struct ovnha_loop_timer *sweep_timer;

/* After a burst, glibc would keep the freed buffers. */
static void return_memory(void)
{
    static bool was_high;

    if (gate_buffer_total() > MEMORY_BUDGET / 8) {
        was_high = true;
    } else if (was_high && gate_buffer_total() < MEMORY_BUDGET / 64) {
        was_high = false;
        malloc_trim(0);
    }
}

static void destroy(struct gate_session *session, bool reset)
{
    qb_list_del(&session->timed);
    gate_channel_close(&session->peer, reset);
    gate_channel_close(&session->server, reset);
    session->class->destroy(session);
    return_memory();
}

void gate_session_reset(struct gate_session *session)
{
    destroy(session, true);
}

static uint64_t progress(const struct gate_session *session)
{
    return session->peer.sent + session->server.sent;
}

/* A peer that has only finished sending may wait for a busy server as long as it likes.
 */
static bool needs_deadline(const struct gate_session *session)
{
    return gate_channel_in_handshake(&session->peer) || session->server.eof ||
           (session->peer.eof &&
            session->peer.output.length + session->server.output.length > 0);
}

static void set_deadline(struct gate_session *session)
{
    session->deadline = ovnha_now() + TIMEOUT_MS;
    session->sent_at_deadline = progress(session);
}

static void update_deadline(struct gate_session *session)
{
    if (!needs_deadline(session)) {
        qb_list_del(&session->timed);
        qb_list_init(&session->timed);
    } else if (qb_list_empty(&session->timed)) {
        if (qb_list_empty(&timed_sessions)) {
            ovnha_loop_timer_set(sweep_timer, SWEEP_MS);
        }
        qb_list_add_tail(&session->timed, &timed_sessions);
        set_deadline(session);
    }
}

static void sweep(void *aux)
{
    const ovnha_msec now = ovnha_now();
    struct gate_session *session, *next;

    (void)aux;
    qb_list_for_each_entry_safe(session, next, &timed_sessions, timed)
    {
        if (progress(session) != session->sent_at_deadline) {
            set_deadline(session);
        } else if (now >= session->deadline) {
            gate_session_reset(session);
        }
    }
    if (!qb_list_empty(&timed_sessions)) {
        ovnha_loop_timer_set(sweep_timer, SWEEP_MS);
    }
}

void gate_sessions_init(void)
{
    sweep_timer = gate_timer_new(sweep, NULL);
}

static bool is_over_budget(void)
{
    return gate_buffer_total() > MEMORY_BUDGET;
}

static bool may_read(const struct gate_channel *from, const struct gate_channel *to)
{
    return !from->eof &&
           to->output.length < (is_over_budget() ? GATE_MIN_READ : QUEUE_LIMIT);
}

static bool relay(const struct gate_channel *from, struct gate_channel *to)
{
    if (!gate_channel_flush(to)) {
        return false;
    }
    if (from->eof && to->output.length == 0 && !to->shut_down) {
        gate_channel_shut_down(to);
    }
    return true;
}

bool gate_session_run(struct gate_session *session)
{
    struct gate_channel *peer = &session->peer, *server = &session->server;
    const bool ok = relay(peer, server) && relay(server, peer);

    if (!ok || (peer->shut_down && server->shut_down)) {
        destroy(session, !ok);
        return false;
    }
    gate_channel_watch(peer, may_read(peer, server));
    gate_channel_watch(server, may_read(server, peer));
    update_deadline(session);
    return_memory();
    return true;
}

static bool queue_from_peer(struct gate_session *session, const char *bytes, size_t size)
{
    const bool is_first = session->peer.received == size;

    session->lists_databases = is_first && gate_asks_for_databases(bytes, size);
    return session->class->from_peer(session, bytes, size);
}

static bool queue_from_server(struct gate_session *session, const char *bytes,
                              size_t size)
{
    struct gate_buffer list = {0};

    gate_backend_note_output();
    if (!session->lists_databases) {
        return session->class->from_server(session, bytes, size);
    }
    session->lists_databases = false;
    gate_copy_database_list(&list, bytes, size);
    const bool ok =
        session->class->from_server(session, gate_buffer_data(&list), list.length);

    gate_buffer_consume(&list, list.length);
    return ok;
}

static bool receive(struct gate_session *session, struct gate_channel *from)
{
    static char bytes[READ_SIZE];
    bool (*const queue)(struct gate_session *, const char *, size_t) =
        from == &session->peer ? queue_from_peer : queue_from_server;
    ssize_t n;

    do {
        n = gate_channel_read(from, bytes, is_over_budget() ? GATE_MIN_READ : READ_SIZE);
        if (n > 0 && !queue(session, bytes, (size_t)n)) {
            return false;
        }
    } while (n > 0 && gate_channel_has_input(from));
    return n >= 0;
}

/* Output that arrives meanwhile is left to the event loop, so that this call ends. */
void gate_session_forward(struct gate_session *session)
{
    struct gate_channel *server = &session->server;
    const uint64_t end = server->received + gate_channel_unread(server);

    while (server->received < end && may_read(server, &session->peer)) {
        if (!receive(session, server)) {
            gate_session_reset(session);
            return;
        }
        if (!gate_session_run(session)) {
            return;
        }
    }
}

static void handle_events(struct gate_session *session, struct gate_channel *from,
                          const struct gate_channel *to, uint32_t events)
{
    const bool readable = events & (EPOLLIN | EPOLLHUP) || from->read_needs_write;

    if (events & (EPOLLOUT | EPOLLHUP)) {
        from->blocked = false;
    }
    if (events & EPOLLERR ||
        (readable && may_read(from, to) && !receive(session, from))) {
        gate_session_reset(session);
    } else {
        gate_session_run(session);
    }
}

static void on_peer_ready(struct gate_socket *socket, uint32_t events)
{
    struct gate_session *session =
        qb_list_entry(socket, struct gate_session, peer.socket);

    handle_events(session, &session->peer, &session->server, events);
}

static void on_server_ready(struct gate_socket *socket, uint32_t events)
{
    struct gate_session *session =
        qb_list_entry(socket, struct gate_session, server.socket);

    handle_events(session, &session->server, &session->peer, events);
}

void gate_session_open(struct gate_session *session,
                       const struct gate_session_class *class, int peer, int server,
                       SSL *tls)
{
    session->class = class;
    session->peer.socket = (struct gate_socket){.fd = peer, .ready = on_peer_ready};
    session->peer.tls = tls;
    session->server.socket = (struct gate_socket){.fd = server, .ready = on_server_ready};
    qb_list_init(&session->timed);
    gate_channel_watch(&session->peer, true);
    gate_channel_watch(&session->server, true);
    update_deadline(session);
}
