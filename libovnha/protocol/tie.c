/* SPDX-License-Identifier: Apache-2.0 */
/* A node asks for the vote of the witness if it can use it, and its own path is sound. */
#include "tie.h"

static struct ovnha_tie_answer pass(const char *reason)
{
    return (struct ovnha_tie_answer){.passes = true, .reason = reason};
}

static struct ovnha_tie_answer fail(const char *reason)
{
    return (struct ovnha_tie_answer){.passes = false, .reason = reason};
}

struct ovnha_tie_answer ovnha_tie_answer(const struct ovnha_tie_facts *facts)
{
    const bool can_serve = facts->serves || facts->is_promotable;

    if (!can_serve) {
        return fail("this node has no running instance that is in sync");
    }
    if (facts->has_no_successor) {
        return pass("no other node can serve");
    }
    if (facts->has_new_session) {
        return fail("this node has lost its connection to the witness");
    }
    if (facts->has_faulty_path) {
        return fail("this node has recently lost packets or a carrier");
    }
    if (facts->serves) {
        return pass("this node serves");
    }
    /* Such a replica still wins if the active node fails too.  By passing, it would take
     * the vote from a sound one. */
    if (facts->wins_ties) {
        return fail("this node can be promoted, and wins a tie without passing");
    }
    return pass("this node can be promoted");
}
