/* SPDX-License-Identifier: Apache-2.0 */
/* A client of control sockets. */
#include <ovnha/unixctl.h>

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "client_state.h"
#include "jsonrpc_reply.h"
#include "patient_client.h"
#include "unixctl_reply.h"

/* One run is: number the commands, send them in one buffer, collect as many
 * replies.  Numbers go on from run to run.  A reply that an earlier run did not
 * wait for any more may thus still come, is known by its number, and passed over.
 *
 * A reply is {"id":N,"result":TEXT,"error":null}; of a command that failed it is
 * {"id":N,"error":TEXT} with or without a null `result` (lib/unixctl.c in OVS). */

#define N_ARGS                                                                           \
    (sizeof((struct ovnha_unixctl_command){0}).args /                                    \
     sizeof((struct ovnha_unixctl_command){0}).args[0])

/* A run in progress. */
struct run {
    const struct ovnha_unixctl_command *commands;
    size_t n;
    json_int_t first_id;
    char **replies;
    bool *answered;
    size_t n_answered;
    enum ovnha_result result; /* of the first command that was refused */
};

enum ovnha_result ovnha_unixctl_open(const char *path, ovnha_msec deadline,
                                     struct ovnha_unixctl **ctl, struct ovnha_err *err)
{
    return ovnha_unixctl_open_patiently(path, &(struct ovnha_patience){.pid = 0},
                                        deadline, ctl, err);
}

void ovnha_unixctl_close(struct ovnha_unixctl *ctl)
{
    if (ctl) {
        jsonrpc_close(&ctl->sock);
        free(ctl);
    }
}

pid_t ovnha_unixctl_peer(const struct ovnha_unixctl *ctl)
{
    return jsonrpc_peer_pid(&ctl->sock);
}

enum ovnha_result ovnha_unixctl_send(struct ovnha_unixctl *ctl,
                                     const struct ovnha_unixctl_command *commands,
                                     size_t n, ovnha_msec deadline, struct ovnha_err *err)
{
    const json_int_t first_id = ctl->next_id;
    enum ovnha_result result = OVNHA_OK;
    char *text = NULL;

    ctl->next_id += (json_int_t)n;
    for (size_t i = 0; !result && i < n; i++) {
        const char *const *args = commands[i].args;
        json_t *params = json_array();

        for (size_t k = 0; k < N_ARGS && args[k]; k++) {
            if (json_array_append_new(params, json_string(args[k])) < 0) {
                json_decref(params);
                params = NULL; /* it is not UTF-8: then nothing is sent */
                break;
            }
        }
        result = jsonrpc_append(&text,
                                json_pack("{sI, ss, so}", "id", first_id + (json_int_t)i,
                                          "method", commands[i].method, "params", params),
                                err);
    }
    if (!result && text) {
        result = jsonrpc_send(&ctl->sock, text, deadline, err);
    }
    free(text);
    return result;
}

static enum ovnha_result take_reply(const struct ovnha_unixctl *ctl, struct run *run,
                                    const json_t *reply, struct ovnha_err *err)
{
    const json_t *id = json_object_get(reply, "id");
    const json_t *error = json_object_get(reply, "error");
    const json_t *value = json_object_get(reply, "result");
    const json_int_t i = json_integer_value(id) - run->first_id;

    if (!json_is_integer(id) || json_object_get(reply, "method")) {
        return jsonrpc_nonsense(&ctl->sock, "a message that is not a reply", err);
    }
    if (i < 0) {
        return OVNHA_OK;
    }
    if (i >= (json_int_t)run->n || run->answered[i]) {
        return jsonrpc_nonsense(&ctl->sock, "an unexpected reply", err);
    }
    run->answered[i] = true;
    run->n_answered++;
    if (error && !json_is_null(error)) {
        const char *words =
            json_string_value(error); /* it is one in all known versions */

        if (!run->result) {
            run->result =
                ovnha_fail(err, OVNHA_ERR_REFUSED, "%s was refused: %s",
                           run->commands[i].method, words ? words : "no reason given");
        }
        return OVNHA_OK;
    }
    /* null is how a command without any output may answer */
    const char *text = json_is_null(value) ? "" : json_string_value(value);

    if (!text) {
        return jsonrpc_nonsense(&ctl->sock,
                                "an invalid reply to a control command: the result is "
                                "not a string", err);
    }
    run->replies[i] = strdup(text);
    return run->replies[i]
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory for a reply");
}

static enum ovnha_result read_replies(struct ovnha_unixctl *ctl, struct run *run,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    while (run->n_answered < run->n) {
        json_t *reply;
        enum ovnha_result result = jsonrpc_receive(&ctl->sock, &reply, deadline, err);

        if (result) {
            return result;
        }
        result = take_reply(ctl, run, reply, err);
        json_decref(reply);
        if (result) {
            return result;
        }
    }
    return run->result;
}

enum ovnha_result ovnha_unixctl_run(struct ovnha_unixctl *ctl,
                                    const struct ovnha_unixctl_command *commands,
                                    size_t n, char **replies, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    struct run run = {.commands = commands,
                      .n = n,
                      .first_id = ctl->next_id,
                      .replies = replies,
                      .answered = calloc(n + 1, sizeof *run.answered)};
    enum ovnha_result result;

    memset(replies, 0, n * sizeof *replies);
    if (!run.answered) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    result = ovnha_unixctl_send(ctl, commands, n, deadline, err);
    if (!result) {
        result = read_replies(ctl, &run, deadline, err);
    }
    free(run.answered);
    return result;
}

int unixctl_fd(const struct ovnha_unixctl *ctl)
{
    return ctl->sock.fd;
}

enum ovnha_result unixctl_receive(struct ovnha_unixctl *ctl,
                                  const struct ovnha_unixctl_command *command,
                                  char **reply, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    bool answered = false;
    struct run run = {.commands = command,
                      .n = 1,
                      .first_id = ctl->next_id - 1,
                      .replies = reply,
                      .answered = &answered};

    *reply = NULL;
    return read_replies(ctl, &run, deadline, err);
}
