/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the events of a site with a witness to protocol/witness. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "libovnha/base/json_member.h"

/* Each search walks all TCP connections of the host. */
#define SEARCH_EVERY_MS 450

/* From a new membership to the promotion. */
#define FAILOVER_MS 2000

static bool is_northbound_synchronous(const struct ovnha_params *params)
{
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (strcmp(params->settings.db[i].database->name, "nb") == 0) {
            return ovnha_params_is_synchronous(params, i);
        }
    }
    return false;
}

struct ovnha_quorum_site ovnha_membership_site(const struct resident *r)
{
    return (struct ovnha_quorum_site){
        .n_nodes = r->membership->configured.n,
        .quorum = r->membership->configured.quorum,
        .is_bundled = r->context->invocation->proxied,
        .requires_quorum = r->membership->requires_quorum,
        .is_synchronous = is_northbound_synchronous(&r->context->params),
        .no_quorum_policy = r->membership->no_quorum_policy};
}

enum ovnha_quorum_obstacle ovnha_membership_quorum_obstacle(const struct resident *r)
{
    const struct ovnha_quorum_site site = ovnha_membership_site(r);

    return ovnha_quorum_obstacle(&site);
}

static bool has_witness(const struct resident *r)
{
    const struct ovnha_quorum_site site = ovnha_membership_site(r);

    return ovnha_quorum_has_witness(&site);
}

/* Other sites rely on Corosync's reports and on their fencing. */
static bool can_be_outvoted(const struct resident *r)
{
    if (!has_witness(r)) {
        return false;
    }
    if (!r->membership->has_settings) {
        return true; /* the kind of site is still unknown */
    }
    return ovnha_membership_quorum_obstacle(r) == OVNHA_FOLLOWS_QUORUM ||
           r->membership->witness.state.peer_follows;
}

static uint16_t witness_port(const struct resident *r)
{
    const uint16_t port = r->membership->configured.quorum.port;

    return port ? port : OVNHA_WITNESS_PORT;
}

static uint64_t find_session(const struct resident *r)
{
    return r->cluster->ops->witness_session(r->cluster, witness_port(r));
}

/*
 * Events.
 */

/* The decision must not rest on old settings: a quorum device may have been added. */
void ovnha_membership_take_settings(struct resident *r, bool requires_quorum,
                                    const char *no_quorum_policy)
{
    if (requires_quorum && !r->membership->requires_quorum) {
        ovnha_resident_look_up_nodes(r);
    }
    r->membership->has_settings = true;
    r->membership->requires_quorum = requires_quorum;
    ovnha_text_copy(r->membership->no_quorum_policy,
                    sizeof r->membership->no_quorum_policy, no_quorum_policy);
}

/* A session ends, too, when the quorum device is removed from the configuration. */
void ovnha_membership_watch_witness(struct resident *r)
{
    struct resident_witness *witness = &r->membership->witness;

    if (!can_be_outvoted(r)) {
        witness->session = witness->state.shared = 0;
        return;
    }
    if (!ovnha_deadline_passed(witness->search_at, ovnha_now())) {
        return;
    }
    witness->search_at = ovnha_deadline_after(ovnha_now(), SEARCH_EVERY_MS);
    const uint64_t found = find_session(r);

    if (found == witness->session) {
        return;
    }
    if (witness->session) {
        qb_log(LOG_NOTICE, "the connection to the quorum device's witness has ended");
        ovnha_resident_look_up_nodes(r);
    }
    witness->session = 0;
    if (!found || ovnha_membership_is_alone(r)) {
        return;
    }
    if (r->cluster->ops->witness_has_voted(r->cluster)) {
        witness->session = found;
    }
}

void ovnha_membership_hear_witness(struct resident *r, const json_t *beat, bool is_own)
{
    struct ovnha_witness_state *state = &r->membership->witness.state;
    const json_t *member = json_object_get(beat, "witness");
    const uint64_t before = state->shared;

    if (is_own) {
        const json_t *session = json_object_get(member, "session");

        ovnha_witness_own_beat(state, (uint64_t)json_integer_value(session));
        return;
    }
    /* A heartbeat that was queued during a pause can be read after the peer has left. */
    r->membership->has_peer_reported = !ovnha_membership_is_alone(r);
    ovnha_witness_peer_beat(state, json_is_true(json_object_get(member, "follows")));
    if (state->shared != before) {
        qb_log(LOG_INFO, "the connection to the quorum device's witness is confirmed");
        ovnha_resident_wake(r);
    }
}

/* A host on which the session cannot be seen relies on Corosync's reports alone, and its
 * peer waits for fencing.  A node that no other could succeed has nothing to doubt. */
bool ovnha_membership_take_report(struct resident *r, bool quorate)
{
    struct resident_witness *witness = &r->membership->witness;
    const bool is_alone = ovnha_membership_is_alone(r);
    const bool is_decisive = is_alone && can_be_outvoted(r);
    const struct ovnha_witness_report report = {.ring = r->membership->ring,
                                                .is_alone = is_alone,
                                                .is_quorate = quorate,
                                                .session =
                                                    is_decisive ? find_session(r) : 0};
    const bool was_seen = report.session || witness->session || witness->state.shared;

    if (!ovnha_witness_is_interrupted(&witness->state, &report)) {
        return false;
    }
    if (!is_decisive || !was_seen) {
        return false;
    }
    return !ovnha_repl_has_only(ovnha_sync_record(r), ovnha_instance_node(r));
}

/*
 * The result.
 */

uint64_t ovnha_membership_witness_session(const struct resident *r)
{
    return r->membership->witness.session;
}

bool ovnha_membership_shares_witness(const struct resident *r)
{
    const struct resident_witness *witness = &r->membership->witness;

    return witness->session && witness->session == witness->state.shared;
}

bool ovnha_membership_withholds_quorum(const struct resident *r)
{
    return r->membership->is_interrupted && r->membership->is_reported_quorate;
}

bool ovnha_membership_expects_failover(const struct resident *r)
{
    if (!can_be_outvoted(r) || !ovnha_membership_is_alone(r)) {
        return false;
    }
    return !ovnha_deadline_passed(r->membership->changed_at + FAILOVER_MS, ovnha_now());
}

const struct ovnha_witness_state *ovnha_membership_witness(const struct resident *r)
{
    return &r->membership->witness.state;
}

/*
 * The next daemon, and ovnha-heuristic.
 */

const struct ovnha_cluster_node *ovnha_membership_other_node(const struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = &r->membership->configured;

    if (nodes->n != 2) {
        return nullptr;
    }
    return &nodes->node[strcmp(nodes->node[0].name, ovnha_instance_node(r)) == 0 ? 1 : 0];
}

static bool wins_ties(const struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = &r->membership->configured;
    const struct ovnha_cluster_node *peer = ovnha_membership_other_node(r);

    if (!peer) {
        return false;
    }
    const struct ovnha_cluster_node *self = &nodes->node[peer == nodes->node ? 1 : 0];

    return ovnha_quorum_wins_ties(&nodes->quorum, self->id, peer->id);
}

static json_t *list_peer_addresses(const struct resident *r)
{
    const struct ovnha_cluster_node *peer = ovnha_membership_other_node(r);
    json_t *addresses = json_array();

    for (size_t i = 0; peer && i < peer->n_links; i++) {
        json_array_append_new(addresses, json_string(peer->link[i].addr));
    }
    return addresses;
}

/* A node that has a standing while it is alone has kept the vote.  An asynchronous
 * replica would lose writes, and an unmanaged one would not be promoted. */
static bool has_no_successor(const struct resident *r, bool is_unmanaged)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (ovnha_membership_is_alone(r)) {
        return true;
    }
    if (strcmp(record->active, ovnha_instance_node(r)) != 0) {
        return false;
    }
    if (record->in_sync.n == 1) {
        return true;
    }
    return !is_northbound_synchronous(&r->context->params) || is_unmanaged;
}

json_t *ovnha_membership_witness_to_json(const struct resident *r, bool is_unmanaged)
{
    const struct ovnha_witness_state *state = ovnha_membership_witness(r);

    return ovnha_json_object((const struct ovnha_json_member[]){
        {"ring", json_integer((json_int_t)state->ring)},
        {"shared", json_integer((json_int_t)state->shared)},
        {"peer-follows", json_boolean(state->peer_follows)},
        {"port", json_integer(witness_port(r))},
        {"virtual-ip", json_string(r->context->params.settings.master_ip)},
        {"peer", list_peer_addresses(r)},
        {"wins-ties", json_boolean(wins_ties(r))},
        {"no-successor", json_boolean(has_no_successor(r, is_unmanaged))},
        {NULL, NULL}});
}

void ovnha_membership_recall_witness(struct resident *r, const json_t *json,
                                     uint64_t ring)
{
    const json_t *own_ring = json_object_get(json, "ring");

    r->membership->witness.state = (struct ovnha_witness_state){
        .ring = own_ring ? (uint64_t)json_integer_value(own_ring) : ring,
        .shared = (uint64_t)json_integer_value(json_object_get(json, "shared")),
        .peer_follows = json_is_true(json_object_get(json, "peer-follows"))};
}
