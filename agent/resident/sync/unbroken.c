/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this host has kept its power since its copy was confirmed, or opened.
 *
 * Database files are synced about once a second, so a power loss may take the tail of a
 * copy that the record rightly names.  A file below the runtime directory says that there
 * has been none: it goes with the power, as the tail does.
 *
 * While a copy can be promoted whose host has kept its power, copies whose hosts lost it
 * are not (promotion.h).  So each node tells the others whether its copy is such a
 * one. */

#include "private.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/takeover.h"
#include "agent/state/writer.h"

/* A new daemon reads what the previous one has stored.  A start that finds a torn
 * file removes the file `unbroken`, and leaves `kept-power`. */
void ovnha_resident_load_unbroken(struct resident *r)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, OVNHA_STATE_KEPT_POWER, path);
    r->sync->unbroken = access(r->context->paths.unbroken, F_OK) == 0;
    r->sync->kept_power = access(path, F_OK) == 0;
}

static void set_flag(const struct resident *r, enum ovnha_state_file file, bool exists)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    ovnha_context_path(r->context, file, path);
    if (ovnha_state_set_flag(file, path, exists, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

void ovnha_resident_set_unbroken(struct resident *r, bool unbroken)
{
    if (unbroken == r->sync->unbroken && unbroken == r->sync->kept_power) {
        return;
    }
    set_flag(r, OVNHA_STATE_KEPT_POWER, unbroken);
    set_flag(r, OVNHA_STATE_UNBROKEN, unbroken);
    r->sync->unbroken = r->sync->kept_power = unbroken;
    ovnha_resident_tell(r);
}

/*
 * What follows from it.
 */

static bool has_lagging_entry(const struct ovnha_repl_state *record)
{
    for (size_t i = 0; i < record->in_sync.n; i++) {
        if (ovnha_entry_lags(&record->in_sync.member[i])) {
            return true;
        }
    }
    return false;
}

/* Lagging nodes and nodes that lost power give way to this one, so it has to be one that
 * Pacemaker can promote. */
void ovnha_resident_update_candidate(struct resident *r)
{
    const enum ovnha_candidacy candidacy = ovnha_instance_facts(r)->lineage.candidacy;
    const bool applies =
        ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
        (r->sync->unbroken || r->sync->kept_power ||
         has_lagging_entry(&r->sync->record)) &&
        !ovnha_resident_serving_peer(r);
    const bool is_lagging =
        ovnha_repl_is_lagging(&r->sync->record, ovnha_instance_node(r));
    const bool is_offered = applies && candidacy == OVNHA_MAY && !ovnha_takeover_is_barred(r);
    const bool candidate = is_offered && !is_lagging;
    const bool is_ruled_out = candidacy == OVNHA_MAY_NOT ||
                              (applies && is_lagging && candidacy == OVNHA_MUST_WAIT &&
                               ovnha_promotion_is_ruled_out(&r->sync->judgement));
    /* In synchronous mode, a ban is no reason to give up acknowledged writes. */
    const bool is_dispensable =
        (is_ruled_out && !r->sync->needs_restart) ||
        (candidacy == OVNHA_MAY && !is_offered && !r->context->params.synchronous);

    r->sync->ineligible = applies && is_dispensable && ovnha_instance_marks_known(r);
    if (candidate != r->sync->candidate) {
        r->sync->candidate = candidate;
        ovnha_resident_tell(r);
    }
}
