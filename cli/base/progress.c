/* SPDX-License-Identifier: Apache-2.0 */
/* The progress line of long-running commands. */
#include "progress.h"

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/printable.h"

#define TICK_MS  100
#define QUIET_MS 500
#define STUCK_MS 200 /* the longest wait for a stopped terminal */

#define ERASE           "\r\033[K"
#define LINE_SIZE       256
#define DEFAULT_COLUMNS 80
#define MARGIN          3 /* the echo of Ctrl-C must not wrap the line */

/* The process that draws, or 0.  Forked children leave the line alone. */
static pid_t owner;
static ovnha_msec began;

/* Guards `state`.  A signal handler takes it too, so it cannot be a mutex. */
static atomic_flag lock = ATOMIC_FLAG_INIT;

static struct {
    bool visible;
    ovnha_msec visible_since;
    char step[LINE_SIZE];
    char drawn[LINE_SIZE]; /* what the terminal shows */
} state;

static bool is_enabled(void)
{
    return owner != 0 && owner == getpid();
}

static void acquire(void)
{
    while (atomic_flag_test_and_set(&lock)) {
        poll(NULL, 0, 1);
    }
}

static void release(void)
{
    atomic_flag_clear(&lock);
}

/*
 * The terminal.
 */

/* A terminal that was stopped with Ctrl-S must not stall the command. */
static bool put(const char *text, int wait_ms)
{
    struct pollfd out = {.fd = STDERR_FILENO, .events = POLLOUT};

    return poll(&out, 1, wait_ms) > 0 && write(STDERR_FILENO, text, strlen(text)) > 0;
}

static void erase(void)
{
    if (state.drawn[0] && put(ERASE, STUCK_MS)) {
        state.drawn[0] = '\0';
    }
}

static bool is_in_background(void)
{
    const pid_t foreground = tcgetpgrp(STDERR_FILENO);

    return foreground > 0 && foreground != getpgrp();
}

/* A line that wraps cannot be overwritten. */
static void fit(char line[LINE_SIZE])
{
    struct winsize size = {.ws_col = 0};

    (void)ioctl(STDERR_FILENO, TIOCGWINSZ, &size);
    const size_t columns = size.ws_col > MARGIN ? size.ws_col : DEFAULT_COLUMNS;

    ovnha_make_printable(line);
    line[ovnha_text_cut(line, columns - MARGIN)] = '\0';
}

static void draw(ovnha_msec now)
{
    char line[LINE_SIZE], output[sizeof ERASE + LINE_SIZE];

    snprintf(line, sizeof line, "[%lld s] %.220s", (long long)(now - began) / 1000,
             state.step);
    fit(line);
    snprintf(output, sizeof output, ERASE "%s", line);
    if (strcmp(line, state.drawn) != 0 && put(output, 0)) {
        memcpy(state.drawn, line, sizeof line);
    }
}

static _Noreturn void *tick(void *unused)
{
    (void)unused;
    for (;;) {
        poll(NULL, 0, TICK_MS);
        acquire();
        const ovnha_msec now = ovnha_now();

        if (state.visible && now - state.visible_since >= QUIET_MS &&
            !is_in_background()) {
            draw(now);
        }
        release();
    }
}

/*
 * Setup.
 */

/* The interrupted code may hold the lock, so the wait is bounded.  The lock is never
 * released: nothing is drawn between here and the end of the process. */
static void erase_and_die(int signum)
{
    if (is_enabled()) {
        for (int ms = 0; ms < STUCK_MS && atomic_flag_test_and_set(&lock); ms++) {
            poll(NULL, 0, 1);
        }
        erase();
    }
    (void)raise(signum);
}

/* Signals that the command handles or ignores are left alone. */
static void catch_fatal_signals(void)
{
    static const int signals[] = {SIGINT, SIGQUIT, SIGTERM, SIGHUP};
    const struct sigaction action = {.sa_handler = erase_and_die,
                                     .sa_flags = (int)SA_RESETHAND};

    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        struct sigaction old;

        if (sigaction(signals[i], NULL, &old) == 0 && old.sa_handler == SIG_DFL) {
            sigaction(signals[i], &action, NULL);
        }
    }
}

/* Signals must keep interrupting the main thread, so this one blocks them all. */
static bool start_thread(void)
{
    sigset_t all, old;
    pthread_t thread;

    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &old);
    const bool started = pthread_create(&thread, NULL, tick, NULL) == 0;

    pthread_sigmask(SIG_SETMASK, &old, NULL);
    return started && pthread_detach(thread) == 0;
}

void ovnha_activity_begin(const struct ovnha_cli *cli)
{
    const char *term = getenv("TERM");

    if (cli->json || !isatty(STDERR_FILENO) || (term && strcmp(term, "dumb") == 0)) {
        return;
    }
    began = ovnha_now();
    if (atexit(ovnha_activity_hide) == 0 && start_thread()) {
        owner = getpid();
        catch_fatal_signals();
    }
}

/*
 * Steps.
 */

void ovnha_activity_step(const char *format, ...)
{
    va_list args;

    if (!is_enabled()) {
        return;
    }
    acquire();
    va_start(args, format);
    vsnprintf(state.step, sizeof state.step, format, args);
    va_end(args);
    release();
    ovnha_activity_resume();
}

void ovnha_activity_hide(void)
{
    if (is_enabled()) {
        acquire();
        state.visible = false;
        erase();
        release();
    }
}

void ovnha_activity_resume(void)
{
    if (is_enabled()) {
        acquire();
        if (!state.visible && state.step[0]) {
            state.visible = true;
            state.visible_since = ovnha_now();
        }
        release();
    }
}
