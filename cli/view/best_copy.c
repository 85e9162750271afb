/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the data of the reachable nodes. */
#include "best_copy.h"

enum quality { NO_DATA, SOME_DATA, IN_SYNC_BUT_STOPPED, IN_SYNC };

/* More than the schema of any OVN database. */
#define EMPTY_FILE_BYTES 65536

bool ovnha_has_data(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (node->db[i].written_at > 0 || node->db[i].bytes > EMPTY_FILE_BYTES) {
            return true;
        }
    }
    return false;
}

static bool is_intact(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        const struct ovnha_overview_db *db = &node->db[i];
        const bool is_damaged = db->damage.file[0] && !db->damage.repaired;
        const bool can_serve = db->answered && !db->unwritable && !db->mismatch[0];

        if (is_damaged || !can_serve) {
            return false;
        }
    }
    return !node->unverified;
}

static bool only_others_prevent_promotion(const struct ovnha_overview_node *node)
{
    return node->reason_code == OVNHA_REASON_IN_SYNC ||
           node->reason_code == OVNHA_REASON_AWAITS_NODES ||
           node->reason_code == OVNHA_REASON_AWAITS_VOTERS ||
           node->reason_code == OVNHA_REASON_HISTORIES_DIFFER ||
           node->reason_code == OVNHA_REASON_OTHER_HISTORY;
}

bool ovnha_has_complete_copy(const struct ovnha_overview_node *node)
{
    const bool is_disputed = node->history.state != OVNHA_HISTORY_OF_SITE;
    const bool is_in_sync = is_disputed ? node->history.is_in_sync : node->in_sync;

    return is_in_sync && is_intact(node) && only_others_prevent_promotion(node);
}

static enum quality quality_of(const struct ovnha_overview_node *node)
{
    if (node->heard != OVNHA_HEARD_ALL) {
        return node->seen->online && node->in_sync ? IN_SYNC_BUT_STOPPED : NO_DATA;
    }
    if (ovnha_has_complete_copy(node)) {
        return IN_SYNC;
    }
    return ovnha_has_data(node) ? SOME_DATA : NO_DATA;
}

/* No history is better than another.  A node without a history is compared with any node
 * that is not held. */
static bool are_comparable(const struct ovnha_overview_node *a,
                           const struct ovnha_overview_node *b)
{
    if (a->history.group && b->history.group) {
        return a->history.group == b->history.group;
    }
    return a->history.state != OVNHA_HISTORY_HELD &&
           b->history.state != OVNHA_HISTORY_HELD;
}

const struct ovnha_overview_node *ovnha_find_better_copy(const struct ovnha_overview *o,
                                                         const char *node)
{
    const struct ovnha_overview_node *own = ovnha_overview_node(o, node);
    const struct ovnha_overview_node *best = own;

    for (size_t i = 0; own && i < o->n_nodes; i++) {
        const struct ovnha_overview_node *other = &o->node[i];

        if (are_comparable(own, other) && quality_of(other) > quality_of(best)) {
            best = other;
        }
    }
    return best == own ? NULL : best;
}

const struct ovnha_overview_node *ovnha_find_best_copy(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *best = NULL;
    enum quality highest = NO_DATA;

    if (ovnha_histories_are_undecided(o)) {
        return NULL;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->history.state == OVNHA_HISTORY_HELD) {
            continue;
        }
        if (quality_of(node) > highest) {
            best = node;
            highest = quality_of(node);
        } else if (quality_of(node) == highest) {
            best = NULL;
        }
    }
    return best;
}

/* An in-sync replica can lack the last asynchronous writes of the active node. */
static int rank_in_history(const struct ovnha_overview_node *node)
{
    const bool accepts = !node->loss_objection[0];

    if (node->serving) {
        return 4 * (IN_SYNC + 1);
    }
    return 4 * (int)quality_of(node) + 2 * accepts + node->history.was_active;
}

const struct ovnha_overview_node *
ovnha_find_best_of_history(const struct ovnha_overview *o, size_t group)
{
    const struct ovnha_overview_node *best = NULL;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->history.group != group) {
            continue;
        }
        if (!best || rank_in_history(node) > rank_in_history(best)) {
            best = node;
        }
    }
    return best;
}

bool ovnha_may_accept_loss(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node)
{
    if (node->heard != OVNHA_HEARD_ALL) {
        return false;
    }
    return !node->loss_objection[0] && !ovnha_find_better_copy(o, node->name);
}
