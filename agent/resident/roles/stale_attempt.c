/* SPDX-License-Identifier: Apache-2.0 */
/* Removes an abandoned promotion attempt from the record.
 *
 * The nodes that keep an attempt have promised to accept no earlier one, so it cannot
 * simply be deleted.  The active node outbids it with a new generation of its own, as
 * after a restore, while clients and replicas stay connected. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/core.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/reporting.h"
#include "agent/resident/sync.h"

/* Next to a node that serves, no promotion is legitimate, and a restore opens its own
 * attempt at once. */
#define STALE_MS 10000

static void opened(bool refused, const char *text, void *aux)
{
    (void)aux;
    if (refused) {
        qb_log(LOG_WARNING,
               "cannot clear an unfinished promotion from the replication state: %s",
               text);
    }
}

static void attempted(bool refused, const char *text, void *aux)
{
    struct resident *r = aux;
    const bool may_open = !refused && ovnha_pacemaker_job(r) == RESIDENT_IDLE;
    struct ovnha_request *request = may_open ? ovnha_request_new(opened, r) : NULL;

    if (request) {
        ovnha_role_history_expect(r, r->roles->promotion.attempt.uuid,
                                  OVNHA_CAUSE_ABANDONED_ATTEMPT);
        ovnha_resident_renew_open(r, request);
    } else {
        opened(true, refused ? text : "another operation has started", r);
    }
}

void ovnha_resident_replace_stale_attempt(struct resident *r)
{
    const bool is_stale =
        ovnha_sync_record(r)->attempt_node[0] && ovnha_resident_is_serving(r) &&
        ovnha_resident_phase(r) == RESIDENT_SERVING &&
        ovnha_resident_quorum(r) == OVNHA_YES && !ovnha_membership_is_unmanaged(r);

    if (!ovnha_resident_lasts(&r->roles->attempt_since, is_stale, STALE_MS) ||
        !ovnha_resident_may_begin(r)) {
        return;
    }
    struct ovnha_request *request = ovnha_request_new(attempted, r);

    r->roles->attempt_since = 0;
    if (request) {
        qb_log(LOG_NOTICE,
               "clearing the unfinished promotion of %s from the replication "
               "state; this node stays active",
               ovnha_sync_record(r)->attempt_node);
        ovnha_resident_renew(r, request);
    }
}
