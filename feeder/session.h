/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_SESSION_H
#define OVNHA_FEEDER_SESSION_H

#include "announcement.h"
#include "input.h"
#include "resume.h"

/* The protocol in one session of the replica: decides where each message goes.  This uses
 * no socket or clock. */

enum feeder_state {
    FEEDER_STATE_CONNECTING,
    FEEDER_STATE_COMPARING,
    FEEDER_STATE_READY,
    FEEDER_STATE_APPLYING,
    FEEDER_STATE_REPLICATING,
    FEEDER_STATE_FAILED, /* the connections must be closed */
};

/* Initialize `config`, and leave the rest zero.  Must not be copied. */
struct feeder_session {
    struct feeder_config config;
    enum feeder_state state;
    uint64_t progress;           /* increases unless the session is waiting */
    enum feeder_failure failure; /* with FEEDER_STATE_FAILED, like `err` */
    struct ovnha_err err;
    bool is_widened;
    bool has_summary;
    struct feeder_summary summary;

    struct feeder_input active, replica;
    struct gate_buffer deferred; /* messages that must follow the reply */
    json_t *server_id_request, *schema_request;
    json_t *server_id, *schema;                /* of the active server */
    struct feeder_resume *resume;              /* or NULL */
    struct feeder_announcements announcements; /* while it relays */
};

/* These queue input.  Call feeder_session_work() afterwards. */
void feeder_session_from_active(struct feeder_session *session, const char *bytes,
                                size_t size);
void feeder_session_from_replica(struct feeder_session *session, const char *bytes,
                                 size_t size);

/* Does a small amount of work.  Returns false if there was none to do. */
bool feeder_session_work(struct feeder_session *session);

/* The open question, or NULL. */
const char *feeder_session_question(const struct feeder_session *session);

/* As feeder_compare_receive(). */
void feeder_session_answer(struct feeder_session *session, const char *text);

/* Ends FEEDER_STATE_READY. */
void feeder_session_apply(struct feeder_session *session);

/* Call this at least once a second, for the active server's inactivity probe. */
void feeder_session_keep_alive(struct feeder_session *session);

void feeder_session_free(struct feeder_session *session);

#endif
