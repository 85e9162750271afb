/* SPDX-License-Identifier: Apache-2.0 */
/* Answers a question about the local server, or prepares for one. */
#include "answer_command.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "answer.h"
#include "gate/log.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/proc.h"
#include "libovnha/ovsdb/jsonrpc_reply.h"

#define SERVER_TIMEOUT_MS 20000
#define EXIT_DAMAGED      3
#define IDLE_NICENESS     19

static enum ovnha_result check_id(struct jsonrpc_socket *server, const char *expected,
                                  ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result = jsonrpc_call(server, 1, "get_server_id", json_array(),
                                            NULL, &reply, deadline, err);

    if (result == OVNHA_OK &&
        strcmp(ovnha_json_string_or_empty(reply, "result"), expected) != 0) {
        result = ovnha_fail(err, OVNHA_ERR_REFUSED,
                            "the replica is connected to another server (%s)", expected);
    }
    json_decref(reply);
    return result;
}

/* Returns OVNHA_ERR_CONFLICT if the server may just have compacted the file. */
static enum ovnha_result check_file(const struct jsonrpc_socket *server,
                                    const struct feeder_file *file, struct ovnha_err *err)
{
    if (ovnha_proc_find_fd(server->patience.pid, 0, ovnha_is_inode, &file->status) >= 0) {
        return OVNHA_OK;
    }
    return ovnha_fail(
        err, feeder_file_is_current(file) ? OVNHA_ERR_REFUSED : OVNHA_ERR_CONFLICT,
        "%s is not among the server's open files", file->path);
}

static enum ovnha_result check_server(const char *path, const char *id,
                                      const struct feeder_file *file,
                                      struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), SERVER_TIMEOUT_MS);
    struct jsonrpc_socket server;
    enum ovnha_result result = jsonrpc_connect_unix(path, deadline, &server, err);

    if (result == OVNHA_OK) {
        /* The wait outlasts the deadline while the server makes progress. */
        server.patience.pid = jsonrpc_peer_pid(&server);
        result = check_id(&server, id, deadline, err);
        result = result ? result : check_file(&server, file, err);
        jsonrpc_close(&server);
    }
    return result;
}

static void print_answer(json_t *answer)
{
    OVNHA_AUTO_FREE char *line = feeder_json_to_line(answer);

    if (puts(line) < 0 || fflush(stdout) != 0) {
        gate_fatal("cannot write the answer: %s", strerror(errno));
    }
}

int feeder_answer_command(const struct feeder_options *options)
{
    static struct feeder_question question;
    static struct feeder_file file;
    struct ovnha_err err;

    switch (feeder_question_parse(options->question, &question)) {
    case FEEDER_QUESTION_VALID:
        break;
    case FEEDER_QUESTION_FOREIGN:
        /* This is normal during an upgrade.  After a failure, the daemon would verify the
         * file. */
        print_answer(feeder_refusal(
            &question, "the active node has a version of ovnha with other hashes",
            false));
        return EXIT_SUCCESS;
    case FEEDER_QUESTION_INVALID:
        gate_fatal("invalid question '%.40s': expected one of format %d from "
                   "feeder/status",
                   options->question, FEEDER_FORMAT);
    }
    const enum ovnha_result checked =
        feeder_file_open(&file, options->database, NULL, question.key)
            ? check_server(options->server, question.server, &file, &err)
            : OVNHA_OK;

    file.kept = options->hashes;
    print_answer(checked == OVNHA_OK ? feeder_answer(&question, &file)
                                     : feeder_refusal(&question, err.text,
                                                      checked == OVNHA_ERR_CONFLICT));
    feeder_file_close(&file);
    return file.result == OVNHA_ERR_PROTOCOL ? EXIT_DAMAGED : EXIT_SUCCESS;
}

int feeder_keep_command(const struct feeder_options *options)
{
    static struct feeder_file file;
    json_t *text = json_string(options->keep);
    size_t size;
    uint8_t *key = feeder_bytes_from_json(text, &size);

    json_decref(text);
    if (!key || size != FEEDER_KEY_SIZE) {
        gate_fatal("invalid key '%.40s': expected one from feeder/status", options->keep);
    }
    (void)setpriority(PRIO_PROCESS, 0, IDLE_NICENESS);
    const bool is_open = feeder_file_open(&file, options->database, NULL, key);

    file.kept = options->hashes;
    if (!is_open || feeder_keep_hashes(&file, key) != OVNHA_OK) {
        gate_fatal("%s", file.err.text);
    }
    feeder_file_close(&file);
    free(key);
    return EXIT_SUCCESS;
}
