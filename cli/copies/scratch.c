/* SPDX-License-Identifier: Apache-2.0 */
/* Provides a temporary directory that is shared with Open vSwitch programs. */
#include "scratch.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/base/common.h"
#include "cli/base/container.h"
#include "libovnha/base/close.h"

#define DIRECTORY  (O_RDONLY | O_DIRECTORY | O_CLOEXEC)
#define COPY_CHUNK ((size_t)1 << 24)

/* Takes over 'parent_fd', the descriptor of the directory 'parent' or -1. */
static enum ovnha_result create(struct ovnha_cli_scratch *scratch, int parent_fd,
                                const char *parent, const char *prefix,
                                struct ovnha_err *err)
{
    if (!ovnha_temporary_create(&scratch->directory, parent_fd, prefix)) {
        return ovnha_fail_errno(err, errno, "cannot create a temporary directory in %s",
                                parent);
    }
    scratch->fd = scratch->directory.fd;
    scratch->held_fd = -1;
    snprintf(scratch->path, sizeof scratch->path, "%.*s/%s", PATH_MAX / 2, parent,
             scratch->directory.name);
    return OVNHA_OK;
}

static enum ovnha_result create_shared(struct ovnha_cli_scratch *scratch, pid_t container,
                                       const char *resource, const char *purpose,
                                       struct ovnha_err *err)
{
    char parent[PATH_MAX];

    ovnha_state_directory(ovnha_cli_durable_dir(), resource, parent);
    if (!ovnha_cli_container_shares(container, parent)) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "the container does not have the host's %s: run 'ovnha doctor' "
                          "for the command that mounts it",
                          ovnha_cli_durable_dir());
    }
    return create(scratch, open(parent, DIRECTORY | O_NOFOLLOW), parent, purpose, err);
}

enum ovnha_result ovnha_cli_scratch_open(struct ovnha_cli_scratch *scratch,
                                         pid_t container, const char *resource,
                                         const char *purpose, struct ovnha_err *err)
{
    char prefix[64];

    if (scratch->path[0]) {
        return OVNHA_OK;
    }
    snprintf(prefix, sizeof prefix, "ovnha-%s", purpose);
    return container
               ? create_shared(scratch, container, resource, purpose, err)
               : create(scratch, open("/var/tmp", DIRECTORY), "/var/tmp", prefix, err);
}

void ovnha_cli_scratch_path(const struct ovnha_cli_scratch *scratch, const char *name,
                            char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%.*s/%s", PATH_MAX - NAME_MAX - 2, scratch->path, name);
}

enum ovnha_result ovnha_cli_scratch_copy(const struct ovnha_cli_scratch *scratch,
                                         const char *file, const char *name,
                                         struct ovnha_err *err)
{
    const int from = open(file, O_RDONLY | O_CLOEXEC);
    const int to = from >= 0 ? openat(scratch->fd, name,
                                      O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)
                             : -1;
    ssize_t n = to >= 0 ? 1 : -1;

    while (n > 0) {
        n = sendfile(to, from, NULL, COPY_CHUNK);
    }
    const int errnum = errno;

    ovnha_close(from);
    ovnha_close(to);
    return n == 0 ? OVNHA_OK
                  : ovnha_fail_errno(err, errnum, "cannot copy %s to %s", file,
                                     scratch->path);
}

enum ovnha_result ovnha_cli_scratch_hold(struct ovnha_cli_scratch *scratch,
                                         const char *name, char path[PATH_MAX],
                                         struct ovnha_err *err)
{
    struct stat status;

    ovnha_close(scratch->held_fd);
    scratch->held_fd = openat(scratch->fd, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (scratch->held_fd < 0 || fstat(scratch->held_fd, &status) != 0 ||
        !S_ISREG(status.st_mode)) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s/%s is missing or not a regular file",
                          scratch->path, name);
    }
    snprintf(path, PATH_MAX, "/proc/self/fd/%d", scratch->held_fd);
    return OVNHA_OK;
}

void ovnha_cli_scratch_close(struct ovnha_cli_scratch *scratch)
{
    if (!scratch->path[0]) {
        return;
    }
    ovnha_close(scratch->held_fd);
    ovnha_temporary_remove(&scratch->directory);
    scratch->path[0] = '\0';
}
