/* SPDX-License-Identifier: Apache-2.0 */
/* Which finding is a consequence of which other one. */
#include "fold.h"

#include <string.h>

#include <ovnha/candidacy.h>

#include "cli/view/judge.h"
#include "cli/view/quorum_device.h"
#include "cli/view/survival.h"
#include "damage.h"

/* A possible cause and consequence.  A node is NULL if the finding is about the cluster.
 */
struct pair {
    const struct ovnha_overview *o;
    const struct ovnha_finding *cause, *effect;
    const struct ovnha_overview_node *cause_node, *effect_node;
};

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/*
 * Conditions on the subjects.
 */

static bool always(const struct pair *p)
{
    (void)p;
    return true;
}

static bool cause_is_critical(const struct pair *p)
{
    return p->cause->severity == OVNHA_CRITICAL;
}

static bool same_node(const struct pair *p)
{
    return p->cause_node && p->cause_node == p->effect_node;
}

static bool same_db(const struct pair *p)
{
    return !p->cause->db || !p->effect->db || is(p->cause->db, p->effect->db);
}

static bool same_server(const struct pair *p)
{
    return same_node(p) && same_db(p);
}

static const char *presence_of(const struct ovnha_overview_node *node, const char *name)
{
    const struct ovnha_overview_db *db = ovnha_overview_db(node, name);

    return db ? db->presence : "";
}

/* A server that is not running and a foreign one need different repairs. */
static bool same_presence(const struct pair *p)
{
    return same_node(p) && is(presence_of(p->cause_node, p->cause->db),
                              presence_of(p->effect_node, p->effect->db));
}

/* A hung disk blocks the server of that file, and ovnha then kills all servers. */
static bool file_blocks_server(const struct pair *p)
{
    const struct ovnha_overview_db *db = ovnha_overview_db(p->cause_node, p->cause->db);

    return same_node(p) && db && !db->answered;
}

static bool cause_is_promoted(const struct pair *p)
{
    return p->cause_node && ovnha_overview_is_active(p->o, p->cause_node);
}

static bool cause_was_active(const struct pair *p)
{
    return is(p->cause->node, p->o->cluster.record.active);
}

static bool promoted_but_not_serving(const struct pair *p)
{
    return ovnha_overview_is_active(p->o, p->effect_node) && !p->effect_node->serving;
}

/*
 * Replication.
 */

/* A replica that still replicates proves that the source is not at fault. */
static bool source_is_down(const struct pair *p)
{
    for (size_t i = 0; i < p->o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &p->o->node[i];
        const struct ovnha_overview_db *db = ovnha_overview_db(node, p->effect->db);

        if (node != p->cause_node && db && is(db->link, "replicating")) {
            return false;
        }
    }
    return cause_is_promoted(p) && same_db(p);
}

static bool certificate_blocks_replication(const struct pair *p)
{
    return ovnha_certificate_has_expired(&p->o->cluster, p->cause_node->seen) &&
           (same_node(p) || cause_is_promoted(p));
}

static bool tls_blocks_replication(const struct pair *p)
{
    return p->cause_node->has_unfit_tls && (same_node(p) || cause_is_promoted(p));
}

static bool same_tls_trouble(const struct pair *p)
{
    return p->cause_node && p->effect_node &&
           is(p->cause_node->tls_trouble, p->effect_node->tls_trouble);
}

static bool own_certificate_has_expired(const struct pair *p)
{
    return same_node(p) &&
           ovnha_certificate_has_expired(&p->o->cluster, p->cause_node->seen);
}

static bool same_expiry(const struct pair *p)
{
    return is(p->cause_node->seen->certificate_ends,
              p->effect_node->seen->certificate_ends);
}

/* A node that has diverged, for example, stays out of sync whatever else is repaired. */
static bool can_resync(const struct pair *p)
{
    return !ovnha_reason_has_remedy(p->effect_node->reason_code);
}

static bool same_node_can_resync(const struct pair *p)
{
    return same_node(p) && can_resync(p);
}

static bool resync_repairs_damage(const struct pair *p)
{
    return same_node(p) &&
           ovnha_reason_command(p->effect_node->reason_code) != OVNHA_BY_REINIT;
}

static bool same_reason(const struct pair *p)
{
    return is(p->effect_node->reason, p->o->reason);
}

/*
 * Redundancy.
 */

static bool cause_is_missing_replica(const struct pair *p)
{
    return p->cause_node && !p->cause_node->in_sync && !p->cause_node->excluded;
}

/* A ban, or a voter that is not a cluster node, has no warning of its own. */
static bool cause_prevents_failover(const struct pair *p)
{
    const struct ovnha_overview *o = p->o;
    bool is_voter = false;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->in_sync && !ovnha_overview_is_active(o, node) &&
            (node->banned[0] || !node->in_cluster)) {
            return false;
        }
    }
    for (size_t i = 0; i < o->cluster.record.voters.n; i++) {
        const struct ovnha_overview_node *voter =
            ovnha_overview_node(o, o->cluster.record.voters.voter[i].node);

        if (!voter || !voter->in_cluster) {
            return false;
        }
        is_voter = is_voter || voter == p->cause_node;
    }
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&o->cluster);
    const bool lacks_votes = active && ovnha_loss_ends_quorum(&o->cluster, active);

    return p->cause_node && (is_voter || p->cause_node->in_sync ||
                             (lacks_votes && !p->cause_node->seen->online));
}

static bool only_quorum_prevents_failover(const struct pair *p)
{
    const struct ovnha_cli_cluster *cluster = &p->o->cluster;
    const struct ovnha_survival survival =
        ovnha_judge_loss(cluster, p->o, ovnha_cli_cluster_promoted(cluster));

    return !survival.data[0] && !survival.voters[0];
}

/*
 * Promotion.
 */

/* The obstacle is in Pacemaker: a node qualifies, or there is no daemon to object. */
static bool daemon_allows_promotion(const struct pair *p)
{
    bool qualifies = !p->o->helper_known;

    for (size_t i = 0; i < p->o->n_nodes; i++) {
        qualifies =
            qualifies || is(p->o->node[i].candidacy, ovnha_candidacy_to_str(OVNHA_MAY));
    }
    return qualifies && p->o->n_awaited == 0 &&
           !ovnha_reason_has_remedy(p->o->reason_code);
}

static bool cause_qualifies_without_score(const struct pair *p)
{
    return is(p->cause_node->candidacy, ovnha_candidacy_to_str(OVNHA_MAY)) &&
           ovnha_cli_score(p->cause_node->seen->score) < 0;
}

static bool effect_is_awaited(const struct pair *p)
{
    return ovnha_overview_awaits(p->o, p->effect->node);
}

/* A node that is awaited although its daemon responds has another fault. */
static bool only_cause_is_awaited(const struct pair *p)
{
    return p->o->n_awaited == 1 && ovnha_overview_awaits(p->o, p->cause->node) &&
           p->cause_node->heard != OVNHA_HEARD_ALL;
}

static bool all_in_sync_are_damaged(const struct pair *p)
{
    for (size_t i = 0; i < p->o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &p->o->node[i];
        bool damaged = false;

        for (size_t d = 0; d < node->n_dbs; d++) {
            damaged =
                damaged || (node->db[d].damage.file[0] && !node->db[d].damage.repaired);
        }
        if (node->in_sync && !damaged) {
            return false;
        }
    }
    return p->cause_node->in_sync && p->o->n_awaited == 0;
}

static bool cause_was_promoted_manually(const struct pair *p)
{
    return !p->cause_node->seen->managed && p->cause_node->serving;
}

/* Two writable nodes are not folded: the promoted one then has no such finding. */
static bool role_was_moved_manually(const struct pair *p)
{
    return !p->effect_node->seen->managed && same_db(p);
}

/*
 * Failed actions.
 */

static bool has_failed(const struct ovnha_finding *finding, const char *resource,
                       const char *task)
{
    return is(finding->failure->resource, resource) &&
           (!task || is(finding->failure->task, task));
}

static bool databases_failed_there(const struct pair *p)
{
    return same_node(p) && has_failed(p->cause, p->o->resource, NULL);
}

static bool promotion_failed(const struct pair *p)
{
    return (has_failed(p->cause, p->o->resource, "start") ||
            has_failed(p->cause, p->o->resource, "promote")) &&
           daemon_allows_promotion(p);
}

static bool vip_failed(const struct pair *p)
{
    return has_failed(p->cause, p->o->vip, "start");
}

static bool vip_failed_to_stop(const struct pair *p)
{
    return same_node(p) && has_failed(p->cause, p->o->vip, "stop");
}

static bool stop_failed_there(const struct pair *p)
{
    return same_node(p) && has_failed(p->effect, p->o->resource, "stop");
}

static bool failed_before_damage_was_found(const struct pair *p)
{
    const struct ovnha_overview_db *db = ovnha_overview_db(p->cause_node, p->cause->db);

    return db && ovnha_damage_explains(p->o, p->cause_node, db, p->effect->failure);
}

static bool same_failure(const struct pair *p)
{
    const struct ovnha_cli_failure *other = p->effect->failure;

    return !same_node(p) && has_failed(p->cause, other->resource, other->task) &&
           is(p->cause->failure->reason, other->reason);
}

/*
 * The rules.
 */

#define F(name) OVNHA_FINDING_##name

#define NODE_DOWN                                                                        \
    F(UNCLEAN), F(OFFLINE), F(JOINING), F(STANDBY), F(STOPPED), F(FAILCOUNT),            \
        F(BLOCKED), F(NO_HELPER)
#define SERVER_DOWN F(SERVER_ABSENT), F(SERVER_SILENT), F(SERVER_BUSY)

#define KINDS_MAX 12

/* The first rule that matches a finding decides. */
static const struct rule {
    enum ovnha_finding_kind causes[KINDS_MAX], effects[KINDS_MAX];
    bool (*applies)(const struct pair *p);
} rules[] = {
    /* Without quorum, Pacemaker neither fences nor starts anything. */
    {{F(NO_QUORUM)},
     {F(NOBODY_PROMOTED), F(HISTORIES_DIFFER), F(ROLE_MOVES), F(NO_DC), F(OFFLINE),
      F(UNCLEAN), F(STOPPED), F(ONE_IN_SYNC), F(NO_SUCCESSOR)},
     always},

    /* Split brain. */
    {{F(NOT_FENCED)}, {F(OFFLINE)}, same_node},
    {{F(SEVERAL_PROMOTED)}, {F(NOT_ACTIVE), F(NORTHD)}, promoted_but_not_serving},
    {{F(SEVERAL_PROMOTED)}, {F(NOT_REPLICATING), F(ONE_IN_SYNC)}, always},

    /* Manual promotion and maintenance. */
    {{F(NOT_ACTIVE)}, {F(NOT_BACKUP)}, role_was_moved_manually},
    {{F(NOT_ACTIVE)}, {F(NORTHD)}, same_node},
    {{F(NOT_BACKUP)}, {F(NOBODY_PROMOTED)}, cause_was_promoted_manually},

    /* Why no node is promoted. */
    {{F(NO_FENCING)}, {F(NOBODY_PROMOTED), F(STOPPED)}, cause_is_critical},
    {{F(FILE_MISMATCH)}, {F(NOBODY_PROMOTED)}, always},
    {{F(FILE_DAMAGED)}, {F(NOBODY_PROMOTED)}, all_in_sync_are_damaged},
    {{F(UNCLEAN), F(STANDBY), F(JOINING), F(STOPPED), F(FAILCOUNT)},
     {F(NOBODY_PROMOTED)},
     only_cause_is_awaited},
    {{F(MAINTENANCE_MODE), F(UNMANAGED), F(UNCLEAN)},
     {F(NOBODY_PROMOTED)},
     daemon_allows_promotion},
    {{F(FAILED_ACTION)}, {F(NOBODY_PROMOTED)}, promotion_failed},
    {{F(NOT_READY)}, {F(NOBODY_PROMOTED)}, cause_qualifies_without_score},
    {{F(UNCLEAN), F(OFFLINE), F(STANDBY)}, {F(ROLE_MOVES)}, cause_was_active},
    {{F(NOBODY_PROMOTED), F(HISTORIES_DIFFER)}, {F(OFFLINE)}, effect_is_awaited},
    {{F(TARGET_ROLE)}, {F(STOPPED)}, always},
    {{F(ALL_BANNED)}, {F(BANNED)}, always},
    {{F(NOBODY_PROMOTED), F(ROLE_MOVES), F(TARGET_ROLE)},
     {F(NO_GENERATION), F(ONE_IN_SYNC)},
     always},

    /* Clients that are not served.  The first four rules have better diagnoses. */
    {{F(VIP_DOWN), F(VIP_ELSEWHERE), F(VIP_NOT_SERVED)}, {F(NOT_SERVED)}, always},
    {{F(VIP_CONFLICT)}, {F(NOT_SERVED), F(GAVE_WAY), F(PORT_UNREACHABLE)}, always},
    {{F(NO_CARRIER), F(NOT_LISTENING), F(GATE_DOWN), F(OPEN_FILES)},
     {F(NOT_SERVED)},
     same_server},
    {{F(CERTIFICATE)}, {F(NOT_SERVED)}, own_certificate_has_expired},
    {{F(NOT_SERVED)}, {F(NOT_REPLICATING)}, source_is_down},
    {{F(NOT_SERVED)}, {F(GAVE_WAY)}, always},
    {{F(NOT_SERVED)}, {F(PORT_UNREACHABLE)}, same_node},

    /* A lost active node or server. */
    {{F(UNCLEAN)}, {F(NO_DC)}, always},
    {{F(UNCLEAN)},
     {F(VIP_DOWN), F(VIP_ELSEWHERE), F(ONE_IN_SYNC), F(NO_SUCCESSOR)},
     cause_is_promoted},
    {{F(UNCLEAN), F(NO_HELPER), F(SILENT_HELPER), F(NOT_ACTIVE), SERVER_DOWN},
     {F(NOT_REPLICATING)},
     source_is_down},

    {{F(GATE_DOWN)}, {F(NOT_LISTENING)}, same_server},
    {{F(GATE_DOWN), F(REPLICATION_PORT_CLOSED)}, {F(NOT_REPLICATING)}, source_is_down},
    {{F(SERVER_ABSENT)}, {F(GATE_DOWN)}, same_server},
    {{F(NO_PROXY)}, {F(NO_HELPER), F(SILENT_HELPER), F(NOT_IN_SYNC)}, same_node},

    {{F(NORTHD), SERVER_DOWN, F(DISK)}, {F(NORTHD_STALLED)}, same_node},
    {{F(GATE_NOT_READY), F(DISK), F(RELAY_STOPPED)}, {F(NOT_READY)}, same_node},
    {{F(CERTIFICATE)}, {F(NOT_READY)}, own_certificate_has_expired},
    {{F(NOBODY_PROMOTED), F(HISTORIES_DIFFER), F(VIP_DOWN), F(VIP_ELSEWHERE),
      F(NO_QUORUM), F(TARGET_ROLE)},
     {F(RELAYS_LOST), F(RELAY_CUT_OFF)},
     always},

    /* Why a replica does not replicate, or is out of sync. */
    {{F(TLS_FILES)}, {F(NOT_REPLICATING)}, tls_blocks_replication},
    {{F(NOT_READY)}, {F(NOT_REPLICATING)}, same_node},
    {{F(DISK)}, {F(NOT_REPLICATING), SERVER_DOWN}, same_server},
    {{F(CERTIFICATE)}, {F(NOT_REPLICATING)}, certificate_blocks_replication},
    {{F(FILE_DAMAGED)}, {F(SERVER_ABSENT)}, same_server},
    {{F(FILE)}, {SERVER_DOWN}, file_blocks_server},
    {{F(DISK), F(NOT_REPLICATING), SERVER_DOWN}, {F(LAG)}, same_server},
    {{F(FILE_MISMATCH)},
     {F(NOT_IN_SYNC), F(NOT_REPLICATING), F(FILE_DAMAGED)},
     same_node},
    {{F(FILE_DAMAGED)}, {F(NOT_IN_SYNC)}, resync_repairs_damage},
    {{F(NOT_DURABLE)}, {F(NOT_IN_SYNC)}, same_node_can_resync},
    {{F(DISK), F(NOT_REPLICATING), F(NOT_BACKUP), F(LAG), F(NO_HELPER), F(SILENT_HELPER),
      SERVER_DOWN},
     {F(NOT_IN_SYNC)},
     same_node_can_resync},
    {{F(NO_QUORUM), F(SEVERAL_PROMOTED)}, {F(NOT_IN_SYNC)}, can_resync},
    {{F(NOBODY_PROMOTED)}, {F(NOT_IN_SYNC)}, same_reason},
    {{F(NOBODY_PROMOTED), F(ROLE_MOVES), F(TARGET_ROLE)}, {F(NOT_IN_SYNC)}, can_resync},

    /* Why no failover is possible. */
    {{F(NO_FENCING)}, {F(CANNOT_FENCE)}, always},
    {{F(QUORUM_DEVICE)}, {F(NO_SUCCESSOR)}, only_quorum_prevents_failover},
    {{NODE_DOWN, F(NOT_IN_SYNC), F(OTHER_HISTORY)},
     {F(ONE_IN_SYNC), F(SYNCHRONOUS_DEGRADED)},
     cause_is_missing_replica},
    {{F(SYNCHRONOUS_DEGRADED), F(SYNCHRONOUS_BLOCKED)}, {F(ONE_IN_SYNC)}, always},
    {{NODE_DOWN, F(MAINTENANCE), F(UNMANAGED), F(NOT_READY), F(OTHER_HISTORY)},
     {F(NO_SUCCESSOR)},
     cause_prevents_failover},

    /* Failed actions. */
    {{F(BLOCKED)}, {F(FAILED_ACTION)}, stop_failed_there},
    {{F(FILE_REPAIRED)}, {F(FAILED_ACTION)}, failed_before_damage_was_found},
    {{F(FAILED_ACTION)}, {F(FAILCOUNT), F(STOPPED)}, databases_failed_there},
    {{F(FAILED_ACTION)}, {F(VIP_DOWN)}, vip_failed},
    {{F(FAILED_ACTION)}, {F(VIP_ELSEWHERE)}, vip_failed_to_stop},
};

static bool is_in(enum ovnha_finding_kind kind,
                  const enum ovnha_finding_kind list[KINDS_MAX])
{
    for (size_t i = 0; i < KINDS_MAX && list[i] != F(NONE); i++) {
        if (list[i] == kind) {
            return true;
        }
    }
    return false;
}

/* Whether the effect is the same finding for another database or node. */
static bool is_repetition(const struct pair *p)
{
    if (p->cause->kind != p->effect->kind) {
        return false;
    }
    return ovnha_finding_has(p->effect, OVNHA_ONCE_PER_CLUSTER) ||
           (ovnha_finding_has(p->effect, OVNHA_ONCE_PER_NODE) && same_presence(p)) ||
           (p->effect->kind == F(CERTIFICATE) && same_expiry(p)) ||
           (p->effect->kind == F(TLS_FILES) && same_tls_trouble(p)) ||
           (p->effect->kind == F(FAILED_ACTION) && same_failure(p));
}

/* What the operator must still learn of a folded finding.  The others are in the node
 * table, or follow from the cause. */
static const char *impact_of(const struct ovnha_overview *o,
                             const struct ovnha_finding *finding)
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(&o->cluster);

    if (finding->kind == F(NOBODY_PROMOTED)) {
        return "no node is promoted";
    }
    if (finding->kind == F(ONE_IN_SYNC) || finding->kind == F(NO_SUCCESSOR)) {
        return promoted && promoted->online ? finding->text : NULL;
    }
    if (finding->kind == F(NOT_REPLICATING)) {
        return "replication is interrupted";
    }
    return ovnha_finding_has(finding, OVNHA_SHOWS_IMPACT) ? finding->text : NULL;
}

/*
 * Applying them.
 */

/* While the rules are applied, root[] holds the direct cause. */
static size_t find_root(const struct ovnha_folding *folding, size_t i)
{
    while (folding->root[i] != i) {
        i = folding->root[i];
    }
    return i;
}

static size_t find_cause(const struct ovnha_overview *o, const struct ovnha_findings *f,
                         const struct ovnha_folding *folding, size_t effect)
{
    struct pair p = {.o = o,
                     .effect = &f->finding[effect],
                     .effect_node = ovnha_overview_node(o, f->finding[effect].node)};

    for (size_t r = 0; r < sizeof rules / sizeof rules[0]; r++) {
        const struct rule *rule = &rules[r];

        for (size_t i = 0; i < f->n && is_in(p.effect->kind, rule->effects); i++) {
            p.cause = &f->finding[i];
            p.cause_node = ovnha_overview_node(o, p.cause->node);

            if (is_in(p.cause->kind, rule->causes) && find_root(folding, i) != effect &&
                rule->applies(&p)) {
                return i;
            }
        }
    }
    for (size_t i = 0; i < effect; i++) {
        p.cause = &f->finding[i];
        p.cause_node = ovnha_overview_node(o, p.cause->node);
        if (folding->root[i] == i && is_repetition(&p)) {
            return i;
        }
    }
    return effect;
}

/* Each impact once in a group, and none for a repetition of the root cause. */
static void add_impact(const struct ovnha_overview *o, const struct ovnha_findings *f,
                       struct ovnha_folding *folding, size_t i)
{
    const size_t root = folding->root[i];
    const char *impact = impact_of(o, &f->finding[i]);

    if (!impact || f->finding[i].kind == f->finding[root].kind) {
        return;
    }
    for (size_t k = 0; k < i; k++) {
        const bool is_twin = f->finding[k].kind == f->finding[i].kind &&
                             is(f->finding[k].node, f->finding[i].node);

        if (folding->root[k] == root && folding->impact[k] &&
            (is_twin || is(folding->impact[k], impact))) {
            return;
        }
    }
    folding->impact[i] = impact;
}

/* Whether clients may be served although this partition has no promoted node: by another
 * partition, or by a node that was promoted manually. */
static bool may_be_served(const struct ovnha_overview *o,
                          const struct ovnha_finding *cause)
{
    return cause->kind == F(NO_QUORUM) || cause->kind == F(NOT_FENCED) ||
           (cause->kind == F(NOT_BACKUP) && (!o->vip[0] || is(o->vip_node, cause->node)));
}

/* An outage must not hide behind its root cause, nor behind a next step that can wait. */
static void note_outage(const struct ovnha_overview *o, const struct ovnha_findings *f,
                        struct ovnha_folding *folding, size_t i)
{
    const size_t root = folding->root[i];
    const struct ovnha_finding *one = &f->finding[i], *cause = &f->finding[root];

    if (i == root || one->severity != OVNHA_CRITICAL || may_be_served(o, cause) ||
        !ovnha_finding_has(one, OVNHA_IS_OUTAGE)) {
        return;
    }
    folding->outage[root] = true;
    /* The transition waits for fencing, but not for a node's return.  outage.c may
     * have found a better step than that of a setting or a stopped instance. */
    if ((one->kind == F(ROLE_MOVES) && cause->kind != F(UNCLEAN)) ||
        (ovnha_remedy_has_commands(&one->remedy) && cause->kind == F(STOPPED)) ||
        cause->kind == F(MAINTENANCE_MODE) || cause->kind == F(UNMANAGED)) {
        folding->remedy[root] = i;
    }
}

void ovnha_fold(const struct ovnha_overview *o, const struct ovnha_findings *f,
                struct ovnha_folding *folding)
{
    memset(folding, 0, sizeof *folding);
    for (size_t i = 0; i < f->n; i++) {
        folding->root[i] = folding->remedy[i] = i;
    }
    for (size_t i = 0; i < f->n; i++) {
        folding->root[i] = find_cause(o, f, folding, i);
    }
    for (size_t i = 0; i < f->n; i++) {
        const size_t root = find_root(folding, i);

        folding->root[i] = root;
        if (f->finding[i].severity > folding->severity[root]) {
            folding->severity[root] = f->finding[i].severity;
        }
        add_impact(o, f, folding, i);
        note_outage(o, f, folding, i);
    }
    for (int severity = OVNHA_CRITICAL; severity >= OVNHA_FINE; severity--) {
        for (size_t i = 0; i < f->n; i++) {
            if (folding->root[i] == i && (int)folding->severity[i] == severity) {
                folding->cause[folding->n_causes++] = i;
                folding->n_problems += severity != OVNHA_FINE;
            }
        }
    }
}
