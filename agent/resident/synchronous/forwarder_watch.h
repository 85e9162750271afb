/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_FORWARDER_WATCH_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_FORWARDER_WATCH_H

#include "agent/loop/control_link.h"
#include "agent/resident/resident.h"

/* Zeroed at first. */
struct forwarder_watch {
    struct ovnha_control_link link;
    ovnha_msec due_at;
    bool awaits_reply;
    int silent_ms;
};

/* Call on every turn.  Returns whether the forwarder of database `i` hangs. */
bool ovnha_forwarder_watch_run(struct forwarder_watch *watch, const struct resident *r,
                               size_t i);

/* Closes the connection, and forgets the silence. */
void ovnha_forwarder_watch_reset(struct forwarder_watch *watch);

#endif
