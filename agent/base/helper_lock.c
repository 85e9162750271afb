/* SPDX-License-Identifier: Apache-2.0 */
/* What the resident helper holds as long as it lives, and its worker as long as it works.
 */
#include "helper_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/process_handle.h>

#include "agent/state/writer.h"
#include "libovnha/base/close.h"

#define LIFE 0 /* the bytes */
#define WORK 1

/* For the worker of a helper that has died: it kills what it has begun. */
#define FORMER_MS     3000
#define LOOK_AGAIN_MS 5

/* `make` is O_CREAT, or 0: who only looks makes nothing. */
static int open_locks(const struct ovnha_context *context, int make)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAEMON_LOCK, path);
    return ovnha_state_open(OVNHA_STATE_DAEMON_LOCK, path, O_RDWR | make);
}

static struct flock lock_of(int byte)
{
    return (struct flock){
        .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = byte, .l_len = 1};
}

/* Without waiting: false when another process holds it. */
static bool take(int fd, int byte)
{
    struct flock wanted = lock_of(byte);

    return fcntl(fd, F_SETLK, &wanted) == 0;
}

/* 0: nobody else; -1: somebody whom we cannot see. */
static pid_t holder(int fd, int byte)
{
    struct flock wanted = lock_of(byte);

    if (fd < 0 || fcntl(fd, F_GETLK, &wanted) != 0 || wanted.l_type == F_UNLCK) {
        return 0;
    }
    return wanted.l_pid > 0 ? wanted.l_pid : -1;
}

/* He is asked for again once he cannot be another process any more. */
static int pin(const struct ovnha_context *context, int byte, pid_t *pid)
{
    const int fd = open_locks(context, 0);

    *pid = holder(fd, byte);
    int pidfd = *pid > 0 ? ovnha_process_pin(*pid) : -1;

    if (pidfd >= 0 && holder(fd, byte) != *pid) {
        close(pidfd);
        pidfd = -1;
    }
    ovnha_close(fd);
    return pidfd;
}

enum ovnha_result ovnha_helper_lock_take(const struct ovnha_context *context, int *fd,
                                         struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAEMON_LOCK, path);
    *fd = open_locks(context, O_CREAT);
    if (*fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot open %s", path);
    }
    if (!take(*fd, LIFE)) {
        close(*fd);
        *fd = -1;
        return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                          "another ovnha daemon is already running");
    }
    return OVNHA_OK;
}

bool ovnha_helper_lock_is_held(const struct ovnha_context *context)
{
    const int fd = open_locks(context, 0);
    const bool is_held = holder(fd, LIFE) != 0;

    ovnha_close(fd);
    return is_held;
}

int ovnha_helper_lock_pin(const struct ovnha_context *context, pid_t *pid)
{
    return pin(context, LIFE, pid);
}

/* Kept open as long as we live.  Without it the work is done all the same. */
void ovnha_helper_lock_work(const struct ovnha_context *context)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), FORMER_MS);
    const int fd = open_locks(context, O_CREAT);

    while (fd >= 0 && !take(fd, WORK) && !ovnha_deadline_passed(deadline, ovnha_now())) {
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
}

void ovnha_helper_lock_await_work(const struct ovnha_context *context,
                                  ovnha_msec deadline)
{
    pid_t pid;
    const int pidfd = pin(context, WORK, &pid);

    if (pidfd >= 0 && ovnha_process_wait(pidfd, deadline) <= 0) {
        (void)ovnha_process_signal(pidfd, SIGKILL);
    }
    ovnha_close(pidfd);
}

/*
 * The supervisor.
 */

static bool write_supervisor(int fd, pid_t pid)
{
    return fd >= 0 && pwrite(fd, &pid, sizeof pid, 0) == sizeof pid;
}

/* The file stays open, because closing it would release the daemon's lock. */
bool ovnha_helper_lock_enter_supervisor(const struct ovnha_context *context)
{
    return write_supervisor(open_locks(context, 0), getppid());
}

bool ovnha_helper_lock_names_supervisor(int fd, pid_t pid)
{
    pid_t named;

    return fd >= 0 && pread(fd, &named, sizeof named, 0) == sizeof named && named == pid;
}

bool ovnha_helper_lock_has_supervisor(const struct ovnha_context *context, pid_t pid)
{
    const int fd = open_locks(context, 0);
    const bool is_named = ovnha_helper_lock_names_supervisor(fd, pid);

    ovnha_close(fd);
    return is_named;
}

void ovnha_helper_lock_remove_supervisor(const struct ovnha_context *context)
{
    const int fd = open_locks(context, 0);

    if (fd >= 0) {
        (void)write_supervisor(fd, 0);
        close(fd);
    }
}

void ovnha_helper_note_replacement(void)
{
    /* An agent that is run by hand lacks it, and Pacemaker may then be stopped. */
    if (getenv("OCF_RESKEY_CRM_meta_on_node")) {
        setenv(OVNHA_REPLACES_VARIABLE, "yes", 1);
    }
}
