/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_REINIT_RULE_H
#define OVNHA_RULES_REINIT_RULE_H

#include <ovnha/facts.h>

/* Whether the action could carry out a request of `ovnha reinit`. */
bool ovnha_reinit_is_possible(const struct ovnha_facts *facts);

/* Returns why the files of `node` must stay, or NULL.  `promoted` is Pacemaker's promoted
 * node or "".  An unknown `state` stands for an unguarded resource. */
const char *ovnha_reinit_state_objection(const char *node, const char *promoted,
                                         const struct ovnha_reinit_state *state);

/* The same for a start.  The request may be old, so the command's checks do not count. */
const char *ovnha_reinit_start_objection(const struct ovnha_facts *facts);

#endif
