/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ANNOUNCEMENT_H
#define OVNHA_FEEDER_ANNOUNCEMENT_H

#include <stdint.h>

#include "gate/buffer.h"
#include "gate/framer.h"

/* Finds the gate's announcements among the relayed bytes, which stay as they are, and
 * writes the daemon's receipts.  This uses no socket. */

/* All zeros is the start of both streams.  Must not be copied. */
struct feeder_announcements {
    struct gate_framer active, replica;
    struct gate_buffer message; /* the current one, while it may be an announcement */
    bool is_other;              /* it is not */
    json_t *open; /* {"number": N, "text": TEXT} until its receipt, or NULL */
};

/* These take every byte that is relayed. */
void feeder_announcements_from_active(struct feeder_announcements *announcements,
                                      const char *bytes, size_t size);
void feeder_announcements_from_replica(struct feeder_announcements *announcements,
                                       const char *bytes, size_t size);

/* The number of the open announcement, or 0. */
json_int_t feeder_announcements_number(const struct feeder_announcements *announcements);

/* Does nothing unless `number` is open, and the replica is between two messages. */
void feeder_announcements_answer(struct feeder_announcements *announcements,
                                 json_int_t number, struct gate_buffer *to_active);

void feeder_announcements_free(struct feeder_announcements *announcements);

#endif
