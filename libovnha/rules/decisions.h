/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_DECISIONS_H
#define LIBOVNHA_DECISIONS_H

#include <ovnha/plan.h>

/* Internal: what several decisions have.  None of the steps ends a plan when it fails. */
#pragma GCC visibility push(hidden)

/* A step that is about no single database. */
void plan_try(struct ovnha_plan *plan, enum ovnha_step_kind kind);

void plan_publish(struct ovnha_plan *plan, int score);

/* What this node is from now on, and which node is promoted ("" for nobody known). */
void plan_remember(struct ovnha_plan *plan, enum ovnha_role role, const char *promoted);

/* The helper sees now what has changed, not at its next look; if there is one. */
void plan_tell_helper(const struct ovnha_facts *facts, struct ovnha_plan *plan);

/* Whether some server of an active listens for no replica. */
bool lacks_listener(const struct ovnha_facts *facts);

/* What a monitor reports, and what it puts right: who may connect, whom a replica
 * follows, ovn-northd, the helper. */
void decide_monitor(const struct ovnha_facts *facts, struct ovnha_plan *plan);

/* Adds the steps and the outcome of an action that job_plan.c has not refused (decide.c).
 * `plan` has no steps yet. */
void ovnha_decide_steps(const struct ovnha_facts *facts, struct ovnha_plan *plan);

#pragma GCC visibility pop
#endif
