/* SPDX-License-Identifier: Apache-2.0 */
/* The record on disk. */
#include "record_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "writer.h"
#include "libovnha/base/close.h"

#define RECORD_TEXT_MAX 65536

/* -1 with errno, and "". */
static ssize_t read_text(const char *path, char *text, size_t size)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t n = fd < 0 ? -1 : read(fd, text, size - 1);

    ovnha_close(fd);
    text[n > 0 ? n : 0] = '\0';
    return n;
}

static enum ovnha_result read_one(const char *path, struct ovnha_repl_state *record,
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

/* Only such a record counts in the temporary file.  Any other contents are left over from
 * a write that did not return.  So may these be, but that write could as well have been
 * completed. */
static bool succeeds(const struct ovnha_repl_state *record,
                     const struct ovnha_repl_state *stored)
{
    return ovnha_repl_exists(stored) && ovnha_repl_supersedes(record, stored, true);
}

/* Replaces `*stored` if the temporary file has its successor. */
static bool take_unrenamed(const char *path, char temporary[OVNHA_PATH_SIZE],
                           struct ovnha_repl_state *stored)
{
    struct ovnha_repl_state record;

    if (snprintf(temporary, OVNHA_PATH_SIZE, "%s" OVNHA_STATE_TEMPORARY, path) >=
            OVNHA_PATH_SIZE ||
        read_one(temporary, &record, NULL) != OVNHA_OK || !succeeds(&record, stored)) {
        return false;
    }
    *stored = record;
    return true;
}

enum ovnha_result ovnha_record_file_read(const char *path,
                                         struct ovnha_repl_state *record,
                                         struct ovnha_err *err)
{
    char temporary[OVNHA_PATH_SIZE];
    const enum ovnha_result result = read_one(path, record, err);

    if (result == OVNHA_OK) {
        (void)take_unrenamed(path, temporary, record);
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

/* Its writer may have been killed before it synced the file. */
static int complete_rename(const char *temporary, const char *path)
{
    const int fd = open(temporary, O_RDONLY | O_CLOEXEC);
    const int errnum =
        fd >= 0 && fsync(fd) == 0 && rename(temporary, path) == 0 ? 0 : errno;

    ovnha_close(fd);
    return errnum;
}

/* The temporary file is reused, so it must not have the only copy of a record.  The first
 * record and a rollback would not count there, and take a second flush. */
static int replace(const char *path, const char *text,
                   const struct ovnha_repl_state *record)
{
    char temporary[OVNHA_PATH_SIZE];
    struct ovnha_repl_state stored;
    const bool is_readable = read_one(path, &stored, NULL) == OVNHA_OK;
    const int errnum = is_readable && take_unrenamed(path, temporary, &stored)
                           ? complete_rename(temporary, path)
                           : 0;

    return errnum ? errnum
                  : ovnha_state_replace(OVNHA_STATE_RECORD, path, text,
                                        is_readable && succeeds(record, &stored)
                                            ? OVNHA_SYNC_AHEAD
                                            : OVNHA_SYNC_ALL);
}

/* XFS needs a few hundred KiB of free space to create a file. */
#define ROOM ((off_t)1024 * 1024)

/* As much of it as is free. */
static void reserve_room(const char *room)
{
    const int fd = ovnha_state_open(OVNHA_STATE_RECORD_ROOM, room, O_WRONLY | O_CREAT);

    if (fd >= 0) {
        const off_t held = lseek(fd, 0, SEEK_END);
        off_t size = ROOM;

        while (size > 0 && size > held && posix_fallocate(fd, 0, size) != 0) {
            size /= 2;
        }
        close(fd);
    }
}

/* The record has to be written on a full disk, too: of two nodes, the other one cannot be
 * promoted unless this one keeps its attempt.  So there is a file that takes room, and
 * gives it. */
static int store(const char *path, const char *text,
                 const struct ovnha_repl_state *record)
{
    char room[OVNHA_PATH_SIZE];
    int errnum = replace(path, text, record);

    ovnha_state_sibling(path, OVNHA_STATE_RECORD_ROOM, room);
    if ((errnum == ENOSPC || errnum == EDQUOT) && unlink(room) == 0) {
        errnum = replace(path, text, record);
    }
    if (errnum == 0) {
        reserve_room(room);
    }
    return errnum;
}

enum ovnha_result ovnha_record_file_write(const char *path,
                                          const struct ovnha_repl_state *record,
                                          struct ovnha_err *err)
{
    char *text = ovnha_repl_format(record);

    if (!text) {
        return ovnha_state_result(ENOMEM, path, err);
    }
    const int errnum = store(path, text, record);

    free(text);
    return ovnha_state_result(errnum, path, err);
}
