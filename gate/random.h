/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_RANDOM_H
#define OVNHA_GATE_RANDOM_H

#include <stddef.h>
#include <stdint.h>

/* Returns an unpredictable number, or exits. */
uint64_t gate_random(void);

/* The same for at most 256 bytes. */
void gate_random_fill(void *bytes, size_t size);

#endif
