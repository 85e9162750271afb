/* SPDX-License-Identifier: Apache-2.0 */
/* Listens on the cluster proxy's socket, and serves each connection in a session. */
#include "server.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/bundle_host.h"
#include "agent/base/log.h"
#include "control.h"
#include "libovnha/base/subprocess.h"
#include "requests.h"
#include "subscription.h"
#include "watchdog.h"
#include "wire.h"

/* A daemon needs four, and a few more for a moment. */
#define SESSIONS_MAX 64

/* The client has given up long before.  Its timeouts are the ones that matter. */
#define REQUEST_LIMIT_MS (OVNHA_PROXY_LOOKUP_MAX_MS + 10000)
#define REPLY_MS         5000

#define REAP_MS  1000
#define RETRY_MS 100

static enum ovnha_result describe_host(const struct ovnha_context *context,
                                       struct ovnha_err *err)
{
    json_t *host = ovnha_bundle_host_describe(context->invocation->node);

    return ovnha_context_store(context, OVNHA_STATE_BUNDLE_HOST, host, JSON_INDENT(1),
                               err);
}

/* The descriptor stays open.  Sessions do not inherit the lock. */
static enum ovnha_result lock_pidfile(const struct ovnha_context *context,
                                      struct ovnha_err *err)
{
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    char path[OVNHA_WIRE_PATH_SIZE];

    ovnha_proxy_directory(context, path);
    (void)mkdir(path, 0700);
    ovnha_proxy_pidfile(context, path);
    const int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);

    if (fd < 0 || fcntl(fd, F_SETLK, &lock) != 0 || ftruncate(fd, 0) != 0 ||
        dprintf(fd, "%d\n", (int)getpid()) < 0) {
        return ovnha_fail_errno(err, errno, "cannot lock and write %s", path);
    }
    return OVNHA_OK;
}

static enum ovnha_result open_socket(const struct ovnha_context *context, int *fd,
                                     struct ovnha_err *err)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    char path[OVNHA_WIRE_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_PROXY_SOCKET, path);
    if (!ovnha_text_copy(address.sun_path, sizeof address.sun_path, path)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "the socket path %s is too long: use a shorter resource ID",
                          path);
    }
    (void)unlink(path);
    *fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

    const mode_t mask = umask(0177);
    const bool bound =
        *fd >= 0 && bind(*fd, (const struct sockaddr *)&address, sizeof address) == 0;

    umask(mask);
    return bound && listen(*fd, SESSIONS_MAX) == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot listen on %s", path);
}

enum ovnha_result ovnha_proxy_listen(const struct ovnha_context *context, int *fd,
                                     struct ovnha_err *err)
{
    enum ovnha_result result = describe_host(context, err);

    if (result == OVNHA_OK) {
        result = lock_pidfile(context, err);
    }
    return result == OVNHA_OK ? open_socket(context, fd, err) : result;
}

/* Returns NULL when the connection has ended. */
static json_t *await_request(struct ovnha_wire *wire)
{
    enum ovnha_result result;
    json_t *request;

    do {
        ovnha_watchdog_set(OVNHA_WATCHDOG_MS);
        result = ovnha_wire_receive(
            wire, &request, ovnha_deadline_after(ovnha_now(), OVNHA_WATCHDOG_RENEW_MS),
            NULL);
    } while (result == OVNHA_ERR_TIMEOUT);
    return request;
}

/* Returns false if the connection takes no further requests. */
static bool serve(const struct ovnha_provider *cluster, struct ovnha_wire *wire,
                  json_t *request)
{
    const char *method = ovnha_proxy_method(request, NULL);

    /* A request that waited in the backlog of a hung proxy must not take effect late. */
    if (ovnha_wire_is_hung_up(wire)) {
        return false;
    }
    if (method && strcmp(method, "track-quorum") == 0) {
        ovnha_proxy_serve_quorum(cluster, wire);
        return false;
    }
    if (method && strcmp(method, "join-group") == 0) {
        ovnha_proxy_serve_group(cluster, wire, request);
        return false;
    }
    ovnha_watchdog_set(REQUEST_LIMIT_MS);
    return ovnha_wire_queue(wire, ovnha_proxy_execute(cluster, request)) &&
           ovnha_wire_flush(wire, ovnha_deadline_after(ovnha_now(), REPLY_MS), NULL) ==
               OVNHA_OK;
}

struct connection {
    const struct ovnha_context *context;
    const struct ovnha_provider_class *ops;
    int listener, fd;
};

static int run_session(int channel, void *aux)
{
    const struct connection *connection = aux;
    struct ovnha_provider cluster = {.ops = connection->ops,
                                     .context = connection->context};
    struct ovnha_wire wire;

    (void)channel;
    (void)signal(SIGCHLD, SIG_DFL);
    close(connection->listener);
    if (!ovnha_watchdog_init()) {
        ovnha_log(LOG_ERR, "cannot create a session's watchdog: %s", strerror(errno));
        return EXIT_FAILURE;
    }
    if (ovnha_wire_init(&wire, connection->fd) && cluster.ops->open(&cluster)) {
        for (bool more = true; more;) {
            json_t *request = await_request(&wire);

            more = request && serve(&cluster, &wire, request);
            json_decref(request);
        }
        cluster.ops->close(&cluster);
    }
    ovnha_wire_close(&wire);
    return EXIT_SUCCESS;
}

/* The process can have other children, such as orphans that it has adopted. */
struct sessions {
    size_t n;
    pid_t pid[SESSIONS_MAX];
};

static void start_session(struct connection *connection, struct sessions *sessions)
{
    const struct ovnha_subprocess_options options = {.name = "ovnha-session"};
    struct ovnha_subprocess child;

    if (sessions->n == SESSIONS_MAX) {
        ovnha_log(LOG_ERR, "refusing a connection: %d sessions are open", SESSIONS_MAX);
    } else if (ovnha_subprocess_call(&options, run_session, connection, &child) !=
               OVNHA_SUBPROCESS_STARTED) {
        ovnha_log(LOG_ERR, "cannot start a session: %s", strerror(errno));
    } else {
        sessions->pid[sessions->n++] = child.pid;
    }
}

/* Returns false if `pid` is not a session. */
static bool remove_session(struct sessions *sessions, pid_t pid)
{
    for (size_t i = 0; i < sessions->n; i++) {
        if (sessions->pid[i] == pid) {
            sessions->pid[i] = sessions->pid[--sessions->n];
            return true;
        }
    }
    return false;
}

static void reap_sessions(struct sessions *sessions)
{
    int status;

    for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
        if (remove_session(sessions, pid) && WIFSIGNALED(status)) {
            ovnha_log(LOG_WARNING,
                      "session %d of the cluster proxy hung or was killed (%s)", (int)pid,
                      strsignal(WTERMSIG(status)));
        }
    }
}

static void interrupt_poll(int signum)
{
    (void)signum;
}

void ovnha_proxy_run(const struct ovnha_context *context,
                     const struct ovnha_provider_class *ops, int fd)
{
    struct ovnha_context private = *context;
    struct connection connection = {.context = &private, .ops = ops, .listener = fd};
    struct sessions sessions = {0};

    /* Sessions keep temporary files there. */
    ovnha_proxy_directory(context, private.paths.state_dir);
    (void)prctl(PR_SET_NAME, "ovnha-proxy");
    (void)signal(SIGCHLD, interrupt_poll);
    for (;;) {
        poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, REAP_MS);
        reap_sessions(&sessions);
        connection.fd = accept4(fd, NULL, NULL, SOCK_CLOEXEC);
        if (connection.fd >= 0) {
            start_session(&connection, &sessions);
            close(connection.fd);
        } else if (errno != EAGAIN) {
            poll(NULL, 0, RETRY_MS);
        }
    }
}
