/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_LOG_H
#define OVNHA_GATE_LOG_H

#include <stddef.h>

#include <ovnha/err.h>

/* Messages go to syslog and to stderr, which a detached program has closed. */

/* Names the program, "gate" or "feeder", in messages.  `kind` must remain valid. */
void gate_log_open(const char *kind);
const char *gate_program(void);

/* Logs a problem, with a rate limit, and keeps it for the status. */
void gate_warn(const char *format, ...) OVNHA_PRINTF(1, 2);
const char *gate_last_warning(void);

/* Logs one line and exits with code 1.  This is always safe: held output exists only in
 * the memory of this process. */
_Noreturn void gate_fatal(const char *format, ...) OVNHA_PRINTF(1, 2);

/* Returns the result of an allocation, or exits if that is NULL. */
void *gate_check_memory(void *memory);

/* Returns zeroed memory, or exits. */
void *gate_alloc(size_t size);

/* Returns `array`, which has room for *capacity elements of `size` bytes, with room for
 * at least `n`.  Exits on failure. */
void *gate_reserve(void *array, size_t *capacity, size_t n, size_t size);

#endif
