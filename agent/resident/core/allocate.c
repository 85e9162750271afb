/* SPDX-License-Identifier: Apache-2.0 */
/* Allocates the state of all modules.  No other file sees more than its own module's. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "agent/resident/decision.h"
#include "agent/resident/decision/private.h"
#include "agent/resident/instance.h"
#include "agent/resident/instance/private.h"
#include "agent/resident/membership/private.h"
#include "agent/resident/pacemaker/private.h"
#include "agent/resident/peers.h"
#include "agent/resident/peers/private.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reachability/private.h"
#include "agent/resident/reporting.h"
#include "agent/resident/reporting/private.h"
#include "agent/resident/roles.h"
#include "agent/resident/roles/private.h"
#include "agent/resident/storage.h"
#include "agent/resident/storage/private.h"
#include "agent/resident/sync/private.h"
#include "agent/resident/synchronous/private.h"
#include "agent/resident/takeover.h"
#include "agent/resident/takeover/private.h"
#include "agent/resident/view/private.h"
#include "agent/state/writer.h"

struct modules {
    struct resident resident;
    struct resident_base base;
    struct resident_core core;
    struct resident_membership membership;
    struct resident_viewer viewer;
    struct resident_peers peers;
    struct resident_instance instance;
    struct resident_storage storage;
    struct resident_sync sync;
    struct resident_synchronous synchronous;
    struct resident_roles roles;
    struct resident_pacemaker pacemaker;
    struct resident_reachability reachability;
    struct resident_takeover takeover;
    struct resident_decision decision;
    struct resident_reporting reporting;
};

/* The members are const, so they cannot be assigned. */
static void connect_modules(struct modules *all, qb_loop_t *loop)
{
    const struct resident resident = {
        .context = &all->core.context,
        .loop = loop,
        .cluster = &all->core.cluster,
        .base = &all->base,
        .core = &all->core,
        .membership = &all->membership,
        .viewer = &all->viewer,
        .peers = &all->peers,
        .instance = &all->instance,
        .storage = &all->storage,
        .sync = &all->sync,
        .synchronous = &all->synchronous,
        .roles = &all->roles,
        .pacemaker = &all->pacemaker,
        .reachability = &all->reachability,
        .takeover = &all->takeover,
        .decision = &all->decision,
        .reporting = &all->reporting,
    };

    memcpy(&all->resident, &resident, sizeof resident);
    all->base =
        (struct resident_base){.facts = &all->instance.facts,
                               .attachment = all->instance.attachment.id,
                               .has_served = &all->instance.served,
                               .record = &all->sync.record,
                               .n_gates = &all->synchronous.n_gates,
                               .decision = &all->decision.last,
                               .memory = &all->decision.memory,
                               .barrier = all->roles.handover.barrier,
                               .promoting = &all->roles.promoting,
                               .crash_expected_until = &all->roles.restart.near_until,
                               .job = &all->pacemaker.job.kind,
                               .operation = &all->pacemaker.job.operation,
                               .is_stopping = &all->pacemaker.calls.is_stopping,
                               .published = &all->pacemaker.score.published,
                               .exit = &all->core.exit,
                               .deadline = &all->core.context.deadline};
}

struct resident *ovnha_resident_allocate(qb_loop_t *loop)
{
    struct modules *all = calloc(1, sizeof *all);

    if (!all) {
        return NULL;
    }
    connect_modules(all, loop);
    all->core.lock = all->instance.watch.netlink = -1;
    all->pacemaker.score.published.score = OVNHA_SCORE_NEVER;
    all->pacemaker.calls.since = ovnha_now();
    all->storage.files.scrub.context = &all->core.context;
    all->viewer.child = all->reporting.verify.child = OVNHA_CHILD_NONE;
    all->viewer.request = mmap(NULL, sizeof *all->viewer.request, PROT_READ | PROT_WRITE,
                               MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    ovnha_state_bound_writes(RESIDENT_WRITE_MS);
    if (all->viewer.request == MAP_FAILED) {
        free(all);
        return NULL;
    }
    return &all->resident;
}

void ovnha_resident_deallocate(struct resident *r)
{
    ovnha_reporting_destroy(r->reporting);
    ovnha_decision_destroy(r->decision);
    ovnha_takeover_destroy(r->takeover);
    ovnha_reachability_destroy(r->reachability);
    ovnha_roles_destroy(r->roles);
    ovnha_sync_destroy(r->sync);
    ovnha_storage_destroy(r->storage);
    ovnha_instance_destroy(r->instance);
    ovnha_peers_destroy(r->peers);
    munmap(r->viewer->request, sizeof *r->viewer->request);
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
