/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the bytes of a session, with backpressure and deadlines. */
#include "session_link.h"

#include <errno.h>
#include <linux/sockios.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <ovnha/unix_connect.h>

#include "gate/channel.h"
#include "gate/flusher.h"
#include "gate/hold.h"
#include "gate/ids.h"
#include "gate/log.h"
#include "gate/random.h"
#include "gate/round.h"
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

/* Ends a session that the network drops silently.  The host of a busy server still
 * acknowledges data and keepalives. */
#define UNACKNOWLEDGED_MS 10000

struct link {
    uint64_t id;
    struct gate_channel replica, active;
    bool is_connected; /* to the active server */
    char stream[2 * (INET6_ADDRSTRLEN + sizeof " 65535")];
    uint64_t received; /* from the active server, as the kernel counts */
    struct feeder_position position;
    struct feeder_session session;
    bool is_relaying;
    struct gate_hold answers; /* of the replica, by the flush that they wait for */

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

static struct link *current; /* or NULL */
static uint64_t next_id, n_resumes;
static uint64_t last_flush; /* the number of the flush that the latest answer needs */
static enum feeder_failure failure;
static ovnha_msec timeout;
static int connect_error; /* of the last attempt */

void feeder_session_link_detach(void)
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
static void update_position(struct link *link)
{
    int unread;

    if (ioctl(link->replica.socket.fd, SIOCOUTQ, &unread) == 0 &&
        (uint64_t)unread <= link->replica.sent) {
        feeder_position_advance(&link->position, link->replica.sent - (uint64_t)unread);
    }
}

static void mark_position(struct link *link)
{
    if (link->position.n == FEEDER_MAX_MARKS) {
        update_position(link);
    }
    feeder_position_mark(&link->position, link->received,
                         link->replica.sent + link->replica.output.length);
}

/*
 * Running the session.
 */

static bool may_read_active(const struct link *link)
{
    return link->is_connected && !link->active.eof &&
           link->session.active.bytes.length + link->replica.output.length <
               FEEDER_QUEUE_LIMIT;
}

static bool may_read_replica(const struct link *link)
{
    return link->session.replica.bytes.length + link->active.output.length <
           FEEDER_QUEUE_LIMIT;
}

/* What an active server has sent before it failed must still be read. */
static bool flush(struct link *link)
{
    if (!gate_channel_flush(&link->active)) {
        gate_buffer_consume(&link->active.output,
                            link->active.output.length - link->active.held);
    }
    return gate_channel_flush(&link->replica);
}

/* Returns false if the replica has gone. */
static bool work(struct link *link)
{
    const ovnha_msec deadline = ovnha_now() + SLICE_MS;

    for (unsigned n = 1; n % 16 != 0 || ovnha_now() < deadline; n++) {
        if (!feeder_session_work(&link->session)) {
            const uint64_t sent = link->replica.sent;

            if (!flush(link)) {
                return false;
            }
            if (link->replica.sent == sent) {
                return true;
            }
        }
    }
    ovnha_loop_timer_set(work_timer, 0);
    return true;
}

static void begin_relaying(struct link *link)
{
    link->is_relaying = true;
    link->relaying_at = ovnha_now();
    timeout = options->timeout;
    n_resumes += link->session.has_summary;
    mark_position(link);
    malloc_trim(0);
}

static bool has_ended(const struct link *link)
{
    if (link->session.state == FEEDER_STATE_FAILED) {
        gate_warn("closed the session of %s: %s", database_name, link->session.err.text);
        failure = link->session.failure;
        return true;
    }
    return link->active.eof && (!link->is_relaying || link->replica.output.length == 0);
}

/* Any output of the replica may confirm a round of the gate, so it waits for a flush that
 * begins later.  No round reaches the replica before the session relays. */
static void hold_answer(struct link *link, size_t size)
{
    if (link->is_relaying && size > 0) {
        gate_hold_add(&link->answers, ++last_flush, size, 0);
        link->active.held += size;
    }
}

static void release_answers(struct link *link)
{
    uint64_t released = 0;

    gate_flusher_request(last_flush);
    link->active.held -=
        gate_hold_release(&link->answers, gate_flusher_done(), &released);
}

static void run(struct link *link)
{
    release_answers(link);

    const bool was_relaying = link->is_relaying;
    const bool ok = (was_relaying || work(link)) && flush(link);

    if (!was_relaying && link->session.state == FEEDER_STATE_REPLICATING) {
        begin_relaying(link);
    }
    if (has_ended(link) || !ok) {
        feeder_session_link_detach();
        return;
    }
    gate_channel_watch(&link->active, may_read_active(link));
    gate_channel_watch(&link->replica, may_read_replica(link));
    if (!was_relaying) {
        notify();
    }
}

static void run_current(void)
{
    if (current) {
        run(current);
    }
}

static void continue_work(void *aux)
{
    (void)aux;
    run_current();
}

/*
 * Events.
 */

static void receive_from_active(struct link *link)
{
    static char bytes[READ_SIZE];
    struct gate_channel *active = &link->active;
    ssize_t n;

    do {
        n = gate_channel_read(active, bytes, sizeof bytes);
        if (n > 0) {
            feeder_session_from_active(&link->session, bytes, (size_t)n);
            link->received += (size_t)n;
        }
    } while (n > 0 && gate_channel_has_input(active));
    if (n < 0) {
        active->eof = true;
        return;
    }
    if (active->tls) {
        link->received = BIO_number_read(SSL_get_rbio(active->tls));
    }
    if (link->is_relaying) {
        mark_position(link);
    }
}

/* Repetitions would use up the log's rate limit. */
static void warn_unreachable(int error)
{
    if (error != connect_error) {
        gate_warn("cannot connect to %s: %s", options->active, strerror(error));
    }
    connect_error = error;
}

static void name_stream(struct link *link)
{
    const struct gate_host_port local = gate_address_local(link->active.socket.fd);
    const struct gate_host_port peer = gate_address_peer(link->active.socket.fd);

    snprintf(link->stream, sizeof link->stream, "%s %hu %s %hu", local.host,
             (unsigned short)local.port, peer.host, (unsigned short)peer.port);
}

static bool finish_connecting(struct link *link)
{
    const int fd = link->active.socket.fd;
    int error = 0;
    socklen_t size = sizeof error;

    if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0 || error) {
        warn_unreachable(error ? error : errno);
        return false;
    }
    if (!options->active_path) {
        name_stream(link);
    }
    link->active.tls = gate_tls_connect(fd, options->active);
    link->is_connected = true;
    connect_error = 0;
    return true;
}

/* The first read also starts a TLS handshake. */
static void on_active_ready(struct gate_socket *socket, uint32_t events)
{
    struct link *link = current;

    (void)socket;
    if (!link->is_connected && !finish_connecting(link)) {
        feeder_session_link_detach();
        return;
    }
    if (events & (EPOLLOUT | EPOLLHUP)) {
        link->active.blocked = false;
    }
    const json_int_t announced =
        feeder_announcements_number(&link->session.announcements);

    if (may_read_active(link)) {
        receive_from_active(link);
    }
    if (feeder_announcements_number(&link->session.announcements) != announced) {
        notify();
    }
    run(link);
}

static void on_replica_ready(struct gate_socket *socket, uint32_t events)
{
    struct link *link = current;
    char bytes[GATE_MIN_READ];
    const ssize_t n =
        events & EPOLLIN ? gate_channel_read(&link->replica, bytes, sizeof bytes) : 0;

    (void)socket;
    if (n < 0 || link->replica.eof || events & (EPOLLERR | EPOLLHUP)) {
        feeder_session_link_detach();
        return;
    }
    if (events & EPOLLOUT) {
        link->replica.blocked = false;
    }
    feeder_session_from_replica(&link->session, bytes, (size_t)n);
    hold_answer(link, (size_t)n);
    run(link);
}

/*
 * Deadlines.  Once the session relays, the replica's inactivity probe takes over.
 */

static void check_question(struct link *link, ovnha_msec now)
{
    const json_int_t id = link->session.resume->compare.question.id;

    if (id != link->question_id) {
        link->question_id = id;
        link->question_at = now;
    } else if (now - link->question_at >= options->answer_timeout) {
        feeder_session_answer(&link->session, NULL);
    }
}

static bool is_overdue(struct link *link, ovnha_msec now)
{
    const uint64_t progress = link->session.progress;

    if (progress != link->progress || feeder_session_question(&link->session)) {
        link->progress = progress;
        link->progress_at = now;
    }
    return now - link->progress_at >= timeout;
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
        feeder_session_link_detach();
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
    gate_tcp_limit_retries(fd, UNACKNOWLEDGED_MS);
    return gate_tcp_configure(fd, address->any.sa_family, GATE_DEFAULT_DSCP) &&
           (connect(fd, &address->any, address->length) == 0 || errno == EINPROGRESS);
}

static void open_session(int replica, int active, const struct feeder_ledger *ledger)
{
    struct link *link = gate_alloc(sizeof *link);

    link->id = next_id++;
    link->opened_at = link->progress_at = ovnha_now();
    link->replica.socket = (struct gate_socket){.fd = replica, .ready = on_replica_ready};
    link->active.socket = (struct gate_socket){.fd = active, .ready = on_active_ready};
    link->active.blocked = true;
    link->session.config = (struct feeder_config){
        .path = ledger ? "the relay" : options->database,
        .ledger = ledger,
        .hashes = options->hashes,
        .database = database_name,
        .hold = options->hold,
        .full = options->full && n_resumes == 0,
        .to_active = &link->active.output,
        .to_replica = &link->replica.output,
    };
    if (gate_flusher_is_open()) {
        gate_buffer_append_text(&link->active.output, GATE_FLUSH_PROMISE_MESSAGE);
    }
    current = link;
    ovnha_loop_timer_set(tick_timer, TICK_MS);
    run(link);
}

void feeder_session_link_attach(int fd, const struct feeder_ledger *ledger)
{
    const int family =
        options->active_path ? AF_UNIX : options->active_address.any.sa_family;

    feeder_session_link_detach();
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

bool feeder_session_link_is_connected(void)
{
    return current && current->is_connected;
}

bool feeder_session_link_take_failure(void)
{
    const bool has_failed = failure != FEEDER_TRANSIENT;

    failure = FEEDER_TRANSIENT;
    return has_failed;
}

void feeder_session_link_open(const struct feeder_options *given, const char *database,
                              void (*changed)(void))
{
    options = given;
    timeout = options->timeout;
    database_name = database;
    notify = changed;
    next_id = 1 + gate_random() % (GATE_MAX_ID / 2);
    work_timer = gate_timer_new(continue_work, NULL);
    tick_timer = gate_timer_new(tick, NULL);
    if (options->durable) {
        gate_flusher_open(options->database, options->durable, run_current);
    }
}

/*
 * Control.
 */

struct feeder_view feeder_session_link_view(void)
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

void feeder_session_link_answer(const char *text)
{
    if (current) {
        feeder_session_answer(&current->session, text);
        run(current);
    }
}

void feeder_session_link_postpone(void)
{
    if (current) {
        current->question_at = ovnha_now();
    }
}

void feeder_session_link_send_receipt(json_int_t number)
{
    if (current) {
        struct gate_buffer *output = &current->active.output;
        const size_t before = output->length;

        feeder_announcements_answer(&current->session.announcements, number, output);
        hold_answer(current, output->length - before);
        run(current);
    }
}

bool feeder_session_link_apply(uint64_t id)
{
    if (!current || current->id != id || current->session.state != FEEDER_STATE_READY) {
        return false;
    }
    feeder_session_apply(&current->session);
    run(current);
    return true;
}
