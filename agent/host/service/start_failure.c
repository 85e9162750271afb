/* SPDX-License-Identifier: Apache-2.0 */
/* Explains why a daemon exited during its start. */
#include "start_failure.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/base/proc.h"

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

static bool selinux_is_enforcing(void)
{
    char mode[4];

    (void)ovnha_read_beginning("/sys/fs/selinux/enforce", mode, sizeof mode);
    return mode[0] == '1';
}

/* Asks the kernel to validate a context whose type only selinux/ovnha.cil defines. */
static bool selinux_module_is_missing(void)
{
    static const char context[] = "system_u:object_r:ovnha_var_run_t:s0";
    const int fd = open("/sys/fs/selinux/context", O_RDWR | O_CLOEXEC);

    if (fd < 0) {
        return false;
    }
    const int errnum = write(fd, context, sizeof context) < 0 ? errno : 0;

    close(fd);
    return errnum == EINVAL;
}

/* The base policy confines ovsdb-server, but not ovn-northd. */
static bool selinux_prevents_start(const char *program)
{
    if (strcmp(program, "ovsdb-server") != 0) {
        return false;
    }
    if (!selinux_is_enforcing()) {
        return false;
    }
    return selinux_module_is_missing();
}

enum ovnha_result ovnha_start_failure(const char *program, const char *output,
                                      const char *log, struct ovnha_err *err)
{
    const char *message = find_message(program, output);
    const int errnum = message ? 0 : log_error(log);
    /* This comes first, because Pacemaker truncates a long exit reason. */
    const char *cause = selinux_prevents_start(program)
                            ? "SELinux is enforcing without the policy module ovnha "
                              "(install ovnha-selinux): "
                            : "";

    if (message) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s%s exited during its start: %.*s",
                          cause, program, (int)strcspn(message, "\n"), message);
    }
    if (errnum != 0) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s%s exited during its start: cannot open %s: %s", cause,
                          program, log, strerror(errnum));
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s%s exited during its start: see %s",
                      cause, program, log);
}
