/* SPDX-License-Identifier: Apache-2.0 */
/* Marks and recognizes a complete copy of a server's file. */
#include "file_origin.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#define ATTRIBUTE  "user.ovnha.origin"
#define VALUE_SIZE 48

/* The value has the copy's own inode too, because "cp -a" passes the attribute on. */
static bool format_value(int copy, uint64_t origin, char value[VALUE_SIZE])
{
    struct stat status;

    if (fstat(copy, &status) != 0) {
        return false;
    }
    snprintf(value, VALUE_SIZE, "%" PRIu64 " %" PRIu64, origin, (uint64_t)status.st_ino);
    return true;
}

void ovnha_file_origin_set(int copy, int original)
{
    char value[VALUE_SIZE];
    struct stat status;

    if (fstat(original, &status) == 0 && format_value(copy, status.st_ino, value)) {
        (void)fsetxattr(copy, ATTRIBUTE, value, strlen(value), 0);
    }
}

bool ovnha_file_origin_is(int fd, uint64_t inode)
{
    char found[VALUE_SIZE] = "", expected[VALUE_SIZE];

    return fgetxattr(fd, ATTRIBUTE, found, sizeof found - 1) > 0 &&
           format_value(fd, inode, expected) && strcmp(found, expected) == 0;
}
