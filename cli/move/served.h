/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_SERVED_H
#define OVNHA_CLI_MOVE_SERVED_H

#include <jansson.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/facts.h>

/* Whether the target of a move serves its clients, according to the daemons.  Pure.
 *
 * The daemons return the role from a node that does not (rules/service_search.h), so a
 * command only watches.  `status` is a reply to ovnha/status, or NULL. */

enum ovnha_served {
    OVNHA_SERVED_PENDING, /* nothing speaks against the target yet */
    OVNHA_SERVED_FAILING, /* it may still recover, or give way */
    OVNHA_SERVED_YES,
    OVNHA_SERVED_UNKNOWN,  /* the daemons cannot tell */
    OVNHA_SERVED_RETURNED, /* another node is active */
    OVNHA_SERVED_NO,       /* the target has failed, but keeps the role */
};

/* Set `target` and `needs_verdict`, and initialize the rest with zeros. */
struct ovnha_served_watch {
    const char *target;
    bool needs_verdict;           /* its path was lost, and no daemon has refuted that */
    char active[OVNHA_NODE_SIZE]; /* or "" */
    char cause[OVNHA_ERR_SIZE];   /* the port and the error, once the target has failed */
    char stays[OVNHA_ERR_SIZE];   /* why it keeps the role, or "" */
    bool doubts_path;             /* the target's path to the clients */
    ovnha_msec stalled_since;     /* nothing is known to be on its way; or 0 */
};

/* Whether to watch a move to `target`, by the status before it.  A move is not to blame
 * for clients that were not served before, unless the target may be cut off from all. */
bool ovnha_served_is_expected(const json_t *status, const char *target);

enum ovnha_served ovnha_served_observe(struct ovnha_served_watch *watch,
                                       const json_t *status, ovnha_msec now);

#endif
