/* SPDX-License-Identifier: Apache-2.0 */
#include "random.h"

#include <errno.h>
#include <string.h>
#include <sys/random.h>

#include "log.h"

uint64_t gate_random(void)
{
    static uint64_t pool[32];
    static size_t left;

    if (left == 0) {
        if (getrandom(pool, sizeof pool, 0) != (ssize_t)sizeof pool) {
            gate_fatal("cannot get random numbers: %s", strerror(errno));
        }
        left = sizeof pool / sizeof pool[0];
    }
    return pool[--left];
}
