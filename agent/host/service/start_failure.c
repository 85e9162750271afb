/* SPDX-License-Identifier: Apache-2.0 */
/* Explains why a daemon exited during its start. */
#include "start_failure.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <string.h>
#include <unistd.h>

/* Open vSwitch programs print a fatal error as "PROGRAM: MESSAGE". */
static const char *find_message(const char *program, const char *output)
{
    const size_t length = strlen(program);

    for (const char *at = strstr(output, program); at; at = strstr(at + 1, program)) {
        if ((at == output || at[-1] == '\n') && strncmp(at + length, ": ", 2) == 0) {
            return at + length + 2;
        }
    }
    return NULL;
}

/* A daemon that cannot open its log file exits without a message. */
static int log_error(const char *log)
{
    const bool existed = access(log, F_OK) == 0;
    const int create = existed ? 0 : O_CREAT | O_NOFOLLOW;
    const int fd = open(log, O_WRONLY | O_APPEND | O_NONBLOCK | O_CLOEXEC | create, 0640);

    if (fd < 0) {
        return errno;
    }
    close(fd);
    if (!existed) {
        unlink(log);
    }
    return 0;
}

enum ovnha_result ovnha_start_failure(const char *program, const char *output,
                                      const char *log, struct ovnha_err *err)
{
    const char *message = find_message(program, output);
    const int errnum = message ? 0 : log_error(log);

    if (message) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s exited during its start: %.*s",
                          program, (int)strcspn(message, "\n"), message);
    }
    if (errnum != 0) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s exited during its start: cannot open %s: %s", program, log,
                          strerror(errnum));
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s exited during its start: see %s",
                      program, log);
}
