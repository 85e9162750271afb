/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the files of the undo history, and selects those that exceed its limits. */
#include "undo_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static bool parse_name(const char *name, unsigned long *number)
{
    char expected[NAME_MAX + 1];

    *number = strtoul(name + strcspn(name, "0123456789"), NULL, 10);
    snprintf(expected, sizeof expected, OVNHA_UNDO_NAME, *number);
    return *number < ULONG_MAX && strcmp(name, expected) == 0;
}

static bool append(struct ovnha_undo_files *list, unsigned long number,
                   const struct stat *status)
{
    struct ovnha_undo_file *files = reallocarray(list->file, list->n + 1, sizeof *files);

    if (files) {
        list->file = files;
        files[list->n++] = (struct ovnha_undo_file){.number = number,
                                                    .time = status->st_mtime,
                                                    .size = (uint64_t)status->st_size};
    }
    return files != NULL;
}

static int compare_numbers(const void *a, const void *b)
{
    const struct ovnha_undo_file *left = a, *right = b;

    return (left->number > right->number) - (left->number < right->number);
}

enum ovnha_result ovnha_undo_files_list(const char *directory,
                                        struct ovnha_undo_files *list,
                                        struct ovnha_err *err)
{
    DIR *dir = opendir(directory);
    bool complete = true;

    *list = (struct ovnha_undo_files){.n = 0};
    if (!dir) {
        return errno == ENOENT
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot read %s", directory);
    }
    for (const struct dirent *entry = readdir(dir); entry && complete;
         entry = readdir(dir)) {
        unsigned long number;
        struct stat status;

        if (parse_name(entry->d_name, &number) &&
            fstatat(dirfd(dir), entry->d_name, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
            S_ISREG(status.st_mode)) {
            complete = append(list, number, &status);
        }
    }
    closedir(dir);
    if (list->n > 0) {
        qsort(list->file, list->n, sizeof *list->file, compare_numbers);
    }
    return complete ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

size_t ovnha_undo_files_excess(const struct ovnha_undo_files *list, time_t oldest,
                               uint64_t budget)
{
    uint64_t left = budget < OVNHA_UNDO_BYTES_MAX ? budget : OVNHA_UNDO_BYTES_MAX;
    size_t n = list->n;

    while (n > 0 && list->n - n < OVNHA_UNDO_FILES_MAX &&
           list->file[n - 1].time >= oldest && list->file[n - 1].size <= left) {
        left -= list->file[--n].size;
    }
    return n;
}
