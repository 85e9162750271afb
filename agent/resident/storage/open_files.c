/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks whether each server still writes to the file at its database's path. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/preserve/foreign_file.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"

static enum ovnha_file_relation relation(const struct resident *r, size_t i)
{
    return r->storage->files.open[i].relation;
}

static bool is_foreign(const struct resident *r, size_t i)
{
    return relation(r, i) == OVNHA_FILE_OTHER || relation(r, i) == OVNHA_FILE_CHANGED;
}

bool ovnha_storage_is_detached(const struct resident *r, size_t i)
{
    return r->storage->files.synced[i].detached || r->storage->files.open[i].detached[0];
}

bool ovnha_storage_needs_repair(const struct resident *r, size_t i)
{
    return *ovnha_scrub_damage(&r->storage->files.scrub, i) ||
           ovnha_storage_is_detached(r, i) || r->storage->files.synced[i].needs_rewrite;
}

/* A file that another program has put in place may have the only data.  Memory replaces
 * it only if the node is in sync, or is about to resync anyway. */
bool ovnha_storage_may_repair(const struct resident *r, size_t i)
{
    const bool is_sound = !r->storage->replaced && !r->storage->files.ban[0];

    if (ovnha_storage_has_moved(r) || !r->storage->files.repair[i].is_trusted) {
        return false;
    }
    if (r->storage->files.open[i].detached[0] && ovnha_resident_serving_peer(r)) {
        return true;
    }
    /* A durable replica cannot get in sync, which would end a ban, before the rewrite.
     * Its token shows that the memory has the active node's data. */
    if (r->storage->files.synced[i].needs_rewrite && ovnha_instance_is_confirmed(r)) {
        return true;
    }
    return is_sound && (!is_foreign(r, i) || ovnha_resident_serving_peer(r) ||
                        ovnha_sync_own_entry(r));
}

/* A server stops reading at a record that it cannot apply, which looks like a change. */
const char *ovnha_storage_file_problem(const struct resident *r, size_t i)
{
    return relation(r, i) == OVNHA_FILE_CHANGED && r->storage->files.ban[0]
               ? ""
               : ovnha_file_relation_problem(relation(r, i));
}

/* While a node is active, a write in progress can look like a change as well. */
const char *ovnha_storage_mismatch(const struct resident *r, size_t i)
{
    const bool is_written =
        ovnha_resident_is_serving(r) || ovnha_resident_serving_peer(r);

    return ovnha_storage_may_repair(r, i) ||
                   (relation(r, i) == OVNHA_FILE_CHANGED && is_written)
               ? ""
               : ovnha_storage_file_problem(r, i);
}

/* A crashed server's file must be back before anything starts another server.  During a
 * stop, the agent has preserved a file that cannot be put back. */
static void follow_server(struct resident *r, size_t i)
{
    struct ovnha_open_file *file = &r->storage->files.open[i];
    struct ovnha_held_file *held = &r->storage->files.held[i];

    ovnha_held_file_update(r->context, i, file, held);
    const bool is_absent =
        ovnha_instance_facts(r)->server[i].presence == OVNHA_PRESENCE_ABSENT;
    const bool has_ended = file->pid > 0 ? file->pid != held->server : is_absent;

    if (held->server && has_ended) {
        ovnha_held_file_put_back(r->context, i,
                                 ovnha_resident_phase(r) != RESIDENT_LEAVING, held);
    }
}

void ovnha_storage_check_open_files(struct resident *r)
{
    const bool had_moved = ovnha_storage_has_moved(r);

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        struct ovnha_open_file *file = &r->storage->files.open[i];

        follow_server(r, i);
        if (file->relation == OVNHA_FILE_CHANGED && file->is_short &&
            !r->storage->files.synced[i].replaced &&
            !*ovnha_scrub_damage(&r->storage->files.scrub, i)) {
            file->relation = OVNHA_FILE_OWN;
        }
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (r->storage->files.open[i].detached[0] && !ovnha_storage_may_repair(r, i)) {
            ovnha_foreign_file_protect(r->context, i);
        }
    }
    if (!had_moved && ovnha_storage_has_moved(r)) {
        qb_log(LOG_ERR,
               "a mount or a directory has changed under the servers: the files in %s "
               "are left unchanged until the instance is restarted",
               r->context->database_dir);
    } else if (had_moved && !ovnha_storage_has_moved(r)) {
        r->storage->files.has_returned = true;
    }
}
