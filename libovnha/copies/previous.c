/* SPDX-License-Identifier: Apache-2.0 */
/* Names, lists and ranks the files that hold a database from before a resync. */
#include "previous.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#define TIME_FORMAT "%Y%m%dT%H%M%SZ"

/*
 * Names.
 */

static void format_path(const char *directory, struct ovnha_previous_file *file)
{
    char stamp[32] = "";
    struct tm utc;

    if (gmtime_r(&file->time, &utc)) {
        strftime(stamp, sizeof stamp, TIME_FORMAT, &utc);
    }
    snprintf(file->path, sizeof file->path, "%s/%s.%04u-%02u.%s.%" PRIu64 ".%s.db",
             directory, file->db, file->series, file->number, stamp, file->rows,
             file->generation[0] ? file->generation : "none");
}

/* Accepts only names that format_path() produces, so other files are never deleted. */
static bool parse_name(const char *directory, const char *name,
                       struct ovnha_previous_file *file)
{
    char series[10], number[10], stamp[17], rows[20];
    struct tm utc = {0};

    memset(file, 0, sizeof *file);
    if (sscanf(name, "%15[^.].%9[0-9]-%9[0-9].%16[^.].%19[0-9].%36[^.]", file->db, series,
               number, stamp, rows, file->generation) != 6 ||
        !strptime(stamp, TIME_FORMAT, &utc)) {
        return false;
    }
    file->series = (unsigned)strtoul(series, NULL, 10);
    file->number = (unsigned)strtoul(number, NULL, 10);
    file->rows = strtoull(rows, NULL, 10);
    file->time = timegm(&utc);
    if (strcmp(file->generation, "none") == 0) {
        file->generation[0] = '\0';
    }
    format_path(directory, file);
    const char *slash = strrchr(file->path, '/');

    return slash && strcmp(slash + 1, name) == 0;
}

/*
 * The list.
 */

static int compare_numbers(unsigned a, unsigned b)
{
    return (a > b) - (a < b);
}

static int by_database_and_age(const void *left, const void *right)
{
    const struct ovnha_previous_file *a = left, *b = right;
    const int order = strcmp(a->db, b->db);

    if (order != 0) {
        return order;
    }
    return a->series != b->series ? compare_numbers(a->series, b->series)
                                  : compare_numbers(a->number, b->number);
}

enum ovnha_result ovnha_previous_list(const char *directory,
                                      struct ovnha_previous_list *list,
                                      struct ovnha_err *err)
{
    DIR *dir = opendir(directory);

    list->n = 0;
    if (!dir) {
        return errno == ENOENT
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot read directory %s", directory);
    }
    for (const struct dirent *entry = readdir(dir);
         entry && list->n < OVNHA_PREVIOUS_ENTRIES_MAX; entry = readdir(dir)) {
        struct ovnha_previous_file *file = &list->file[list->n];
        struct stat status;

        if (parse_name(directory, entry->d_name, file) &&
            stat(file->path, &status) == 0 && S_ISREG(status.st_mode)) {
            file->size = (uint64_t)status.st_size;
            list->n++;
        }
    }
    closedir(dir);
    qsort(list->file, list->n, sizeof list->file[0], by_database_and_age);
    return OVNHA_OK;
}

bool ovnha_previous_append(struct ovnha_previous_list *list, const char *directory,
                           struct ovnha_previous_file *file)
{
    if (list->n == OVNHA_PREVIOUS_ENTRIES_MAX) {
        return false;
    }
    file->series = file->number = 1;
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_previous_file *before = &list->file[i];

        if (strcmp(before->db, file->db) == 0) {
            const bool continues =
                llabs((long long)(file->time - before->time)) < OVNHA_PREVIOUS_SERIES_GAP;

            file->series = continues ? before->series : before->series + 1;
            file->number = continues ? before->number + 1 : 1;
        }
    }
    format_path(directory, file);
    list->file[list->n++] = *file;
    qsort(list->file, list->n, sizeof list->file[0], by_database_and_age);
    return true;
}

/*
 * Retention.
 */

enum priority { LARGEST, NEWEST, BEFORE_DROP, FIRST_OF_SERIES, OTHER };

struct candidate {
    const struct ovnha_previous_file *file;
    enum priority priority;
};

/* 'c' holds the 'n' files of one database, oldest first. */
static void rank(struct candidate *c, size_t n, time_t now)
{
    const uint64_t newest_rows = c[n - 1].file->rows;
    struct candidate *largest = NULL, *before_drop = NULL;
    uint64_t most_rows = newest_rows + newest_rows / 9 + 1, largest_drop = 1;

    for (size_t i = 0; i + 1 < n; i++) {
        const struct ovnha_previous_file *file = c[i].file, *next = c[i + 1].file;

        c[i].priority = file->number == 1 ? FIRST_OF_SERIES : OTHER;
        if (now - file->time > OVNHA_PREVIOUS_PROTECTED) {
            continue;
        }
        if (file->rows >= most_rows) {
            most_rows = file->rows;
            largest = &c[i];
        }
        if (file->rows >= next->rows + largest_drop) {
            largest_drop = file->rows - next->rows;
            before_drop = &c[i];
        }
    }
    if (before_drop) {
        before_drop->priority = BEFORE_DROP;
    }
    if (largest) {
        largest->priority = LARGEST;
    }
    c[n - 1].priority = NEWEST;
}

/* Northbound sorts before Southbound, most of which ovn-northd can rebuild. */
static int by_priority(const void *left, const void *right)
{
    const struct candidate *a = left, *b = right;

    if (a->priority != b->priority) {
        return compare_numbers(a->priority, b->priority);
    }
    return strcmp(a->file->db, b->file->db) == 0 && a->file->series != b->file->series
               ? compare_numbers(b->file->series, a->file->series)
               : by_database_and_age(a->file, b->file);
}

/* Whether 'file' fits beside the files of its database that are in 'keep'. */
static bool is_within_limits(const struct ovnha_previous_list *list, const bool *keep,
                             const struct ovnha_previous_file *file)
{
    uint64_t bytes = file->size, largest = file->size;
    size_t n = 1;

    for (size_t i = 0; i < list->n; i++) {
        if (keep[i] && strcmp(list->file[i].db, file->db) == 0) {
            bytes += list->file[i].size;
            largest = list->file[i].size > largest ? list->file[i].size : largest;
            n++;
        }
    }
    return n <= OVNHA_PREVIOUS_MAX &&
           (bytes <= OVNHA_PREVIOUS_BYTES || bytes <= 2 * largest);
}

void ovnha_previous_select(const struct ovnha_previous_list *list, uint64_t budget,
                           time_t now, bool keep[OVNHA_PREVIOUS_ENTRIES_MAX])
{
    struct candidate c[OVNHA_PREVIOUS_ENTRIES_MAX];

    for (size_t i = 0, first = 0; i < list->n; i++) {
        keep[i] = false;
        c[i].file = &list->file[i];
        if (i + 1 == list->n || strcmp(list->file[i].db, list->file[i + 1].db) != 0) {
            rank(&c[first], i + 1 - first, now);
            first = i + 1;
        }
    }
    qsort(c, list->n, sizeof c[0], by_priority);
    for (size_t i = 0; i < list->n; i++) {
        if (c[i].file->size <= budget && is_within_limits(list, keep, c[i].file)) {
            budget -= c[i].file->size;
            keep[c[i].file - list->file] = true;
        }
    }
}
