/* SPDX-License-Identifier: Apache-2.0 */
/* The next step of an outage that Pacemaker would end if it were allowed to. */
#include "outage.h"

#include <string.h>

#include "cli/view/judge.h"
#include "cli/view/lockout.h"
#include "libovnha/base/shell_word.h"

/* This includes every kind of maintenance. */
static bool is_unmanaged(const struct ovnha_cli_node *seen)
{
    return seen->maintenance || (seen->online && !seen->managed && !seen->blocked);
}

static bool is_barred(const struct ovnha_overview_node *node)
{
    return is_unmanaged(node->seen) || node->seen->standby || node->banned[0];
}

bool ovnha_has_candidate(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->seen->online && !is_barred(node) &&
            ovnha_cli_score(node->seen->score) > 0) {
            return true;
        }
    }
    return false;
}

/* A standby stops the node's daemon, and with it the vote that would end the outage. */
static bool keeps_vote_away(const struct ovnha_overview *o,
                            const struct ovnha_overview_node *node)
{
    return node->seen->standby && o->reason_code == OVNHA_REASON_AWAITS_VOTERS;
}

/* Whether the outage needs that node, if it is online. */
static bool is_needed(const struct ovnha_overview *o, const struct ovnha_finding *outage,
                      const struct ovnha_overview_node *node)
{
    if (outage->kind != OVNHA_FINDING_NOBODY_PROMOTED) {
        return is_unmanaged(node->seen) &&
               (strcmp(node->name, outage->node) == 0 ||
                (node->in_sync && outage->kind == OVNHA_FINDING_SYNCHRONOUS_BLOCKED));
    }
    if (ovnha_has_candidate(o)) {
        return false;
    }
    if (o->n_awaited > 0) {
        return ovnha_overview_awaits(o, node->name) &&
               (is_unmanaged(node->seen) || keeps_vote_away(o, node));
    }
    return (!node->seen->standby && ovnha_cli_score(node->seen->score) > 0) ||
           (node->in_sync && node->reason_code != OVNHA_REASON_MAY_LACK_WRITES);
}

/* Pacemaker fences a lost node before anything else.  It also fences one that has left
 * with its instance, as soon as it manages that again, which could lose writes. */
static bool by_absent_node(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    if (ovnha_by_ending_lockout(f, o, o->cluster.record.active)) {
        return true;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_cli_node *seen = o->node[i].seen;
        const bool may_run = ovnha_cli_role_runs(seen->role) ||
                             (o->holder_untracked &&
                              strcmp(o->node[i].name, o->cluster.record.active) == 0);

        /* The databases of a node can outlive its Pacemaker, which alone recovers them.
         */
        const bool lacks_pacemaker = seen->pending && (may_run || o->node[i].in_sync);

        if (seen->unclean || lacks_pacemaker) {
            return ovnha_find_absence(f, OVNHA_CRITICAL, &o->cluster, seen);
        }
        if (o->node[i].in_cluster && !seen->online && may_run &&
            (seen->maintenance || o->cluster.maintenance_mode ||
             o->cluster.db->left_alone)) {
            ovnha_by_managing(f, &o->cluster, seen);
            ovnha_advise(f,
                         "if %s is running, restore its network and start its cluster; "
                         "if not, let Pacemaker replace it",
                         seen->name);
            return true;
        }
    }
    return false;
}

static bool by_barred_node(const struct ovnha_overview *o,
                           const struct ovnha_finding *outage, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (!node->seen->online || !is_barred(node) || !is_needed(o, outage, node)) {
            continue;
        }
        if (is_unmanaged(node->seen)) {
            ovnha_by_managing(f, &o->cluster, node->seen);
        } else if (node->seen->standby) {
            ovnha_by(f, OVNHA_END_STANDBY, node->name);
        } else {
            ovnha_by(f, OVNHA_DELETE_CONSTRAINT, node->banned);
        }
        ovnha_advise(f, "let Pacemaker restore the service with %s", node->name);
        return true;
    }
    return false;
}

static bool by_cluster(const struct ovnha_overview *o, const struct ovnha_finding *outage,
                       struct ovnha_findings *f)
{
    if (!o->cluster.maintenance_mode && !o->cluster.db->left_alone) {
        return false;
    }
    ovnha_by_managing(f, &o->cluster, NULL);
    ovnha_advise(f, "%slet Pacemaker restore the service",
                 outage->kind == OVNHA_FINDING_NOBODY_PROMOTED
                     ? "to promote by hand, " OVNHA_SEE_MANUAL_PROMOTION "; otherwise "
                     : "");
    return true;
}

/* A node that may have newer data is awaited even if it is off. */
static bool confirmation_helps(const struct ovnha_overview *o,
                               const struct ovnha_overview_node *node)
{
    if (!node->in_cluster || node->seen->online || !node->may_run[0]) {
        return false;
    }
    if (o->holder_untracked && strcmp(node->name, o->cluster.record.active) == 0) {
        return true;
    }
    return !ovnha_overview_awaits(o, node->name) ||
           o->reason_code == OVNHA_REASON_AWAITS_VOTERS;
}

bool ovnha_by_unknown_node(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const char *name = o->node[i].name;

        if (confirmation_helps(o, &o->node[i])) {
            ovnha_advise(f, "if %s is running", name);
            ovnha_run(f, OVNHA_START_CLUSTER, name);
            ovnha_then(
                f,
                "if not, verify that it is powered off, then: pcs stonith confirm %s (it %.100s)",
                OVNHA_SHELL(name), o->node[i].may_run);
            return true;
        }
    }
    return false;
}

/* Only these outages can last because a node is not known to be off. */
static bool by_evidence(const struct ovnha_overview *o,
                        const struct ovnha_finding *outage, struct ovnha_findings *f)
{
    const bool may_lack_evidence = outage->kind == OVNHA_FINDING_NOBODY_PROMOTED ||
                                   outage->kind == OVNHA_FINDING_SYNCHRONOUS_BLOCKED;

    return may_lack_evidence && ovnha_by_unknown_node(o, f);
}

/* The address may be on an unclean node, so Pacemaker starts it nowhere else. */
static bool by_unclean_node(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].seen->unclean) {
            return ovnha_find_absence(f, OVNHA_CRITICAL, &o->cluster, o->node[i].seen);
        }
    }
    return false;
}

static bool find_step(const struct ovnha_overview *o, const struct ovnha_finding *outage,
                      struct ovnha_findings *f)
{
    if (outage->kind == OVNHA_FINDING_VIP_DOWN) {
        return !ovnha_remedy_has_commands(&outage->remedy) && by_unclean_node(o, f);
    }
    if (!ovnha_finding_has(outage, OVNHA_AWAITS_PACEMAKER)) {
        return false;
    }
    if (!outage->node[0] && ovnha_reason_has_remedy(o->reason_code)) {
        return false;
    }
    return by_absent_node(o, f) || by_cluster(o, outage, f) ||
           by_barred_node(o, outage, f) || by_evidence(o, outage, f);
}

void ovnha_advise_on_outages(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < f->n && o->cluster_known && o->cluster.quorate; i++) {
        struct ovnha_finding *outage = &f->finding[i];
        struct ovnha_findings found = {.n = 1};

        if (outage->severity == OVNHA_CRITICAL && find_step(o, outage, &found)) {
            outage->remedy = *OVNHA_LAST_REMEDY(&found);
        }
    }
}
