/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether this node could store a vote, by a write and a flush in a child.
 *
 * The child that flushes the databases writes to the state directory every few seconds.
 * When it stops doing so, either disk may be the cause, and a probe tells which. */
#include "private.h"

#include <errno.h>

#include <qb/qblog.h>

#include <ovnha/stall.h>

#include "agent/host/database/disk_probe.h"
#include "agent/host/operation/fencing_request.h"
#include "libovnha/rules/disk_rule.h"

/* Longer than that child takes on a disk that works. */
#define UNPROVEN_MS 6500

/* A proof is renewed for as long as it is requested. */
#define RENEW_MS 2000

/* A requested probe is checked this often at first, because a move waits for it. */
#define CHECK_MS 10
#define EAGER_MS 1000

/* A probe waits behind the flushes of the servers and of the journal. */
#define QUEUED_FLUSHES 3

static int probe(const void *directory)
{
    return ovnha_disk_probe(directory, true);
}

static int hung_limit_ms(const struct resident *r)
{
    const int queued = QUEUED_FLUSHES * ovnha_storage_flush_allowance_ms(r);

    return queued > OVNHA_HUNG_MS ? queued : OVNHA_HUNG_MS;
}

static bool is_probe_due(const struct resident_state_disk *disk, ovnha_msec now)
{
    if (ovnha_io_job_runs(&disk->job)) {
        return false;
    }
    if (disk->is_asked && !disk->is_for_request) {
        return true;
    }
    return disk->is_asked ? ovnha_deadline_passed(disk->probed_at + RENEW_MS, now)
                          : ovnha_deadline_passed(disk->responded_at + UNPROVEN_MS, now);
}

/* A request for fencing can also be that of an earlier daemon, or of a demote. */
static void note_response(struct resident *r, ovnha_msec at)
{
    struct resident_state_disk *disk = &r->storage->state_disk;

    disk->responded_at = at;
    if (!disk->lacks_request) {
        ovnha_fencing_request_set(r->context, false);
    }
    disk->lacks_request = true;
    disk->has_requested = false;
}

/* Returns whether the probe has stopped making progress.  The replication state has a
 * reserve for a full disk, so only a failed file system disproves anything. */
static bool run_probe(struct resident *r)
{
    struct resident_state_disk *disk = &r->storage->state_disk;
    const int errnum = ovnha_io_job_run(&disk->job, probe, r->context->paths.durable_dir,
                                        0, hung_limit_ms(r));
    const ovnha_msec now = ovnha_now();

    if (!ovnha_io_job_runs(&disk->job)) {
        disk->has_proof = disk->is_for_request && !ovnha_disk_has_failed(errnum);
        note_response(r, now);
        return false;
    }
    if (ovnha_deadline_passed(disk->probed_at + ovnha_storage_write_limit_ms(r), now)) {
        disk->has_proof = false;
    }
    if (disk->is_asked && !ovnha_deadline_passed(disk->probed_at + EAGER_MS, now)) {
        ovnha_resident_turn_by(r, ovnha_deadline_after(now, CHECK_MS));
    }
    return errnum == ETIMEDOUT && disk->responded_at <= disk->probed_at;
}

static void note_hang(struct resident *r, bool is_hung)
{
    struct ovnha_err *hang = &r->storage->state_disk.hang;

    if (is_hung == (hang->text[0] != '\0')) {
        return;
    }
    if (is_hung) {
        ovnha_fail(hang, OVNHA_ERR_TIMEOUT, OVNHA_DISK_IS_HUNG,
                   r->context->paths.durable_dir);
        qb_log(LOG_ERR, "%s", hang->text);
    } else {
        hang->text[0] = '\0';
        qb_log(LOG_NOTICE, "%s responds again", r->context->paths.durable_dir);
    }
    ovnha_resident_wake(r);
}

void ovnha_storage_watch_state_disk(struct resident *r, bool is_asked)
{
    struct resident_state_disk *disk = &r->storage->state_disk;
    const ovnha_msec flushed_at = ovnha_storage_synced_now(r, 0).state_proven_at;
    const bool was_asked = disk->is_asked, had_proof = disk->has_proof;
    const ovnha_msec now = ovnha_now();

    if (flushed_at > disk->responded_at) {
        note_response(r, flushed_at);
    } else if (!disk->responded_at) {
        disk->responded_at = now;
    }
    disk->is_asked = is_asked;
    if (!is_asked) {
        disk->is_for_request = disk->has_proof = false;
    }
    const bool is_due = is_probe_due(disk, now);

    if (is_due) {
        disk->probed_at = now;
        disk->is_for_request = is_asked;
        disk->lacks_request = false;
    }
    note_hang(r, (is_due || ovnha_io_job_runs(&disk->job)) && run_probe(r));
    /* The next turn sends the heartbeat, and decides again. */
    if (is_asked != was_asked || disk->has_proof != had_proof) {
        ovnha_resident_hasten(r);
    }
}

bool ovnha_storage_has_proof(const struct resident *r)
{
    return r->storage->state_disk.has_proof;
}

const char *ovnha_storage_state_hang(const struct resident *r)
{
    return r->storage->state_disk.hang.text;
}

void ovnha_storage_request_fencing(struct resident *r)
{
    struct resident_state_disk *disk = &r->storage->state_disk;

    if (disk->hang.text[0] && !disk->has_requested) {
        qb_log(LOG_ERR, "this node must be fenced: it cannot store the vote that another "
                        "node needs for a promotion");
        ovnha_fencing_request_set(r->context, true);
        disk->has_requested = true;
        disk->lacks_request = false;
    }
}
