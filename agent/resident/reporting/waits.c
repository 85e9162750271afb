/* SPDX-License-Identifier: Apache-2.0 */
/* Times the waits for which `ovnha status` shows a deadline. */
#include "private.h"

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "libovnha/base/json_member.h"
#include "libovnha/protocol/lag.h"

/* Nodes join, their daemons report, one is eligible, and its promotion begins. */
static size_t count_steps_to_promotion(const struct resident *r)
{
    const bool has_attempt = ovnha_sync_record(r)->attempt_node[0];
    bool has_candidate = ovnha_decision(r)->verdict.candidacy == OVNHA_MAY;
    size_t n_steps = ovnha_sync_judgement(r)->online.n;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->state.present) {
            n_steps++;
            has_candidate |= peer->offered;
        }
    }
    return n_steps + has_candidate + has_attempt;
}

void ovnha_reporting_time_waits(struct resident *r)
{
    const bool is_served = ovnha_resident_is_serving(r) || ovnha_resident_serving_peer(r);
    const bool is_in_sync =
        ovnha_repl_is_current(ovnha_sync_record(r), ovnha_instance_node(r));
    /* A resync starts again with each generation that is served. */
    const size_t generation = is_served ? ovnha_sync_record(r)->generation.counter : 0;

    ovnha_stagnation_observe(&r->reporting->promotion_wait, !is_served,
                             count_steps_to_promotion(r), ovnha_now());
    ovnha_stagnation_observe(&r->reporting->resync_wait, !is_in_sync, generation,
                             ovnha_now());
}

static json_t *age_to_json(const struct ovnha_stagnation *wait)
{
    return json_integer(wait->is_waiting ? ovnha_now() - wait->since : 0);
}

json_t *ovnha_reporting_waits(const struct resident *r)
{
    return ovnha_json_object((const struct ovnha_json_member[]){
        {"promotion-ms", age_to_json(&r->reporting->promotion_wait)},
        {"resync-ms", age_to_json(&r->reporting->resync_wait)},
        {NULL, NULL}});
}
