/* SPDX-License-Identifier: Apache-2.0 */
#include "client.h"

#include <linux/sockios.h>
#include <stdlib.h>
#include <sys/ioctl.h>

#include <qb/qbdefs.h>

#include "batch.h"
#include "epoch.h"
#include "fanout.h"
#include "hold.h"
#include "log.h"
#include "session.h"
#include "tcp.h"
#include "tls.h"

/* A drain gives up on a client that accepts nothing for this long. */
#define STUCK_MS 200

#define SWEEP_MS 2000

struct client {
    struct gate_session session;
    struct qb_list_head node;    /* in `clients` */
    struct qb_list_head holding; /* in `holding_clients` while output is held */
    struct qb_list_head fresh;   /* in `fresh_clients` while `unstamped` is not 0 */
    struct gate_watcher watcher;
    struct gate_batch_member member;
    struct gate_hold hold;
    size_t unstamped; /* held bytes that have no epoch yet */

    /* Positions in the server's output. */
    uint64_t drain_target, drained;
    ovnha_msec drained_at;
};

static QB_LIST_DECLARE(clients);
static QB_LIST_DECLARE(holding_clients);
static QB_LIST_DECLARE(fresh_clients);
static size_t n_clients, max_clients;
static uint64_t stamped;     /* the epoch of the latest output */
static uint64_t lowest_held; /* no held output has a lower epoch */
static uint64_t released;
static struct gate_batch batch;
static struct ovnha_loop_timer *sweep_timer; /* nullptr if silent clients are kept */

static struct client *client_of(struct gate_session *session)
{
    return qb_list_entry(session, struct client, session);
}

static bool from_client(struct gate_session *session, const char *bytes, size_t size)
{
    gate_buffer_append(&session->server.output, bytes, size);
    gate_socket_set_background(&session->server.socket, false);
    gate_batch_note_request(&batch, &client_of(session)->member, ovnha_now());
    return true;
}

/* A download gains nothing from a pause, and would only fill its socket. */
static void schedule_reads(struct client *client, size_t size)
{
    const ovnha_msec now = ovnha_now();
    const bool can_wait =
        !gate_batch_is_busy(&client->member, now) && size < GATE_MIN_READ;

    gate_socket_set_background(&client->session.server.socket, can_wait);
    if (can_wait) {
        gate_fanout_note_read(now);
    }
}

static bool from_server(struct gate_session *session, const char *bytes, size_t size)
{
    struct client *client = client_of(session);

    if (session->peer.held == 0) {
        qb_list_add_tail(&client->holding, &holding_clients);
    }
    if (client->unstamped == 0) {
        qb_list_add_tail(&client->fresh, &fresh_clients);
    }
    gate_buffer_append(&session->peer.output, bytes, size);
    session->peer.held += size;
    client->unstamped += size;
    schedule_reads(client, size);
    gate_batch_note_reply(&batch, &client->member);
    return true;
}

static void destroy(struct gate_session *session)
{
    struct client *client = client_of(session);

    if (session->peer.held > 0) {
        qb_list_del(&client->holding);
    }
    if (client->unstamped > 0) {
        qb_list_del(&client->fresh);
    }
    gate_fanout_remove(&client->watcher);
    gate_batch_note_reply(&batch, &client->member);
    qb_list_del(&client->node);
    n_clients--;
    free(client);
}

static bool make_room(void)
{
    if (n_clients >= max_clients) {
        gate_warn("refused a client: the limit of %zu clients is reached; %s",
                  max_clients,
                  max_clients < GATE_MAX_CLIENTS ? "raise the limit on open files"
                                                 : "use relays");
    }
    return n_clients < max_clients;
}

/* The server's probes are held like any output, so their interval is long.  Until a
 * session ends, its client keeps its OVSDB locks. */
static void reset_dead_clients(void *aux)
{
    struct client *client, *next;

    (void)aux;
    qb_list_for_each_entry_safe(client, next, &clients, node)
    {
        if (gate_tcp_is_unanswered(client->session.peer.socket.fd)) {
            gate_session_reset(&client->session);
        }
    }
    if (n_clients > 0) {
        ovnha_loop_timer_set(sweep_timer, SWEEP_MS);
    }
}

static void watch_host(int peer)
{
    gate_tcp_keep_alive(peer);
    if (n_clients == 1) {
        ovnha_loop_timer_set(sweep_timer, SWEEP_MS);
    }
}

static void open_client(int peer, int server, SSL *tls)
{
    static const struct gate_session_class class = {from_client, from_server, destroy};
    struct client *client = gate_alloc(sizeof *client);

    client->watcher.session = &client->session;
    qb_list_init(&client->watcher.node);
    qb_list_add_tail(&client->node, &clients);
    n_clients++;
    if (sweep_timer) {
        watch_host(peer);
    }
    gate_session_open(&client->session, &class, peer, server, tls);
}

static void open_opaque(int peer, int server)
{
    open_client(peer, server, nullptr);
}

static void open_tls(int peer, int server)
{
    open_client(peer, server, gate_tls_accept(peer));
}

static void open_privileged(int peer, int server)
{
    open_client(peer, server, gate_tls_accept_control_plane(peer));
}

const struct gate_service gate_client_service = {make_room, open_opaque};
const struct gate_service gate_tls_client_service = {make_room, open_tls};
const struct gate_service gate_privileged_service = {make_room, open_privileged};

void gate_clients_init(size_t limit, bool keeps_silent)
{
    sweep_timer = keeps_silent ? nullptr : gate_timer_new(reset_dead_clients, nullptr);
    max_clients = limit;
    gate_fanout_init();
}

void gate_clients_stamp(void)
{
    struct client *client;

    if (qb_list_empty(&fresh_clients)) {
        return;
    }
    const uint64_t epoch = gate_epoch_refresh();
    const ovnha_msec now = ovnha_now();

    qb_list_for_each_entry(client, &fresh_clients, fresh)
    {
        gate_hold_add(&client->hold, epoch, client->unstamped, now);
        client->unstamped = 0;
    }
    qb_list_init(&fresh_clients);
    lowest_held = QB_MIN(lowest_held, epoch);
    if (epoch != stamped) {
        gate_fanout_note_write(now);
    }
    stamped = epoch;
}

int gate_clients_batch_delay(void)
{
    return gate_batch_delay(&batch, ovnha_now());
}

static void release(struct client *client, uint64_t safe)
{
    const size_t size = gate_hold_release(&client->hold, safe, &released);

    if (size == 0) {
        return;
    }
    client->session.peer.held -= size;
    if (client->session.peer.held == 0) {
        qb_list_del(&client->holding);
    }
    if (gate_batch_is_busy(&client->member, ovnha_now())) {
        gate_session_run(&client->session);
    } else {
        gate_fanout_add(&client->watcher);
    }
}

/* This runs after each batch, so it must not visit all watchers in vain. */
void gate_clients_release(uint64_t safe)
{
    struct client *client, *next;

    if (safe < lowest_held) {
        return;
    }
    lowest_held = safe + 1;
    qb_list_for_each_entry_safe(client, next, &holding_clients, holding)
    {
        release(client, safe);
    }
}

void gate_clients_reset_orphans(void)
{
    struct client *client, *next;

    qb_list_for_each_entry_safe(client, next, &holding_clients, holding)
    {
        if (client->session.server.eof) {
            gate_session_reset(&client->session);
        }
    }
}

struct gate_client_totals gate_clients_totals(void)
{
    struct gate_client_totals totals = {
        .n = n_clients, .limit = max_clients, .released = released};
    const ovnha_msec now = ovnha_now();
    struct client *client;

    qb_list_for_each_entry(client, &holding_clients, holding)
    {
        totals.held_bytes += client->session.peer.held;
        if (client->hold.n_marks > 0 &&
            now - client->hold.marks[0].since > totals.held_ms) {
            totals.held_ms = now - client->hold.marks[0].since;
        }
    }
    return totals;
}

static uint64_t queued_in_kernel(const struct gate_channel *channel, unsigned long queue)
{
    int size = 0;

    return ioctl(channel->socket.fd, queue, &size) == 0 && size > 0 ? (uint64_t)size : 0;
}

static uint64_t produced(const struct client *client)
{
    const struct gate_session *session = &client->session;

    return session->peer.sent + session->peer.output.length +
           queued_in_kernel(&session->server, SIOCINQ);
}

void gate_clients_start_drain(void)
{
    const ovnha_msec now = ovnha_now();
    struct client *client;

    qb_list_for_each_entry(client, &clients, node)
    {
        client->drain_target = produced(client);
        client->drained_at = now;
    }
}

static bool is_draining(struct client *client, ovnha_msec now)
{
    const struct gate_channel *peer = &client->session.peer;
    const uint64_t unsent = queued_in_kernel(peer, SIOCOUTQNSD);
    const uint64_t drained = peer->sent > unsent ? peer->sent - unsent : 0;

    if (drained != client->drained || (unsent == 0 && !peer->blocked)) {
        client->drained = drained;
        client->drained_at = now;
    }
    return drained < client->drain_target && now - client->drained_at < STUCK_MS;
}

size_t gate_clients_draining(void)
{
    const ovnha_msec now = ovnha_now();
    struct client *client;
    size_t n = 0;

    qb_list_for_each_entry(client, &clients, node)
    {
        n += client->drained < client->drain_target && is_draining(client, now);
    }
    return n;
}
