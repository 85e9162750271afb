/* SPDX-License-Identifier: Apache-2.0 */
/* Saves the replication state on this node.
 *
 * The daemon waits for a revision of its own.  One from another node is saved in the
 * background, because a replica that sends no heartbeats appears to lag.  It takes effect
 * once it is on disk. */
#include "private.h"

#include <errno.h>
#include <stdlib.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>
#include <ovnha/stall.h>

#include "agent/host/repair/promotion_ban.h"
#include "agent/resident/membership.h"
#include "agent/resident/storage.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"

/* On a slow disk, a write waits behind the flushes of the servers and of the journal, and
 * shows no progress meanwhile. */
#define QUEUED_FLUSHES 3
#define SLOW_WRITE_MS  20000

/* The time that it takes to measure a slow disk. */
#define UNMEASURED_MS 120000

/* A vote under an ID that the next daemon does not find would be lost. */
static int write_file(const void *aux)
{
    const struct resident *r = aux;
    const int errnum = ovnha_membership_save_id(r);

    if (errnum != 0) {
        return errnum;
    }
    return ovnha_record_file_write(r->context->paths.record, &r->sync->store.writing,
                                   NULL) == OVNHA_OK
               ? 0
               : errno;
}

/* A write that has timed out disproves the measurement, which a new daemon lacks.  With
 * the same limit again, each promotion would fail and restart the daemon.  A node that
 * serves waits less, because it cannot react to a loss of quorum meanwhile. */
static int limit_ms(const struct resident *r)
{
    const int least = ovnha_storage_write_limit_ms(r);
    const int most = ovnha_resident_may_acknowledge(r) ? OVNHA_HUNG_MS : SLOW_WRITE_MS;
    const int queued = QUEUED_FLUSHES * ovnha_storage_flush_allowance_ms(r);

    if (queued > most || !ovnha_deadline_passed(r->sync->store.slow_until, ovnha_now())) {
        return most;
    }
    return queued > least ? queued : least;
}

static int run_job(struct resident *r, int wait_ms)
{
    const int errnum =
        ovnha_io_job_run(&r->sync->store.job, write_file, r, wait_ms, limit_ms(r));

    if (errnum == ETIMEDOUT) {
        r->sync->store.slow_until = ovnha_deadline_after(ovnha_now(), UNMEASURED_MS);
    }
    return errnum;
}

static enum ovnha_result conclude(struct resident *r, int errnum, struct ovnha_err *err)
{
    r->sync->unkept = errnum != 0;
    if (errnum == 0) {
        r->sync->record = r->sync->store.writing;
    }
    return ovnha_state_result(errnum, r->context->paths.record, err);
}

enum ovnha_result ovnha_sync_store(struct resident *r,
                                   const struct ovnha_repl_state *record,
                                   struct ovnha_err *err)
{
    struct resident_store *store = &r->sync->store;

    if (ovnha_io_job_runs(&store->job)) {
        return ovnha_state_result(ETIMEDOUT, r->context->paths.record, err);
    }
    store->writing = *record;
    store->writes_received = false;
    return conclude(r, run_job(r, OVNHA_BUSY_MAX_MS), err);
}

static void announce_received(struct resident *r)
{
    char *text = ovnha_repl_format_brief(&r->sync->record);

    qb_log(LOG_NOTICE, OVNHA_LINE_OBEYS, text);
    free(text);
    r->sync->unshared = false;
    ovnha_resident_tell(r);
}

/* After a failure, the state is read from the CIB when the file is writable again. */
static void finish_received(struct resident *r, int errnum)
{
    struct resident_store *store = &r->sync->store;
    const bool is_running = ovnha_io_job_runs(&store->job);
    const bool is_known = is_running && r->sync->unkept;
    struct ovnha_err err;

    store->has_received =
        is_running ||
        (errnum == 0 && !ovnha_repl_same(&store->received, &store->writing));
    if (conclude(r, errnum, &err) == OVNHA_OK) {
        announce_received(r);
    } else if (!is_known) {
        qb_log(LOG_ERR, "%s", err.text);
    }
}

/* The result of an own revision that has timed out is ignored, because its caller has
 * given it up. */
void ovnha_sync_continue_storing(struct resident *r, int wait_ms)
{
    struct resident_store *store = &r->sync->store;

    while (ovnha_io_job_runs(&store->job) || store->has_received) {
        if (!ovnha_io_job_runs(&store->job)) {
            store->writing = store->received;
            store->writes_received = true;
        }
        const int errnum = run_job(r, wait_ms);

        if (store->writes_received && errnum != EINPROGRESS) {
            finish_received(r, errnum);
        }
        if (ovnha_io_job_runs(&store->job)) {
            return;
        }
    }
}

/* Storing `record` destroys the evidence, so the ban is saved first.  A host that has
 * kept its power has lost at most its state file. */
static void ban_if_reverted(const struct resident *r,
                            const struct ovnha_repl_state *record)
{
    static const char reason[] = "its disk was reverted, for example to a snapshot";
    struct ovnha_err err;

    if (ovnha_sync_is_unbroken(r) ||
        !ovnha_promotion_shows_rollback(record, &r->sync->record,
                                        ovnha_instance_node(r))) {
        return;
    }
    qb_log(LOG_ERR, "this node will not be promoted: %s", reason);
    if (ovnha_promotion_ban_add(r->context, reason, &err) != OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
    }
}

void ovnha_resident_obey_record(struct resident *r, const struct ovnha_repl_state *record,
                                bool served)
{
    struct resident_store *store = &r->sync->store;
    const struct ovnha_repl_state *newest =
        store->has_received ? &store->received : &r->sync->record;

    if (r->sync->unreadable[0] || !ovnha_repl_supersedes(record, newest, served)) {
        return;
    }
    const bool is_removal = !ovnha_repl_is_listed(record, ovnha_instance_node(r));
    const bool is_news = !ovnha_repl_same(record, &store->received);

    ban_if_reverted(r, record);
    if (is_removal) {
        ovnha_sync_standing_event(r, OVNHA_ON_REMOVAL_HEARD);
    }
    store->received = *record;
    ovnha_history_inherit(&store->received, &r->sync->record);
    store->has_received = true;
    ovnha_sync_continue_storing(
        r, ovnha_io_job_runs(&store->job) ? 0 : OVNHA_STATE_BRIEFLY_MS);
    if (is_removal && is_news && !ovnha_repl_same(record, &r->sync->record)) {
        ovnha_resident_tell(r); /* the active node need not wait for this disk */
    }
}

void ovnha_sync_await_storing(struct resident *r)
{
    ovnha_sync_continue_storing(r, OVNHA_BUSY_MAX_MS);
}

bool ovnha_sync_is_superseded(const struct resident *r)
{
    return r->sync->store.has_received;
}
