/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the membership module, and access to it. */
#include "private.h"

const struct ovnha_cluster_nodes *ovnha_membership_nodes(const struct resident *r)
{
    return &r->membership->configured;
}

const char *ovnha_membership_voter_id(const struct resident *r)
{
    return r->membership->id;
}

enum ovnha_tristate ovnha_membership_quorate(const struct resident *r)
{
    return r->membership->quorate;
}

bool ovnha_membership_lacks_corosync(const struct resident *r)
{
    return r->membership->without_corosync;
}

ovnha_msec ovnha_membership_changed_at(const struct resident *r)
{
    return r->membership->changed_at;
}

uint64_t ovnha_membership_ring(const struct resident *r)
{
    return r->membership->ring;
}

bool ovnha_membership_is_known(const struct resident *r)
{
    return r->membership->n_members > 0;
}

bool ovnha_membership_is_alone(const struct resident *r)
{
    return r->membership->n_members == 1;
}

bool ovnha_resident_is_cluster_member(const struct resident *r, uint32_t nodeid)
{
    for (size_t i = 0; i < r->membership->n_members; i++) {
        if (r->membership->member[i] == nodeid) {
            return true;
        }
    }
    return false;
}

void ovnha_membership_corosync_lost(struct resident *r)
{
    r->membership->without_corosync = true;
    r->membership->quorate = OVNHA_UNKNOWN;
}
