/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_NORTHD_LOCK_H
#define OVNHA_AGENT_HOST_NORTHD_LOCK_H

#include "agent/base/context.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"

/* The lock on the local Southbound server that ovn-northd needs for its work. */

enum ovnha_northd_lock_state {
    OVNHA_LOCK_CLOSED,
    OVNHA_LOCK_REQUESTED,
    OVNHA_LOCK_HELD,
    OVNHA_LOCK_LENDING,
    OVNHA_LOCK_LENT,    /* ovn-northd has the lock, and no other one has written since */
    OVNHA_LOCK_GIVEN,   /* ... until replication stopped; the session no longer watches */
    OVNHA_LOCK_REFUSED, /* by a replica before Open vSwitch 3.3 */
    OVNHA_LOCK_LOST, /* also if another ovn-northd may have written while it was lent */
};

/* A session that keeps the lock from ovn-northd.  Starts as zeros. */
struct ovnha_northd_lock {
    enum ovnha_northd_lock_state state;
    struct jsonrpc_socket sock; /* open unless the state is OVNHA_LOCK_CLOSED */
};

/* The index of Southbound among the resource's databases. */
size_t ovnha_northd_lock_database(const struct ovnha_context *context);

/* Requests the lock without waiting.  The session stays closed if that fails. */
void ovnha_northd_lock_steal(const struct ovnha_context *context,
                             struct ovnha_northd_lock *lock);
/* Starts to watch the rows that ovn-northd writes, and then lets it have the held lock.
 */
void ovnha_northd_lock_lend(struct ovnha_northd_lock *lock);
/* Ends the watch after replication has stopped.  Returns false unless the lock was lent,
 * and the server confirms by `deadline` that none of those rows has changed. */
bool ovnha_northd_lock_give(struct ovnha_northd_lock *lock, ovnha_msec deadline);
/* Updates the state when the socket is readable. */
void ovnha_northd_lock_read(struct ovnha_northd_lock *lock);
/* Releases the lock. */
void ovnha_northd_lock_close(struct ovnha_northd_lock *lock);

[[nodiscard]] enum ovnha_result
ovnha_northd_lock_is_free(const struct ovnha_context *context, bool *is_free,
                          ovnha_msec deadline, struct ovnha_err *err);

/* Takes the lock from a session that has stolen it, so that ovn-northd gets it. */
[[nodiscard]] enum ovnha_result
ovnha_northd_lock_evict(const struct ovnha_context *context, ovnha_msec deadline,
                        struct ovnha_err *err);

#endif
