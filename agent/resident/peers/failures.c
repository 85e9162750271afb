/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the failed promotions of other nodes, which may be unable to note them. */
#include "private.h"

void ovnha_peers_forget_failures(struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        r->peers->peer[i].beat.failure = 0;
    }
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
