/* SPDX-License-Identifier: Apache-2.0 */
#include "socket_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "libovnha/base/close.h"
#include "libovnha/ovsdb/unix_bind.h"
#include "log.h"

int gate_socket_file_give(const char *path, uid_t user, gid_t group)
{
    const int fd = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    struct stat st;

    if (fd < 0) {
        return -1;
    }
    /* Whoever can write to the directory must not get us to give away another file. */
    if (fstat(fd, &st) != 0 || !S_ISSOCK(st.st_mode) || st.st_nlink != 1) {
        gate_fatal("%s must be a socket, not a link or another file", path);
    }
    if (geteuid() == 0 && fchownat(fd, "", user, group, AT_EMPTY_PATH) != 0) {
        gate_fatal("cannot change the owner of %s: %s", path, strerror(errno));
    }
    return fd;
}

static bool bind_with_mode(int fd, const char *path, mode_t mode)
{
    struct stat st;

    if (lstat(path, &st) == 0 && S_ISSOCK(st.st_mode)) {
        (void)unlink(path);
    }
    const mode_t mask = umask(~mode & ACCESSPERMS);
    const bool is_bound = ovnha_unix_bind(fd, path) == 0;

    umask(mask);
    return is_bound;
}

/* The path may come from a Connection row, so it gets no more rights than the server. */
static bool bind_as_owner(int fd, const char *path, const struct stat *access)
{
    const gid_t own_group = (gid_t)setfsgid(access->st_gid);
    const uid_t own_user = (uid_t)setfsuid(access->st_uid);
    const bool is_bound = bind_with_mode(fd, path, access->st_mode);
    const int error = errno;

    setfsuid(own_user);
    setfsgid(own_group);
    errno = error;
    return is_bound;
}

int gate_socket_file_listen(const char *path, const char *model)
{
    const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    struct stat access;

    if (fd < 0) {
        return -1;
    }
    if (!model || lstat(model, &access) != 0 || S_ISLNK(access.st_mode)) {
        access = (struct stat){.st_uid = geteuid(), .st_gid = getegid(), .st_mode = 0600};
    }
    if (!bind_as_owner(fd, path, &access) || listen(fd, INT_MAX) != 0) {
        ovnha_close(fd);
        return -1;
    }
    return fd;
}
