/* SPDX-License-Identifier: Apache-2.0 */
/* A timer of the event loop that sleeps until its time has come. */
#include "loop_timer.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

struct ovnha_loop_timer {
    qb_loop_t *loop;
    int fd;
    void (*expired)(void *aux);
    void *aux;
};

static int32_t readable(int32_t fd, int32_t events, void *data)
{
    const struct ovnha_loop_timer *timer = data;
    uint64_t times;

    (void)events;
    /* One that was set anew since it expired has nothing to be read. */
    if (read(fd, &times, sizeof times) == (ssize_t)sizeof times) {
        timer->expired(timer->aux);
    }
    return 0;
}

enum ovnha_result ovnha_loop_timer_open(qb_loop_t *loop, void (*expired)(void *aux),
                                        void *aux, struct ovnha_loop_timer **timer,
                                        struct ovnha_err *err)
{
    struct ovnha_loop_timer *fresh = malloc(sizeof *fresh);
    const int fd = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
    int errnum = fd < 0 ? errno : ENOMEM;

    *timer = NULL;
    if (fresh && fd >= 0) {
        *fresh = (struct ovnha_loop_timer){loop, fd, expired, aux};
        errnum = -qb_loop_poll_add(loop, QB_LOOP_MED, fd, POLLIN, fresh, readable);
        if (errnum == 0) {
            *timer = fresh;
            return OVNHA_OK;
        }
    }
    if (fd >= 0) {
        close(fd);
    }
    free(fresh);
    return ovnha_fail_errno(err, errnum, "cannot create a timer");
}

/* All zeros would put it out. */
void ovnha_loop_timer_set(struct ovnha_loop_timer *timer, int ms)
{
    const struct itimerspec when = {
        .it_value = {.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L + (ms == 0)}};

    timerfd_settime(timer->fd, 0, &when, NULL);
}

void ovnha_loop_timer_close(struct ovnha_loop_timer *timer)
{
    if (timer) {
        qb_loop_poll_del(timer->loop, timer->fd);
        close(timer->fd);
        free(timer);
    }
}
