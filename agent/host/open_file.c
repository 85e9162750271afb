/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether a file is the one that a server writes to. */
#include "open_file.h"

#include <dirent.h>
#include <stdio.h>

#include <ovnha/daemon.h>

enum ovnha_tristate ovnha_server_has_open(const char *pidfile, const struct stat *file)
{
    const struct ovnha_daemon_paths paths = {.pidfile = pidfile};
    enum ovnha_tristate answer = OVNHA_UNKNOWN;
    struct ovnha_daemon daemon;
    char directory[64];

    if (ovnha_daemon_look(&paths, &daemon, NULL) != OVNHA_OK || daemon.pid <= 0 ||
        daemon.restarting) {
        return OVNHA_UNKNOWN;
    }
    snprintf(directory, sizeof directory, "/proc/%d/fd", (int)daemon.pid);
    DIR *fds = opendir(directory);

    if (!fds) {
        return OVNHA_UNKNOWN;
    }
    for (const struct dirent *entry; answer != OVNHA_YES && (entry = readdir(fds));) {
        struct stat found;

        if (entry->d_name[0] != '.' &&
            fstatat(dirfd(fds), entry->d_name, &found, 0) == 0) {
            answer = found.st_dev == file->st_dev && found.st_ino == file->st_ino
                         ? OVNHA_YES
                         : OVNHA_NO;
        }
    }
    closedir(fds);
    return answer;
}
