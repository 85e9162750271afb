/* SPDX-License-Identifier: Apache-2.0 */
/* The helper's control socket; ovs-appctl can talk to it. */
#include "control_server.h"

#include <errno.h>
#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/json_stream.h>
#include <ovnha/text.h>

#include "libovnha/ovsdb/unix_bind.h"

/* Each client has one, and mostly for milliseconds. */
#define CONNECTIONS_MAX 64

/* A request outlives its connection when the caller hung up before the answer:
 * the connection is then closed (fd < 0) and freed with its last request. */
struct connection {
    struct ovnha_control_server *server;
    int fd;
    size_t n_requests;
    struct ovnha_json_stream *stream;
    struct connection *next;
};

struct ovnha_request {
    struct connection *connection; /* NULL: our own, and these two count */
    ovnha_request_answered *answered;
    void *aux;
    json_t *id;
    const json_t *params;
};

struct ovnha_control_server {
    qb_loop_t *loop;
    int fd;
    char path[PATH_MAX];
    dev_t device; /* of our socket */
    ino_t inode;
    ovnha_control_command *command;
    void *aux;
    struct connection *connections; /* the newest first */
};

static void free_if_done(struct connection *connection)
{
    if (connection->fd < 0 && connection->n_requests == 0) {
        ovnha_json_stream_free(connection->stream);
        free(connection);
    }
}

static void hang_up(struct connection *connection)
{
    struct connection **link = &connection->server->connections;

    if (connection->fd >= 0) {
        qb_loop_poll_del(connection->server->loop, connection->fd);
        close(connection->fd);
        connection->fd = -1;
        while (*link != connection) {
            link = &(*link)->next;
        }
        *link = connection->next;
    }
}

/* The longest reply is that to `ovnha/status`, some kilobytes for each node; the socket's
 * buffer takes two hundred.  What does not fit is for a client that leaves its replies
 * unread: it learns of it by the hangup. */
static void send_answer(const struct ovnha_request *request, bool refused,
                        const char *text)
{
    struct connection *connection = request->connection;
    json_t *reply = json_pack("{s:o,s:o,s:o}", "id", request->id, "result",
                              refused ? json_null() : json_string(text), "error",
                              refused ? json_string(text) : json_null());
    char *line = json_dumps(reply, JSON_COMPACT);
    const size_t size = line ? strlen(line) : 0;

    if (connection->fd >= 0 &&
        !(line && send(connection->fd, line, size, MSG_NOSIGNAL | MSG_DONTWAIT) ==
                      (ssize_t)size)) {
        hang_up(connection);
    }
    free(line);
    json_decref(reply);
    connection->n_requests--;
    free_if_done(connection);
}

/* It is freed first: what is called may begin another one. */
static void answer(struct ovnha_request *request, bool refused, const char *text)
{
    const struct ovnha_request asked = *request;

    free(request);
    if (asked.connection) {
        send_answer(&asked, refused, text);
    } else if (asked.answered) {
        asked.answered(refused, text, asked.aux);
    }
}

void ovnha_request_reply(struct ovnha_request *request, const char *text)
{
    answer(request, false, text);
}

void ovnha_request_refuse(struct ovnha_request *request, const char *text)
{
    answer(request, true, text);
}

const json_t *ovnha_request_params(const struct ovnha_request *request)
{
    return request->params;
}

bool ovnha_request_is_awaited(const struct ovnha_request *request)
{
    return request->connection ? request->connection->fd >= 0 : request->answered != NULL;
}

struct ovnha_request *ovnha_request_new(ovnha_request_answered *answered, void *aux)
{
    struct ovnha_request *request = calloc(1, sizeof *request);

    if (request) {
        request->answered = answered;
        request->aux = aux;
    }
    return request;
}

void ovnha_request_abandon(struct ovnha_request *request)
{
    request->answered = NULL;
}

static void run_request(struct connection *connection, json_t *json)
{
    struct ovnha_control_server *server = connection->server;
    struct ovnha_request *request = calloc(1, sizeof *request);
    const char *method = json_string_value(json_object_get(json, "method"));
    const char *argument =
        json_string_value(json_array_get(json_object_get(json, "params"), 0));

    if (!request) {
        hang_up(connection);
        return;
    }
    request->connection = connection;
    request->params = json_object_get(json, "params");
    request->id = json_incref(json_object_get(json, "id"));
    if (!request->id) {
        request->id = json_null();
    }
    connection->n_requests++;
    server->command(request, method ? method : "", argument ? argument : "", server->aux);
}

static int32_t readable(int32_t fd, int32_t events, void *data)
{
    struct connection *connection = data;
    char bytes[4096];
    const ssize_t n = recv(fd, bytes, sizeof bytes, MSG_DONTWAIT);
    json_t *json;

    (void)events;
    if (n < 0 && (errno == EAGAIN || errno == EINTR)) {
        return 0;
    }
    connection->n_requests++; /* it must not go while it is being read from */
    if (n <= 0 ||
        ovnha_json_stream_feed(connection->stream, bytes, (size_t)n, NULL) != OVNHA_OK) {
        hang_up(connection);
    }
    while (n > 0 && ovnha_json_stream_get(connection->stream, &json, NULL) == OVNHA_OK &&
           json) {
        run_request(connection, json);
        json_decref(json);
    }
    connection->n_requests--;
    free_if_done(connection);
    return 0;
}

/* Takes over `fd`: it is closed here, or with the connection. */
static void add_connection(struct ovnha_control_server *server, int fd)
{
    struct connection *connection = calloc(1, sizeof *connection);
    struct ovnha_json_stream *stream = ovnha_json_stream_new();

    if (!connection || !stream ||
        qb_loop_poll_add(server->loop, QB_LOOP_MED, fd, POLLIN, connection, readable) !=
            0) {
        ovnha_json_stream_free(stream);
        free(connection);
        close(fd);
        return;
    }
    *connection = (struct connection){
        .server = server, .fd = fd, .stream = stream, .next = server->connections};
    server->connections = connection;
}

/* Of clients that do not hang up, the oldest goes that awaits nothing.  Without
 * descriptors left, the loop would spin for one who cannot be accepted. */
static void make_room(struct ovnha_control_server *server)
{
    struct connection *idle = NULL;
    size_t n = 0;

    for (struct connection *one = server->connections; one; one = one->next) {
        idle = one->n_requests == 0 ? one : idle;
        n++;
    }
    if (n >= CONNECTIONS_MAX && idle) {
        hang_up(idle);
        free_if_done(idle);
    }
}

static int32_t acceptable(int32_t fd, int32_t events, void *data)
{
    const int client = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

    (void)events;
    if (client >= 0) {
        make_room(data);
        add_connection(data, client);
    }
    return 0;
}

/* errno's value, 0 for success; a descriptor that was made is the caller's in any case.
 */
static int listen_on(struct ovnha_control_server *server, const char *path)
{
    struct stat st;

    server->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (server->fd < 0) {
        return errno;
    }
    if (!ovnha_text_copy(server->path, sizeof server->path, path)) {
        return ENAMETOOLONG;
    }
    unlink(path);
    const mode_t mask = umask(0077);
    const int rc = ovnha_unix_bind(server->fd, path);

    umask(mask);
    if (rc != 0 || listen(server->fd, 16) != 0) {
        return errno;
    }
    if (lstat(path, &st) == 0) {
        server->device = st.st_dev;
        server->inode = st.st_ino;
    }
    return -qb_loop_poll_add(server->loop, QB_LOOP_MED, server->fd, POLLIN, server,
                             acceptable);
}

/* Another helper may listen there by now.  While we listen our inode is nobody else's. */
bool ovnha_control_server_is_found(const struct ovnha_control_server *server)
{
    struct stat st;

    return lstat(server->path, &st) == 0 && st.st_dev == server->device &&
           st.st_ino == server->inode;
}

static void free_server(struct ovnha_control_server *server)
{
    if (ovnha_control_server_is_found(server)) {
        unlink(server->path);
    }
    if (server->fd >= 0) {
        close(server->fd);
    }
    free(server);
}

enum ovnha_result ovnha_control_server_open(const char *path, qb_loop_t *loop,
                                            ovnha_control_command *command, void *aux,
                                            struct ovnha_control_server **server,
                                            struct ovnha_err *err)
{
    struct ovnha_control_server *fresh = calloc(1, sizeof *fresh);
    int errnum;

    *server = NULL;
    if (!fresh) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    fresh->loop = loop;
    fresh->command = command;
    fresh->aux = aux;
    errnum = listen_on(fresh, path);
    if (errnum != 0) {
        free_server(fresh);
        return ovnha_fail_errno(err, errnum, "cannot listen on %s", path);
    }
    *server = fresh;
    return OVNHA_OK;
}

void ovnha_control_server_close(struct ovnha_control_server *server)
{
    if (!server) {
        return;
    }
    while (server->connections) {
        struct connection *connection = server->connections;

        hang_up(connection);
        free_if_done(connection);
    }
    qb_loop_poll_del(server->loop, server->fd);
    free_server(server);
}
