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
 * reply to a later request.  If the daemon dies in between, the process stays paused. */
#include "private.h"

#include <poll.h>

#include "agent/host/service/run_northd.h"
#include "agent/resident/core.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"

/* Limits the attempts if another client keeps stealing the lock. */
#define STEAL_EVERY_MS 1000

#define RESUME_MS 5000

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
        (!southbound_is(r, OVNHA_SYNC_ACTIVE) || ovnha_resident_is_managed(r))) {
        r->instance->standby.pause = PAUSE_DUE;
        send_pause(r);
    }
}

static void release_lock(struct resident *r)
{
    struct ovnha_northd_lock *lock = &r->instance->standby.lock;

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

void ovnha_standby_stop(struct resident *r)
{
    if (r->instance->standby.lock.state != OVNHA_LOCK_CLOSED) {
        pause_northd(r);
        release_lock(r);
    }
}

/* A process that this daemon has not seen yet may have been resumed by the last one. */
static void follow_process(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    if (standby->pid == r->instance->northd.pid) {
        return;
    }
    release_lock(r);
    standby->pid = r->instance->northd.pid;
    standby->pause = PAUSE_NONE;
    if (is_to_wait(r) && !ovnha_resident_is_promoting(r)) {
        pause_northd(r);
    }
}

void ovnha_standby_run(struct resident *r)
{
    struct resident_standby *standby = &r->instance->standby;

    follow_process(r);
    send_pause(r);
    if (ovnha_resident_is_promoting(r) && is_to_wait(r) &&
        !southbound_is(r, OVNHA_SYNC_BACKUP)) {
        return; /* the promotion frees the lock when the listeners are open */
    }
    if (standby->pid <= 0 || !is_to_wait(r) || southbound_is(r, OVNHA_SYNC_ACTIVE) ||
        standby->lock.state == OVNHA_LOCK_LOST) {
        ovnha_standby_stop(r);
    } else if (standby->lock.state == OVNHA_LOCK_CLOSED) {
        steal_lock(r);
    }
}

static void resume(struct resident *r, bool was_paused_here)
{
    if (is_to_wait(r) && r->instance->standby.lock.state == OVNHA_LOCK_HELD) {
        (void)ovnha_run_northd_send(r->context, r->instance->standby.pid, "resume");
    } else if (is_to_work(r) && was_paused_here) {
        (void)ovnha_resident_begin_own_job(r, RESIDENT_NORTHD, OVNHA_KEEP_NORTHD,
                                           RESUME_MS, NULL);
    }
}

enum ovnha_northd_status ovnha_standby_hear(struct resident *r,
                                            enum ovnha_northd_status status)
{
    struct resident_standby *standby = &r->instance->standby;
    const bool was_paused_here = standby->pause == PAUSE_SENT;

    /* A job relies on the custody at its beginning, and is followed by another request.
     */
    if (standby->pause != PAUSE_DUE && ovnha_pacemaker_job(r) == RESIDENT_IDLE) {
        standby->pause = PAUSE_NONE;
        if (status == OVNHA_NORTHD_PAUSED) {
            resume(r, was_paused_here);
        }
    }
    return status == OVNHA_NORTHD_STANDBY && standby->lock.state == OVNHA_LOCK_HELD
               ? OVNHA_NORTHD_PAUSED
               : status;
}

enum ovnha_northd_custody ovnha_standby_custody(const struct resident *r)
{
    const struct resident_standby *standby = &r->instance->standby;

    if (standby->pause != PAUSE_NONE) {
        return OVNHA_CUSTODY_DAEMON;
    }
    return standby->lock.state == OVNHA_LOCK_HELD ? OVNHA_CUSTODY_LOCK
                                                  : OVNHA_CUSTODY_NONE;
}
