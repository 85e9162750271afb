/* SPDX-License-Identifier: Apache-2.0 */
/* What /proc says of a process. */
#include <ovnha/process_stat.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "close.h"
#include "proc.h"

#define PROC_PATH_SIZE 64

ssize_t ovnha_read_beginning(const char *path, char *text, size_t size)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    const ssize_t length = fd < 0 ? -1 : read(fd, text, size - 1);

    text[length > 0 ? length : 0] = '\0';
    ovnha_close(fd);
    return length;
}

void ovnha_proc_read(pid_t pid, const char *name, char text[OVNHA_PROC_TEXT_SIZE])
{
    char path[PROC_PATH_SIZE];

    snprintf(path, sizeof path, "/proc/%d/task/%d/%s", (int)pid, (int)pid, name);
    ovnha_read_beginning(path, text, OVNHA_PROC_TEXT_SIZE);
}

uint64_t ovnha_proc_field(const char *text, const char *label, int base)
{
    const char *found = strstr(text, label);

    return found ? strtoull(found + strlen(label), NULL, base) : 0;
}

void ovnha_proc_entry(pid_t pid, const char *name, int separator, const char *key,
                      char *value, size_t size)
{
    char path[PROC_PATH_SIZE], *entry = NULL;
    size_t allocated = 0;

    snprintf(path, sizeof path, "/proc/%d/%s", (int)pid, name);
    FILE *file = fopen(path, "re");

    while (file && getdelim(&entry, &allocated, separator, file) > 0) {
        if (strncmp(entry, key, strlen(key)) == 0) {
            snprintf(value, size, "%s", entry + strlen(key));
        }
    }
    free(entry);
    if (file) {
        fclose(file);
    }
}

int ovnha_proc_find_fd(pid_t pid, int hint, ovnha_file_test *test, const void *aux)
{
    char path[PROC_PATH_SIZE];
    struct stat found;
    int fd = OVNHA_FD_UNAVAILABLE;

    snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)pid, hint);
    if (hint > 0 && stat(path, &found) == 0 && test(path, &found, aux)) {
        return hint;
    }
    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    DIR *fds = opendir(path);

    if (!fds) {
        return OVNHA_FD_UNAVAILABLE;
    }
    for (const struct dirent *entry; fd < 0 && (entry = readdir(fds));) {
        const int candidate = (int)strtol(entry->d_name, NULL, 10);

        snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)pid, candidate);
        if (stat(path, &found) == 0) {
            fd = test(path, &found, aux) ? candidate : OVNHA_FD_NOT_FOUND;
        }
    }
    closedir(fds);
    return fd;
}

bool ovnha_is_inode(const char *path, const struct stat *found, const void *aux)
{
    const struct stat *wanted = aux;

    (void)path;
    return found->st_dev == wanted->st_dev && found->st_ino == wanted->st_ino;
}

/* The numbers of the fields are proc_pid_stat(5)'s: 3 state, 4 ppid, 14 utime, 15 stime,
 * 22 starttime. */
bool ovnha_process_stat_parse(const char *text, struct ovnha_process_stat *stat)
{
    const char *after_name = strrchr(text, ')');
    uint64_t user, system;
    int parent;

    if (!after_name ||
        sscanf(after_name + 1,
               " %c %d %*d %*d %*d %*d %*u %*u %*u %*u %*u %" SCNu64 " %" SCNu64
               " %*d %*d %*d %*d %*d %*d %" SCNu64,
               &stat->state, &parent, &user, &system, &stat->started) != 5) {
        return false;
    }
    stat->parent = parent;
    stat->ticks = user + system;
    return true;
}

static enum ovnha_result read_stat(const char *path, struct ovnha_process_stat *stat,
                                   struct ovnha_err *err)
{
    char text[1024];

    if (ovnha_read_beginning(path, text, sizeof text) < 0) {
        return ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    return ovnha_process_stat_parse(text, stat)
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_PROTOCOL, "cannot parse %s", path);
}

enum ovnha_result ovnha_process_stat_read(pid_t pid, struct ovnha_process_stat *stat,
                                          struct ovnha_err *err)
{
    char path[64];

    snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    return read_stat(path, stat, err);
}

enum ovnha_result ovnha_process_stat_read_main_thread(pid_t pid,
                                                      struct ovnha_process_stat *stat,
                                                      struct ovnha_err *err)
{
    char path[64];

    snprintf(path, sizeof path, "/proc/%d/task/%d/stat", (int)pid, (int)pid);
    return read_stat(path, stat, err);
}
