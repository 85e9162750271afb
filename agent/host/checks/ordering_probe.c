/* SPDX-License-Identifier: Apache-2.0 */
/* Probes the order in which the installed ovsdb-server writes, replies and replicates. */
#include "ordering_probe.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/scratch_server.h"

#define SCHEMA                                                                           \
    "{\"name\":\"Probe\",\"version\":\"1.0.0\","                                         \
    "\"tables\":{\"Item\":{\"columns\":{\"name\":{\"type\":\"string\"}}}}}"

/* The ID of the request whose reply each check waits for. */
#define ECHO "{\"method\":\"echo\",\"params\":[],\"id\":\"probe\"}"

/* Together they exceed a socket's buffer, so the server has to defer updates. */
#define FILLER_SIZE 100000
#define FILLERS_MAX 400

/* The first failure stays in `result`, and turns all later steps into no-ops. */
struct probe {
    struct ovnha_scratch_server server;
    struct jsonrpc_socket writer, watcher; /* with a replica, `watcher` is its session */
    ovnha_msec deadline;
    enum ovnha_result result;
    struct ovnha_err *err;
};

static void require(struct probe *p, bool holds, const char *violation)
{
    if (p->result == OVNHA_OK && !holds) {
        p->result = ovnha_fail(p->err, OVNHA_ERR_CONFLICT, "%s", violation);
    }
}

static void send_text(struct probe *p, struct jsonrpc_socket *session, const char *text)
{
    if (p->result == OVNHA_OK) {
        p->result = jsonrpc_send(session, text, p->deadline, p->err);
    }
}

/* Takes the reference to `message`. */
static void send_json(struct probe *p, struct jsonrpc_socket *session, json_t *message)
{
    if (p->result == OVNHA_OK) {
        p->result = jsonrpc_send_value(session, message, p->deadline, p->err);
    } else {
        json_decref(message);
    }
}

/* Returns a new reference, or NULL after a failure. */
static json_t *receive(struct probe *p, struct jsonrpc_socket *session)
{
    json_t *message = NULL;

    if (p->result == OVNHA_OK) {
        p->result = jsonrpc_receive(session, &message, p->deadline, p->err);
    }
    return message;
}

static bool mentions(const json_t *message, const char *word)
{
    OVNHA_AUTO_FREE char *text = json_dumps(message, JSON_COMPACT);

    return text && strstr(text, word);
}

/* Reads up to the reply with the ID "probe".  Returns whether a message had `word`. */
static bool await_reply(struct probe *p, struct jsonrpc_socket *session, const char *word)
{
    bool found = false, is_reply = false;

    while (p->result == OVNHA_OK && !is_reply) {
        json_t *message = receive(p, session);

        found = found || (word && mentions(message, word));
        is_reply = strcmp(ovnha_json_string_or_empty(message, "id"), "probe") == 0;
        json_decref(message);
    }
    return found;
}

static bool file_has(const struct probe *p, const char *word)
{
    FILE *file = fopen(p->server.file, "re");
    char *text = NULL;
    size_t size = 0;
    const bool found =
        file && getdelim(&text, &size, '\0', file) > 0 && strstr(text, word);

    free(text);
    if (file) {
        (void)fclose(file);
    }
    return found;
}

static void fill_disk(struct probe *p)
{
    static const struct rlimit no_room = {0, 0};

    if (p->result == OVNHA_OK && prlimit(p->server.pid, RLIMIT_FSIZE, &no_room, NULL)) {
        p->result = ovnha_fail_errno(p->err, errno, "cannot limit the file size");
    }
}

static void begin(struct probe *p, bool is_replica)
{
    const struct ovnha_scratch_options options = {.schema = SCHEMA,
                                                  .is_replica = is_replica};

    p->writer = p->watcher = (struct jsonrpc_socket){.fd = -1};
    p->result = ovnha_scratch_server_start(&p->server, &options, p->deadline, p->err);
}

static void end(struct probe *p)
{
    ovnha_scratch_server_stop(&p->server);
    jsonrpc_close(&p->writer);
    jsonrpc_close(&p->watcher);
}

/*
 * The active server.
 */

static void open_session(struct probe *p, struct jsonrpc_socket *session)
{
    struct jsonrpc_socket opened;

    if (p->result == OVNHA_OK) {
        p->result = jsonrpc_connect_unix(p->server.socket, p->deadline, &opened, p->err);
    }
    if (p->result == OVNHA_OK) {
        *session = opened;
    }
}

/* Returns whether the server has committed the row. */
static bool insert(struct probe *p, const char *name)
{
    send_json(p, &p->writer,
              json_pack("{s:s,s:s,s:[s,{s:s,s:s,s:{s:s}}]}", "id", "probe", "method",
                        "transact", "params", "Probe", "op", "insert", "table", "Item",
                        "row", "name", name));
    return !await_reply(p, &p->writer, "\"error\":\"");
}

/* Returns whether an update with `name` precedes the reply to an echo. */
static bool watcher_has(struct probe *p, const char *name)
{
    send_text(p, &p->watcher, ECHO);
    return await_reply(p, &p->watcher, name);
}

/* A socket buffers up to half as much again as its nominal size. */
static void create_backlog(struct probe *p)
{
    static char filler[FILLER_SIZE];
    int buffer = 0;
    socklen_t size = sizeof buffer;

    (void)getsockopt(p->watcher.fd, SOL_SOCKET, SO_SNDBUF, &buffer, &size);
    memset(filler, 'x', sizeof filler - 1);
    for (int i = 0; i < 2 * (buffer / FILLER_SIZE) + 4 && i < FILLERS_MAX; i++) {
        (void)insert(p, filler);
    }
}

static void probe_active(struct probe *p)
{
    open_session(p, &p->writer);
    open_session(p, &p->watcher);
    send_text(p, &p->watcher,
              "{\"id\":\"probe\",\"method\":\"monitor\","
              "\"params\":[\"Probe\",null,{\"Item\":{}}]}");
    (void)await_reply(p, &p->watcher, NULL);
    require(p, insert(p, "first-row") && file_has(p, "first-row"),
            "the server replies before it has written a transaction");

    create_backlog(p);
    (void)insert(p, "deferred-row");
    require(p, watcher_has(p, "deferred-row"),
            "the server answers an echo before it has sent all earlier updates");

    fill_disk(p);
    require(p, !insert(p, "unwritten-row") && !watcher_has(p, "unwritten-row"),
            "the server reveals a transaction that it could not write");
}

/*
 * The replica.
 */

static json_t *answer_to(const char *method)
{
    if (strcmp(method, "get_server_id") == 0) {
        return json_string("00000000-0000-4000-8000-000000000000");
    }
    if (strcmp(method, "list_dbs") == 0) {
        return json_pack("[s]", "Probe");
    }
    return strcmp(method, "get_schema") == 0 ? json_loads(SCHEMA, 0, NULL)
                                             : json_object();
}

/* The gate recognizes a replica by its "monitor" request. */
static void attach_replica(struct probe *p)
{
    struct jsonrpc_socket session;
    bool is_monitoring = false;

    if (p->result == OVNHA_OK) {
        p->result =
            ovnha_scratch_server_accept(&p->server, p->deadline, &session, p->err);
    }
    if (p->result == OVNHA_OK) {
        p->watcher = session;
    }
    while (p->result == OVNHA_OK && !is_monitoring) {
        json_t *request = receive(p, &p->watcher);
        const char *method = ovnha_json_string_or_empty(request, "method");

        is_monitoring = strcmp(method, "monitor") == 0;
        send_json(p, &p->watcher,
                  json_pack("{s:O?,s:o,s:n}", "id", json_object_get(request, "id"),
                            "result", answer_to(method), "error"));
        json_decref(request);
    }
    (void)watcher_has(p, NULL);
}

/* The replica is stopped meanwhile, so that it finds all messages in its socket at once,
 * which is the worst case.  They are sent in one piece to fit the socket's buffer. */
static void send_round(struct probe *p, unsigned row, const char *name, unsigned padding)
{
    char *text = NULL;
    size_t size;
    FILE *out = p->result == OVNHA_OK ? open_memstream(&text, &size) : NULL;
    siginfo_t info;

    if (!out) {
        p->result =
            p->result ? p->result : ovnha_fail(p->err, OVNHA_ERR_SYSTEM, "out of memory");
        return;
    }
    fprintf(out,
            "{\"id\":null,\"method\":\"update\",\"params\":[\"Probe\",{\"Item\":"
            "{\"00000000-0000-4000-8000-%012u\":{\"new\":{\"name\":\"%s\"}}}}]}",
            row, name);
    for (unsigned i = 0; i < padding; i++) {
        fputs("{\"id\":\"echo\",\"result\":0}", out);
    }
    fputs(ECHO, out);
    (void)fclose(out);
    kill(p->server.pid, SIGSTOP);
    (void)waitid(P_PID, (id_t)p->server.pid, &info, WSTOPPED | WEXITED | WNOWAIT);
    send_text(p, &p->watcher, text);
    kill(p->server.pid, SIGCONT);
    free(text);
}

static void probe_replica(struct probe *p, unsigned padding)
{
    attach_replica(p);
    send_round(p, 1, "first-row", padding);
    (void)await_reply(p, &p->watcher, NULL);
    require(p, file_has(p, "first-row"),
            "a replica answers an echo before it has written an earlier update");

    fill_disk(p);
    send_round(p, 2, "unwritten-row", padding);
    if (p->result != OVNHA_OK) {
        return;
    }
    (void)await_reply(p, &p->watcher, NULL);
    const bool has_disconnected = p->result == OVNHA_ERR_LOST;

    p->result = has_disconnected ? OVNHA_OK : p->result;
    require(p, has_disconnected,
            "a replica answers an echo after an update that it could not write");
}

enum ovnha_result ovnha_ordering_probe(unsigned padding, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    struct probe p = {.deadline = deadline, .err = err};

    begin(&p, false);
    probe_active(&p);
    end(&p);
    if (p.result == OVNHA_OK) {
        begin(&p, true);
        probe_replica(&p, padding);
        end(&p);
    }
    return p.result;
}
