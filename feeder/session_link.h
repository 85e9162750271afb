/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_SESSION_LINK_H
#define OVNHA_FEEDER_SESSION_LINK_H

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

/* Input stops when this much of it is queued. */
#define FEEDER_QUEUE_LIMIT (256 * (size_t)1024)

/* `changed` is called after anything that may have changed the view of a session that
 * does not merely relay, and after an announcement.  The arguments must remain valid. */
void feeder_session_link_open(const struct feeder_options *options, const char *database,
                              void (*changed)(void));

/* Starts a session on the replica's connection `fd`, in place of any other.  After a
 * failure, it only closes `fd`.  `ledger` is NULL, or valid until the session ends. */
void feeder_session_link_attach(int fd, const struct feeder_ledger *ledger);

/* Ends the session, if there is one. */
void feeder_session_link_detach(void);

/* Whether there is a session, and it has reached the active server. */
bool feeder_session_link_is_connected(void);

/* Returns whether there was a failure, and accepts sessions again. */
bool feeder_session_link_take_failure(void);

/* Valid until the loop continues. */
struct feeder_view feeder_session_link_view(void);

/* As feeder_compare_receive(). */
void feeder_session_link_answer(const char *text);

/* Restarts the wait for the answer to the open question. */
void feeder_session_link_postpone(void);

/* As feeder_announcements_answer(). */
void feeder_session_link_send_receipt(json_int_t number);

/* Returns false unless the session `id` is ready. */
bool feeder_session_link_apply(uint64_t id);

#endif
