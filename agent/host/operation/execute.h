/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_EXECUTE_H
#define OVNHA_AGENT_HOST_EXECUTE_H

#include <ovnha/plan.h>
#include <ovnha/record.h>

#include "agent/base/context.h"

/* The generation that an attempt has recorded, for the marker in the databases. */
struct ovnha_attempted {
    char generation[OVNHA_UUID_SIZE];
    char parent[OVNHA_UUID_SIZE]; /* "": none */
};

/* Do what the plan says, against the real servers.  Memory is kept up to date with
 * what was done, also when a step fails. */
enum ovnha_result ovnha_execute(const struct ovnha_context *context,
                                const struct ovnha_facts *facts,
                                const struct ovnha_plan *plan,
                                struct ovnha_err *err) OVNHA_MUST_USE;

/* The same for a part of a plan (operation.h): the next one finds what this one
 * remembered.
 */
enum ovnha_result ovnha_execute_part(const struct ovnha_context *context,
                                     struct ovnha_facts *facts,
                                     const struct ovnha_plan *part,
                                     const struct ovnha_attempted *attempted,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

void ovnha_execute_log(enum ovnha_action action, const struct ovnha_settings *settings,
                       const struct ovnha_step *step, enum ovnha_result result,
                       const struct ovnha_err *err);

#endif
