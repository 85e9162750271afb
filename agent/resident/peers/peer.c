/* SPDX-License-Identifier: Apache-2.0 */
/* What is known of another node. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

static struct resident_peer *find(const struct resident *r, const char *node)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (strcmp(r->peers->peer[i].state.node, node) == 0) {
            return &r->peers->peer[i];
        }
    }
    return NULL;
}

const struct resident_peer *ovnha_resident_peer(const struct resident *r,
                                                const char *node)
{
    return find(r, node);
}

struct resident_peer *ovnha_resident_add_peer(struct resident *r, const char *node)
{
    struct resident_peer *peer = find(r, node);

    if (!peer && r->peers->n_peers < OVNHA_NODES_MAX) {
        peer = &r->peers->peer[r->peers->n_peers++];
        memset(peer, 0, sizeof *peer);
        ovnha_text_copy(peer->state.node, sizeof peer->state.node, node);
        ovnha_text_copy(peer->report.node, sizeof peer->report.node, node);
    }
    return peer;
}

void ovnha_peers_token_written(struct resident *r, const char *node, const char *token)
{
    struct resident_peer *peer = find(r, node);

    if (peer) {
        ovnha_text_copy(peer->state.token, sizeof peer->state.token, token);
    }
}

bool ovnha_resident_is_there(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return strcmp(node, ovnha_instance_node(r)) == 0 || (peer && peer->state.present);
}

const struct resident_peer *ovnha_resident_serving_peer(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].state.present && r->peers->peer[i].beat.serves) {
            return &r->peers->peer[i];
        }
    }
    return NULL;
}
