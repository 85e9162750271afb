/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_EXECUTE_STEPS_H
#define OVNHA_AGENT_HOST_EXECUTE_STEPS_H

#include <ovnha/facts.h>
#include <ovnha/plan_run.h>
#include <ovnha/unixctl.h>

#include "agent/base/context.h"
#include "execute.h"

/* The steps of a plan, for execute.c, which runs them; a file for each kind. */

struct execution {
    const struct ovnha_context *context;
    const struct ovnha_facts *facts;
    bool run_all;                  /* the plan's */
    const struct ovnha_step *step; /* the one at hand ... */
    ovnha_msec deadline;           /* ... as far as it talks to a server */
    struct ovnha_memory memory;
    struct ovnha_attempted attempted;
    bool overwrites;               /* some copy was to be overwritten ... */
    enum ovnha_tristate populated; /* ... and what there was before it was */
};

typedef enum ovnha_result step_function(struct execution *x, struct ovnha_err *err);

/* execute_substeps.c: all steps that the rules divide. */
step_function ovnha_step_by_substeps;
/* execute_follow.c */
step_function ovnha_step_follow, ovnha_step_follow_or_hold;
/* execute_roles.c */
step_function ovnha_step_note_doubt, ovnha_step_set_probe, ovnha_step_write_marker;
/* execute_listeners.c */
step_function ovnha_step_close_replicas;
/* execute_northd.c */
step_function ovnha_step_start_northd, ovnha_step_start_northd_paused,
    ovnha_step_pause_northd, ovnha_step_resume_northd, ovnha_step_stop_northd,
    ovnha_step_await_northd;
/* execute_helper.c */
step_function ovnha_step_start_helper, ovnha_step_stop_helper, ovnha_step_leave_to_helper,
    ovnha_step_settle_copies, ovnha_step_publish_score, ovnha_step_remember,
    ovnha_step_note_stall;

/* Steps of one kind, each for another database, at the same time, in the same time that
 * each would have alone (execute_at_once.c).  All are awaited, whatever becomes of the
 * others, and all that they remember is in `x` afterwards. */
void ovnha_execute_at_once(struct execution *x, step_function *function,
                           const struct ovnha_step *steps, size_t n,
                           struct ovnha_step_outcome *outcomes);

/* So many percent of the time that the operation has left. */
ovnha_msec ovnha_execute_deadline(const struct execution *x, int percent);
/* That of the step. */
const struct ovnha_database *ovnha_execute_database(const struct execution *x);

/* Sends commands that the step's server refuses if they have nothing to do. */
enum ovnha_result ovnha_execute_send(const struct execution *x,
                                     const struct ovnha_unixctl_command *commands,
                                     size_t n, char **first_reply,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* Makes the step's server active. */
enum ovnha_result ovnha_execute_allow_writes(struct execution *x,
                                             struct ovnha_err *err) OVNHA_MUST_USE;

/* Makes the step's server replicate from `source`, by connecting to `via` with the tables
 * in `excluded` excluded.  Its content must have been kept (overwrite.h). */
enum ovnha_result ovnha_execute_connect(struct execution *x, const char *source,
                                        const char *via, const char *excluded,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* Makes the step's server a read-only replica without a source, feeder or exclusions. */
enum ovnha_result ovnha_execute_hold(struct execution *x,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* Attaches the listener database in `path` to the step's server, if that is active, and
 * adds its remote (execute_attach.c). */
enum ovnha_result ovnha_execute_attach(struct execution *x, const char *path,
                                       const char *remote,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Removes the gate's backends for clients and their database, if they are there. */
enum ovnha_result ovnha_execute_detach(const struct execution *x,
                                       struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_execute_detach_all(const struct execution *x,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

/* What a server is to be like; what is left out may be as it is. */
struct awaited {
    enum ovnha_sync_state state;
    const char *source;
    const char *replicas; /* their remote; "": none */
    enum ovnha_tristate clients;
};

/* Look until it is so, in the step's time. */
enum ovnha_result ovnha_execute_verify(const struct execution *x,
                                       const struct awaited *awaited,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Fails unless the server is active.  `per_database` may be NULL. */
enum ovnha_result ovnha_execute_check_active(const struct execution *x,
                                             bool *per_database,
                                             struct ovnha_err *err) OVNHA_MUST_USE;

/* Removes the server's listeners for replicas, and stops a replica gate. */
enum ovnha_result ovnha_execute_close_replicas(const struct execution *x,
                                               struct ovnha_err *err) OVNHA_MUST_USE;

#endif
