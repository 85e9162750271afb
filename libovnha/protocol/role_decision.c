/* SPDX-License-Identifier: Apache-2.0 */
/* Decides this node's role, verdict and score, and its response to Pacemaker. */
#include "role_decision.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/publication.h>
#include <ovnha/text.h>

#include "libovnha/protocol/majority.h"

/* Pacemaker moves the virtual IP for each promotion, so a claim that the holder has
 * ignored is not repeated sooner. */
#define HOLDER_STAYS_MS 300000

/* For a current view after a loss of quorum, because the policy may have just changed. */
#define POLICY_MS 300

#define NEVER OVNHA_SCORE_NEVER

/* One decision in progress. */
struct turn {
    const struct ovnha_role_facts *facts;
    struct ovnha_role_memory *memory;
    struct ovnha_role_decision *out;

    const char *better_node; /* for which this lagging node waits, or NULL */
    const char *voter;       /* without which it has no majority, or NULL */
    const char *successor;   /* to which it gives way, or NULL */
    bool is_active;          /* its servers are, or may be behind their silence */
    bool is_vacant;          /* no node was promoted after it had given way */

    /* The votes for another node's promotion. */
    bool is_needed; /* the others with a proof are no majority without this one */
    bool can_leave; /* the others are exactly half, and suffice once it is off */
    bool must_go;   /* no client can write here, whichever node would do better */
    bool is_in_way; /* it does not serve, and a node that could is waiting for it */
};

/* The last row of a table always applies.  The manual and the tests refer to a row by its
 * name.  `subject` replaces "%s" in the text. */
struct row {
    const char *name;
    bool applies;
    int result;
    const char *text, *subject;
    enum ovnha_reason code;
};

static const struct row *first(const struct row *row)
{
    while (!row->applies) {
        row++;
    }
    return row;
}

/* A long subject is cut, so that the next step after it remains. */
static void explain(const struct row *row, char *text, size_t size)
{
    const char *mark = strstr(row->text, "%s");

    if (mark && row->subject) {
        snprintf(text, size, "%.*s%.*s%s", (int)(mark - row->text), row->text,
                 (int)(size - strlen(row->text)), row->subject, mark + 2);
    } else {
        ovnha_text_copy(text, size, row->text);
    }
}

static void report(const struct row *row, struct ovnha_deciding_row *deciding)
{
    deciding->name = row->name;
    explain(row, deciding->reason, sizeof deciding->reason);
}

static bool is_replica_score(int score)
{
    return score > NEVER && score < OVNHA_SCORE_ACTIVE;
}

/* The score and the reports of such an instance stay as they are. */
static bool is_in_transit(const struct ovnha_role_facts *f)
{
    return f->is_recovering || f->is_stopping;
}

static const struct ovnha_peer_facts *find_peer(const struct ovnha_role_facts *f,
                                                const char *name)
{
    static const struct ovnha_peer_facts unheard;

    for (size_t p = 0; p < f->n_peers; p++) {
        if (strcmp(f->peer[p].name, name) == 0) {
            return &f->peer[p];
        }
    }
    return &unheard;
}

static bool lags_behind_live_active(const struct ovnha_role_facts *f)
{
    const struct ovnha_peer_facts *active = find_peer(f, f->record->active);

    return ovnha_repl_is_lagging(f->record, f->replication->self) && active->is_present &&
           active->measures;
}

/* Whoever has configured the cluster like this accepts the risk. */
static bool serves_without_quorum(const struct ovnha_role_facts *f)
{
    return f->service.freezes || (f->is_unmanaged && !f->service.has_rival);
}

/*
 * The tables.
 */

#define AWAITS_SUCCESSOR                                                                 \
    "is waiting for %s to take over, because its own promotion failed"

/* clang-format off */

/* `verdict` and `grounds` have the result of promotion.c so far. */
static void decide_verdict(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    struct ovnha_candidacy_verdict *verdict = &t->out->verdict;
    const enum ovnha_candidacy data = verdict->candidacy;
    const enum ovnha_reason code = t->out->grounds.code;
    const bool is_listed = ovnha_repl_is_listed(f->record, f->replication->self);
    const struct row *row = first((const struct row[]){
        {"files-not-loaded", f->needs_restart, OVNHA_MAY_NOT,
         "its servers have not loaded the present database files, and must be restarted",
         NULL, OVNHA_REASON_NEEDS_RESTART},
        {"file-damaged", f->damage && data != OVNHA_MUST_WAIT, OVNHA_MAY_NOT,
         "%s; this node must resync from an active node, or see 'ovnha accept-loss'",
         f->damage, OVNHA_REASON_FILE_DAMAGED},
        {"file-rewritten", f->rewritten_file && data == OVNHA_MAY_NOT && is_listed, OVNHA_MAY_NOT,
         "%s was rewritten by ovsdb-tool and cannot be verified against a clean shutdown; "
         "if it is this node's latest file, run 'ovnha accept-loss'",
         f->rewritten_file, OVNHA_REASON_FILE_REPLACED},
        {"instance-stopped", f->is_stopping && f->node.condition == OVNHA_COPY_STOPPED &&
                             code == OVNHA_REASON_DATABASES_UNREADABLE, OVNHA_MAY_NOT,
         "its instance is stopped", NULL, code},
        /* The header lists these conditions. */
        {"replication", data != OVNHA_MAY, data, verdict->reason, NULL, code},
        {"vote-missing", t->memory->awaits_vote, OVNHA_MUST_WAIT,
         "is waiting for the vote of %s, or for Pacemaker to confirm that it is off",
         t->voter, OVNHA_REASON_AWAITS_VOTERS},
        {"lagging", t->better_node, OVNHA_MUST_WAIT,
         "is waiting for %s, which may have writes that this lagging replica lacks",
         t->better_node, OVNHA_REASON_AWAITS_NODES},
        {"promotion-failed", t->out->takeover.cause == OVNHA_FAILED_PROMOTION, OVNHA_MUST_WAIT,
         AWAITS_SUCCESSOR, t->successor, OVNHA_REASON_AWAITS_NODES},
        {"promotable", true, OVNHA_MAY, verdict->reason, NULL, code},
    });

    report(row, &t->out->row.verdict);
    if (row->text != verdict->reason) {
        t->out->grounds.condition = OVNHA_NEEDS_NOTHING;
    }
    verdict->candidacy = (enum ovnha_candidacy)row->result;
    verdict->preferred &= row->result == OVNHA_MAY;
    if (row->result != OVNHA_MUST_WAIT) {
        verdict->n_awaited = 0;
    } else if (row->subject) {
        *verdict = (struct ovnha_candidacy_verdict){OVNHA_MUST_WAIT, .n_awaited = 1};
        ovnha_text_copy(verdict->awaited[0], OVNHA_NODE_SIZE, row->subject);
    }
    ovnha_text_copy(verdict->reason, sizeof verdict->reason, t->out->row.verdict.reason);
    t->out->code = row->code;
}

/* The rows that end the service come first.  The others keep a node from giving way to a
 * successor that could not be promoted.  `takeover` is as if the node were free to go. */
static void decide_service(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_serving_facts *s = &f->service;
    const bool may_write = t->out->role >= OVNHA_NODE_WRITABLE;
    const bool serves = t->out->role >= OVNHA_NODE_SILENT;
    /* A demote cannot note the new role if the runtime directory is full. */
    const bool is_demoted = t->out->role == OVNHA_NODE_REPLICA && !f->awaits_quorum;
    const bool was_promoted = f->node.assigned == OVNHA_ROLE_ACTIVE && !is_demoted;
    const bool lacks_quorum = may_write && s->lacks_quorum && !serves_without_quorum(f);
    const bool awaits_policy = f->awaits_view && f->now < s->membership_changed_at + POLICY_MS;
    const bool is_abandoned = s->abandoned_ms >= OVNHA_UNRECORDED_MS && !s->voter_is_storing &&
                              f->now >= t->memory->exempt_at + OVNHA_UNRECORDED_MS;
    const bool would_go = serves && t->successor;
    /* The role cannot return to a node that has left, so it leaves only if no client can write. */
    const bool has_to_go = would_go && t->must_go;
    const struct row *row = first((const struct row[]){
        /* Nothing would tell this node when the others continue without it. */
        {"corosync-lost", s->lacks_corosync && may_write && !f->is_unmanaged, OVNHA_SERVING_STOPS,
         .text = "corosync is gone"},
        {"outside-cluster", s->lacks_corosync, OVNHA_SERVING_CONTINUES,
         .text = "is unmanaged or read-only, and stays so without Corosync"},
        /* Until Pacemaker demotes it, clients would write what is going to be discarded. */
        {"superseded", s->has_active_server && f->record->active[0] && !f->node.is_recorded,
         OVNHA_SERVING_STOPS, .text = "another node has been promoted since this one was"},
        {"quorum-lost", lacks_quorum && !awaits_policy, OVNHA_SERVING_PAUSES,
         .text = "quorum is lost"},
        /* The others are more, and could be promoted without what is acknowledged here. */
        {"voters-lost", serves && is_abandoned, OVNHA_SERVING_STOPS, "%s", .subject = s->shortfall},
        /* That replica could be promoted without what is acknowledged here. */
        {"removal-unrecorded", may_write && s->unrecorded_ms >= OVNHA_UNRECORDED_MS &&
                               !f->is_unmanaged, OVNHA_SERVING_STOPS,
         .text = "cannot remove a disconnected replica from the in-sync set"},
        {"flush-failed", may_write && s->has_failed_flush, OVNHA_SERVING_STOPS,
         .text = "the databases could not be synced to disk, and synchronous_strict is set"},
        {"gate-lost", s->failed_gate, OVNHA_SERVING_STOPS, "%s", .subject = s->failed_gate},
        {"awaits-policy", lacks_quorum, OVNHA_SERVING_WAITS,
         .text = "has lost quorum, and is reading no-quorum-policy"},
        /* Its start fails, so the instance stays stopped and counts as off. */
        {"leaves-failed", f->vote.disk == OVNHA_STATE_DISK_FAILED &&
                          (was_promoted ? has_to_go && t->can_leave : f->record->voters.n == 2),
         OVNHA_SERVING_LEAVES, .text = "must be stopped, because it cannot store its vote"},
        /* Its start may succeed, and the vote would then be needed again. */
        {"leaves-hung", f->vote.disk == OVNHA_STATE_DISK_HUNG && t->can_leave && !f->is_unmanaged &&
                        !f->lacks_fencing && (has_to_go || t->is_in_way),
         OVNHA_SERVING_LEAVES, .text = "must be fenced, because it cannot store its vote"},
        {"cannot-vote", would_go && t->is_needed && f->vote.disk != OVNHA_STATE_DISK_WORKS,
         OVNHA_SERVING_STAYS, "it cannot store the vote that %s needs for a promotion",
         .subject = t->successor},
        {"vote-unproven", would_go && t->is_needed && t->out->asks_for_proofs && !f->vote.has_proof,
         OVNHA_SERVING_STAYS, "it is testing whether it can store the vote that %s needs",
         .subject = t->successor},
        {"left-vacant", t->is_vacant && t->successor, OVNHA_SERVING_STAYS,
         .text = "no other node was promoted when this node last gave way"},
        {"read-only", !may_write && t->memory->stop_reason[0], OVNHA_SERVING_CONTINUES,
         "has become read-only: %s", .subject = t->memory->stop_reason},
        {"not-active", !may_write, OVNHA_SERVING_CONTINUES, .text = "is not active"},
        {"gives-way", t->successor, OVNHA_SERVING_CONTINUES, "gives way to %s",
         .subject = t->successor},
        {"no-successor", t->out->takeover.motive, OVNHA_SERVING_CONTINUES,
         .text = "would give way, but no other node can take over"},
        {"serves", true, OVNHA_SERVING_CONTINUES, .text = "has no reason to stop or to give way"},
    });

    t->out->service = (enum ovnha_serving)row->result;
    report(row, &t->out->row.service);
}

/* `cause` is the impediment that lowers the score most (rules/takeover.c).  Those that
 * would leave the role to another node count only if that node can take over. */
static void decide_score(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_candidacy_verdict *verdict = &t->out->verdict;
    const enum ovnha_condition servers = t->is_active ? OVNHA_COPY_ACTIVE : f->node.condition;
    const unsigned cause = t->out->takeover.cause;
    const int score = t->out->takeover.score;
    const struct row *row = first((const struct row[]){
        {"stopped", servers == OVNHA_COPY_STOPPED, NEVER, .text = "is stopped"},
        {"self-promoted", servers == OVNHA_COPY_SELF_PROMOTED, NEVER,
         .text = "became active without a promotion and may have lost data"},
        {"inconsistent", servers != OVNHA_COPY_ACTIVE && servers != OVNHA_COPY_BACKUP, NEVER,
         .text = "its servers are in an inconsistent or unknown state"},
        {"not-promotable", !t->is_active && verdict->candidacy != OVNHA_MAY, NEVER,
         .text = verdict->reason},
        {"disk-hung", !t->is_active && f->hung_disk, NEVER, "%s", .subject = f->hung_disk},
        {"promoted-max", is_replica_score(score) && t->out->holder == OVNHA_HOLDER_STAYS &&
                         f->promotes_several, NEVER,
         "leaves the role to %s, because promoted-max is not 1", .subject = f->record->active},
        /* find_holder() has the rule.  The end of a maintenance has an absent holder fenced. */
        {"holder-stays", is_replica_score(score) && t->out->holder == OVNHA_HOLDER_STAYS, NEVER,
         "leaves the role to %s, which Pacemaker cannot demote", .subject = f->record->active},
        {"mistaken", is_replica_score(score) && t->memory->is_mistaken, NEVER,
         "is promoted only in Pacemaker; the last active node is %s", .subject = f->record->active},
        {"awaits-successor", cause & OVNHA_FAILED_PROMOTION, score,
         AWAITS_SUCCESSOR, .subject = t->successor},
        {"unwritable", cause & OVNHA_IS_UNWRITABLE, score,
         "cannot write to %s; another node can take over", .subject = f->write_trouble},
        {"gate-failed", cause & OVNHA_FAILED_GATE, score,
         .text = "its gate has failed repeatedly; another node can take over"},
        {"no-carrier", cause & OVNHA_LACKS_CARRIER, score,
         "%s has no steady carrier; another node can serve the virtual IP", .subject = f->interface},
        {"clients-not-served", cause & (OVNHA_FAILED_CLIENTS | OVNHA_WAS_TRIED), score,
         "did not serve its clients, and leaves the role to %s", .subject = t->successor},
        {"no-gate", cause & OVNHA_LACKS_GATE, score,
         "is not ready to start its gate: %s", .subject = f->gate_obstacle},
        {"no-path", cause & OVNHA_LACKS_PATH, score, .text = "has lost its path to the clients"},
        {"southbound-lags", cause & OVNHA_IS_OUTDATED, score,
         .text = "has every Northbound write, but its Southbound lags by more than max_lag"},
        {"relay-behind", cause & OVNHA_RELAY_LOADS, score, .text = "has a relay that is behind"},
        {"newer-schema", cause & OVNHA_IS_UPGRADED, score,
         .text = "has a newer schema than another node that can be promoted"},
        {"not-ready", cause, score, "is not ready to serve: %s", .subject = f->hindrance},
        {"active", t->is_active, score, .text = "is active"},
        {"replica", true, score, .text = verdict->reason},
    });

    t->out->score.score = row->result;
    report(row, &t->out->row.score);
    ovnha_text_copy(t->out->score.reason, sizeof t->out->score.reason, t->out->row.score.reason);
}

/* Each new score makes Pacemaker recompute its transition, so one that would be taken back
 * within moments is not due (ovnha/publication.h). */
static void decide_publication(struct turn *t, bool is_due)
{
    const struct ovnha_role_facts *f = t->facts;
    /* A node that has been busy since its promotion still has a replica's score. */
    const bool lacks_active_score = t->out->role == OVNHA_NODE_SILENT &&
        (!f->published.is_known || is_replica_score(f->published.score));
    const bool is_replica = !t->is_active && f->node.condition == OVNHA_COPY_BACKUP &&
                            t->out->verdict.candidacy == OVNHA_MAY;
    const bool is_unchanged = f->published.is_known && f->published.score == t->out->score.score;
    const struct row *row = first((const struct row[]){
        {"pending", f->published.is_pending, OVNHA_PUBLISH_NOTHING,
         .text = "a score is being written"},
        {"in-transit", is_in_transit(f), OVNHA_PUBLISH_NOTHING,
         .text = "the instance is stopping, or recovering from a crash"},
        {"busy", f->may_be_busy_active && !lacks_active_score, OVNHA_PUBLISH_NOTHING,
         .text = "a busy server of the active node is no reason to change the score"},
        {"unchecked", is_replica && f->awaits_check, OVNHA_PUBLISH_NOTHING,
         .text = "the node's readiness to serve has not been checked yet"},
        {"holder-unknown", is_replica && f->awaits_view, OVNHA_PUBLISH_NOTHING,
         .text = "the CIB has not been read since the membership changed"},
        /* -INFINITY would have it demoted when quorum returns. */
        {"awaits-quorum", f->awaits_quorum, OVNHA_PUBLISH_NOTHING,
         .text = "the last active node keeps its score until quorum returns"},
        {"due", is_due, OVNHA_PUBLISH_SCORE, .text = "the score is being sent to Pacemaker"},
        {"dropped", f->published.is_dropped && f->published.score == t->out->score.score,
         OVNHA_PUBLISH_AGAIN, .text = "Pacemaker has dropped the score, so it is sent again"},
        {"not-due", true, OVNHA_PUBLISH_NOTHING,
         .text = is_unchanged ? "the score is unchanged since it was sent"
                              : "the new score is held back during a role change"},
    });

    t->out->publication = (enum ovnha_publication)row->result;
    report(row, &t->out->row.publication);
}

/* No promotion begins while the holder is known to serve.  An operation with the wrong
 * roles in mind is skipped, because a failure would restart a healthy instance. */
static void decide_response(struct turn *t, const struct ovnha_order_facts *order)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_role_decision *d = t->out;
    const bool is_replica = d->sound_role == OVNHA_ROLE_BACKUP;
    const bool is_candidate = d->verdict.candidacy == OVNHA_MAY;
    const bool promotes = order->action == OVNHA_PROMOTE;
    const bool is_contested = promotes && d->holder != OVNHA_HOLDER_GONE;
    /* Pacemaker monitors the role that it wants a managed instance to have. */
    const bool wants_replica = order->action == OVNHA_MONITOR && !order->expects_promoted &&
                               d->sound_role == OVNHA_ROLE_ACTIVE;
    const bool is_succeeded = order->has_yielded || !f->node.is_recorded;
    const struct row *row = first((const struct row[]){
        /* Of two concurrent promotes, the later one finds this node as lagging in the generation
         * that the earlier one has just opened.  The verdict and the score ignore this, because
         * the node must be promotable as soon as the active node is lost. */
        {"lags-behind-active", order->is_attempt && lags_behind_live_active(f), OVNHA_RESPONSE_REFUSE,
         "%s is active and this replica is lagging: use 'ovnha switchover' to move the role",
         .subject = f->record->active},
        {"attempt-refused", order->is_attempt && !is_candidate, OVNHA_RESPONSE_REFUSE,
         .text = d->verdict.reason},
        {"attempt-allowed", order->is_attempt, OVNHA_RESPONSE_RUN, .text = d->verdict.reason},
        /* It reports success, because a restart would erase that this node has stayed in sync. */
        {"stalled", order->has_stalled, OVNHA_RESPONSE_DEMOTE,
         .text = "is abandoned, because it lacks votes or the CIB"},
        {"awaits-view", f->awaits_view || order->awaits_view, OVNHA_RESPONSE_WAIT,
         .text = "waits until the CIB has been read"},
        {"awaits-peers", promotes && d->verdict.candidacy == OVNHA_MUST_WAIT && f->awaits_peers,
         OVNHA_RESPONSE_WAIT, .text = "waits for the reports of the other daemons"},
        {"awaits-server", promotes && f->hides_roles && !order->is_overdue, OVNHA_RESPONSE_WAIT,
         .text = "waits for a busy server"},
        {"not-ordered", !order->is_ordered, OVNHA_RESPONSE_RUN,
         .text = "runs, because it is a probe or does not come from Pacemaker"},
        {"outdated-score", promotes && is_replica && !is_candidate, OVNHA_RESPONSE_SKIP,
         .text = "is skipped, because Pacemaker has acted on an outdated score"},
        {"hung-replica", promotes && is_replica && f->hung_disk, OVNHA_RESPONSE_SKIP,
         "is skipped: %s", .subject = f->hung_disk},
        {"holder-ignores", is_contested && order->is_overdue, OVNHA_RESPONSE_SKIP,
         "is skipped, because %s has not given up the role in time", .subject = f->record->active},
        {"holder-silent", is_contested && !d->holder_serves, OVNHA_RESPONSE_WAIT,
         "waits until it is known whether %s still serves", .subject = f->record->active},
        {"holder-yields", is_contested && d->holder == OVNHA_HOLDER_YIELDS && is_candidate,
         OVNHA_RESPONSE_CLAIM, "waits for %s to hand over", .subject = f->record->active},
        {"holder-keeps", is_contested, OVNHA_RESPONSE_SKIP,
         "is skipped, because %s is still active", .subject = f->record->active},
        {"unmanaged-active", wants_replica && f->is_unmanaged, OVNHA_RESPONSE_SKIP,
         .text = "is skipped, because it expects a replica but this unmanaged node is active"},
        {"demote-omitted", wants_replica, OVNHA_RESPONSE_DEMOTE,
         .text = "becomes a demote, because it expects a replica but this node is active"},
        {"not-promoted", order->expects_promoted && is_replica &&
                         (is_succeeded || t->memory->is_mistaken), OVNHA_RESPONSE_SKIP,
         .text = "is skipped, because this replica is promoted only in Pacemaker"},
        /* A demote would interrupt the replication. */
        {"never-promoted", order->action == OVNHA_DEMOTE && is_replica && t->memory->is_mistaken,
         OVNHA_RESPONSE_SKIP, .text = "is skipped, because this node is already a replica"},
        {"as-ordered", true, OVNHA_RESPONSE_RUN, .text = "runs as Pacemaker ordered"},
    });

    t->out->response = (enum ovnha_response)row->result;
    report(row, &t->out->row.response);
}

/* clang-format on */

/*
 * The roles of this node and of the holder.
 */

enum ovnha_node_role ovnha_node_role(const struct ovnha_node_facts *node)
{
    const enum ovnha_condition servers = node->condition;
    const bool was_promoted = node->assigned == OVNHA_ROLE_ACTIVE;
    const bool has_role = was_promoted && node->is_recorded;

    if (has_role && servers == OVNHA_COPY_ACTIVE && !node->is_opening) {
        return OVNHA_NODE_SERVING;
    }
    if (has_role && servers == OVNHA_COPY_SILENT && node->has_served &&
        !node->hands_over) {
        return OVNHA_NODE_SILENT;
    }
    if ((was_promoted && node->may_write) ||
        ((node->is_recorded || node->has_attempt) &&
         (servers == OVNHA_COPY_SELF_PROMOTED || servers == OVNHA_COPY_MIXED))) {
        return OVNHA_NODE_WRITABLE;
    }
    return servers == OVNHA_COPY_BACKUP ? OVNHA_NODE_REPLICA : OVNHA_NODE_INACTIVE;
}

static void find_role(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const enum ovnha_node_role expected =
        f->node.assigned == OVNHA_ROLE_ACTIVE ? OVNHA_NODE_SERVING : OVNHA_NODE_REPLICA;

    t->out->role = ovnha_node_role(&f->node);
    t->out->sound_role = t->out->role == expected || f->is_only_busy ? f->node.assigned
                                                                     : OVNHA_ROLE_UNKNOWN;
    t->is_active = f->may_be_busy_active || f->node.condition == OVNHA_COPY_ACTIVE;
}

/* A node without a daemon does not learn that its maintenance has ended.  One that was
 * never heard may have left the cluster unmanaged before this daemon started. */
static void remember_holder(const struct ovnha_role_facts *f, bool has_retired,
                            struct ovnha_role_memory *m)
{
    const struct ovnha_holder_facts *h = &f->holder;

    if (strcmp(m->holder, f->record->active) != 0) {
        ovnha_text_copy(m->holder, sizeof m->holder, f->record->active);
        m->holder_is_unmanaged = !h->was_heard;
        m->holder_is_heard = m->holder_has_left = false;
        m->holder_stays_until = 0;
    }
    if (has_retired || (h->is_heard && !m->holder_is_heard)) {
        m->holder_stays_until = 0;
    }
    m->holder_is_unmanaged = (h->is_unmanaged && (h->is_member || !m->holder_has_left)) ||
                             h->says_unmanaged ||
                             (m->holder_is_unmanaged && !h->is_heard);
    m->holder_has_left = !h->is_member && (m->holder_has_left || !f->awaits_view);
    m->holder_is_heard = h->is_heard;
}

/* Pacemaker has dealt with a node outside the membership before it promotes. */
static enum ovnha_active_state find_active_state(const struct ovnha_role_facts *f,
                                                 enum ovnha_holder holder)
{
    const struct ovnha_holder_facts *h = &f->holder;

    if (f->node.is_recorded || !h->is_configured || h->has_stopped) {
        return OVNHA_ACTIVE_RETIRED;
    }
    if (h->is_present) {
        return h->serves ? OVNHA_ACTIVE_SERVING : OVNHA_ACTIVE_RETIRED;
    }
    return h->is_member || (f->order && f->order->is_manual &&
                            (!h->is_off || holder == OVNHA_HOLDER_STAYS))
               ? OVNHA_ACTIVE_UNHEARD
               : OVNHA_ACTIVE_RETIRED;
}

/* A managed node makes itself read-only when it loses Corosync or the quorum.  An
 * unmanaged one does not, so with fencing its silence proves nothing.  The virtual IP
 * cannot leave a node in maintenance, so the role must not. */
static void find_holder(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_holder_facts *h = &f->holder;
    struct ovnha_role_decision *out = t->out;
    const bool has_retired = !f->record->active[0] || f->node.is_recorded ||
                             h->has_stopped || (h->was_heard && !h->holds_role);

    remember_holder(f, has_retired, t->memory);
    const bool may_serve =
        !has_retired && (h->is_member || t->memory->holder_is_unmanaged);
    const bool must_stay = !h->is_member || h->in_maintenance || f->promotes_several ||
                           (h->is_present && h->says_rival) ||
                           f->now < t->memory->holder_stays_until;
    const bool seems_dead =
        !h->is_heard && h->answers == OVNHA_NO && (h->is_member || h->is_off);

    out->probes_holder = may_serve && !h->is_heard;
    out->holder_serves = may_serve && (h->is_heard || h->answers == OVNHA_YES);
    out->holder = !may_serve || seems_dead ? OVNHA_HOLDER_GONE
                  : must_stay              ? OVNHA_HOLDER_STAYS
                                           : OVNHA_HOLDER_YIELDS;
    out->holder_untracked_at =
        out->probes_holder && t->memory->holder_is_unmanaged ? h->alive_at : 0;
    out->outlasts_daemon =
        out->holder != OVNHA_HOLDER_GONE && !h->is_gated &&
        (h->is_unmanaged || f->is_unmanaged || out->holder_untracked_at);
    out->active_state = find_active_state(f, out->holder);
}

/*
 * The waits for nodes that may have more writes.
 */

/* `or_restarts`: or it is restarting a crashed server in place. */
static bool peer_serves(const struct ovnha_role_facts *f, bool or_restarts)
{
    for (size_t p = 0; p < f->n_peers; p++) {
        if (f->peer[p].is_present &&
            (f->peer[p].serves || (or_restarts && f->peer[p].measures))) {
            return true;
        }
    }
    return false;
}

/* A node that reports nothing may be recovering, or may never start.  The time does not
 * count while Pacemaker would not restart it. */
static bool is_overdue(const struct ovnha_role_facts *f, ovnha_msec *since, bool waits)
{
    *since = !waits || f->is_unmanaged ? 0 : *since ? *since : f->now;
    return *since && f->now >= *since + f->recovery_ms;
}

/* In synchronous mode, no time limit ends the wait of a node that has lost power. */
static bool awaits_report(const struct ovnha_role_facts *f)
{
    const struct ovnha_voters *online = &f->replication->online;
    bool lacks_one = false;

    for (size_t i = 0; i < online->n; i++) {
        const char *node = online->voter[i].node;
        const struct ovnha_peer_facts *peer = find_peer(f, node);

        lacks_one |= ovnha_promotion_is_rival(f->replication, f->record, node) &&
                     !(peer->is_present && peer->has_reported);
    }
    return lacks_one && !f->is_unbroken && !f->is_synchronous &&
           f->replication->quorate == OVNHA_YES && !peer_serves(f, false);
}

static void check_replication(struct turn *t, struct ovnha_promotion_facts *replication)
{
    const struct ovnha_role_facts *f = t->facts;

    *replication = *f->replication;
    replication->reports_overdue =
        is_overdue(f, &t->memory->unreported_since, awaits_report(f));
    for (size_t i = 0; i < replication->n_reports; i++) {
        const struct ovnha_peer_facts *peer = find_peer(f, replication->report[i].node);

        replication->report[i].ineligible = peer->is_ineligible;
    }
    t->out->grounds = ovnha_promotion_judge(replication, &t->out->verdict);
}

/* Only an estimate: the commit rule in duty.c also knows IDs and earlier voters. */
static void count_votes(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_voters *voters = &f->record->voters;
    struct ovnha_tally tally = {.members = voters->n};

    for (size_t i = 0; i < voters->n; i++) {
        const struct ovnha_peer_facts *peer = find_peer(f, voters->voter[i].node);

        if (peer->is_present ||
            strcmp(voters->voter[i].node, f->replication->self) == 0) {
            tally.with++;
        } else if (peer->is_off) {
            tally.off++;
        } else {
            t->voter = voters->voter[i].node;
        }
    }
    t->out->lacks_votes = t->voter && !ovnha_tally_may_write(&tally) &&
                          !ovnha_repl_has_only(f->record, f->replication->self);
    t->memory->awaits_vote = t->out->lacks_votes && (t->memory->awaits_vote ||
                                                     (f->order && f->order->has_stalled));
}

/* A lagging node is the last resort.  While no node serves, it waits for any in-sync
 * member that has not reported itself ineligible: for a candidate without limit. */
static void find_better_node(struct turn *t, bool is_promotable)
{
    const struct ovnha_role_facts *f = t->facts;
    const struct ovnha_voters *online = &f->replication->online;
    struct ovnha_repl_state newest; /* which this node may not have stored yet */
    const bool may_lack_writes = is_promotable && !f->has_completed &&
                                 !peer_serves(f, true) &&
                                 ovnha_promotion_newest(f->replication, &newest) &&
                                 ovnha_repl_is_lagging(&newest, f->replication->self);
    bool is_candidate = false;

    for (size_t i = 0; i < online->n && may_lack_writes && !is_candidate; i++) {
        const struct ovnha_peer_facts *peer = find_peer(f, online->voter[i].node);

        if (ovnha_promotion_outranks(f->replication, online->voter[i].node)) {
            continue;
        }
        if (ovnha_repl_is_current(&newest, online->voter[i].node) &&
            !(peer->is_present && peer->is_ineligible) && !peer->contender.failed_turn) {
            t->better_node = online->voter[i].node;
            is_candidate = peer->is_present && peer->is_candidate;
        }
    }
    if (is_overdue(f, &t->memory->lagging_since, t->better_node) && !is_candidate) {
        t->better_node = NULL;
    }
}

static bool has_lagging_entry(const struct ovnha_repl_state *record)
{
    for (size_t i = 0; i < record->in_sync.n; i++) {
        if (ovnha_repl_is_lagging(record, record->in_sync.member[i].node)) {
            return true;
        }
    }
    return false;
}

/* The other side of these waits.  In synchronous mode, a ban is no reason for the others
 * to give up acknowledged writes. */
static void rank_for_others(struct turn *t,
                            const struct ovnha_promotion_facts *replication)
{
    const struct ovnha_role_facts *f = t->facts;
    const enum ovnha_candidacy verdict = t->out->verdict.candidacy;
    const bool is_lagging = ovnha_repl_is_lagging(f->record, replication->self);
    const bool matters =
        f->node.condition == OVNHA_COPY_BACKUP && !peer_serves(f, false) &&
        (f->is_unbroken || f->has_kept_power || has_lagging_entry(f->record));
    const bool is_barred = f->is_barred || f->hung_disk;
    const bool is_ruled_out = verdict == OVNHA_MAY_NOT ||
                              (matters && is_lagging && verdict == OVNHA_MUST_WAIT &&
                               ovnha_promotion_is_ruled_out(replication));

    t->memory->is_candidate =
        matters && verdict == OVNHA_MAY && !is_barred && !is_lagging;
    t->memory->is_ineligible =
        matters && replication->marks_known &&
        ((is_ruled_out && !f->needs_restart) ||
         (verdict == OVNHA_MAY && is_barred && !f->is_synchronous));
}

/*
 * Giving way.
 */

/* A node that has the role keeps it until the scheduler has confirmed its successor, and
 * the successor has proven that it can store its promotion. */
static void add_peers(struct turn *t, bool has_role, struct ovnha_takeover_facts *contest)
{
    const struct ovnha_role_facts *f = t->facts;

    for (size_t p = 0; p < f->n_peers; p++) {
        const struct ovnha_peer_facts *peer = &f->peer[p];

        contest->peer[p] = peer->contender;
        contest->peer[p].impediments |=
            peer->in_cib | (has_role && peer->has_forecast ? peer->in_forecast : 0);
    }
    if (!has_role) {
        return;
    }
    const int hoped_for = ovnha_takeover_decide(contest).successor;

    t->out->asks_for_proofs = hoped_for != OVNHA_NO_PEER;
    if (hoped_for != OVNHA_NO_PEER && !f->peer[hoped_for].has_forecast) {
        t->out->asks_about = hoped_for;
    }
    for (size_t p = 0; p < f->n_peers; p++) {
        contest->peer[p].impediments |=
            ovnha_impediment_if(!f->peer[p].has_forecast, OVNHA_LACKS_ADDRESS) |
            ovnha_impediment_if(t->out->asks_for_proofs && f->peer[p].lacks_proof,
                                OVNHA_LACKS_PROOF);
    }
}

static void find_successor(struct turn *t, struct ovnha_takeover_facts *contest)
{
    const struct ovnha_role_facts *f = t->facts;
    struct ovnha_takeover *result = &t->out->takeover;
    const bool serves = t->out->role >= OVNHA_NODE_SILENT;
    const bool has_given_up =
        strcmp(t->memory->given_up, f->record->generation.uuid) == 0;
    const struct ovnha_vacancy_facts vacancy = {.attempt = ovnha_repl_counter(f->record),
                                                .has_role = serves || f->awaits_handover,
                                                .peer_serves = peer_serves(f, false)};

    add_peers(t, serves && !has_given_up, contest);
    *result = ovnha_takeover_decide(contest);
    t->is_vacant = ovnha_vacancy_observe(&t->memory->vacancy, &vacancy, result, f->now);
    for (size_t p = 0; p < f->n_peers && result->motive; p++) {
        t->out->obstacles[p] =
            ovnha_takeover_obstacles(result->motive, &f->self, &contest->peer[p]);
    }
    t->successor =
        result->successor == OVNHA_NO_PEER ? NULL : f->peer[result->successor].name;
}

static bool has_promotable_peer(const struct ovnha_role_facts *f)
{
    for (size_t p = 0; p < f->n_peers; p++) {
        struct ovnha_contender peer = f->peer[p].contender;

        peer.impediments |= f->peer[p].in_cib;
        if (!ovnha_takeover_obstacles(OVNHA_IS_ABSENT, &f->self, &peer)) {
            return true;
        }
    }
    return false;
}

/* By how many the other nodes that can vote outnumber the rest of `voters`. */
static int margin_in(const struct ovnha_role_facts *f, const struct ovnha_voters *voters,
                     bool needs_proof)
{
    int margin = 0;

    if (voters->n == 0) {
        return INT_MAX;
    }
    for (size_t i = 0; i < voters->n; i++) {
        const struct ovnha_peer_facts *peer = find_peer(f, voters->voter[i].node);
        const bool is_unproven = needs_proof && peer->lacks_proof;

        margin += peer->is_present && peer->can_vote && !is_unproven ? 1 : -1;
    }
    return margin;
}

/* Until a change of the voters is settled, a promotion needs both sets. */
static int margin_of_others(const struct ovnha_role_facts *f, bool needs_proof)
{
    const int now = margin_in(f, &f->record->voters, needs_proof);
    const int before = margin_in(f, &f->record->before, needs_proof);

    return now < before ? now : before;
}

/* A failing port is no reason to go at all costs.  The successor may fail it too, or more
 * of them, and the role could not return to a fenced node. */
static void weigh_own_vote(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    const unsigned fatal =
        OVNHA_FAILED_PROMOTION | OVNHA_FAILED_GATE | OVNHA_LACKS_CARRIER;
    const bool is_vacant = t->out->role < OVNHA_NODE_SILENT && !peer_serves(f, false);

    t->is_needed = margin_of_others(f, t->out->asks_for_proofs) <= 0;
    t->can_leave = margin_of_others(f, false) == 0;
    t->must_go = f->cannot_write || f->self.impediments & fatal;
    t->is_in_way =
        is_vacant && (f->vote.is_owed || f->node.is_recorded) && has_promotable_peer(f);
}

static void judge_service(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    struct ovnha_role_memory *memory = t->memory;

    if (serves_without_quorum(f) || f->service.ignores_quorum) {
        memory->exempt_at = f->now;
    }
    if (f->node.assigned != OVNHA_ROLE_ACTIVE || t->out->role == OVNHA_NODE_SERVING) {
        memory->stop_reason[0] = '\0';
    }
    weigh_own_vote(t);
    decide_service(t);
    if (t->out->service == OVNHA_SERVING_STOPS ||
        t->out->service == OVNHA_SERVING_PAUSES) {
        ovnha_text_copy(memory->stop_reason, sizeof memory->stop_reason,
                        t->out->row.service.reason);
    }
}

/* Once the node gives way, Pacemaker stops the virtual IP and demotes it.  A score that
 * returned in the meantime would have it promoted again. */
static void give_way(struct turn *t, struct ovnha_takeover_facts *contest)
{
    const struct ovnha_role_facts *f = t->facts;
    const enum ovnha_serving service = t->out->service;
    struct ovnha_takeover *result = &t->out->takeover;

    contest->keeps_role =
        service == OVNHA_SERVING_STAYS || service == OVNHA_SERVING_WAITS;
    *result = ovnha_takeover_decide(contest);
    if (!is_in_transit(f) &&
        (t->is_active || (f->node.condition == OVNHA_COPY_BACKUP &&
                          result->cause != OVNHA_FAILED_PROMOTION))) {
        ovnha_text_copy(t->memory->given_up, sizeof t->memory->given_up,
                        result->score == NEVER ? f->record->generation.uuid : "");
    }
}

static void weigh_impediments(struct turn *t, bool is_promotable)
{
    const struct ovnha_role_facts *f = t->facts;
    const int replica_score =
        t->out->verdict.preferred ? OVNHA_SCORE_PREFERRED : OVNHA_SCORE_FOLLOWING;
    struct ovnha_takeover_facts contest = {t->is_active ? OVNHA_SCORE_ACTIVE
                                                        : replica_score,
                                           .self = f->self, .n_peers = f->n_peers};

    t->out->takeover = (struct ovnha_takeover){replica_score, .successor = OVNHA_NO_PEER};
    t->out->asks_about = OVNHA_NO_PEER;
    if (t->is_active || is_promotable) {
        find_successor(t, &contest);
        judge_service(t);
        give_way(t, &contest);
    } else {
        t->memory->vacancy.since = 0;
        judge_service(t);
    }
    t->out->is_withheld = t->out->takeover.cause == OVNHA_FAILED_CLIENTS;
    t->out->has_given_way = t->memory->given_up[0] &&
                            strcmp(t->memory->given_up, f->record->generation.uuid) == 0;
    for (size_t p = 0; p < f->n_peers; p++) {
        t->out->is_impeded[p] =
            f->peer[p].in_cib ||
            ovnha_takeover_obstacles(OVNHA_IS_STOPPED, &f->self, &f->peer[p].contender);
    }
}

/*
 * The decision.
 */

static bool has_present_peer(const struct ovnha_role_facts *f)
{
    for (size_t p = 0; p < f->n_peers; p++) {
        if (f->peer[p].is_present) {
            return true;
        }
    }
    return false;
}

/* A new score aborts Pacemaker's transition, and the next one waits for a pending
 * fencing.  The only replica is promoted with any score. */
static bool would_delay_promotion(const struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;

    if (!f->follows_quorum || !f->published.is_known || has_present_peer(f)) {
        return false;
    }
    return is_replica_score(f->published.score) && is_replica_score(t->out->score.score);
}

/* A replica that gives way gives up its score at once.  So does a lagging one that waits,
 * unless the first heartbeat of the new active node is still to come. */
static bool is_score_due(struct turn *t)
{
    const struct ovnha_role_facts *f = t->facts;
    struct ovnha_role_memory *memory = t->memory;
    const enum ovnha_condition servers = f->node.condition;
    const bool is_between = servers == OVNHA_COPY_MIXED || f->hides_roles;
    const bool changes_role = f->is_promoting || f->is_demoting || f->node.hands_over;
    const bool is_unsucceeded = servers == OVNHA_COPY_BACKUP && f->node.is_recorded &&
                                !f->record->attempt_node[0];

    if (strcmp(memory->generation, f->record->generation.uuid) != 0) {
        ovnha_text_copy(memory->generation, OVNHA_UUID_SIZE, f->record->generation.uuid);
        memory->generation_seen_at = f->now;
    }
    memory->demoted_at = !is_unsucceeded      ? 0
                         : memory->demoted_at ? memory->demoted_at
                                              : f->now;
    const struct ovnha_publication_facts facts = {
        .published = f->published.score,
        .known = f->published.is_known,
        .score = t->out->score.score,
        .converting = (is_between && changes_role) ||
                      (servers == OVNHA_COPY_SELF_PROMOTED && f->is_promoting),
        .left_out = servers == OVNHA_COPY_BACKUP && f->holder.is_present &&
                    !t->successor && !(t->better_node && f->holder.knows_generation),
        .unsucceeded = is_unsucceeded,
        .moved_at = memory->generation_seen_at,
        .demoted_at = memory->demoted_at};

    return ovnha_publication_is_due(&facts, f->now) && !would_delay_promotion(t);
}

static void respond(struct turn *t, const struct ovnha_order_facts *order)
{
    decide_response(t, order);
    if (t->out->response == OVNHA_RESPONSE_WAIT ||
        !(order->is_ordered || order->is_probe)) {
        return;
    }
    t->memory->is_mistaken =
        order->has_stalled ||
        (t->out->response == OVNHA_RESPONSE_SKIP &&
         (order->action == OVNHA_PROMOTE || order->expects_promoted));
    if (order->has_claimed && order->is_overdue) {
        t->memory->holder_stays_until = t->facts->now + HOLDER_STAYS_MS;
    }
}

void ovnha_role_decide(const struct ovnha_role_facts *facts,
                       struct ovnha_role_memory *memory,
                       struct ovnha_role_decision *decision)
{
    struct turn t = {.facts = facts, .memory = memory, .out = decision};
    struct ovnha_promotion_facts replication;

    memset(decision, 0, sizeof *decision);
    find_role(&t);
    find_holder(&t);
    check_replication(&t, &replication);
    count_votes(&t);
    const bool has_data = decision->verdict.candidacy == OVNHA_MAY &&
                          !facts->needs_restart && !facts->damage;

    find_better_node(&t, has_data);
    weigh_impediments(&t, has_data && !t.better_node);
    decide_verdict(&t);
    if (facts->order) {
        respond(&t, facts->order);
    }
    decide_score(&t);
    decide_publication(&t, is_score_due(&t));
    if (!is_in_transit(facts)) {
        rank_for_others(&t, &replication);
    }
}
