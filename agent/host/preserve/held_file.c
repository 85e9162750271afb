/* SPDX-License-Identifier: Apache-2.0 */
/* Puts back a database file that was deleted or moved away under its server. */
#include "held_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdalign.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/database/file_origin.h"
#include "agent/state/bounded_io.h"
#include "libovnha/base/close.h"
#include "libovnha/base/file_access.h"
#include "libovnha/base/proc.h"
#include "libovnha/copies/kept_copy.h"
#include "duplicate.h"
#include "quarantine.h"

#define FD_PATH_SIZE 48
#define EVENTS_SIZE  4096

/* The limit for a copy that makes no progress. */
#define STALL_MS 10000

/*
 * Holding.
 */

/* A compaction renames a new file to the database's path.  If that file is deleted and
 * the server ends before the next update, the held file lacks the last writes. */
static void read_events(const struct ovnha_context *context, size_t i,
                        struct ovnha_held_file *held)
{
    const char *name = strrchr(context->paths.file[i], '/') + 1;
    alignas(struct inotify_event) char events[EVENTS_SIZE];
    ssize_t n;

    while (held->has_watch && (n = read(held->watch, events, sizeof events)) > 0) {
        for (size_t at = 0; at < (size_t)n;) {
            const struct inotify_event *event = (const void *)&events[at];
            const bool is_database = event->len > 0 && strcmp(event->name, name) == 0;

            held->is_outdated |= is_database || (event->mask & IN_Q_OVERFLOW);
            at += sizeof *event + event->len;
        }
    }
}

/* Returns whether a compaction would be noticed.  None succeeds without a directory. */
static bool watch_directory(const struct ovnha_context *context,
                            const struct ovnha_held_file *held)
{
    if (!held->has_watch) {
        return false;
    }
    return inotify_add_watch(held->watch, context->database_dir, IN_MOVED_TO) >= 0 ||
           errno == ENOENT;
}

static void release(struct ovnha_held_file *held)
{
    if (held->server) {
        close(held->fd);
        held->server = 0;
    }
}

static void update(const struct ovnha_context *context, size_t i,
                   struct ovnha_open_file *file, struct ovnha_held_file *held)
{
    const bool is_watched = watch_directory(context, held);
    char path[FD_PATH_SIZE];

    read_events(context, i, held);
    ovnha_open_file_check(context, i, file);
    if (file->pid <= 0 || file->fd < 0) {
        return;
    }
    if (held->server && held->server != file->pid) {
        return;
    }
    snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)file->pid, file->fd);
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

    if (fd < 0) {
        return;
    }
    release(held);
    held->server = file->pid;
    held->fd = fd;
    held->is_outdated = !is_watched;
    snprintf(held->path, sizeof held->path, "/proc/%d/fd/%d", (int)getpid(), fd);
}

/* The watch is created with the first server, and must be older than the check. */
void ovnha_held_file_update(const struct ovnha_context *context, size_t i,
                            struct ovnha_open_file *file, struct ovnha_held_file *held)
{
    update(context, i, file, held);
    if (held->server && !held->has_watch) {
        held->watch = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        held->has_watch = held->watch >= 0;
        update(context, i, file, held);
    }
}

void ovnha_held_file_destroy(struct ovnha_held_file *held)
{
    release(held);
    if (held->has_watch) {
        close(held->watch);
        held->has_watch = false;
    }
}

/*
 * Putting back.
 */

/* 0 if it is unknown. */
static uint64_t mount_of(int fd)
{
    char name[FD_PATH_SIZE], text[OVNHA_PROC_TEXT_SIZE];

    snprintf(name, sizeof name, "fdinfo/%d", fd);
    ovnha_proc_read(getpid(), name, text);
    return ovnha_proc_field(text, "mnt_id:", 10);
}

/* The mount on which a file would be created at `path`, whose directory may be missing.
 */
static uint64_t mount_for(const char *path)
{
    char ancestor[PATH_MAX];
    int fd;

    ovnha_text_copy(ancestor, sizeof ancestor, path);
    do {
        fd = open(dirname(ancestor), O_PATH | O_DIRECTORY | O_CLOEXEC);
    } while (fd < 0 && errno == ENOENT && strrchr(ancestor, '/') > ancestor);
    const uint64_t mount = fd >= 0 ? mount_of(fd) : 0;

    ovnha_close(fd);
    return mount;
}

static bool is_vacant(const char *path)
{
    struct stat status;

    return lstat(path, &status) != 0 && errno == ENOENT;
}

static bool belongs_at(const struct ovnha_held_file *held, const char *path)
{
    if (!is_vacant(path)) {
        return false;
    }
    const uint64_t mount = mount_of(held->fd);

    return mount != 0 && mount == mount_for(path);
}

static bool is_deleted(const struct ovnha_held_file *held)
{
    struct stat status;

    return fstat(held->fd, &status) == 0 && status.st_nlink == 0;
}

static bool has_other_file(const struct ovnha_held_file *held, const char *path)
{
    struct stat own, found;

    if (fstat(held->fd, &own) != 0 || stat(path, &found) != 0) {
        return false;
    }
    return S_ISREG(found.st_mode) && !ovnha_is_inode(path, &found, &own);
}

struct order {
    const struct ovnha_context *context;
    size_t db;
    const char *source;
};

/* Without a name, the copy cannot outlive a crash.  On a file system that lacks such
 * files, the next attempt removes what a crash has left. */
static int create_copy(const char *path, const char *fallback)
{
    char directory[PATH_MAX];

    ovnha_text_copy(directory, sizeof directory, path);
    const int fd = open(dirname(directory), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);

    if (fd >= 0 || errno != EOPNOTSUPP) {
        return fd;
    }
    unlink(fallback);
    return open(fallback, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
}

/* Unlike a rename, a link fails if another file has appeared at the path meanwhile. */
static int link_copy(const struct order *order, int original, int copy)
{
    const char *path = order->context->paths.file[order->db];
    char name[FD_PATH_SIZE];

    (void)ovnha_file_access_inherit(copy, order->source);
    ovnha_file_origin_set(copy, original);
    if (fsync(copy) != 0) {
        return errno;
    }
    snprintf(name, sizeof name, "/proc/self/fd/%d", copy);
    return linkat(AT_FDCWD, name, AT_FDCWD, path, AT_SYMLINK_FOLLOW) == 0 ? 0 : errno;
}

static int copy_to_path(const struct order *order, int fd)
{
    const char *path = order->context->paths.file[order->db];
    char fallback[PATH_MAX];
    const struct ovnha_kept_source source = {
        .fd = fd, .size = lseek(fd, 0, SEEK_END), .may_fill_disk = true};

    if (source.size < 0 || ovnha_make_parents(path) != 0) {
        return errno;
    }
    snprintf(fallback, sizeof fallback, "%s.ovnha-held", path);
    const int copy = create_copy(path, fallback);

    if (copy < 0) {
        return errno;
    }
    int errnum = ovnha_kept_copy_into(&source, copy);

    errnum = errnum ? errnum : link_copy(order, fd, copy);
    close(copy);
    unlink(fallback);
    return errnum ? errnum : ovnha_sync_directory(order->context->database_dir);
}

/* During a stop, both the daemon and the agent hold the file, so they take turns. */
static int put_back(const void *aux)
{
    const struct order *order = aux;
    const int fd = open(order->source, O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        return errno;
    }
    (void)flock(fd, LOCK_EX);
    const int errnum = is_vacant(order->context->paths.file[order->db])
                           ? copy_to_path(order, fd)
                           : EEXIST;

    close(fd);
    return errnum;
}

static int quarantine(const void *aux)
{
    const struct order *order = aux;
    char kept[OVNHA_QUARANTINE_PATH_SIZE];

    return ovnha_quarantine_add(order->context, order->db, order->source,
                                OVNHA_QUARANTINE_REPLACED, false, kept, NULL) == OVNHA_OK
               ? 0
               : EIO;
}

/* Returns whether the file is back. */
static bool try_put_back(const struct order *order)
{
    const char *path = order->context->paths.file[order->db];
    const int errnum = ovnha_bounded_io(put_back, order, STALL_MS);

    if (errnum == 0) {
        ovnha_log(LOG_WARNING,
                  "%s was deleted or moved under its server, and has been put back",
                  path);
    } else if (errnum != EEXIST) {
        ovnha_log(LOG_ERR, "cannot put back %s, which was deleted or moved: %s", path,
                  strerror(errnum));
    }
    return errnum == 0;
}

static int complete(const void *aux)
{
    const struct order *order = aux;

    return ovnha_duplicate_complete(order->context, order->db, order->source);
}

static void try_complete(const struct order *order)
{
    const char *path = order->context->paths.file[order->db];
    const int errnum = ovnha_bounded_io(complete, order, STALL_MS);

    if (errnum == 0) {
        ovnha_log(LOG_WARNING,
                  "%s was replaced by a copy under its server, and now has all writes",
                  path);
    } else if (errnum != EEXIST) {
        ovnha_log(LOG_ERR, "cannot add the server's last writes to %s: %s", path,
                  strerror(errnum));
    }
}

static void try_quarantine(const struct order *order)
{
    const bool is_kept = ovnha_bounded_io(quarantine, order, STALL_MS) == 0;

    ovnha_log(is_kept ? LOG_WARNING : LOG_ERR,
              "%s: the deleted file that the server had open %s in %s",
              order->context->params.settings.db[order->db].database->name,
              is_kept ? "is kept" : "cannot be kept", order->context->paths.quarantine);
}

void ovnha_held_file_put_back(const struct ovnha_context *context, size_t i,
                              bool is_last_chance, struct ovnha_held_file *held)
{
    const struct order order = {context, i, held->path};

    if (!held->server) {
        return;
    }
    read_events(context, i, held);
    const char *path = context->paths.file[i];
    const bool is_back =
        !held->is_outdated && belongs_at(held, path) && try_put_back(&order);
    const bool has_successor = held->is_outdated && !is_vacant(path);
    const bool would_be_lost = !is_back && !has_successor && is_deleted(held);

    if (would_be_lost && is_last_chance) {
        try_quarantine(&order);
    }
    /* Last, because the disk of that file may stall. */
    if (!is_back && !held->is_outdated && has_other_file(held, path)) {
        try_complete(&order);
    }
    release(held);
}

enum ovnha_result ovnha_held_file_outlive(const struct ovnha_context *context, size_t i,
                                          ovnha_server_end *end, struct ovnha_err *err)
{
    struct ovnha_open_file file = {0};
    struct ovnha_held_file held = {0};

    ovnha_held_file_update(context, i, &file, &held);
    const enum ovnha_result result = end(context, i, err);

    if (result == OVNHA_OK) {
        ovnha_held_file_put_back(context, i, false, &held);
    }
    ovnha_held_file_destroy(&held);
    return result;
}
