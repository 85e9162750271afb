/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_JOB_PLAN_H
#define OVNHA_RULES_JOB_PLAN_H

#include <ovnha/plan.h>

/* Decides the whole plan of a job. */
void ovnha_job_decide(const struct ovnha_facts *facts, struct ovnha_plan *plan);

/* Whether the decision depends on `moved_directory` and `is_detached`. */
bool ovnha_job_wants_mounts(enum ovnha_action action, bool is_probe);

/* Whether the job kills a hung server, and so need not wait for its response. */
bool ovnha_job_kills_hung(enum ovnha_action action);

/* Whether the decision depends on `has_guarded_peers`. */
bool ovnha_job_wants_guarded_peers(const struct ovnha_facts *facts);

/* Whether the decision depends on `has_reassigned_port`. */
bool ovnha_job_wants_ports(const struct ovnha_facts *facts);

/* Returns the databases, one bit each, whose `gate_obstacle` the decision needs.  It is
 * valid once all other facts are known. */
unsigned ovnha_job_wants_gate_checks(const struct ovnha_facts *facts);

typedef enum ovnha_result ovnha_preparation_run(enum ovnha_preparation preparation,
                                                void *aux, struct ovnha_err *err);

/* Runs the preparations in order, and returns the first failure that ends the job. */
[[nodiscard]] enum ovnha_result ovnha_job_prepare(const struct ovnha_plan *plan,
                                                  ovnha_preparation_run *run, void *aux,
                                                  struct ovnha_err *err);

/* Whether the plan opens listeners in a new generation that another node could open
 * instead.  The daemon then decides by the checks of a start whether to go on. */
bool ovnha_job_wants_readiness(const struct ovnha_facts *facts,
                               const struct ovnha_plan *plan);

#endif
