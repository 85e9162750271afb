/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_DISK_SPARE_H
#define OVNHA_BASE_DISK_SPARE_H

#include <stdint.h>
#include <sys/statvfs.h>

/* The space that a resync and a compaction of databases of this size may need. */
#define OVNHA_DISK_RESERVE(bytes) (UINT64_C(64) * 1024 * 1024 + 2 * (bytes))

/* The spare space of a file system that reports no size. */
#define OVNHA_DISK_UNLIMITED (INT64_MAX / 2)

/* The available bytes beyond `reserve`; negative if there are fewer. */
static inline int64_t ovnha_disk_spare(const struct statvfs *disk, uint64_t reserve)
{
    return disk->f_blocks == 0
               ? OVNHA_DISK_UNLIMITED
               : (int64_t)((uint64_t)disk->f_bavail * disk->f_frsize - reserve);
}

#endif
