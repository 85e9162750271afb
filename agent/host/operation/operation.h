/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPERATION_H
#define OVNHA_AGENT_HOST_OPERATION_H

#include "agent/base/ocf.h"
#include "agent/host/listeners/readiness_check.h"
#include "execute.h"
#include "gather.h"
#include "libovnha/rules/job_plan.h"

/* What every operation does: gather, decide, execute.
 *
 * Its plan is cut where the record speaks.  What is done to servers may take its time; it
 * is for the workers of the resident helper.  What is recorded is for the helper itself,
 * in between: it decides there whether the next part follows.  Without a helper, or when
 * it is being stopped, the OCF program does all of it at once. */

/* How far that has come. */
struct ovnha_parts {
    size_t n_done;            /* of the plan's steps */
    bool has_undone;          /* the steps for the case of a failure had their turn */
    enum ovnha_result result; /* the first failure that counts, or OVNHA_OK ... */
    struct ovnha_err err;     /* ... and why */
};

/* Without pointers of its own, for the helper and its workers to share. */
struct ovnha_operation {
    enum ovnha_action action;
    char name[16]; /* as the log has it: "promote" */
    ovnha_msec deadline;
    bool is_manual;                   /* run by an administrator, not by Pacemaker */
    struct ovnha_helper_facts helper; /* what it knew when this began */
    bool is_planned;                  /* from then on the next three count */
    struct ovnha_facts facts;
    struct ovnha_readiness readiness; /* before a promotion or a restart in place */
    struct ovnha_plan plan;
    struct ovnha_parts parts;
    struct ovnha_attempted attempted; /* by the part that records it */
    bool is_over;
    bool begins_again; /* ... and nothing was done: something has died, which the helper
                        * is to see to first */
    struct ovnha_answer answer;
};

/* What Pacemaker calls for.  False: nothing, as by a notification of anything but a
 * promotion. */
bool ovnha_operation_init(struct ovnha_operation *operation,
                          const struct ovnha_invocation *invocation, ovnha_msec deadline);

/* Go on until the next part is about the record, or all is over. */
void ovnha_operation_go_on(struct ovnha_operation *operation,
                           const struct ovnha_invocation *invocation);

/* The part that is next, as a plan of its own; false: there is none. */
bool ovnha_operation_next(const struct ovnha_operation *operation,
                          struct ovnha_plan *part);

/* Whether the step is about the record: then it is a part by itself. */
bool ovnha_step_records(enum ovnha_step_kind kind);

/* Reports the result of a step that changes the replication state. */
void ovnha_operation_end_record(struct ovnha_operation *operation,
                                enum ovnha_result result, const struct ovnha_err *err);

/* Whoever had it in hand has failed to end its part. */
void ovnha_operation_fail(struct ovnha_operation *operation, enum ovnha_result result,
                          const struct ovnha_err *err);

/* Nothing more is done. */
void ovnha_operation_break_off(struct ovnha_operation *operation, const char *reason);

/* All of it at once, without a helper: nothing is recorded. */
void ovnha_operation_run(struct ovnha_operation *operation,
                         const struct ovnha_invocation *invocation);

#endif
