/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a transaction and reads its results, one row at a time. */
#include "row_stream.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "../base/spool.h"
#include "json_pull.h"
#include "jsonrpc_reply.h"
#include "../base/json_member.h"
#include "libovnha/base/cleanup.h"

struct exchange {
    struct jsonrpc_socket sock; /* for ovsdb-tool, only `peer` is set */
    FILE *output;               /* of ovsdb-tool */
    json_t *operations;         /* those before the spool, or NULL */
    size_t n_operations;
    const struct ovnha_row_visitor *visitor;
    ovnha_msec deadline;
    struct json_pull pull;
};

static enum ovnha_result send_text(struct exchange *x, const char *text,
                                   struct ovnha_err *err)
{
    return jsonrpc_send(&x->sock, text, ovnha_wait_deadline(x->deadline), err);
}

static enum ovnha_result read_input(void *aux, char *bytes, size_t size, size_t *got,
                                    struct ovnha_err *err)
{
    struct exchange *x = aux;
    const ovnha_msec deadline = ovnha_wait_deadline(x->deadline);

    if (ovnha_deadline_passed(deadline, ovnha_now())) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "%s did not respond in time",
                          x->sock.peer);
    }
    if (!x->output) {
        return jsonrpc_read(&x->sock, bytes, size, got, deadline, err);
    }
    *got = fread(bytes, 1, size, x->output);
    return ferror(x->output)
               ? ovnha_fail_errno(err, errno, "cannot read the output of %s",
                                  x->sock.peer)
               : OVNHA_OK;
}

/* `table` is NULL if the operation is no select. */
static void read_rows(struct exchange *x, const char *table)
{
    struct json_pull *pull = &x->pull;

    for (size_t n = 0; json_pull_element(pull, &n);) {
        json_t *row = json_pull_value(pull);
        json_t *uuid = json_array_get(json_object_get(row, "_uuid"), 1);

        if (table && json_is_object(row)) {
            pull->result = x->visitor->row(x->visitor->aux, table,
                                           json_string_value(uuid), row, pull->err);
        } else {
            json_pull_invalid(pull, "unexpected value among the rows of a result");
        }
        json_decref(row);
    }
}

static const char *selected_table(const struct exchange *x, size_t index)
{
    json_t *operation = json_array_get(x->operations, index);
    const char *op = ovnha_json_string(operation, "op");

    return op && strcmp(op, "select") == 0 ? ovnha_json_string(operation, "table") : NULL;
}

static void read_result(struct exchange *x, size_t index)
{
    struct json_pull *pull = &x->pull;
    const char *table = selected_table(x, index);
    json_auto_t *result = json_object();
    char key[JSON_PULL_KEY_SIZE];
    bool has_rows = false;

    for (size_t n = 0; json_pull_member(pull, &n, key);) {
        if (strcmp(key, "rows") == 0) {
            has_rows = true;
            read_rows(x, table);
        } else {
            json_object_set_new(result, key, json_pull_value(pull));
        }
    }
    if (!pull->result) {
        pull->result = jsonrpc_check_error(&x->sock, result, pull->err);
    }
    if (table && !has_rows) {
        json_pull_invalid(pull, "the result of a select has no rows");
    }
    if (!pull->result && x->visitor->result && index < x->n_operations) {
        pull->result = x->visitor->result(x->visitor->aux, index, result, pull->err);
    }
}

/* A failed commit is one more result, after those of the operations (RFC 7047, 4.1.3). */
static void read_results(struct exchange *x)
{
    size_t n = 0;

    while (json_pull_element(&x->pull, &n)) {
        read_result(x, n - 1);
    }
    if (n != x->n_operations) {
        json_pull_invalid(&x->pull,
                          "the number of results differs from the number of operations");
    }
}

/* True if the message was the reply.  There is one request on the connection, so results
 * can be read before the "id" is known. */
static bool read_message(struct exchange *x)
{
    struct json_pull *pull = &x->pull;
    json_auto_t *message = json_object();
    char key[JSON_PULL_KEY_SIZE];
    bool has_results = false;

    for (size_t n = 0; json_pull_member(pull, &n, key);) {
        if (strcmp(key, "result") == 0 && json_pull_peek(pull) == '[') {
            has_results = true;
            read_results(x);
        } else {
            json_object_set_new(message, key, json_pull_value(pull));
        }
    }
    const bool is_reply = jsonrpc_is_reply(message);

    if (!pull->result) {
        pull->result =
            is_reply ? jsonrpc_check_error(&x->sock, message, pull->err)
                     : jsonrpc_dispatch(&x->sock, message, NULL,
                                        ovnha_wait_deadline(x->deadline), pull->err);
    }
    if (is_reply && !has_results) {
        json_pull_invalid(pull, "a reply without results");
    }
    return has_results;
}

/* Sends `params` and then the operations in `spool`, if any, as one array. */
static enum ovnha_result send_request(struct exchange *x, json_t *params, FILE *spool,
                                      struct ovnha_err *err)
{
    char *text = NULL, piece[32768];
    enum ovnha_result result = jsonrpc_append(
        &text,
        json_pack("{s:i,s:s,s:O}", "id", 0, "method", "transact", "params", params), err);
    size_t n;

    if (!result) {
        text[strlen(text) - strlen("]}")] = '\0';
        result = send_text(x, text, err);
    }
    free(text);
    while (!result && spool && (n = fread(piece, 1, sizeof piece - 1, spool)) > 0) {
        piece[n] = '\0';
        result = send_text(x, piece, err);
    }
    if (!result && spool && ferror(spool)) {
        result = ovnha_fail_errno(err, errno, "cannot read a temporary file");
    }
    return result ? result : send_text(x, "]}", err);
}

static json_t *make_params(const char *database, json_t *operations)
{
    json_t *params = json_pack("[s]", database);

    if (operations && json_array_extend(params, operations) != 0) {
        json_decref(params);
        return NULL;
    }
    return params;
}

static enum ovnha_result finish(struct exchange *x, struct ovnha_err *err)
{
    const enum ovnha_result result = x->pull.result;

    json_pull_free(&x->pull);
    if (result == OVNHA_ERR_PROTOCOL) {
        ovnha_err_wrap(err, "%s", x->sock.peer);
    }
    return result;
}

enum ovnha_result ovnha_row_stream_transact_after(
    const char *method, const char *database, json_t *first, FILE *operations, size_t n,
    const struct ovnha_row_visitor *visitor, ovnha_msec deadline, struct ovnha_err *err)
{
    struct exchange x = {.operations = first,
                         .n_operations = json_array_size(first) + n,
                         .visitor = visitor,
                         .deadline = deadline};
    enum ovnha_result result =
        operations ? ovnha_spool_rewind(operations, err) : OVNHA_OK;

    result = result
                 ? result
                 : jsonrpc_connect(method, ovnha_wait_deadline(deadline), &x.sock, err);
    if (result) {
        return result;
    }
    if (deadline == OVNHA_NO_DEADLINE) {
        x.sock.patience.pid = jsonrpc_peer_pid(&x.sock);
    }
    json_t *params = make_params(database, first);
    result = send_request(&x, params, operations, err);
    json_decref(params);
    if (!result) {
        x.pull = json_pull_of_stream(read_input, &x, err);
        while (!read_message(&x) && !x.pull.result) {
        }
        result = finish(&x, err);
    }
    jsonrpc_close(&x.sock);
    return result;
}

enum ovnha_result ovnha_row_stream_transact(const char *method, const char *database,
                                            json_t *operations,
                                            const struct ovnha_row_visitor *visitor,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    return ovnha_row_stream_transact_after(method, database, operations, NULL, 0, visitor,
                                           deadline, err);
}

#define QUERY_WORDS_MAX 16

static void make_query_command(const char *const *tool, const char *path,
                               const char *transaction, const char *argv[QUERY_WORDS_MAX])
{
    const char *const arguments[] = {"query", "--", path, transaction, NULL};
    size_t n = 0;

    while (tool && tool[n] &&
           n < QUERY_WORDS_MAX - sizeof arguments / sizeof *arguments) {
        argv[n] = tool[n];
        n++;
    }
    if (n == 0) {
        argv[n++] = "ovsdb-tool";
    }
    memcpy(argv + n, arguments, sizeof arguments);
}

enum ovnha_result ovnha_row_stream_query(const char *const *tool, const char *path,
                                         const char *database, json_t *operations,
                                         const struct ovnha_row_visitor *visitor,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    struct exchange x = {.sock = {.peer = "ovsdb-tool"},
                         .operations = operations,
                         .n_operations = json_array_size(operations),
                         .visitor = visitor,
                         .deadline = deadline};
    OVNHA_AUTO_FREE char *text = NULL;
    enum ovnha_result result =
        jsonrpc_append(&text, make_params(database, operations), err);
    const char *argv[QUERY_WORDS_MAX];
    const struct ovnha_spawn spawn = {.argv = argv};

    make_query_command(tool, path, text, argv);
    result = result ? result : ovnha_spool_open(&x.output, err);
    result = result ? result : ovnha_spawn_to_file(&spawn, x.output, deadline, err);
    result = result ? result : ovnha_spool_rewind(x.output, err);
    if (!result) {
        x.pull = json_pull_of_stream(read_input, &x, err);
        read_results(&x);
        result = finish(&x, err);
    }
    if (x.output) {
        fclose(x.output);
    }
    return result;
}
