/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_BARRIER_H
#define OVNHA_GATE_BARRIER_H

#include "ids.h"

/* Decides which output may be released.  Until the first order, none. */

void gate_barrier_init(void);

/* Stamps new output, starts the rounds that are due, and releases what is confirmed. */
void gate_barrier_run(void);

void gate_barrier_await(const struct gate_ids *ids, bool hold);

/* Releases the output of epochs up to `epoch`, whichever replicas have confirmed them. */
void gate_barrier_release(uint64_t epoch);

/* The highest such epoch, or 0. */
uint64_t gate_barrier_exempt(void);
const struct gate_ids *gate_barrier_awaited(void);
bool gate_barrier_holds_all(void);

#endif
