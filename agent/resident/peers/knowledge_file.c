/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps what is known of the other nodes in the runtime directory, for the next daemon.
 */
#include "private.h"

#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_LIVENESS)

#define NODE_LAYOUT "{s:s,s:s,s:I,s:I,s:I}"

static bool parse_evidence(const char *name, enum ovnha_evidence *evidence)
{
    /* The later kinds follow from the configuration, and are never stored. */
    for (int i = 0; i < OVNHA_EVIDENCE_REMOVED; i++) {
        if (strcmp(name, ovnha_evidence_name((enum ovnha_evidence)i)) == 0) {
            *evidence = (enum ovnha_evidence)i;
            return true;
        }
    }
    return false;
}

/* An invalid entry leaves the node unknown. */
static void load_node(json_t *json, struct ovnha_node_knowledge *node)
{
    const char *evidence, *id;
    json_int_t stop, time, fencing;

    if (json_unpack(json, NODE_LAYOUT, "evidence", &evidence, "recorded-as", &id,
                    "spent-stop", &stop, "spent-time", &time, "spent-fencing",
                    &fencing) != 0) {
        return;
    }
    if (!parse_evidence(evidence, &node->evidence)) {
        return;
    }
    ovnha_text_copy(node->recorded_as, sizeof node->recorded_as, id);
    node->spent_stop = (uint32_t)stop;
    node->spent_time = time;
    node->spent_fencing = (uint32_t)fencing;
    ovnha_liveness_daemon_restarted(node);
}

void ovnha_peers_load_knowledge(struct resident *r)
{
    json_auto_t *file = ovnha_context_load(r->context, OVNHA_STATE_LIVENESS);

    if (json_integer_value(json_object_get(file, "format")) == FORMAT) {
        const json_t *nodes = json_object_get(file, "nodes");

        for (size_t i = 0; i < r->peers->n_peers; i++) {
            struct resident_peer *peer = &r->peers->peer[i];

            load_node(json_object_get(nodes, peer->state.node), &peer->knowledge);
        }
    }
}

static json_t *nodes_to_json(const struct resident *r)
{
    json_t *nodes = json_object();

    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];
        const struct ovnha_node_knowledge *node = &peer->knowledge;

        json_object_set_new(nodes, peer->state.node,
                            json_pack(NODE_LAYOUT, "evidence",
                                      ovnha_evidence_name(node->evidence), "recorded-as",
                                      node->recorded_as, "spent-stop",
                                      (json_int_t)node->spent_stop, "spent-time",
                                      (json_int_t)node->spent_time, "spent-fencing",
                                      (json_int_t)node->spent_fencing));
    }
    return nodes;
}

/* If the file cannot be replaced, it is removed, which needs no space.  It could
 * otherwise tell the next daemon that a node is off which has been heard since. */
void ovnha_peers_save_knowledge(struct resident *r)
{
    json_t *nodes = nodes_to_json(r);
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    if (json_equal(nodes, r->peers->saved_knowledge)) {
        json_decref(nodes);
        return;
    }
    json_decref(r->peers->saved_knowledge);
    r->peers->saved_knowledge = nodes;
    json_t *file = json_pack("{s:i,s:O}", "format", FORMAT, "nodes", nodes);

    if (ovnha_context_store(r->context, OVNHA_STATE_LIVENESS, file, JSON_COMPACT, &err) !=
        OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        (void)unlink(ovnha_context_path(r->context, OVNHA_STATE_LIVENESS, path));
    }
}
