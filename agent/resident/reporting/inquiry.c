/* SPDX-License-Identifier: Apache-2.0 */
/* A person asks one helper how all nodes are (`ovnha status`).
 *
 * The question goes over the group, and each helper answers with what it knows of its own
 * node (answer.c).  Question and answers travel beside a heartbeat, so they can be
 * dropped.  No answer is awaited for longer than a second. */

#include "private.h"

#include <stdlib.h>

#include <qb/qblog.h>

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"

/* Of the answers; what is added to them later changes nothing. */
#define FORMAT 1

#define ANSWERS_MS 1000

/* However often it is asked, a node looks at itself this often. */
#define GIVEN_MS 200

static json_t *own_answer(struct resident *r)
{
    const ovnha_msec now = ovnha_now();

    if (!r->reporting->inquiry.given ||
        ovnha_deadline_passed(r->reporting->inquiry.given_at + GIVEN_MS, now)) {
        json_decref(r->reporting->inquiry.given);
        r->reporting->inquiry.given = ovnha_resident_answer_to_json(r);
        r->reporting->inquiry.given_at = now;
    }
    return json_incref(r->reporting->inquiry.given);
}

/*
 * As the one who asks.
 */

void ovnha_resident_forget_inquiry(struct resident *r)
{
    qb_loop_timer_del(r->loop, r->reporting->inquiry.timer);
    json_decref(r->reporting->inquiry.answers);
    json_decref(r->reporting->inquiry.judged);
    json_decref(r->reporting->inquiry.given);
    r->reporting->inquiry.answers = r->reporting->inquiry.judged =
        r->reporting->inquiry.given = NULL;
    r->reporting->inquiry.n_requests = 0;
}

static bool is_awaited(const struct resident *r, const struct resident_peer *peer)
{
    return peer->state.present &&
           !json_object_get(r->reporting->inquiry.answers, peer->state.node);
}

/* A node that has not answered has a null. */
static void add_silent(struct resident *r)
{
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        if (is_awaited(r, ovnha_peers_at(r, i))) {
            json_object_set_new(r->reporting->inquiry.answers,
                                ovnha_peers_at(r, i)->state.node, json_null());
        }
    }
}

/* The question waits while Corosync detects a lost host, so nodes often leave between the
 * question and the report.  Returns the names of those that are not Corosync members. */
static json_t *note_departures(struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);
    json_t *heard = json_object_get(r->reporting->inquiry.judged, "nodes");
    json_t *unreachable = json_array();

    for (size_t i = 0; i < nodes->n; i++) {
        const char *name = nodes->node[i].name;

        if (ovnha_resident_is_there(r, name)) {
            continue;
        }
        json_object_set_new(heard, name, json_false());
        json_object_del(r->reporting->inquiry.answers, name);
        if (ovnha_membership_quorate(r) != OVNHA_UNKNOWN &&
            !ovnha_resident_is_cluster_member(r, nodes->node[i].id)) {
            json_array_append_new(unreachable, json_string(name));
        }
    }
    return unreachable;
}

/* {NODE: VERSION}.  The version is "" if only the previous daemon has heard the node. */
static json_t *list_unsupported(const struct resident *r)
{
    json_t *nodes = json_object();

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);

        if (peer->state.evidence == OVNHA_EVIDENCE_UNSUPPORTED) {
            json_object_set_new(nodes, peer->state.node, json_string(peer->version));
        }
    }
    return nodes;
}

static char *take_report(struct resident *r)
{
    json_t *unreachable = note_departures(r), *report;
    char *text;

    add_silent(r);
    report = json_pack(
        "{s:i,s:s,s:s,s:s,s:o,s:o}", "format", FORMAT, "version", PACKAGE_VERSION,
        "resource", ovnha_instance_settings(r)->resource, "node", ovnha_instance_node(r),
        "judged", r->reporting->inquiry.judged, "nodes", r->reporting->inquiry.answers);
    json_object_set_new(report, "unreachable", unreachable);
    json_object_set_new(report, "unsupported", list_unsupported(r));
    r->reporting->inquiry.judged = r->reporting->inquiry.answers = NULL;
    text = json_dumps(report, JSON_COMPACT);
    json_decref(report);
    return text;
}

static void reply_to_all(struct resident *r)
{
    char *text = take_report(r);

    for (size_t i = 0; i < r->reporting->inquiry.n_requests; i++) {
        if (text) {
            ovnha_request_reply(r->reporting->inquiry.request[i], text);
        } else {
            ovnha_request_refuse(r->reporting->inquiry.request[i], "out of memory");
        }
    }
    free(text);
    r->reporting->inquiry.n_requests = 0;
}

static void time_is_up(void *aux)
{
    struct resident *r = aux;

    if (r->reporting->inquiry.answers) {
        reply_to_all(r);
    }
}

static void reply_if_complete(struct resident *r)
{
    for (size_t i = 0; i < ovnha_peers_count(r) && r->reporting->inquiry.answers; i++) {
        if (is_awaited(r, ovnha_peers_at(r, i))) {
            return;
        }
    }
    if (r->reporting->inquiry.answers) {
        qb_loop_timer_del(r->loop, r->reporting->inquiry.timer);
        reply_to_all(r);
    }
}

static void ask_all(struct resident *r)
{
    const json_int_t now = (json_int_t)ovnha_now();

    /* Above what a helper before this one has asked under. */
    r->reporting->inquiry.number =
        now > r->reporting->inquiry.number ? now : r->reporting->inquiry.number + 1;
    r->reporting->inquiry.answers =
        json_pack("{s:o}", ovnha_instance_node(r), own_answer(r));
    ovnha_resident_beat_with(r, "ask",
                             json_pack("{s:i,s:I}", "format", FORMAT, "number",
                                       (json_int_t)r->reporting->inquiry.number));
    qb_loop_timer_add(r->loop, QB_LOOP_MED, (uint64_t)ANSWERS_MS * QB_TIME_NS_IN_MSEC, r,
                      time_is_up, &r->reporting->inquiry.timer);
}

void ovnha_resident_inquire(struct resident *r, struct ovnha_request *request,
                            json_t *judged)
{
    if (r->reporting->inquiry.n_requests == RESIDENT_INQUIRERS_MAX) {
        ovnha_request_refuse(request, "too many concurrent status requests: try again");
        json_decref(judged);
        return;
    }
    r->reporting->inquiry.request[r->reporting->inquiry.n_requests++] = request;
    json_decref(r->reporting->inquiry.judged);
    r->reporting->inquiry.judged = judged;
    if (!r->reporting->inquiry.answers) {
        ask_all(r);
    }
    reply_if_complete(r);
}

static void take_answer(struct resident *r, uint32_t nodeid, json_t *answer)
{
    json_t *node;
    json_int_t to, number;

    if (json_unpack(answer, "{s:I,s:I,s:o}", "to", &to, "number", &number, "node",
                    &node) != 0) {
        qb_log(LOG_DEBUG, "ignoring an invalid status reply from node %u", nodeid);
        return;
    }
    if (to != ovnha_peers_group(r)->self || number != r->reporting->inquiry.number ||
        !r->reporting->inquiry.answers) {
        return; /* not to us, or too late */
    }
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        if (ovnha_peers_at(r, i)->nodeid == nodeid &&
            ovnha_peers_at(r, i)->state.present) {
            json_object_set(r->reporting->inquiry.answers,
                            ovnha_peers_at(r, i)->state.node, node);
        }
    }
    reply_if_complete(r);
}

/*
 * As the one who is asked.
 */

static void give_answer(struct resident *r, uint32_t nodeid, json_t *ask)
{
    json_int_t number;

    if (json_unpack(ask, "{s:I}", "number", &number) == 0) {
        ovnha_resident_beat_with(r, "answer",
                                 json_pack("{s:I,s:I,s:o}", "to", (json_int_t)nodeid,
                                           "number", number, "node", own_answer(r)));
    }
}

bool ovnha_resident_hear_inquiry(struct resident *r, uint32_t nodeid, json_t *message)
{
    json_t *ask = json_object_get(message, "ask");
    json_t *answer = json_object_get(message, "answer");
    const bool is_own = nodeid == ovnha_peers_group(r)->self;

    if (ask && !is_own) {
        give_answer(r, nodeid, ask);
    } else if (answer && !is_own) {
        take_answer(r, nodeid, answer);
    }
    return ask || answer || ovnha_verify_hear(r, message) ||
           ovnha_role_history_hear(r, message);
}
