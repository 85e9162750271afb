/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the account that the servers run as, and acts on its behalf. */
#include "server_user.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/database.h>

#include "libovnha/base/close.h"
#include "libovnha/base/env_file.h"
#include "libovnha/base/subprocess.h"

/* UID_MIN of login.defs(5) on all supported distributions. */
#define FIRST_LOGIN_UID 1000
#define NOBODY_UID      65534

static struct ovnha_server_user caller(void)
{
    return (struct ovnha_server_user){.uid = geteuid(), .gid = getegid()};
}

/* ovn-ctl takes a user without a group for the name of both, so both are named. */
static void set(struct ovnha_server_user *user, const struct passwd *account,
                const struct group *group)
{
    user->uid = account->pw_uid;
    user->gid = group->gr_gid;
    snprintf(user->name, sizeof user->name, "%s:%s", account->pw_name, group->gr_name);
}

static enum ovnha_result find_by_name(const char *configured,
                                      struct ovnha_server_user *user,
                                      struct ovnha_err *err)
{
    const char *colon = strchr(configured, ':');
    char name[OVNHA_SERVER_USER_SIZE];

    snprintf(name, sizeof name, "%.*s", (int)strcspn(configured, ":"), configured);
    const struct passwd *account = getpwnam(name);
    const struct group *group = !account ? NULL
                                : colon  ? getgrnam(colon + 1)
                                         : getgrgid(account->pw_gid);

    if (!group) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "ovn_user: '%s': this node has no such %s: create it, or "
                          "change the parameter",
                          configured, account ? "group" : "user");
    }
    set(user, account, group);
    return OVNHA_OK;
}

/* Files that an administrator has moved here from a home directory must not make the
 * servers run as that person. */
static bool is_service_account(uid_t uid)
{
    return uid != 0 && (uid < FIRST_LOGIN_UID || uid == NOBODY_UID);
}

/* The databases decide, because a package update may reset the directory's owner. */
static bool find_owner(const char *directory, struct stat *owned)
{
    bool has_root_database = false;

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        char path[PATH_MAX];

        snprintf(path, sizeof path, "%s/%s.db", directory, ovnha_databases[i].basename);
        if (stat(path, owned) == 0 && is_service_account(owned->st_uid)) {
            return true;
        }
        has_root_database |= stat(path, owned) == 0 && owned->st_uid == 0;
    }
    return !has_root_database && stat(directory, owned) == 0 &&
           is_service_account(owned->st_uid);
}

/* ovsdb-server accepts names only, so an owner without a name is not kept. */
static void find_by_owner(const char *directory, struct ovnha_server_user *user)
{
    struct stat owned;

    if (!find_owner(directory, &owned)) {
        return;
    }
    const struct passwd *account = getpwuid(owned.st_uid);
    const struct group *group = owned.st_gid != 0 ? getgrgid(owned.st_gid) : NULL;

    if (account && !group) {
        group = getgrgid(account->pw_gid);
    }
    if (account && group) {
        set(user, account, group);
    }
}

enum ovnha_result ovnha_server_user_find(const char *configured, const char *directory,
                                         struct ovnha_server_user *user,
                                         struct ovnha_err *err)
{
    *user = caller();
    if (configured[0]) {
        return find_by_name(configured, user, err);
    }
    if (directory && geteuid() == 0) {
        find_by_owner(directory, user);
    }
    return OVNHA_OK;
}

static bool has_database(const char *directory)
{
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        char path[PATH_MAX];

        snprintf(path, sizeof path, "%s/%s.db", directory, ovnha_databases[i].basename);
        if (access(path, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

enum ovnha_result ovnha_server_user_for_databases(const char *configured,
                                                  const char *directory,
                                                  struct ovnha_server_user *user,
                                                  struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_server_user_find(configured, directory, user, err);
    char name[OVNHA_SERVER_USER_SIZE] = "";
    struct ovnha_server_user packaged = {0};

    if (!configured[0] && !user->name[0] && geteuid() == 0 && directory &&
        !has_database(directory)) {
        ovnha_env_file_get("/etc/sysconfig/ovn", "OVN_USER_ID", name, sizeof name);
    }
    if (name[0] && find_by_name(name, &packaged, NULL) == OVNHA_OK &&
        is_service_account(packaged.uid)) {
        *user = packaged;
    }
    return result;
}

enum ovnha_result ovnha_server_user_of_process(pid_t pid, struct ovnha_server_user *user,
                                               struct ovnha_err *err)
{
    struct stat process;
    char path[64];

    *user = caller();
    snprintf(path, sizeof path, "/proc/%d", (int)pid);
    if (stat(path, &process) != 0) {
        return ovnha_fail_errno(err, errno, "cannot find the user of process %d",
                                (int)pid);
    }
    user->uid = process.st_uid;
    user->gid = process.st_gid;
    snprintf(user->name, sizeof user->name, "%u:%u", (unsigned)user->uid,
             (unsigned)user->gid);
    return OVNHA_OK;
}

bool ovnha_server_user_is_unprivileged(const struct ovnha_server_user *user)
{
    return geteuid() == 0 && (user->uid != 0 || user->gid != getegid());
}

enum ovnha_result ovnha_server_user_give(const struct ovnha_server_user *user,
                                         const char *path, struct ovnha_err *err)
{
    const int fd = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    enum ovnha_result result = OVNHA_OK;
    struct stat file;

    if (fd < 0 || fstat(fd, &file) != 0) {
        result = errno == ENOENT
                     ? ovnha_fail(err, OVNHA_ERR_MISSING, "%s does not exist", path)
                     : ovnha_fail_errno(err, errno, "cannot open %s", path);
    } else if (!S_ISREG(file.st_mode) && !S_ISDIR(file.st_mode)) {
        result = ovnha_fail(err, OVNHA_ERR_REFUSED,
                            "%s is not a regular file or a directory: remove it", path);
    } else if (ovnha_server_user_is_unprivileged(user) &&
               (file.st_uid != user->uid || file.st_gid != user->gid) &&
               fchownat(fd, "", user->uid, user->gid, AT_EMPTY_PATH) != 0) {
        result = ovnha_fail_errno(err, errno, "cannot change the owner of %s to %s", path,
                                  user->name);
    }
    ovnha_close(fd);
    return result;
}

struct outcome {
    enum ovnha_result result;
    struct ovnha_err err;
};

struct task {
    const struct ovnha_server_user *user;
    ovnha_server_user_work *work;
    const void *aux;
};

static int run_child(int fd, void *aux)
{
    const struct task *task = aux;
    const struct ovnha_server_user *user = task->user;
    struct outcome outcome = {.result = OVNHA_OK};

    outcome.result =
        setgroups(0, NULL) == 0 && setgid(user->gid) == 0 && setuid(user->uid) == 0
            ? task->work(task->aux, &outcome.err)
            : ovnha_fail_errno(&outcome.err, errno, "cannot switch to user %s",
                               user->name);
    return write(fd, &outcome, sizeof outcome) != sizeof outcome;
}

static enum ovnha_result await_child(pid_t pid, int fd, struct ovnha_err *err)
{
    struct outcome outcome;
    ssize_t n;

    while ((n = read(fd, &outcome, sizeof outcome)) < 0 && errno == EINTR) {
    }
    while (waitpid(pid, NULL, 0) < 0 && errno == EINTR) {
    }
    if (n != sizeof outcome) {
        return ovnha_fail(err, OVNHA_ERR_LOST, "process %d exited without a result",
                          (int)pid);
    }
    return outcome.result == OVNHA_OK ? OVNHA_OK
                                      : ovnha_fail(err, outcome.result, "%.*s",
                                                   OVNHA_ERR_SIZE - 1, outcome.err.text);
}

enum ovnha_result ovnha_server_user_run(const struct ovnha_server_user *user,
                                        ovnha_server_user_work *work, const void *aux,
                                        struct ovnha_err *err)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_PARENT};
    struct task task = {.user = user, .work = work, .aux = aux};
    struct ovnha_subprocess child;

    if (!ovnha_server_user_is_unprivileged(user)) {
        return work(aux, err);
    }
    const enum ovnha_subprocess_result started =
        ovnha_subprocess_call(&options, run_child, &task, &child);

    if (started == OVNHA_SUBPROCESS_NO_CHANNEL) {
        return ovnha_fail_errno(err, errno, "cannot create a pipe");
    }
    if (started != OVNHA_SUBPROCESS_STARTED) {
        return ovnha_fail_errno(err, errno, "cannot fork");
    }
    const enum ovnha_result result = await_child(child.pid, child.fd, err);

    close(child.fd);
    return result;
}
