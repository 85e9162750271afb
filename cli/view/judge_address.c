/* SPDX-License-Identifier: Apache-2.0 */
/* Names what holds the virtual IP, and the command that releases it. */
#include "judge_address.h"

#include "judge.h"
#include "takeover.h"
#include "vip.h"

#define PHRASE_SIZE 300

static const char *describe(const struct ovnha_cli_holder *holder, char text[PHRASE_SIZE])
{
    switch (holder->kind) {
    case OVNHA_HOLDER_CONSTRAINT:
        snprintf(text, PHRASE_SIZE, "constraint %s", holder->id);
        break;
    case OVNHA_HOLDER_META:
        snprintf(text, PHRASE_SIZE, "the %s setting of %s", holder->name, holder->id);
        break;
    case OVNHA_HOLDER_LOCK:
        snprintf(text, PHRASE_SIZE, "the shutdown lock of %s on %s", holder->id,
                 holder->name);
        break;
    case OVNHA_HOLDER_FAILURE:
        snprintf(text, PHRASE_SIZE, "the failure of %s on %s", holder->id, holder->name);
        break;
    case OVNHA_HOLDER_UNKNOWN:
        return "Pacemaker's configuration";
    }
    return text;
}

static void by_lifting(struct ovnha_findings *f, const struct ovnha_cli_holder *holder)
{
    const char *id = holder->id, *name = holder->name;

    switch (holder->kind) {
    case OVNHA_HOLDER_CONSTRAINT:
        if (holder->value && holder->value[0]) {
            ovnha_advise(f, "wait for the %s that has created the constraint",
                         holder->value);
            break;
        }
        if (!ovnha_is_left_behind(id)) {
            ovnha_advise(f, "change the constraint, or delete it");
        }
        ovnha_by(f, OVNHA_DELETE_CONSTRAINT, id);
        break;
    case OVNHA_HOLDER_META:
        ovnha_by(f, OVNHA_SET_META, id, name, holder->value);
        break;
    case OVNHA_HOLDER_LOCK:
        ovnha_by(f, OVNHA_REFRESH, id, "--node", name);
        break;
    case OVNHA_HOLDER_FAILURE:
        ovnha_advise(f, "fix the cause, then");
        ovnha_by(f, OVNHA_CLEAN_UP, id);
        break;
    case OVNHA_HOLDER_UNKNOWN:
        ovnha_advise(f,
                     "check its colocation with the active role, and its scores: ovnha "
                     "doctor; crm_simulate --live-check --show-scores");
        break;
    }
}

void ovnha_find_hold(struct ovnha_findings *f, enum ovnha_severity severity,
                     const struct ovnha_cli_node *node)
{
    char text[PHRASE_SIZE];
    const char *holder = describe(&node->hold.holder, text);

    if (node->role == OVNHA_CLI_PROMOTED) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_VIP_HELD, "",
                           "%s keeps the virtual IP from the active node", holder);
    } else if (node->hold.effect == OVNHA_HOLD_RETURNS) {
        ovnha_findings_add(
            f, severity, OVNHA_FINDING_VIP_HELD, "",
            "%s would move the virtual IP and the active role away from %s "
            "after a switchover",
            holder, node->name);
    } else {
        ovnha_findings_add(
            f, severity, OVNHA_FINDING_VIP_HELD, "",
            "%s keeps the virtual IP from %s: a switchover there would fail", holder,
            node->name);
    }
    by_lifting(f, &node->hold.holder);
}

void ovnha_find_holds(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster)
{
    bool is_any_free = false;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        is_any_free = is_any_free || (ovnha_cli_could_take_over(cluster, node) &&
                                      node->hold.effect == OVNHA_HOLD_NONE);
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (node->hold.effect != OVNHA_HOLD_NONE && node->role != OVNHA_CLI_PROMOTED) {
            ovnha_find_hold(f, is_any_free ? OVNHA_FINE : OVNHA_WARNING, node);
        }
    }
}

void ovnha_by_lifting_hold(struct ovnha_findings *f, const struct ovnha_cli_node *node)
{
    const struct ovnha_cli_holder *holder = &node->hold.holder;
    char text[PHRASE_SIZE];

    if (holder->kind != OVNHA_HOLDER_UNKNOWN && holder->kind != OVNHA_HOLDER_FAILURE) {
        by_lifting(f, holder);
        ovnha_advise(f, "%s holds it; to release it", describe(holder, text));
    }
}

void ovnha_find_address_conflict(struct ovnha_findings *f, enum ovnha_severity severity,
                                 const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    if (!cluster->claimants[0]) {
        return;
    }
    ovnha_findings_add(
        f, severity, OVNHA_FINDING_VIP_CONFLICT, "",
        "another machine answers for the virtual IP %s: replies come from %s",
        ovnha_cli_vip_address(cluster), cluster->claimants);
    ovnha_advise(
        f,
        "remove the address from the machine whose MAC address is not in 'ip link' "
        "on %s; if that is a router with proxy ARP, check the firewall instead",
        active ? active->name : "the cluster's nodes");
}
