/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_COROSYNC_H
#define OVNHA_AGENT_CLUSTER_COROSYNC_H

#include <stdbool.h>

#include <ovnha/err.h>

#include "nodes.h"

/* What corosync knows, and how to call it.  On a Pacemaker Remote node and in a bundle
 * there is no corosync: OVNHA_ERR_UNAVAILABLE, and the caller does without.  One that is
 * merely busy is another matter (OVNHA_ERR_TIMEOUT): nobody may do without it then. */

/* With these votequorum flags, fewer votes than the current quorum can be enough. */
#define OVNHA_VARIABLE_QUORUM                                                            \
    (VOTEQUORUM_INFO_LAST_MAN_STANDING | VOTEQUORUM_INFO_AUTO_TIE_BREAKER |              \
     VOTEQUORUM_INFO_ALLOW_DOWNSCALE | VOTEQUORUM_INFO_QDEVICE_MASTER_WINS)

/* The node list of corosync.conf as it runs, the whole of it, at least one and at most
 * OVNHA_NODES_MAX.  Blocks while members come or go, and as long as a quorum device
 * votes. */
enum ovnha_result ovnha_corosync_nodes(struct ovnha_listed_nodes *nodes,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Whether `error` (a cs_error_t) says so: mostly because members come or go. */
bool ovnha_corosync_is_busy(int error);

/* True, after a pause of some milliseconds, when the call that returned that is to be
 * made again. *tries counts up from 0 and ends it after a second. */
bool ovnha_corosync_again(int error, int *tries);

/* "cannot DOING: ...", with the words of `error` (a cs_error_t).  OVNHA_ERR_UNAVAILABLE
 * when nobody listens, OVNHA_ERR_TIMEOUT when it was busy, else OVNHA_ERR_SYSTEM. */
enum ovnha_result ovnha_corosync_fail(struct ovnha_err *err, int error,
                                      const char *doing);

#endif
