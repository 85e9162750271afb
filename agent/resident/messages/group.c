/* SPDX-License-Identifier: Apache-2.0 */
/* Passes Corosync's events, and the messages of the daemons' group, to the modules. */
#include "agent/resident/membership.h"
#include "agent/resident/messages.h"

#include <poll.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* Peers report within milliseconds of a join.  Until this time has passed, a missing
 * report means nothing. */
#define GROUP_SETTLES_MS 1000

/* The heartbeat of a peer that has rejoined can precede its state, which may show that it
 * has continued alone. */
static void hear_witness(struct resident *r, uint32_t nodeid, const json_t *beat)
{
    if (nodeid == ovnha_peers_group(r)->self) {
        ovnha_membership_hear_witness(r, beat, true);
        return;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->nodeid == nodeid && peer->state.present) {
            ovnha_membership_hear_witness(r, beat, false);
        }
    }
}

static void heard(uint32_t nodeid, json_t *message, void *aux)
{
    struct resident *r = aux;
    const char *target = json_string_value(json_object_get(message, "prepare"));
    const bool is_own = nodeid == ovnha_peers_group(r)->self;
    const bool is_prepare = target && strcmp(target, ovnha_instance_node(r)) == 0;

    ovnha_early_hear(r, is_prepare);
    if (is_prepare) {
        ovnha_instance_warm_northd(r);
        ovnha_reachability_release(r);
    }
    ovnha_feeder_answers_hear(r, message, is_own);
    ovnha_feeder_hashes_hear(r, message, nodeid, is_own);
    ovnha_feeders_hear(r, message);
    if (!is_own) {
        ovnha_journal_hear(r,
                           json_object_get(json_object_get(message, "beat"), "journal"));
    }
    if (ovnha_resident_hear_inquiry(r, nodeid, message)) {
        return;
    }
    if (ovnha_resident_hear_beat(r, nodeid, message)) {
        hear_witness(r, nodeid, json_object_get(message, "beat"));
        for (size_t p = 0; p < ovnha_peers_count(r) && !is_own; p++) {
            if (ovnha_peers_at(r, p)->nodeid == nodeid) {
                ovnha_reachability_hear(
                    r, p, json_object_get(json_object_get(message, "beat"), "reach"));
                ovnha_role_history_observe(r);
            }
        }
        return;
    }
    if (is_own) {
        return;
    }
    ovnha_resident_hear(r, nodeid, message);
    ovnha_role_history_observe(r);
    ovnha_resident_check_promotion(r);
    ovnha_resident_check_handover(r);
    ovnha_resident_wake(r);
}

static void lost(uint32_t nodeid, bool has_exited, void *aux)
{
    struct resident *r = aux;

    ovnha_resident_lose(r, nodeid, has_exited);
    ovnha_resident_check_promotion(r);
    ovnha_resident_wake(r);
}

/* When partitions merge, the minority's CIB may win, so the active node restores its own
 * record there. */
static void joined(void *aux)
{
    struct resident *r = aux;

    ovnha_peers_expect_reports(r, GROUP_SETTLES_MS);
    ovnha_resident_tell(r);
    ovnha_resident_tell_beat(r); /* a new daemon needs the lag and the streams */
    ovnha_view_refresh(r);
}

static int32_t group_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (r->cluster->ops->group_dispatch(ovnha_peers_group(r)) != OVNHA_OK) {
        qb_log(LOG_ERR, OVNHA_LINE_COROSYNC_GONE,
               "the process group of the ovnha daemons cannot be read");
        qb_loop_poll_del(r->loop, fd);
        ovnha_resident_lose_corosync(r);
    }
    return 0;
}

enum ovnha_result ovnha_resident_join(struct resident *r, struct ovnha_err *err)
{
    static const struct ovnha_group_callbacks callbacks = {
        .message = heard, .left = lost, .joined = joined};
    const enum ovnha_result result = ovnha_peers_join(r, &callbacks, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const int rc = qb_loop_poll_add(r->loop, QB_LOOP_HIGH, ovnha_peers_group(r)->fd,
                                    POLLIN, r, group_readable);

    return rc == 0 ? OVNHA_OK
                   : ovnha_fail_errno(err, -rc,
                                      "cannot watch the Corosync process "
                                      "group of the ovnha daemons");
}

static void members_changed(struct resident *r)
{
    ovnha_peers_membership_changed(r);
    ovnha_resident_placement_changed(r);
    ovnha_resident_look_up_nodes(r);
}

enum ovnha_result ovnha_messages_watch_cluster(struct resident *r, struct ovnha_err *err)
{
    static const struct resident_cluster_events events = {
        ovnha_sync_quorum_changed, members_changed, ovnha_resident_lose_corosync};

    return ovnha_resident_watch_quorum(r, &events, err);
}
