/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the restarts of a service against a limit. */
#include "restart_rate.h"

static size_t find_oldest(const struct ovnha_restart_rate *rate,
                          const ovnha_msec *history)
{
    size_t oldest = 0;

    for (size_t i = 1; i < rate->max; i++) {
        oldest = history[i] < history[oldest] ? i : oldest;
    }
    return oldest;
}

bool ovnha_restart_rate_allows(const struct ovnha_restart_rate *rate,
                               const ovnha_msec *history, ovnha_msec now)
{
    const ovnha_msec oldest = history[find_oldest(rate, history)];

    return oldest == 0 || now - oldest >= rate->within_ms;
}

void ovnha_restart_rate_note(const struct ovnha_restart_rate *rate, ovnha_msec *history,
                             ovnha_msec now)
{
    history[find_oldest(rate, history)] = now;
}

bool ovnha_restart_rate_try(const struct ovnha_restart_rate *rate, ovnha_msec *history,
                            ovnha_msec now)
{
    const bool is_allowed = ovnha_restart_rate_allows(rate, history, now);

    if (is_allowed) {
        ovnha_restart_rate_note(rate, history, now);
    }
    return is_allowed;
}
