/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_REINIT_REQUEST_H
#define OVNHA_PROTOCOL_REINIT_REQUEST_H

#include <ovnha/facts.h>

#include "repl_state.h"

/* What `ovnha reinit` and the agent exchange.
 *
 * The request is the permanent node attribute ovnha-RESOURCE-reinit, a UUID.  The start
 * moves the files into quarantine and deletes the attribute before any server runs, so a
 * request takes effect once, wherever the start is interrupted.  The outcome is the
 * transient attribute ovnha-RESOURCE-reinit-result: the UUID, a space, and either
 * OVNHA_REINIT_DONE with the preserved paths or OVNHA_REINIT_REFUSED with the reason. */

#define OVNHA_REINIT_REQUEST "reinit"
#define OVNHA_REINIT_RESULT  "reinit-result"
#define OVNHA_REINIT_DONE    "preserved:"
#define OVNHA_REINIT_REFUSED "refused: "

/* What `record` says about a reinit of `node`.  `promoted` is Pacemaker's promoted node
 * or "".  `record` is NULL if the resource is not guarded. */
struct ovnha_reinit_state ovnha_reinit_summarize(const char *node, const char *promoted,
                                                 const struct ovnha_repl_state *record);

/* Returns why the files of `node` must stay, or NULL.  The arguments are as above. */
const char *ovnha_reinit_objection(const char *node, const char *promoted,
                                   const struct ovnha_repl_state *record);

/* Whether the node's own state is of another history than the active node's, or of a fork
 * of it (dispute.h), and so would keep the node from replicating. */
bool ovnha_reinit_discards_state(const struct ovnha_repl_state *own,
                                 const struct ovnha_repl_state *active);

#endif
