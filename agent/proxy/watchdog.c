/* SPDX-License-Identifier: Apache-2.0 */
/* Has the kernel kill a session of the cluster proxy that hangs. */
#include "watchdog.h"

#include <signal.h>
#include <time.h>

static timer_t timer;
static bool has_timer;

bool ovnha_watchdog_init(void)
{
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL};

    has_timer = timer_create(CLOCK_MONOTONIC, &event, &timer) == 0;
    return has_timer;
}

void ovnha_watchdog_set(int ms)
{
    const struct itimerspec limit = {
        .it_value = {.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L}};

    if (has_timer) {
        (void)timer_settime(timer, 0, &limit, NULL);
    }
}
