/* SPDX-License-Identifier: Apache-2.0 */
/* Waits for a program for as long as it works. */
#include "program_wait.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "agent/state/record_file.h"
#include "libovnha/base/patience.h"
#include "progress.h"

#define LOOK_MS 100

/* Returns 0 if it has none. */
static pid_t first_child(pid_t pid)
{
    char path[64], text[16];

    snprintf(path, sizeof path, "/proc/%d/task/%d/children", (int)pid, (int)pid);
    (void)ovnha_text_file_read(path, text, sizeof text, NULL);
    return (pid_t)strtol(text, NULL, 10);
}

/* A program in a container is a descendant of its launcher. */
static unsigned read_activity(pid_t pid)
{
    unsigned activity = 0;

    for (; pid > 0; pid = first_child(pid)) {
        activity += ovnha_server_progress_read(pid).activity;
    }
    return activity;
}

int ovnha_cli_await_program(pid_t pid, const char *what, int fd, ovnha_msec silence_ms)
{
    ovnha_msec checked_at = ovnha_now(), active_at = checked_at;
    int status = W_EXITCODE(1, 0); /* if waitpid() fails */
    unsigned activity = 0;
    struct stat st;

    while (waitpid(pid, &status, WNOHANG) == 0) {
        if (fstat(fd, &st) == 0) {
            ovnha_activity_step("Saving %s: %lld KiB", what,
                                (long long)(st.st_size / 1024));
        }
        if (ovnha_now() - checked_at >= OVNHA_PATIENCE_STEP_MS) {
            const unsigned before = activity;

            activity = read_activity(pid);
            checked_at = ovnha_now();
            active_at = activity != before ? checked_at : active_at;
        }
        if (checked_at - active_at >= silence_ms) {
            kill(pid, SIGKILL);
            waitpid(pid, &status, 0);
            break;
        }
        (void)poll(NULL, 0, LOOK_MS);
    }
    return status;
}
