/* SPDX-License-Identifier: Apache-2.0 */
/* The table of the stores of kept database files, and their reader. */
#include "kept_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "libovnha/base/text_match.h"
#include "previous.h"

#define CONVERSIONS_KEPT 5

#define UNDO_NAME      OVNHA_UNDO_DATABASE ".%08lu.db"
#define UNDO_FILES_MAX 256
#define UNDO_BYTES_MAX (UINT64_C(1) << 30)

const char *ovnha_kept_parse_time(const char *text, time_t *time)
{
    struct tm utc = {0};
    const char *rest = strptime(text, OVNHA_KEPT_TIME_FORMAT, &utc);

    *time = rest ? timegm(&utc) : 0;
    return rest;
}

static bool parse_quarantined(const char *name, struct ovnha_kept_file *file)
{
    const char *rest =
        ovnha_skip_prefix(ovnha_skip_prefix(name, file->database->basename), ".");
    int end = 0;

    rest = rest ? ovnha_kept_parse_time(rest, &file->time) : NULL;
    if (rest && strcmp(rest, ".db") == 0) {
        return ovnha_text_copy(file->reason, sizeof file->reason, "unknown");
    }
    return rest && sscanf(rest, ".%15[a-z].db%n", file->reason, &end) == 1 && end &&
           !rest[end];
}

static bool parse_converted(const char *name, struct ovnha_kept_file *file)
{
    const char *rest = ovnha_skip_prefix(ovnha_skip_prefix(name, file->database->name),
                                         "-before-conversion-");

    rest = rest ? strchr(rest, '-') : NULL;
    rest = rest ? ovnha_kept_parse_time(rest + 1, &file->time) : NULL;
    ovnha_text_copy(file->reason, sizeof file->reason, "converted");
    return rest && strcmp(rest, ".db") == 0;
}

/* `list` has the files of one database. */
static void retain_converted(struct ovnha_kept_list *list,
                             const struct ovnha_kept_limits *limits)
{
    (void)limits;
    for (size_t i = 0; i < list->n; i++) {
        list->file[i].is_retained = i + CONVERSIONS_KEPT >= list->n;
    }
}

static bool parse_undo(const char *name, struct ovnha_kept_file *file)
{
    char expected[NAME_MAX + 1];

    file->number = strtoul(name + strcspn(name, "0123456789"), NULL, 10);
    snprintf(expected, sizeof expected, UNDO_NAME, file->number);
    ovnha_text_copy(file->reason, sizeof file->reason, "compacted");
    return strcmp(file->database->name, OVNHA_UNDO_DATABASE) == 0 &&
           file->number < ULONG_MAX && strcmp(name, expected) == 0;
}

static void name_undo(const struct ovnha_kept_list *list, const char *directory,
                      struct ovnha_kept_file *file)
{
    file->number = list->n > 0 ? list->file[list->n - 1].number + 1 : 1;
    snprintf(file->path, sizeof file->path, "%s/" UNDO_NAME, directory, file->number);
}

static void retain_undo(struct ovnha_kept_list *list,
                        const struct ovnha_kept_limits *limits)
{
    const time_t oldest = limits->now - limits->undo_history_ms / 1000;
    uint64_t left = limits->budget < UNDO_BYTES_MAX ? limits->budget : UNDO_BYTES_MAX;

    for (size_t n = list->n;
         n > 0 && limits->undo_history_ms > 0 && list->n - n < UNDO_FILES_MAX &&
         list->file[n - 1].time >= oldest && list->file[n - 1].size <= left;
         n--) {
        left -= list->file[n - 1].size;
        list->file[n - 1].is_retained = true;
    }
}

const struct ovnha_kept_kind ovnha_kept_kinds[OVNHA_KEPT_N_STORES] = {
    [OVNHA_KEPT_PRESERVED] = {"preserved", NULL, NULL, 0, NULL},
    [OVNHA_KEPT_PREVIOUS] = {"previous", ovnha_previous_parse, ovnha_previous_name_next,
                             2, ovnha_previous_retain},
    [OVNHA_KEPT_QUARANTINE] = {"quarantine", parse_quarantined, NULL, 0, NULL},
    [OVNHA_KEPT_CONVERSION] = {"conversion", parse_converted, NULL, 0, retain_converted},
    [OVNHA_KEPT_UNDO] = {"undo", parse_undo, name_undo, 4, retain_undo},
};

static bool precedes(const struct ovnha_kept_file *a, const struct ovnha_kept_file *b)
{
    if (a->database != b->database) {
        return strcmp(a->database->name, b->database->name) < 0;
    }
    if (a->series != b->series || a->number != b->number) {
        return a->series != b->series ? a->series < b->series : a->number < b->number;
    }
    return a->time != b->time ? a->time < b->time : strcmp(a->path, b->path) < 0;
}

bool ovnha_kept_insert(struct ovnha_kept_list *list, const struct ovnha_kept_file *file)
{
    struct ovnha_kept_file *grown = reallocarray(list->file, list->n + 1, sizeof *grown);

    if (grown) {
        size_t i = list->n++;

        for (; i > 0 && precedes(file, &grown[i - 1]); i--) {
            grown[i] = grown[i - 1];
        }
        grown[i] = *file;
        list->file = grown;
    }
    return grown != NULL;
}

bool ovnha_kept_insert_found(struct ovnha_kept_list *list, struct ovnha_kept_file *file)
{
    struct stat status;

    if (!file->database || stat(file->path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return true;
    }
    file->size = (uint64_t)status.st_size;
    if (!file->time && file->store != OVNHA_KEPT_PREVIOUS) {
        file->time = status.st_mtime;
    }
    return ovnha_kept_insert(list, file);
}

uint64_t ovnha_kept_bytes(const struct ovnha_kept_list *list)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < list->n; i++) {
        bytes += list->file[i].size;
    }
    return bytes;
}

enum ovnha_result ovnha_kept_read(const char *directory,
                                  bool (*visit)(const char *name, void *aux), void *aux,
                                  struct ovnha_err *err)
{
    DIR *dir = opendir(directory);
    bool complete = true;

    if (!dir) {
        return errno == ENOENT
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot read directory %s", directory);
    }
    for (const struct dirent *entry; complete && (entry = readdir(dir));) {
        complete = visit(entry->d_name, aux);
    }
    closedir(dir);
    return complete ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

struct listing {
    enum ovnha_kept_store store;
    const char *directory;
    const struct ovnha_database *database;
    struct ovnha_kept_list *list;
};

static bool add_name(const char *name, void *aux)
{
    const struct listing *listing = aux;

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        struct ovnha_kept_file file = {.store = listing->store,
                                       .database = &ovnha_databases[i]};

        if ((!listing->database ||
             strcmp(listing->database->name, file.database->name) == 0) &&
            ovnha_kept_kinds[file.store].parse(name, &file)) {
            snprintf(file.path, sizeof file.path, "%s/%s", listing->directory, name);
            return ovnha_kept_insert_found(listing->list, &file);
        }
    }
    return true;
}

enum ovnha_result ovnha_kept_list_store(enum ovnha_kept_store store,
                                        const char *directory,
                                        const struct ovnha_database *database,
                                        struct ovnha_kept_list *list,
                                        struct ovnha_err *err)
{
    struct listing listing = {store, directory, database, list};

    return ovnha_kept_read(directory, add_name, &listing, err);
}

void ovnha_kept_stamp(const struct ovnha_kept_list *list, time_t now,
                      char stamp[OVNHA_ASIDE_TIME_SIZE])
{
    const time_t newest = list->n > 0 ? list->file[list->n - 1].time : 0;
    const time_t time = now > newest ? now : newest + 1;
    struct tm utc;

    strftime(stamp, OVNHA_ASIDE_TIME_SIZE, OVNHA_KEPT_TIME_FORMAT, gmtime_r(&time, &utc));
}
