/* SPDX-License-Identifier: Apache-2.0 */
/* Copies a database file into a store of kept files. */
#include "kept_copy.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <sys/stat.h>
#include <unistd.h>

#include "libovnha/base/disk_spare.h"
#include "libovnha/base/owned_file.h"

#define BLOCK_SIZE 4096
#define CHUNK_SIZE 65536

/* An unknown amount of free space counts as enough. */
static bool has_space(int fd, uint64_t size)
{
    struct statvfs disk;

    return fstatvfs(fd, &disk) != 0 || ovnha_disk_spare(&disk, 3 * size) >= 0;
}

/* Copies the bytes from 'at' up to 'end', and moves them back by 'shift'. */
static bool copy_range(const struct ovnha_kept_source *source, off_t at, off_t end,
                       int target, off_t shift)
{
    char buffer[CHUNK_SIZE];

    while (at < end) {
        const size_t wanted = end - at < CHUNK_SIZE ? (size_t)(end - at) : CHUNK_SIZE;
        ssize_t n = pread(source->fd, buffer, wanted, at);

        if (n < 0 && errno == EIO && source->skip_unreadable) {
            at += BLOCK_SIZE - at % BLOCK_SIZE;
            continue;
        }
        if (n == 0) {
            errno = EIO; /* the file has shrunk */
        }
        if (n <= 0 || (n = pwrite(target, buffer, (size_t)n, at - shift)) < 0) {
            return false;
        }
        at += n;
    }
    return true;
}

static bool write_copy(int target, const void *aux)
{
    const struct ovnha_kept_source *source = aux;
    const off_t gap = source->gap_end - source->gap_begin;

    if (!source->may_fill_disk && !has_space(target, (uint64_t)(source->size - gap))) {
        errno = ENOSPC;
        return false;
    }
    return copy_range(source, 0, source->gap_begin, target, 0) &&
           copy_range(source, source->gap_end, source->size, target, gap);
}

int ovnha_kept_copy(const struct ovnha_kept_source *source,
                    const struct ovnha_atomic_file *target)
{
    return ovnha_atomic_file_replace(target, write_copy, source);
}

int ovnha_kept_copy_into(const struct ovnha_kept_source *source, int target)
{
    return write_copy(target, source) ? 0 : errno;
}

int ovnha_kept_copy_path(const char *path, bool skip_unreadable,
                         const struct ovnha_atomic_file *target)
{
    struct ovnha_kept_source source = {.fd = ovnha_owned_file_open(path, O_RDONLY),
                                       .skip_unreadable = skip_unreadable};
    struct stat status;

    if (source.fd < 0) {
        return errno;
    }
    int errnum = fstat(source.fd, &status) == 0 ? 0 : errno;

    if (errnum == 0) {
        source.size = status.st_size;
        errnum = ovnha_kept_copy(&source, target);
    }
    close(source.fd);
    return errnum;
}
