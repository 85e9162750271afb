/* SPDX-License-Identifier: Apache-2.0 */
/* Probes for an active role that a daemon or Pacemaker has lost track of. */
#include "role_probe.h"

#include <string.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/cluster/links.h"
#include "agent/host/listeners/client_probe.h"
#include "agent/host/listeners/listener_probe.h"
#include "gather.h"

/* One lost SYN is repeated after a second. */
#define CONNECT_MS 1200

#define REPROBE_MS 30000

bool ovnha_active_node_answers(const struct ovnha_context *context,
                               const struct ovnha_facts *local,
                               const struct ovnha_repl_state *record, int answer_ms)
{
    struct ovnha_cluster_node node;
    struct ovnha_probe_result result = {.attempt = OVNHA_ATTEMPT_NONE};
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_client_probe probe = {.params = &context->params,
                                       .method = method,
                                       .generation = record->generation.uuid};

    ovnha_links_find(context, record->active, &node);
    for (; probe.db < local->settings.n_dbs && result.attempt != OVNHA_ATTEMPT_SERVED;
         probe.db++) {
        const struct ovnha_db_settings *db = &local->settings.db[probe.db];
        const char *source = local->memory.remote[probe.db];

        if (strcmp(local->memory.promoted, record->active) == 0 && source[0] &&
            strcmp(source, local->settings.hold) != 0) {
            ovnha_text_copy(method, sizeof method, source);
        } else {
            ovnha_method_active(method, db->protocol, node.link[0].addr,
                                db->replication_port);
        }
        const enum ovnha_listener port = ovnha_listener_probe(method, CONNECT_MS, 0);

        if (port == OVNHA_LISTENER_OPEN) {
            ovnha_client_probe(&probe, ovnha_deadline_after(ovnha_now(), answer_ms),
                               &result);
        } else if (port != OVNHA_LISTENER_CLOSED) {
            break;
        }
    }
    return result.attempt == OVNHA_ATTEMPT_SERVED;
}

enum ovnha_result ovnha_reprobe_if_forgotten(const struct ovnha_context *context,
                                             struct ovnha_err *err)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const char *const argv[] = {"crm_resource",
                                "--refresh",
                                "--force",
                                "--resource",
                                invocation->resource,
                                "--node",
                                invocation->proxied ? invocation->guest
                                                    : invocation->node,
                                NULL};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), REPROBE_MS);
    struct ovnha_cluster_facts cluster = {0};
    struct ovnha_spawn_result ran;

    ovnha_gather_cluster(context, deadline, &cluster);
    return cluster.managed == OVNHA_NO && !cluster.promoted[0]
               ? ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran, deadline, err)
               : OVNHA_ERR_UNAVAILABLE;
}
