/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_HELPER_LOCK_H
#define OVNHA_AGENT_BASE_HELPER_LOCK_H

#include "context.h"

/* What the resident helper holds as long as it lives: nobody runs beside it, and one that
 * answers nobody, or does not listen yet or any more, is found.
 *
 * It is a POSIX lock on a file in the resource's runtime directory.  The kernel knows who
 * holds one, and lets go of it when he ends, however he does; also when he closes the
 * file by any other descriptor, so no one opens it twice. */

/* For the helper, which keeps *fd open.  OVNHA_ERR_CONFLICT when another one has it. */
enum ovnha_result ovnha_helper_lock_take(const struct ovnha_context *context, int *fd,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* For its worker (worker.h), which first waits for that of a helper that has died; and
 * for who has ended the helper: wait for its worker, or end that at the deadline. */
void ovnha_helper_lock_work(const struct ovnha_context *context);
void ovnha_helper_lock_await_work(const struct ovnha_context *context,
                                  ovnha_msec deadline);

/* For others: whether one has it, and a pidfd of that one, for the caller to close; -1
 * when none has, or none whom we can see. */
bool ovnha_helper_lock_is_held(const struct ovnha_context *context);
int ovnha_helper_lock_pin(const struct ovnha_context *context, pid_t *pid);

/* The file also contains the pid of the supervisor that may restart the daemon
 * (helper_supervisor.h). */

/* For the daemon: enters its parent.  Returns false, with errno, after a failure. */
bool ovnha_helper_lock_enter_supervisor(const struct ovnha_context *context);
/* For the daemon, with the `fd` of ovnha_helper_lock_take(). */
bool ovnha_helper_lock_names_supervisor(int fd, pid_t pid);
/* For other processes. */
bool ovnha_helper_lock_has_supervisor(const struct ovnha_context *context, pid_t pid);
void ovnha_helper_lock_remove_supervisor(const struct ovnha_context *context);

/* This operation has made the daemon exit, and tells the one that it starts next. */
void ovnha_helper_note_replacement(void);

#endif
