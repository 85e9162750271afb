/* SPDX-License-Identifier: Apache-2.0 */
/* Listens on the cluster proxy's socket, and starts a session for each connection. */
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
#include "session.h"
#include "watchdog.h"
#include "wire.h"

/* A daemon needs four, and a few more for a moment. */
#define SESSIONS_MAX 64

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

struct connection {
    const struct ovnha_context *context;
    const struct ovnha_provider_class *ops;
    int listener, fd;
};

static int run_session(int channel, void *aux)
{
    const struct connection *connection = aux;

    (void)channel;
    (void)signal(SIGCHLD, SIG_DFL);
    close(connection->listener);
    if (!ovnha_watchdog_init()) {
        ovnha_log(LOG_ERR, "cannot create a session's watchdog: %s", strerror(errno));
        return EXIT_FAILURE;
    }
    ovnha_proxy_session(connection->context, connection->ops, connection->fd);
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
