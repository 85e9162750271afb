/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RUN_NORTHD_H
#define OVNHA_AGENT_HOST_RUN_NORTHD_H

#include "agent/base/context.h"

/* ovn-northd: what it says, and what is done to it.  It has no state of its own, so one
 * that does not do what it is told is ended and, where it is needed, started anew. */

/* `pid`, unless NULL: 0 when it is not known. */
enum ovnha_northd_status ovnha_run_northd_look(const struct ovnha_context *context,
                                               ovnha_msec deadline, pid_t *pid);

/* The same in parts, for whoever does not wait: where to ask, and what "Status: ..."
 * says. */
void ovnha_run_northd_control(const struct ovnha_context *context, pid_t pid,
                              char path[OVNHA_PATH_SIZE]);
enum ovnha_northd_status ovnha_run_northd_status_of(const char *text);

/* Whether an ovn-northd with a raised priority gets only CPU time that is left over. */
void ovnha_run_northd_set_idle(const struct ovnha_context *context, bool is_idle);

/* Queues a command without waiting.  OVNHA_ERR_TIMEOUT if the queue is full. */
enum ovnha_result ovnha_run_northd_send(const struct ovnha_context *context, pid_t pid,
                                        const char *method);

enum ovnha_result ovnha_run_northd_start(const struct ovnha_context *context,
                                         ovnha_msec deadline,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

enum ovnha_result ovnha_run_northd_stop(const struct ovnha_context *context,
                                        ovnha_msec deadline,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* OVNHA_ERR_REFUSED if ovn-northd does not start paused; it has been stopped then. */
enum ovnha_result ovnha_run_northd_start_paused(const struct ovnha_context *context,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err) OVNHA_MUST_USE;

/* Waits until ovn-northd has released its lock.  A failure stops the process. */
enum ovnha_result ovnha_run_northd_pause(const struct ovnha_context *context,
                                         ovnha_msec deadline,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* Restarts an ovn-northd that does not become active, or is not running. */
enum ovnha_result ovnha_run_northd_resume(const struct ovnha_context *context,
                                          ovnha_msec deadline,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* OVNHA_ERR_TIMEOUT if ovn-northd exits or stalls before it is active. */
enum ovnha_result ovnha_run_northd_await_active(const struct ovnha_context *context,
                                                struct ovnha_err *err) OVNHA_MUST_USE;

/* Until `until`, this replica runs a paused ovn-northd whatever northd_standby says,
 * because it is the target of a switchover. */
enum ovnha_result ovnha_run_northd_request(const struct ovnha_context *context,
                                           ovnha_msec until,
                                           struct ovnha_err *err) OVNHA_MUST_USE;
bool ovnha_run_northd_is_requested(const struct ovnha_context *context);

#endif
