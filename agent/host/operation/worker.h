/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WORKER_H
#define OVNHA_AGENT_HOST_WORKER_H

#include "agent/base/context.h"

/* A process that does what may block, for the resident helper, and that leaves nothing
 * half done.
 *
 * One process does the work; another one watches over it until nothing is left that was
 * begun and not finished.  At TERM, at the deadline, or when the helper dies, all that
 * the work has started is killed, ovn-ctl and its servers, too.  A stop that has ended a
 * helper which hung finds out when that is done (helper_lock.h). */

struct ovnha_worker {
    pid_t pid; /* of who watches; 0: there is none */
    int pidfd;
    int fd; /* can be read when it waits for the helper */
};

/* `work` runs in the child, which keeps none of our descriptors but `fd`, and has no log.
 */
[[nodiscard]] enum ovnha_result ovnha_worker_start(struct ovnha_worker *worker,
                                                   const struct ovnha_context *context,
                                                   ovnha_msec deadline,
                                                   void (*work)(int fd, void *aux),
                                                   void *aux, struct ovnha_err *err);

/* In the worker: the helper has its turn.  False: no more is to be done. */
bool ovnha_worker_wait(int fd);

/* Whether it does; whoever is told so lets it go on, or has it end. */
bool ovnha_worker_waits(const struct ovnha_worker *worker);
void ovnha_worker_go_on(const struct ovnha_worker *worker, bool more);

/* It was begun and finished, or why not.  It has ended: its pidfd can be read. */
[[nodiscard]] enum ovnha_result ovnha_worker_take(struct ovnha_worker *worker,
                                                  struct ovnha_err *err);

/* Have it end, and all that it has begun.  False: not within `ms`. */
bool ovnha_worker_end(const struct ovnha_worker *worker, int ms);

#endif
