/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_SUBPROCESS_H
#define OVNHA_BASE_SUBPROCESS_H

#include <sys/types.h>

/* The three ways to create a process: run a program, run a function, and daemonize.
 * These functions only start the process.  The caller sets its deadline and reaps it. */

/*
 * Running a program.
 */

struct ovnha_program {
    const char *const *argv;  /* argv[0] is looked up in PATH. */
    char *const *environment; /* NULL inherits the environment. */
    int stdout_fd;
    int stderr_fd; /* -1 inherits standard error. */

    /* Gives the program its own process group, default signal handling, an empty signal
     * mask, and only the standard descriptors. */
    bool isolate;
};

/* Starts 'program' with /dev/null as its standard input.  Returns 0 or an errno value,
 * which also reports a failure to execute the program. */
int ovnha_subprocess_exec(const struct ovnha_program *program, pid_t *pid);

/*
 * Running a function.
 */

/* The connection between parent and child.  Both ends are close-on-exec. */
enum ovnha_channel {
    OVNHA_CHANNEL_NONE,
    OVNHA_CHANNEL_TO_PARENT, /* A pipe that the child writes. */
    OVNHA_CHANNEL_TO_CHILD,  /* A pipe that the parent writes. */
    OVNHA_CHANNEL_SOCKET,    /* A pair of stream sockets. */
};

/* The child inherits everything that these options do not change. */
struct ovnha_subprocess_options {
    enum ovnha_channel channel;
    const char *name; /* The process name, or NULL. */

    /* Closes all descriptors except the channel, and redirects the standard ones to
     * /dev/null.  Such a child must not log. */
    bool close_fds;

    /* Kills the child with SIGKILL when the parent exits. */
    bool die_with_parent;
};

struct ovnha_subprocess {
    pid_t pid; /* 0 after a failure. */
    int fd;    /* The caller's end of the channel, or -1. */
};

/* A failure sets errno and leaves no descriptor open. */
enum ovnha_subprocess_result {
    OVNHA_SUBPROCESS_STARTED,
    OVNHA_SUBPROCESS_NO_CHANNEL,
    OVNHA_SUBPROCESS_NO_FORK,
};

/* Runs in the child, and returns its exit code.  'fd' is the child's end of the channel,
 * or -1.  The child exits without flushing stdio or running exit handlers. */
typedef int ovnha_subprocess_function(int fd, void *aux);

/* Calls 'function' in a new child.  Only the parent returns. */
enum ovnha_subprocess_result
ovnha_subprocess_call(const struct ovnha_subprocess_options *options,
                      ovnha_subprocess_function *function, void *aux,
                      struct ovnha_subprocess *child);

/* Requests 'signum' when 'parent' exits, for a child that must prepare for the signal
 * first.  Returns false if that fails, or if 'parent' has already exited. */
bool ovnha_subprocess_watch_parent(pid_t parent, int signum);

/*
 * Daemonizing.
 */

/* Returns in both processes, with 'process->pid' 0 in the daemon.  The daemon has its own
 * session, runs in "/" and ignores SIGPIPE.  'process->fd' is a pipe from the daemon to
 * the parent, for reporting readiness. */
enum ovnha_subprocess_result ovnha_subprocess_daemonize(struct ovnha_subprocess *process);

/* Kills and reaps all children and, with PR_SET_CHILD_SUBREAPER, all other descendants.
 * Returns false if one is left after 'ms'. */
bool ovnha_subprocess_end_all(int ms);

#endif
