/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STORAGE_FINAL_STATE_H
#define OVNHA_AGENT_RESIDENT_STORAGE_FINAL_STATE_H

#include "agent/resident/instance/summary.h"
#include "agent/resident/resident.h"

/* A file that was rewritten while the node was stopped, by "ovsdb-tool compact" for
 * example, no longer has the record that was noted.  If the node stopped after a complete
 * handover, its contents can still prove that nothing is missing, in the way that a
 * replica proves it during a switchover: they include the barrier, and the rows that were
 * written after it.
 *
 * The proof is stored beside the record as "final.json":
 *
 *   {"format": 1, "generation": UUID, "barrier": UUID, "has-barrier": BOOL,
 *    "missed": BOOL, "tails": [...]}
 *
 * A replica that only its sessions have proven complete stores no tails.  The barrier
 * alone still exposes another node whose disk was reverted. */

struct ovnha_tails;

struct ovnha_final_state {
    json_t *proof; /* NULL: no handover has completed since the daemon started */
    struct ovnha_summary_reader reader;
    char generation[OVNHA_UUID_SIZE], barrier[OVNHA_UUID_SIZE]; /* as loaded, or "" */
    bool had_barrier; /* as loaded; a full disk takes no barrier */
    bool was_missed;  /* as loaded */
};

/* This node holds all writes of the current generation, which ended with 'barrier' and
 * 'tails', which may be NULL.  Does not touch the disk. */
void ovnha_final_state_remember(struct resident *r, const char *barrier,
                                const struct ovnha_tails *tails);

/* Stores that on disk, when the daemon exits. */
void ovnha_final_state_save(struct resident *r);

/* Call before the daemon first reports its state. */
void ovnha_final_state_load(struct resident *r);

/* The barrier that ended the current generation before this daemon started.  "" if there
 * is none, or if the databases turn out to lack it. */
const char *ovnha_final_state_barrier(const struct resident *r);

/* Whether a node that could still be promoted had not reported that barrier when this one
 * stopped.  The site's next generation may then lack it. */
bool ovnha_final_state_was_missed(const struct resident *r);

/* Whether a handover has ended the current generation, but its barrier is not in the
 * databases, as when the active node's disk was full. */
bool ovnha_final_state_lacks_barrier(const struct resident *r);

/* Whether the databases are in the state that was stored.  False until a task has
 * compared them, so call it repeatedly. */
bool ovnha_final_state_matches(struct resident *r);

#endif
