/* SPDX-License-Identifier: Apache-2.0 */
/* A new generation without a move: a person has put other content into the databases, or
 * they serve already and nobody has a record of them, since another agent ran them
 * before.
 *
 * It is a promotion of the copy that is promoted already, with clients and replicas
 * connected all the time: the attempt is recorded and counts, then the marker is written
 * and the generation opened.  The replicas went on following, so they hold the new marker
 * only after all of the content, and are confirmed anew.  Broken off anywhere, it is a
 * promotion that broke off: the parent's members stay candidates (candidacy.h). */

#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>

#include "agent/host/preserve/succession.h"
#include "agent/resident/instance.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* Whether it may be the first generation, candidacy.h judges before an attempt. */
static bool has_no_history(const struct resident *r)
{
    return !ovnha_sync_record(r)->generation.uuid[0] &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
           ovnha_instance_condition(r) == OVNHA_COPY_ACTIVE;
}

static const char *objection(const struct resident *r)
{
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        return "this partition has no quorum";
    }
    if (ovnha_sync_unreadable(r)[0]) {
        return "this node's replication state is unreadable: see 'ovnha status'";
    }
    if (!ovnha_resident_is_serving(r) && !has_no_history(r)) {
        return "this node is not active: run the command on the active node";
    }
    return NULL;
}

void ovnha_resident_renew(struct resident *r, struct ovnha_request *request)
{
    ovnha_resident_look(r);
    if (objection(r)) {
        ovnha_request_refuse(request, objection(r));
        return;
    }
    ovnha_resident_attempt(r, request);
}

void ovnha_resident_renew_open(struct resident *r, struct ovnha_request *request)
{
    struct ovnha_err err;

    ovnha_resident_look(r);
    if (objection(r) || !r->roles->promotion.attempt_node[0]) {
        ovnha_request_refuse(request, objection(r) ? objection(r)
                                                   : "no new generation is pending: this "
                                                     "node has no restore or promotion "
                                                     "to complete");
        return;
    }
    if (ovnha_succession_renew(r->context, r->roles->promotion.generation.uuid,
                               r->roles->promotion.attempt.uuid, &err) != OVNHA_OK) {
        ovnha_request_refuse(request, err.text);
        return;
    }
    qb_log(LOG_WARNING, has_no_history(r) ? OVNHA_LINE_ADOPTED : OVNHA_LINE_RENEWED,
           r->roles->promotion.attempt.uuid);
    ovnha_resident_open(r, request);
}
