/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DISK_RULE_H
#define OVNHA_RULES_DISK_RULE_H

#include <stdbool.h>
#include <stdint.h>

#include <ovnha/stall.h>

/* When a disk counts as slow, and when as hung. */

/* A killed process needs only a moment to exit on a disk that works. */
#define OVNHA_KILLED_HUNG_MS 500

/* For a process that is blocked on a disk now.  Returns OVNHA_HUNG if it has made no
 * progress for `limit_ms`, and otherwise OVNHA_BUSY.  A slow disk may keep a server from
 * responding for any length of time, so its silence counts only from its last progress.
 */
enum ovnha_stall_verdict ovnha_disk_judge(struct ovnha_stall *stall, int limit_ms,
                                          ovnha_msec now);

#endif
