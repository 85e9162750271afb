/* SPDX-License-Identifier: Apache-2.0 */
/* Receives quorum reports and group messages from the cluster proxy. */
#include "remote_events.h"

#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "libovnha/base/close.h"
#include "outage.h"
#include "watchdog.h"

/* Longer than a quorum device may take to vote. */
#define SUBSCRIBE_MS 60000

/* A send waits only if the socket is full, and a session that hangs is killed. */
#define SEND_MS  (OVNHA_WATCHDOG_MS + 1000)
#define LEAVE_MS 2000

#define PROBE_MS 1000

struct remote_group {
    struct ovnha_group base; /* first, so that a cast converts between the two */
    struct ovnha_remote_events *events;
    struct remote_group *next;
    struct ovnha_wire wire;
    struct ovnha_group_callbacks callbacks;
    void *aux;
};

void ovnha_remote_events_init(struct ovnha_remote_events *events,
                              const struct ovnha_context *context)
{
    *events = (struct ovnha_remote_events){
        .context = context, .quorum = OVNHA_WIRE_CLOSED, .ring_fd = -1};
}

void ovnha_remote_events_destroy(struct ovnha_remote_events *events)
{
    ovnha_wire_close(&events->quorum);
    ovnha_close(events->ring_fd);
}

/*
 * Streams.
 */

/* Makes every descriptor readable, so that the daemon learns of it at once. */
static void break_streams(struct ovnha_remote_events *events)
{
    if (!events->is_broken) {
        events->is_broken = true;
        events->grace_ends = ovnha_outage_begin(events->context);
    }
    shutdown(events->quorum.fd, SHUT_RDWR);
    for (const struct remote_group *group = events->groups; group; group = group->next) {
        shutdown(group->wire.fd, SHUT_RDWR);
    }
}

/* Takes the reference to `arguments`.  On failure, *reply is NULL and `wire` is closed.
 */
static enum ovnha_result subscribe(const struct ovnha_remote_events *events,
                                   struct ovnha_wire *wire, const char *method,
                                   json_t *arguments, json_t **reply,
                                   struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_wire_connect(wire, events->context, err);

    *reply = NULL;
    if (result == OVNHA_OK) {
        result = ovnha_wire_call(wire, method, json_incref(arguments), reply,
                                 ovnha_deadline_after(ovnha_now(), SUBSCRIBE_MS), err);
    }
    result = result == OVNHA_OK ? ovnha_wire_result(*reply, err) : result;
    if (result != OVNHA_OK) {
        json_decref(*reply);
        *reply = NULL;
        ovnha_wire_close(wire);
    }
    json_decref(arguments);
    return result;
}

/* Handles one event, and returns false if it is invalid. */
typedef bool event_handler(const char *name, json_t *event, void *aux);

static enum ovnha_result handle(struct ovnha_remote_events *events, json_t *event,
                                event_handler *handler, void *aux, struct ovnha_err *err)
{
    const char *name = json_string_value(json_object_get(event, "event"));
    const char *error = json_string_value(json_object_get(event, "error"));

    if (name && strcmp(name, "lost") == 0) {
        events->corosync_is_lost = true;
        return ovnha_fail(err, OVNHA_ERR_LOST, "%s", error ? error : name);
    }
    return name && handler(name, event, aux)
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_LOST, "invalid event from the cluster proxy");
}

static enum ovnha_result dispatch(struct ovnha_remote_events *events,
                                  struct ovnha_wire *wire, event_handler *handler,
                                  void *aux, struct ovnha_err *err)
{
    enum ovnha_result result;
    json_t *event;

    while ((result = ovnha_wire_receive(wire, &event, 0, err)) == OVNHA_OK) {
        result = handle(events, event, handler, aux, err);
        json_decref(event);
        if (result != OVNHA_OK) {
            break;
        }
    }
    if (result == OVNHA_ERR_TIMEOUT) {
        return OVNHA_OK;
    }
    break_streams(events);
    return OVNHA_ERR_LOST;
}

static bool read_nodeid(const json_t *json, uint32_t *nodeid)
{
    *nodeid = (uint32_t)json_integer_value(json);
    return json_is_integer(json) && json_integer_value(json) == *nodeid;
}

/*
 * Groups.
 */

enum ovnha_result ovnha_remote_group_join(const struct ovnha_provider *p,
                                          const char *name,
                                          const struct ovnha_group_callbacks *callbacks,
                                          void *aux, struct ovnha_group **group,
                                          struct ovnha_err *err)
{
    struct ovnha_remote_events *events = p->state;
    struct remote_group fresh = {
        .events = events, .next = events->groups, .callbacks = *callbacks, .aux = aux};
    json_t *reply;
    const enum ovnha_result result = subscribe(
        events, &fresh.wire, "join-group", json_pack("{s:s}", "name", name), &reply, err);
    const bool valid = read_nodeid(json_object_get(reply, "self"), &fresh.base.self);
    struct remote_group *joined = valid ? malloc(sizeof *joined) : NULL;

    json_decref(reply);
    *group = NULL;
    if (!joined) {
        ovnha_wire_close(&fresh.wire);
        return result != OVNHA_OK ? result
                                  : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                                               "the cluster proxy reported no node ID");
    }
    fresh.base.fd = fresh.wire.fd;
    *joined = fresh;
    events->groups = joined;
    *group = &joined->base;
    return OVNHA_OK;
}

static bool handle_group_event(const char *name, json_t *event, void *aux)
{
    const struct remote_group *group = aux;
    json_t *message = json_object_get(event, "message");
    uint32_t nodeid;
    const bool has_node = read_nodeid(json_object_get(event, "node"), &nodeid);

    if (strcmp(name, "message") == 0) {
        if (!has_node || !json_is_object(message)) {
            return false;
        }
        group->callbacks.message(nodeid, message, group->aux);
    } else if (strcmp(name, "left") == 0) {
        if (!has_node) {
            return false;
        }
        group->callbacks.left(nodeid, json_is_true(json_object_get(event, "exited")),
                              group->aux);
    } else if (strcmp(name, "joined") == 0) {
        group->callbacks.joined(group->aux);
    }
    return true;
}

enum ovnha_result ovnha_remote_group_dispatch(struct ovnha_group *base)
{
    struct remote_group *group = (struct remote_group *)base;

    return dispatch(group->events, &group->wire, handle_group_event, group, NULL);
}

static enum ovnha_result send_as(struct ovnha_group *base, const char *command,
                                 json_t *message, struct ovnha_err *err)
{
    struct remote_group *group = (struct remote_group *)base;

    if (!ovnha_wire_queue(&group->wire, json_pack("{s:o}", command, message))) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    if (ovnha_wire_flush(&group->wire, ovnha_deadline_after(ovnha_now(), SEND_MS), err) !=
        OVNHA_OK) {
        break_streams(group->events);
        return OVNHA_ERR_LOST;
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_remote_group_send(struct ovnha_group *base, json_t *message,
                                          struct ovnha_err *err)
{
    return send_as(base, "send", message, err);
}

void ovnha_remote_group_try_send(struct ovnha_group *base, json_t *message)
{
    (void)send_as(base, "try-send", message, NULL);
}

void ovnha_remote_group_set_will(struct ovnha_group *base, json_t *message)
{
    (void)send_as(base, "will", message, NULL);
}

/* The session closes the connection once Corosync has taken the last message. */
void ovnha_remote_group_leave(struct ovnha_group *base)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), LEAVE_MS);
    struct remote_group *group = (struct remote_group *)base;
    json_t *event;

    if (!group) {
        return;
    }
    if (!group->events->is_broken) {
        ovnha_remote_group_set_will(base, json_null());
    }
    shutdown(group->wire.fd, SHUT_WR);
    while (ovnha_wire_receive(&group->wire, &event, deadline, NULL) == OVNHA_OK) {
        json_decref(event);
    }
    struct remote_group **link = &group->events->groups;

    while (*link != group) {
        link = &(*link)->next;
    }
    *link = group->next;
    ovnha_wire_close(&group->wire);
    free(group);
}

/*
 * Quorum.
 */

enum ovnha_result ovnha_remote_quorum_track(const struct ovnha_provider *p,
                                            ovnha_quorum_callback *changed, void *aux,
                                            bool *quorate, int *fd, struct ovnha_err *err)
{
    struct ovnha_remote_events *events = p->state;
    json_t *reply;
    const enum ovnha_result result =
        subscribe(events, &events->quorum, "track-quorum", NULL, &reply, err);

    if (result == OVNHA_OK) {
        ovnha_outage_end(events->context);
    }
    events->quorum_changed = changed;
    events->quorum_aux = aux;
    *quorate = events->quorate = json_is_true(json_object_get(reply, "quorate"));
    *fd = events->quorum.fd;
    json_decref(reply);
    return result;
}

static bool report_quorum(struct ovnha_remote_events *events, json_t *event)
{
    uint32_t members[OVNHA_NODES_MAX];
    json_t *ids;
    size_t n = 0;
    int quorate;

    if (json_unpack(event, "{s:b,s:o}", "quorate", &quorate, "members", &ids) != 0) {
        return false;
    }
    for (; n < json_array_size(ids) && n < OVNHA_NODES_MAX; n++) {
        if (!read_nodeid(json_array_get(ids, n), &members[n])) {
            return false;
        }
    }
    events->quorate = quorate;
    events->ring_lacks_quorum = false;
    events->quorum_changed(quorate,
                           (uint64_t)json_integer_value(json_object_get(event, "ring")),
                           members, n, events->quorum_aux);
    return true;
}

static bool handle_quorum_event(const char *name, json_t *event, void *aux)
{
    struct ovnha_remote_events *events = aux;

    if (strcmp(name, "ring") == 0) {
        events->ring_lacks_quorum = json_is_true(json_object_get(event, "lacks-quorum"));
        (void)eventfd_write(events->ring_fd, 1);
    } else if (strcmp(name, "reloaded") == 0) {
        events->reloaded = true;
        (void)eventfd_write(events->ring_fd, 1);
    }
    return strcmp(name, "quorum") != 0 || report_quorum(events, event);
}

enum ovnha_result ovnha_remote_quorum_dispatch(const struct ovnha_provider *p,
                                               struct ovnha_err *err)
{
    struct ovnha_remote_events *events = p->state;

    return dispatch(events, &events->quorum, handle_quorum_event, events, err);
}

/*
 * Outages.
 */

/* Whether a new daemon could track quorum. */
static enum ovnha_outage probe(const struct ovnha_remote_events *events)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), PROBE_MS);
    enum ovnha_outage outage = OVNHA_OUTAGE_PENDING;
    struct ovnha_wire wire;
    json_t *reply = NULL;

    if (ovnha_wire_connect(&wire, events->context, NULL) == OVNHA_OK &&
        ovnha_wire_call(&wire, "track-quorum", NULL, &reply, deadline, NULL) ==
            OVNHA_OK) {
        outage = json_is_true(json_object_get(reply, "quorate")) ? OVNHA_OUTAGE_OVER
                                                                 : OVNHA_OUTAGE_FINAL;
    }
    json_decref(reply);
    ovnha_wire_close(&wire);
    return outage;
}

enum ovnha_outage ovnha_remote_check_outage(struct ovnha_remote_events *events)
{
    if (events->corosync_is_lost || !events->quorate || events->ring_lacks_quorum) {
        return OVNHA_OUTAGE_FINAL;
    }
    const enum ovnha_outage outage = probe(events);

    if (outage == OVNHA_OUTAGE_PENDING &&
        ovnha_deadline_passed(events->grace_ends, ovnha_now())) {
        ovnha_log(LOG_ERR,
                  "the cluster proxy has been unavailable for %d s: check the resource "
                  "ocf:ovnha:cluster-proxy on %s",
                  OVNHA_OUTAGE_GRACE_MS / 1000, events->context->invocation->node);
        return OVNHA_OUTAGE_FINAL;
    }
    if (outage == OVNHA_OUTAGE_PENDING && !events->has_published) {
        events->has_published = true;
        ovnha_outage_publish(events->context);
    }
    return outage;
}
