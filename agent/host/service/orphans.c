/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and terminates daemons that have lost their pidfile and control socket. */
#include "orphans.h"

#include <dirent.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/process_handle.h>

#include "agent/base/log.h"
#include "libovnha/base/file_access.h"
#include "libovnha/base/proc.h"

#define COMMAND_LINE_MAX 8192
#define TERM_MS          1000

/* /var/run is a link to /run, and builds of ovn-ctl use either. */
static const char *canonical(const char *path)
{
    return strncmp(path, "/var/run/", strlen("/var/run/")) == 0 ? path + strlen("/var")
                                                                : path;
}

static bool has_option(const char *arguments, size_t length, const char *option,
                       const char *value)
{
    for (const char *at = arguments; at < arguments + length; at += strlen(at) + 1) {
        if (strncmp(at, option, strlen(option)) == 0 &&
            strcmp(canonical(at + strlen(option)), canonical(value)) == 0) {
            return true;
        }
    }
    return false;
}

static bool shares_mount_namespace(pid_t pid)
{
    char path[64];

    snprintf(path, sizeof path, "/proc/%d/ns/mnt", (int)pid);
    return ovnha_is_same_file("/proc/self/ns/mnt", path);
}

static bool is_program(const char *path, const char *program)
{
    const char *slash = strrchr(path, '/');

    return strcmp(slash ? slash + 1 : path, program ? program : "ovsdb-server") == 0;
}

bool ovnha_orphan_matches(pid_t pid, const struct ovnha_orphan_signature *signature)
{
    char path[64], arguments[COMMAND_LINE_MAX];

    snprintf(path, sizeof path, "/proc/%d/cmdline", (int)pid);
    const ssize_t n = ovnha_read_beginning(path, arguments, sizeof arguments);

    return n > 0 && is_program(arguments, signature->program) &&
           has_option(arguments, (size_t)n, "--pidfile=", signature->pidfile) &&
           (!signature->source ||
            has_option(arguments, (size_t)n, "--sync-from=", signature->source)) &&
           shares_mount_namespace(pid);
}

static bool ends_after(int pidfd, int signal, ovnha_msec deadline)
{
    return ovnha_process_signal(pidfd, signal) == 0
               ? ovnha_process_wait(pidfd, deadline) > 0
               : errno == ESRCH;
}

/* The pid may have been reused before it was pinned, so it is checked again. */
static bool end(pid_t pid, const struct ovnha_orphan_signature *signature,
                ovnha_msec deadline)
{
    const ovnha_msec grace = ovnha_deadline_after(ovnha_now(), TERM_MS);
    const int pidfd = ovnha_process_pin(pid);
    bool ended = true;

    if (pidfd < 0) {
        return errno == ESRCH;
    }
    if (ovnha_orphan_matches(pid, signature)) {
        ovnha_log(LOG_WARNING, "terminating process %d, whose pidfile %s is missing",
                  (int)pid, signature->pidfile);
        ended = ends_after(pidfd, SIGTERM, grace < deadline ? grace : deadline) ||
                ends_after(pidfd, SIGKILL, deadline);
    }
    close(pidfd);
    return ended;
}

enum ovnha_result ovnha_orphans_end(const struct ovnha_orphan_signature *signature,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    DIR *processes = opendir("/proc");
    enum ovnha_result result = OVNHA_OK;

    if (!processes) {
        return ovnha_fail_errno(err, errno, "cannot read /proc");
    }
    for (const struct dirent *entry; (entry = readdir(processes));) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

        if (pid > 1 && ovnha_orphan_matches(pid, signature) &&
            !end(pid, signature, deadline)) {
            result =
                ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                           "cannot terminate process %d, whose pidfile %s is missing",
                           (int)pid, signature->pidfile);
        }
    }
    closedir(processes);
    return result;
}
