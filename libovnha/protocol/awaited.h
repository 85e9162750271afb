/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_AWAITED_H
#define OVNHA_PROTOCOL_AWAITED_H

#include "duty.h"

/* The awaited set of synchronous mode: the replicas that must confirm a write before the
 * gate lets a client see it.
 *
 * The gate awaits every replica that any record still in force allows to be promoted.
 * Such a replica is "required".  A replica becomes required when it joins the in-sync
 * set, which it may do only while it is awaited and has caught up (duty.h).  It stays
 * required until a record without it is committed.  A timeout or a closed session can
 * start that removal, but never replaces it. */

/* All zero is the state of a daemon that knows only its file: every node that is pending
 * removal is required. */
struct ovnha_awaited {
    struct ovnha_members released; /* pending removal, and the removal was committed */
};

/* Call this on the active node after every change of the record, and whenever voters may
 * have stored it. */
void ovnha_awaited_update(struct ovnha_awaited *awaited,
                          const struct ovnha_duty_facts *facts);

bool ovnha_awaited_requires(const struct ovnha_awaited *awaited,
                            const struct ovnha_repl_state *record, const char *node);

/* A replica that has a session at the gate. */
struct ovnha_gate_replica {
    const char *node;
    bool joins;   /* it has caught up, and can be awaited without delaying clients */
    bool awaited; /* the result of ovnha_awaited_select() */
};

/* Chooses the sessions to await.  Returns true if the gate must hold all output as well:
 * a required replica has no session, or `strict` is set and no replica is listed. */
bool ovnha_awaited_select(const struct ovnha_awaited *awaited,
                          const struct ovnha_repl_state *record, const char *self,
                          bool strict, struct ovnha_gate_replica *replicas, size_t n);

#endif
