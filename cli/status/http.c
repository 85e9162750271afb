/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP server of `ovnha metrics --listen`. */
#include "http.h"

/* A child process collects the metrics, so that a hung cluster delays no other request.
 * The requests that arrive meanwhile are suspended, and share its result. */

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <glib.h>
#include <microhttpd.h>

#include <ovnha/deadline.h>

#include "libovnha/base/subprocess.h"

static constexpr unsigned IDLE_S = 5;
static constexpr unsigned COLLECT_S = 45; /* more than all timeouts of one collection */
static constexpr ovnha_msec CACHE_MS = 1000;
static constexpr unsigned CONNECTIONS_MAX = 256;
static constexpr unsigned SILENT_MAX = 64;

struct server {
    ovnha_http_page *print;
    const struct ovnha_cli *cli;
    struct ovnha_subprocess collector; /* its pid is 0 between two collections */
    GString *output;                   /* of the last collector */
    int wait_status;
    ovnha_msec expires_at;
    GQueue silent;    /* the connections without a complete request, oldest first */
    GQueue suspended; /* those that wait for the collector */
};

enum ovnha_result ovnha_http_address(const char *text, bool wanted,
                                     char address[OVNHA_ADDR_SIZE], uint16_t *port,
                                     struct ovnha_err *err)
{
    const char *colon = strrchr(text, ':'), *digits = colon ? colon + 1 : text;
    const char *host = colon ? text : "127.0.0.1";
    size_t length = colon ? (size_t)(colon - text) : strlen(host);
    char plain[OVNHA_ADDR_SIZE], *rest;
    enum ovnha_family family;
    const long number = strtol(digits, &rest, 10);

    if (length > 2 && host[0] == '[' && host[length - 1] == ']') {
        host++;
        length -= 2;
    }
    if (snprintf(plain, sizeof plain, "%.*s", (int)length, host) >= (int)sizeof plain ||
        strchr(plain, '%') || !*digits || *rest ||
        ovnha_addr_parse(plain, address, &family, NULL) != OVNHA_OK || number < 0 ||
        number > UINT16_MAX) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "invalid --listen '%s': expected [ADDRESS:]PORT, such as 9176 "
                          "or [::1]:9176",
                          text);
    }
    *port = (uint16_t)number;
    if (!wanted && strncmp(address, "127.", 4) != 0 && strcmp(address, "::1") != 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s is not a loopback address: use --public to serve metrics "
                          "to other hosts without authentication",
                          address);
    }
    return OVNHA_OK;
}

static int collect(int fd, void *aux)
{
    const struct server *server = aux;
    FILE *out = fdopen(fd, "w");

    if (!out) {
        return EXIT_FAILURE;
    }
    signal(SIGTERM, SIG_DFL);
    signal(SIGINT, SIG_DFL);
    alarm(COLLECT_S);
    server->print(out, server->cli);
    return fclose(out) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Does nothing if a collector is running. */
static bool start_collector(struct server *server)
{
    static const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_TO_PARENT, .close_fds = true, .die_with_parent = true};

    if (server->collector.pid) {
        return true;
    }
    g_string_truncate(server->output, 0);
    return ovnha_subprocess_call(&options, collect, server, &server->collector) ==
           OVNHA_SUBPROCESS_STARTED;
}

static void read_collector(struct server *server)
{
    char buffer[BUFSIZ];
    const ssize_t length = read(server->collector.fd, buffer, sizeof buffer);

    if (length > 0) {
        g_string_append_len(server->output, buffer, length);
        return;
    }
    close(server->collector.fd);
    waitpid(server->collector.pid, &server->wait_status, 0);
    server->collector = (struct ovnha_subprocess){.fd = -1};
    server->expires_at = ovnha_deadline_after(ovnha_now(), CACHE_MS);
    while (!g_queue_is_empty(&server->suspended)) {
        MHD_resume_connection(g_queue_pop_head(&server->suspended));
    }
}

static enum MHD_Result respond(struct MHD_Connection *connection, unsigned status,
                               const char *body)
{
    static const char metrics[] = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    struct MHD_Response *response = MHD_create_response_from_buffer(
        strlen(body), (char *)body, MHD_RESPMEM_MUST_COPY);

    if (!response) {
        return MHD_NO;
    }
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONNECTION, "close");
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE,
                            status == MHD_HTTP_OK ? metrics : "text/plain");
    MHD_add_response_header(response, MHD_HTTP_HEADER_ALLOW, "GET, HEAD");
    const enum MHD_Result result = MHD_queue_response(connection, status, response);

    MHD_destroy_response(response);
    return result;
}

/* A resumed connection comes here again, and then finds the result in the cache. */
static enum MHD_Result handle_request(void *aux, struct MHD_Connection *connection,
                                      const char *path, const char *method, const char *,
                                      const char *, size_t *, void **)
{
    static const char failed[] = "cannot collect metrics\n";
    struct server *server = aux;

    g_queue_remove(&server->silent, connection);
    const bool is_read = strcmp(method, MHD_HTTP_METHOD_GET) == 0 || strcmp(method, MHD_HTTP_METHOD_HEAD) == 0;

    if (!is_read) {
        return respond(connection, MHD_HTTP_METHOD_NOT_ALLOWED,
                       "only GET and HEAD are supported\n");
    }
    if (strcmp(path, "/metrics") != 0) {
        return respond(connection, MHD_HTTP_NOT_FOUND, "only /metrics is available\n");
    }
    if (ovnha_deadline_passed(server->expires_at, ovnha_now())) {
        if (!start_collector(server)) {
            return respond(connection, MHD_HTTP_INTERNAL_SERVER_ERROR, failed);
        }
        g_queue_push_tail(&server->suspended, connection);
        MHD_suspend_connection(connection);
        return MHD_YES;
    }
    if (server->wait_status == 0) {
        return respond(connection, MHD_HTTP_OK, server->output->str);
    }
    if (WTERMSIG(server->wait_status) == SIGALRM) {
        return respond(connection, MHD_HTTP_SERVICE_UNAVAILABLE,
                       "timed out collecting metrics\n");
    }
    return respond(connection, MHD_HTTP_INTERNAL_SERVER_ERROR, failed);
}

/* A client that sends its request byte by byte is never idle.  If the oldest were not
 * dropped, such clients could occupy all connections. */
static void track_connection(void *aux, struct MHD_Connection *connection, void **,
                             enum MHD_ConnectionNotificationCode event)
{
    struct server *server = aux;

    if (event == MHD_CONNECTION_NOTIFY_CLOSED) {
        g_queue_remove(&server->silent, connection);
        return;
    }
    g_queue_push_tail(&server->silent, connection);
    if (server->silent.length > SILENT_MAX) {
        const union MHD_ConnectionInfo *oldest = MHD_get_connection_info(
            g_queue_pop_head(&server->silent), MHD_CONNECTION_INFO_CONNECTION_FD);

        shutdown(oldest->connect_fd, SHUT_RDWR);
    }
}

/* Returns -1 and sets errno on failure.  libmicrohttpd can open the socket too, but does
 * not report why that has failed. */
static int listen_on(const char *address, uint16_t port)
{
    struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = htons(port)};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
    const bool is_ipv6 = inet_pton(AF_INET6, address, &v6.sin6_addr) == 1;
    const struct sockaddr *own = is_ipv6 ? (struct sockaddr *)&v6 : (struct sockaddr *)&v4;
    const int fd = socket(own->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    if (fd < 0) {
        return -1;
    }
    inet_pton(AF_INET, address, &v4.sin_addr);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (bind(fd, own, is_ipv6 ? sizeof v6 : sizeof v4) != 0 || listen(fd, SOMAXCONN) != 0) {
        const int cause = errno;

        close(fd);
        errno = cause;
        return -1;
    }
    return fd;
}

static void announce(const char *address, int fd)
{
    const bool is_ipv6 = strchr(address, ':') != nullptr;
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } own = {.v6 = {}};

    getsockname(fd, &own.any, &(socklen_t){sizeof own});
    fprintf(stderr, "ovnha: listening on http://%s%s%s:%u\n", is_ipv6 ? "[" : "", address,
            is_ipv6 ? "]" : "", ntohs(is_ipv6 ? own.v6.sin6_port : own.v4.sin_port));
}

/* The collector ends with its parent. */
static void end(int)
{
    _exit(0);
}

void ovnha_http_serve(const char *address, uint16_t port, ovnha_http_page *print,
                      const struct ovnha_cli *cli, struct ovnha_err *err)
{
    g_autoptr(GString) output = g_string_new("");
    struct server server = {
        .print = print, .cli = cli, .collector.fd = -1, .output = output};

    signal(SIGTERM, end);
    signal(SIGINT, end);
    signal(SIGCHLD,
           SIG_DFL); /* if it were ignored, a failed collector would go unnoticed */
    const int fd = listen_on(address, port);

    if (fd < 0) {
        (void)ovnha_fail_errno(err, errno, "cannot listen on %s, port %u", address, port);
        return;
    }
    struct MHD_Daemon *daemon = MHD_start_daemon(
        MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME, 0, nullptr, nullptr, handle_request,
        &server, MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_CONNECTION_TIMEOUT, IDLE_S,
        MHD_OPTION_CONNECTION_LIMIT, CONNECTIONS_MAX, MHD_OPTION_NOTIFY_CONNECTION,
        track_connection, &server, MHD_OPTION_END);

    if (!daemon) {
        ovnha_fail(err, OVNHA_ERR_SYSTEM, "cannot start the HTTP server");
        return;
    }
    announce(address, fd);
    const int epoll_fd = MHD_get_daemon_info(daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;

    for (;;) {
        struct pollfd fds[] = {{.fd = server.collector.fd, .events = POLLIN},
                               {.fd = epoll_fd, .events = POLLIN}};
        MHD_UNSIGNED_LONG_LONG ms;
        const bool has_timeout = MHD_get_timeout(daemon, &ms) == MHD_YES;

        poll(fds, G_N_ELEMENTS(fds), has_timeout ? (int)ms : -1);
        if (fds[0].revents) {
            read_collector(&server);
        }
        MHD_run(daemon);
    }
}
