/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the Corosync group of the daemons, and dispatches its messages. */
#include "private.h"

#include <poll.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

/* Peers report within milliseconds of a join.  Until this time has passed, a missing
 * report means nothing. */
#define GROUP_SETTLES_MS 1000

static void heard(uint32_t nodeid, json_t *message, void *aux)
{
    struct resident *r = aux;
    const char *target = json_string_value(json_object_get(message, "prepare"));
    const bool is_prepare = target && strcmp(target, ovnha_instance_node(r)) == 0;

    ovnha_early_hear(r, is_prepare);
    if (is_prepare) {
        ovnha_instance_warm_northd(r);
        ovnha_reachability_release(r);
    }
    ovnha_feeder_answers_hear(r, message, nodeid == r->peers->group->self);
    ovnha_feeder_hashes_hear(r, message, nodeid, nodeid == r->peers->group->self);
    ovnha_feeders_hear(r, message);
    if (ovnha_resident_hear_inquiry(r, nodeid, message) ||
        ovnha_resident_hear_beat(r, nodeid, message) || nodeid == r->peers->group->self) {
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

/* When partitions merge, the minority's CIB may win, so the active node restores its own
 * record there. */
static void joined(void *aux)
{
    struct resident *r = aux;

    ovnha_peers_expect_reports(r, GROUP_SETTLES_MS);
    ovnha_resident_tell(r);
    if (ovnha_synchronous_is_on(r)) {
        ovnha_resident_tell_beat(
            r); /* a new daemon needs the streams to adopt its gates */
    }
    ovnha_view_refresh(r);
    ovnha_resident_repeat_score(r);
}

static int32_t group_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (r->cluster->ops->group_dispatch(r->peers->group) != OVNHA_OK) {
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
    const enum ovnha_result result =
        r->cluster->ops->group_join(r->cluster, ovnha_instance_settings(r)->resource,
                                    &callbacks, r, &r->peers->group, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_peers_set_last_beat(r);

    const int rc = qb_loop_poll_add(r->loop, QB_LOOP_HIGH, r->peers->group->fd, POLLIN, r,
                                    group_readable);

    return rc == 0 ? OVNHA_OK
                   : ovnha_fail_errno(err, -rc,
                                      "cannot watch the Corosync process "
                                      "group of the ovnha daemons");
}

void ovnha_peers_leave(struct resident *r)
{
    r->cluster->ops->group_leave(r->peers->group);
}
