/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the bytes of the adapter, and starts a session whenever it has none. */
#include "adapter_link.h"

#include <stdlib.h>
#include <sys/socket.h>

#include "adapter.h"
#include "gate/channel.h"
#include "gate/log.h"
#include "session_link.h"

#define TICK_MS 250

/* The adapter's probes reveal a lost host, and make the next holder of a virtual IP reset
 * the connection. */
#define PROBE_MS 1000

/* A relay is busy if it has been silent for longer than its answer to a probe needs. */
#define SILENT_MS (PROBE_MS + 2 * TICK_MS)

/* A relay may be behind if the active server has been silent for this long. */
#define BEHIND_MS 3000

/* A relay is cut off if no session has been connected for this long. */
#define CUT_OFF_MS 5000

/* The timeout is this many times longer while sessions reach the server.  It is then
 * busy, or the relay loads or resumes, and a reload would only take longer. */
#define PATIENCE 5

struct link {
    struct gate_channel relay, session;
    bool has_session;
    struct feeder_adapter adapter;
    ovnha_msec probed_at, heard_at;
    ovnha_msec reached_at; /* when a session was last connected */
    ovnha_msec current_at; /* when the relay was last known to follow the active server */
};

static const struct feeder_options *options;
static void (*notify)(void);
static struct ovnha_loop_timer *timer;
static struct link *current; /* or NULL */

/* Like `reached_at`, but outlasts the relay's connection. */
static ovnha_msec connected_at;

static uint64_t n_canceled;

static void end_session(struct link *link)
{
    if (link->has_session) {
        feeder_session_link_detach();
        gate_channel_close(&link->session, false);
        n_canceled += feeder_adapter_end_session(&link->adapter);
        link->has_session = false;
    }
}

void feeder_adapter_link_close(void)
{
    if (current) {
        end_session(current);
        gate_channel_close(&current->relay, false);
        feeder_adapter_free(&current->adapter);
        free(current);
        current = NULL;
        notify();
    }
}

static void disconnect_relay(const char *why)
{
    gate_warn("disconnected the relay of %s, which must reload: %s", options->relay, why);
    feeder_adapter_link_close();
}

static bool may_read_session(const struct link *link)
{
    return link->relay.output.length < FEEDER_UPDATES_QUEUE_LIMIT;
}

static bool may_read_relay(const struct link *link)
{
    const struct feeder_adapter *adapter = &link->adapter;

    return adapter->relay.bytes.length + adapter->writes.length +
               adapter->to_session->length <
           FEEDER_QUEUE_LIMIT;
}

/* Returns false if the relay has gone. */
static bool work(struct link *link)
{
    const struct feeder_adapter *adapter = &link->adapter;

    do {
        feeder_adapter_work(&link->adapter, ovnha_now());
        if (!adapter->problem && !gate_channel_flush(&link->relay)) {
            return false;
        }
    } while (!adapter->problem && adapter->updates.is_writing && may_read_session(link));
    return !link->relay.eof;
}

static void run(struct link *link)
{
    bool has_relay = work(link);

    if (link->has_session && (link->session.eof || !gate_channel_flush(&link->session))) {
        end_session(link);
        has_relay = has_relay && work(link);
    }
    if (link->adapter.problem) {
        disconnect_relay(link->adapter.problem);
    } else if (!has_relay) {
        feeder_adapter_link_close();
    } else {
        gate_channel_watch(&link->relay, may_read_relay(link));
        if (link->has_session) {
            gate_channel_watch(&link->session, may_read_session(link));
        }
    }
}

/* Returns whether anything has arrived. */
static bool receive(struct gate_channel *channel, uint32_t events,
                    struct feeder_input *input)
{
    static char bytes[4 * GATE_MIN_READ];
    const ssize_t n = gate_channel_read(channel, bytes, sizeof bytes);

    channel->blocked &= !(events & (EPOLLOUT | EPOLLHUP));
    channel->eof |= n < 0;
    gate_buffer_append(&input->bytes, bytes, n > 0 ? (size_t)n : 0);
    return n > 0;
}

static void on_relay_ready(struct gate_socket *socket, uint32_t events)
{
    (void)socket;
    if (receive(&current->relay, events, &current->adapter.relay)) {
        current->heard_at = ovnha_now();
    }
    run(current);
}

static void on_session_ready(struct gate_socket *socket, uint32_t events)
{
    const bool has_input = receive(&current->session, events, &current->adapter.session);

    (void)socket;
    feeder_adapter_work(&current->adapter, ovnha_now());
    if (has_input && current->adapter.is_current) {
        current->current_at = ovnha_now();
    }
    run(current);
}

static void begin_session(struct link *link)
{
    int fds[2];

    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, fds) == 0) {
        link->session =
            (struct gate_channel){.socket = {.fd = fds[0], .ready = on_session_ready}};
        link->has_session = true;
        feeder_adapter_begin_session(&link->adapter);
        feeder_session_link_attach(fds[1], &link->adapter.ledger);
    }
}

/* A relay that is too busy to read must not be made to reload for that. */
static bool is_overdue(struct link *link, ovnha_msec now)
{
    if (!may_read_session(link)) {
        link->current_at = link->reached_at = now;
    } else if (feeder_session_link_is_connected()) {
        link->reached_at = now;
    }
    return now - link->reached_at >= options->timeout ||
           now - link->current_at >= PATIENCE * options->timeout;
}

/* From Open vSwitch 3.2 on, a relay probes its source after 5 s without input.  It must
 * not need to, because its probe could be unread behind writes that wait for a resume. */
static void send_probes(struct link *link)
{
    static const char probe[] = "{\"id\":\"echo\",\"method\":\"echo\",\"params\":[]}";

    if (link->relay.output.length == 0 && !link->adapter.updates.is_writing) {
        gate_buffer_append_text(&link->relay.output, probe);
    }
    if (link->has_session) {
        gate_buffer_append_text(&link->session.output, probe);
    }
}

static void tick(void *aux)
{
    const ovnha_msec now = ovnha_now();

    (void)aux;
    connected_at = feeder_session_link_is_connected() ? now : connected_at;
    notify();
    ovnha_loop_timer_set(timer, TICK_MS);
    if (!current) {
        return;
    }
    if (feeder_session_link_take_failure()) {
        disconnect_relay("the resume has failed");
        return;
    }
    if (is_overdue(current, now)) {
        disconnect_relay("it has not followed the active server for too long");
        return;
    }
    if (now - current->probed_at >= PROBE_MS) {
        send_probes(current);
        current->probed_at = now;
    }
    if (!current->has_session) {
        begin_session(current);
    }
    run(current);
}

void feeder_adapter_link_accept(int fd)
{
    feeder_adapter_link_close();
    current = gate_alloc(sizeof *current);
    current->relay.socket = (struct gate_socket){.fd = fd, .ready = on_relay_ready};
    feeder_adapter_init(&current->adapter, options->relay, options->client_resume,
                        &current->relay.output, &current->session.output);
    current->current_at = current->reached_at = ovnha_now();
    tick(NULL);
}

const char *feeder_adapter_link_condition(void)
{
    if (!options->client_resume) {
        return NULL;
    }
    if (current && current->adapter.is_current && current->adapter.updates.has_receipt) {
        if (ovnha_now() - current->current_at >= BEHIND_MS) {
            return "stale";
        }
        return ovnha_now() - current->heard_at < SILENT_MS ? "ready" : "busy";
    }
    return ovnha_now() - connected_at < CUT_OFF_MS ? "loading" : "cut-off";
}

uint64_t feeder_adapter_link_canceled(void)
{
    return n_canceled;
}

void feeder_adapter_link_open(const struct feeder_options *given, void (*changed)(void))
{
    notify = changed;
    options = given;
    connected_at = ovnha_now();
    timer = gate_timer_new(tick, NULL);
}
