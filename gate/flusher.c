/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the flushes of a durable database in a child, one at a time. */
#include "flusher.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

#include <qb/qbdefs.h>
#include <qb/qbutil.h>

#include "flush_file.h"
#include "libovnha/base/disk_wait.h"
#include "libovnha/base/subprocess.h"
#include "log.h"
#include "loop.h"

/* Between checks of the child's progress, and between attempts after a failure. */
#define TICK_MS 250

static struct gate_flush_file file = {.fd = -1};
static struct ovnha_subprocess child;
static struct gate_socket channel;
static struct ovnha_loop_timer *timer;
static void (*notify)(void);

static enum { IDLE, FLUSHING, FAILED } stage;
static uint64_t requested, done = UINT64_MAX;
static uint64_t progress;
static int last_errnum;

/* Runs in the child, until the parent exits. */
static int serve(int fd, void *aux)
{
    char request;

    (void)aux;
    signal(SIGTERM, SIG_DFL);
    signal(SIGINT, SIG_DFL);
    signal(SIGIO, SIG_IGN); /* for the lease in flush_file.c */
    while (read(fd, &request, 1) == 1) {
        const uint64_t began_ns = qb_util_nano_current_get();
        const int errnum = gate_flush_file(&file);

        file.state->moved_at = 0;
        if (errnum == 0) {
            file.state->n_flushes++;
            file.state->flushing_us +=
                (qb_util_nano_current_get() - began_ns) / QB_TIME_NS_IN_USEC;
        }
        if (write(fd, &errnum, sizeof errnum) != sizeof errnum) {
            break;
        }
    }
    return EXIT_SUCCESS;
}

/* This process has dropped the privileges that another child would need. */
static _Noreturn void exit_without_child(void)
{
    gate_fatal("the process that flushes %s has exited", file.path);
}

static void report_failure(int errnum)
{
    if (errnum != last_errnum) {
        gate_warn(
            "cannot flush %s (%s): no write is confirmed until the file has been rewritten",
            file.path,
            errnum == ESTALE ? "the server does not have it open" : strerror(errnum));
    }
}

static void on_reply(struct gate_socket *socket, uint32_t events)
{
    int errnum;

    (void)events;
    if (read(socket->fd, &errnum, sizeof errnum) != sizeof errnum) {
        exit_without_child();
    }
    if (errnum) {
        report_failure(errnum);
        stage = FAILED;
    } else {
        done = requested;
        stage = IDLE;
        notify();
    }
    last_errnum = errnum;
}

/* A slow disk is not a hung one.  The child may end its flush at any moment. */
static void note_progress(void)
{
    const uint64_t current = ovnha_disk_wait_read(child.pid).progress;
    ovnha_msec moved_at = file.state->moved_at;

    if (moved_at && current != progress) {
        atomic_compare_exchange_strong(&file.state->moved_at, &moved_at, ovnha_now());
    }
    progress = current;
}

static void on_tick(void *aux)
{
    (void)aux;
    ovnha_loop_timer_set(timer, TICK_MS);
    if (stage == FLUSHING) {
        note_progress();
    } else if (stage == FAILED) {
        stage = IDLE;
        notify();
    }
}

void gate_flusher_open(const char *database, const char *state_path,
                       void (*on_idle)(void))
{
    static const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_SOCKET, .name = OVNHA_FLUSHER_NAME, .close_fds = true};

    file.path = database;
    file.state = ovnha_flush_state_open(state_path);
    if (!file.state) {
        gate_fatal("cannot open %s: %s", state_path, strerror(errno));
    }
    if (ovnha_subprocess_call(&options, serve, NULL, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        gate_fatal("cannot start the process that flushes %s: %s", database,
                   strerror(errno));
    }
    file.state->moved_at = 0;
    file.state->flusher = child.pid;
    notify = on_idle;
    done = 0;
    channel = (struct gate_socket){.fd = child.fd, .ready = on_reply};
    gate_socket_watch(&channel, EPOLLIN);
    timer = gate_timer_new(on_tick, NULL);
    ovnha_loop_timer_set(timer, TICK_MS);
}

bool gate_flusher_is_open(void)
{
    return child.pid > 0;
}

void gate_flusher_request(uint64_t number)
{
    if (stage != IDLE || number <= done) {
        return;
    }
    stage = FLUSHING;
    requested = number;
    file.state->moved_at = ovnha_now();
    if (write(child.fd, "", 1) != 1) {
        exit_without_child();
    }
}

uint64_t gate_flusher_done(void)
{
    return done;
}
