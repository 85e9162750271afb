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
#define PROMPT_MS  100

/* A TCP proxy accepts connections for a lost host, but closes them when ARP has failed.
 */
#define PROXY_MS 4000

enum sign { UNREACHABLE, NO_SERVER, REFUSES, SILENT, SERVES };

/* An open port without an answer can be a busy server, or the fault of this node's TLS
 * settings.  A lost SYN is repeated after one second, and after three. */
static enum sign ask(const struct ovnha_client_probe *probe, enum ovnha_patience patience)
{
    const bool is_full = patience == OVNHA_PATIENCE_FULL;
    const int connect_ms = is_full ? 3200 : 1200, answer_ms = is_full ? 3000 : 600;
    const enum ovnha_listener port = ovnha_listener_probe(probe->method, connect_ms, 0);
    struct ovnha_probe_result result;

    if (port != OVNHA_LISTENER_OPEN) {
        return port == OVNHA_LISTENER_CLOSED ? NO_SERVER : UNREACHABLE;
    }
    const ovnha_msec asked_at = ovnha_now();

    ovnha_client_probe(probe, asked_at + answer_ms, &result);
    if (result.attempt == OVNHA_ATTEMPT_SERVED) {
        return SERVES;
    }
    const enum sign sign = ovnha_now() - asked_at < answer_ms / 2 ? REFUSES : SILENT;

    return patience == OVNHA_PATIENCE_NONE ||
                   ovnha_listener_probe(probe->method, connect_ms, PROXY_MS) ==
                       OVNHA_LISTENER_CLOSED
               ? NO_SERVER
               : sign;
}

/* A virtual IP that no node has must not delay a failover. */
static bool is_worth_asking(const char *method, enum ovnha_patience patience)
{
    return patience != OVNHA_PATIENCE_NONE ||
           ovnha_listener_probe(method, PROMPT_MS, 0) == OVNHA_LISTENER_OPEN;
}

struct ovnha_role_probe ovnha_probe_active_node(const struct ovnha_context *context,
                                                const struct ovnha_facts *local,
                                                const struct ovnha_repl_state *record,
                                                enum ovnha_patience patience)
{
    const struct ovnha_settings *settings = &local->settings;
    const bool is_patient = patience != OVNHA_PATIENCE_NONE;
    size_t n[SERVES + 1] = {0};
    struct ovnha_cluster_node node;
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_client_probe probe = {.params = &context->params,
                                       .method = method,
                                       .generation = record->generation.uuid};

    ovnha_links_find(context, record->active, &node);
    /* A full listen queue makes a single port unreachable. */
    for (; probe.db < settings->n_dbs && (is_patient || !n[UNREACHABLE]); probe.db++) {
        const struct ovnha_db_settings *db = &settings->db[probe.db];
        const char *source = local->memory.remote[probe.db];

        if (strcmp(local->memory.promoted, record->active) == 0 && source[0] &&
            strcmp(source, settings->hold) != 0) {
            ovnha_text_copy(method, sizeof method, source);
        } else if (node.link[0].addr[0]) {
            ovnha_method_active(method, db->protocol, node.link[0].addr,
                                db->replication_port);
        } else {
            n[NO_SERVER]++;
            continue;
        }
        n[ask(&probe, patience)]++;
    }
    /* An unmanaged node misses a change of the replication ports, the address of a
     * removed node is unknown, and asynchronous servers outlive their gates. */
    if (n[NO_SERVER] == settings->n_dbs && settings->master_ip[0]) {
        probe.db = settings->n_dbs - 1;
        ovnha_method_active(method, settings->db[probe.db].protocol, settings->master_ip,
                            settings->db[probe.db].port);
        if (is_worth_asking(method, patience)) {
            n[ask(&probe, patience)] = settings->n_dbs;
        }
        if (patience != OVNHA_PATIENCE_FULL) {
            n[REFUSES] = 0; /* that may always have been another machine */
        }
    }
    const bool responds = n[SERVES] || n[REFUSES];
    const bool is_open = responds || n[SILENT];
    /* Without patience, a slow server counts as none. */
    const bool is_closed = is_patient && !is_open && n[NO_SERVER] == settings->n_dbs;

    return (struct ovnha_role_probe){.answers = n[SERVES] == settings->n_dbs ? OVNHA_YES
                                                : is_open ? OVNHA_UNKNOWN
                                                          : OVNHA_NO,
                                     .responds = responds,
                                     .is_closed = is_closed};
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
