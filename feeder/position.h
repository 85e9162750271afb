/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_POSITION_H
#define OVNHA_FEEDER_POSITION_H

#include <stddef.h>
#include <stdint.h>

/* Translates how far the replica has read the feeder's output into a position in the
 * active server's stream.  The result may be too low, and is never too high. */

#define FEEDER_MAX_MARKS 256

/* All zeros is the start. */
struct feeder_position {
    uint64_t read; /* the result */
    size_t first, n;
    struct feeder_mark {
        uint64_t input, output;
    } marks[FEEDER_MAX_MARKS];
};

/* Notes that the first `input` bytes of the stream end within `output` bytes of output.
 * If there are FEEDER_MAX_MARKS already, this replaces the last one. */
void feeder_position_mark(struct feeder_position *position, uint64_t input,
                          uint64_t output);

/* Notes that the replica has read at least `output` bytes. */
void feeder_position_advance(struct feeder_position *position, uint64_t output);

#endif
