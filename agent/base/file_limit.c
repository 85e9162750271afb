/* SPDX-License-Identifier: Apache-2.0 */
/* Raises and reads a process's limit on open files. */
#include "file_limit.h"

#include <dirent.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include "libovnha/base/proc.h"
#include "log.h"

void ovnha_file_limit_raise(pid_t pid)
{
    struct rlimit old;

    if (prlimit(pid, RLIMIT_NOFILE, NULL, &old) != 0 ||
        old.rlim_cur >= OVNHA_FILE_LIMIT) {
        return;
    }
    const struct rlimit wanted = {
        .rlim_cur = OVNHA_FILE_LIMIT,
        .rlim_max = old.rlim_max > OVNHA_FILE_LIMIT ? old.rlim_max : OVNHA_FILE_LIMIT};
    const struct rlimit permitted = {.rlim_cur = old.rlim_max, .rlim_max = old.rlim_max};

    /* Raising the hard limit takes CAP_SYS_RESOURCE, which a container may lack. */
    if (prlimit(pid, RLIMIT_NOFILE, &wanted, NULL) != 0 && old.rlim_cur < old.rlim_max &&
        prlimit(pid, RLIMIT_NOFILE, &permitted, NULL) == 0) {
        ovnha_log(LOG_INFO,
                  "the hard limit allows only %llu open files instead of %d, which "
                  "limits the number of clients",
                  (unsigned long long)old.rlim_max, OVNHA_FILE_LIMIT);
    }
}

/* -1 if the directory cannot be read. */
static int64_t count_descriptors(const char *path)
{
    struct stat st;
    int64_t n = 0;

    /* Since Linux 6.2 the size is the count, which spares listing thousands. */
    if (stat(path, &st) == 0 && st.st_size > 0) {
        return st.st_size;
    }
    DIR *directory = opendir(path);

    if (!directory) {
        return -1;
    }
    for (const struct dirent *entry; (entry = readdir(directory));) {
        n += entry->d_name[0] != '.';
    }
    closedir(directory);
    return n;
}

/* prlimit() needs CAP_SYS_RESOURCE for a process of another user; this does not. */
static bool read_limit(pid_t pid, int64_t *limit)
{
    char text[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, "limits", text);
    *limit = (int64_t)ovnha_proc_field(text, "Max open files", 10);
    return *limit > 0;
}

bool ovnha_file_limit_usage(pid_t pid, int64_t *used, int64_t *limit)
{
    char path[64];

    if (pid <= 0 || !read_limit(pid, limit)) {
        return false;
    }
    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    *used = count_descriptors(path);
    return *used >= 0;
}
