/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_EPOCH_H
#define OVNHA_GATE_EPOCH_H

#include <stdint.h>

/* The epoch counts the changes of the database file that the gate has noticed. */

/* Starts to watch the file, or exits.  Without this call, the gate is not watching. */
void gate_epoch_open(const char *path);

/* Brings the epoch up to date.  The result covers every write to the file that returned
 * before this call, and so every transaction that output read earlier can reveal. */
uint64_t gate_epoch_refresh(void);

uint64_t gate_epoch(void);

/* Once this is false, every refresh starts a new epoch. */
bool gate_epoch_is_watching(void);

#endif
