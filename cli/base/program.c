/* SPDX-License-Identifier: Apache-2.0 */
/* The distribution's programs: ovsdb-client and ovsdb-tool. */
#include "program.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/spawn.h>

#include "libovnha/base/patience.h"
#include "libovnha/base/subprocess.h"
#include "container_exec.h"
#include "program_wait.h"
#include "progress.h"

#define OUTPUT_LIMIT ((size_t)2 * 1024 * 1024 * 1024)

/*
 * Into a file.
 */

/* A program's messages would otherwise be appended to the progress line. */
static void print_errors(int errors)
{
    char text[4096];
    ssize_t n;

    for (off_t at = 0; (n = pread(errors, text, sizeof text, at)) > 0; at += n) {
        ovnha_activity_hide();
        fwrite(text, 1, (size_t)n, stderr);
    }
}

enum ovnha_result ovnha_cli_run(pid_t container, const char *const *argv, int fd,
                                const char *what, struct ovnha_err *err)
{
    struct ovnha_cli_command command;
    pid_t pid;
    const int errors = memfd_create("errors", MFD_CLOEXEC);
    const struct ovnha_program program = {
        .argv = ovnha_cli_container_command(container, argv, &command),
        .stdout_fd = fd,
        .stderr_fd = errors};
    const int rc = ovnha_subprocess_exec(&program, &pid);
    const int status =
        rc == 0 ? ovnha_cli_await_program(pid, what, fd, OVNHA_SILENCE_MS) : 0;

    if (errors >= 0) {
        print_errors(errors);
        close(errors);
    }
    if (rc != 0) {
        return ovnha_fail_errno(err, rc, "cannot run %s", program.argv[0]);
    }
    if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
        return OVNHA_OK;
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s: %s %s %d", what, argv[0],
                      WIFSIGNALED(status) ? "was terminated by signal"
                                          : "failed with exit code",
                      WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
}

/*
 * Into memory.
 */

enum ovnha_result ovnha_cli_capture(pid_t container, const char *const *argv, char **text,
                                    struct ovnha_err *err)
{
    struct ovnha_cli_command command;
    const struct ovnha_spawn spawn = {
        .argv = ovnha_cli_container_command(container, argv, &command)};
    const enum ovnha_result result =
        ovnha_spawn_capture(&spawn, text, OUTPUT_LIMIT, OVNHA_NO_DEADLINE, err);

    if (result == OVNHA_OK && **text && (*text)[strlen(*text) - 1] == '\n') {
        (*text)[strlen(*text) - 1] = '\0';
    }
    return result;
}
