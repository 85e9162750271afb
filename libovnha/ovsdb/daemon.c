/* SPDX-License-Identifier: Apache-2.0 */
/* Does a daemon run, which process is it, and how is it ended? */
#include <ovnha/daemon.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/process_handle.h>
#include <ovnha/process_stat.h>
#include <ovnha/unixctl.h>

#include "../base/disk_error.h"
#include "../base/proc.h"
#include "file_lock.h"
#include "libovnha/base/file_access.h"

/* Witnesses are asked who is there: the lock on the pidfile, the control
 * socket, the lock on the database file.  Each answers "nobody", "somebody" (with
 * a pid if it can be seen from our pid namespace), or that it could not be asked.
 *
 * - What is in the pidfile proves nothing.  OVS locks it under a temporary name before
 *   it appears, so an unlocked one is stale at any moment.
 * - A server whose pidfile was deleted is still found by its control socket.
 * - A stopped (SIGSTOP) process keeps its locks, and its backlog accepts us.
 * - A crash leaves the pidfile behind and nobody holds anything, but --monitor starts
 *   the server again, after up to 10 s when that is not the first time, with all its
 *   remotes and writable if it was.  So whoever monitors the pid in a pidfile that
 *   nobody holds is a fourth witness (lib/daemon-unix.c: "NAME: monitoring pid N (").
 * - On its way out a server removes pidfile and socket before it lets the database
 *   go, and a large one takes long to exit.  A holder that is exiting still runs, but
 *   it is not foreign: it will never write again.
 *
 * F_GETLK asks for a write lock and works on a descriptor open for reading only.
 * Closing it drops all POSIX locks that *this* process has on that file; we take
 * none, so this is no concern, but a caller that locks pidfiles itself would lose
 * them. */

#define RECYCLED_GRACE_MS 1000 /* for a daemon to exit that let everything go */

struct witness {
    bool somebody;
    pid_t pid; /* 0 when not visible */
};

struct witnesses {
    struct witness pidfile;
    struct witness control;
    struct witness database;
    struct witness supervisor;
    bool pidfile_exists;
};

/* Who has a POSIX lock on the file `path`. */
static enum ovnha_result ask_lock(const char *path, bool *exists, struct witness *witness,
                                  struct ovnha_err *err)
{
    struct ovnha_file_lock lock;
    const enum ovnha_result result = ovnha_file_lock_query(path, &lock, err);

    *exists = lock.file_exists;
    *witness = (struct witness){lock.is_held, lock.pid};
    return result;
}

static enum ovnha_result ask_control(const char *path, struct witness *witness,
                                     struct ovnha_unixctl **ctl, struct ovnha_err *err)
{
    struct ovnha_err words; /* not all that fails there is a failure here */

    const enum ovnha_result result = ovnha_unixctl_open(path, ovnha_now(), ctl, &words);

    /* A full backlog is a listener's. */
    witness->somebody = result == OVNHA_OK || result == OVNHA_ERR_TIMEOUT;
    witness->pid = result == OVNHA_OK ? ovnha_unixctl_peer(*ctl) : 0;
    return witness->somebody || result == OVNHA_ERR_UNAVAILABLE
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s", words.text);
}

static enum ovnha_result ask_database(const char *database, struct witness *witness,
                                      struct ovnha_err *err)
{
    struct ovnha_file_lock found;
    struct ovnha_err words;
    const enum ovnha_result result = ovnha_database_lock_query(database, &found, &words);

    *witness = (struct witness){found.is_held, found.pid};
    /* A stop must succeed on a file system that has failed, where no server can write. */
    return result == OVNHA_OK || ovnha_disk_has_failed(found.errnum)
               ? OVNHA_OK
               : ovnha_fail(err, result, "%s", words.text);
}

bool ovnha_daemon_has_database(const char *file)
{
    struct witness witness = {0};

    return ask_database(file, &witness, NULL) == OVNHA_OK && witness.somebody;
}

/* Numbers in other pid namespaces name others. */
static bool supervises(const char *proc_pid, long pid)
{
    char path[PATH_MAX], title[128], wanted[64];

    snprintf(path, sizeof path, "/proc/%s/cmdline", proc_pid);
    ovnha_read_beginning(path, title, sizeof title);
    snprintf(wanted, sizeof wanted, ": monitoring pid %ld (", pid);
    snprintf(path, sizeof path, "/proc/%s/ns/pid", proc_pid);
    return strstr(title, wanted) && ovnha_is_same_file("/proc/self/ns/pid", path);
}

/* Who is about to start the dead process in the pidfile again.  If that process
 * lives, it is somebody else's by now. */
static void ask_supervisor(const char *pidfile, struct witness *witness)
{
    struct ovnha_process_stat stat;
    char text[128], *end;
    long pid;
    DIR *processes;

    ovnha_read_beginning(pidfile, text, sizeof text);
    pid = strtol(text, &end, 10);
    if (pid <= 1 || (*end && *end != '\n') ||
        (ovnha_process_stat_read((pid_t)pid, &stat, NULL) == OVNHA_OK &&
         !strchr("ZX", stat.state))) {
        return;
    }
    processes = opendir("/proc");
    for (struct dirent *entry;
         processes && !witness->somebody && (entry = readdir(processes));) {
        witness->somebody =
            strchr("123456789", entry->d_name[0]) && supervises(entry->d_name, pid);
        witness->pid = witness->somebody ? (pid_t)strtol(entry->d_name, NULL, 10) : 0;
    }
    if (processes) {
        closedir(processes);
    }
}

/* PF_EXITING is set before a process releases its memory and its locks.  The flags are
 * the seventh field after the name. */
static bool is_exiting(pid_t pid)
{
    enum { PF_EXITING = 4 };
    char path[32], text[128];

    snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    ovnha_read_beginning(path, text, sizeof text);
    const char *field = strrchr(text, ')');

    for (int i = 0; i < 7 && field; i++) {
        field = strchr(field + 1, ' ');
    }
    return field && strtoul(field, NULL, 10) & PF_EXITING;
}

static bool is_running(const struct witnesses *all)
{
    return all->pidfile.somebody || all->control.somebody;
}

/* The first two are enough where there is somebody, unless every one counts. */
static enum ovnha_result ask(const struct ovnha_daemon_paths *paths, bool every_one,
                             struct witnesses *all, struct ovnha_unixctl **ctl,
                             struct ovnha_err *err)
{
    enum ovnha_result result;
    struct ovnha_err later; /* the first failure is the one to tell */
    enum ovnha_result other = OVNHA_OK;

    *ctl = NULL;
    memset(all, 0, sizeof *all);
    result = ask_lock(paths->pidfile, &all->pidfile_exists, &all->pidfile, err);
    if (paths->control) {
        other = ask_control(paths->control, &all->control, ctl, result ? &later : err);
        result = result ? result : other;
    }
    if (paths->database && (every_one || !is_running(all))) {
        other = ask_database(paths->database, &all->database, result ? &later : err);
        result = result ? result : other;
    }
    if (all->pidfile_exists && !is_running(all)) {
        ask_supervisor(paths->pidfile, &all->supervisor);
    }
    return result;
}

enum ovnha_result ovnha_daemon_look(const struct ovnha_daemon_paths *paths,
                                    struct ovnha_daemon *daemon, struct ovnha_err *err)
{
    struct ovnha_unixctl *ctl;
    const enum ovnha_result result = ovnha_daemon_look_and_stay(paths, daemon, &ctl, err);

    ovnha_unixctl_close(ctl);
    return result;
}

enum ovnha_result ovnha_daemon_look_and_stay(const struct ovnha_daemon_paths *paths,
                                             struct ovnha_daemon *daemon,
                                             struct ovnha_unixctl **ctl,
                                             struct ovnha_err *err)
{
    struct witnesses all;
    struct ovnha_err words;
    enum ovnha_result result = ask(paths, false, &all, ctl, &words);

    memset(daemon, 0, sizeof *daemon);
    daemon->stale_pidfile = all.pidfile_exists && !all.pidfile.somebody;
    if (is_running(&all)) {
        daemon->presence = OVNHA_PRESENCE_RUNNING; /* whatever the others hide */
        daemon->pid = all.pidfile.pid ? all.pidfile.pid : all.control.pid;
        return OVNHA_OK;
    }
    if (all.supervisor.somebody) {
        daemon->presence = OVNHA_PRESENCE_RUNNING;
        daemon->pid = all.supervisor.pid;
        daemon->restarting = 1;
        daemon->stale_pidfile = 0;
        return OVNHA_OK;
    }
    if (all.database.somebody && is_exiting(all.database.pid)) {
        daemon->presence = OVNHA_PRESENCE_RUNNING;
        daemon->pid = all.database.pid;
        return OVNHA_OK;
    }
    if (!result && all.database.somebody) { /* it may have exited since */
        result = ask_database(paths->database, &all.database, &words);
    }
    if (result) {
        daemon->presence = OVNHA_PRESENCE_UNKNOWN;
        return ovnha_fail(err, result, "%s", words.text);
    }
    daemon->presence =
        all.database.somebody ? OVNHA_PRESENCE_FOREIGN : OVNHA_PRESENCE_ABSENT;
    daemon->pid = all.database.pid;
    return OVNHA_OK;
}

static enum ovnha_result wait_end(int pidfd, pid_t pid, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    int ended = ovnha_process_wait(pidfd, deadline);

    if (ended < 0) {
        return ovnha_fail_errno(err, errno, "cannot wait for process %d", (int)pid);
    }
    return ended ? OVNHA_OK
                 : ovnha_fail(err, OVNHA_ERR_TIMEOUT, "process %d did not exit in time",
                              (int)pid);
}

/* Send `signal` and wait; a process that is gone already has ended, too. */
static enum ovnha_result signal_and_wait(int pidfd, pid_t pid, int signal,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    if (ovnha_process_signal(pidfd, signal) < 0) {
        return errno == ESRCH ? OVNHA_OK
                              : ovnha_fail_errno(err, errno,
                                                 "cannot terminate process %d", (int)pid);
    }
    return wait_end(pidfd, pid, deadline, err);
}

/* Unless no witness names it any more: then it is on its way out, or another program by
 * now, in either case not ours to signal, and nothing of ours is running under this pid.
 */
static enum ovnha_result end_pinned(const struct ovnha_daemon_paths *paths, int pidfd,
                                    pid_t pid, ovnha_msec term_deadline,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    struct witnesses all;
    struct ovnha_unixctl *ctl;
    enum ovnha_result result = ask(paths, true, &all, &ctl, err);

    ovnha_unixctl_close(ctl);
    if (all.pidfile.pid == pid || all.control.pid == pid || all.database.pid == pid ||
        all.supervisor.pid == pid) {
        result = signal_and_wait(pidfd, pid, SIGTERM, term_deadline, err);
        return result == OVNHA_ERR_TIMEOUT
                   ? signal_and_wait(pidfd, pid, SIGKILL, deadline, err)
                   : result;
    }
    if (result) {
        ovnha_err_wrap(err, "cannot identify process %d, so it was not terminated",
                       (int)pid);
        return result;
    }
    const ovnha_msec grace = ovnha_deadline_after(ovnha_now(), RECYCLED_GRACE_MS);

    (void)ovnha_process_wait(pidfd, grace < deadline ? grace : deadline);
    return OVNHA_OK;
}

enum ovnha_result ovnha_daemon_end(const struct ovnha_daemon_paths *paths, pid_t pid,
                                   ovnha_msec term_deadline, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    enum ovnha_result result;
    int pidfd;

    if (pid <= 1 || pid == getpid()) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%d is not the pid of a daemon",
                          (int)pid);
    }
    pidfd = ovnha_process_pin(pid);
    if (pidfd < 0) {
        return errno == ESRCH
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot monitor process %d", (int)pid);
    }
    result =
        end_pinned(paths, pidfd, pid, term_deadline < deadline ? term_deadline : deadline,
                   deadline, err);
    close(pidfd);
    return result;
}

/* Not by the command "exit": for that a server gives back all of its memory, row by row,
 * which takes over a second with a large database.  At a TERM it ends between two rounds
 * of its loop, too, and removes pidfile and sockets (lib/fatal-signal.c); its --monitor
 * leaves with it.  The pid was the listener's before it was pinned: is it still? */
static enum ovnha_result end_listener(const char *control, pid_t pid, int pidfd,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    struct witness witness = {0};
    struct ovnha_unixctl *ctl = NULL;
    const enum ovnha_result result = ask_control(control, &witness, &ctl, err);

    ovnha_unixctl_close(ctl);
    if (result != OVNHA_OK) {
        return result;
    }
    return witness.pid == pid
               ? signal_and_wait(pidfd, pid, SIGTERM, deadline, err)
               : ovnha_fail(err, OVNHA_ERR_CONFLICT, "process %d no longer listens on %s",
                            (int)pid, control);
}

enum ovnha_result ovnha_daemon_ask_to_exit(const char *control, ovnha_msec deadline,
                                           struct ovnha_err *err)
{
    struct ovnha_unixctl *ctl;
    enum ovnha_result result = ovnha_unixctl_open(control, deadline, &ctl, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const pid_t pid = ovnha_unixctl_peer(ctl);
    const int pidfd = pid > 0 ? ovnha_process_pin(pid) : -1;

    if (pidfd >= 0) {
        result = end_listener(control, pid, pidfd, deadline, err);
        close(pidfd);
    } else {
        result = ovnha_fail(err, OVNHA_ERR_SYSTEM,
                            "cannot monitor the process that listens on %s", control);
    }
    ovnha_unixctl_close(ctl);
    return result;
}
