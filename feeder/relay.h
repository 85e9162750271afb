/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_RELAY_H
#define OVNHA_FEEDER_RELAY_H

#include "options.h"
#include "session.h"

/* The connections and the deadlines of the one session. */

struct feeder_view {
    const struct feeder_session *session; /* or NULL, and then the next four are zero */
    uint64_t id;
    const char *stream;
    uint64_t read;
    ovnha_msec resume_ms;
    uint64_t n_resumes;
    enum feeder_failure failure;
};

/* Listens for the replica, or exits.  `changed` is called after anything that may have
 * changed the view of a session that does not merely relay.  The arguments must remain
 * valid. */
void feeder_relay_open(const struct feeder_options *options, const char *database,
                       void (*changed)(void));
void feeder_relay_close(void);

/* Valid until the loop continues. */
struct feeder_view feeder_relay_view(void);

/* As feeder_compare_receive(). */
void feeder_relay_answer(const char *text);

/* Returns false unless the session `id` is ready. */
bool feeder_relay_apply(uint64_t id);

#endif
