/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_STATUS_H
#define OVNHA_GATE_STATUS_H

/* Returns the answer to gate/status, for the caller to free. */
char *gate_status_text(const char *database);

#endif
