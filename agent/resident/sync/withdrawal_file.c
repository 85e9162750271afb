/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a replica's withdrawal on disk, without making the daemon wait for a slow one. */
#include "private.h"

#include <errno.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/storage.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"

void ovnha_sync_load_withdrawal(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;
    char path[OVNHA_PATH_SIZE], text[OVNHA_WITHDRAWAL_TEXT_SIZE];
    struct ovnha_err err;

    ovnha_context_path(r->context, OVNHA_STATE_WITHDRAWN, path);
    if (ovnha_text_file_read(path, text, sizeof text, &err) != OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
    }
    standing->cause = ovnha_withdrawal_parse(text, standing->withdrawn);
    /* A file of another format stays as it is until the next withdrawal. */
    ovnha_withdrawal_format(standing->withdrawn, standing->cause, standing->file.written);
}

static int write_file(const void *aux)
{
    const struct resident *r = aux;
    char path[OVNHA_PATH_SIZE];

    return ovnha_state_replace(
        OVNHA_STATE_WITHDRAWN,
        ovnha_context_path(r->context, OVNHA_STATE_WITHDRAWN, path),
        r->sync->standing.file.written, OVNHA_SYNC_ALL);
}

/* Returns whether the write has succeeded.  Only the first failure is logged. */
static bool continue_write(struct resident *r, int wait_ms)
{
    struct resident_withdrawal_file *file = &r->sync->standing.file;
    const int errnum = ovnha_io_job_run(&file->job, write_file, r, wait_ms,
                                        ovnha_storage_write_limit_ms(r));
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    if (errnum == EINPROGRESS) {
        return false;
    }
    ovnha_context_path(r->context, OVNHA_STATE_WITHDRAWN, path);
    if (ovnha_state_result(errnum, path, &err) != OVNHA_OK && !file->has_failed) {
        qb_log(LOG_ERR, "%s", err.text);
    }
    file->has_failed = errnum != 0;
    return errnum == 0;
}

void ovnha_sync_save_withdrawal(struct resident *r, int wait_ms)
{
    struct resident_withdrawal_file *file = &r->sync->standing.file;
    char text[OVNHA_WITHDRAWAL_TEXT_SIZE];

    if (ovnha_io_job_runs(&file->job) && !continue_write(r, wait_ms)) {
        return;
    }
    ovnha_withdrawal_format(r->sync->standing.withdrawn, r->sync->standing.cause, text);
    if (file->has_failed || strcmp(file->written, text) != 0) {
        ovnha_text_copy(file->written, sizeof file->written, text);
        (void)continue_write(r, wait_ms);
    }
}
