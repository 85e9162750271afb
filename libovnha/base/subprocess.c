/* SPDX-License-Identifier: Apache-2.0 */
/* Creates processes: runs a program, runs a function, or daemonizes. */
#include "subprocess.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/process_stat.h>

#include "close.h"

#define LOOK_AGAIN_MS 5

/* Returns 0 or an errno value.  This order also works if the caller's standard
 * descriptors were closed and its pipes took their numbers: 'stdout_fd' is then never 0,
 * and 'stderr_fd' is 1 only if it equals 'stdout_fd'. */
static int add_redirections(posix_spawn_file_actions_t *actions,
                            const struct ovnha_program *program)
{
    int errnum =
        posix_spawn_file_actions_addopen(actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);

    if (errnum == 0) {
        errnum =
            posix_spawn_file_actions_adddup2(actions, program->stdout_fd, STDOUT_FILENO);
    }
    if (errnum == 0 && program->stderr_fd >= 0) {
        errnum =
            posix_spawn_file_actions_adddup2(actions, program->stderr_fd, STDERR_FILENO);
    }
    /* A program that starts a daemon would pass on every leaked descriptor to it. */
    if (errnum == 0 && program->isolate) {
        errnum = posix_spawn_file_actions_addclosefrom_np(actions, STDERR_FILENO + 1);
    }
    return errnum;
}

static void isolate(posix_spawnattr_t *attributes)
{
    sigset_t all, none;

    sigfillset(&all);
    sigemptyset(&none);
    posix_spawnattr_setflags(attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF |
                                             POSIX_SPAWN_SETSIGMASK);
    posix_spawnattr_setpgroup(attributes, 0);
    posix_spawnattr_setsigdefault(attributes, &all);
    posix_spawnattr_setsigmask(attributes, &none);
}

int ovnha_subprocess_exec(const struct ovnha_program *program, pid_t *pid)
{
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;

    /* These calls, and those in isolate(), only store values and cannot fail. */
    posix_spawnattr_init(&attributes);
    posix_spawn_file_actions_init(&actions);
    if (program->isolate) {
        isolate(&attributes);
    }
    int errnum = add_redirections(&actions, program);

    if (errnum == 0) {
        errnum = posix_spawnp(pid, program->argv[0], &actions, &attributes,
                              (char *const *)program->argv,
                              program->environment ? program->environment : environ);
    }
    posix_spawn_file_actions_destroy(&actions);
    posix_spawnattr_destroy(&attributes);
    return errnum;
}

static bool open_channel(enum ovnha_channel channel, int fds[2])
{
    if (channel == OVNHA_CHANNEL_SOCKET) {
        return socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) == 0;
    }
    return channel == OVNHA_CHANNEL_NONE || pipe2(fds, O_CLOEXEC) == 0;
}

/* Returns in both processes.  Each keeps only its own end of the channel. */
static enum ovnha_subprocess_result fork_with_channel(enum ovnha_channel channel,
                                                      struct ovnha_subprocess *process)
{
    int fds[2] = {-1, -1};

    *process = (struct ovnha_subprocess){.pid = 0, .fd = -1};
    if (!open_channel(channel, fds)) {
        return OVNHA_SUBPROCESS_NO_CHANNEL;
    }
    const int parent_fd = fds[channel == OVNHA_CHANNEL_TO_CHILD ? 1 : 0];
    const int child_fd = fds[channel == OVNHA_CHANNEL_TO_CHILD ? 0 : 1];
    const pid_t pid = fork();

    if (pid < 0) {
        ovnha_close(parent_fd);
        ovnha_close(child_fd);
        return OVNHA_SUBPROCESS_NO_FORK;
    }
    ovnha_close(pid == 0 ? parent_fd : child_fd);
    process->pid = pid;
    process->fd = pid == 0 ? child_fd : parent_fd;
    return OVNHA_SUBPROCESS_STARTED;
}

static void close_fds_except(int fd)
{
    const int last = fd > STDERR_FILENO ? fd : STDERR_FILENO;
    const int null = open("/dev/null", O_RDWR | O_CLOEXEC);

    for (int i = STDIN_FILENO; null >= 0 && i <= STDERR_FILENO; i++) {
        if (i != fd) {
            dup2(null, i);
        }
    }
    if (last > STDERR_FILENO + 1) {
        close_range(STDERR_FILENO + 1, (unsigned)last - 1, 0);
    }
    close_range((unsigned)last + 1, UINT_MAX, 0);
}

bool ovnha_subprocess_watch_parent(pid_t parent, int signum)
{
    return prctl(PR_SET_PDEATHSIG, signum) == 0 && getppid() == parent;
}

enum ovnha_subprocess_result
ovnha_subprocess_call(const struct ovnha_subprocess_options *options,
                      ovnha_subprocess_function *function, void *aux,
                      struct ovnha_subprocess *child)
{
    const pid_t parent = getpid();
    struct ovnha_subprocess process; /* '*child' may be in shared memory. */
    const enum ovnha_subprocess_result result =
        fork_with_channel(options->channel, &process);

    if (result != OVNHA_SUBPROCESS_STARTED || process.pid > 0) {
        *child = process;
        return result;
    }
    if (options->die_with_parent && !ovnha_subprocess_watch_parent(parent, SIGKILL)) {
        _exit(EXIT_FAILURE);
    }
    if (options->name) {
        prctl(PR_SET_NAME, options->name);
    }
    if (options->close_fds) {
        close_fds_except(process.fd);
    }
    _exit(function(process.fd, aux));
}

enum ovnha_subprocess_result ovnha_subprocess_daemonize(struct ovnha_subprocess *process)
{
    const enum ovnha_subprocess_result result =
        fork_with_channel(OVNHA_CHANNEL_TO_PARENT, process);

    if (result == OVNHA_SUBPROCESS_STARTED && process->pid == 0) {
        (void)signal(SIGPIPE, SIG_IGN);
        setsid();
        if (chdir("/") != 0) {
            _exit(EXIT_FAILURE);
        }
    }
    return result;
}

/* A child's PID cannot be reused until it is reaped. */
static void kill_children(void)
{
    DIR *processes = opendir("/proc");
    struct dirent *entry;

    while (processes && (entry = readdir(processes))) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10); /* 0: another entry */
        struct ovnha_process_stat stat;

        if (pid > 0 && ovnha_process_stat_read(pid, &stat, NULL) == OVNHA_OK &&
            stat.parent == getpid()) {
            kill(pid, SIGKILL);
        }
    }
    if (processes) {
        closedir(processes);
    }
}

bool ovnha_subprocess_end_all(int ms)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ms);

    for (;;) {
        const pid_t pid = waitpid(-1, NULL, WNOHANG);

        if (pid < 0 && errno == ECHILD) {
            return true;
        }
        if (pid == 0) {
            if (ovnha_deadline_passed(deadline, ovnha_now())) {
                return false;
            }
            kill_children();
            poll(NULL, 0, LOOK_AGAIN_MS);
        }
    }
}
