/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_RANDOM_H
#define OVNHA_GATE_RANDOM_H

#include <stdint.h>

/* Returns an unpredictable number, or exits. */
uint64_t gate_random(void);

#endif
