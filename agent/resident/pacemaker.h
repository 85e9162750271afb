/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PACEMAKER_H
#define OVNHA_AGENT_RESIDENT_PACEMAKER_H

#include "agent/resident/base.h"

/* The interface to Pacemaker: its operations, the jobs that execute them, the
 * promotion score and node attributes. */

/* Called when a job has ended and the next one may start. */
typedef void resident_job_over(struct resident *r,
                               const struct ovnha_operation *operation);

void ovnha_pacemaker_stop_attributes(struct resident *r);

/* State. */

/* The deadline of the job's last step that changes the record. */
ovnha_msec ovnha_pacemaker_recorded_by(const struct resident *r);
/* Whether Pacemaker has told the running operation that it will promote no node. */
bool ovnha_pacemaker_promotes_no_node(const struct resident *r);
/* Whether its last operation has shown notify=false. */
bool ovnha_pacemaker_is_unnotified(const struct resident *r);
/* The number of operations that are running or queued. */
size_t ovnha_pacemaker_n_calls(const struct resident *r);
/* Whether this instance was promoted, and has been neither demoted nor stopped since. */
bool ovnha_pacemaker_holds_role(const struct resident *r);
/* The number of the generation whose active node must hand over to this one, or 0. */
uint64_t ovnha_pacemaker_claim(const struct resident *r);
/* Whether this node is giving a replication port to another database, or is a replica
 * that is held for that. */
bool ovnha_pacemaker_changes_ports(const struct resident *r);
/* Whether a promote is running or is the next operation. */
bool ovnha_pacemaker_is_promote_called(const struct resident *r);

/* Pacemaker operations, which are queued and become jobs one at a time. */

/* `text` is {"action", "deadline", "environment"}; the reply is {"code", "reason"}. */
void ovnha_resident_take_call(struct resident *r, struct ovnha_request *request,
                              const char *text);
/* Replies "true" if a stop must begin with a demote, and otherwise "false". */
void ovnha_pacemaker_say_demote_need(struct resident *r, struct ovnha_request *request);
/* Before a stop: aborts the job and fails all queued operations. */
void ovnha_resident_let_go(struct resident *r, struct ovnha_request *request);
/* Call on every turn, after crashed servers have been handled. */
void ovnha_resident_keep_calls(struct resident *r);

/* Jobs.  Workers execute the steps that may block, and the daemon those that change
 * the record. */

[[nodiscard]] enum ovnha_result ovnha_resident_share_job_memory(struct resident *r,
                                                                struct ovnha_err *err);
/* Whether the daemon may start a job of its own. */
bool ovnha_resident_may_begin(struct resident *r);
/* Returns false if another job is running or a queued operation has priority. */
bool ovnha_resident_begin_own_job(struct resident *r, enum resident_job_kind kind,
                                  enum ovnha_action action, int ms,
                                  resident_job_over *over);
/* Fails the job.  Its plan's steps for a failure still run. */
void ovnha_resident_cancel_job(struct resident *r);
/* Ends the job if it is a monitor that waits for a silent server.  The monitor begins
 * again when the daemon is idle. */
void ovnha_pacemaker_interrupt_monitor(struct resident *r);
/* Ends the job at once.  The caller is responsible for the state of the servers. */
void ovnha_resident_abort_job(struct resident *r);
void ovnha_resident_release_job(struct resident *r);
/* At the exit.  The callers get no answer, so they ask the next daemon. */
void ovnha_pacemaker_forget_calls(struct resident *r);

/* The promotion score and the informational node attributes.  Children write both. */

/* Has the decision made, and publishes its score if it says so. */
void ovnha_resident_publish_if_changed(struct resident *r);
void ovnha_resident_write_attributes(struct resident *r);
/* Forgets what was published, so that everything is written again. */
void ovnha_resident_publish_anew(struct resident *r);

#endif
