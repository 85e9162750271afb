/* SPDX-License-Identifier: Apache-2.0 */
/* Which nodes may have a copy, and which members are off. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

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

/*
 * Who is off.
 */

/* A member that this helper has never heard is one to ask for, too. */
static void know_members(struct resident *r, const struct ovnha_voters *members)
{
    for (size_t i = 0; i < members->n; i++) {
        const struct ovnha_voter *member = &members->voter[i];

        if (!ovnha_voter_is(member, ovnha_instance_node(r),
                            ovnha_membership_voter_id(r)) &&
            !ovnha_resident_peer(r, member->node)) {
            struct resident_peer *peer = ovnha_resident_add_peer(r, member->node);

            if (peer) {
                ovnha_text_copy(peer->state.id, sizeof peer->state.id, member->id);
            }
        }
    }
}

static bool somebody_is_present(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].state.present) {
            return true;
        }
    }
    return false;
}

/* While somebody who is absent could make a difference: whoever is present may want to
 * become a member, and that has to count by those that are. */
static bool depends_on_absent(const struct resident *r,
                              const struct ovnha_voters *members)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (record->before.n == 0 && 2 * count_reports(r, members) > members->n) {
        return false;
    }
    return ovnha_roles_promotion_pending(r) ||
           ((record->in_sync.n > 1 || record->leaving.n > 0 || record->before.n > 0 ||
             somebody_is_present(r)) &&
            ovnha_resident_may_acknowledge(r));
}

/* The servers of a node can outlive its daemon, so Pacemaker must confirm that it is off.
 * An earlier view may be about an earlier absence. */
static void look_for(struct resident *r, struct ovnha_partner *partner)
{
    if (partner->leaves) {
        partner->off = partner->went = true;
    } else if (ovnha_view_await_since(r, ovnha_membership_changed_at(r)) == OVNHA_YES) {
        partner->off = ovnha_view_node(r, partner->node).state.is_off;
        partner->went = ovnha_view_node(r, partner->node).state.went;
    }
    if (!partner->off) {
        ovnha_view_refresh(r);
    }
}

/* One whose name is not known yet may be any. */
static bool all_are_named(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_membership_nodes(r)->n; i++) {
        if (!ovnha_membership_nodes(r)->node[i].name[0] ||
            strncmp(ovnha_membership_nodes(r)->node[i].name, "nodeid-",
                    strlen("nodeid-")) == 0) {
            return false;
        }
    }
    return ovnha_membership_nodes(r)->n > 0;
}

void ovnha_resident_look_for_absent(struct resident *r)
{
    struct ovnha_voters members = ovnha_sync_record(r)->voters;

    if (members.n == 0) {
        ovnha_resident_all_nodes(r, &members);
    }
    const bool depends = depends_on_absent(r, &members);

    know_members(r, &members);
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct ovnha_partner *partner = &r->peers->peer[i].state;

        partner->off = partner->went = false;
        partner->removed = !partner->present && all_are_named(r) &&
                           !ovnha_nodes_find(ovnha_membership_nodes(r), partner->node);
        if (depends && !partner->present) {
            look_for(r, partner);
        }
    }
}
