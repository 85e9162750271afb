/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_NEIGHBOURS_H
#define OVNHA_TESTS_NEIGHBOURS_H

#include "tests/lib/mock.h"
#include "tests/lib/resident_state.h"

/* What surrounds a part of the resident helper in its test: a node, and the neighbours
 * that the part calls, which do next to nothing.
 *
 * What only asks about the node is the helper's own (phase.c, peer.c): the test puts what
 * is so into the modules' state. */

/* What was asked of the neighbours, in order: "look; refused: no quorum". */
extern char story[1024];
void note(const char *format, ...) OVNHA_PRINTF(1, 2);

/* Whoever waits for an answer, and what he was told. */
struct ovnha_request {
    bool hung_up, answered, refused;
    char text[256];
};

extern unsigned told;                        /* how often the other helpers were */
extern enum ovnha_result reading, recording; /* what comes of that in the CIB */

/* The node's cluster.  A test sets the operations that it needs in addition. */
extern struct ovnha_provider_class fake_provider;
/* If set, runs in place of ovnha_resident_look(), which otherwise only notes "look". */
extern void (*on_look)(struct resident *r);

/* The node `self`, where there is quorum; its one server is a backup that follows nobody.
 * All of the above begins anew.  A test keeps it in its *state, too. */
struct resident *new_resident(const char *self);
int free_resident(void **state);
/* It is the active, in generation g1. */
void begin_serving(struct resident *r);

#endif
