/* SPDX-License-Identifier: Apache-2.0 */
/* Refuses a promotion that Pacemaker did not order while another node accepts writes. */
#include "forced_promotion.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "libovnha/base/shell_word.h"

static bool promotes(const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_PROMOTE && ovnha_condition(facts) != OVNHA_COPY_ACTIVE;
}

bool ovnha_forced_promotion_wants_cluster(const struct ovnha_facts *facts)
{
    return promotes(facts) && !facts->promotion.is_manual &&
           facts->promotion.active_state != OVNHA_ACTIVE_RETIRED;
}

/* A script can imitate Pacemaker's environment.  Pacemaker itself promotes no instance of
 * an unmanaged resource, and none while it considers another one promoted. */
static bool is_forced(const struct ovnha_facts *facts)
{
    const struct ovnha_cluster_facts *cluster = &facts->promotion.cluster;

    return promotes(facts) &&
           (facts->promotion.is_manual || cluster->managed == OVNHA_NO ||
            (cluster->promoted[0] && strcmp(cluster->promoted, facts->self) != 0));
}

static enum ovnha_peer_port find_port(const struct ovnha_forced_facts *promotion,
                                      const char *node)
{
    for (size_t k = 0; k < promotion->n_probes; k++) {
        if (strcmp(promotion->probe[k].node, node) == 0) {
            return promotion->probe[k].port;
        }
    }
    return OVNHA_PEER_UNCHECKED;
}

/* Returns OVNHA_PEER_CLOSED if `node` accepts no writes.  An unreachable node counts only
 * if the daemon cannot rule it out.  Otherwise a replica could not replace a lost host.
 */
static enum ovnha_peer_port assess(const struct ovnha_facts *facts, const char *node)
{
    const enum ovnha_active_state reported = strcmp(node, facts->recorded_active) == 0
                                                 ? facts->promotion.active_state
                                                 : OVNHA_ACTIVE_RETIRED;

    if (!node[0] || strcmp(node, facts->self) == 0) {
        return OVNHA_PEER_CLOSED;
    }
    if (reported == OVNHA_ACTIVE_SERVING) {
        return OVNHA_PEER_OPEN;
    }
    const enum ovnha_peer_port port = find_port(&facts->promotion, node);

    return port == OVNHA_PEER_UNREACHABLE && reported != OVNHA_ACTIVE_UNHEARD
               ? OVNHA_PEER_CLOSED
               : port;
}

/* Returns the first node that may accept writes, or NULL.  All nodes are considered,
 * because an unguarded one may have been promoted without this one being told. */
static const char *find_rival(const struct ovnha_facts *facts)
{
    const char *const likely[] = {facts->recorded_active, facts->memory.promoted};

    if (!is_forced(facts)) {
        return NULL;
    }
    for (size_t k = 0; k < 2 + facts->n_nodes; k++) {
        const char *node = k < 2 ? likely[k] : facts->node[k - 2].name;

        if (assess(facts, node) != OVNHA_PEER_CLOSED) {
            return node;
        }
    }
    return NULL;
}

const char *ovnha_forced_promotion_wants_probe(const struct ovnha_facts *facts)
{
    const char *rival = find_rival(facts);

    return rival && assess(facts, rival) == OVNHA_PEER_UNCHECKED ? rival : NULL;
}

bool ovnha_forced_promotion_refuse(const struct ovnha_facts *facts,
                                   struct ovnha_plan *plan)
{
    const char *rival = find_rival(facts);

    if (rival) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED,
                       assess(facts, rival) == OVNHA_PEER_OPEN
                           ? "%s is active and accepts writes: use 'ovnha switchover "
                             "%s', or demote it first"
                           : "%s is unreachable and may still accept writes: use 'ovnha "
                             "switchover %s', or demote or fence it first",
                       rival, OVNHA_SHELL(facts->self));
    }
    return rival != NULL;
}

void ovnha_forced_promotion_add_failure_steps(const struct ovnha_facts *facts,
                                              struct ovnha_plan *plan)
{
    const struct ovnha_settings *settings = &facts->settings;

    if (!is_forced(facts) || plan->n_failure_steps == 0) {
        return;
    }
    for (size_t i = 0; i < settings->n_dbs; i++) {
        struct ovnha_step *step = ovnha_plan_add_failure(plan, OVNHA_STEP_FOLLOW, i);

        ovnha_text_copy(step->text, sizeof step->text, settings->hold);
    }
}
