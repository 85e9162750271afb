/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a node can have the role. */
#include "preflight.h"

#include <string.h>

#include <ovnha/role.h>

#include "cli/base/stamp.h"
#include "cli/view/judge.h"
#include "cli/view/judge_address.h"
#include "cli/view/own_constraint.h"
#include "cli/view/relay.h"
#include "cli/view/takeover.h"

/* The agent's scores for the formerly active node and for the active one. */
#define FORMER_SCORE 60
#define ACTIVE_SCORE 100

static void check_copy(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_node *node, unsigned obstacles,
                       struct ovnha_findings *f)
{
    const struct ovnha_repl_state *record = &cluster->record;
    struct ovnha_stamp ends;

    if (!ovnha_repl_exists(record)) {
        ovnha_say(
            f, OVNHA_WARNING,
            "ovnha does not track replication here (%s): cannot determine whether %s is "
            "in sync",
            strcmp(cluster->db->top_kind, "bundle") == 0 ? "the bundle is unguarded"
                                                         : "guard=no",
            node->name);
        ovnha_advise(f, "check replication: run 'ovnha status' on %s", node->name);
    } else if (obstacles & OVNHA_IS_OUT_OF_SYNC) {
        (void)ovnha_find_not_in_sync(f, OVNHA_CRITICAL, cluster, node->name,
                                     OVNHA_REASON_NONE, "", 0);
    } else {
        ovnha_say(f, OVNHA_FINE, "%s is in sync (generation %.8s, number %llu)",
                  node->name, record->generation.uuid,
                  (unsigned long long)record->generation.counter);
    }
    if (obstacles & OVNHA_LACKS_SCORE) {
        /* The daemon may have a reason: see ovnha_explain_not_ready(). */
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NOT_READY, node->name,
                           "%s cannot be promoted: its promotion score is %s", node->name,
                           node->score[0] ? node->score : "not set");
        ovnha_advise(f, "find the cause: run 'ovnha status' on %s", node->name);
    }
    if (obstacles & OVNHA_IS_NOT_READY) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NOT_READY, node->name,
                           "%s could not serve clients", node->name);
        ovnha_advise(f, "find the cause: ovnha status");
    }
    /* A failover goes there all the same; a move can wait until there is a new one. */
    if (ovnha_stamp_read(node->certificate_ends, (time_t)(cluster->now / 1000), &ends)) {
        ovnha_find_certificate(f,
                               ends.at <= cluster->now ? OVNHA_CRITICAL : OVNHA_WARNING,
                               node->name, node->certificate_ends);
    }
}

static void check_bans(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_resource *resource,
                       const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];
        const struct ovnha_cli_location *own =
            ovnha_cli_own_location(cluster, ban->constraint);

        if (strcmp(ban->node, node->name) != 0 ||
            !ovnha_cli_is_named(resource, ban->resource)) {
            continue;
        }
        if (own) {
            ovnha_find_own_constraint(f, own->inactive ? OVNHA_WARNING : OVNHA_CRITICAL,
                                      own);
        } else {
            ovnha_find_ban(f, ban->never ? OVNHA_CRITICAL : OVNHA_WARNING, ban,
                           resource->id);
        }
    }
}

/* What follows the role, on a node where it has failed, does so only by luck. */
static void check_follower(const struct ovnha_cli_cluster *cluster,
                           const struct ovnha_cli_resource *follower,
                           const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    if (follower->blocked) {
        ovnha_find_blocked(f, "", follower->id);
    } else if (!follower->managed) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_VIP_HELD, "",
                           "%s is unmanaged and would not move with the active role",
                           follower->id);
        ovnha_by(f, OVNHA_MANAGE, follower->id);
    }
    for (size_t i = 0; i < cluster->n_failures; i++) {
        if (strcmp(cluster->failure[i].resource, follower->id) == 0 &&
            strcmp(cluster->failure[i].node, node->name) == 0) {
            ovnha_find_failed_action(f, cluster, &cluster->failure[i]);
        }
    }
}

static bool concerns_the_role(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_location *location)
{
    return ovnha_cli_is_named(cluster->db, location->resource) &&
           strcmp(location->role, OVNHA_WORD_UNPROMOTED) != 0 && !location->inactive;
}

static long preference(const struct ovnha_cli_cluster *cluster, const char *node)
{
    long sum = 0;

    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *location = &cluster->location[i];

        if (strcmp(location->node, node) == 0 && concerns_the_role(cluster, location)) {
            sum += ovnha_cli_score(location->score);
        }
    }
    return sum;
}

/* A role that is drawn elsewhere by more than what being the active weighs goes back as
 * soon as nothing holds it. */
static bool is_preferred(const struct ovnha_cli_cluster *cluster, const char *from,
                         const char *to)
{
    return FORMER_SCORE + preference(cluster, from) >
           ACTIVE_SCORE + preference(cluster, to);
}

bool ovnha_cli_role_returns(const struct ovnha_cli_cluster *cluster, const char *from,
                            const char *to)
{
    const struct ovnha_cli_node *target = ovnha_cli_cluster_node(cluster, to);

    return is_preferred(cluster, from, to) ||
           (target && target->hold.effect == OVNHA_HOLD_RETURNS);
}

static void check_preferences(const struct ovnha_cli_cluster *cluster, const char *node,
                              const char *leaving, struct ovnha_findings *f)
{
    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *location = &cluster->location[i];
        const struct ovnha_cli_node *other =
            ovnha_cli_cluster_node(cluster, location->node);
        const bool is_away = (leaving && strcmp(location->node, leaving) == 0) ||
                             (other && (other->standby || !other->online));

        if (location->node[0] && !is_away && concerns_the_role(cluster, location) &&
            ovnha_cli_score(location->score) > 0 &&
            is_preferred(cluster, location->node, node)) {
            ovnha_find_preference(f, OVNHA_CRITICAL, location, cluster->db->id);
        }
    }
}

/* Returns NULL if the relay serves on that node. */
static const char *find_relay_problem(const struct ovnha_cli_cluster *cluster,
                                      const struct ovnha_cli_resource *relay,
                                      const char *node)
{
    if (!ovnha_cli_runs_on(relay, node)) {
        return "is not running";
    }
    return ovnha_cli_is_cut_off(cluster, relay->id, node) ? "has no database" : NULL;
}

/* Refuses `node` if chassis that use a relay at the virtual IP would find none there.
 * If the active node's relay does not serve either, a move makes nothing worse. */
static void check_relays(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node,
                         struct ovnha_findings *findings)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    for (size_t i = 0; active && i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *relay = &cluster->resource[i];

        if (!ovnha_cli_is_relay_at_virtual_ip(relay)) {
            continue;
        }
        const char *problem = find_relay_problem(cluster, relay, node->name);

        if (!problem) {
            ovnha_say(findings, OVNHA_FINE, "the relay %s is running on %s", relay->id,
                      node->name);
        } else if (!find_relay_problem(cluster, relay, active->name)) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "the relay %s %s on %s: chassis that use the virtual IP would not "
                      "be served",
                      relay->id, problem, node->name);
            ovnha_advise(findings, "find the cause: ovnha status");
        }
    }
}

/* It is no refusal, because only a move can show that a firewall is the cause. */
static void check_path(const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    if (node->path == OVNHA_PATH_PRESUMED) {
        return;
    }
    ovnha_say(f, OVNHA_WARNING,
              "%s %s lost its path to the virtual IP: clients may not be served there "
              "until the active role returns",
              node->name, node->path == OVNHA_PATH_LOST ? "has" : "may have");
    ovnha_advise(f, "check the connection of %s to the clients' network: ovnha status",
                 node->name);
}

void ovnha_cli_preflight_target(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_node *node, const char *leaving,
                                struct ovnha_findings *f)
{
    const unsigned obstacles =
        ovnha_impediments_reduce(ovnha_cli_impediments(cluster, node));

    if (obstacles & OVNHA_IS_ABSENT) {
        (void)ovnha_find_absence(f, OVNHA_CRITICAL, cluster, node);
        return;
    }
    if (obstacles & OVNHA_IS_UNMANAGED) {
        (void)ovnha_find_unmanaged(f, OVNHA_CRITICAL, cluster, node);
        return;
    }
    if (node->shutdown) {
        ovnha_say(f, OVNHA_CRITICAL, "%s is shutting down", node->name);
        ovnha_advise(f, "wait until the node has rejoined the cluster: crm_mon -1");
    }
    if (obstacles & OVNHA_IS_STOPPED) {
        ovnha_find_stopped(f, OVNHA_CRITICAL, node->name, cluster->db->id);
    } else if (node->role == OVNHA_CLI_STARTED) {
        ovnha_say(f, OVNHA_CRITICAL, "the resource is not a promotable clone");
        ovnha_advise(f, "ovnha doctor");
    } else {
        check_copy(cluster, node, obstacles, f);
    }
    (void)ovnha_find_failures(f, OVNHA_CRITICAL, cluster, node);
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (one == cluster->db || one->with_promoted) {
            check_bans(cluster, one, node, f);
        }
        if (one->with_promoted) {
            check_follower(cluster, one, node, f);
        }
    }
    check_preferences(cluster, node->name, leaving, f);
    /* The checks above say more about the causes that they know. */
    if (f->worst != OVNHA_CRITICAL &&
        node->hold.effect > (leaving ? OVNHA_HOLD_RETURNS : OVNHA_HOLD_NONE)) {
        ovnha_find_hold(f,
                        node->hold.holder.kind == OVNHA_HOLDER_UNKNOWN ? OVNHA_WARNING
                                                                       : OVNHA_CRITICAL,
                        node);
    }
    check_relays(cluster, node, f);
    check_path(node, f);
}
