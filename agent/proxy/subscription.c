/* SPDX-License-Identifier: Apache-2.0 */
/* Relays Corosync's quorum reports and group messages to a container. */
#include "subscription.h"

#include <poll.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/loop/child.h"
#include "watchdog.h"
#include "will.h"

/* Corosync answers no request while a quorum device votes. */
#define COROSYNC_LIMIT_MS 120000

/* A child process counts the votes of a new ring, so the result has to be polled. */
#define RING_POLL_MS 20
#define RING_BUSY_MS 1000

#define LAST_WORDS_MS 1000

enum { CLIENT, COROSYNC, RING, N_FDS };

struct stream {
    const struct ovnha_provider *cluster;
    struct ovnha_wire *wire;
    struct pollfd fds[N_FDS];
    bool ended;
    bool ring_lacks_quorum; /* as the client was last told */
    ovnha_msec ring_busy_until;
    struct ovnha_will will;
};

static struct stream stream_of(const struct ovnha_provider *cluster,
                               struct ovnha_wire *wire)
{
    ovnha_watchdog_set(COROSYNC_LIMIT_MS);
    return (struct stream){
        .cluster = cluster,
        .wire = wire,
        .will = OVNHA_WILL_NONE,
        .fds = {{.fd = wire->fd},
                {.fd = -1, .events = POLLIN},
                {.fd = -1, .events = POLLIN}},
    };
}

/* A stream must have no gaps, so it ends with the first event that does not fit. */
static void emit(struct stream *stream, json_t *message)
{
    if (stream->ended) {
        json_decref(message);
    } else if (!ovnha_wire_queue(stream->wire, message)) {
        ovnha_log(LOG_ERR, "closing a connection from the container, which does not read "
                           "its events");
        stream->ended = true;
    }
}

static void end_with(struct stream *stream, json_t *message)
{
    emit(stream, message);
    (void)ovnha_wire_flush(stream->wire, ovnha_deadline_after(ovnha_now(), LAST_WORDS_MS),
                           NULL);
    stream->ended = true;
}

static void end_without_corosync(struct stream *stream, const char *error)
{
    ovnha_will_clear(&stream->will);
    end_with(stream, json_pack("{s:s,s:s}", "event", "lost", "error", error));
}

static void reply(struct stream *stream, enum ovnha_result result,
                  const struct ovnha_err *err, json_t *values)
{
    (result == OVNHA_OK ? emit : end_with)(stream, ovnha_wire_reply(result, err, values));
}

/* A failed write is ignored: the client's last messages are still to be read, and the end
 * of its input ends the stream. */
static void await_events(struct stream *stream, int ms)
{
    ovnha_watchdog_set(OVNHA_WATCHDOG_MS);

    const bool has_more = ovnha_wire_flush(stream->wire, 0, NULL) == OVNHA_ERR_TIMEOUT;

    stream->fds[CLIENT].events = has_more ? POLLIN | POLLOUT : POLLIN;
    if (poll(stream->fds, N_FDS, ms) < 0) {
        for (size_t i = 0; i < N_FDS; i++) {
            stream->fds[i].revents = 0;
        }
    }
    ovnha_watchdog_set(OVNHA_WATCHDOG_MS);
}

/* Returns the client's next message, or NULL. */
static json_t *next_message(struct stream *stream)
{
    json_t *message;
    const enum ovnha_result result = ovnha_wire_receive(stream->wire, &message, 0, NULL);

    stream->ended = stream->ended || (result != OVNHA_OK && result != OVNHA_ERR_TIMEOUT);
    return message;
}

/*
 * Quorum.
 */

static void quorum_changed(bool quorate, uint64_t ring, const uint32_t *members, size_t n,
                           void *aux)
{
    struct stream *stream = aux;
    json_t *ids = json_array();

    for (size_t i = 0; i < n; i++) {
        json_array_append_new(ids, json_integer(members[i]));
    }
    stream->ring_lacks_quorum = false; /* a report replaces that conclusion */
    emit(stream, json_pack("{s:s,s:b,s:I,s:o}", "event", "quorum", "quorate", quorate,
                           "ring", (json_int_t)ring, "members", ids));
}

static void report_ring(struct stream *stream, bool lacks_quorum)
{
    if (lacks_quorum != stream->ring_lacks_quorum) {
        stream->ring_lacks_quorum = lacks_quorum;
        emit(stream,
             json_pack("{s:s,s:b}", "event", "ring", "lacks-quorum", lacks_quorum));
    }
}

static void untrack_ring(struct stream *stream, const char *why)
{
    ovnha_log(LOG_WARNING, "%s; a loss of quorum may be detected late", why);
    stream->cluster->ops->ring_untrack(stream->cluster);
    stream->fds[RING].fd = -1;
}

static void run_ring(struct stream *stream)
{
    const struct ovnha_provider *cluster = stream->cluster;
    bool reloaded = false;

    if (stream->fds[RING].revents) {
        stream->ring_busy_until = ovnha_deadline_after(ovnha_now(), RING_BUSY_MS);
        report_ring(stream, false);
        if (!cluster->ops->ring_dispatch(cluster, &reloaded)) {
            untrack_ring(stream, "the connection to Corosync's cmap was lost");
        }
    }
    if (reloaded) {
        emit(stream, json_pack("{s:s}", "event", "reloaded"));
    }
    if (!stream->ring_lacks_quorum) {
        report_ring(stream, cluster->ops->ring_lacks_quorum(cluster));
    }
}

static void run_quorum(struct stream *stream)
{
    const bool is_calm = ovnha_deadline_passed(stream->ring_busy_until, ovnha_now());
    struct ovnha_err err;

    await_events(stream, is_calm ? OVNHA_WATCHDOG_RENEW_MS : RING_POLL_MS);
    if (stream->fds[COROSYNC].revents &&
        stream->cluster->ops->quorum_dispatch(stream->cluster, &err) != OVNHA_OK) {
        end_without_corosync(stream, err.text);
    }
    run_ring(stream);
    ovnha_child_reap_released();
    json_decref(next_message(stream));
}

void ovnha_proxy_serve_quorum(const struct ovnha_provider *cluster,
                              struct ovnha_wire *wire)
{
    struct stream stream = stream_of(cluster, wire);
    struct ovnha_err err;
    bool quorate = false;
    const enum ovnha_result result = cluster->ops->quorum_track(
        cluster, quorum_changed, &stream, &quorate, &stream.fds[COROSYNC].fd, &err);

    if (result == OVNHA_OK &&
        cluster->ops->ring_track(cluster, &stream.fds[RING].fd, &err) != OVNHA_OK) {
        untrack_ring(&stream, err.text);
    }
    reply(&stream, result, &err, json_pack("{s:b}", "quorate", quorate));
    while (!stream.ended) {
        run_quorum(&stream);
    }
}

/*
 * Groups.
 */

static void delivered(uint32_t nodeid, json_t *message, void *stream)
{
    emit(stream, json_pack("{s:s,s:I,s:O}", "event", "message", "node",
                           (json_int_t)nodeid, "message", message));
}

static void left(uint32_t nodeid, bool has_exited, void *stream)
{
    emit(stream, json_pack("{s:s,s:I,s:b}", "event", "left", "node", (json_int_t)nodeid,
                           "exited", has_exited));
}

static void joined(void *stream)
{
    emit(stream, json_pack("{s:s}", "event", "joined"));
}

static void forward(struct stream *stream, struct ovnha_group *group, json_t *command)
{
    json_t *reliable = json_object_get(command, "send");
    json_t *optional = json_object_get(command, "try-send");
    json_t *will = json_object_get(command, "will");
    struct ovnha_err err;

    if (json_is_object(will)) {
        ovnha_will_set(&stream->will, stream->wire->fd, will);
    } else if (will) {
        ovnha_will_clear(&stream->will);
    }
    if (json_is_object(optional)) {
        stream->cluster->ops->group_try_send(group, json_incref(optional));
    }
    if (json_is_object(reliable) && stream->cluster->ops->group_send(
                                        group, json_incref(reliable), &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

/* Dispatching also repeats a message that Corosync was too busy to accept. */
static void run_group(struct stream *stream, struct ovnha_group *group)
{
    json_t *command;

    while ((command = next_message(stream))) {
        forward(stream, group, command);
        json_decref(command);
    }
    if (stream->ended) {
        return;
    }
    await_events(stream, OVNHA_WATCHDOG_RENEW_MS);
    if (stream->cluster->ops->group_dispatch(group) != OVNHA_OK) {
        end_without_corosync(stream, "the Corosync process group cannot be read");
    }
}

/* A resource's groups are RESOURCE and PURPOSE/RESOURCE. */
static bool is_own_group(const struct ovnha_provider *cluster, const char *name)
{
    const size_t purpose = strspn(name, "abcdefghijklmnopqrstuvwxyz");

    return strcmp(name[purpose] == '/' && purpose <= 16 ? name + purpose + 1 : name,
                  cluster->context->invocation->resource) == 0;
}

void ovnha_proxy_serve_group(const struct ovnha_provider *cluster,
                             struct ovnha_wire *wire, const json_t *request)
{
    static const struct ovnha_group_callbacks callbacks = {delivered, left, joined};
    const char *name = json_string_value(json_object_get(request, "name"));
    struct stream stream = stream_of(cluster, wire);
    struct ovnha_group *group = NULL;
    struct ovnha_err err;
    const enum ovnha_result result =
        name && is_own_group(cluster, name)
            ? cluster->ops->group_join(cluster, name, &callbacks, &stream, &group, &err)
            : ovnha_fail(&err, OVNHA_ERR_INVALID,
                         "this cluster proxy serves only the groups of resource %s",
                         cluster->context->invocation->resource);

    if (!group) {
        reply(&stream, result, &err, NULL);
        return;
    }
    stream.fds[COROSYNC].fd = group->fd;
    reply(&stream, result, &err, json_pack("{s:I}", "self", (json_int_t)group->self));
    while (!stream.ended) {
        run_group(&stream, group);
    }
    cluster->ops->group_leave(group);
    ovnha_wire_close(wire);
    ovnha_will_execute(&stream.will, cluster, name);
    ovnha_will_clear(&stream.will);
}
