/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_KEPT_COPY_H
#define OVNHA_COPIES_KEPT_COPY_H

#include <sys/types.h>

#include "libovnha/base/atomic_file.h"

/* The copy operation of all stores of kept database files. */

struct ovnha_kept_source {
    int fd;
    off_t size;
    off_t gap_begin, gap_end; /* bytes to leave out; both 0 for none */
    bool skip_unreadable;     /* blocks with I/O errors become zeros */
    bool
        may_fill_disk; /* the source is about to vanish, so no space is left in reserve */
};

/* Copies the first 'source->size' bytes of a file, without the gap.  Blocks on the disk.
 *
 * Returns 0 or an errno value.  The servers may share the disk, and a resync or a
 * compaction must still fit, so the result is ENOSPC unless twice the size of the copy
 * remains free. */
int ovnha_kept_copy(const struct ovnha_kept_source *source,
                    const struct ovnha_atomic_file *target);

/* The same into the open file 'target', which is not synced. */
int ovnha_kept_copy_into(const struct ovnha_kept_source *source, int target);

/* ovnha_kept_copy() for all of the file at 'path'. */
int ovnha_kept_copy_path(const char *path, bool skip_unreadable,
                         const struct ovnha_atomic_file *target);

#endif
