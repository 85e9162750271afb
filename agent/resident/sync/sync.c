/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the sync module, and access to it. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "agent/state/writer.h"

const struct ovnha_repl_state *ovnha_sync_shared(const struct resident *r)
{
    return &ovnha_view(r)->record;
}

const char *ovnha_sync_unreadable(const struct resident *r)
{
    return r->sync->unreadable;
}

bool ovnha_sync_is_unsaved(const struct resident *r)
{
    return r->sync->unkept;
}

const struct ovnha_promotion_facts *ovnha_sync_judgement(const struct resident *r)
{
    return &r->sync->judgement;
}

void ovnha_sync_destroy(struct resident_sync *sync)
{
    json_decref(sync->standing.listing);
}

void ovnha_sync_set_flag(const struct resident *r, enum ovnha_state_file file,
                         bool exists)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    ovnha_context_path(r->context, file, path);
    if (ovnha_state_set_flag(file, path, exists, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

const char *ovnha_resident_write_trouble(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (*ovnha_storage_write_trouble(r, i)) {
            return ovnha_storage_write_trouble(r, i);
        }
    }
    return ovnha_resident_can_vote(r) ? "" : "the replication state cannot be saved";
}

bool ovnha_resident_can_vote(const struct resident *r)
{
    return !ovnha_sync_is_unsaved(r) && !*ovnha_storage_state_failure(r);
}

bool ovnha_sync_is_storing(const struct resident *r)
{
    return ovnha_io_job_runs(&r->sync->store.job) && !r->sync->unkept;
}
