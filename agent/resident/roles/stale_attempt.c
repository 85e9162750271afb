/* SPDX-License-Identifier: Apache-2.0 */
/* Removes an abandoned promotion attempt from the record.
 *
 * The nodes that keep an attempt have promised to accept no earlier one, so it cannot
 * simply be deleted.  The active node outbids it with a new generation of its own, as
 * after a restore, while clients and replicas stay connected. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting.h"
#include "agent/resident/view.h"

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
        ovnha_text_copy(r->roles->outbidding, sizeof r->roles->outbidding,
                        r->roles->promotion.attempt.uuid);
        ovnha_role_history_expect(r, r->roles->promotion.attempt.uuid,
                                  OVNHA_CAUSE_ABANDONED_ATTEMPT);
        ovnha_resident_renew_open(r, request);
    } else {
        opened(true, refused ? text : "another operation has started", r);
    }
}

/* Returns the node whose attempt is in the way, or NULL.
 *
 * Of two concurrent promotions, the one that loses can have the higher number.  The nodes
 * that keep it refuse the active node's generation and cannot get in sync, so such an
 * attempt is outbid even while the resource is unmanaged. */
static const char *find_attempt(const struct resident *r)
{
    const struct ovnha_repl_state *own = ovnha_sync_record(r);

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct ovnha_partner *peer = &ovnha_peers_at(r, i)->state;

        if (peer->present && !peer->blank && peer->kept.attempt_node[0] &&
            peer->kept.generation.counter < own->generation.counter &&
            peer->kept.attempt.counter > ovnha_repl_counter(own)) {
            return peer->kept.attempt_node;
        }
    }
    return own->attempt_node[0] && !ovnha_view_is_unmanaged(r) ? own->attempt_node : NULL;
}

void ovnha_resident_replace_stale_attempt(struct resident *r)
{
    const char *node = find_attempt(r);
    const bool is_stale = node && ovnha_resident_is_serving(r) &&
                          ovnha_resident_phase(r) == RESIDENT_SERVING &&
                          ovnha_resident_quorum(r) == OVNHA_YES;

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
               node);
        ovnha_resident_renew(r, request);
    }
}
