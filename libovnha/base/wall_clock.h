/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_WALL_CLOCK_H
#define OVNHA_BASE_WALL_CLOCK_H

#include <stdint.h>
#include <time.h>

/* Milliseconds since the epoch, as in the date of a record.  Not for deadlines. */
static inline int64_t ovnha_wall_clock_ms(void)
{
    struct timespec now;

    clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

#endif
