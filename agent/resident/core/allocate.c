/* SPDX-License-Identifier: Apache-2.0 */
/* Allocates the state of all modules. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"

static void destroy_modules(const struct resident *r)
{
    ovnha_reporting_destroy(r->reporting);
    ovnha_decision_destroy(r->decision);
    ovnha_takeover_destroy(r->takeover);
    ovnha_reachability_destroy(r->reachability);
    ovnha_pacemaker_destroy(r->pacemaker);
    ovnha_roles_destroy(r->roles);
    ovnha_synchronous_destroy(r->synchronous);
    ovnha_sync_destroy(r->sync);
    ovnha_storage_destroy(r->storage);
    ovnha_instance_destroy(r->instance);
    ovnha_peers_destroy(r->peers);
    ovnha_view_destroy(r->viewer);
    ovnha_membership_destroy(r->membership);
    free(r->core);
}

struct resident *ovnha_resident_allocate(qb_loop_t *loop)
{
    struct resident_core *core = calloc(1, sizeof *core);

    if (!core) {
        return NULL;
    }
    core->lock = -1;
    core->base.exit = &core->exit;
    core->base.deadline = &core->context.deadline;
    const struct resident parts = {
        .context = &core->context,
        .loop = loop,
        .cluster = &core->cluster,
        .base = &core->base,
        .core = core,
        .membership = ovnha_membership_create(),
        .viewer = ovnha_view_create(),
        .peers = ovnha_peers_create(),
        .instance = ovnha_instance_create(&core->base),
        .storage = ovnha_storage_create(&core->context),
        .sync = ovnha_sync_create(&core->base),
        .synchronous = ovnha_synchronous_create(&core->base),
        .roles = ovnha_roles_create(&core->base),
        .pacemaker = ovnha_pacemaker_create(&core->base),
        .reachability = ovnha_reachability_create(),
        .takeover = ovnha_takeover_create(),
        .decision = ovnha_decision_create(&core->base),
        .reporting = ovnha_reporting_create(),
    };
    struct resident *r = malloc(sizeof *r);

    if (!r || !parts.membership || !parts.peers || !parts.instance || !parts.storage ||
        !parts.sync || !parts.synchronous || !parts.roles || !parts.pacemaker ||
        !parts.reachability || !parts.takeover || !parts.decision || !parts.viewer ||
        !parts.reporting) {
        destroy_modules(&parts);
        free(r);
        return NULL;
    }
    /* The members are const, so they cannot be assigned. */
    return memcpy(r, &parts, sizeof parts);
}

void ovnha_resident_deallocate(struct resident *r)
{
    destroy_modules(r);
    free(r);
}

void ovnha_core_release_databases(struct resident *r)
{
    ovnha_resident_leave_aside(r);
    ovnha_feeders_close(r);
    ovnha_feeder_answers_free(r);
    ovnha_verify_free(r);
    ovnha_storage_stop(r);
}
