/* SPDX-License-Identifier: Apache-2.0 */
#include "replica.h"

#include <stdlib.h>
#include <string.h>

#include "flusher.h"
#include "inactivity.h"
#include "log.h"
#include "random.h"
#include "read_filter.h"
#include "round.h"
#include "session.h"
#include "tcp.h"
#include "tls.h"

#define MAX_DEFERRED (16 * (size_t)1024)

/* Backpressure does not limit the gate's own replies to a peer that never reads. */
#define MAX_UNSENT (4 * GATE_MAX_REQUEST)

/* Nor does it limit incomplete requests.  Both together may take this much in all
 * sessions. */
#define MAX_UNCONTROLLED (16 * GATE_MAX_REQUEST)

#define CHECKS_PER_PROBE 16

struct replica {
    struct gate_session session;
    struct qb_list_head node; /* in `replicas`, the oldest first */
    uint64_t id;
    struct gate_host_port peer, local;
    struct gate_read_filter filter;
    struct gate_round round;
    bool awaited, tracked;
    bool is_exempt;   /* from flushing */
    bool was_refused; /* a request, so the gate has replied itself */

    struct gate_inactivity inactivity;
    uint64_t sent_at_check; /* at the last check for inactivity */

    /* The time that the current round has waited for the replica. */
    bool is_late;
    ovnha_msec late_ms, late_updated_at;

    /* The server's output that no round has confirmed, and the part of it that follows
     * the current round's request. */
    uint64_t owed_bytes, later_bytes;

    /* The completed rounds, and the sum of that time. */
    int64_t rounds, waited_ms;
};

static QB_LIST_DECLARE(replicas);
static bool is_plain;
static const char *database_name;
static uint64_t next_id;
static size_t max_sessions;
static int probe_ms;
static struct ovnha_loop_timer *probe_timer;

static struct {
    uint64_t number; /* random, so that no receipt is valid at two gates; 0: none */
    char *text;
} announcement;

static bool is_backlogged(const struct replica *replica)
{
    return replica->session.peer.output.length > 0 ||
           gate_round_is_in_message(&replica->round);
}

/* A peer cannot answer a probe that is queued behind a download.  And while the server
 * does not read, a probe would make the peer believe that it is alive. */
static bool is_excused(const struct replica *replica)
{
    const struct gate_session *session = &replica->session;

    if (session->peer.blocked) {
        return session->peer.sent != replica->sent_at_check;
    }
    return !gate_channel_is_delivered(&session->server) ||
           gate_round_is_in_message(&replica->round);
}

static void check_activity(struct replica *replica, ovnha_msec now)
{
    struct gate_session *session = &replica->session;

    if (is_excused(replica)) {
        gate_inactivity_reset(&replica->inactivity, now);
    }
    replica->sent_at_check = session->peer.sent;
    switch (gate_inactivity_run(&replica->inactivity, probe_ms, now)) {
    case GATE_KEEP_SESSION:
        break;
    case GATE_SEND_PROBE:
        gate_round_probe(&replica->round);
        session->peer.held = 0;
        gate_session_run(session);
        break;
    case GATE_CLOSE_SESSION:
        gate_warn(
            "closed the replication session of %s port %u: no response to the inactivity probe within %d ms",
            replica->peer.host, replica->peer.port, probe_ms);
        gate_session_reset(session);
        break;
    }
}

static void check_activities(void *aux)
{
    const ovnha_msec now = ovnha_now();
    struct replica *replica, *next;

    (void)aux;
    qb_list_for_each_entry_safe(replica, next, &replicas, node)
    {
        check_activity(replica, now);
    }
    gate_replicas_set_probe(probe_ms);
}

void gate_replicas_set_probe(int ms)
{
    probe_ms = ms;
    if (ms > 0) {
        ovnha_loop_timer_set(probe_timer, ms / CHECKS_PER_PROBE + 1);
    }
}

int gate_replicas_probe_ms(void)
{
    return probe_ms;
}

void gate_replicas_init(const char *database, size_t limit)
{
    database_name = database;
    max_sessions = limit;
    next_id = 1 + gate_random() % (GATE_MAX_ID / 2);
    probe_timer = gate_timer_new(check_activities, NULL);
}

static struct replica *replica_of(struct gate_session *session)
{
    return qb_list_entry(session, struct replica, session);
}

static bool check_input(const struct replica *replica, bool valid, const char *fault)
{
    if (!valid) {
        gate_warn(
            "closed the replication session of %s port %u: %s; check that both sides use the same protocol",
            replica->peer.host, replica->peer.port, fault);
    }
    return valid;
}

/* Returns false if the peer has left too much unread. */
static bool send_refusals(struct replica *replica, struct gate_buffer *refusals)
{
    struct gate_channel *peer = &replica->session.peer;

    if (refusals->length == 0) {
        return true;
    }
    replica->was_refused = true;
    gate_round_insert(&replica->round, refusals);
    peer->held = 0;
    return peer->output.length + replica->round.from_server.inserted.length < MAX_UNSENT;
}

static bool admit_reads(struct replica *replica, const char *bytes, size_t size,
                        struct gate_buffer *refusals)
{
    struct gate_buffer reads = {0};
    bool valid = gate_read_filter_run(&replica->filter, bytes, size, &reads, refusals);

    if (reads.length > 0) {
        valid &= gate_round_from_replica(&replica->round, gate_buffer_data(&reads),
                                         reads.length);
        gate_buffer_consume(&reads, reads.length);
    }
    return valid;
}

/* Either side's answer can be the one that ends a round. */
static void count_round(struct replica *replica, uint64_t confirmed_before)
{
    if (replica->round.confirmed != confirmed_before) {
        replica->rounds++;
        replica->waited_ms +=
            replica->late_ms +
            (replica->is_late ? ovnha_now() - replica->late_updated_at : 0);
        replica->is_late = false;
        replica->late_ms = 0;
        replica->owed_bytes = replica->later_bytes;
        replica->later_bytes = 0;
    }
}

static bool from_replica(struct gate_session *session, const char *bytes, size_t size)
{
    struct replica *replica = replica_of(session);
    const uint64_t before = replica->round.confirmed;
    struct gate_buffer refusals = {0};
    const bool valid = admit_reads(replica, bytes, size, &refusals);

    gate_inactivity_reset(&replica->inactivity, ovnha_now());
    count_round(replica, before);
    return send_refusals(replica, &refusals) &&
           check_input(replica, valid, "the peer did not send JSON-RPC of at most 1 MB");
}

/* For a durable database, only an answer that has waited for a flush confirms a write. */
static bool owes_flush(const struct replica *replica)
{
    return gate_flusher_is_open() && !replica->round.flushes && !replica->is_exempt;
}

static bool has_rounds(const struct replica *replica)
{
    return !owes_flush(replica) && (replica->awaited || replica->tracked);
}

/* Small updates wait for the echo that follows them, so that the replica wakes up once in
 * a round.  run() sends them if no echo is about to follow. */
static bool from_server(struct gate_session *session, const char *bytes, size_t size)
{
    struct replica *replica = replica_of(session);
    struct gate_channel *peer = &session->peer;
    const size_t sendable = peer->output.length - peer->held;
    const enum gate_stage stage = replica->round.stage;
    const uint64_t before = replica->round.confirmed;
    const bool valid = gate_round_from_server(&replica->round, bytes, size);
    const bool defer = has_rounds(replica) && replica->round.stage == stage &&
                       peer->output.length < MAX_DEFERRED;

    replica->owed_bytes += size;
    replica->later_bytes += stage == GATE_ASKED_REPLICA ? size : 0;
    peer->held = defer ? peer->output.length - sendable : 0;
    count_round(replica, before);
    return check_input(replica, valid, "the server did not send JSON-RPC");
}

static void destroy(struct gate_session *session)
{
    struct replica *replica = replica_of(session);

    if (replica->awaited) {
        gate_warn("the session of the awaited replica %s has closed; output is held "
                  "until the awaited set changes",
                  replica->peer.host);
    }
    qb_list_del(&replica->node);
    gate_read_filter_clear(&replica->filter);
    gate_round_clear(&replica->round);
    free(replica);
}

size_t gate_replicas_count(void)
{
    return (size_t)qb_list_length(&replicas);
}

/* Connections that have never sent a request must not lock the replicas out. */
static bool make_room(void)
{
    struct replica *replica;

    if (gate_replicas_count() < max_sessions) {
        return true;
    }
    qb_list_for_each_entry(replica, &replicas, node)
    {
        if (replica->session.server.sent == 0) {
            gate_session_reset(&replica->session);
            return true;
        }
    }
    gate_warn("refused a connection: the replication port has %zu sessions; connect "
              "clients to the client port",
              max_sessions);
    return false;
}

static void open_replica(int peer, int server)
{
    static const struct gate_session_class class = {from_replica, from_server, destroy};
    struct replica *replica = gate_alloc(sizeof *replica);
    struct gate_session *session = &replica->session;

    replica->id = next_id++;
    replica->peer = gate_address_peer(peer);
    replica->local = gate_address_local(peer);
    qb_list_add_tail(&replica->node, &replicas);
    gate_round_init(&replica->round, database_name, &session->peer.output,
                    &session->server.output);
    gate_inactivity_reset(&replica->inactivity, ovnha_now());
    gate_tcp_keep_alive(peer);
    gate_session_open(session, &class, peer, server,
                      is_plain ? nullptr : gate_tls_accept_control_plane(peer));
}

void gate_replicas_set_plain(bool plain)
{
    is_plain = plain;
}

const struct gate_service gate_replica_service = {make_room, open_replica};

void gate_replicas_await(const struct gate_ids *ids)
{
    struct replica *replica;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        replica->awaited = gate_ids_contain(ids, replica->id);
    }
}

void gate_replicas_track(const struct gate_ids *ids)
{
    struct replica *replica;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        replica->tracked = gate_ids_contain(ids, replica->id);
    }
}

void gate_replicas_exempt(const struct gate_ids *ids)
{
    struct replica *replica;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        replica->is_exempt |= gate_ids_contain(ids, replica->id);
    }
}

void gate_replicas_announce(const char *text)
{
    free(announcement.text);
    announcement.text = gate_check_memory(strdup(text));
    announcement.number = 1 + gate_random() % (GATE_MAX_ID - 1);
}

/* A feeder watches for it only once it relays.  Returns false if the session has ended.
 */
static bool send_announcement(struct replica *replica)
{
    if (replica->round.announced == announcement.number) {
        return true;
    }
    if (replica->round.confirmed == 0) {
        return true;
    }
    gate_round_announce(&replica->round, announcement.number, announcement.text);
    replica->session.peer.held = 0;
    return gate_session_run(&replica->session);
}

static bool has_receipt(const struct replica *replica)
{
    return replica->round.has_receipt && replica->round.announced == announcement.number;
}

static bool is_open(const struct replica *replica)
{
    return !replica->session.peer.eof && !replica->session.server.eof;
}

/* A replica that does not read also delays the server's answer, which is queued behind
 * the updates. */
static void update_lateness(struct replica *replica, ovnha_msec now)
{
    if (replica->is_late) {
        replica->late_ms += now - replica->late_updated_at;
    }
    replica->late_updated_at = now;
    replica->is_late =
        replica->round.stage == GATE_ASKED_REPLICA ||
        (replica->round.stage != GATE_IDLE && replica->session.peer.blocked);
}

/* Writers that miss a round would go on alternating with the others, and the server would
 * update all watchers for each group.  But while the round's own flush runs, the disk is
 * the limit, and a restart would make its clients wait for a second flush. */
static bool is_overtaken(const struct gate_round *round, uint64_t epoch)
{
    return epoch > round->asked && gate_flusher_done() >= round->asked;
}

/* Returns true if something was postponed. */
static bool run(struct replica *replica, uint64_t epoch, bool postpone, ovnha_msec now)
{
    struct gate_session *session = &replica->session;
    const uint64_t due = has_rounds(replica) && is_open(replica) ? epoch : 0;
    const bool can_start = gate_round_can_start(&replica->round, due);
    const bool has_output =
        can_start || (session->peer.held > 0 &&
                      (replica->round.stage != GATE_ASKED_SERVER || due == 0));
    bool must_send = has_output && !postpone;

    if (must_send && can_start) {
        gate_round_start(&replica->round, due, gate_random(), gate_random());
    } else if (must_send) {
        session->peer.held = 0;
    }
    replica->round.should_restart = is_overtaken(&replica->round, due);
    if (gate_round_should_ask_early(&replica->round)) {
        gate_round_ask_early(&replica->round, gate_random());
        session->peer.held = 0;
        must_send = true;
    }
    if (must_send && !gate_session_run(session)) {
        return false;
    }
    update_lateness(replica, now);
    return has_output && postpone;
}

static size_t uncontrolled_memory(const struct replica *replica)
{
    const size_t replies = replica->session.peer.output.capacity +
                           replica->round.from_server.inserted.capacity;

    return replica->filter.message.capacity + (replica->was_refused ? replies : 0);
}

/* The largest session goes, so that stalled ones cannot lock a replica out.  Returns
 * false if the sessions are within their limit. */
static bool shed_memory(void)
{
    struct replica *replica, *largest = NULL;
    size_t total = 0;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        total += uncontrolled_memory(replica);
        if (!largest || uncontrolled_memory(replica) > uncontrolled_memory(largest)) {
            largest = replica;
        }
    }
    if (total <= MAX_UNCONTROLLED) {
        return false;
    }
    gate_warn(
        "closed the replication session of %s port %u: incomplete requests and unread "
        "refusals take more than %zu MB",
        largest->peer.host, largest->peer.port, MAX_UNCONTROLLED / 1024 / 1024);
    gate_session_reset(&largest->session);
    return true;
}

bool gate_replicas_run(uint64_t epoch, bool postpone)
{
    const ovnha_msec now = ovnha_now();
    struct replica *replica, *next;
    bool postponed = false;

    while (gate_buffer_total() > MAX_UNCONTROLLED && shed_memory()) {
    }
    qb_list_for_each_entry_safe(replica, next, &replicas, node)
    {
        if (send_announcement(replica)) {
            postponed |= run(replica, epoch, postpone, now);
        }
    }
    return postponed;
}

void gate_replicas_forward(void)
{
    struct replica *replica, *next;

    qb_list_for_each_entry_safe(replica, next, &replicas, node)
    {
        gate_session_forward(&replica->session);
    }
}

size_t gate_replicas_confirmed(uint64_t *epoch)
{
    struct replica *replica;
    size_t n = 0;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        if (replica->awaited && is_open(replica)) {
            n++;
            if (replica->round.confirmed < *epoch) {
                *epoch = replica->round.confirmed;
            }
        }
    }
    return n;
}

uint64_t gate_replicas_asked(uint64_t epoch)
{
    struct replica *replica;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        if (replica->awaited && replica->round.asked < epoch) {
            epoch = replica->round.asked;
        }
    }
    return epoch;
}

static json_t *to_json(const struct replica *replica, uint64_t released)
{
    const uint64_t confirmed = replica->round.confirmed;

    /* clang-format off */
    return json_pack("{s:I, s:s, s:i, s:s, s:i, s:b, s:b, s:b, s:b, s:b, s:I, s:b, s:I,"
                     " s:I, s:I, s:I, s:b, s:I}",
                     "id", (json_int_t)replica->id,
                     "peer_address", replica->peer.host,
                     "peer_port", (int)replica->peer.port,
                     "local_address", replica->local.host,
                     "local_port", (int)replica->local.port,
                     "backlogged", is_backlogged(replica),
                     "monitoring", replica->round.monitoring,
                     "owes_flush", owes_flush(replica),
                     "tracked", replica->tracked,
                     "awaited", replica->awaited,
                     "confirmed", (json_int_t)confirmed,
                     "caught_up", confirmed > 0 && confirmed >= released,
                     "late_ms", (json_int_t)replica->late_ms,
                     "owed_bytes", (json_int_t)replica->owed_bytes,
                     "rounds", (json_int_t)replica->rounds,
                     "waited_ms", (json_int_t)replica->waited_ms,
                     "has_receipt", has_receipt(replica),
                     "lost_packets",
                     (json_int_t)gate_tcp_lost_packets(replica->session.peer.socket.fd));
    /* clang-format on */
}

json_t *gate_replicas_to_json(uint64_t released)
{
    json_t *array = json_array();
    struct replica *replica;

    qb_list_for_each_entry(replica, &replicas, node)
    {
        if (is_open(replica) && !gate_channel_in_handshake(&replica->session.peer)) {
            json_array_append_new(array, to_json(replica, released));
        }
    }
    return array;
}
