/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks how much of the active server's stream the replica has read. */
#include "position.h"

void feeder_position_mark(struct feeder_position *position, uint64_t input,
                          uint64_t output)
{
    position->n += position->n < FEEDER_MAX_MARKS;
    position->marks[(position->first + position->n - 1) % FEEDER_MAX_MARKS] =
        (struct feeder_mark){input, output};
}

void feeder_position_advance(struct feeder_position *position, uint64_t output)
{
    while (position->n > 0 && position->marks[position->first].output <= output) {
        position->read = position->marks[position->first].input;
        position->first = (position->first + 1) % FEEDER_MAX_MARKS;
        position->n--;
    }
}
