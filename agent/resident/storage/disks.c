/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this node's disks can be written. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include "agent/host/database/disk_probe.h"
#include "libovnha/rules/disk_rule.h"

/* Several rounds of the flushing child, and on a slow disk the flushes of one round. */
#define UNPROVEN_MS   30000
#define ROUND_FLUSHES 6

/* Long enough for the role to move. */
#define DISTRUST_MS 20000

static void describe(const char *directory, int errnum, struct ovnha_err *out)
{
    if (ovnha_disk_has_failed(errnum)) {
        snprintf(out->text, sizeof out->text, OVNHA_DISK_HAS_FAILED, directory,
                 strerror(errnum));
    } else {
        snprintf(out->text, sizeof out->text, "%s", errnum ? strerror(errnum) : "");
    }
}

/* The first write shows a hung disk under the active node, and until then a move could
 * only harm its readers. */
static bool is_silent(const struct resident *r, const struct ovnha_file_synced *synced)
{
    const ovnha_msec since = synced->proven_at ? synced->proven_at : synced->started_at;

    return ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_BACKUP && since &&
           ovnha_deadline_passed(since + UNPROVEN_MS +
                                     (ovnha_msec)ROUND_FLUSHES *
                                         ovnha_storage_flush_allowance_ms(r),
                                 ovnha_now());
}

/* The file is rewritten at once, so that clients continue.  The role should nevertheless
 * leave a disk that has lost a write. */
static bool has_failed_recently(const struct ovnha_flush_state *state)
{
    const ovnha_msec failed_at = state ? state->failed_at : 0;

    return failed_at && !ovnha_deadline_passed(failed_at + DISTRUST_MS, ovnha_now());
}

static bool find_hang(const struct resident *r, size_t i, struct ovnha_err *out)
{
    if (ovnha_storage_has_hung_flusher(r)) {
        ovnha_fail(out, OVNHA_ERR_TIMEOUT, OVNHA_DISK_IS_HUNG, r->context->database_dir);
    } else if (is_silent(r, &r->storage->files.synced[i])) {
        ovnha_fail(out, OVNHA_ERR_TIMEOUT, "no flush has completed for %d s",
                   UNPROVEN_MS / 1000);
    }
    return out->text[0] != '\0';
}

/* The servers of the active node can work without the state directory. */
static bool find_state_hang(const struct resident *r, struct ovnha_err *out)
{
    if (ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_BACKUP) {
        snprintf(out->text, sizeof out->text, "%s", ovnha_storage_state_hang(r));
    }
    return out->text[0] != '\0';
}

static void find_error(const struct resident *r, size_t i, struct ovnha_err *out)
{
    const struct resident_files *files = &r->storage->files;

    describe(r->context->database_dir, files->synced[i].unwritable, out);
    if (out->text[0]) {
        return;
    }
    if (!ovnha_deadline_passed(files->compaction_fails_until[i], ovnha_now())) {
        ovnha_fail(out, OVNHA_ERR_SYSTEM, "a compaction has failed with an I/O error");
    } else if (has_failed_recently(files->shared[i])) {
        ovnha_fail_errno(out, files->shared[i]->errnum, "a flush has failed");
    }
}

static bool update(struct ovnha_err *noted, const struct ovnha_err *found)
{
    const bool has_changed = strcmp(noted->text, found->text) != 0;

    *noted = *found;
    return has_changed;
}

bool ovnha_storage_assess_disks(struct resident *r)
{
    struct resident_files *files = &r->storage->files;
    const int state_errnum = files->synced[0].state_errnum;
    struct ovnha_err found;

    /* The replication state has a reserve for a full disk. */
    describe(r->context->paths.durable_dir,
             ovnha_disk_has_failed(state_errnum) ? state_errnum : 0, &found);
    bool has_changed = update(&files->state_failure, &found);

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        find_error(r, i, &found);
        files->is_hung[i] = !found.text[0] && find_hang(r, i, &found);
        files->is_only_state_hung[i] = !found.text[0] && find_state_hang(r, &found);
        has_changed = update(&files->write_trouble[i], &found) || has_changed;
    }
    return has_changed;
}

const char *ovnha_storage_write_trouble(const struct resident *r, size_t i)
{
    return r->storage->files.write_trouble[i].text;
}

const char *ovnha_storage_state_failure(const struct resident *r)
{
    return r->storage->files.state_failure.text;
}

const char *ovnha_storage_hung_disk(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (r->storage->files.is_hung[i]) {
            return ovnha_storage_write_trouble(r, i);
        }
    }
    return ovnha_storage_state_hang(r);
}
