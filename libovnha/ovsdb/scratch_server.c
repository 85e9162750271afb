/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the installed ovsdb-server on a temporary database. */
#include "scratch_server.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/spawn.h>

#include "../base/subprocess.h"
#include "../base/wait.h"
#include "libovnha/base/close.h"

#define RETRY_MS       5
#define EXIT_NOT_FOUND 127

static const char *name_file(const struct ovnha_scratch_server *server, const char *name,
                             char path[OVNHA_SCRATCH_PATH_SIZE])
{
    snprintf(path, OVNHA_SCRATCH_PATH_SIZE, "%s/%.16s", server->directory, name);
    return path;
}

static enum ovnha_result create_database(const struct ovnha_scratch_server *server,
                                         const char *schema, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    char path[OVNHA_SCRATCH_PATH_SIZE];
    const int fd = open(name_file(server, "schema", path),
                        O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    const int errnum = fd >= 0 && dprintf(fd, "%s", schema) >= 0 ? 0 : errno;
    const char *const argv[] = {"ovsdb-tool", "create", server->file, path, NULL};
    struct ovnha_spawn_result ran;

    ovnha_close(fd);
    return errnum ? ovnha_fail_errno(err, errnum, "cannot write %s", path)
                  : ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran, deadline,
                                    err);
}

static enum ovnha_result listen_as_source(struct ovnha_scratch_server *server,
                                          struct ovnha_err *err)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};

    name_file(server, "source", address.sun_path);
    server->source_fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (server->source_fd < 0 ||
        bind(server->source_fd, (struct sockaddr *)&address, sizeof address) != 0 ||
        listen(server->source_fd, 1) != 0) {
        return ovnha_fail_errno(err, errno, "cannot listen on %s", address.sun_path);
    }
    return OVNHA_OK;
}

/* Without SIGXFSZ, a limit on the file size acts like a full disk. */
static int run_server(int fd, void *argv)
{
    (void)fd;
    (void)signal(SIGXFSZ, SIG_IGN);
    execvp(*(char **)argv, argv);
    return errno == ENOENT ? EXIT_NOT_FOUND : EXIT_FAILURE;
}

static enum ovnha_result launch(struct ovnha_scratch_server *server,
                                const struct ovnha_scratch_options *options,
                                struct ovnha_err *err)
{
    static const struct ovnha_subprocess_options confined = {.close_fds = true,
                                                             .die_with_parent = true};
    char remote[128], control[128], source[128];
    const char *argv[9] = {"ovsdb-server", server->file, "-vconsole:off",
                           "-vsyslog:off", remote,       control};
    size_t n = 6;
    struct ovnha_subprocess child;

    snprintf(remote, sizeof remote, "--remote=punix:%s", server->socket);
    snprintf(control, sizeof control, "--unixctl=%s", server->control);
    snprintf(source, sizeof source, "--sync-from=unix:%s/source", server->directory);
    if (options->program) {
        argv[0] = options->program;
    }
    if (options->is_replica) {
        argv[n++] = source;
    }
    argv[n] = options->option;
    if (ovnha_subprocess_call(&confined, run_server, (void *)argv, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        return ovnha_fail_errno(err, errno, "cannot start ovsdb-server");
    }
    server->pid = child.pid;
    return OVNHA_OK;
}

/* Returns OVNHA_ERR_UNAVAILABLE while the server has yet to listen on `path`. */
static enum ovnha_result try_socket(struct ovnha_scratch_server *server, const char *path,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    struct jsonrpc_socket session;
    int status;

    if (waitpid(server->pid, &status, WNOHANG) == server->pid) {
        server->pid = 0;
        return WIFEXITED(status) && WEXITSTATUS(status) == EXIT_NOT_FOUND
                   ? ovnha_fail(err, OVNHA_ERR_MISSING, "ovsdb-server is not in PATH")
                   : ovnha_fail(err, OVNHA_ERR_LOST, "ovsdb-server exited at its start");
    }
    const enum ovnha_result result = jsonrpc_connect_unix(path, deadline, &session, err);

    if (result == OVNHA_OK) {
        jsonrpc_close(&session);
    }
    return result;
}

static enum ovnha_result await_socket(struct ovnha_scratch_server *server,
                                      const char *path, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    enum ovnha_result result;

    while ((result = try_socket(server, path, deadline, err)) == OVNHA_ERR_UNAVAILABLE &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        (void)poll(NULL, 0, RETRY_MS);
    }
    return result;
}

enum ovnha_result ovnha_scratch_server_start(struct ovnha_scratch_server *server,
                                             const struct ovnha_scratch_options *options,
                                             ovnha_msec deadline, struct ovnha_err *err)
{
    *server = (struct ovnha_scratch_server){.source_fd = -1,
                                            .directory = "/tmp/ovnha-probe.XXXXXX"};
    if (!mkdtemp(server->directory)) {
        server->directory[0] = '\0';
        return ovnha_fail_errno(err, errno, "cannot create a directory in /tmp");
    }
    name_file(server, "db", server->file);
    name_file(server, "socket", server->socket);
    name_file(server, "control", server->control);
    enum ovnha_result result = create_database(server, options->schema, deadline, err);

    if (result == OVNHA_OK && options->is_replica) {
        result = listen_as_source(server, err);
    }
    result = result ? result : launch(server, options, err);
    result = result ? result : await_socket(server, server->control, deadline, err);
    return result ? result : await_socket(server, server->socket, deadline, err);
}

static void remove_scratch_directory(const char *path)
{
    DIR *directory = opendir(path);

    if (directory) {
        for (const struct dirent *entry; (entry = readdir(directory));) {
            (void)unlinkat(dirfd(directory), entry->d_name, 0);
        }
        closedir(directory);
        (void)rmdir(path);
    }
}

void ovnha_scratch_server_stop(struct ovnha_scratch_server *server)
{
    if (server->pid > 0) {
        kill(server->pid, SIGKILL);
        while (waitpid(server->pid, NULL, 0) < 0 && errno == EINTR) {
        }
    }
    ovnha_close(server->source_fd);
    remove_scratch_directory(server->directory);
    *server = (struct ovnha_scratch_server){.source_fd = -1};
}

enum ovnha_result ovnha_scratch_server_accept(const struct ovnha_scratch_server *server,
                                              ovnha_msec deadline,
                                              struct jsonrpc_socket *session,
                                              struct ovnha_err *err)
{
    if (wait_for_fd(server->source_fd, POLLIN, deadline) <= 0) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the replica did not connect in time");
    }
    *session =
        (struct jsonrpc_socket){.stream = ovnha_json_stream_new(), .peer = "the replica"};
    session->fd = accept4(server->source_fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (session->fd < 0 || !session->stream) {
        const int errnum = session->fd < 0 ? errno : ENOMEM;

        jsonrpc_close(session);
        return ovnha_fail_errno(err, errnum, "cannot accept the replica's connection");
    }
    return OVNHA_OK;
}
