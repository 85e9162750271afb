/* SPDX-License-Identifier: Apache-2.0 */
/* Hears from corosync whether there is quorum, and what the other helpers say. */
#include "resident.h"

#include <poll.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/cluster/corosync.h"
#include "agent/cluster/ring.h"

/* After a join the others speak within milliseconds; before that, silence of a
 * member means nothing. */
#define GROUP_SETTLES_MS 1000

/*
 * Quorum, and who is a member of the cluster.
 */

static void set_quorate(struct resident *r, bool quorate)
{
    r->quorate = quorate ? OVNHA_YES : OVNHA_NO;
    /* It may be back before the next look. */
    r->lived_through = r->lived_through && ovnha_resident_quorum(r) == OVNHA_YES;
    qb_log(LOG_NOTICE, OVNHA_LINE_QUORUM, ovnha_tristate_to_str(r->quorate));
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
    ovnha_resident_note_members(r, list, n);
    ovnha_resident_members_changed(r);
    if (r->ring) {
        ovnha_ring_set_reported(r->ring, list, n);
    }
    set_quorate(r, quorate);
}

static int32_t quorum_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    const cs_error_t error = quorum_dispatch(r->quorum, CS_DISPATCH_ALL);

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
    ovnha_ring_close(r->ring);
    r->ring = NULL;
}

static int32_t ring_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (!ovnha_ring_dispatch(r->ring)) {
        qb_loop_poll_del(r->loop, fd);
        close_ring(r, "the connection to Corosync's cmap was lost");
    }
    ovnha_resident_wake(r);
    return 0;
}

static void watch_ring(struct resident *r)
{
    struct ovnha_err err;

    if (ovnha_ring_open(&r->ring, &err) != OVNHA_OK) {
        close_ring(r, err.text);
    } else if (r->ring && qb_loop_poll_add(r->loop, QB_LOOP_HIGH, ovnha_ring_fd(r->ring),
                                           POLLIN, r, ring_readable) != 0) {
        close_ring(r, "cannot watch Corosync's ring");
    }
}

/* Only an active node is in a hurry.  Corosync's report on this ring, or on a later one,
 * is still to come and replaces the conclusion. */
void ovnha_resident_check_ring(struct resident *r)
{
    if (r->ring && r->quorate == OVNHA_YES && ovnha_resident_may_write(r) &&
        ovnha_ring_lacks_quorum(r->ring)) {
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
        error = quorum_initialize(&r->quorum, &callbacks, &type);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        r->quorum = 0;
        return error;
    }
    if (type != QUORUM_SET) {
        return CS_ERR_NOT_SUPPORTED;
    }
    quorum_context_set(r->quorum, r);
    do {
        error = quorum_trackstart(r->quorum, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return error;
    }
    do {
        error = quorum_getquorate(r->quorum, &quorate);
    } while (ovnha_corosync_again(error, &tries));
    if (error == CS_OK) {
        r->quorate = quorate ? OVNHA_YES : OVNHA_NO;
    }
    return error;
}

enum ovnha_result ovnha_resident_watch_quorum(struct resident *r, struct ovnha_err *err)
{
    cs_error_t error = track_quorum(r);
    int fd = -1, rc;

    if (error == CS_OK) {
        error = quorum_fd_get(r->quorum, &fd);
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
    ovnha_ring_close(r->ring);
    if (r->quorum) {
        quorum_finalize(r->quorum);
    }
}

/*
 * The group of the helpers.
 */

static void heard(uint32_t nodeid, json_t *message, void *aux)
{
    struct resident *r = aux;

    if (ovnha_resident_hear_inquiry(r, nodeid, message) ||
        ovnha_resident_hear_beat(r, nodeid, message) ||
        nodeid == ovnha_group_self(r->group)) {
        return;
    }
    ovnha_resident_hear(r, nodeid, message);
    ovnha_resident_check_promotion(r);
    ovnha_resident_check_handover(r);
    ovnha_resident_wake(r);
}

static void lost(uint32_t nodeid, void *aux)
{
    struct resident *r = aux;

    ovnha_resident_lose(r, nodeid);
    ovnha_resident_check_promotion(r);
    ovnha_resident_wake(r);
}

/* The minority's CIB may have won when a partition healed: the active looks, and puts its
 * own record back. */
static void joined(void *aux)
{
    struct resident *r = aux;

    r->settled_at = ovnha_deadline_after(ovnha_now(), GROUP_SETTLES_MS);
    ovnha_resident_tell(r);
    ovnha_resident_assert_record(r);
    ovnha_resident_repeat_score(r);
}

static int32_t group_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (ovnha_group_dispatch(r->group) != OVNHA_OK) {
        qb_log(LOG_ERR, OVNHA_LINE_COROSYNC_GONE, "its group cannot be read");
        qb_loop_poll_del(r->loop, fd);
        ovnha_resident_lose_corosync(r);
    }
    return 0;
}

enum ovnha_result ovnha_resident_join(struct resident *r, struct ovnha_err *err)
{
    static const struct ovnha_group_callbacks callbacks = {
        .message = heard, .left = lost, .joined = joined};
    const enum ovnha_result result =
        ovnha_group_join(r->facts.settings.resource, &callbacks, r, &r->group, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const int rc = qb_loop_poll_add(r->loop, QB_LOOP_HIGH, ovnha_group_fd(r->group),
                                    POLLIN, r, group_readable);

    return rc == 0 ? OVNHA_OK : ovnha_fail_errno(err, -rc, "cannot watch the group");
}
