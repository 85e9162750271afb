/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the database files that a node keeps. */
#include "kept_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "previous.h"

const char *ovnha_kept_store_to_str(enum ovnha_kept_store store)
{
    switch (store) {
    case OVNHA_KEPT_PRESERVED:
        return "preserved";
    case OVNHA_KEPT_PREVIOUS:
        return "previous";
    case OVNHA_KEPT_QUARANTINE:
        return "quarantine";
    case OVNHA_KEPT_CONVERSION:
        break;
    }
    return "conversion";
}

static const struct ovnha_database *database_named(const char *name)
{
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        if (strcmp(ovnha_databases[i].name, name) == 0) {
            return &ovnha_databases[i];
        }
    }
    return NULL;
}

/* Returns the text after the time, or NULL. */
static const char *parse_time(const char *text, time_t *time)
{
    struct tm utc = {0};
    const char *rest = strptime(text, OVNHA_KEPT_TIME_FORMAT, &utc);

    *time = rest ? timegm(&utc) : 0;
    return rest;
}

static int by_time(const void *left, const void *right)
{
    const struct ovnha_kept_file *a = left, *b = right;

    return a->time != b->time ? (a->time > b->time) - (a->time < b->time)
                              : strcmp(a->path, b->path);
}

/* Completes the size, and the time if there is none.  Skips a file that does not exist.
 */
static enum ovnha_result add(struct ovnha_kept_list *list, struct ovnha_kept_file *file,
                             struct ovnha_err *err)
{
    struct stat status;

    if (!file->database || stat(file->path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return OVNHA_OK;
    }
    struct ovnha_kept_file *grown = reallocarray(list->file, list->n + 1, sizeof *grown);

    if (!grown) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    file->size = (uint64_t)status.st_size;
    file->time = file->time ? file->time : status.st_mtime;
    list->file = grown;
    list->file[list->n++] = *file;
    qsort(list->file, list->n, sizeof *list->file, by_time);
    return OVNHA_OK;
}

static const char *skip(const char *text, const char *prefix)
{
    return text && strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix)
                                                              : NULL;
}

static bool parse_quarantined(const char *name, struct ovnha_kept_file *file)
{
    const char *rest = skip(skip(name, file->database->basename), ".");
    int end = 0;

    rest = rest ? parse_time(rest, &file->time) : NULL;
    if (rest && strcmp(rest, ".db") == 0) {
        return ovnha_text_copy(file->reason, sizeof file->reason, "unknown");
    }
    return rest && sscanf(rest, ".%15[a-z].db%n", file->reason, &end) == 1 && end &&
           !rest[end];
}

static bool parse_converted(const char *name, struct ovnha_kept_file *file)
{
    const char *rest = skip(skip(name, file->database->name), "-before-conversion-");

    rest = rest ? strchr(rest, '-') : NULL;
    rest = rest ? parse_time(rest + 1, &file->time) : NULL;
    ovnha_text_copy(file->reason, sizeof file->reason, "converted");
    return rest && strcmp(rest, ".db") == 0;
}

enum ovnha_result ovnha_kept_list_store(enum ovnha_kept_store store,
                                        const char *directory,
                                        const struct ovnha_database *database,
                                        struct ovnha_kept_list *list,
                                        struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    DIR *dir = opendir(directory);

    if (!dir) {
        return errno == ENOENT
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot read directory %s", directory);
    }
    for (const struct dirent *entry; result == OVNHA_OK && (entry = readdir(dir));) {
        struct ovnha_kept_file file = {.store = store, .database = database};

        if (store == OVNHA_KEPT_QUARANTINE ? parse_quarantined(entry->d_name, &file)
                                           : parse_converted(entry->d_name, &file)) {
            snprintf(file.path, sizeof file.path, "%s/%s", directory, entry->d_name);
            result = add(list, &file, err);
        }
    }
    closedir(dir);
    return result;
}

static enum ovnha_result list_preserved(const struct ovnha_aside_store *aside,
                                        struct ovnha_kept_list *list,
                                        struct ovnha_err *err)
{
    struct ovnha_aside_list *entries = malloc(sizeof *entries);

    if (!entries) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    enum ovnha_result result = ovnha_aside_list(aside, entries, err);

    for (size_t i = 0; result == OVNHA_OK && i < entries->n; i++) {
        const struct ovnha_aside_entry *entry = &entries->entry[i];
        struct ovnha_kept_file file = {.store = OVNHA_KEPT_PRESERVED,
                                       .database = database_named(entry->mark.db)};

        ovnha_text_copy(file.path, sizeof file.path, entry->path);
        ovnha_text_copy(file.name, sizeof file.name, entry->copied ? entry->name : "");
        ovnha_text_copy(file.reason, sizeof file.reason,
                        entry->salvaged   ? "reviewed"
                        : entry->rows > 0 ? "lost"
                                          : "uncompared");
        (void)parse_time(entry->mark.time, &file.time);
        result = add(list, &file, err);
    }
    free(entries);
    return result;
}

static enum ovnha_result
list_previous(const char *directory, struct ovnha_kept_list *list, struct ovnha_err *err)
{
    struct ovnha_previous_list previous;
    enum ovnha_result result = ovnha_previous_list(directory, &previous, err);

    for (size_t i = 0; result == OVNHA_OK && i < previous.n; i++) {
        struct ovnha_kept_file file = {.store = OVNHA_KEPT_PREVIOUS,
                                       .database = database_named(previous.file[i].db),
                                       .reason = "resync",
                                       .time = previous.file[i].time};

        ovnha_text_copy(file.path, sizeof file.path, previous.file[i].path);
        result = add(list, &file, err);
    }
    return result;
}

/* Adds a link beside the database file, unless it is only another name of that file. */
static enum ovnha_result list_link(const struct ovnha_aside_place *place,
                                   const char *suffix, struct ovnha_kept_file *file,
                                   struct ovnha_kept_list *list, struct ovnha_err *err)
{
    struct stat live, kept;

    file->database = database_named(place->db);
    snprintf(file->path, sizeof file->path, "%s%s", place->file, suffix);
    return stat(place->file, &live) == 0 && stat(file->path, &kept) == 0 &&
                   live.st_dev == kept.st_dev && live.st_ino == kept.st_ino
               ? OVNHA_OK
               : add(list, file, err);
}

static enum ovnha_result worse(enum ovnha_result a, enum ovnha_result b)
{
    return b != OVNHA_OK ? b : a;
}

enum ovnha_result ovnha_kept_list_all(const struct ovnha_aside_store *aside,
                                      const char *previous, const char *quarantine,
                                      struct ovnha_kept_list *list, struct ovnha_err *err)
{
    enum ovnha_result result = list_preserved(aside, list, err);

    result = worse(result, list_previous(previous, list, err));
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        result = worse(result, ovnha_kept_list_store(OVNHA_KEPT_QUARANTINE, quarantine,
                                                     &ovnha_databases[i], list, err));
        result =
            worse(result, ovnha_kept_list_store(OVNHA_KEPT_CONVERSION, aside->directory,
                                                &ovnha_databases[i], list, err));
    }
    for (size_t i = 0; i < aside->n_places; i++) {
        struct ovnha_kept_file before = {.store = OVNHA_KEPT_CONVERSION,
                                         .reason = "converted"};
        struct ovnha_kept_file foreign = {.store = OVNHA_KEPT_QUARANTINE,
                                          .reason = "replaced"};

        result = worse(result, list_link(&aside->place[i], OVNHA_KEPT_BEFORE_START,
                                         &before, list, err));
        result = worse(
            result, list_link(&aside->place[i], OVNHA_KEPT_FOREIGN, &foreign, list, err));
    }
    return result;
}

void ovnha_kept_stamp(const struct ovnha_kept_list *list, time_t now,
                      char stamp[OVNHA_ASIDE_TIME_SIZE])
{
    const time_t newest = list->n > 0 ? list->file[list->n - 1].time : 0;
    const time_t time = now > newest ? now : newest + 1;
    struct tm utc;

    strftime(stamp, OVNHA_ASIDE_TIME_SIZE, OVNHA_KEPT_TIME_FORMAT, gmtime_r(&time, &utc));
}
