/* SPDX-License-Identifier: Apache-2.0 */
/* The addresses in a heartbeat, from which its node may connect as a replica. */
#include "private.h"

#include "agent/host/listeners/node_sources.h"
#include "agent/resident/membership.h"

/* Also the time in which a new daemon hears the others. */
#define REFRESH_MS 3000

static bool is_present(const struct resident *r, uint32_t id)
{
    for (size_t p = 0; p < r->peers->n_peers; p++) {
        if (r->peers->peer[p].nodeid == id && r->peers->peer[p].state.present) {
            return true;
        }
    }
    return false;
}

/* A node with 1.4.0 opens the ports to every host, but only while it runs. */
static void forget_absent_nodes(const struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);
    json_auto_t *none = json_array();

    if (ovnha_node_sources_have_older(r->context) != OVNHA_YES) {
        return;
    }
    for (size_t i = 0; i < nodes->n; i++) {
        if (!is_present(r, nodes->node[i].id)) {
            ovnha_node_sources_note(r->context, nodes->node[i].id, none);
        }
    }
}

json_t *ovnha_peers_own_sources(struct resident *r)
{
    struct resident_sources *sources = &r->peers->sources;
    const bool is_first = !sources->own;

    if (!is_first && !ovnha_deadline_passed(sources->due, ovnha_now())) {
        return sources->own;
    }
    sources->due = ovnha_deadline_after(ovnha_now(), REFRESH_MS);
    json_decref(sources->own);
    sources->own = ovnha_node_sources_find_own(r->context);
    if (is_first) {
        ovnha_node_sources_refresh(r->context);
    } else {
        ovnha_node_sources_note(r->context, 0, sources->own);
        forget_absent_nodes(r);
    }
    /* The next heartbeats repair a file that was lost. */
    json_object_clear(sources->noted);
    return sources->own;
}

void ovnha_peers_take_sources(struct resident *r, const struct resident_peer *peer,
                              const json_t *beat)
{
    struct resident_sources *sources = &r->peers->sources;
    json_t *addresses = json_object_get(beat, "addresses");
    json_t *value = addresses ? addresses : json_null();

    if (!json_object_get(beat, "listeners")) {
        return; /* a cluster proxy has sent it for a daemon that is gone */
    }
    if (json_equal(json_object_get(sources->noted, peer->state.node), value)) {
        return;
    }
    ovnha_node_sources_note(r->context, peer->nodeid, addresses);
    if (!sources->noted) {
        sources->noted = json_object();
    }
    json_object_set(sources->noted, peer->state.node, value);
}
