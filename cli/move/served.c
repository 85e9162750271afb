/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a move has ended with served clients. */
#include "served.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/json_member.h"
#include "libovnha/rules/client_path.h"

/* Longer than a replica needs to report an attempt, and a forecast to be repeated. */
#define STALLED_MS 10000

/* A node has the last of the states of its databases. */
enum state { ABSENT, SERVED, UNDECIDED, FAILING, NOT_SERVED };

struct service {
    const char *node; /* the active one, or "" */
    enum state state;
    const json_t *worst; /* the member "service" of a database in that state */
};

static const json_t *find_answer(const json_t *status, const char *node)
{
    return json_object_get(json_object_get(status, "nodes"), node);
}

static enum state read_state(const json_t *service)
{
    const char *state = ovnha_json_string(service, "state");

    if (!state) {
        return ABSENT;
    }
    if (strcmp(state, "not-served") == 0) {
        return NOT_SERVED;
    }
    if (json_is_true(json_object_get(service, "failing"))) {
        return FAILING;
    }
    return strcmp(state, "served") == 0 ? SERVED : UNDECIDED;
}

/* Only the active node reports a service. */
static struct service read_service(const json_t *status)
{
    json_t *nodes = json_object_get(status, "nodes");
    struct service found = {.node = "", .state = ABSENT};

    for (void *i = json_object_iter(nodes); i; i = json_object_iter_next(nodes, i)) {
        const json_t *databases = json_object_get(json_object_iter_value(i), "databases");

        for (size_t d = 0; d < json_array_size(databases); d++) {
            const json_t *one = json_object_get(json_array_get(databases, d), "service");

            if (read_state(one) > found.state) {
                found = (struct service){json_object_iter_key(i), read_state(one), one};
            }
        }
    }
    return found;
}

static bool doubts_path(const json_t *answer)
{
    return ovnha_client_path_parse(ovnha_json_string(answer, "client-path")) !=
           OVNHA_PATH_PRESUMED;
}

bool ovnha_served_is_expected(const json_t *status, const char *target)
{
    const enum state state = read_service(status).state;

    if (doubts_path(find_answer(status, target))) {
        return true;
    }
    return state != ABSENT && state != NOT_SERVED;
}

/* Returns `meanwhile` at first, and `in_the_end` if the calls go on. */
static enum ovnha_served stall(struct ovnha_served_watch *watch, ovnha_msec now,
                               enum ovnha_served meanwhile, enum ovnha_served in_the_end)
{
    if (!watch->stalled_since) {
        watch->stalled_since = now;
    }
    return now - watch->stalled_since < STALLED_MS ? meanwhile : in_the_end;
}

static enum ovnha_served go_on(struct ovnha_served_watch *watch)
{
    watch->stalled_since = 0;
    return OVNHA_SERVED_FAILING;
}

static enum ovnha_served await_verdict(struct ovnha_served_watch *watch, ovnha_msec now)
{
    if (watch->doubts_path) {
        return go_on(watch);
    }
    return watch->cause[0]
               ? stall(watch, now, OVNHA_SERVED_FAILING, OVNHA_SERVED_NO)
               : stall(watch, now, OVNHA_SERVED_PENDING, OVNHA_SERVED_UNKNOWN);
}

/* The first error is kept, because later ones follow from the removal of the address. */
static enum ovnha_served observe_failure(struct ovnha_served_watch *watch,
                                         const json_t *answer, const json_t *service,
                                         ovnha_msec now)
{
    const bool awaits_network = json_is_true(json_object_get(service, "awaits-network"));

    if (!watch->cause[0]) {
        snprintf(watch->cause, sizeof watch->cause, "%s: %s",
                 ovnha_json_string_or_empty(service, "address"),
                 ovnha_json_string_or_empty(service, "error"));
    }
    ovnha_text_copy(watch->stays, sizeof watch->stays,
                    ovnha_json_string_or_empty(answer, "stays"));
    if (awaits_network) {
        return go_on(watch);
    }
    return watch->stays[0] ? stall(watch, now, OVNHA_SERVED_FAILING, OVNHA_SERVED_NO)
                           : go_on(watch);
}

/* The target may have given way or crashed before the command began to watch. */
static enum ovnha_served observe_other(struct ovnha_served_watch *watch,
                                       const json_t *answer, enum state state,
                                       ovnha_msec now)
{
    const json_t *trial = json_object_get(answer, "gave-way");
    const bool has_given_way = json_is_false(json_object_get(trial, "expired"));

    if (has_given_way && !watch->cause[0]) {
        ovnha_text_copy(watch->cause, sizeof watch->cause,
                        ovnha_json_string_or_empty(trial, "cause"));
    }
    return state == SERVED
               ? OVNHA_SERVED_RETURNED
               : stall(watch, now, OVNHA_SERVED_FAILING, OVNHA_SERVED_RETURNED);
}

/* An answer without databases is an error, and refutes nothing. */
static void note_path(struct ovnha_served_watch *watch, const json_t *answer)
{
    if (doubts_path(answer)) {
        watch->doubts_path = true;
    } else if (json_object_get(answer, "databases")) {
        watch->doubts_path = false;
        watch->needs_verdict = false;
    }
}

enum ovnha_served ovnha_served_observe(struct ovnha_served_watch *watch,
                                       const json_t *status, ovnha_msec now)
{
    const struct service service = read_service(status);
    const json_t *answer = find_answer(status, watch->target);

    ovnha_text_copy(watch->active, sizeof watch->active, service.node);
    note_path(watch, answer);
    if (service.state == ABSENT) {
        return watch->cause[0] ? go_on(watch) : await_verdict(watch, now);
    }
    if (strcmp(service.node, watch->target) != 0) {
        return observe_other(watch, answer, service.state, now);
    }
    if (service.state == NOT_SERVED) {
        return observe_failure(watch, answer, service.worst, now);
    }
    if (service.state == FAILING) {
        return go_on(watch);
    }
    return service.state == SERVED ? OVNHA_SERVED_YES : await_verdict(watch, now);
}
