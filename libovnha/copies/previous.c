/* SPDX-License-Identifier: Apache-2.0 */
/* Names and ranks the files that hold a database from before a resync. */
#include "previous.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

/*
 * Names.
 */

static void format_path(const char *directory, struct ovnha_kept_file *file)
{
    char stamp[32] = "";
    struct tm utc;

    if (gmtime_r(&file->time, &utc)) {
        strftime(stamp, sizeof stamp, OVNHA_KEPT_TIME_FORMAT, &utc);
    }
    snprintf(file->path, sizeof file->path, "%s/%s.%04lu-%02lu.%s.%" PRIu64 ".%s.db",
             directory, file->database->name, file->series, file->number, stamp,
             file->rows, file->generation[0] ? file->generation : "none");
}

/* Accepts only names that format_path() produces. */
bool ovnha_previous_parse(const char *name, struct ovnha_kept_file *file)
{
    char series[10], number[10], stamp[17], rows[20];
    struct tm utc = {0};

    if (sscanf(name, "%*[^.].%9[0-9]-%9[0-9].%16[^.].%19[0-9].%36[^.]", series, number,
               stamp, rows, file->generation) != 5 ||
        !strptime(stamp, OVNHA_KEPT_TIME_FORMAT, &utc)) {
        return false;
    }
    file->series = strtoul(series, NULL, 10);
    file->number = strtoul(number, NULL, 10);
    file->rows = strtoull(rows, NULL, 10);
    file->time = timegm(&utc);
    if (strcmp(file->generation, "none") == 0) {
        file->generation[0] = '\0';
    }
    ovnha_text_copy(file->reason, sizeof file->reason, "resync");
    format_path("", file);
    return strcmp(file->path + 1, name) == 0;
}

void ovnha_previous_name_next(const struct ovnha_kept_list *list, const char *directory,
                              struct ovnha_kept_file *file)
{
    file->series = file->number = 1;
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_kept_file *before = &list->file[i];

        if (before->database == file->database) {
            const bool continues =
                llabs((long long)(file->time - before->time)) < OVNHA_PREVIOUS_SERIES_GAP;

            file->series = continues ? before->series : before->series + 1;
            file->number = continues ? before->number + 1 : 1;
        }
    }
    format_path(directory, file);
}

/*
 * Retention.
 */

enum priority { LARGEST, NEWEST, BEFORE_DROP, FIRST_OF_SERIES, OTHER };

struct candidate {
    struct ovnha_kept_file *file;
    enum priority priority;
};

/* 'c' holds the 'n' files of one database, oldest first. */
static void rank(struct candidate *c, size_t n, time_t now)
{
    const uint64_t newest_rows = c[n - 1].file->rows;
    struct candidate *largest = NULL, *before_drop = NULL;
    uint64_t most_rows = newest_rows + newest_rows / 9 + 1, largest_drop = 1;

    for (size_t i = 0; i + 1 < n; i++) {
        const struct ovnha_kept_file *file = c[i].file, *next = c[i + 1].file;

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
        return a->priority < b->priority ? -1 : 1;
    }
    if (a->file->database == b->file->database && a->file->series != b->file->series) {
        return a->file->series > b->file->series ? -1 : 1;
    }
    return (a->file > b->file) - (a->file < b->file); /* the order of the list */
}

/* Whether 'file' fits beside the retained files of its database. */
static bool is_within_limits(const struct ovnha_kept_list *list,
                             const struct ovnha_kept_file *file)
{
    uint64_t bytes = file->size, largest = file->size;
    size_t n = 1;

    for (size_t i = 0; i < list->n; i++) {
        if (list->file[i].is_retained && list->file[i].database == file->database) {
            bytes += list->file[i].size;
            largest = list->file[i].size > largest ? list->file[i].size : largest;
            n++;
        }
    }
    return n <= OVNHA_PREVIOUS_MAX &&
           (bytes <= OVNHA_PREVIOUS_BYTES || bytes <= 2 * largest);
}

void ovnha_previous_retain(struct ovnha_kept_list *list,
                           const struct ovnha_kept_limits *limits)
{
    struct candidate *c = calloc(list->n + 1, sizeof *c);
    uint64_t budget = limits->budget;

    for (size_t i = 0; i < list->n; i++) {
        list->file[i].is_retained = !c; /* without memory, nothing is deleted */
    }
    if (!c) {
        return;
    }
    for (size_t i = 0, first = 0; i < list->n; i++) {
        c[i].file = &list->file[i];
        if (i + 1 == list->n || list->file[i].database != list->file[i + 1].database) {
            rank(&c[first], i + 1 - first, limits->now);
            first = i + 1;
        }
    }
    qsort(c, list->n, sizeof c[0], by_priority);
    for (size_t i = 0; i < list->n; i++) {
        if (c[i].file->size <= budget && is_within_limits(list, c[i].file)) {
            budget -= c[i].file->size;
            c[i].file->is_retained = true;
        }
    }
    free(c);
}
