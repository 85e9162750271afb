/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks quorum and the Corosync membership. */
#include "private.h"

#include <poll.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/cluster/corosync.h"
#include "agent/cluster/ring.h"
#include "agent/resident/core.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"

static void set_quorate(struct resident *r, bool quorate)
{
    r->membership->quorate = quorate ? OVNHA_YES : OVNHA_NO;
    /* It may be back before the next look. */
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        ovnha_sync_continuity_lost(r);
    }
    qb_log(LOG_NOTICE, OVNHA_LINE_QUORUM, ovnha_tristate_to_str(r->membership->quorate));
    ovnha_resident_wake(r);
}

static void quorum_changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring,
                           uint32_t n, uint32_t *list)
{
    void *context = NULL;
    struct resident *r;

    (void)ring;
    if (quorum_context_get(handle, (const void **)&context) != CS_OK || !context) {
        return;
    }
    r = context;
    r->membership->n_members = n < OVNHA_NODES_MAX ? n : OVNHA_NODES_MAX;
    memcpy(r->membership->member, list, r->membership->n_members * sizeof *list);
    ovnha_peers_membership_changed(r);
    ovnha_resident_members_changed(r);
    if (r->membership->ring) {
        ovnha_ring_set_reported(r->membership->ring, list, n);
    }
    set_quorate(r, quorate);
}

static int32_t quorum_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    const cs_error_t error = quorum_dispatch(r->membership->quorum, CS_DISPATCH_ALL);

    if (error != CS_OK && error != CS_ERR_TRY_AGAIN) {
        qb_log(LOG_ERR, OVNHA_LINE_COROSYNC_GONE, cs_strerror(error));
        /* To return -1 is not enough: libqb would sleep whenever epoll names it. */
        qb_loop_poll_del(r->loop, fd);
        ovnha_resident_lose_corosync(r);
    }
    return 0;
}

/* The daemon works without the ring: it then waits for Corosync's report of quorum. */
static void close_ring(struct resident *r, const char *why)
{
    qb_log(LOG_WARNING, "%s; a loss of quorum may be detected late", why);
    ovnha_ring_close(r->membership->ring);
    r->membership->ring = NULL;
}

static int32_t ring_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (!ovnha_ring_dispatch(r->membership->ring)) {
        qb_loop_poll_del(r->loop, fd);
        close_ring(r, "the connection to Corosync's cmap was lost");
    }
    ovnha_resident_wake(r);
    return 0;
}

static void watch_ring(struct resident *r)
{
    struct ovnha_err err;

    if (ovnha_ring_open(&r->membership->ring, &err) != OVNHA_OK) {
        close_ring(r, err.text);
    } else if (r->membership->ring &&
               qb_loop_poll_add(r->loop, QB_LOOP_HIGH, ovnha_ring_fd(r->membership->ring),
                                POLLIN, r, ring_readable) != 0) {
        close_ring(r, "cannot watch Corosync's ring");
    }
}

/* Only an active node is in a hurry.  Corosync's report on this ring, or on a later one,
 * is still to come and replaces the conclusion. */
void ovnha_resident_check_ring(struct resident *r)
{
    if (r->membership->ring && r->membership->quorate == OVNHA_YES &&
        ovnha_resident_may_write(r) && ovnha_ring_lacks_quorum(r->membership->ring)) {
        set_quorate(r, false);
    }
}

/* What is asked once tracking has begun cannot miss a change. */
static cs_error_t track_quorum(struct resident *r)
{
    static quorum_callbacks_t callbacks = {.quorum_notify_fn = quorum_changed};
    cs_error_t error;
    uint32_t type;
    int tries = 0, quorate = 0;

    do {
        error = quorum_initialize(&r->membership->quorum, &callbacks, &type);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        r->membership->quorum = 0;
        return error;
    }
    if (type != QUORUM_SET) {
        return CS_ERR_NOT_SUPPORTED;
    }
    quorum_context_set(r->membership->quorum, r);
    do {
        error =
            quorum_trackstart(r->membership->quorum, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return error;
    }
    do {
        error = quorum_getquorate(r->membership->quorum, &quorate);
    } while (ovnha_corosync_again(error, &tries));
    if (error == CS_OK) {
        r->membership->quorate = quorate ? OVNHA_YES : OVNHA_NO;
    }
    return error;
}

enum ovnha_result ovnha_resident_watch_quorum(struct resident *r, struct ovnha_err *err)
{
    cs_error_t error = track_quorum(r);
    int fd = -1, rc;

    if (error == CS_OK) {
        error = quorum_fd_get(r->membership->quorum, &fd);
    }
    if (error == CS_ERR_NOT_SUPPORTED) {
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "corosync has no quorum provider, so each partition would count as "
            "quorate: set provider: corosync_votequorum in section quorum of "
            "corosync.conf");
    }
    if (error != CS_OK) {
        return ovnha_corosync_fail(err, error, "watch quorum");
    }
    rc = qb_loop_poll_add(r->loop, QB_LOOP_HIGH, fd, POLLIN, r, quorum_readable);
    if (rc != 0) {
        return ovnha_fail_errno(err, -rc, "cannot watch quorum");
    }
    watch_ring(r);
    return OVNHA_OK;
}

void ovnha_resident_leave_quorum(struct resident *r)
{
    ovnha_ring_close(r->membership->ring);
    if (r->membership->quorum) {
        quorum_finalize(r->membership->quorum);
    }
}
