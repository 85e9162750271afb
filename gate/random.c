/* SPDX-License-Identifier: Apache-2.0 */
#include "random.h"

#include <errno.h>
#include <string.h>
#include <sys/random.h>

#include "log.h"

void gate_random_fill(void *bytes, size_t size)
{
    if (getrandom(bytes, size, 0) != (ssize_t)size) {
        gate_fatal("cannot get random numbers: %s", strerror(errno));
    }
}

uint64_t gate_random(void)
{
    static uint64_t pool[32];
    static size_t left;

    if (left == 0) {
        gate_random_fill(pool, sizeof pool);
        left = sizeof pool / sizeof pool[0];
    }
    return pool[--left];
}
