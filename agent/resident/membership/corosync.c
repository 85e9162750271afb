/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks quorum and the Corosync membership. */
#include "private.h"

#include <poll.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/host/listeners/client_wake.h"

static void set_quorate(struct resident *r, bool quorate)
{
    r->membership->quorate = quorate ? OVNHA_YES : OVNHA_NO;
    r->membership->changed_at = ovnha_now();
    r->membership->events->quorum_changed(r);
    qb_log(LOG_NOTICE, OVNHA_LINE_QUORUM, ovnha_tristate_to_str(r->membership->quorate));
    ovnha_resident_wake(r);
}

static void quorum_changed(bool quorate, uint64_t ring, const uint32_t *members, size_t n,
                           void *aux)
{
    struct resident *r = aux;

    r->membership->ring = ring;
    r->membership->n_members = n < OVNHA_NODES_MAX ? n : OVNHA_NODES_MAX;
    memcpy(r->membership->member, members, r->membership->n_members * sizeof *members);
    r->membership->events->members_changed(r);
    r->membership->is_reported_quorate = quorate;
    if (ovnha_membership_take_report(r, quorate)) {
        r->membership->is_interrupted = true;
        r->membership->has_peer_reported = false;
    }
    if (ovnha_membership_withholds_quorum(r)) {
        qb_log(LOG_WARNING, "the other node may have continued alone, because this "
                            "node has not kept its connection to the quorum "
                            "device's witness: acting as after a loss of quorum");
    }
    set_quorate(r, quorate && !r->membership->is_interrupted);
}

/* However brief the interruption was, a node that serves or is about to must stop. */
static bool has_acted_on_interruption(const struct resident *r)
{
    const enum ovnha_serving service = ovnha_decision(r)->service;

    if (ovnha_resident_is_promoting(r) || ovnha_resident_is_restarting(r)) {
        return false;
    }
    if (service == OVNHA_SERVING_WAITS || service == OVNHA_SERVING_PAUSES ||
        service == OVNHA_SERVING_STOPS) {
        return false;
    }
    /* An unmanaged node stays writable without quorum.  With quorum, it would remove the
     * peer that may have succeeded it, and acknowledge writes again. */
    return ovnha_decision(r)->role < OVNHA_NODE_WRITABLE ||
           r->membership->has_peer_reported;
}

void ovnha_membership_end_interruption(struct resident *r)
{
    if (!r->membership->is_interrupted || !has_acted_on_interruption(r)) {
        return;
    }
    r->membership->is_interrupted = false;
    if (r->membership->is_reported_quorate) {
        set_quorate(r, true);
    }
}

static int32_t quorum_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    struct ovnha_err err;

    (void)events;
    if (r->cluster->ops->quorum_dispatch(r->cluster, &err) != OVNHA_OK) {
        qb_log(LOG_ERR, OVNHA_LINE_COROSYNC_GONE, err.text);
        /* To return -1 is not enough: libqb would sleep whenever epoll names it. */
        qb_loop_poll_del(r->loop, fd);
        r->membership->events->lost(r);
    }
    return 0;
}

/* The daemon works without the ring: it then waits for Corosync's report of quorum. */
static void close_ring(struct resident *r, const char *why)
{
    qb_log(LOG_WARNING, "%s; a loss of quorum may be detected late", why);
    r->cluster->ops->ring_untrack(r->cluster);
}

static int32_t ring_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    bool reloaded = false;

    (void)events;
    if (!r->cluster->ops->ring_dispatch(r->cluster, &reloaded)) {
        qb_loop_poll_del(r->loop, fd);
        close_ring(r, "the connection to Corosync's cmap was lost");
    }
    if (reloaded) {
        ovnha_resident_look_up_nodes(r);
    }
    ovnha_resident_wake(r);
    return 0;
}

static void watch_ring(struct resident *r)
{
    struct ovnha_err err;
    int fd;

    if (r->cluster->ops->ring_track(r->cluster, &fd, &err) != OVNHA_OK) {
        close_ring(r, err.text);
    } else if (qb_loop_poll_add(r->loop, QB_LOOP_HIGH, fd, POLLIN, r, ring_readable) !=
               0) {
        close_ring(r, "cannot watch Corosync's ring");
    }
}

static bool may_attract_clients(const struct resident *r)
{
    return ovnha_resident_may_write(r) ||
           ovnha_client_address_is_here(r->context->params.settings.master_ip);
}

/* No other node is in a hurry.  Corosync's report on this ring, or on a later one, is
 * still to come and replaces the conclusion. */
void ovnha_resident_check_ring(struct resident *r)
{
    if (r->membership->quorate == OVNHA_YES && may_attract_clients(r) &&
        r->cluster->ops->ring_lacks_quorum(r->cluster)) {
        set_quorate(r, false);
    }
}

enum ovnha_result ovnha_resident_watch_quorum(struct resident *r,
                                              const struct resident_cluster_events *events,
                                              struct ovnha_err *err)
{
    bool quorate;
    int fd;

    r->membership->events = events;
    const enum ovnha_result result =
        r->cluster->ops->quorum_track(r->cluster, quorum_changed, r, &quorate, &fd, err);

    if (result != OVNHA_OK) {
        return result;
    }
    r->membership->quorate = quorate ? OVNHA_YES : OVNHA_NO;

    const int rc =
        qb_loop_poll_add(r->loop, QB_LOOP_HIGH, fd, POLLIN, r, quorum_readable);

    if (rc != 0) {
        return ovnha_fail_errno(err, -rc, "cannot watch Corosync for quorum changes");
    }
    watch_ring(r);
    return OVNHA_OK;
}

bool ovnha_membership_awaits_provider(struct resident *r)
{
    /* A new daemon would not know of a stop, and might restart the servers. */
    if (!r->cluster->ops->check_outage || ovnha_pacemaker_is_stopping(r) ||
        ovnha_resident_phase(r) == RESIDENT_LEAVING) {
        return false;
    }
    const enum ovnha_outage outage = r->cluster->ops->check_outage(r->cluster);

    if (outage == OVNHA_OUTAGE_OVER) {
        qb_loop_stop(r->loop);
    }
    return outage != OVNHA_OUTAGE_FINAL;
}
