/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_IDS_H
#define OVNHA_GATE_IDS_H

#include <stddef.h>
#include <stdint.h>

/* A set of session IDs. */

#define GATE_MAX_IDS 64
#define GATE_MAX_ID  ((UINT64_C(1) << 53) - 1) /* exact in every JSON parser */

struct gate_ids {
    size_t n;
    uint64_t ids[GATE_MAX_IDS];
};

/* Adds the IDs in `text`, which are separated by commas or spaces.  False if one is
 * invalid or the set is full. */
bool gate_ids_parse(struct gate_ids *set, const char *text);

bool gate_ids_contain(const struct gate_ids *set, uint64_t id);

#endif
