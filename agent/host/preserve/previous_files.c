/* SPDX-License-Identifier: Apache-2.0 */
/* Scans the database files for resyncs and keeps the contents from before each. */
#include "previous_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/close.h"
#include "libovnha/copies/kept_files.h"
#include "libovnha/copies/resync.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/owned_file.h"
#include "kept_store.h"
#include "undo_store.h"
#include "quarantine.h"
#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/state/writer.h"

/* A monitor leaves more unscanned data than this to an update. */
#define MONITOR_SCAN_MAX ((off_t)256 * 1024)

#define ROOM_LOCK_MS  1000
#define ROOM_RETRY_MS 5

/* The pause before a failed copy of a marked file is retried, and when that ends. */
#define RETRY_MIN_S 60
#define RETRY_MAX_S 3600
#define RETRY_FOR_S 86400

#define PIN_PATH_SIZE (PATH_MAX + NAME_MAX + 2)
#define MARK_PREFIX   "%s/ovnha-resumed.%s."

static const struct ovnha_database *database_of(const struct ovnha_context *context,
                                                size_t i)
{
    return context->params.settings.db[i].database;
}

/*
 * The scan position: the last record that was examined.  It is only a cache.
 */

static int open_position(const struct ovnha_context *context, size_t i, int flags)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_PREVIOUS_POSITION, i, path);
    return ovnha_state_open(OVNHA_STATE_PREVIOUS_POSITION, path, flags);
}

/* The start of the file, unless 'log' has the saved record at the same offset. */
static struct ovnha_db_record load_position(const struct ovnha_context *context, size_t i,
                                            struct ovnha_db_log *log)
{
    const int fd = open_position(context, i, O_RDONLY);
    struct ovnha_db_record saved, found;
    const bool valid =
        fd >= 0 && read(fd, &saved, sizeof saved) == (ssize_t)sizeof saved &&
        saved.offset > 0 &&
        ovnha_db_log_read_header(log, saved.offset, &found) == OVNHA_DB_LOG_OK &&
        strncmp(found.sha1, saved.sha1, sizeof saved.sha1) == 0;

    ovnha_close(fd);
    return valid ? found : (struct ovnha_db_record){0};
}

static void save_position(const struct ovnha_context *context, size_t i,
                          const struct ovnha_db_record *last)
{
    const int fd = open_position(context, i, O_WRONLY | O_CREAT);

    if (fd >= 0) {
        (void)!write(fd, last, sizeof *last);
        close(fd);
    }
}

/*
 * Scanning one file.
 */

static bool open_log(const char *path, struct ovnha_db_log *log)
{
    struct stat status;

    memset(log, 0, sizeof *log);
    log->fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (log->fd < 0) {
        return false;
    }
    log->size = fstat(log->fd, &status) == 0 ? status.st_size : 0;
    return true;
}

/* A new database holds only the root row, which is not worth keeping. */
static bool next_resync(const struct ovnha_database *database, struct ovnha_db_log *log,
                        struct ovnha_db_record *last, struct ovnha_resync *resync)
{
    while (ovnha_resync_next(log, database->root_table, last, resync)) {
        if (resync->rows > 1) {
            return true;
        }
    }
    return false;
}

/* Whether the contents before `resync` are stored.  A size of 0 matches any. */
static bool is_stored(const struct ovnha_context *context, size_t i,
                      const struct ovnha_resync *resync, uint64_t size)
{
    char directory[OVNHA_PATH_SIZE];
    struct ovnha_kept_list list = {0};
    bool found = false;

    ovnha_context_path(context, OVNHA_STATE_PREVIOUS, directory);
    (void)ovnha_kept_list_store(OVNHA_KEPT_PREVIOUS, directory, database_of(context, i),
                                &list, NULL);
    for (size_t k = 0; k < list.n && !found; k++) {
        found = list.file[k].time == resync->time && list.file[k].rows == resync->rows &&
                (size == 0 || list.file[k].size == size);
    }
    free(list.file);
    return found;
}

static bool store(const struct ovnha_context *context,
                  const struct ovnha_kept_source *source, struct ovnha_kept_file *file)
{
    struct ovnha_db_log_report report;
    struct ovnha_err err;

    if (ovnha_kept_store_add(context, source, file, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: the contents before a resync were not kept: %s",
                  file->database->name, err.text);
        return false;
    }
    ovnha_log(LOG_INFO, "%s: kept the contents before a resync (%" PRIu64 " rows) as %s",
              file->database->name, file->rows, file->path);
    if (ovnha_db_log_check(file->path, &report, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
    return true;
}

/* Recovers a lost position, as after a reboot, from the files that were kept.  Otherwise
 * older resyncs would be added again as the newest. */
static struct ovnha_db_record skip_kept(const struct ovnha_context *context, size_t i,
                                        struct ovnha_db_log *log)
{
    const struct ovnha_database *database = database_of(context, i);
    struct ovnha_db_record last = {0}, kept = {0};
    struct ovnha_resync resync;

    while (next_resync(database, log, &last, &resync)) {
        if (is_stored(context, i, &resync, 0)) {
            kept = last;
        }
    }
    return kept;
}

static bool keep(const struct ovnha_context *context, size_t i, struct ovnha_db_log *log,
                 const struct ovnha_resync *resync, bool is_reset)
{
    struct ovnha_kept_file file = {.store = OVNHA_KEPT_PREVIOUS,
                                   .database = database_of(context, i),
                                   .rows = resync->rows,
                                   .time = resync->time};
    struct ovnha_kept_source source = {.fd = log->fd, .size = resync->offset};

    if (is_reset) {
        ovnha_resync_find_obsolete(log, database_of(context, i)->root_table, resync,
                                   &source.gap_begin, &source.gap_end);
    }
    file.size = (uint64_t)(source.size - (source.gap_end - source.gap_begin));
    if (is_stored(context, i, resync, file.size)) {
        return true;
    }
    ovnha_resync_generation(log, resync, context->invocation->resource, file.generation);
    return store(context, &source, &file);
}

static void scan(const struct ovnha_context *context, size_t i, const char *path)
{
    struct ovnha_db_log log;
    struct ovnha_resync resync;

    if (!open_log(path, &log)) {
        return;
    }
    struct ovnha_db_record last = load_position(context, i, &log);
    const off_t start = last.end;

    if (start == 0) {
        last = skip_kept(context, i, &log);
    }
    while (next_resync(database_of(context, i), &log, &last, &resync)) {
        (void)keep(context, i, &log, &resync, true);
        save_position(context, i, &last);
    }
    if (last.end != start) {
        save_position(context, i, &last);
    }
    close(log.fd);
}

static bool needs_scan(const struct ovnha_context *context, size_t i)
{
    struct ovnha_db_log log;
    struct ovnha_resync resync;

    if (!open_log(context->paths.file[i], &log)) {
        return false;
    }
    struct ovnha_db_record last = load_position(context, i, &log);
    const bool needed = log.size - last.end > MONITOR_SCAN_MAX ||
                        next_resync(database_of(context, i), &log, &last, &resync);

    close(log.fd);
    return needed;
}

/*
 * Pins.
 */

struct pins {
    char directory[PATH_MAX]; /* of the file itself, if its path is a symbolic link */
    char prefix[48];
};

static void locate_pins(const struct ovnha_context *context, size_t i, struct pins *pins)
{
    if (!realpath(context->paths.file[i], pins->directory)) {
        ovnha_text_copy(pins->directory, sizeof pins->directory, context->paths.file[i]);
    }
    char *slash = strrchr(pins->directory, '/');

    if (slash) {
        *slash = '\0';
    }
    snprintf(pins->prefix, sizeof pins->prefix, OVNHA_KEPT_PIN_PREFIX,
             database_of(context, i)->name);
}

/* The name of the pin for the inode of 'file'. */
static bool name_pin(const struct ovnha_context *context, size_t i, const char *file,
                     char path[PIN_PATH_SIZE])
{
    struct stat status;
    struct pins pins;

    if (stat(file, &status) != 0) {
        return false;
    }
    locate_pins(context, i, &pins);
    snprintf(path, PIN_PATH_SIZE, "%s/%s%ju", pins.directory, pins.prefix,
             (uintmax_t)status.st_ino);
    return true;
}

void ovnha_previous_files_pin(const struct ovnha_context *context, size_t i)
{
    const char *file = context->paths.file[i];
    char path[PIN_PATH_SIZE];

    if (!ovnha_kept_disk_is_low(context, file) && name_pin(context, i, file, path)) {
        (void)!ovnha_owned_file_link(file, path);
    }
}

void ovnha_previous_files_unpin(const struct ovnha_context *context, size_t i,
                                const char *file)
{
    char path[PIN_PATH_SIZE];

    if (name_pin(context, i, file, path)) {
        unlink(path);
    }
}

/* Finds the oldest pin to release: one whose file has been replaced, or any pin if the
 * disk is nearly full, so that a compaction frees its space at once. */
static bool find_released_pin(const struct ovnha_context *context, size_t i,
                              char path[PIN_PATH_SIZE])
{
    struct stat live, pinned;
    struct pins pins;
    double oldest = 0;

    locate_pins(context, i, &pins);
    const bool low = ovnha_kept_disk_is_low(context, pins.directory);
    DIR *dir = opendir(pins.directory);

    path[0] = '\0';
    if (!dir) {
        return false;
    }
    for (const struct dirent *entry = readdir(dir); entry; entry = readdir(dir)) {
        if (strncmp(entry->d_name, pins.prefix, strlen(pins.prefix)) != 0 ||
            fstatat(dirfd(dir), entry->d_name, &pinned, 0) != 0 ||
            (!low && stat(context->paths.file[i], &live) == 0 &&
             live.st_ino == pinned.st_ino)) {
            continue;
        }
        const double modified =
            (double)pinned.st_mtim.tv_sec + (double)pinned.st_mtim.tv_nsec / 1e9;

        if (!path[0] || modified < oldest) {
            oldest = modified;
            snprintf(path, PIN_PATH_SIZE, "%s/%s", pins.directory, entry->d_name);
        }
    }
    closedir(dir);
    return path[0] != '\0';
}

/* The names sort by time.  Call globfree(). */
static void find_marks(const struct ovnha_context *context, size_t i, glob_t *marks)
{
    char prefix[PIN_PATH_SIZE];
    struct pins pins;

    locate_pins(context, i, &pins);
    snprintf(prefix, sizeof prefix, MARK_PREFIX, pins.directory,
             database_of(context, i)->name);
    (void)ovnha_glob_prefix(prefix, "*", 0, marks);
}

static nlink_t count_marks(const struct ovnha_context *context, size_t i, ino_t inode)
{
    struct stat file;
    nlink_t n = 0;
    glob_t marks;

    find_marks(context, i, &marks);
    for (size_t k = 0; k < marks.gl_pathc; k++) {
        n += stat(marks.gl_pathv[k], &file) == 0 && file.st_ino == inode;
    }
    globfree(&marks);
    return n;
}

/* A mark preserves only the beginning of the file. */
static bool is_last_copy(const struct ovnha_context *context, size_t i, const char *pin,
                         const struct ovnha_file_note *note)
{
    struct ovnha_database_file file;
    struct stat status;

    return stat(pin, &status) == 0 &&
           status.st_nlink == 1 + count_marks(context, i, status.st_ino) &&
           ovnha_database_file_read_named(pin, note->last, &file, NULL) == OVNHA_OK &&
           ovnha_continuity(note, &file.look) == OVNHA_FILE_CONTINUES;
}

void ovnha_previous_files_rescue(const struct ovnha_context *context, size_t i,
                                 const struct ovnha_file_note *note)
{
    char pin[PIN_PATH_SIZE], kept[OVNHA_QUARANTINE_PATH_SIZE];
    struct ovnha_err err;

    if (!find_released_pin(context, i, pin) || !is_last_copy(context, i, pin, note)) {
        return;
    }
    if (ovnha_quarantine_add(context, i, pin, OVNHA_QUARANTINE_REPLACED, true, kept,
                             &err) == OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: the file that was replaced or deleted is kept as %s",
                  database_of(context, i)->name, kept);
    } else {
        ovnha_log(LOG_ERR, "cannot keep %s: %s", pin, err.text);
    }
}

/*
 * Resumes.
 */

bool ovnha_previous_files_mark(const struct ovnha_context *context, size_t i,
                               uint64_t rows)
{
    const char *file = context->paths.file[i];
    char path[PIN_PATH_SIZE];
    struct stat before, linked;
    struct pins pins;

    if (ovnha_kept_disk_is_low(context, file)) {
        return true;
    }
    if (stat(file, &before) != 0) {
        return false;
    }
    locate_pins(context, i, &pins);
    snprintf(path, sizeof path, MARK_PREFIX "%012lld.%lld.%llu", pins.directory,
             database_of(context, i)->name, (long long)time(NULL),
             (long long)before.st_size, (unsigned long long)rows);
    return (ovnha_owned_file_link(file, path) == 0 || errno == EEXIST) &&
           stat(path, &linked) == 0 && linked.st_ino == before.st_ino;
}

struct mark {
    struct ovnha_resync resume;
    time_t retry_at; /* 0: no copy has failed */
    int length;      /* of the path without that time */
};

static struct mark parse_mark(const char *path)
{
    const char *name = strrchr(path, '/');
    const char *numbers = name ? strpbrk(name, "0123456789") : NULL;
    struct mark mark = {.length = (int)strlen(path)};
    char *at;

    if (numbers) {
        mark.resume.time = (time_t)strtoll(numbers, &at, 10);
        mark.resume.offset = *at == '.' ? (off_t)strtoll(at + 1, &at, 10) : 0;
        mark.resume.rows = *at == '.' ? strtoull(at + 1, &at, 10) : 0;
        mark.length = (int)(at - path);
        mark.retry_at = *at == '.' ? (time_t)strtoll(at + 1, NULL, 10) : 0;
    }
    return mark;
}

/* The clock may have been set back. */
static bool is_due(const struct ovnha_context *context, const char *path)
{
    const time_t retry_at = parse_mark(path).retry_at, now = time(NULL);

    return retry_at <= now || retry_at > now + RETRY_MAX_S ||
           ovnha_kept_disk_is_low(context, path);
}

/* Returns false if another attempt could succeed. */
static bool copy_marked(const struct ovnha_context *context, size_t i, const char *path,
                        const struct ovnha_resync *resume)
{
    struct ovnha_db_log log;

    if (!open_log(path, &log)) {
        return false;
    }
    const bool is_done = resume->rows <= 1 || resume->offset <= 0 ||
                         resume->offset > log.size ||
                         keep(context, i, &log, resume, false);

    close(log.fd);
    return is_done;
}

/* The pause is the age of the mark, so it doubles with each failure.  Returns false if
 * the mark remains. */
static bool settle_mark(const struct ovnha_context *context, size_t i, const char *path)
{
    const struct mark mark = parse_mark(path);
    const bool is_done = copy_marked(context, i, path, &mark.resume);
    const long long now = time(NULL), age = llabs(now - mark.resume.time);
    const long long pause_s = MAX(age, RETRY_MIN_S);
    char postponed[PIN_PATH_SIZE];

    if (!is_done && age < RETRY_FOR_S && !ovnha_kept_disk_is_low(context, path)) {
        snprintf(postponed, sizeof postponed, "%.*s.%lld", mark.length, path,
                 now + MIN(pause_s, RETRY_MAX_S));
        (void)rename(path, postponed);
        return false;
    }
    if (unlink(path) == 0 && !is_done) {
        ovnha_log(LOG_WARNING, "%s: giving up the contents before a resync: deleted %s",
                  database_of(context, i)->name, path);
    }
    return true;
}

/* Later marks wait for the oldest, because the store takes its last file for the newest.
 */
static void keep_marked(const struct ovnha_context *context, size_t i)
{
    glob_t marks;

    find_marks(context, i, &marks);
    for (size_t k = 0; k < marks.gl_pathc; k++) {
        if (!is_due(context, marks.gl_pathv[k]) ||
            !settle_mark(context, i, marks.gl_pathv[k])) {
            break;
        }
    }
    globfree(&marks);
}

static bool has_due_mark(const struct ovnha_context *context, size_t i)
{
    glob_t marks;

    find_marks(context, i, &marks);
    const bool found = marks.gl_pathc > 0 && is_due(context, marks.gl_pathv[0]);

    globfree(&marks);
    return found;
}

/* Only a mark of a file that has been replaced takes space. */
static void release_marks(const struct ovnha_context *context, size_t i)
{
    struct stat file;
    glob_t marks;

    find_marks(context, i, &marks);
    for (size_t k = 0; k < marks.gl_pathc; k++) {
        const char *path = marks.gl_pathv[k];

        if (ovnha_kept_disk_is_low(context, path) && stat(path, &file) == 0 &&
            file.st_nlink == count_marks(context, i, file.st_ino)) {
            (void)unlink(path);
        }
    }
    globfree(&marks);
}

/*
 * Updates.
 */

bool ovnha_previous_files_are_pending(const struct ovnha_context *context)
{
    char path[PIN_PATH_SIZE];

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (has_due_mark(context, i) || find_released_pin(context, i, path) ||
            needs_scan(context, i)) {
            return true;
        }
    }
    return ovnha_kept_stores_need_trim(context);
}

/* Returns a descriptor that holds the lock, or -1. */
static int lock(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_PREVIOUS_LOCK, path);
    const int fd = ovnha_state_open(OVNHA_STATE_PREVIOUS_LOCK, path, O_RDWR | O_CREAT);

    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return -1;
    }
    return fd;
}

static bool is_live(const struct ovnha_context *context, size_t i, const char *pin)
{
    char path[PIN_PATH_SIZE];

    return name_pin(context, i, context->paths.file[i], path) && strcmp(path, pin) == 0;
}

/* The live file is scanned after the files that it replaced, to keep the order. */
static void update_database(const struct ovnha_context *context, size_t i)
{
    char path[PIN_PATH_SIZE];

    ovnha_previous_files_pin(context, i);
    while (find_released_pin(context, i, path)) {
        scan(context, i, path);
        if (ovnha_undo_store_wants(context, i) && !is_live(context, i, path)) {
            ovnha_undo_store_add(context, path);
        }
        if (unlink(path) != 0) {
            break;
        }
    }
    scan(context, i, context->paths.file[i]);
    keep_marked(context, i);
}

void ovnha_previous_files_update(const struct ovnha_context *context)
{
    const int fd = lock(context);

    if (fd < 0) {
        return;
    }
    ovnha_kept_stores_trim(context);
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        update_database(context, i);
    }
    close(fd);
}

/* The databases connect in parallel.  Without the lock, one could find a file deleted
 * before the other has freed its space.  If the wait for it times out, the work goes on
 * without it. */
void ovnha_previous_files_make_room(const struct ovnha_context *context)
{
    const int fd = open(context->paths.state_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ROOM_LOCK_MS);
    char path[PIN_PATH_SIZE];

    while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0 &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        (void)poll(NULL, 0, ROOM_RETRY_MS);
    }
    ovnha_kept_stores_trim(context);
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        while (ovnha_kept_disk_is_low(context, context->paths.file[i]) &&
               find_released_pin(context, i, path) && unlink(path) == 0) {
        }
        release_marks(context, i);
    }
    ovnha_close(fd);
}
