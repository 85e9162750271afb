/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_TIE_H
#define OVNHA_PROTOCOL_TIE_H

/* Which of two nodes should get the vote of the witness when they lose contact.
 *
 * Each node passes or fails a heuristic.  If both give the same answer, the node that has
 * the vote keeps it, and otherwise the node IDs decide.  No safety rests on the answer:
 * witness.h decides whether a node may use the vote. */

struct ovnha_tie_facts {
    bool serves;
    bool is_promotable;    /* without a report of the other node */
    bool has_no_successor; /* the other node could not take over with every write */
    bool has_new_session;  /* so the other node may have continued alone */
    bool has_faulty_path;  /* now or recently */
    bool wins_ties;        /* by its node ID */
};

struct ovnha_tie_answer {
    bool passes;
    const char *reason;
};

struct ovnha_tie_answer ovnha_tie_answer(const struct ovnha_tie_facts *facts);

#endif
