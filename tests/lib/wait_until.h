/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_WAIT_UNTIL_H
#define OVNHA_TESTS_LIB_WAIT_UNTIL_H

#include <time.h>

/* Only ends a hopeless wait. */
#define WAIT_LIMIT_MS 30000

static inline void wait_briefly(void)
{
    nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
}

/* Waits for another process, and fails the cmocka test if the condition stays false. */
#define WAIT_UNTIL(condition)                                                            \
    for (int waited_ms = 0; !(condition); waited_ms++, wait_briefly())                   \
        if (waited_ms == WAIT_LIMIT_MS)                                                  \
    fail_msg("timed out: %s", #condition)

#endif
