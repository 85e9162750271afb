/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the ovn-northd of a replica wait for its lock instead of staying paused.
 *
 * A paused ovn-northd uses a whole CPU in many OVN releases, but one that waits for its
 * lock is idle.  Operations leave it paused.  The daemon then steals the lock on the
 * local Southbound server, and resumes the process.  The promotion frees the lock.
 *
 * An ovn-northd that has the lock ignores the flows that another one writes, so it must
 * recompute if it may have had the lock on a replica.  A pause forces that.  The daemon
 * therefore pauses it whenever it takes or loses the lock, and resumes it only after a
 * reply to a later request.  If the daemon dies in between, the process stays paused.
 *
 * Before a likely promotion (early.c), the daemon lends the lock, so that the recompute
 * is over by then.  A write of another ovn-northd counts as the loss of the lent lock. */
#include "private.h"

#include <poll.h>
#include <signal.h>

#include <qb/qblog.h>

#include <ovnha/process_handle.h>

#include "agent/host/service/run_northd.h"
#include "agent/resident/view.h"

/* Limits the attempts if another client keeps stealing the lock. */
#define STEAL_EVERY_MS 1000

/* Limits the recomputes that are in vain. */
#define LEND_EVERY_MS 30000

/* A promotion waits this long for the confirmation that a recompute is still valid. */
#define CONFIRM_MS 500

static const struct ovnha_server_facts *southbound(const struct resident *r)
{
    return &r->instance->facts.server[ovnha_northd_lock_database(r->context)];
}

static bool southbound_is(const struct resident *r, enum ovnha_sync_state state)
{
    return southbound(r)->answered && southbound(r)->sync.state == state;
}

static bool is_to_wait(const struct resident *r)
{
    return r->instance->facts.memory.northd && r->instance->facts.memory.northd_paused;
}

static bool is_to_work(const struct resident *r)
{
    return r->instance->facts.memory.northd && !r->instance->facts.memory.northd_paused;
}

static bool is_lent(const struct resident *r)
{
    const enum ovnha_northd_lock_state state = r->instance->standby.lock.state;

    return state == OVNHA_LOCK_LENDING || state == OVNHA_LOCK_LENT ||
           state == OVNHA_LOCK_GIVEN;
}

static bool controls_lock(const struct resident *r)
{
    return r->instance->standby.lock.state == OVNHA_LOCK_HELD || is_lent(r);
}

/* An outstanding request is dropped, because its reply would predate the pause. */
static void send_pause(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (standby->pause == PAUSE_DUE &&
        ovnha_run_northd_send(r->context, standby->pid, "pause") != OVNHA_ERR_TIMEOUT) {
        standby->pause = PAUSE_SENT;
        ovnha_instance_ask_northd_again(r);
    }
}

/* In maintenance mode, an administrator may have made this node active by hand. */
static void pause_northd(struct resident *r)
{
    if (r->instance->standby.pid > 0 && !is_to_work(r) &&
        (!southbound_is(r, OVNHA_SYNC_ACTIVE) || !ovnha_view_is_unmanaged(r))) {
        r->instance->standby.pause = PAUSE_DUE;
        send_pause(r);
    }
}

static bool resume(const struct resident *r)
{
    return ovnha_run_northd_send(r->context, r->instance->standby.pid, "resume") ==
           OVNHA_OK;
}

static void release_lock(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;
    struct ovnha_northd_lock *lock = &standby->lock;

    if (standby->was_lent) {
        standby->lend_at = ovnha_deadline_after(ovnha_now(), LEND_EVERY_MS);
    }
    standby->was_lent = standby->has_computed = false;
    if (lock->state != OVNHA_LOCK_CLOSED && lock->state != OVNHA_LOCK_LOST) {
        qb_loop_poll_del(r->loop, lock->sock.fd);
    }
    ovnha_northd_lock_close(lock);
}

static int32_t lock_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    struct resident_standby *standby = &r->instance->standby;

    (void)events;
    ovnha_northd_lock_read(&standby->lock);
    if (standby->lock.state == OVNHA_LOCK_LOST) {
        qb_loop_poll_del(r->loop, fd);
    } else if (standby->lock.state == OVNHA_LOCK_REFUSED) {
        standby->refused_by = southbound(r)->pid;
        release_lock(r);
    }
    ovnha_instance_ask_northd_again(r);
    ovnha_resident_wake(r);
    return 0;
}

static void steal_lock(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (!southbound_is(r, OVNHA_SYNC_BACKUP) ||
        southbound(r)->pid == standby->refused_by || ovnha_resident_is_promoting(r) ||
        !ovnha_deadline_passed(standby->steal_at, ovnha_now())) {
        return;
    }
    standby->steal_at = ovnha_deadline_after(ovnha_now(), STEAL_EVERY_MS);
    ovnha_northd_lock_steal(r->context, &standby->lock);
    if (standby->lock.state == OVNHA_LOCK_CLOSED) {
        return;
    }
    pause_northd(r);
    if (qb_loop_poll_add(r->loop, QB_LOOP_MED, standby->lock.sock.fd, POLLIN, r,
                         lock_readable) != 0) {
        ovnha_northd_lock_close(&standby->lock);
    }
}

static void lend_lock(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (standby->pause == PAUSE_NONE &&
        ovnha_deadline_passed(standby->lend_at, ovnha_now()) &&
        !ovnha_resident_is_promoting(r)) {
        qb_log(LOG_INFO, "ovn-northd computes in advance of a likely promotion");
        standby->was_lent = true;
        ovnha_northd_lock_lend(&standby->lock);
    }
}

static void signal_northd(const struct resident *r, int signal)
{
    const struct resident_pin *pin = &r->instance->watch.pin[OVNHA_DB_MAX];

    if (pin->pid > 0 && pin->pid == r->instance->standby.pid) {
        (void)ovnha_process_signal(pin->pidfd, signal);
    }
}

/* A write of ovn-northd during a failed promotion would count as acknowledged, and keep
 * the other nodes from being promoted.  No command stops it in a recompute, its
 * Northbound transactions need no lock, and the death of the daemon frees the lock. */
void ovnha_standby_check_promotion(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (standby->is_frozen || !is_to_wait(r) ||
        ovnha_pacemaker_operation(r)->facts.northd != OVNHA_NORTHD_ACTIVE) {
        return;
    }
    if (ovnha_northd_lock_give(&standby->lock,
                               ovnha_deadline_after(ovnha_now(), CONFIRM_MS))) {
        qb_log(LOG_INFO, "ovn-northd keeps what it has computed in advance");
    } else if (standby->lock.state == OVNHA_LOCK_HELD && standby->pause == PAUSE_NONE) {
        (void)resume(r); /* if it is still paused; the lock will make it recompute */
    } else {
        pause_northd(r);
        release_lock(r);
    }
    signal_northd(r, SIGSTOP);
    standby->is_frozen = true;
}

/* After a failed promotion, Pacemaker restarts the instance anyway. */
static void thaw(struct resident *r)
{
    if (r->instance->standby.is_frozen) {
        signal_northd(r, is_to_work(r) ? SIGCONT : SIGKILL);
        r->instance->standby.is_frozen = false;
    }
}

void ovnha_standby_stop(struct resident *r)
{
    thaw(r);
    if (r->instance->standby.lock.state != OVNHA_LOCK_CLOSED) {
        pause_northd(r);
        release_lock(r);
    }
}

/* A process that this daemon has not seen yet may have been resumed or frozen by the
 * last one. */
static void follow_process(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (standby->pid == r->instance->northd.pid) {
        return;
    }
    release_lock(r);
    standby->pid = r->instance->northd.pid;
    standby->pause = PAUSE_NONE;
    standby->is_frozen = false;
    if (is_to_work(r)) {
        signal_northd(r, SIGCONT);
    } else if (is_to_wait(r) && !ovnha_resident_is_promoting(r)) {
        pause_northd(r);
    }
}

static bool keeps_lock(const struct resident *r, bool is_likely)
{
    const struct resident_standby *standby = &r->instance->standby;

    return standby->pid > 0 && is_to_wait(r) && !standby->is_frozen &&
           !southbound_is(r, OVNHA_SYNC_ACTIVE) &&
           standby->lock.state != OVNHA_LOCK_LOST &&
           (!is_lent(r) || is_likely || ovnha_resident_is_promoting(r));
}

/* Clients then wait for the demote, and the paused process would take a CPU from it. */
static bool is_finishing_demote(const struct resident *r)
{
    const struct ovnha_operation *operation = ovnha_pacemaker_operation(r);

    return ovnha_pacemaker_job(r) == RESIDENT_OPERATION && operation &&
           operation->action == OVNHA_DEMOTE && r->instance->facts.server[0].answered &&
           r->instance->facts.server[0].sync.state == OVNHA_SYNC_BACKUP;
}

void ovnha_standby_run(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;
    const bool is_likely = ovnha_early_is_wanted(r);

    follow_process(r);
    if (standby->pid > 0) {
        ovnha_run_northd_set_idle(r->context, is_finishing_demote(r));
    }
    send_pause(r);
    if (ovnha_resident_is_promoting(r) && is_to_wait(r) &&
        (standby->is_frozen || !southbound_is(r, OVNHA_SYNC_BACKUP))) {
        return; /* ovn-northd may work only when the listeners are open */
    }
    if (!keeps_lock(r, is_likely)) {
        ovnha_standby_stop(r);
    }
    if (standby->lock.state == OVNHA_LOCK_CLOSED && standby->pid > 0 && is_to_wait(r)) {
        steal_lock(r);
    } else if (standby->lock.state == OVNHA_LOCK_HELD && is_likely) {
        lend_lock(r);
    } else if (is_lent(r) && !standby->has_computed && !r->instance->northd.unanswered) {
        ovnha_instance_ask_northd_again(r);
    }
}

bool ovnha_standby_owes_resume(const struct resident *r)
{
    return r->instance->standby.pause == PAUSE_SENT && is_to_work(r) &&
           ovnha_pacemaker_job(r) == RESIDENT_IDLE;
}

enum ovnha_northd_status ovnha_standby_hear(struct resident *r,
                                            enum ovnha_northd_status status)
{
    struct resident_standby *standby = &r->instance->standby;

    if (status == OVNHA_NORTHD_PAUSED && ovnha_standby_owes_resume(r) && resume(r)) {
        status = OVNHA_NORTHD_UNKNOWN; /* it next answers after its recompute */
    }
    /* A job relies on the control at its start.  Another request follows it. */
    if (standby->pause != PAUSE_DUE && ovnha_pacemaker_job(r) == RESIDENT_IDLE) {
        standby->pause = PAUSE_NONE;
        if (status == OVNHA_NORTHD_PAUSED && is_to_wait(r) && controls_lock(r)) {
            (void)resume(r);
        }
    }
    if (status == OVNHA_NORTHD_ACTIVE && is_lent(r) && is_to_wait(r)) {
        if (!standby->has_computed) {
            standby->has_computed = true;
            ovnha_resident_tell_beat(r); /* a switchover waits for this */
        }
        return OVNHA_NORTHD_PAUSED;
    }
    return status == OVNHA_NORTHD_STANDBY && controls_lock(r) ? OVNHA_NORTHD_PAUSED
                                                              : status;
}

bool ovnha_standby_controls_northd(const struct resident *r)
{
    const struct resident_standby *standby = &r->instance->standby;

    return standby->pause != PAUSE_NONE || standby->was_lent ||
           standby->lock.state == OVNHA_LOCK_HELD;
}
