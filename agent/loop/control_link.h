/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_LOOP_CONTROL_LINK_H
#define OVNHA_AGENT_LOOP_CONTROL_LINK_H

#include <qb/qbloop.h>

#include <ovnha/unixctl.h>

/* A connection to the control socket of a service.  The event loop delivers the replies.
 */

/* Gets the reply to a command, or an error text.  After any error but OVNHA_ERR_REFUSED,
 * which may also occur between commands, the callback must close the link. */
typedef void ovnha_control_link_callback(enum ovnha_result result, const char *text,
                                         void *aux);

struct ovnha_control_link {
    /* The owner sets these, and zeroes the rest. */
    qb_loop_t *loop;
    enum qb_loop_priority priority;
    int wait_ms; /* for room in the backlog, or in the send buffer */
    ovnha_control_link_callback *callback;
    void *aux;

    struct ovnha_unixctl *ctl;         /* NULL: closed */
    struct ovnha_unixctl_command sent; /* without its arguments */
};

/* The link must not move while it is open.  Fails with OVNHA_ERR_UNAVAILABLE if there is
 * no socket, OVNHA_ERR_REFUSED if no process listens on it, and OVNHA_ERR_TIMEOUT if its
 * backlog is full.  Other failures are local. */
[[nodiscard]] enum ovnha_result ovnha_control_link_open(struct ovnha_control_link *link,
                                                        const char *path);

/* Does nothing if the link is closed. */
void ovnha_control_link_close(struct ovnha_control_link *link);

/* Only one command may be outstanding.  After a failure, the link must be closed. */
bool ovnha_control_link_send(struct ovnha_control_link *link,
                             const struct ovnha_unixctl_command *command,
                             struct ovnha_err *err);

#endif
