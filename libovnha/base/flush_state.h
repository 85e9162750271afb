/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_FLUSH_STATE_H
#define OVNHA_BASE_FLUSH_STATE_H

#include <stdatomic.h>
#include <stdint.h>
#include <sys/types.h>

#include <ovnha/deadline.h>

/* What the processes that flush a durable database know together.  They map one file in
 * the runtime directory, which outlasts them, and ends with the page cache.
 *
 * After a failed flush, Linux considers the pages clean although they are not on disk,
 * and reports no error through a descriptor that is opened later.  Only this state keeps
 * the next flush of that file from counting. */

#define OVNHA_FLUSH_STATE_FORMAT 1
#define OVNHA_FLUSHER_NAME       "ovnha-flush"

/* A slow process can report the failure of a file that has since been replaced. */
#define OVNHA_FAILED_FILES 8

/* This is the layout of the file.  A new one is all zeros. */
struct ovnha_flush_state {
    _Atomic uint32_t format;

    _Atomic int32_t flusher;     /* its process ID */
    _Atomic ovnha_msec moved_at; /* the last progress of its flush; 0 between flushes */
    _Atomic uint64_t n_flushes;  /* that it has completed, and the sum of their times */
    _Atomic uint64_t flushing_us;

    _Atomic uint32_t n_failures;
    _Atomic int32_t errnum; /* of the last failure */
    _Atomic ovnha_msec failed_at;
    _Atomic uint64_t failed_file[OVNHA_FAILED_FILES];
};

/* Creates the file if necessary.  Returns NULL and sets errno on failure. */
struct ovnha_flush_state *ovnha_flush_state_open(const char *path);
void ovnha_flush_state_close(struct ovnha_flush_state *state);

/* The other functions also accept NULL, for a database that is not durable. */

void ovnha_flush_state_note_failure(struct ovnha_flush_state *state, int fd, int errnum);

/* Returns an errno value if a flush of that file has ever failed, and otherwise 0. */
int ovnha_flush_state_find_failure(const struct ovnha_flush_state *state, int fd);

/* For how long the flusher has made no progress with a flush, or 0.  Does not block. */
ovnha_msec ovnha_flush_state_stalled_ms(const struct ovnha_flush_state *state);

#endif
