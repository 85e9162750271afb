/* SPDX-License-Identifier: Apache-2.0 */
/* Refuses a promote that Pacemaker did not order while another node accepts writes. */
#include "forced_promote.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "agent/host/listeners/listener_probe.h"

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

/* A script can imitate Pacemaker's environment.  Pacemaker itself promotes no instance of
 * an unmanaged resource, and none while it considers another one promoted.  Asking it is
 * slow, so the cheaper evidence comes first: a real failover ends at the first or second
 * test. */
static bool contradicts_pacemaker(const struct ovnha_context *context,
                                  struct ovnha_operation *operation)
{
    const struct ovnha_helper_facts *daemon = &operation->helper;
    struct ovnha_facts *facts = &operation->facts;

    if (daemon->active_state == OVNHA_ACTIVE_RETIRED ||
        probe_node(facts, daemon->active, QUICK_CONNECT_MS, 0) != OVNHA_LISTENER_OPEN) {
        return false;
    }
    ovnha_gather_cluster(context, ovnha_deadline_part(context->deadline, ovnha_now(), 25),
                         facts);
    return facts->cluster.managed == OVNHA_NO ||
           (facts->cluster.promoted[0] &&
            strcmp(facts->cluster.promoted, facts->self) != 0);
}

struct rival {
    const char *node; /* NULL: no other node accepts writes */
    enum ovnha_listener state;
};

/* An unreachable node counts only if the daemon cannot rule it out.  Otherwise a replica
 * could not replace a lost host. */
static void consider(const struct ovnha_operation *operation, const char *node,
                     struct rival *rival)
{
    const struct ovnha_helper_facts *daemon = &operation->helper;
    const enum ovnha_active_state reported =
        strcmp(node, daemon->active) == 0 ? daemon->active_state : OVNHA_ACTIVE_RETIRED;

    if (rival->node || !node[0] || strcmp(node, operation->facts.self) == 0) {
        return;
    }
    rival->state = reported == OVNHA_ACTIVE_SERVING
                       ? OVNHA_LISTENER_OPEN
                       : probe_node(&operation->facts, node, CONNECT_MS, HOLD_MS);
    if (rival->state == OVNHA_LISTENER_OPEN ||
        (rival->state == OVNHA_LISTENER_UNREACHABLE &&
         reported == OVNHA_ACTIVE_UNHEARD)) {
        rival->node = node;
    }
}

static struct rival find_rival(const struct ovnha_operation *operation)
{
    const struct ovnha_facts *facts = &operation->facts;
    const char *recorded = operation->helper.active, *followed = facts->memory.promoted;
    struct rival rival = {.node = NULL};

    consider(operation, recorded, &rival);
    if (strcmp(followed, recorded) != 0) {
        consider(operation, followed, &rival);
    }
    /* An unguarded node may have been promoted without this one being told. */
    for (size_t i = 0; i < facts->n_nodes; i++) {
        const char *node = facts->node[i].name;

        if (strcmp(node, recorded) != 0 && strcmp(node, followed) != 0) {
            consider(operation, node, &rival);
        }
    }
    return rival;
}

static void refuse(struct ovnha_operation *operation, const struct rival *rival)
{
    ovnha_plan_init(&operation->plan);
    ovnha_plan_end(&operation->plan, OVNHA_OUTCOME_FAILED,
                   rival->state == OVNHA_LISTENER_OPEN
                       ? "%s is active and accepts writes: use 'ovnha switchover %s', or "
                         "demote it first"
                       : "%s is unreachable and may still accept writes: use 'ovnha "
                         "switchover %s', or demote or fence it first",
                   rival->node, operation->facts.self);
}

/* Pacemaker restarts an instance whose promote has failed.  Nothing does that after a
 * manual one, for example the loser of two at once, so it has to end read-only. */
static void end_read_only_on_failure(const struct ovnha_facts *facts,
                                     struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs && plan->n_failure_steps > 0; i++) {
        struct ovnha_step *step = ovnha_plan_add_failure(plan, OVNHA_STEP_FOLLOW, i);

        ovnha_text_copy(step->text, sizeof step->text, facts->settings.hold);
    }
}

void ovnha_forced_promote_check(const struct ovnha_context *context,
                                struct ovnha_operation *operation)
{
    if (ovnha_condition(&operation->facts) == OVNHA_COPY_ACTIVE ||
        (!operation->is_manual && !contradicts_pacemaker(context, operation))) {
        return;
    }
    const struct rival rival = find_rival(operation);

    if (rival.node) {
        refuse(operation, &rival);
    } else {
        end_read_only_on_failure(&operation->facts, &operation->plan);
    }
}
