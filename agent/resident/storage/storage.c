/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the storage module, and access to it. */
#include "private.h"

#include "agent/host/database/database_file.h"
#include "libovnha/rules/disk_rule.h"

void ovnha_storage_destroy(struct resident_storage *storage)
{
    ovnha_scrub_stop(&storage->files.scrub);
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_flush_state_close(storage->files.shared[i]);
    }
    json_decref(storage->final_state.proof);
    ovnha_task_kill(&storage->final_state.reader.task);
}

bool ovnha_storage_is_replaced(const struct resident *r)
{
    return r->storage->replaced;
}

size_t ovnha_storage_compacted_offline(const struct resident *r)
{
    return r->storage->files.compacted_offline;
}

const char *ovnha_storage_damage_ban(const struct resident *r)
{
    return r->storage->files.ban;
}

const struct ovnha_file_synced *ovnha_storage_synced(const struct resident *r, size_t i)
{
    return &r->storage->files.synced[i];
}

struct ovnha_file_synced ovnha_storage_synced_now(const struct resident *r, size_t i)
{
    return ovnha_file_sync_look(r->storage->files.sync, i);
}

ovnha_msec ovnha_storage_unflushed_ms(const struct resident *r, size_t i)
{
    const struct ovnha_file_synced synced = ovnha_storage_synced_now(r, i);
    const struct ovnha_flush_facts facts = {
        .flushed_at = synced.flushed_at,
        .flushed_size = synced.flushed_size,
        .size = ovnha_database_file_size(r->context->paths.file[i]),
        .is_pending = synced.is_pending};

    return ovnha_unflushed_ms(&facts, ovnha_now());
}

bool ovnha_storage_is_flush_overdue(const struct resident *r)
{
    return r->storage->files.is_flush_overdue;
}

/* A flush may have to wait for the one that is in progress. */
int ovnha_storage_flush_allowance_ms(const struct resident *r)
{
    const ovnha_msec ms = 2 * ovnha_storage_synced_now(r, 0).flush_ms;

    return ms < OVNHA_HUNG_MS ? (int)ms : OVNHA_HUNG_MS;
}

/* A flush shows no progress before it ends. */
int ovnha_storage_write_limit_ms(const struct resident *r)
{
    const int ms = ovnha_storage_flush_allowance_ms(r);

    return ms > RESIDENT_WRITE_MS ? ms : RESIDENT_WRITE_MS;
}

const char *ovnha_storage_file(const struct resident *r, size_t i)
{
    return ovnha_open_file_path(r->context, i, &r->storage->files.open[i]);
}

bool ovnha_storage_has_moved(const struct resident *r)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        if (r->storage->files.open[i].relation == OVNHA_FILE_MOVED) {
            return true;
        }
    }
    return false;
}

void ovnha_storage_damage_suspected(struct resident *r, size_t i)
{
    ovnha_scrub_request(&r->storage->files.scrub, i);
}

void ovnha_storage_stop(struct resident *r)
{
    struct resident_storage *storage = r->storage;

    ovnha_file_sync_stop(storage->files.sync);
    storage->files.sync = NULL;
    ovnha_scrub_stop(&storage->files.scrub);
    ovnha_task_abandon(&storage->files.compactor.task);
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_held_file_destroy(&storage->files.held[i]);
    }
}

void ovnha_storage_request_compaction(struct resident *r, size_t i)
{
    r->storage->files.must_compact[i] = true;
}

bool ovnha_storage_awaits_compaction(const struct resident *r, size_t i)
{
    return r->storage->files.must_compact[i] ||
           ovnha_compactor_runs(&r->storage->files.compactor);
}
