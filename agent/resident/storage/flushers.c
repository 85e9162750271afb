/* SPDX-License-Identifier: Apache-2.0 */
/* Observes the flushes of durable databases. */
#include "private.h"

#include <errno.h>

#include <ovnha/stall.h>

#include "agent/host/database/database_file.h"
#include "agent/host/database/durable.h"
#include "agent/resident/instance.h"

enum ovnha_result ovnha_storage_open_flush_states(struct resident *r,
                                                  struct ovnha_err *err)
{
    struct ovnha_flush_state **shared = r->storage->files.shared;
    char path[OVNHA_PATH_SIZE];

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (shared[i] || !ovnha_is_durable(r->context, i)) {
            continue;
        }
        shared[i] = ovnha_flush_state_open(
            ovnha_context_db_path(r->context, OVNHA_STATE_FLUSH, i, path));
        if (!shared[i]) {
            return ovnha_fail_errno(err, errno, "cannot open %s", path);
        }
    }
    return OVNHA_OK;
}

bool ovnha_storage_has_hung_flusher(const struct resident *r)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        if (ovnha_flush_state_stalled_ms(r->storage->files.shared[i]) >= OVNHA_HUNG_MS) {
            return true;
        }
    }
    return false;
}

static bool is_flushed(const struct resident *r, size_t i)
{
    const struct ovnha_file_synced synced = ovnha_storage_synced_now(r, i);

    if (synced.is_pending || synced.needs_rewrite) {
        return false;
    }
    return synced.flushed_size == ovnha_database_file_size(r->context->paths.file[i]);
}

bool ovnha_storage_is_flushed(const struct resident *r)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        if (r->storage->files.shared[i] && !is_flushed(r, i)) {
            return false;
        }
    }
    return r->context->params.synchronous_durable;
}

void ovnha_storage_report_flusher(const struct resident *r, size_t i, json_t *file)
{
    const struct ovnha_flush_state *state = r->storage->files.shared[i];

    if (state) {
        json_object_set_new(file, "flushes", json_integer((json_int_t)state->n_flushes));
        json_object_set_new(file, "flushing-ms",
                            json_integer((json_int_t)(state->flushing_us / 1000)));
        json_object_set_new(file, "flush-stalled-ms",
                            json_integer(ovnha_flush_state_stalled_ms(state)));
    }
}
