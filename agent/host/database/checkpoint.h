/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CHECKPOINT_H
#define OVNHA_AGENT_HOST_CHECKPOINT_H

#include <sys/types.h>

/* How far a file's checkpoint (file_notes.h) may advance.
 *
 * ovsdb-server writes a record before it replies, and can crash in between.  The
 * checkpoint therefore includes the last record only once the server has survived it.  A
 * start may drop a fatal record after the checkpoint, but none that it covers. */

/* Set `pidfile`, and leave the rest zero. */
struct ovnha_survival {
    const char *pidfile; /* the server's; NULL if there is no server */
    bool has_answered;   /* at any time */
};

/* Whether the server has survived all that it has written so far: it answers, or has
 * exited in order.  Waits only briefly, so a busy server may need further calls. */
bool ovnha_checkpoint_is_survived(struct ovnha_survival *survival);

/* The size of the file without its last record, or `size` if that record is `noted`, is
 * followed by further bytes, or has all of the data.  A record begins at `from`. */
off_t ovnha_checkpoint_without_last(int fd, off_t from, off_t size, const char *noted);

#endif
