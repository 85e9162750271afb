/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_SERVER_PROGRESS_H
#define OVNHA_BASE_SERVER_PROGRESS_H

#include <ovnha/stall.h>

/* Whether a server that does not respond is busy or hung.  This is the only definition.
 *
 * A server makes progress when it serves a client, or reads or writes its database file.
 * CPU time and log lines are only activity, which an endless loop has too.  A server is
 * hung if it has had no activity for OVNHA_HUNG_MS, or no progress for longer than one
 * computation can take: OVNHA_BUSY_MAX_MS, or a minute for each GiB of its memory if that
 * is more.  A server that makes progress is busy for any length of time. */

/* The runtime files store a sample as one 64-bit integer. */
struct ovnha_progress_sample {
    unsigned progress : 11; /* a checksum: only a change has a meaning */
    unsigned sent : 11;     /* the same for the bytes sent on its TCP connections */
    unsigned n_tcp : 10;    /* those connections; it wraps around */
    unsigned activity : 16; /* a counter that wraps around */
    unsigned queued : 10;   /* local connections that it has yet to accept or read */
    unsigned memory_gib : 6;
};

/* Reads /proc and the kernel's socket tables, and never waits for the server or its disk.
 * Returns zeros for a process that does not exist. */
struct ovnha_progress_sample ovnha_server_progress_read(pid_t pid);

/* The state of a silence that is first observed at `now`. */
struct ovnha_stall ovnha_silence_begin(pid_t pid, struct ovnha_progress_sample sample,
                                       ovnha_msec now);

/* Joins a later observation, `stall`, to an earlier one of the same process, if `before`
 * is one.  Afterwards, `silent_since` is the time of the last progress, and `moved_at`
 * that of the last activity. */
enum ovnha_stall_verdict ovnha_silence_continue(struct ovnha_stall *stall,
                                                const struct ovnha_stall *before,
                                                ovnha_msec now);

/* Observes server `pid`, which does not respond, and updates `stall` (zeros at first). */
enum ovnha_stall_verdict ovnha_silence_observe(struct ovnha_stall *stall, pid_t pid);

#endif
