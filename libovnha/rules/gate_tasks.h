/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_GATE_TASKS_H
#define OVNHA_RULES_GATE_TASKS_H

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
    OVNHA_FLUSH_KEEP_REPLICA, /* the flush has failed, and no client can be released */
};

enum ovnha_flush_action ovnha_flush_decide(const struct ovnha_flush_facts *facts);

#endif
