/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_STATUS_H
#define OVNHA_FEEDER_STATUS_H

#include <stdint.h>

/* A number that increases whenever the status has changed in a way that the daemon must
 * act on. */
uint64_t feeder_status_serial(void);

/* The reply to feeder/status, which the caller frees. */
char *feeder_status_text(const char *database, const char *active);

#endif
