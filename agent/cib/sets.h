/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_SETS_H
#define OVNHA_AGENT_CIB_SETS_H

#include "rule.h"

/* Adds the nvpairs in the `kind` children of `owner` and of its `template` to `values`,
 * which keeps the values that it has.  Both elements may be NULL.
 *
 * Sets apply in Pacemaker's order: cib-bootstrap-options, then by descending score, and
 * among equal scores the last set first.  The template's sets precede the owner's in that
 * list.  A set whose rule fails is skipped. */
void ovnha_sets_read(const xmlNode *owner, const xmlNode *template, const char *kind,
                     const struct ovnha_rule_input *input, struct ovnha_nvpairs *values);

#endif
