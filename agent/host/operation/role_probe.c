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

#define REPROBE_MS 30000

/* A TCP proxy accepts connections for a lost host, but closes them when ARP has failed.
 */
#define PROXY_MS 4000

/* One lost SYN is repeated after a second. */
static const struct {
    int connect_ms, hold_ms, answer_ms;
} limits[] = {
    [OVNHA_PATIENCE_NONE] = {1200, 0, 600},
    [OVNHA_PATIENCE_SOME] = {1200, 200, 3000},
    [OVNHA_PATIENCE_FULL] = {3200, 200, 3000},
};

enum sign { UNREACHABLE, NO_SERVER, ALIVE, SERVES };

/* A refusal can be the fault of this node's TLS settings.  A hung server without a daemon
 * would accept writes again when it continues. */
static enum sign ask(const struct ovnha_client_probe *probe, enum ovnha_patience patience)
{
    const enum ovnha_listener port = ovnha_listener_probe(
        probe->method, limits[patience].connect_ms, limits[patience].hold_ms);
    const ovnha_msec deadline =
        ovnha_deadline_after(ovnha_now(), limits[patience].answer_ms);
    const ovnha_msec prompt = ovnha_deadline_part(deadline, ovnha_now(), 50);
    struct ovnha_probe_result result;

    if (port != OVNHA_LISTENER_OPEN) {
        return port == OVNHA_LISTENER_CLOSED ? NO_SERVER : UNREACHABLE;
    }
    ovnha_client_probe(probe, deadline, &result);
    if (result.attempt == OVNHA_ATTEMPT_SERVED) {
        return SERVES;
    }
    const bool is_alive =
        patience == OVNHA_PATIENCE_FULL
            ? ovnha_listener_probe(probe->method, limits[patience].connect_ms,
                                   PROXY_MS) == OVNHA_LISTENER_OPEN
            : patience == OVNHA_PATIENCE_SOME &&
                  !ovnha_deadline_passed(prompt, ovnha_now());

    return is_alive ? ALIVE : NO_SERVER;
}

enum ovnha_tristate ovnha_active_node_answers(const struct ovnha_context *context,
                                              const struct ovnha_facts *local,
                                              const struct ovnha_repl_state *record,
                                              enum ovnha_patience patience)
{
    const struct ovnha_settings *settings = &local->settings;
    size_t n[SERVES + 1] = {0};
    struct ovnha_cluster_node node;
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_client_probe probe = {.params = &context->params,
                                       .method = method,
                                       .generation = record->generation.uuid};

    ovnha_links_find(context, record->active, &node);
    for (; probe.db < settings->n_dbs && !n[UNREACHABLE]; probe.db++) {
        const struct ovnha_db_settings *db = &settings->db[probe.db];
        const char *source = local->memory.remote[probe.db];

        if (strcmp(local->memory.promoted, record->active) == 0 && source[0] &&
            strcmp(source, settings->hold) != 0) {
            ovnha_text_copy(method, sizeof method, source);
        } else {
            ovnha_method_active(method, db->protocol, node.link[0].addr,
                                db->replication_port);
        }
        n[ask(&probe, patience)]++;
    }
    /* An unmanaged node misses a change of the replication ports. */
    if (n[NO_SERVER] == settings->n_dbs && patience != OVNHA_PATIENCE_NONE &&
        settings->master_ip[0]) {
        probe.db = settings->n_dbs - 1;
        ovnha_method_active(method, settings->db[probe.db].protocol, settings->master_ip,
                            settings->db[probe.db].port);
        return ask(&probe, OVNHA_PATIENCE_NONE) == SERVES ? OVNHA_YES : OVNHA_NO;
    }
    return n[SERVES] == settings->n_dbs                 ? OVNHA_YES
           : n[SERVES] || (n[ALIVE] && !n[UNREACHABLE]) ? OVNHA_UNKNOWN
                                                        : OVNHA_NO;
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
