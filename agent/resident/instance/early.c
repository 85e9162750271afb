/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the ovn-northd of a replica computes before a promotion.
 *
 * It does so on the target of a switchover, and while the active node seems to be lost.
 * A wrong guess costs one recompute; standby.c keeps it from costing more. */
#include "private.h"

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"

/* Corosync delivers no message from the loss of a node until the new membership.  Every
 * daemon sends a heartbeat each second, or up to half a second later. */
#define SILENCE_MS 1600

/* From the last request of 'ovnha switchover' until the promotion. */
#define PREPARED_MS 20000

/* Bridges the time from the end of the silence until the membership is known. */
#define SUSPECTED_MS 2000

/* With a change that it cannot write, ovn-northd recomputes without a break. */
#define SUSPICION_MAX_MS 120000

static void extend(struct resident *r, int ms)
{
    const ovnha_msec until = ovnha_deadline_after(ovnha_now(), ms);

    if (until > r->instance->early.until) {
        r->instance->early.until = until;
    }
}

static void silence_lasts(void *aux)
{
    ovnha_resident_wake(aux);
}

void ovnha_early_hear(struct resident *r, bool is_prepare)
{
    struct resident_early *early = &r->instance->early;

    early->heard_at = ovnha_now();
    if (is_prepare) {
        extend(r, PREPARED_MS);
    }
    if (r->instance->standby.lock.state == OVNHA_LOCK_HELD &&
        (early->timer || ovnha_loop_timer_open(r->loop, silence_lasts, r, &early->timer,
                                               NULL) == OVNHA_OK)) {
        ovnha_loop_timer_set(early->timer, SILENCE_MS + 1);
    }
}

/* No message is read during a check of the servers, so the silence ends at its start. */
static bool active_seems_lost(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return active && ovnha_sync_own_entry(r) &&
           (!ovnha_resident_is_cluster_member(r, active->nodeid) ||
            ovnha_deadline_passed(r->instance->early.heard_at + SILENCE_MS,
                                  r->instance->looked_at));
}

bool ovnha_early_is_wanted(struct resident *r)
{
    struct resident_early *early = &r->instance->early;
    const bool is_suspected = active_seems_lost(r);

    if (!ovnha_resident_lasts(&early->suspected_since, is_suspected, SUSPICION_MAX_MS) &&
        is_suspected) {
        extend(r, SUSPECTED_MS);
    }
    return !ovnha_deadline_passed(early->until, ovnha_now());
}
