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
           node->reason_code == OVNHA_REASON_AWAITS_VOTERS;
}

bool ovnha_has_complete_copy(const struct ovnha_overview_node *node)
{
    return node->in_sync && is_intact(node) && only_others_prevent_promotion(node);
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

static const struct ovnha_overview_node *find_first_best(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *best = NULL;

    for (size_t i = 0; i < o->n_nodes; i++) {
        if (quality_of(&o->node[i]) > (best ? quality_of(best) : NO_DATA)) {
            best = &o->node[i];
        }
    }
    return best;
}

const struct ovnha_overview_node *ovnha_find_better_copy(const struct ovnha_overview *o,
                                                         const char *node)
{
    const struct ovnha_overview_node *own = ovnha_overview_node(o, node);
    const struct ovnha_overview_node *best = find_first_best(o);

    if (!own || !best) {
        return NULL;
    }
    return quality_of(best) > quality_of(own) ? best : NULL;
}

const struct ovnha_overview_node *ovnha_find_best_copy(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *best = find_first_best(o);

    for (size_t i = 0; best && i < o->n_nodes; i++) {
        if (&o->node[i] != best && quality_of(&o->node[i]) == quality_of(best)) {
            return NULL;
        }
    }
    return best;
}
