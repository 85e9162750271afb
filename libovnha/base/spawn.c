/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a program to its end, with a deadline. */
#include <ovnha/spawn.h>

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/process_handle.h>

#include "text_match.h"
#include "close.h"
#include "spool.h"
#include "subprocess.h"
#include "wait.h"

/* Four things are waited for at once: the program's end (a pidfd), what it writes to
 * each of its one or two pipes, and somebody's wish to stop it.  Its end decides: then
 * the pipes are read as far as they are filled at that moment and left alone, whoever may
 * still hold them.
 *
 * The program leads a process group of its own.  Past the deadline the group is
 * ended while the program, even if dead, is not reaped yet: until then its pid,
 * and so the group's number, cannot be given to anybody else.
 *
 * The environment is handed on, with changes; nothing here acts upon it.
 *
 * posix_spawn(3) reports a failing exec at once, resets signals between fork and
 * exec, and is safe with threads. */

#define TERM_GRACE_MS 500 /* from TERM to KILL */
#define KILL_GRACE_MS 500 /* from KILL to giving up (uninterruptible sleep) */

extern char **environ;

struct source {
    int fd;     /* the end that we read; -1 after the end of file */
    char *last; /* what was read last, OVNHA_SPAWN_OUTPUT with the NUL ... */
    size_t used;
    FILE *all; /* ... or everything, while there is room for it */
    size_t room;
    bool overflow;
};

struct child {
    pid_t pid;
    int pidfd;
    struct source sources[2];
    size_t n_sources;
    const char *name; /* argv[0] */
    int stop_fd;      /* -1: nobody stops it, or somebody has */
    bool stopped;
    int status;
};

static void keep(struct source *source, const char *bytes, size_t n)
{
    const size_t most = source->all ? source->room : OVNHA_SPAWN_OUTPUT - 1;
    const size_t over = n > most ? n - most : 0;

    n -= over;
    if (source->all) {
        source->overflow = source->overflow || over > 0;
        source->room -= n;
        (void)fwrite(bytes, 1, n, source->all); /* ferror() tells */
        return;
    }
    const size_t drop = source->used + n > most ? source->used + n - most : 0;

    memmove(source->last, source->last + drop, source->used - drop);
    memcpy(source->last + source->used - drop, bytes + over, n);
    source->used += n - drop;
    source->last[source->used] = '\0';
}

/* Read once, at most `most` bytes, from a pipe that is known to have something:
 * nobody else reads it, so this does not block.  How many. */
static size_t drain_once(struct source *source, size_t most)
{
    char bytes[16384];
    ssize_t got = read(source->fd, bytes, most < sizeof bytes ? most : sizeof bytes);

    if (got < 0 && errno == EINTR) {
        return 0;
    }
    if (got <= 0) {
        close(source->fd);
        source->fd = -1;
        return 0;
    }
    keep(source, bytes, (size_t)got);
    return (size_t)got;
}

/* Read what is in the pipe now, and no more: a daemon may go on writing. */
static void drain_rest(struct source *source)
{
    int there = 0;

    if (source->fd < 0 || ioctl(source->fd, FIONREAD, &there) < 0) {
        return;
    }
    for (size_t left = there > 0 ? (size_t)there : 0; left > 0 && source->fd >= 0;) {
        size_t got = drain_once(source, left);

        if (got == 0) {
            return;
        }
        left -= got;
    }
}

/*
 * Start.
 */

static bool is_replaced(const char *variable, const char *const *add)
{
    const size_t name = strcspn(variable, "=");

    for (; add && *add; add++) {
        if (strcspn(*add, "=") == name && strncmp(variable, *add, name) == 0) {
            return true;
        }
    }
    return false;
}

/* A list of borrowed strings; the caller frees the list. */
static char **make_environment(const struct ovnha_spawn *spawn)
{
    size_t n = 0, most = 1;
    char **list;

    for (char **variable = environ; variable && *variable; variable++) {
        most++;
    }
    for (const char *const *add = spawn->env_add; add && *add; add++) {
        most++;
    }
    list = calloc(most, sizeof *list);
    for (char **variable = environ; list && variable && *variable; variable++) {
        if (!ovnha_starts_with_any(*variable, spawn->env_drop) &&
            !is_replaced(*variable, spawn->env_add)) {
            list[n++] = *variable;
        }
    }
    for (const char *const *add = spawn->env_add; list && add && *add; add++) {
        list[n++] = (char *)*add;
    }
    return list;
}

static enum ovnha_result spawn_into(const struct ovnha_spawn *spawn, int out, int errors,
                                    struct child *child, struct ovnha_err *err)
{
    char **environment = make_environment(spawn);
    const struct ovnha_program program = {.argv = spawn->argv,
                                          .environment = environment,
                                          .stdout_fd = out,
                                          .stderr_fd = errors,
                                          .isolate = true};
    int errnum = environment ? ovnha_subprocess_exec(&program, &child->pid) : ENOMEM;

    free(environment);
    if (errnum == ENOMEM || errnum == EAGAIN || errnum == EMFILE || errnum == ENFILE) {
        return ovnha_fail_errno(err, errnum, "cannot start %s", child->name);
    }
    if (errnum) {
        return ovnha_fail(err, OVNHA_ERR_MISSING, "cannot execute %s: %s", child->name,
                          strerror(errnum));
    }
    child->pidfd = ovnha_process_pin(child->pid);
    if (child->pidfd < 0) {
        errnum = errno;
        if (errnum != ESRCH) { /* else SIGCHLD is ignored, and it ended already */
            (void)kill(-child->pid, SIGKILL);
            (void)waitpid(child->pid, NULL, 0);
        }
        return ovnha_fail_errno(err, errnum, "cannot monitor %s", child->name);
    }
    return OVNHA_OK;
}

static void close_sources(struct child *child)
{
    for (size_t i = 0; i < child->n_sources; i++) {
        ovnha_close(child->sources[i].fd);
    }
}

/* One pipe for both streams, or one each. */
static enum ovnha_result start(const struct ovnha_spawn *spawn, struct child *child,
                               struct ovnha_err *err)
{
    int pipes[2][2];
    enum ovnha_result result = OVNHA_OK;
    size_t made = 0;

    while (!result && made < child->n_sources) {
        if (pipe2(pipes[made], O_CLOEXEC) < 0) {
            result =
                ovnha_fail_errno(err, errno, "cannot create a pipe for %s", child->name);
        } else {
            child->sources[made].fd = pipes[made][0];
            made++;
        }
    }
    if (!result) {
        result = spawn_into(spawn, pipes[0][1], pipes[made - 1][1], child, err);
    }
    for (size_t i = 0; i < made; i++) {
        close(pipes[i][1]);
    }
    if (result) {
        close_sources(child);
    }
    return result;
}

/*
 * To the end.
 */

/* Serve the pipes until the program ends: 1; or 0 at the deadline and when it is to be
 * stopped, -1 and errno. */
static int attend(struct child *child, ovnha_msec deadline)
{
    for (;;) {
        struct pollfd fds[4] = {{.fd = child->pidfd, .events = POLLIN},
                                {.fd = child->stop_fd, .events = POLLIN}};
        int ready;

        for (size_t i = 0; i < child->n_sources; i++) {
            fds[i + 2].fd = child->sources[i].fd; /* poll(2) passes over -1 */
            fds[i + 2].events = POLLIN;
        }
        ready = wait_for_fds(fds, 2 + child->n_sources, deadline);
        if (ready <= 0 || fds[0].revents) {
            return ready <= 0 ? ready : 1;
        }
        if (fds[1].revents) {
            child->stopped = true;
            child->stop_fd = -1;
            return 0;
        }
        for (size_t i = 0; i < child->n_sources; i++) {
            if (fds[i + 2].revents) {
                (void)drain_once(&child->sources[i], SIZE_MAX);
            }
        }
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return 0; /* one that writes without end is not waited for either */
        }
    }
}

/* TERM and KILL for the group.  The others in it may outlive its leader, so KILL
 * follows in any case. */
static int end_group(struct child *child)
{
    int ended;

    (void)kill(-child->pid, SIGTERM);
    ended = attend(child, ovnha_deadline_after(ovnha_now(), TERM_GRACE_MS));
    (void)kill(-child->pid, SIGKILL);
    if (ended != 1) {
        ended = attend(child, ovnha_deadline_after(ovnha_now(), KILL_GRACE_MS));
    }
    return ended;
}

static enum ovnha_result reap(struct child *child, struct ovnha_err *err)
{
    pid_t reaped;

    do {
        reaped = waitpid(child->pid, &child->status, 0);
    } while (reaped < 0 && errno == EINTR);
    return reaped < 0 ? ovnha_fail_errno(err, errno, "cannot get the exit status of %s",
                                         child->name)
                      : OVNHA_OK;
}

/* Attend, end, reap; OVNHA_OK when the program ended by itself. */
static enum ovnha_result run_to_end(struct child *child, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    int ended = attend(child, deadline);
    int errnum = errno;
    enum ovnha_result result = OVNHA_OK;

    if (ended == 0) {
        result = ovnha_fail(err, OVNHA_ERR_TIMEOUT, "%s %s", child->name,
                            child->stopped ? "was interrupted" : "timed out");
    } else if (ended < 0) {
        result = ovnha_fail_errno(err, errnum, "cannot wait for %s", child->name);
    }
    if (ended != 1) {
        ended = end_group(child);
    }
    for (size_t i = 0; i < child->n_sources; i++) {
        drain_rest(&child->sources[i]);
    }
    if (ended == 1) {
        enum ovnha_result reaped = reap(child, result ? NULL : err);

        result = result ? result : reaped;
    }
    close(child->pidfd);
    close_sources(child);
    return result;
}

static void add_last_line(const struct source *words, struct ovnha_err *err)
{
    size_t end = words->used, start;

    while (end > 0 && strchr(" \t\r\n", words->last[end - 1])) {
        end--;
    }
    for (start = end; start > 0 && words->last[start - 1] != '\n';) {
        start--;
    }
    if (err && end > start) {
        (void)ovnha_fail(err, OVNHA_OK, "%s: %.*s", err->text, (int)(end - start),
                         words->last + start);
    }
}

/* What the exit status means to the caller. */
static enum ovnha_result judge(const struct child *child, struct ovnha_err *err)
{
    if (WIFEXITED(child->status) && WEXITSTATUS(child->status) == 0) {
        return OVNHA_OK;
    }
    if (WIFSIGNALED(child->status)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s was terminated by signal %d (%s)",
                          child->name, WTERMSIG(child->status),
                          strsignal(WTERMSIG(child->status)));
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s failed with exit code %d", child->name,
                      WEXITSTATUS(child->status));
}

/* The last source has the words of errors. */
static enum ovnha_result run(const struct ovnha_spawn *spawn, struct child *child,
                             ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result;

    child->name = spawn->argv[0];
    child->stop_fd = spawn->stop_fd > 0 ? spawn->stop_fd : -1;
    result = start(spawn, child, err);
    if (result) {
        return result;
    }
    result = run_to_end(child, deadline, err);
    if (!result) {
        result = judge(child, err);
    }
    if (result) {
        add_last_line(&child->sources[child->n_sources - 1], err);
    }
    return result;
}

enum ovnha_result ovnha_spawn_run(const struct ovnha_spawn *spawn,
                                  struct ovnha_spawn_result *result, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    struct child child = {.sources = {{.fd = -1, .last = result->output}},
                          .n_sources = 1};
    enum ovnha_result outcome;

    result->output[0] = '\0';
    outcome = run(spawn, &child, deadline, err);
    result->status = child.status;
    return outcome;
}

enum ovnha_result ovnha_spawn_to_file(const struct ovnha_spawn *spawn, FILE *file,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    char words[OVNHA_SPAWN_OUTPUT] = "";
    struct child child = {
        .sources = {{.fd = -1, .all = file, .room = SIZE_MAX}, {.fd = -1, .last = words}},
        .n_sources = 2};

    return run(spawn, &child, deadline, err);
}

enum ovnha_result ovnha_spawn_capture(const struct ovnha_spawn *spawn, char **output,
                                      size_t limit, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    char words[OVNHA_SPAWN_OUTPUT] = "", *text = NULL;
    size_t length;
    struct child child = {
        .sources = {{.fd = -1, .all = open_memstream(&text, &length), .room = limit},
                    {.fd = -1, .last = words}},
        .n_sources = 2};
    struct source *out = &child.sources[0];
    enum ovnha_result result = OVNHA_OK;
    bool complete = false;

    if (out->all) {
        result = run(spawn, &child, deadline, err);
        complete = !ferror(out->all);
        complete = fclose(out->all) == 0 && complete;
    }
    if (!result && out->overflow) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s printed more than %zu bytes",
                            child.name, limit);
    } else if (!result && !complete) {
        result = ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory for the output of %s",
                            spawn->argv[0]);
    }
    if (result) {
        free(text);
        text = NULL;
    }
    *output = text;
    return result;
}
