/* SPDX-License-Identifier: Apache-2.0 */
/* Answers questions from the last known values of the cluster view. */
#include "private.h"

#include <string.h>

#include "agent/resident/membership.h"

const struct resident_view *ovnha_view(const struct resident *r)
{
    return &r->viewer->view;
}

struct resident_view_node ovnha_view_node(const struct resident *r, const char *name)
{
    const struct resident_view *view = ovnha_view(r);

    for (size_t i = 0; i < view->n_nodes; i++) {
        if (strcmp(view->node[i].name, name) == 0) {
            return view->node[i];
        }
    }
    return (struct resident_view_node){.is_unmanaged = view->is_unmanaged};
}

bool ovnha_view_is_unmanaged(const struct resident *r)
{
    return ovnha_view(r)->maintenance.is_on;
}

bool ovnha_view_is_in_maintenance(const struct resident *r, const char *name)
{
    return ovnha_view_node(r, name).is_unmanaged && !ovnha_view(r)->is_unmanaged;
}

bool ovnha_view_has_rival(const struct resident *r)
{
    const struct ovnha_members *in_sync = &ovnha_sync_record(r)->in_sync;

    for (size_t i = 0; i < in_sync->n && ovnha_view(r)->node[0].is_unmanaged; i++) {
        if (!ovnha_view_node(r, in_sync->member[i].node).is_unmanaged) {
            return true;
        }
    }
    return false;
}

bool ovnha_view_lacks_fencing(const struct resident *r)
{
    const struct resident_view *view = ovnha_view(r);

    for (size_t i = 0; i < view->n_nodes; i++) {
        if (view->node[i].status.lacks_fencing) {
            return true;
        }
    }
    return false;
}

/* An instance in a bundle may have been promoted unguarded, and have kept serving since
 * the proxy appeared.  OVN's own agent runs only Northbound and Southbound. */
const char *ovnha_view_former_active(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);

    if (ovnha_sync_record(r)->generation.uuid[0]) {
        return "";
    }
    if (r->context->invocation->proxied && facts->memory.role == OVNHA_ROLE_ACTIVE &&
        ovnha_instance_condition(r) == OVNHA_COPY_ACTIVE) {
        return facts->self;
    }
    return ovnha_settings_have(&facts->settings, "nb") ||
                   ovnha_settings_have(&facts->settings, "sb")
               ? ovnha_view(r)->former_active
               : "";
}

enum ovnha_tristate ovnha_resident_quorum(const struct resident *r)
{
    return ovnha_membership_quorate(r) == OVNHA_NO &&
                   strcmp(ovnha_view(r)->no_quorum_policy, "ignore") == 0
               ? OVNHA_YES
               : ovnha_membership_quorate(r);
}
