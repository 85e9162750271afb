/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_CHILD_H
#define OVNHA_AGENT_BASE_CHILD_H

#include <stdbool.h>
#include <sys/types.h>

#include <ovnha/err.h>

/* A child for what may block for long: a disk that does not answer, a server that is
 * busy.  A child and not a thread: a thread in a system call that does not return would
 * keep the helper's sockets and its membership alive, whoever ends it; a child keeps
 * nothing but `fd`. */

struct ovnha_child {
    pid_t pid; /* 0: there is none */
    int fd;    /* our end of a pair of sockets; closed when we are gone, too */
};

/* What one is before its first start: 0 would be a descriptor. */
#define OVNHA_CHILD_NONE ((struct ovnha_child){.pid = 0, .fd = -1})

/* `work` runs in the child, which ends with it.  It must not log: what the log writes to
 * is closed. */
enum ovnha_result ovnha_child_start(struct ovnha_child *child, const char *name,
                                    void (*work)(int fd, void *aux), void *aux,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* Whether it has not ended yet.  The descriptor stays, for what it left to be read. */
bool ovnha_child_runs(struct ovnha_child *child);

/* Sends SIGKILL to a child that has not been reaped. */
void ovnha_child_kill(const struct ovnha_child *child);

/* Wait for its end: of one that is known to be at it. */
void ovnha_child_end(struct ovnha_child *child);

/* Let go of it: a child that waits for us ends, one that cannot is not waited for.  A
 * later call of ovnha_child_runs(), for any child, reaps it. */
void ovnha_child_release(struct ovnha_child *child);

/* Reaps released children, for a process that does not call ovnha_child_runs(). */
void ovnha_child_reap_released(void);

#endif
