/* SPDX-License-Identifier: Apache-2.0 */
/* Detects writes to a database file without reading it. */
#include "file_stamp.h"

#include <sys/stat.h>

uint64_t ovnha_file_stamp(const char *path)
{
    static uint64_t failures;
    struct stat file;

    if (stat(path, &file) != 0) {
        return ++failures;
    }
    /* Inode numbers are reused after a compaction, hence the time. */
    return ((uint64_t)file.st_mtim.tv_sec * 1000000000U +
            (uint64_t)file.st_mtim.tv_nsec) ^
           (uint64_t)file.st_size << 32U ^ (uint64_t)file.st_ino;
}
