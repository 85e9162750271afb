/* SPDX-License-Identifier: Apache-2.0 */
/* Which nodes may have a copy. */
#include "private.h"

#include <string.h>

#include "agent/resident/membership.h"
#include "agent/resident/view.h"

/* A node may be removed from the cluster long after it was lost. */
#define NODES_MS 30000

static bool a_member_is_absent(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct ovnha_partner *partner = &r->peers->peer[i].state;

        if (!partner->present &&
            ovnha_voters_find_id(&ovnha_sync_record(r)->voters, partner->id)) {
            return true;
        }
    }
    return false;
}

void ovnha_resident_keep_members(struct resident *r)
{
    const ovnha_msec now = ovnha_now();

    if (ovnha_deadline_passed(r->peers->nodes_due, now)) {
        r->peers->nodes_due = ovnha_deadline_after(now, NODES_MS);
        if (a_member_is_absent(r)) {
            ovnha_resident_look_up_nodes(r);
        }
    }
}

/*
 * Who may have a copy.
 */

static const char *id_of(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return strcmp(node, ovnha_instance_node(r)) == 0 ? ovnha_membership_voter_id(r)
           : peer                                    ? peer->state.id
                                                     : "";
}

static size_t count_reports(const struct resident *r, const struct ovnha_voters *nodes)
{
    size_t n = 0;

    for (size_t i = 0; i < nodes->n; i++) {
        n += ovnha_resident_is_there(r, nodes->voter[i].node);
    }
    return n;
}

/* Where fewer copies run than there are nodes, the others have none. */
static void leave_out_spare_nodes(const struct resident *r, struct ovnha_voters *nodes)
{
    for (size_t i = nodes->n; i-- > 0;) {
        const char *node = nodes->voter[i].node;

        if (!ovnha_resident_is_there(r, node) &&
            strcmp(ovnha_view_former_active(r), node) != 0) {
            ovnha_voters_remove(nodes, node);
        }
    }
}

void ovnha_resident_all_nodes(const struct resident *r, struct ovnha_voters *nodes)
{
    nodes->n = 0;
    for (size_t i = 0; i < ovnha_membership_nodes(r)->n; i++) {
        const char *node = ovnha_membership_nodes(r)->node[i].name;

        if (node[0]) {
            ovnha_voters_put(nodes, node, id_of(r, node));
        }
    }
}

void ovnha_resident_candidates(const struct resident *r, struct ovnha_voters *nodes)
{
    const struct ovnha_placement *placement = &r->peers->placement.possible;

    ovnha_resident_all_nodes(r, nodes);
    for (size_t i = 0; i < placement->n_never && placement->known; i++) {
        ovnha_voters_remove(nodes, placement->never[i]);
    }
    if (placement->known && placement->copies > 0 && placement->copies < nodes->n &&
        count_reports(r, nodes) >= placement->copies) {
        leave_out_spare_nodes(r, nodes);
    }
}
