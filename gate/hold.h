/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_HOLD_H
#define OVNHA_GATE_HOLD_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/deadline.h>

/* Which epochs one client's held output waits for, in the order of the output. */

#define GATE_MAX_MARKS 4

struct gate_mark {
    uint64_t epoch;
    size_t size;
    ovnha_msec since;
};

struct gate_hold {
    size_t n_marks;
    struct gate_mark marks[GATE_MAX_MARKS];
};

/* `epoch` must not decrease from call to call.  If all marks are in use, the newest one
 * grows and waits for the later epoch. */
void gate_hold_add(struct gate_hold *hold, uint64_t epoch, size_t size, ovnha_msec now);

/* Removes the marks up to epoch `safe` and returns their size.  Raises *released to the
 * highest epoch among them. */
size_t gate_hold_release(struct gate_hold *hold, uint64_t safe, uint64_t *released);

#endif
