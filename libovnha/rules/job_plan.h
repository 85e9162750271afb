/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_JOB_PLAN_H
#define OVNHA_RULES_JOB_PLAN_H

#include <ovnha/plan.h>

#include "job_facts.h"

/* The plan of a job: its preparations, and then the steps of the released plan, some of
 * which consist of substeps (substeps.h).  A failed preparation ends the job before the
 * first step, so the failure steps do not run. */

enum ovnha_preparation {
    OVNHA_PREPARE_SAVE_GUARD_CHECK,
    OVNHA_PREPARE_PROTECT_FILES, /* link the files that have replaced detached ones */
    OVNHA_PREPARE_MOVE_FILES,    /* into quarantine, for a reinit */
    OVNHA_PREPARE_FINISH_REINIT, /* report the result, and delete the request */
    OVNHA_PREPARE_REFUSE_REINIT, /* the same with the objection; the start continues */
    OVNHA_PREPARE_STOP_GATES,    /* if any run, before their servers are killed */
    OVNHA_PREPARE_KILL_SERVERS,  /* with SIGKILL, because a disk is hung */
    OVNHA_PREPARE_AWAIT_EXIT,    /* of the killed processes, briefly */
    OVNHA_PREPARE_KILL_HUNG,     /* the servers that are hung, with SIGKILL */
    OVNHA_PREPARATIONS_N,
};

struct ovnha_job_plan {
    /* Nothing is executed: the daemon handles a crash, and then repeats the operation. */
    bool awaits_daemon;
    size_t n_preparations;
    enum ovnha_preparation preparation[OVNHA_PREPARATIONS_N];
    char objection[128]; /* to the reinit */
    struct ovnha_plan base;
};

static inline void ovnha_job_add(struct ovnha_job_plan *plan,
                                 enum ovnha_preparation preparation)
{
    plan->preparation[plan->n_preparations++] = preparation;
}

void ovnha_job_decide(const struct ovnha_job_facts *facts, struct ovnha_job_plan *plan);

/* Whether the decision depends on `moved_directory` and `is_detached`. */
bool ovnha_job_wants_mounts(enum ovnha_action action, bool is_probe);

/* Whether the job kills a hung server, and so need not wait for its response. */
bool ovnha_job_kills_hung(enum ovnha_action action);

/* Whether the decision depends on `has_reassigned_port`. */
bool ovnha_job_wants_ports(const struct ovnha_job_facts *facts);

/* Returns the databases, one bit each, whose `gate_obstacle` the decision needs.  It is
 * valid once all other facts are known. */
unsigned ovnha_job_wants_gate_checks(const struct ovnha_job_facts *facts);

typedef enum ovnha_result ovnha_preparation_run(enum ovnha_preparation preparation,
                                                void *aux, struct ovnha_err *err);

/* Runs the preparations in order, and returns the first failure that ends the job. */
enum ovnha_result ovnha_job_prepare(const struct ovnha_job_plan *plan,
                                    ovnha_preparation_run *run, void *aux,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* Whether the plan opens listeners in a new generation that another node could open
 * instead.  The daemon then decides by the checks of a start whether to go on. */
bool ovnha_job_wants_readiness(const struct ovnha_job_facts *facts,
                               const struct ovnha_job_plan *plan);

#endif
