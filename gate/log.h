/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_LOG_H
#define OVNHA_GATE_LOG_H

#include <stddef.h>

#include <ovnha/err.h>

/* Messages go to syslog and to stderr, which a detached gate has closed. */

/* Logs a problem, with a rate limit, and keeps it for gate/status. */
void gate_warn(const char *format, ...) OVNHA_PRINTF(1, 2);
const char *gate_last_warning(void);

/* Logs one line and exits with code 1.  This is always safe: held output exists only in
 * the memory of this process. */
_Noreturn void gate_fatal(const char *format, ...) OVNHA_PRINTF(1, 2);

/* Returns zeroed memory, or exits. */
void *gate_alloc(size_t size);

#endif
