/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_PROBE_H
#define OVNHA_FEEDER_PROBE_H

/* Checks that replicas of the ovsdb-server `program` can resume.  Returns the exit code
 * of
 * --probe, after printing the reason for a failure. */
int feeder_probe(const char *program);

#endif
