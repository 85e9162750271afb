/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes what has happened to a file of a backup in storage or in transit. */
#include "saved_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/base/shell_word.h"

static const struct ovnha_packing packings[] = {
    {0, "\x1f\x8b", "gzip", "gzip", ".gz"},
    {0, "\xfd\x37zXZ", "xz", "xz", ".xz"},
    {0, "BZh", "bzip2", "bzip2", ".bz2"},
    {0, "\x28\xb5\x2f\xfd", "zstd", "zstd", ".zst"},
    {0, "PK\x03\x04", "zip", "unzip", NULL},
    {257, "ustar", "tar", "tar -xf", NULL},
};

#define N_PACKINGS (sizeof packings / sizeof packings[0])

static bool is_database(const char *head)
{
    return strncmp(head, "OVSDB ", strlen("OVSDB ")) == 0;
}

const struct ovnha_packing *ovnha_saved_file_peek(const char *path,
                                                  char head[OVNHA_SAVED_HEAD_SIZE])
{
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

    memset(head, 0, OVNHA_SAVED_HEAD_SIZE);
    if (fd >= 0) {
        (void)!pread(fd, head, OVNHA_SAVED_HEAD_SIZE - 1, 0);
        close(fd);
    }
    for (size_t i = 0; i < N_PACKINGS && !is_database(head); i++) {
        if (memcmp(head + packings[i].offset, packings[i].magic,
                   strlen(packings[i].magic)) == 0) {
            return &packings[i];
        }
    }
    return NULL;
}

static enum ovnha_result explain_missing(const char *path, struct ovnha_err *err)
{
    char packed[PATH_MAX + 8];

    for (size_t i = 0; i < N_PACKINGS && packings[i].suffix; i++) {
        snprintf(packed, sizeof packed, "%s%s", path, packings[i].suffix);
        if (access(packed, F_OK) == 0) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED,
                              "%s is compressed with %s; try again after: %s -d %s",
                              packed, packings[i].name, packings[i].tool,
                              OVNHA_SHELL(packed));
        }
    }
    return ovnha_fail(
        err, OVNHA_ERR_REFUSED,
        "%s is missing: check the path, and copy the whole directory of the "
        "backup",
        path);
}

enum ovnha_result ovnha_saved_file_check(const char *path, struct ovnha_err *err)
{
    char head[OVNHA_SAVED_HEAD_SIZE];
    const struct ovnha_packing *packing = ovnha_saved_file_peek(path, head);

    if (access(path, R_OK) != 0) {
        return errno == ENOENT ? explain_missing(path, err)
                               : ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    if (packing && packing->suffix) {
        return ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "%s is compressed with %s; try again after: f=%s; %s -dc <\"$f\" "
            ">\"$f.new\" && mv \"$f.new\" \"$f\"",
            path, packing->name, OVNHA_SHELL(path), packing->tool);
    }
    if (is_database(head) && strncmp(head + strcspn(head, "\r\n"), "\r\n", 2) == 0) {
        return ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "%s was converted to CRLF line endings; try again after: sed -i "
            "'s/\\r$//' %s",
            path, OVNHA_SHELL(path));
    }
    return OVNHA_OK;
}
