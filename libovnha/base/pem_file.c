/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a PEM file into text that is fit for a C string and for JSON. */
#include "pem_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "cleanup.h"

constexpr off_t max_file_size = 4L * 1024 * 1024;

/* Only OpenSSL interprets the text.  The bytes that JSON cannot carry become spaces,
 * which it treats alike.  It reads a line only up to the first NUL. */
static void blank_invalid_bytes(char *text, size_t size)
{
    bool follows_nul = false;

    for (size_t i = 0, length; i < size; i += length) {
        unsigned code;

        length = ovnha_text_decode(text + i, &code);
        if (text[i] == '\0') {
            follows_nul = true;
        } else if (text[i] == '\n') {
            follows_nul = false;
        }
        if (follows_nul || code == 0) {
            memset(text + i, ' ', length);
        }
    }
}

char *ovnha_pem_file_read(const char *path, struct ovnha_err *err)
{
    OVNHA_AUTO_CLOSE const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    struct stat file;

    if (fd < 0 || fstat(fd, &file) != 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", path);
        return nullptr;
    }
    if (!S_ISREG(file.st_mode) || file.st_size > max_file_size) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "%s must be a PEM file of at most 4 MB", path);
        return nullptr;
    }
    char *text = calloc((size_t)file.st_size + 1, 1);
    const ssize_t size = text ? read(fd, text, (size_t)file.st_size) : -1;

    if (size < 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", path);
        free(text);
        return nullptr;
    }
    blank_invalid_bytes(text, (size_t)size);
    return text;
}

void ovnha_pem_file_free(char *text)
{
    if (text) {
        explicit_bzero(text, strlen(text));
        free(text);
    }
}
