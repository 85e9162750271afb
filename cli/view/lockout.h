/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_LOCKOUT_H
#define OVNHA_CLI_VIEW_LOCKOUT_H

#include "overview.h"

/* A node cannot join a cluster whose DC has a newer feature set.  It exits before the DC
 * learns its version, so each side has only its own files as evidence. */

/* Sets o->older_pacemaker if that may be the cause of an outage. */
void ovnha_read_lockout(struct ovnha_overview *o);

/* Prints the next step for this node, where there is no status to show. */
void ovnha_print_lockout(FILE *out, const struct ovnha_overview *o);

/* Sets the next step of the last finding, if `node` is or may be locked out. */
bool ovnha_by_ending_lockout(struct ovnha_findings *f, const struct ovnha_overview *o,
                             const char *node);

#endif
