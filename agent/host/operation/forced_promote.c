/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether Pacemaker has ordered a promotion, and who else accepts writes. */
#include "forced_promote.h"

#include <string.h>

#include <ovnha/source.h>
#include <ovnha/text.h>

#include "agent/host/listeners/listener_probe.h"
#include "gather.h"
#include "libovnha/rules/forced_promotion.h"

/* The share of the remaining time for asking Pacemaker. */
#define CLUSTER_PERCENT 25

/* A failover may be waiting for this probe. */
#define QUICK_CONNECT_MS 100

/* Only an administrator waits for these.  One lost SYN is repeated after a second. */
#define CONNECT_MS 1500
#define HOLD_MS    500

/* Where this replica connects to `node`, or would; "" if that is unknown. */
static void find_method(const struct ovnha_facts *facts, size_t db, const char *node,
                        char method[OVNHA_METHOD_SIZE])
{
    const char *source = facts->server[db].sync.source;

    method[0] = '\0';
    if (strcmp(node, facts->memory.promoted) == 0 && source[0] &&
        strcmp(source, facts->settings.hold) != 0) {
        ovnha_text_copy(method, OVNHA_METHOD_SIZE, source);
    } else if (ovnha_source_addr(facts, node)) {
        ovnha_source_method(facts, db, node, method);
    }
}

/* One database may still accept writes after the server of another has died. */
static enum ovnha_listener probe_node(const struct ovnha_facts *facts, const char *node,
                                      int connect_ms, int hold_ms)
{
    enum ovnha_listener state = OVNHA_LISTENER_CLOSED;
    char method[OVNHA_METHOD_SIZE];

    for (size_t i = 0; i < facts->settings.n_dbs && state == OVNHA_LISTENER_CLOSED; i++) {
        find_method(facts, i, node, method);
        state = ovnha_listener_probe(method, connect_ms, hold_ms);
    }
    return state;
}

static enum ovnha_peer_port to_port(enum ovnha_listener state)
{
    return state == OVNHA_LISTENER_OPEN     ? OVNHA_PEER_OPEN
           : state == OVNHA_LISTENER_CLOSED ? OVNHA_PEER_CLOSED
                                            : OVNHA_PEER_UNREACHABLE;
}

void ovnha_forced_promote_gather(const struct ovnha_context *context,
                                 struct ovnha_job_facts *facts)
{
    const struct ovnha_facts *base = &facts->base;
    struct ovnha_forced_facts *promotion = &facts->promotion;

    if (ovnha_forced_promotion_wants_cluster(facts) &&
        probe_node(base, base->recorded_active, QUICK_CONNECT_MS, 0) ==
            OVNHA_LISTENER_OPEN) {
        ovnha_gather_cluster(
            context, ovnha_deadline_part(context->deadline, ovnha_now(), CLUSTER_PERCENT),
            &promotion->cluster);
    }
    /* No node is wanted twice, so the probes fit. */
    for (const char *node = ovnha_forced_promotion_wants_probe(facts); node;
         node = ovnha_forced_promotion_wants_probe(facts)) {
        struct ovnha_peer_probe *probe = &promotion->probe[promotion->n_probes++];

        ovnha_text_copy(probe->node, sizeof probe->node, node);
        probe->port = to_port(probe_node(base, node, CONNECT_MS, HOLD_MS));
    }
}
