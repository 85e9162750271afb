/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_GATE_TASKS_H
#define OVNHA_RULES_GATE_TASKS_H

#include <stdbool.h>

#include <ovnha/deadline.h>

/* When the daemon runs the background tasks of synchronous mode. */

/* The flush that must precede the removal of the last replica, while that is due. */
struct ovnha_flush_facts {
    ovnha_msec now, since;
    bool is_running, is_done, has_failed;
    bool all_gates_hold;
    bool strict, is_managed;
};

enum ovnha_flush_action {
    OVNHA_FLUSH_WAIT,
    OVNHA_FLUSH_START,
    OVNHA_FLUSH_REMOVE,
    OVNHA_FLUSH_REMOVE_UNFLUSHED,
    OVNHA_FLUSH_TURN_READ_ONLY,
};

enum ovnha_flush_action ovnha_flush_decide(const struct ovnha_flush_facts *facts);

/* A replica's periodic check that its gates could start. */
struct ovnha_readiness_facts {
    ovnha_msec now, due_at;
    bool is_running;
    bool is_replica;
    bool may_have_gate; /* this node is being promoted, or may acknowledge writes */
};

enum ovnha_readiness_action {
    OVNHA_READINESS_WAIT,
    OVNHA_READINESS_CHECK,
    OVNHA_READINESS_RESET, /* cancel the check, and forget its result */
};

enum ovnha_readiness_action
ovnha_readiness_decide(const struct ovnha_readiness_facts *facts);

#endif
