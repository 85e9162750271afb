/* SPDX-License-Identifier: Apache-2.0 */
#include "hold.h"

#include <string.h>

void gate_hold_add(struct gate_hold *hold, uint64_t epoch, size_t size, ovnha_msec now)
{
    if (hold->n_marks == 0 || (hold->n_marks < GATE_MAX_MARKS &&
                               hold->marks[hold->n_marks - 1].epoch != epoch)) {
        hold->marks[hold->n_marks++] = (struct gate_mark){.since = now};
    }
    hold->marks[hold->n_marks - 1].epoch = epoch;
    hold->marks[hold->n_marks - 1].size += size;
}

size_t gate_hold_release(struct gate_hold *hold, uint64_t safe, uint64_t *released)
{
    size_t size = 0, n = 0;

    for (; n < hold->n_marks && hold->marks[n].epoch <= safe; n++) {
        size += hold->marks[n].size;
        if (hold->marks[n].epoch > *released) {
            *released = hold->marks[n].epoch;
        }
    }
    hold->n_marks -= n;
    memmove(hold->marks, hold->marks + n, hold->n_marks * sizeof hold->marks[0]);
    return size;
}
