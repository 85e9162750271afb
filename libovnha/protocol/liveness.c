/* SPDX-License-Identifier: Apache-2.0 */
/* Decides from events whether another node is running, off or unknown. */
#include "liveness.h"

#include <assert.h>
#include <string.h>

#include <ovnha/text.h>

#include "lag.h"

/* clang-format off */
static const struct {
    enum ovnha_liveness liveness;
    const char *name, *text;
} evidences[OVNHA_N_EVIDENCES] = {
    [OVNHA_EVIDENCE_NONE] = {OVNHA_LIVENESS_UNKNOWN, "none",
        "may be running: it has not reported since this host booted"},
    [OVNHA_EVIDENCE_SILENT] = {OVNHA_LIVENESS_UNKNOWN, "silent",
        "may be running: its daemon has not reported"},
    [OVNHA_EVIDENCE_UNREACHABLE] = {OVNHA_LIVENESS_UNKNOWN, "unreachable",
        "may be running: it is unreachable, and has not been fenced"},
    [OVNHA_EVIDENCE_DAEMON_EXITED] = {OVNHA_LIVENESS_UNKNOWN, "daemon-exited",
        "may be running: its daemon has exited, but its servers have not reported a stop"},
    [OVNHA_EVIDENCE_UNSUPPORTED] = {OVNHA_LIVENESS_UNKNOWN, "unsupported",
        "may be running: its version of ovnha is not supported"},
    [OVNHA_EVIDENCE_LEFT_SERVING] = {OVNHA_LIVENESS_UNKNOWN, "left-serving",
        "may be running: its cluster was stopped while it served, so no watchdog resets it"},
    [OVNHA_EVIDENCE_FALSE_FENCING] = {OVNHA_LIVENESS_UNKNOWN, "false-fencing",
        "may be running: it was declared fenced, but has answered since or had no watchdog"},
    [OVNHA_EVIDENCE_HEARD] = {OVNHA_LIVENESS_RUNNING, "heard",
        "is running: its daemon reports"},
    [OVNHA_EVIDENCE_FENCED] = {OVNHA_LIVENESS_OFF, "fenced",
        "is off: it was fenced, or confirmed to be off"},
    [OVNHA_EVIDENCE_STOP_REPORTED] = {OVNHA_LIVENESS_OFF, "stop-reported",
        "is off: its daemon reported that its servers have stopped"},
    [OVNHA_EVIDENCE_STOP_RECORDED] = {OVNHA_LIVENESS_OFF, "stop-recorded",
        "is off: Pacemaker stopped its instance, or found it stopped"},
    [OVNHA_EVIDENCE_LEFT_CLUSTER] = {OVNHA_LIVENESS_OFF, "left-cluster",
        "is off: it is a replica, and its daemon ended when its cluster was stopped"},
    [OVNHA_EVIDENCE_REMOVED] = {OVNHA_LIVENESS_OFF, "removed",
        "is off: it was removed from the cluster"},
    [OVNHA_EVIDENCE_ASSUMED] = {OVNHA_LIVENESS_OFF, "assumed",
        "counts as off: it is absent, and Pacemaker is configured not to fence it"},
    [OVNHA_EVIDENCE_OUTVOTED] = {OVNHA_LIVENESS_OFF, "outvoted",
        "counts as off until it is fenced: it is absent, and the quorum device votes for this node"},
};
/* clang-format on */

enum ovnha_liveness ovnha_evidence_liveness(enum ovnha_evidence evidence)
{
    assert(evidence < OVNHA_N_EVIDENCES);
    return evidences[evidence].liveness;
}

const char *ovnha_evidence_name(enum ovnha_evidence evidence)
{
    assert(evidence < OVNHA_N_EVIDENCES);
    return evidences[evidence].name;
}

const char *ovnha_evidence_text(enum ovnha_evidence evidence)
{
    assert(evidence < OVNHA_N_EVIDENCES);
    return evidences[evidence].text;
}

static bool is_off(enum ovnha_evidence evidence)
{
    return ovnha_evidence_liveness(evidence) == OVNHA_LIVENESS_OFF;
}

static bool is_unknown(enum ovnha_evidence evidence)
{
    return ovnha_evidence_liveness(evidence) == OVNHA_LIVENESS_UNKNOWN;
}

bool ovnha_evidence_is_final(enum ovnha_evidence evidence)
{
    return is_off(evidence) && evidence != OVNHA_EVIDENCE_ASSUMED &&
           evidence != OVNHA_EVIDENCE_OUTVOTED;
}

/*
 * Pacemaker's results.
 */

/* The node has run since the results that were read last, so they say nothing about its
 * present instance. */
static void spend_stop(struct ovnha_node_knowledge *node)
{
    if (node->status.stop || node->status.is_started) {
        node->spent_stop = node->status.stop;
        node->spent_time = node->status.result_time;
    }
}

/* Any stop before a start is outdated. */
static void take_status(struct ovnha_node_knowledge *node,
                        const struct ovnha_node_status *status)
{
    node->status = *status;
    if (status->is_started) {
        node->spent_time = status->result_time;
    }
}

static void spend_fencing(struct ovnha_node_knowledge *node)
{
    if (node->fencing) {
        node->spent_fencing = node->fencing;
    }
}

static bool is_new(uint32_t result, uint32_t spent)
{
    return result != 0 && result != spent;
}

/* The fencer's history also lists earlier fencings, after which the node has returned.
 * Its entry in the CIB then has a history section again, which a refresh of an absent
 * node does not remove. */
static bool fencer_reports_success(const struct ovnha_node_knowledge *node)
{
    return node->status.entry == OVNHA_NODE_RESET &&
           is_new(node->fencing, node->spent_fencing);
}

/* A node that is unreachable cannot announce a shutdown.  If Pacemaker expected it at one
 * read and has reset it by the next, the controller has recorded a fencing result.  That
 * counts even if a cleanup empties the fencer's history before it is read. */
static bool controller_records_success(const struct ovnha_node_knowledge *node,
                                       enum ovnha_node_entry before)
{
    return node->evidence == OVNHA_EVIDENCE_UNREACHABLE &&
           before == OVNHA_NODE_EXPECTED && node->status.entry == OVNHA_NODE_RESET;
}

/* An old CIB that is pushed with its status section brings back a stop that precedes the
 * node's last run.  Both times are from that node's clock. */
static bool has_new_stop(const struct ovnha_node_knowledge *node)
{
    return is_new(node->status.stop, node->spent_stop) &&
           node->status.result_time >= node->spent_time;
}

/* A replica cannot report that Corosync has stopped under it, but its daemon then exits.
 * Without Pacemaker, it passes no token on to a successor.  An active node can continue
 * to serve. */
static bool has_left_cluster(const struct ovnha_node_knowledge *node,
                             enum ovnha_tristate is_member, bool is_active)
{
    if (is_member != OVNHA_NO || is_active) {
        return false;
    }
    return node->evidence == OVNHA_EVIDENCE_DAEMON_EXITED &&
           node->status.entry == OVNHA_NODE_SHUT_DOWN;
}

/* sbd stops with the cluster.  Pacemaker does not know that, and reports a fencing when
 * the watchdog would have expired. */
static bool has_left_serving(const struct ovnha_node_knowledge *node, bool is_active)
{
    if (!is_active || !is_unknown(node->evidence) || !node->status.has_watchdog) {
        return false;
    }
    return node->status.entry == OVNHA_NODE_SHUT_DOWN && node->status.is_started;
}

static bool escapes_fencing(const struct ovnha_node_knowledge *node)
{
    return node->evidence == OVNHA_EVIDENCE_LEFT_SERVING ||
           node->evidence == OVNHA_EVIDENCE_FALSE_FENCING;
}

/* The history does not tell a device from the watchdog's timer. */
static void take_fencing(struct ovnha_node_knowledge *node)
{
    if (escapes_fencing(node) && node->status.has_watchdog && !node->is_confirmed) {
        spend_fencing(node);
        node->evidence = OVNHA_EVIDENCE_FALSE_FENCING;
    } else {
        node->evidence = OVNHA_EVIDENCE_FENCED;
    }
}

/* A daemon reports its stop before Pacemaker records it, so only evidence that came from
 * Pacemaker is known to be older than the start that Pacemaker shows now. */
static bool was_started_again(const struct ovnha_node_knowledge *node)
{
    const bool is_from_pacemaker = node->evidence == OVNHA_EVIDENCE_FENCED ||
                                   node->evidence == OVNHA_EVIDENCE_STOP_RECORDED;

    return is_from_pacemaker && node->status.is_started;
}

/*
 * Events.
 */

void ovnha_liveness_heard(struct ovnha_node_knowledge *node, bool has_stopped)
{
    if (has_stopped) {
        node->evidence = OVNHA_EVIDENCE_STOP_REPORTED;
    } else if (node->evidence != OVNHA_EVIDENCE_HEARD) {
        spend_stop(node);
        spend_fencing(node);
        node->evidence = OVNHA_EVIDENCE_HEARD;
        node->knows_fencing = false;
    }
}

void ovnha_liveness_refused(struct ovnha_node_knowledge *node)
{
    node->evidence = OVNHA_EVIDENCE_UNSUPPORTED;
}

void ovnha_liveness_lost(struct ovnha_node_knowledge *node, bool has_exited)
{
    if (node->evidence == OVNHA_EVIDENCE_HEARD) {
        node->evidence =
            has_exited ? OVNHA_EVIDENCE_DAEMON_EXITED : OVNHA_EVIDENCE_UNREACHABLE;
    }
}

void ovnha_liveness_status_read(struct ovnha_node_knowledge *node,
                                const struct ovnha_node_status *status,
                                enum ovnha_tristate is_member, bool is_active)
{
    const enum ovnha_node_entry before = node->status.entry;

    if (node->evidence == OVNHA_EVIDENCE_HEARD) {
        /* A result can overtake the news that the daemon has gone.  A stop is therefore
         * spent only at the next read, and a fencing not while the entry shows it. */
        spend_stop(node);
        if (status->entry != OVNHA_NODE_RESET) {
            spend_fencing(node);
        }
        take_status(node, status);
        return;
    }
    take_status(node, status);
    if (node->evidence == OVNHA_EVIDENCE_UNSUPPORTED) {
        return;
    }
    if (controller_records_success(node, before) || fencer_reports_success(node)) {
        take_fencing(node);
        return;
    }
    if (escapes_fencing(node)) {
        if (status->entry == OVNHA_NODE_EXPECTED && is_member == OVNHA_YES) {
            node->evidence = OVNHA_EVIDENCE_SILENT; /* its cluster runs again */
        }
    } else if (has_left_serving(node, is_active)) {
        node->evidence = OVNHA_EVIDENCE_LEFT_SERVING;
    }
    if (node->evidence == OVNHA_EVIDENCE_UNREACHABLE) {
        /* Its daemon ran until it was lost, so its last result is older than that. */
        if (is_member == OVNHA_NO) {
            spend_stop(node);
        }
        if (is_member != OVNHA_YES) {
            return;
        }
        node->evidence = OVNHA_EVIDENCE_SILENT;
    }
    if (has_new_stop(node)) {
        node->evidence = OVNHA_EVIDENCE_STOP_RECORDED;
    } else if (has_left_cluster(node, is_member, is_active)) {
        node->evidence = OVNHA_EVIDENCE_LEFT_CLUSTER;
    } else if (was_started_again(node)) {
        spend_fencing(node);
        node->evidence = OVNHA_EVIDENCE_SILENT;
    }
}

/* A new controller also marks a lost node as down if it has never seen that node join. */
void ovnha_liveness_status_failed(struct ovnha_node_knowledge *node)
{
    if (node->status.entry == OVNHA_NODE_EXPECTED) {
        node->status.entry = OVNHA_NODE_UNSEEN;
    }
    node->fencing = 0;
    node->knows_fencing = false;
}

/* The result counts at the next read of the CIB.  The last one may precede a return of
 * the node, after which the history still lists the earlier fencing. */
void ovnha_liveness_fencing_read(struct ovnha_node_knowledge *node, uint32_t fencing)
{
    node->fencing = fencing;
    node->knows_fencing = true;
}

void ovnha_liveness_confirmation_read(struct ovnha_node_knowledge *node,
                                      bool is_confirmed)
{
    node->is_confirmed = is_confirmed;
}

void ovnha_liveness_answered(struct ovnha_node_knowledge *node)
{
    if (node->evidence == OVNHA_EVIDENCE_FENCED) {
        spend_fencing(node);
        node->evidence = OVNHA_EVIDENCE_FALSE_FENCING;
    }
}

void ovnha_liveness_found_closed(struct ovnha_node_knowledge *node)
{
    if (node->evidence == OVNHA_EVIDENCE_FALSE_FENCING) {
        node->evidence = OVNHA_EVIDENCE_FENCED;
    }
}

/* The generation of the active node, the token of a replica, or "". */
static const char *find_id(const struct ovnha_repl_state *record, const char *name)
{
    if (strcmp(record->active, name) == 0) {
        return record->generation.uuid;
    }
    const char *entry = ovnha_repl_entry(record, name);

    return entry ? entry : "";
}

/* A node can return and leave again while this one is cut off or has no daemon.  If it
 * could act afterwards, it has served or got in sync, under a new generation or token. */
void ovnha_liveness_record_stored(struct ovnha_node_knowledge *node, const char *name,
                                  const struct ovnha_repl_state *record)
{
    const char *id = find_id(record, name);

    if (!id[0] || ovnha_lag_same_id(id, node->recorded_as)) {
        return;
    }
    ovnha_text_copy(node->recorded_as, sizeof node->recorded_as, id);
    if (is_off(node->evidence) || escapes_fencing(node) ||
        node->evidence == OVNHA_EVIDENCE_DAEMON_EXITED) {
        node->evidence = OVNHA_EVIDENCE_SILENT;
    }
}

void ovnha_liveness_daemon_restarted(struct ovnha_node_knowledge *node)
{
    node->status = (struct ovnha_node_status){.entry = OVNHA_NODE_UNSEEN};
    node->fencing = 0;
    node->knows_fencing = false;
    if (node->evidence == OVNHA_EVIDENCE_UNSUPPORTED || escapes_fencing(node)) {
        return;
    }
    if (!is_off(node->evidence) && node->evidence != OVNHA_EVIDENCE_NONE) {
        node->evidence = OVNHA_EVIDENCE_SILENT;
    }
}

/*
 * Questions.
 */

/* For a running node, the history shows which results are too old to count later. */
bool ovnha_liveness_wants_fencing(const struct ovnha_node_knowledge *node)
{
    if (node->evidence == OVNHA_EVIDENCE_HEARD) {
        return !node->knows_fencing;
    }
    if (node->evidence == OVNHA_EVIDENCE_UNSUPPORTED) {
        return false;
    }
    return is_unknown(node->evidence) && node->status.entry == OVNHA_NODE_RESET;
}

/* With startup-fencing=false, the administrator vouches for the nodes that Pacemaker has
 * not seen since it started.  That does not cover one that this daemon has heard. */
static bool is_exempt_from_fencing(const struct ovnha_node_knowledge *node)
{
    const bool is_unheard =
        node->evidence == OVNHA_EVIDENCE_NONE || node->evidence == OVNHA_EVIDENCE_SILENT;
    const bool is_unseen = is_unheard && node->status.entry == OVNHA_NODE_UNSEEN;

    return node->status.lacks_fencing || (is_unseen && node->status.lacks_boot_fencing);
}

enum ovnha_evidence ovnha_liveness_judge(const struct ovnha_node_knowledge *node,
                                         const struct ovnha_node_membership *membership)
{
    if (!is_unknown(node->evidence)) {
        return node->evidence;
    }
    if (membership->is_removed) {
        return OVNHA_EVIDENCE_REMOVED;
    }
    if (node->evidence == OVNHA_EVIDENCE_UNSUPPORTED) {
        return node->evidence;
    }
    if (membership->is_absent && is_exempt_from_fencing(node)) {
        return OVNHA_EVIDENCE_ASSUMED;
    }
    if (membership->is_absent && membership->is_outvoted) {
        return OVNHA_EVIDENCE_OUTVOTED;
    }
    return node->evidence;
}
