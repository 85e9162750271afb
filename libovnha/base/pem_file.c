/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a PEM file into text that is fit for a C string and for JSON. */
#include "pem_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MAX_FILE_SIZE (4L * 1024 * 1024)

#define BYTE_ORDER_MARK "\xef\xbb\xbf"

static bool begins_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* OpenSSL reads a line up to its first NUL, and ignores bytes above 127 where it ignores
 * spaces. */
static void copy_line(char *to, const char *line, size_t length)
{
    const size_t visible = strnlen(line, length);

    for (size_t i = 0; i < length; i++) {
        const bool is_kept = i < visible ? (unsigned char)line[i] < 128 : line[i] == '\n';

        to[i] = (char)(is_kept ? line[i] : ' ');
    }
}

/* OpenSSL skips a byte order mark only where it begins to look for a block. */
static void clean(char *text, size_t size)
{
    const char *line = text, *end = text + size;
    bool may_have_mark = true;

    while (line < end) {
        if (may_have_mark) {
            line += begins_with(line, BYTE_ORDER_MARK) ? strlen(BYTE_ORDER_MARK) : 0;
        }
        const char *newline = memchr(line, '\n', (size_t)(end - line));
        const size_t length = (size_t)((newline ? newline + 1 : end) - line);

        may_have_mark = begins_with(line, "-----END ");
        copy_line(text, line, length);
        text += length;
        line += length;
    }
    memset(text, 0, (size_t)(end - text));
}

static char *read_open_file(int fd, const char *path, struct ovnha_err *err)
{
    struct stat file;

    if (fstat(fd, &file) != 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", path);
        return NULL;
    }
    const bool is_usable = S_ISREG(file.st_mode) && file.st_size <= MAX_FILE_SIZE;

    if (!is_usable) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "%s must be a PEM file of at most 4 MB", path);
        return NULL;
    }
    char *text = calloc((size_t)file.st_size + 1, 1);
    const ssize_t size = text ? read(fd, text, (size_t)file.st_size) : -1;

    if (size < 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", path);
        free(text);
        return NULL;
    }
    clean(text, (size_t)size);
    return text;
}

char *ovnha_pem_file_read(const char *path, struct ovnha_err *err)
{
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

    if (fd < 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", path);
        return NULL;
    }
    char *text = read_open_file(fd, path, err);

    close(fd);
    return text;
}

void ovnha_pem_file_free(char *text)
{
    if (text) {
        explicit_bzero(text, strlen(text));
        free(text);
    }
}
