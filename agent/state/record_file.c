/* SPDX-License-Identifier: Apache-2.0 */
/* The record on disk. */
#include "record_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/atomic_file.h"

#define RECORD_TEXT_MAX 65536

/* -1 with errno, and "". */
static ssize_t read_text(const char *path, char *text, size_t size)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t n = fd < 0 ? -1 : read(fd, text, size - 1);
    const int errnum = errno;

    if (fd >= 0) {
        close(fd);
    }
    text[n > 0 ? n : 0] = '\0';
    errno = errnum;
    return n;
}

enum ovnha_result ovnha_record_file_read(const char *path,
                                         struct ovnha_repl_state *record,
                                         struct ovnha_err *err)
{
    char text[RECORD_TEXT_MAX];

    memset(record, 0, sizeof *record);
    if (read_text(path, text, sizeof text) < 0) {
        return errno == ENOENT ? OVNHA_OK
                               : ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    const enum ovnha_result result = ovnha_repl_parse(text, record, err);

    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s", path);
    }
    return result;
}

enum ovnha_result ovnha_text_file_read(const char *path, char *text, size_t size,
                                       struct ovnha_err *err)
{
    return read_text(path, text, size) >= 0 || errno == ENOENT
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot read %s", path);
}

int ovnha_durable_directory(const char *path)
{
    char directory[PATH_MAX];

    ovnha_text_copy(directory, sizeof directory, path);
    for (char *p = strchr(directory + 1, '/'); p; p = strchr(p + 1, '/')) {
        *p = '\0';
        if (mkdir(directory, 0755) != 0 && errno != EEXIST) {
            return -1;
        }
        *p = '/';
    }
    *strrchr(directory, '/') = '\0';
    return open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static bool write_text(int fd, const void *text)
{
    return dprintf(fd, "%s", (const char *)text) >= 0;
}

/* errno, or 0. */
static int write_durably(const char *path, const char *text)
{
    char fresh[PATH_MAX];
    const struct ovnha_atomic_file file = {
        .path = path, .temporary = fresh, .durability = OVNHA_SYNC_ALL};
    const int directory = ovnha_durable_directory(path);

    if (directory < 0) {
        return errno;
    }
    close(directory);
    snprintf(fresh, sizeof fresh, "%s.new", path);
    return ovnha_atomic_file_replace(&file, write_text, text);
}

enum ovnha_result ovnha_durable_write(const char *path, const char *text,
                                      struct ovnha_err *err)
{
    const int errnum = write_durably(path, text);

    return errnum == 0 ? OVNHA_OK : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}

#define ROOM 16384

/* The record has to be written on a full disk, too: of two nodes, the other one cannot be
 * promoted unless this one keeps its attempt.  So there is a file that takes room, and
 * gives it. */
enum ovnha_result ovnha_record_file_write(const char *path,
                                          const struct ovnha_repl_state *record,
                                          struct ovnha_err *err)
{
    char *text = ovnha_repl_format(record), room[PATH_MAX];
    int errnum = text ? write_durably(path, text) : ENOMEM;

    snprintf(room, sizeof room, "%s.room", path);
    if ((errnum == ENOSPC || errnum == EDQUOT) && unlink(room) == 0) {
        errnum = write_durably(path, text);
    }
    free(text);
    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot write %s", path);
    }
    const int fd = open(room, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    if (fd >= 0) {
        if (posix_fallocate(fd, 0, ROOM) != 0) {
            unlink(room);
        }
        close(fd);
    }
    return OVNHA_OK;
}
