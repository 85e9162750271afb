/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the failed promotions of other nodes, which may be unable to note them. */
#include "private.h"

#include "libovnha/rules/takeover.h"

/* Pacemaker has restarted the failed instance by then.  A later restart may be a repair.
 */
#define RECOVERY_MS 30000

static bool has_just_failed(const struct resident_peer *peer)
{
    return peer->replaced_at &&
           !ovnha_deadline_passed(peer->replaced_at + RECOVERY_MS, ovnha_now());
}

void ovnha_peers_settle_failures(struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct resident_peer *peer = &r->peers->peer[i];

        if (peer->beat.failure) {
            peer->replaced_at = ovnha_now();
        }
        const bool is_restarting = !peer->state.present && !has_just_failed(peer);

        if (peer->beat.serves || is_restarting) {
            peer->replaced_at = 0;
        }
        peer->beat.failure = 0;
    }
}

unsigned ovnha_peers_failure_impediments(const struct resident *r, size_t p)
{
    const struct resident_peer *peer = &r->peers->peer[p];

    return ovnha_impediment_if(peer->replaced_at != 0, OVNHA_FAILED_EARLIER) |
           ovnha_impediment_if(has_just_failed(peer), OVNHA_JUST_FAILED);
}

json_t *ovnha_peers_failures_to_json(const struct resident *r)
{
    json_t *failures = json_object();

    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (peer->beat.failure) {
            json_object_set_new(failures, peer->state.node,
                                json_integer(peer->beat.failure));
        }
    }
    return failures;
}
