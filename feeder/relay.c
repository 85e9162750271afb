/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the bytes of a session, with backpressure and deadlines. */
#include "relay.h"

#include <errno.h>
#include <linux/sockios.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <ovnha/unix_connect.h>

#include "gate/channel.h"
#include "gate/ids.h"
#include "gate/log.h"
#include "gate/random.h"
#include "gate/tcp.h"
#include "gate/tls.h"
#include "position.h"

#define READ_SIZE (64 * (size_t)1024)

/* Work is interrupted this often for the sockets. */
#define SLICE_MS 5
#define TICK_MS  250

/* A busy server that needs longer than the timeout would need as long again for the next
 * session, so each expiry doubles the timeout, up to this factor. */
#define MAX_PATIENCE 8

struct relay {
    uint64_t id;
    struct gate_channel replica, active;
    bool is_connected; /* to the active server */
    char stream[2 * (INET6_ADDRSTRLEN + sizeof " 65535")];
    uint64_t received; /* from the active server, as the kernel counts */
    struct feeder_position position;
    struct feeder_session session;
    bool is_relaying;

    ovnha_msec opened_at, relaying_at;
    uint64_t progress;
    ovnha_msec progress_at;
    json_int_t question_id;
    ovnha_msec question_at;
};

static const struct feeder_options *options;
static const char *database_name;
static void (*notify)(void);
static struct ovnha_loop_timer *work_timer, *tick_timer;

static struct relay *current; /* or NULL */
static uint64_t next_id, n_resumes;
static enum feeder_failure failure;
static ovnha_msec timeout;

void feeder_relay_detach(void)
{
    if (current) {
        feeder_session_free(&current->session);
        gate_channel_close(&current->replica, false);
        gate_channel_close(&current->active, false);
        free(current);
        current = NULL;
        malloc_trim(0);
        notify();
    }
}

/*
 * The position.
 */

/* For a Unix socket, SIOCOUTQ is the memory of the unread bytes: at least their number.
 */
static void update_position(struct relay *relay)
{
    int unread;

    if (ioctl(relay->replica.socket.fd, SIOCOUTQ, &unread) == 0 &&
        (uint64_t)unread <= relay->replica.sent) {
        feeder_position_advance(&relay->position, relay->replica.sent - (uint64_t)unread);
    }
}

static void mark_position(struct relay *relay)
{
    if (relay->position.n == FEEDER_MAX_MARKS) {
        update_position(relay);
    }
    feeder_position_mark(&relay->position, relay->received,
                         relay->replica.sent + relay->replica.output.length);
}

/*
 * Running the session.
 */

static bool may_read_active(const struct relay *relay)
{
    return relay->is_connected && !relay->active.eof &&
           relay->session.active.bytes.length + relay->replica.output.length <
               FEEDER_QUEUE_LIMIT;
}

static bool may_read_replica(const struct relay *relay)
{
    return relay->session.replica.bytes.length + relay->active.output.length <
           FEEDER_QUEUE_LIMIT;
}

/* What an active server has sent before it failed must still be read. */
static bool flush(struct relay *relay)
{
    if (!gate_channel_flush(&relay->active)) {
        gate_buffer_consume(&relay->active.output, relay->active.output.length);
    }
    return gate_channel_flush(&relay->replica);
}

/* Returns false if the replica has gone. */
static bool work(struct relay *relay)
{
    const ovnha_msec deadline = ovnha_now() + SLICE_MS;

    for (unsigned n = 1; n % 16 != 0 || ovnha_now() < deadline; n++) {
        if (!feeder_session_work(&relay->session)) {
            const uint64_t sent = relay->replica.sent;

            if (!flush(relay)) {
                return false;
            }
            if (relay->replica.sent == sent) {
                return true;
            }
        }
    }
    ovnha_loop_timer_set(work_timer, 0);
    return true;
}

static void begin_relaying(struct relay *relay)
{
    relay->is_relaying = true;
    relay->relaying_at = ovnha_now();
    timeout = options->timeout;
    n_resumes += relay->session.has_summary;
    mark_position(relay);
    malloc_trim(0);
}

static bool has_ended(const struct relay *relay)
{
    if (relay->session.state == FEEDER_STATE_FAILED) {
        gate_warn("closed the session of %s: %s", database_name, relay->session.err.text);
        failure = relay->session.failure;
        return true;
    }
    return relay->active.eof &&
           (!relay->is_relaying || relay->replica.output.length == 0);
}

static void run(struct relay *relay)
{
    const bool was_relaying = relay->is_relaying;
    const bool ok = (was_relaying || work(relay)) && flush(relay);

    if (!was_relaying && relay->session.state == FEEDER_STATE_REPLICATING) {
        begin_relaying(relay);
    }
    if (has_ended(relay) || !ok) {
        feeder_relay_detach();
        return;
    }
    gate_channel_watch(&relay->active, may_read_active(relay));
    gate_channel_watch(&relay->replica, may_read_replica(relay));
    if (!was_relaying) {
        notify();
    }
}

static void continue_work(void *aux)
{
    (void)aux;
    if (current) {
        run(current);
    }
}

/*
 * Events.
 */

static void receive_from_active(struct relay *relay)
{
    static char bytes[READ_SIZE];
    struct gate_channel *active = &relay->active;
    ssize_t n;

    do {
        n = gate_channel_read(active, bytes, sizeof bytes);
        if (n > 0) {
            feeder_session_from_active(&relay->session, bytes, (size_t)n);
            relay->received += (size_t)n;
        }
    } while (n > 0 && gate_channel_has_input(active));
    if (n < 0) {
        active->eof = true;
        return;
    }
    if (active->tls) {
        relay->received = BIO_number_read(SSL_get_rbio(active->tls));
    }
    if (relay->is_relaying) {
        mark_position(relay);
    }
}

static void warn_unreachable(int error)
{
    gate_warn("cannot connect to %s: %s", options->active, strerror(error));
}

static void name_stream(struct relay *relay)
{
    const struct gate_host_port local = gate_address_local(relay->active.socket.fd);
    const struct gate_host_port peer = gate_address_peer(relay->active.socket.fd);

    snprintf(relay->stream, sizeof relay->stream, "%s %hu %s %hu", local.host,
             (unsigned short)local.port, peer.host, (unsigned short)peer.port);
}

static bool finish_connecting(struct relay *relay)
{
    const int fd = relay->active.socket.fd;
    int error = 0;
    socklen_t size = sizeof error;

    if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0 || error) {
        warn_unreachable(error ? error : errno);
        return false;
    }
    if (!options->active_path) {
        name_stream(relay);
    }
    relay->active.tls = gate_tls_connect(fd);
    relay->is_connected = true;
    return true;
}

/* The first read also starts a TLS handshake. */
static void on_active_ready(struct gate_socket *socket, uint32_t events)
{
    struct relay *relay = current;

    (void)socket;
    if (!relay->is_connected && !finish_connecting(relay)) {
        feeder_relay_detach();
        return;
    }
    if (events & (EPOLLOUT | EPOLLHUP)) {
        relay->active.blocked = false;
    }
    if (may_read_active(relay)) {
        receive_from_active(relay);
    }
    run(relay);
}

static void on_replica_ready(struct gate_socket *socket, uint32_t events)
{
    struct relay *relay = current;
    char bytes[GATE_MIN_READ];
    const ssize_t n =
        events & EPOLLIN ? gate_channel_read(&relay->replica, bytes, sizeof bytes) : 0;

    (void)socket;
    if (n < 0 || relay->replica.eof || events & (EPOLLERR | EPOLLHUP)) {
        feeder_relay_detach();
        return;
    }
    if (events & EPOLLOUT) {
        relay->replica.blocked = false;
    }
    feeder_session_from_replica(&relay->session, bytes, (size_t)n);
    run(relay);
}

/*
 * Deadlines.  Once the session relays, the replica's inactivity probe takes over.
 */

static void check_question(struct relay *relay, ovnha_msec now)
{
    const json_int_t id = relay->session.resume->compare.question.id;

    if (id != relay->question_id) {
        relay->question_id = id;
        relay->question_at = now;
    } else if (now - relay->question_at >= options->answer_timeout) {
        feeder_session_answer(&relay->session, NULL);
    }
}

static bool is_overdue(struct relay *relay, ovnha_msec now)
{
    const uint64_t progress = relay->session.progress;

    if (progress != relay->progress || feeder_session_question(&relay->session)) {
        relay->progress = progress;
        relay->progress_at = now;
    }
    return now - relay->progress_at >= timeout;
}

static void tick(void *aux)
{
    const ovnha_msec now = ovnha_now();

    (void)aux;
    if (!current || current->is_relaying) {
        return;
    }
    if (is_overdue(current, now)) {
        gate_warn(
            "closed the session of %s: the resume from %s made no progress for %lld "
            "ms",
            database_name, options->active, (long long)timeout);
        timeout = timeout < MAX_PATIENCE * options->timeout ? 2 * timeout : timeout;
        feeder_relay_detach();
        return;
    }
    if (feeder_session_question(&current->session)) {
        check_question(current, now);
    }
    feeder_session_keep_alive(&current->session);
    ovnha_loop_timer_set(tick_timer, TICK_MS);
    run(current);
}

/*
 * Opening a session.
 */

static bool start_connecting(int fd)
{
    const struct gate_address *address = &options->active_address;

    if (options->active_path) {
        return ovnha_unix_connect(fd, options->active_path) == 0;
    }
    gate_tcp_keep_alive(fd);
    return gate_tcp_configure(fd, address->any.sa_family, GATE_DEFAULT_DSCP) &&
           (connect(fd, &address->any, address->length) == 0 || errno == EINPROGRESS);
}

static void open_session(int replica, int active, const struct feeder_ledger *ledger)
{
    struct relay *relay = gate_alloc(sizeof *relay);

    relay->id = next_id++;
    relay->opened_at = relay->progress_at = ovnha_now();
    relay->replica.socket =
        (struct gate_socket){.fd = replica, .ready = on_replica_ready};
    relay->active.socket = (struct gate_socket){.fd = active, .ready = on_active_ready};
    relay->active.blocked = true;
    relay->session.config = (struct feeder_session_config){
        .path = ledger ? "the relay" : options->database,
        .ledger = ledger,
        .database = database_name,
        .hold = options->hold,
        .full = options->full && n_resumes == 0,
        .to_active = &relay->active.output,
        .to_replica = &relay->replica.output,
    };
    current = relay;
    ovnha_loop_timer_set(tick_timer, TICK_MS);
    run(relay);
}

void feeder_relay_attach(int fd, const struct feeder_ledger *ledger)
{
    const int family =
        options->active_path ? AF_UNIX : options->active_address.any.sa_family;

    feeder_relay_detach();
    if (failure != FEEDER_TRANSIENT) {
        close(fd);
        return;
    }
    const int active = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    if (active >= 0 && start_connecting(active)) {
        open_session(fd, active, ledger);
        return;
    }
    warn_unreachable(errno);
    if (active >= 0) {
        close(active);
    }
    close(fd);
}

bool feeder_relay_take_failure(void)
{
    const bool has_failed = failure != FEEDER_TRANSIENT;

    failure = FEEDER_TRANSIENT;
    return has_failed;
}

void feeder_relay_open(const struct feeder_options *given, const char *database,
                       void (*changed)(void))
{
    options = given;
    timeout = options->timeout;
    database_name = database;
    notify = changed;
    next_id = 1 + gate_random() % (GATE_MAX_ID / 2);
    work_timer = gate_timer_new(continue_work, NULL);
    tick_timer = gate_timer_new(tick, NULL);
}

/*
 * Control.
 */

struct feeder_view feeder_relay_view(void)
{
    struct feeder_view view = {.stream = "", .n_resumes = n_resumes, .failure = failure};

    if (current) {
        update_position(current);
        view.session = &current->session;
        view.id = current->id;
        view.stream = current->stream;
        view.read = current->position.read;
        view.resume_ms = (current->is_relaying ? current->relaying_at : ovnha_now()) -
                         current->opened_at;
    }
    return view;
}

void feeder_relay_answer(const char *text)
{
    if (current) {
        feeder_session_answer(&current->session, text);
        run(current);
    }
}

bool feeder_relay_apply(uint64_t id)
{
    if (!current || current->id != id || current->session.state != FEEDER_STATE_READY) {
        return false;
    }
    feeder_session_apply(&current->session);
    run(current);
    return true;
}
