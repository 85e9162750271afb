/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether a file is the one that a server writes to. */
#include "open_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/daemon.h>
#include <ovnha/saved_copy.h>

#include "agent/state/record_file.h"
#include "database_file.h"
#include "libovnha/base/close.h"
#include "libovnha/base/proc.h"
#include "libovnha/ovsdb/file_lock.h"
#include "start_record.h"

#define PROC_PATH_SIZE 48

/* The server may write or compact during a check. */
#define CHECKS_MAX 3

static bool has_schema(const char *path, const struct stat *found, const void *name)
{
    json_auto_t *schema = NULL;

    if (S_ISREG(found->st_mode)) {
        (void)!ovnha_saved_copy_schema(path, &schema, NULL);
    }
    const char *own = json_string_value(json_object_get(schema, "name"));
    return own && strcmp(own, name) == 0;
}

enum ovnha_tristate ovnha_server_has_open(const char *pidfile, const struct stat *file)
{
    const pid_t pid = ovnha_pidfile_holder(pidfile);
    const int fd =
        pid > 0 ? ovnha_proc_find_fd(pid, 0, ovnha_is_inode, file) : OVNHA_FD_UNAVAILABLE;

    return fd >= 0 ? OVNHA_YES : fd == OVNHA_FD_NOT_FOUND ? OVNHA_NO : OVNHA_UNKNOWN;
}

/* A server only appends, so its offset is between an earlier and a later size. */
static bool is_at_end(pid_t pid, int fd, const char *file, off_t earlier_size,
                      bool *is_short)
{
    char path[PROC_PATH_SIZE], text[64];

    snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", (int)pid, fd);
    if (ovnha_text_file_read(path, text, sizeof text, NULL) != OVNHA_OK ||
        strncmp(text, "pos:", 4) != 0) {
        return false;
    }
    const uint64_t offset = strtoull(text + 4, NULL, 10);

    *is_short = offset > ovnha_database_file_size(file);
    return (uint64_t)earlier_size <= offset && !*is_short;
}

/* A server locks a file beside its database before it opens the database.  If that lock
 * is not found, the path leads to another directory. */
static enum ovnha_file_relation compare(const struct ovnha_context *context, size_t i,
                                        pid_t pid, struct ovnha_open_file *file)
{
    const char *path = context->paths.file[i];
    const int hint = file->fd;
    struct stat found;
    const int errnum = stat(path, &found) == 0 ? 0 : errno;

    file->detached[0] = '\0';
    file->is_short = false;
    file->fd = errnum ? OVNHA_FD_NOT_FOUND
                      : ovnha_proc_find_fd(pid, hint, ovnha_is_inode, &found);
    if (file->fd >= 0) {
        return is_at_end(pid, file->fd, path, found.st_size, &file->is_short)
                   ? OVNHA_FILE_OWN
                   : OVNHA_FILE_CHANGED;
    }
    file->fd = ovnha_proc_find_fd(pid, hint, has_schema,
                                  context->params.settings.db[i].database->schema);
    if (file->fd >= 0) {
        snprintf(file->detached, sizeof file->detached, "/proc/%d/fd/%d", (int)pid,
                 file->fd);
    }
    if (errnum != 0 && errnum != ENOENT) {
        return OVNHA_FILE_UNINSPECTED;
    }
    if (file->fd != OVNHA_FD_NOT_FOUND && !ovnha_daemon_has_database(path)) {
        return OVNHA_FILE_MOVED;
    }
    return errnum          ? OVNHA_FILE_MISSING
           : file->fd >= 0 ? OVNHA_FILE_OTHER
                           : OVNHA_FILE_UNINSPECTED;
}

void ovnha_open_file_check(const struct ovnha_context *context, size_t i,
                           struct ovnha_open_file *file)
{
    const pid_t pid = ovnha_pidfile_holder(context->paths.pidfile[i]);

    file->relation = OVNHA_FILE_NO_SERVER;
    file->pid = pid;
    for (int n = 0; pid > 0 && file->relation != OVNHA_FILE_OWN && n < CHECKS_MAX; n++) {
        file->relation = compare(context, i, pid, file);
    }
    /* A process that exits has neither descriptors nor locks. */
    if (file->relation != OVNHA_FILE_OWN &&
        (pid <= 0 || ovnha_pidfile_holder(context->paths.pidfile[i]) != pid)) {
        *file = (struct ovnha_open_file){.relation = OVNHA_FILE_NO_SERVER};
    } else if (ovnha_start_record_state_has_moved(context, i, pid)) {
        file->relation = OVNHA_FILE_MOVED;
    }
}

const char *ovnha_open_file_path(const struct ovnha_context *context, size_t i,
                                 const struct ovnha_open_file *file)
{
    return file->detached[0] ? file->detached : context->paths.file[i];
}

const char *ovnha_file_relation_problem(enum ovnha_file_relation relation)
{
    switch (relation) {
    case OVNHA_FILE_NO_SERVER:
    case OVNHA_FILE_UNINSPECTED:
    case OVNHA_FILE_OWN:
        break;
    case OVNHA_FILE_CHANGED:
        return "has not loaded its file, which another program has changed";
    case OVNHA_FILE_OTHER:
        return "has not loaded its file, which was replaced";
    case OVNHA_FILE_MISSING:
        return "writes to a file that was deleted";
    case OVNHA_FILE_MOVED:
        return "was started before a mount or a directory changed";
    }
    return "";
}

int ovnha_file_hold(const char *path, int *fd, struct stat *status)
{
    const int fresh = open(path, O_RDONLY | O_CLOEXEC);
    const int errnum = fresh >= 0 && fstat(fresh, status) == 0 ? 0 : errno;
    struct stat held;
    const bool is_replaced = errnum ? errnum == ENOENT
                                    : *fd < 0 || fstat(*fd, &held) != 0 ||
                                          held.st_dev != status->st_dev ||
                                          held.st_ino != status->st_ino;
    const int unused = is_replaced ? *fd : fresh;

    if (is_replaced) {
        *fd = fresh;
    }
    ovnha_close(unused);
    return errnum;
}
