/* SPDX-License-Identifier: Apache-2.0 */
/* Sends verification steps to the daemons. */
#include "verify_session.h"

#include <poll.h>
#include <stdlib.h>

#include <uuid/uuid.h>

#include "common.h"

/* The daemon reports the nodes that missed a step's time limit within this time. */
#define REPLY_MS 5000
#define RETRY_MS 500

static enum ovnha_result deliver(const char *resource, const json_t *step,
                                 json_t **answers, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    char *text = json_dumps(step, JSON_COMPACT), *reply = NULL;
    enum ovnha_result result =
        text ? ovnha_cli_ask_with(resource, "ovnha/verify", text, &reply, deadline, err)
             : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    *answers = result == OVNHA_OK ? json_loads(reply, 0, NULL) : NULL;
    if (result == OVNHA_OK && !*answers) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "the ovnha daemon's reply is not valid JSON");
    }
    free(reply);
    free(text);
    return result;
}

void ovnha_verify_session_init(struct ovnha_verify_session *session, const char *resource)
{
    uuid_t uuid;

    *session = (struct ovnha_verify_session){.resource = resource, .deliver = deliver};
    uuid_generate(uuid);
    uuid_unparse_lower(uuid, session->id);
}

enum ovnha_result ovnha_verify_session_step(struct ovnha_verify_session *session,
                                            json_t *step, json_t **answers,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result;

    session->n_steps++;
    json_object_update_new(
        step, json_pack("{s:s,s:I}", "session", session->id, "step", session->n_steps));
    for (;;) {
        json_object_set_new(step, "ms",
                            json_integer(ovnha_deadline_left(deadline, ovnha_now())));
        result = session->deliver(session->resource, step, answers,
                                  ovnha_deadline_after(deadline, REPLY_MS), err);
        if (result != OVNHA_OK || json_object_size(*answers) > 0) {
            break;
        }
        json_decref(*answers);
        *answers = NULL;
        if (session->n_steps > 1 ||
            ovnha_deadline_left(deadline, ovnha_now()) <= RETRY_MS) {
            result = ovnha_fail(err, OVNHA_ERR_CONFLICT,
                                "another verification is running: retry when it has "
                                "finished");
            break;
        }
        poll(NULL, 0, RETRY_MS);
    }
    json_decref(step);
    return result;
}

/* If this fails, the session expires by itself. */
void ovnha_verify_session_end(struct ovnha_verify_session *session)
{
    json_auto_t *step = json_pack("{s:s,s:s}", "session", session->id, "op", "end");
    json_auto_t *answers = NULL;
    struct ovnha_err err;

    (void)session->deliver(session->resource, step, &answers,
                           ovnha_deadline_after(ovnha_now(), REPLY_MS), &err);
}
