/* SPDX-License-Identifier: Apache-2.0 */
/* When this node's databases were last written. */
#include "private.h"

#include <sys/stat.h>

#include <ovnha/continuity.h>

#include "agent/host/database/file_notes.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "libovnha/protocol/outdated.h"

#define MS_PER_SECOND 1000

/* The first report cannot wait until the sync process has read the files. */
void ovnha_sync_load_last_write(struct resident *r)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    struct ovnha_file_note notes[OVNHA_DB_MAX] = {{.date = 0}};
    struct ovnha_file_identity identities[OVNHA_DB_MAX] = {{.written = 0}};
    const char *names[OVNHA_DB_MAX] = {NULL};

    for (size_t i = 0; i < settings->n_dbs; i++) {
        names[i] = settings->db[i].database->name;
    }
    if (ovnha_file_notes_read(r->context->paths.files, names, notes, identities,
                              settings->n_dbs, NULL) != OVNHA_OK) {
        return;
    }
    for (size_t i = 0; i < settings->n_dbs; i++) {
        /* Versions before 1.4.0 have noted only the date of the last record. */
        const int64_t written =
            identities[i].written ? identities[i].written : notes[i].date;
        const bool is_date = written != OVNHA_CONTINUITY_NEVER;

        if (is_date && written > r->sync->noted_write_ms) {
            r->sync->noted_write_ms = written;
        }
    }
}

int64_t ovnha_sync_last_write_ms(const struct resident *r)
{
    int64_t last = r->sync->noted_write_ms;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const int64_t written = ovnha_storage_synced_now(r, i).written;

        if (written > last) {
            last = written;
        }
    }
    return last;
}

/* The servers may have continued after the previous daemon had written its notes. Returns
 * 0 if a file is missing. */
static int64_t find_latest_possible_write(const struct resident *r)
{
    int64_t last = ovnha_sync_last_write_ms(r);

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        struct stat file;

        if (ovnha_storage_synced_now(r, i).written) {
            continue;
        }
        if (stat(r->context->paths.file[i], &file) != 0) {
            return 0;
        }
        const int64_t modified = ((int64_t)file.st_mtime + 1) * MS_PER_SECOND;

        last = modified > last ? modified : last;
    }
    return last;
}

bool ovnha_sync_is_outdated(const struct resident *r,
                            const struct ovnha_promotion_facts *facts)
{
    const ovnha_msec limit_ms = ovnha_resident_stall_limit(r);

    /* The second date may need the disk, so it is found only when it matters. */
    if (!ovnha_replica_is_outdated(facts, ovnha_sync_last_write_ms(r), limit_ms)) {
        return false;
    }
    return ovnha_replica_is_outdated(facts, find_latest_possible_write(r), limit_ms);
}
