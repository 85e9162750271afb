/* SPDX-License-Identifier: Apache-2.0 */
/* Implements the cluster interface with requests to the cluster proxy. */
#include "proxy_provider.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>

#include <ovnha/text.h>

#include "agent/cluster/fencer.h"
#include "agent/cluster/publish.h"
#include "node_status_json.h"
#include "placement_json.h"
#include "remote_events.h"
#include "requests.h"

/* Calls are suspended after a timeout. */
#define CALL_MS   5000
#define SILENT_MS 5000

/* For the calls in which the proxy waits for the CIB manager. */
#define CIB_MS (OVNHA_CIB_CALL_MS + CALL_MS)

struct remote {
    struct ovnha_remote_events events; /* first: see remote_events.h */
    struct ovnha_wire calls;           /* connected when needed */
    ovnha_msec silent_until;
};

static bool needs_restart;

static struct remote *remote_of(const struct ovnha_provider *p)
{
    return p->state;
}

static bool remote_open(struct ovnha_provider *p)
{
    struct remote *remote = calloc(1, sizeof *remote);

    if (remote) {
        ovnha_remote_events_init(&remote->events, p->context);
        remote->calls = OVNHA_WIRE_CLOSED;
    }
    p->state = remote;
    return remote != NULL;
}

static void remote_close(struct ovnha_provider *p)
{
    ovnha_remote_events_destroy(&remote_of(p)->events);
    ovnha_wire_close(&remote_of(p)->calls);
    free(p->state);
    p->state = NULL;
}

/*
 * Outages and the ring.
 */

static enum ovnha_outage remote_check_outage(const struct ovnha_provider *p)
{
    const enum ovnha_outage outage = ovnha_remote_check_outage(&remote_of(p)->events);

    needs_restart = outage == OVNHA_OUTAGE_OVER;
    return outage;
}

bool ovnha_proxy_provider_needs_restart(void)
{
    return needs_restart;
}

/* The proxy tracks the ring with quorum, which keeps their events in order. */
static enum ovnha_result remote_ring_track(const struct ovnha_provider *p, int *fd,
                                           struct ovnha_err *err)
{
    *fd = remote_of(p)->events.ring_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    return *fd >= 0 ? OVNHA_OK : ovnha_fail_errno(err, errno, "cannot create an eventfd");
}

static void remote_ring_untrack(const struct ovnha_provider *p)
{
    (void)p;
}

static bool remote_ring_dispatch(const struct ovnha_provider *p, bool *reloaded)
{
    struct ovnha_remote_events *events = &remote_of(p)->events;
    eventfd_t count;

    (void)eventfd_read(events->ring_fd, &count);
    *reloaded = events->reloaded;
    events->reloaded = false;
    return true;
}

static bool remote_ring_lacks_quorum(const struct ovnha_provider *p)
{
    return remote_of(p)->events.ring_lacks_quorum;
}

enum ovnha_result ovnha_proxy_look_up_nodes(const struct ovnha_context *context,
                                            bool again, int ms, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_wire_ask(
        context, "look-up-nodes", json_pack("{s:b,s:i}", "again", again, "ms", ms),
        ovnha_deadline_after(ovnha_now(), ms), err);

    /* A guarded bundle has a cluster, even while it is out of reach. */
    return result == OVNHA_ERR_UNAVAILABLE ? OVNHA_ERR_LOST : result;
}

static enum ovnha_result remote_look_up_nodes(const struct ovnha_provider *p, int ms,
                                              struct ovnha_err *err)
{
    return ovnha_proxy_look_up_nodes(p->context, false, ms, err);
}

static void remote_refresh_nodes(const struct ovnha_provider *p)
{
    (void)ovnha_proxy_look_up_nodes(p->context, true, OVNHA_PROXY_LOOKUP_MAX_MS, NULL);
}

/*
 * The CIB.
 */

static enum ovnha_result connect_calls(const struct ovnha_provider *p,
                                       struct ovnha_err *err)
{
    struct remote *remote = remote_of(p);

    if (!ovnha_wire_is_hung_up(&remote->calls)) {
        return OVNHA_OK;
    }
    ovnha_wire_close(&remote->calls);
    return ovnha_deadline_passed(remote->silent_until, ovnha_now())
               ? ovnha_wire_connect(&remote->calls, p->context, err)
               : ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                            "the cluster proxy did not respond; retrying shortly");
}

/* Takes the reference to `arguments`.  *reply is NULL on failure. */
static enum ovnha_result call_within(const struct ovnha_provider *p, const char *method,
                                     json_t *arguments, ovnha_msec ms, json_t **reply,
                                     struct ovnha_err *err)
{
    struct remote *remote = remote_of(p);
    enum ovnha_result result = connect_calls(p, err);

    *reply = NULL;
    if (result != OVNHA_OK) {
        json_decref(arguments);
        return result;
    }
    result = ovnha_wire_call(&remote->calls, method, arguments, reply,
                             ovnha_deadline_after(ovnha_now(), ms), err);
    if (result == OVNHA_ERR_TIMEOUT) {
        remote->silent_until = ovnha_deadline_after(ovnha_now(), SILENT_MS);
    }
    if (result != OVNHA_OK) {
        ovnha_wire_close(&remote->calls); /* a late reply must not answer the next call */
        return result == OVNHA_ERR_TIMEOUT ? result : OVNHA_ERR_LOST;
    }
    result = ovnha_wire_result(*reply, err);
    if (result != OVNHA_OK) {
        json_decref(*reply);
        *reply = NULL;
    }
    return result;
}

static enum ovnha_result call(const struct ovnha_provider *p, const char *method,
                              json_t *arguments, json_t **reply, struct ovnha_err *err)
{
    return call_within(p, method, arguments, CALL_MS, reply, err);
}

/* Frees `reply`.  Fails if the call has succeeded, but its values were not `valid`. */
static enum ovnha_result conclude(enum ovnha_result result, json_t *reply, bool valid,
                                  struct ovnha_err *err)
{
    json_decref(reply);
    return result != OVNHA_OK || valid
               ? result
               : ovnha_fail(err, OVNHA_ERR_LOST, "invalid reply from the cluster proxy");
}

static enum ovnha_result remote_read_record(const struct ovnha_provider *p,
                                            struct ovnha_repl_state *record,
                                            struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result = call_within(p, "read-record", NULL, CIB_MS, &reply, err);
    const char *text = json_string_value(json_object_get(reply, "record"));

    memset(record, 0, sizeof *record);
    if (text && text[0]) {
        result = ovnha_repl_parse(text, record, err);
    }
    return conclude(result, reply, text != NULL, err);
}

static json_t *record_to_json(const struct ovnha_repl_state *record)
{
    char *text = ovnha_repl_exists(record) ? ovnha_repl_format(record) : strdup("");
    json_t *json = json_string(text);

    free(text);
    return json;
}

static enum ovnha_result remote_swap_record(const struct ovnha_provider *p,
                                            const struct ovnha_repl_state *old,
                                            const struct ovnha_repl_state *fresh,
                                            struct ovnha_err *err)
{
    json_t *arguments =
        json_pack("{s:o,s:o}", "old", record_to_json(old), "new", record_to_json(fresh));
    json_t *reply;
    const enum ovnha_result result =
        call_within(p, "swap-record", arguments, CIB_MS, &reply, err);

    return conclude(result, reply, true, err);
}

static enum ovnha_result remote_take_snapshot(const struct ovnha_provider *p,
                                              struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call_within(p, "take-snapshot", NULL, CIB_MS, &reply, err);

    return conclude(result, reply, true, err);
}

static enum ovnha_result remote_get_property(const struct ovnha_provider *p,
                                             const char *name, char *value, size_t size,
                                             struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result = call_within(
        p, "get-property", json_pack("{s:s}", "name", name), CIB_MS, &reply, err);
    const char *text = json_string_value(json_object_get(reply, "value"));

    ovnha_text_copy(value, size, text ? text : "");
    return conclude(result, reply, text != NULL, err);
}

/* Asks a yes-or-no question about `node`.  Leaves *value unchanged on failure. */
static enum ovnha_result ask_about(const struct ovnha_provider *p, const char *method,
                                   const char *node, const char *key, bool *value,
                                   struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call(p, method, json_pack("{s:s}", "node", node), &reply, err);
    const json_t *answer = json_object_get(reply, key);

    if (json_is_boolean(answer)) {
        *value = json_is_true(answer);
    }
    return conclude(result, reply, json_is_boolean(answer), err);
}

/* Maintenance and bans can name the guest node instead of its host.  Returns the guest if
 * `node` is this host, otherwise NULL. */
static const char *guest_on(const struct ovnha_provider *p, const char *node)
{
    const struct ovnha_invocation *invocation = p->context->invocation;

    return invocation->guest[0] && strcmp(node, invocation->node) == 0 ? invocation->guest
                                                                       : NULL;
}

static enum ovnha_result remote_is_managed(const struct ovnha_provider *p,
                                           const char *node, bool *managed,
                                           struct ovnha_err *err)
{
    const char *guest = guest_on(p, node);
    bool value = true;
    enum ovnha_result result = ask_about(p, "is-managed", node, "managed", &value, err);

    if (result == OVNHA_OK && value && guest) {
        result = ask_about(p, "is-managed", guest, "managed", &value, err);
    }
    if (result == OVNHA_OK) {
        *managed = value;
    }
    return result;
}

static json_t *remote_get_bans(const struct ovnha_provider *p)
{
    const struct ovnha_invocation *invocation = p->context->invocation;
    json_t *reply;

    (void)call(p, "get-bans", NULL, &reply, NULL);
    json_t *bans = json_incref(json_object_get(reply, "bans"));
    json_t *own = json_object_get(bans, invocation->guest);

    json_decref(reply);
    if (own) {
        json_object_set(bans, invocation->node, own);
        json_object_del(bans, invocation->guest);
    }
    return bans;
}

/* `node` is a host, so the fencing of its guest does not count. */
static enum ovnha_result remote_get_node(const struct ovnha_provider *p, const char *node,
                                         struct ovnha_node_status *status,
                                         struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call(p, "node-is-off", json_pack("{s:s}", "node", node), &reply, err);

    return conclude(result, reply, ovnha_node_status_from_json(reply, status), err);
}

static json_t *remote_get_fencings(const struct ovnha_provider *p, struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call_within(p, "get-fencings", NULL, OVNHA_FENCER_MAX_MS + CALL_MS, &reply, err);
    json_t *fencings = json_object_get(reply, "fencings");

    fencings = json_is_object(fencings) ? json_incref(fencings) : NULL;
    return conclude(result, reply, fencings != NULL, err) == OVNHA_OK ? fencings : NULL;
}

static enum ovnha_result remote_get_ended(const struct ovnha_provider *p,
                                          const char *node,
                                          char generation[OVNHA_UUID_SIZE],
                                          struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call(p, "get-ended", json_pack("{s:s}", "node", node), &reply, err);
    const char *text = json_string_value(json_object_get(reply, "generation"));

    ovnha_text_copy(generation, OVNHA_UUID_SIZE, text ? text : "");
    return conclude(result, reply, text != NULL, err);
}

static uint64_t remote_saved_version(const struct ovnha_provider *p)
{
    json_t *reply;

    (void)call(p, "saved-version", NULL, &reply, NULL);

    const char *text = json_string_value(json_object_get(reply, "saved-version"));
    const uint64_t version = text ? strtoull(text, NULL, 10) : 0;

    json_decref(reply);
    return version;
}

static bool remote_saved_is_unmanaged(const struct ovnha_provider *p, const char *node)
{
    const char *guest = guest_on(p, node);
    bool unmanaged = false;

    (void)ask_about(p, "saved-is-unmanaged", node, "unmanaged", &unmanaged, NULL);
    if (!unmanaged && guest) {
        (void)ask_about(p, "saved-is-unmanaged", guest, "unmanaged", &unmanaged, NULL);
    }
    return unmanaged;
}

static enum ovnha_result remote_get_placement(const struct ovnha_provider *p, bool live,
                                              struct ovnha_placement *placement,
                                              struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result =
        call(p, "get-placement", json_pack("{s:b}", "live", live), &reply, err);

    return conclude(result, reply, ovnha_placement_from_json(reply, placement), err);
}

static enum ovnha_result remote_forecast_move(const struct ovnha_provider *p,
                                              const char *target,
                                              struct ovnha_forecast *forecast,
                                              struct ovnha_err *err)
{
    json_t *reply;
    const char *promoted = "", *stranded = "";
    const enum ovnha_result result =
        call_within(p, "forecast-move", json_pack("{s:s}", "node", target),
                    OVNHA_FORECAST_MAX_MS + 1000, &reply, err);
    const bool valid = json_unpack(reply, "{s:s,s:s}", "promoted", &promoted, "stranded",
                                   &stranded) == 0;

    ovnha_text_copy(forecast->promoted, sizeof forecast->promoted, promoted);
    ovnha_text_copy(forecast->stranded, sizeof forecast->stranded, stranded);
    return conclude(result, reply, valid, err);
}

const struct ovnha_provider_class ovnha_proxy_provider = {
    .open = remote_open,
    .close = remote_close,

    .group_join = ovnha_remote_group_join,
    .group_leave = ovnha_remote_group_leave,
    .group_dispatch = ovnha_remote_group_dispatch,
    .group_send = ovnha_remote_group_send,
    .group_try_send = ovnha_remote_group_try_send,
    .group_set_will = ovnha_remote_group_set_will,

    .quorum_track = ovnha_remote_quorum_track,
    .quorum_dispatch = ovnha_remote_quorum_dispatch,
    .check_outage = remote_check_outage,
    .ring_track = remote_ring_track,
    .ring_untrack = remote_ring_untrack,
    .ring_dispatch = remote_ring_dispatch,
    .ring_lacks_quorum = remote_ring_lacks_quorum,
    .read_nodes = ovnha_nodes_read,
    .look_up_nodes = remote_look_up_nodes,
    .refresh_nodes = remote_refresh_nodes,

    .read_record = remote_read_record,
    .swap_record = remote_swap_record,
    .take_snapshot = remote_take_snapshot,
    .get_property = remote_get_property,
    .is_managed = remote_is_managed,
    .get_bans = remote_get_bans,
    .get_node = remote_get_node,
    .get_ended = remote_get_ended,
    .get_fencings = remote_get_fencings,
    .saved_version = remote_saved_version,
    .saved_is_unmanaged = remote_saved_is_unmanaged,
    .get_placement = remote_get_placement,
    .forecast_move = remote_forecast_move,

    .set_attribute = ovnha_publish_attribute,
    .set_score = ovnha_publish_score,
    .restore_attributes = ovnha_publish_again,
};
