/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the sync module, and access to it. */
#include "private.h"

#include <string.h>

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

static bool claims(const struct resident *r, enum ovnha_standing_claim claim)
{
    return ovnha_standing_stored(r->sync->standing.state) & claim;
}

enum ovnha_standing ovnha_sync_standing(const struct resident *r)
{
    return r->sync->standing.state;
}

bool ovnha_sync_has_kept_power(const struct resident *r)
{
    return claims(r, OVNHA_CLAIM_POWER);
}

bool ovnha_sync_is_unbroken(const struct resident *r)
{
    return claims(r, OVNHA_CLAIM_FILES);
}

bool ovnha_sync_has_withdrawn(const struct resident *r)
{
    const char *entry = ovnha_sync_own_entry(r);

    return entry && ovnha_lag_same_id(entry, r->sync->standing.withdrawn);
}

/* A node that is active or being promoted by its own file could go on all the same. */
json_t *ovnha_sync_removal_to_json(const struct resident *r)
{
    const struct ovnha_repl_state *heard = &r->sync->store.received;
    const char *self = ovnha_instance_node(r);

    if (!ovnha_repl_exists(heard) || ovnha_repl_is_listed(heard, self)) {
        return NULL;
    }
    if (r->sync->standing.stored & OVNHA_CLAIM_LISTING) {
        return NULL;
    }
    if (ovnha_resident_is_recorded(r) ||
        strcmp(r->sync->record.attempt_node, self) == 0) {
        return NULL;
    }
    return json_pack("[s,I]", heard->generation.uuid, (json_int_t)heard->revision);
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
    /* A hung state directory alone is no reason to move the role. */
    return ovnha_sync_is_unsaved(r) || *ovnha_storage_state_failure(r)
               ? "the replication state cannot be saved"
               : "";
}

static enum ovnha_state_disk assess_state_disk(const struct resident *r)
{
    if (*ovnha_storage_state_failure(r)) {
        return OVNHA_STATE_DISK_FAILED;
    }
    if (*ovnha_storage_state_hang(r)) {
        return OVNHA_STATE_DISK_HUNG;
    }
    return ovnha_sync_is_unsaved(r) ? OVNHA_STATE_DISK_UNSAVED : OVNHA_STATE_DISK_WORKS;
}

bool ovnha_resident_can_vote(const struct resident *r)
{
    return assess_state_disk(r) == OVNHA_STATE_DISK_WORKS;
}

/* Whether the record that is still to be saved begins or opens a promotion. */
static bool owes_vote(const struct resident *r)
{
    const struct ovnha_repl_state *received = &r->sync->store.received;

    if (!r->sync->store.has_received) {
        return false;
    }
    return received->attempt_node[0] ||
           strcmp(received->generation.uuid, r->sync->record.generation.uuid) != 0;
}

struct ovnha_vote_facts ovnha_sync_vote_facts(const struct resident *r)
{
    return (struct ovnha_vote_facts){.disk = assess_state_disk(r),
                                     .has_proof = ovnha_storage_has_proof(r),
                                     .is_owed = owes_vote(r)};
}

bool ovnha_sync_is_storing(const struct resident *r)
{
    return ovnha_io_job_runs(&r->sync->store.job) && !r->sync->unkept;
}
