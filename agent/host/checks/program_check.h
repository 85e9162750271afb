/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PROGRAM_CHECK_H
#define OVNHA_AGENT_HOST_PROGRAM_CHECK_H

#include <sys/types.h>

#include "agent/base/env.h"

/* The processes of a resource whose executable or a library was replaced. */
struct ovnha_replaced {
    char names[256]; /* separated by commas */
};

/* These add `name` once, if the process runs replaced code.  They select it by
 * its pidfile, or by its name in the kernel. */
void ovnha_replaced_check(struct ovnha_replaced *replaced, const char *name,
                          const char *pidfile);
void ovnha_replaced_search(struct ovnha_replaced *replaced, const char *name);

/* Sets the node attribute ovnha-RESOURCE-replaced.  See condition.h for `prefix`. */
void ovnha_replaced_report(const struct ovnha_replaced *replaced,
                           const struct ovnha_invocation *invocation, const char *prefix,
                           ovnha_msec deadline);

/* Checks and reports all processes of an instance of the databases. */
void ovnha_replaced_report_databases(const struct ovnha_invocation *invocation,
                                     ovnha_msec deadline);

#endif
