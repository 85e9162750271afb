/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_VERIFY_SESSION_H
#define OVNHA_CLI_BASE_VERIFY_SESSION_H

#include <jansson.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/record.h>

/* A sequence of verification steps (agent/host/verify/verify_steps.h), which the local
 * daemon relays to the other nodes (agent/resident/reporting/verify.h). */

struct ovnha_verify_session {
    const char *resource;
    char id[OVNHA_UUID_SIZE];
    json_int_t n_steps;
    int ms_per_mb; /* what the size of a database adds to the time for its comparison */

    /* Delivers a step and returns {NODE: ANSWER}.  Tests replace it. */
    enum ovnha_result (*deliver)(const char *resource, const json_t *step,
                                 json_t **answers, ovnha_msec deadline,
                                 struct ovnha_err *err);
};

void ovnha_verify_session_init(struct ovnha_verify_session *session,
                               const char *resource);

/* Takes `step`.  The first one waits for another session to end.  *answers is a new
 * reference, or NULL after a failure. */
[[nodiscard]] enum ovnha_result
ovnha_verify_session_step(struct ovnha_verify_session *session, json_t *step,
                          json_t **answers, ovnha_msec deadline, struct ovnha_err *err);

void ovnha_verify_session_end(struct ovnha_verify_session *session);

#endif
