/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a node that has left from rejoining during the vote, and until it is fenced.
 *
 * Pacemaker cannot withdraw that fencing, so the node gains nothing by joining.  It would
 * abort the transition that promotes this node, and the next one waits for the fencing.
 * With a bad cable it would also leave again, and each new ring puts the vote at risk. */
#include "private.h"

#include <netinet/in.h>

#include <linux/netfilter.h>
#include <qb/qblog.h>

#include "agent/host/listeners/drop_table.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"

/* After that time, the fencing has probably failed. */
#define HOLD_OFF_MS 60000

static struct ovnha_drop_table table_of(const struct resident *r)
{
    return (struct ovnha_drop_table){ovnha_instance_settings(r)->resource, NFPROTO_INET,
                                     NF_INET_LOCAL_IN};
}

static bool is_peer_off(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (!ovnha_evidence_is_final(ovnha_peers_at(r, p)->state.evidence)) {
            return false;
        }
    }
    return true;
}

/* If the rings merged before the vote, neither node would be the winner. */
static bool awaits_vote(const struct resident *r)
{
    return ovnha_membership_shares_witness(r) &&
           r->cluster->ops->witness_is_awaited(r->cluster);
}

static bool must_hold_off(const struct resident *r)
{
    if (ovnha_membership_quorum_obstacle(r) != OVNHA_FOLLOWS_QUORUM) {
        return false;
    }
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        return false;
    }
    if (is_peer_off(r)) {
        return false;
    }
    if (!awaits_vote(r) && !ovnha_witness_outvotes_peer(ovnha_membership_witness(r))) {
        return false;
    }
    return !ovnha_view_is_unmanaged(r) && !ovnha_view_lacks_fencing(r);
}

/* Corosync uses UDP, with a port for each link. */
static size_t list_rules(const struct resident *r,
                         struct ovnha_drop_rule rules[OVNHA_LINKS_MAX])
{
    const struct ovnha_cluster_node *peer = ovnha_membership_other_node(r);
    size_t n = 0;

    for (size_t i = 0; i < peer->n_links; i++) {
        if (peer->link[i].addr[0]) {
            rules[n++] = (struct ovnha_drop_rule){peer->link[i].addr, IPPROTO_UDP};
        }
    }
    return n;
}

void ovnha_roles_admit_peer(struct resident *r)
{
    struct resident_hold_off *self = &r->roles->hold_off;
    const struct ovnha_drop_table table = table_of(r);

    if (self->has_filter) {
        ovnha_drop_table_delete(&table, self->filter);
        qb_log(LOG_INFO, "the other node may rejoin");
    }
    self->has_filter = false;
}

void ovnha_roles_hold_off_peer(struct resident *r)
{
    struct resident_hold_off *self = &r->roles->hold_off;
    const struct ovnha_drop_table table = table_of(r);
    struct ovnha_drop_rule rules[OVNHA_LINKS_MAX];
    struct ovnha_err err;

    if (!must_hold_off(r)) {
        ovnha_roles_admit_peer(r);
        self->until = 0;
        return;
    }
    if (self->until) {
        if (ovnha_deadline_passed(self->until, ovnha_now())) {
            ovnha_roles_admit_peer(r);
        }
        return;
    }
    self->until = ovnha_deadline_after(ovnha_now(), HOLD_OFF_MS);
    self->has_filter = ovnha_drop_table_create(&table, rules, list_rules(r, rules),
                                               &self->filter, &err) == OVNHA_OK;
    if (self->has_filter) {
        qb_log(LOG_INFO, "keeping the other node from rejoining");
    } else {
        qb_log(LOG_WARNING, "a return of the other node can delay the failover: %s",
               err.text);
    }
}
