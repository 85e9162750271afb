/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DISK_PROBE_H
#define OVNHA_AGENT_HOST_DISK_PROBE_H

#include <sys/types.h>

#include "libovnha/base/disk_error.h"

/* Finds out whether a file system can be written by writing to it.  After an I/O error,
 * ext4 and XFS refuse writes although statvfs(2) and /proc/mounts call them writable. */

/* Writes a temporary file in `directory`, and may block.  Returns 0, also if the probe
 * could not be made, or the errno value with which the file system has refused. */
int ovnha_disk_probe(const char *directory, bool flush);

/* The last probe, so that directories on one file system share it.  Initialize with
 * zeros. */
struct ovnha_disk_round {
    bool has_probed;
    dev_t device;
    int errnum;
};

/* The same with a flush, for the directory that has the file `path` or its target. */
int ovnha_disk_probe_beside(const char *path, struct ovnha_disk_round *round);

#endif
