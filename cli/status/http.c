/* SPDX-License-Identifier: Apache-2.0 */
/* `ovnha metrics --listen`: as much of HTTP as Prometheus needs. */
#include "http.h"

/* Each client has a process of its own, so that neither a slow look nor a slow client
 * holds up anybody else, and alarm() is all the patience there is.  They share the page:
 * one looks at a time, and those who have asked meanwhile take what it has made.  When
 * all places are taken, the client that has been silent for the longest time goes. */

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>

#include "libovnha/base/subprocess.h"

#define REQUEST_SIZE 4096
#define CLIENTS_MAX  8
#define PATIENCE_S   5 /* with one that says nothing, or takes nothing */
#define FRESH_MS     1000
#define MAKING_S     45 /* more than all that is waited for in a look */
#define PAGE_LIMIT   ((size_t)16 * 1024 * 1024)

struct client {
    pid_t pid; /* 0: the place is free */
    ovnha_msec since;
    bool reads; /* its request is not complete */
};

/* Of all processes. */
struct shared {
    struct client client[CLIENTS_MAX];
    ovnha_msec made_at; /* 0: there is no page */
    char page[PAGE_LIMIT];
};

struct server {
    const char *path, *type;
    void (*make)(FILE *out, const struct ovnha_cli *cli);
    const struct ovnha_cli *cli;
    int fd;     /* where it listens */
    int memory; /* a file of the shared memory; who makes the page has it locked */
    struct shared *shared;
};

/*
 * What is said.
 */

enum ovnha_http_asks ovnha_http_asks(const char *request, const char *path)
{
    const char *line = strstr(request, "\r\n"), *target = strchr(request, ' ');
    const size_t length = strlen(path);

    if (!strstr(request, "\r\n\r\n")) {
        return OVNHA_HTTP_MORE;
    }
    if (!target || target > line || target[1] != '/') {
        return OVNHA_HTTP_NONSENSE;
    }
    const char *version = strchr(target + 1, ' ');

    if (!version || version > line || strncmp(version, " HTTP/1.", 8) != 0) {
        return OVNHA_HTTP_NONSENSE;
    }
    if (strncmp(request, "GET ", 4) != 0) {
        return OVNHA_HTTP_NOT_ALLOWED;
    }
    return strncmp(target + 1, path, length) == 0 && strchr(" ?", target[1 + length])
               ? OVNHA_HTTP_PAGE
               : OVNHA_HTTP_NOT_FOUND;
}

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

/*
 * A client's process.
 */

/* What is said when its time is over; "": nothing. */
static char last_word[512];
static int client_fd;

static void end_client(int signum)
{
    (void)signum;
    _exit(write(client_fd, last_word, strlen(last_word)) < 0);
}

#define ANSWER                                                                           \
    "HTTP/1.0 %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\n"                         \
    "Connection: close\r\n\r\n%s"

/* NULL when it cannot be made.  It is new enough if it was so when the client asked: that
 * one may have waited for it. */
static char *take_page(const struct server *server)
{
    const ovnha_msec asked = ovnha_now();
    struct shared *shared = server->shared;
    struct flock lock = {.l_type = F_WRLCK};

    fcntl(server->memory, F_SETLKW, &lock);
    if (shared->made_at == 0 || shared->made_at + FRESH_MS <= asked) {
        FILE *out = fmemopen(shared->page, PAGE_LIMIT, "w");

        shared->made_at = 0;
        if (out) {
            server->make(out, server->cli);
            shared->made_at = fclose(out) == 0 ? ovnha_now() : 0;
        }
    }
    char *page = shared->made_at > 0 ? strdup(shared->page) : NULL;

    lock.l_type = F_UNLCK;
    fcntl(server->memory, F_SETLK, &lock);
    return page;
}

static enum ovnha_http_asks read_request(const char *path)
{
    char request[REQUEST_SIZE] = "";
    enum ovnha_http_asks asks = OVNHA_HTTP_MORE;

    for (size_t n = 0; asks == OVNHA_HTTP_MORE && n < REQUEST_SIZE - 1;) {
        const ssize_t got = read(client_fd, request + n, REQUEST_SIZE - 1 - n);

        if (got <= 0) {
            _exit(0);
        }
        n += (size_t)got;
        asks = ovnha_http_asks(request, path);
    }
    return asks;
}

static _Noreturn void serve_client(const struct server *server, struct client *self)
{
    static const struct {
        const char *status, *body;
    } answers[] = {
        [OVNHA_HTTP_MORE] = {"400 Bad Request", "request too long\n"},
        [OVNHA_HTTP_PAGE] = {"500 Internal Server Error", "cannot collect metrics\n"},
        [OVNHA_HTTP_NOT_FOUND] = {"404 Not Found", "only /metrics is available\n"},
        [OVNHA_HTTP_NOT_ALLOWED] = {"405 Method Not Allowed", "only GET is supported\n"},
        [OVNHA_HTTP_NONSENSE] = {"400 Bad Request", "invalid HTTP/1 request\n"},
    };
    static const char late[] = "timed out collecting metrics\n";

    signal(SIGALRM, end_client);
    alarm(PATIENCE_S);
    const enum ovnha_http_asks asks = read_request(server->path);
    const char *status = answers[asks].status, *body = answers[asks].body;

    self->reads = false;
    if (asks == OVNHA_HTTP_PAGE) {
        snprintf(last_word, sizeof last_word, ANSWER, "503 Service Unavailable",
                 server->type, strlen(late), late);
        alarm(MAKING_S);
        const char *page = take_page(server);

        status = page ? "200 OK" : status;
        body = page ? page : body;
    }
    alarm(PATIENCE_S);
    last_word[0] = '\0';
    dprintf(client_fd, ANSWER, status, server->type, strlen(body), body);
    _exit(0);
}

/*
 * The server.
 */

/* A descriptor, or -1 with errno. */
static int listen_on(const char *text, uint16_t port)
{
    const bool ipv6 = strchr(text, ':') != NULL;
    struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = htons(port)};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
    struct sockaddr *address = ipv6 ? (struct sockaddr *)&v6 : (struct sockaddr *)&v4;
    socklen_t size = ipv6 ? sizeof v6 : sizeof v4;
    const int one = 1;
    const int fd = socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);

    inet_pton(AF_INET, text, &v4.sin_addr);
    inet_pton(AF_INET6, text, &v6.sin6_addr);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) != 0 ||
        bind(fd, address, size) != 0 || listen(fd, CLIENTS_MAX) != 0 ||
        getsockname(fd, address, &size) != 0) {
        return -1;
    }
    fprintf(stderr, "ovnha: listening on http://%s%s%s:%u\n", ipv6 ? "[" : "", text,
            ipv6 ? "]" : "", ntohs(ipv6 ? v6.sin6_port : v4.sin_port));
    return fd;
}

/* Whose client has ended, or has to end now; NULL: all wait for the page. */
static struct client *find_place(struct client *all)
{
    struct client *silent = NULL;

    for (struct client *one = all; one < all + CLIENTS_MAX; one++) {
        if (one->pid == 0 || waitpid(one->pid, NULL, WNOHANG) != 0) {
            return one;
        }
        if (one->reads && (!silent || one->since < silent->since)) {
            silent = one;
        }
    }
    if (silent) {
        kill(silent->pid, SIGKILL);
        waitpid(silent->pid, NULL, 0);
    }
    return silent;
}

struct connection {
    const struct server *server;
    struct client *place;
};

static int run_client(int no_channel, void *aux)
{
    const struct connection *connection = aux;

    (void)no_channel;
    signal(SIGTERM, SIG_DFL);
    signal(SIGINT, SIG_DFL);
    signal(SIGCHLD, SIG_DFL);
    close(connection->server->fd);
    serve_client(connection->server, connection->place);
    return 0;
}

static void accept_client(const struct server *server)
{
    const struct ovnha_subprocess_options options = {.die_with_parent = true};

    client_fd = accept4(server->fd, NULL, NULL, SOCK_CLOEXEC);
    if (client_fd < 0) {
        return;
    }
    struct client *place = find_place(server->shared->client);

    if (place) {
        struct connection connection = {.server = server, .place = place};
        struct ovnha_subprocess child;

        *place = (struct client){.since = ovnha_now(), .reads = true};
        (void)ovnha_subprocess_call(&options, run_client, &connection, &child);
        place->pid = child.pid;
    }
    close(client_fd);
}

/* Clients end with their parent. */
static void end(int signum)
{
    (void)signum;
    _exit(0);
}

void ovnha_http_serve(const char *address, uint16_t port, const char *path,
                      const char *type,
                      void (*make)(FILE *out, const struct ovnha_cli *cli),
                      const struct ovnha_cli *cli, struct ovnha_err *err)
{
    struct server server = {.path = path, .type = type, .make = make, .cli = cli};

    server.memory = memfd_create("ovnha-page", MFD_CLOEXEC);
    if (server.memory >= 0 && ftruncate(server.memory, sizeof *server.shared) == 0) {
        server.shared = mmap(NULL, sizeof *server.shared, PROT_READ | PROT_WRITE,
                             MAP_SHARED, server.memory, 0);
    }
    if (!server.shared || server.shared == MAP_FAILED) {
        (void)ovnha_fail_errno(err, errno, "cannot allocate memory for the metrics");
        return;
    }
    server.fd = listen_on(address, port);
    if (server.fd < 0) {
        (void)ovnha_fail_errno(err, errno, "cannot listen on %s, port %u", address, port);
        return;
    }
    signal(SIGTERM, end);
    signal(SIGINT, end);
    signal(SIGCHLD, SIG_IGN); /* nothing is left of those that end */
    for (;;) {
        accept_client(&server);
    }
}
