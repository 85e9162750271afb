/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_ATOMIC_FILE_H
#define OVNHA_BASE_ATOMIC_FILE_H

/* Atomic file replacement: readers see either the old or the complete new contents. */

/* What a power failure can leave behind after a successful replacement. */
enum ovnha_durability {
    OVNHA_SYNC_ALL,      /* The new file. */
    OVNHA_SYNC_AHEAD,    /* The new file, possibly still under its temporary name. */
    OVNHA_SYNC_CONTENTS, /* The old or the new file: the directory is not synced. */
    OVNHA_SYNC_NONE,     /* Anything.  For files that a reboot discards. */
};

struct ovnha_atomic_file {
    const char *path;

    /* The file to write first, on the same file system.  It is created with mode 0600, or
     * truncated if it exists.  NULL selects a unique name, "PATH.XXXXXX". */
    const char *temporary;

    enum ovnha_durability durability;

    /* Holds an flock() on the temporary file until it is renamed, so that other processes
     * can distinguish it from an abandoned one. */
    bool lock;
};

/* Writes the new contents to 'fd' and leaves it open.  On failure, returns false and sets
 * errno. */
typedef bool ovnha_atomic_file_writer(int fd, const void *aux);

/* Creates or replaces 'file->path'.  Returns 0 or an errno value.
 *
 * A failure removes the temporary file.  It leaves the old file in place, unless only the
 * final sync of the directory failed. */
int ovnha_atomic_file_replace(const struct ovnha_atomic_file *file,
                              ovnha_atomic_file_writer *writer, const void *aux);

/* Makes the creation, renaming and removal of files in the directory 'path' durable.
 * Returns 0, or an errno value that is also left in errno. */
int ovnha_sync_directory(const char *path);

#endif
