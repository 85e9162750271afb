/* SPDX-License-Identifier: Apache-2.0 */
/* The record on disk. */
#include "record_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "writer.h"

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

#define ROOM 16384

/* The record has to be written on a full disk, too: of two nodes, the other one cannot be
 * promoted unless this one keeps its attempt.  So there is a file that takes room, and
 * gives it. */
enum ovnha_result ovnha_record_file_write(const char *path,
                                          const struct ovnha_repl_state *record,
                                          struct ovnha_err *err)
{
    char *text = ovnha_repl_format(record), room[OVNHA_PATH_SIZE];

    if (!text) {
        return ovnha_fail_errno(err, ENOMEM, "cannot write %s", path);
    }
    enum ovnha_result result = ovnha_state_write(OVNHA_STATE_RECORD, path, text, err);
    const bool is_full = result != OVNHA_OK && (errno == ENOSPC || errno == EDQUOT);

    ovnha_state_sibling(path, OVNHA_STATE_RECORD_ROOM, room);
    if (is_full && unlink(room) == 0) {
        result = ovnha_state_write(OVNHA_STATE_RECORD, path, text, err);
    }
    free(text);
    if (result != OVNHA_OK) {
        return result;
    }
    const int fd =
        ovnha_state_open(OVNHA_STATE_RECORD_ROOM, room, O_WRONLY | O_CREAT | O_EXCL);

    if (fd >= 0) {
        if (posix_fallocate(fd, 0, ROOM) != 0) {
            unlink(room);
        }
        close(fd);
    }
    return OVNHA_OK;
}
