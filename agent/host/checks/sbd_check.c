/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether sbd runs on this host. */
#include "sbd_check.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Returns 0 or an errno value.  An empty file gives an empty line. */
static int read_line(const char *path, char *line, int size)
{
    FILE *file = fopen(path, "re");

    if (!file) {
        return errno;
    }
    if (!fgets(line, size, file)) {
        line[0] = '\0';
    }
    fclose(file);
    return 0;
}

bool ovnha_sbd_is_absent(const char *pidfile)
{
    char line[128] = "", path[64];
    int errnum = read_line(pidfile, line, sizeof line);

    if (errnum == 0) {
        snprintf(path, sizeof path, "/proc/%ld/stat", strtol(line, NULL, 10));
        errnum = read_line(path, line, sizeof line);
    }
    if (errnum != 0) {
        return errnum == ENOENT;
    }
    const bool is_sbd = strstr(line, " (sbd) ") != NULL;
    const bool is_zombie = strstr(line, ") Z ") != NULL;

    return !is_sbd || is_zombie;
}
