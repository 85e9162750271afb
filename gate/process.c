/* SPDX-License-Identifier: Apache-2.0 */
#include "process.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/capability.h>
#include <pwd.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "log.h"

static bool is_number(const char *text)
{
    return text[0] && strlen(text) < 10 && !text[strspn(text, "0123456789")];
}

static gid_t find_group(const char *name)
{
    const struct group *group =
        is_number(name) ? getgrgid((gid_t)strtoul(name, NULL, 10)) : getgrnam(name);

    if (!group) {
        gate_fatal("unknown group '%s': create it or change --user", name);
    }
    return group->gr_gid;
}

struct gate_user gate_user_find(const char *text)
{
    struct gate_user user = {.uid = geteuid(), .gid = getegid()};

    if (!text && user.uid != 0) {
        return user;
    }
    ovnha_text_copy(user.name, sizeof user.name, text ? text : "nobody");
    user.name[strcspn(user.name, ":")] = '\0';
    const struct passwd *entry = is_number(user.name)
                                     ? getpwuid((uid_t)strtoul(user.name, NULL, 10))
                                     : getpwnam(user.name);
    const char *colon = text ? strchr(text, ':') : NULL;

    if (!entry) {
        gate_fatal("unknown user '%s': create it or change --user", user.name);
    }
    ovnha_text_copy(user.name, sizeof user.name, entry->pw_name);
    user.uid = entry->pw_uid;
    user.gid = colon && colon[1] ? find_group(colon + 1) : entry->pw_gid;
    return user;
}

static bool has_capabilities(uint32_t wanted)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct own[_LINUX_CAPABILITY_U32S_3] = {0};

    return syscall(SYS_capget, &header, own) == 0 &&
           (own[0].effective & wanted) == wanted;
}

/* The call has no effect for a user that the user namespace lacks. */
static bool is_mapped(uid_t uid)
{
    const uid_t own = (uid_t)setfsuid(uid);

    return (uid_t)setfsuid(own) == uid;
}

struct gate_user gate_user_nobody_if_possible(void)
{
    const struct gate_user own = {.uid = geteuid(), .gid = getegid()};
    const struct passwd *nobody = getpwnam("nobody");

    if (!nobody) {
        return own;
    }
    if (!has_capabilities(CAP_TO_MASK(CAP_SETUID) | CAP_TO_MASK(CAP_SETGID) |
                          CAP_TO_MASK(CAP_CHOWN))) {
        return own;
    }
    return is_mapped(nobody->pw_uid) ? gate_user_find(NULL) : own;
}

static bool change_user(const struct gate_user *user)
{
    return (user->uid == geteuid() && user->gid == getegid()) ||
           (initgroups(user->name, user->gid) == 0 &&
            setresgid(user->gid, user->gid, user->gid) == 0 &&
            setresuid(user->uid, user->uid, user->uid) == 0);
}

static bool drop_capabilities(void)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = {0};

    return syscall(SYS_capset, &header, none) == 0 &&
           prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0;
}

void gate_drop_privileges(const struct gate_user *user)
{
    if (!change_user(user)) {
        gate_fatal("cannot change to user %s: %s; the %s needs CAP_SETUID and CAP_SETGID",
                   user->name, strerror(errno), gate_program());
    }
    if (!drop_capabilities()) {
        gate_fatal("cannot drop capabilities: %s", strerror(errno));
    }
}

void gate_lock_pidfile(const char *path)
{
    const int fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644);
    const struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    struct stat st;

    if (fd < 0) {
        gate_fatal("cannot create %s: %s", path, strerror(errno));
    }
    if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode) || st.st_nlink > 1) {
        gate_fatal("%s is a link or a special file; remove it", path);
    }
    if (fcntl(fd, F_SETLK, &lock) != 0) {
        if (errno != EAGAIN && errno != EACCES) {
            gate_fatal("cannot lock %s: %s", path, strerror(errno));
        }
        gate_fatal("cannot lock %s: another %s is running; stop it first", path,
                   gate_program());
    }
    if (ftruncate(fd, 0) != 0 || dprintf(fd, "%ld\n", (long)getpid()) < 0) {
        gate_fatal("cannot write %s: %s", path, strerror(errno));
    }
}

size_t gate_raise_file_limit(void)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        gate_fatal("cannot read the limit on open files: %s", strerror(errno));
    }
    const struct rlimit raised = {limit.rlim_max, limit.rlim_max};

    return setrlimit(RLIMIT_NOFILE, &raised) == 0 ? limit.rlim_max : limit.rlim_cur;
}
