/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_ADMISSION_H
#define OVNHA_GATE_ADMISSION_H

/* The source addresses that may use the replication port; see --admit in README.md. */

/* Call before privileges are dropped.  `path` is absolute, and must remain valid. */
void gate_admission_open(const char *path);

/* Whether the peer of a new connection is admitted.  Logs a refusal. */
bool gate_admits(int peer);

#endif
