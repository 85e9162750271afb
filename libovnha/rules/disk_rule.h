/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DISK_RULE_H
#define OVNHA_RULES_DISK_RULE_H

#include <stdint.h>

#include <ovnha/stall.h>

/* When a disk counts as slow or hung, and how far it is behind. */

#define OVNHA_DISK_IS_HUNG    "the disk is hung: I/O on %s does not complete"
#define OVNHA_DISK_HAS_FAILED "the file system of %s has failed: %s"

/* A killed process needs only a moment to exit on a disk that works. */
#define OVNHA_KILLED_HUNG_MS 500

/* For a process that is blocked on a disk now.  Returns OVNHA_HUNG if it has made no
 * progress for `limit_ms`, and otherwise OVNHA_BUSY.  A slow disk may keep a server from
 * responding for any length of time, so its silence counts only from its last progress.
 */
enum ovnha_stall_verdict ovnha_disk_judge(struct ovnha_stall *stall, int limit_ms,
                                          ovnha_msec now);

/* Files are flushed once a second.  A flush that is a few seconds late is not reported.
 */
#define OVNHA_UNFLUSHED_MAX_MS 5000

struct ovnha_flush_facts {
    ovnha_msec flushed_at; /* everything written before then is on disk; 0: unknown */
    uint64_t flushed_size; /* of the file at that time */
    uint64_t size;
    bool is_pending; /* a flush has begun, and has not succeeded yet */
};

/* Returns an upper bound for the age of the oldest data that is not on disk, or 0. */
ovnha_msec ovnha_unflushed_ms(const struct ovnha_flush_facts *facts, ovnha_msec now);

#endif
