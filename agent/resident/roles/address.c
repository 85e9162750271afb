/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a node that may not serve from answering for the virtual IP.
 *
 * Pacemaker stops the address on such a node, but not while Corosync forms one ring after
 * another, while fencing is pending, or after its own death.  Only an address that is one
 * of its resources is touched.  Any other may be the node's own. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include "agent/host/listeners/address_mute.h"
#include "agent/host/listeners/announce.h"
#include "agent/host/listeners/client_wake.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"

/* These outlast the five with which IPaddr2 may just have started it on another node. */
#define N_ANNOUNCEMENTS   6
#define ANNOUNCE_EVERY_MS 1000

static const char *address_of(const struct resident *r)
{
    return ovnha_instance_settings(r)->master_ip;
}

static bool may_serve(const struct resident *r)
{
    const enum ovnha_serving service = ovnha_decision(r)->service;

    if (service == OVNHA_SERVING_STOPS || service == OVNHA_SERVING_PAUSES) {
        return false;
    }
    return ovnha_resident_may_write(r);
}

static bool is_served_elsewhere(const struct resident *r)
{
    const struct resident_peer *peer = ovnha_resident_serving_peer(r);

    return peer && peer->beat.has_address && ovnha_peer_was_heard_lately(peer);
}

/* Only what Pacemaker would do: other resources may use the address too. */
static bool must_stop_without_quorum(const struct resident *r)
{
    if (ovnha_view(r)->address != RESIDENT_ADDRESS_MANAGED) {
        return false;
    }
    return strcmp(ovnha_view(r)->no_quorum_policy, "freeze") != 0;
}

/* Why this node must not answer, or NULL. */
static const char *find_objection(const struct resident *r)
{
    if (ovnha_view(r)->address == RESIDENT_ADDRESS_EXTERNAL || may_serve(r)) {
        return nullptr;
    }
    if (is_served_elsewhere(r)) {
        return "another node serves there";
    }
    if (ovnha_resident_quorum(r) == OVNHA_NO && must_stop_without_quorum(r)) {
        return "quorum is lost";
    }
    return nullptr;
}

static void mute(struct resident *r, const char *objection)
{
    struct resident_address *self = &r->roles->address;
    struct ovnha_err err;

    self->n_announcements = 0;
    if (self->is_muted) {
        return;
    }
    self->is_muted = ovnha_address_mute(ovnha_instance_settings(r)->resource,
                                        address_of(r), &self->filter, &err) == OVNHA_OK;
    if (self->is_muted) {
        qb_log(LOG_WARNING, "no longer answering for the virtual IP %s: %s",
               address_of(r), objection);
    } else if (!self->is_contested) {
        qb_log(LOG_ERR, "still answering for the virtual IP %s, although %s: %s",
               address_of(r), objection, err.text);
    }
    self->is_contested = true;
}

void ovnha_roles_unmute_address(struct resident *r)
{
    struct resident_address *self = &r->roles->address;

    if (self->is_muted) {
        ovnha_address_unmute(ovnha_instance_settings(r)->resource, address_of(r),
                             self->filter);
        qb_log(LOG_NOTICE, "removed the filter for the virtual IP %s", address_of(r));
    }
    self->is_muted = self->is_contested = false;
}

/* The neighbors may have learned another node's address in the meantime, and Pacemaker
 * does not start an address again that it has never stopped.  A new daemon cannot know
 * whether the last one had muted it, and a node that has left may lack a daemon. */
static void reclaim(struct resident *r)
{
    struct resident_address *self = &r->roles->address;
    struct ovnha_err err;

    if (self->ring != ovnha_membership_ring(r)) {
        self->ring = ovnha_membership_ring(r);
        self->n_announcements = 0;
    }
    if (self->n_announcements == N_ANNOUNCEMENTS) {
        return;
    }
    if (!ovnha_deadline_passed(self->announce_at, ovnha_now())) {
        return;
    }
    self->n_announcements++;
    self->announce_at = ovnha_deadline_after(ovnha_now(), ANNOUNCE_EVERY_MS);
    if (ovnha_announce_address(address_of(r), &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

void ovnha_roles_keep_address(struct resident *r)
{
    const char *objection = find_objection(r);

    if (objection && ovnha_client_address_is_here(address_of(r))) {
        mute(r, objection);
        return;
    }
    ovnha_roles_unmute_address(r);
    if (ovnha_view(r)->address == RESIDENT_ADDRESS_EXTERNAL) {
        return;
    }
    if (ovnha_resident_may_acknowledge(r) && may_serve(r)) {
        reclaim(r);
    }
}

/* The filter ends with the daemon.  Pacemaker has ended with Corosync, so no monitor
 * misses the address.  A bundle's daemon may have lost only its proxy. */
void ovnha_roles_abandon_address(struct resident *r)
{
    if (r->context->invocation->proxied || ovnha_view_is_unmanaged(r)) {
        return;
    }
    if (ovnha_view(r)->address != RESIDENT_ADDRESS_MANAGED) {
        return;
    }
    if (ovnha_membership_nodes(r)->n > 1 && ovnha_client_address_is_here(address_of(r))) {
        ovnha_address_remove(address_of(r));
    }
}
