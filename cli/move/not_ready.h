/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_NOT_READY_H
#define OVNHA_CLI_MOVE_NOT_READY_H

#include "cli/view/finding.h"

/* Pacemaker knows only the score of a node that is not ready.  For such a finding, this
 * asks the daemons for the reason, and returns `finding` unchanged if they give none. */
struct ovnha_finding ovnha_explain_not_ready(const char *resource,
                                             const struct ovnha_finding *finding);

/* Whether the active node serves new clients of `database` ("nb"), although this host may
 * be unable to reach it. */
bool ovnha_serves_other_clients(const char *resource, const char *database);

/* Whether a server on `node` has no log in which to report a change that it skips. */
bool ovnha_lacks_log(const char *resource, const char *node);

/* Whether a node has a history that only `ovnha accept-loss` can have served, for which
 * no node may be active. */
bool ovnha_holds_other_history(const char *resource);

#endif
