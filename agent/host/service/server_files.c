/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares directories and files for a daemon that runs as an unprivileged user. */
#include "server_files.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/file_access.h"

#define PATH_SIZE (PATH_MAX + NAME_MAX + 2)

/* As in follow_symlinks() of Open vSwitch. */
#define LINKS_MAX 10

static bool is_link(const char *path)
{
    struct stat file;

    return lstat(path, &file) == 0 && S_ISLNK(file.st_mode);
}

static bool owns(const struct ovnha_server_user *user, const char *path)
{
    struct stat file;

    return stat(path, &file) == 0 && file.st_uid == user->uid;
}

static enum ovnha_result refuse_link(const struct ovnha_server_user *user,
                                     const char *link, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_REFUSED,
                      "%s is a symbolic link to a file that user %s does not own: remove "
                      "the link, or change the owner of its target",
                      link, user->name);
}

/* The length of the directory part, with its slash. */
static int directory_length(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash ? (int)(slash - path) + 1 : 0;
}

/* Unlike realpath(), this works for a target that does not exist yet. */
static void follow_links(const char *path, char target[PATH_SIZE])
{
    char next[PATH_MAX];
    ssize_t n;

    ovnha_text_copy(target, PATH_SIZE, path);
    for (int i = 0; i < LINKS_MAX && (n = readlink(target, next, sizeof next - 1)) > 0;
         i++) {
        const int kept = next[0] == '/' ? 0 : directory_length(target);

        next[n] = '\0';
        ovnha_text_copy(target + kept, PATH_SIZE - (size_t)kept, next);
    }
}

/* A link in a directory of root's is the administrator's. */
static bool is_in_roots_directory(const char *path)
{
    char parent[PATH_MAX];
    struct stat directory;

    snprintf(parent, sizeof parent, "%.*s", directory_length(path), path);
    return stat(parent, &directory) == 0 && directory.st_uid == 0 &&
           !(directory.st_mode & (S_IWGRP | S_IWOTH));
}

enum ovnha_result ovnha_server_files_give_directory(const struct ovnha_server_user *user,
                                                    const char *directory,
                                                    struct ovnha_err *err)
{
    char path[PATH_MAX], real[PATH_MAX];

    if (!ovnha_server_user_is_unprivileged(user)) {
        return OVNHA_OK;
    }
    /* A trailing slash would make the kernel follow a link. */
    ovnha_text_copy(path, sizeof path, directory);
    for (size_t n = strlen(path); n > 1 && path[n - 1] == '/'; n--) {
        path[n - 1] = '\0';
    }
    (void)ovnha_make_parents(path);
    (void)mkdir(path, 0755);
    if (!is_link(path)) {
        return ovnha_server_user_give(user, path, err);
    }
    if (is_in_roots_directory(path) && realpath(path, real)) {
        return ovnha_server_user_give(user, real, err);
    }
    return owns(user, path) ? OVNHA_OK : refuse_link(user, path, err);
}

/* The database, its lock and temporary files, and the backup that ovn-ctl writes. */
static bool belongs_to(const char *name, const char *database)
{
    return strncmp(name + (name[0] == '.'), database, strlen(database)) == 0;
}

static enum ovnha_result give_companions(const struct ovnha_server_user *user,
                                         const char *directory, const char *database,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    DIR *entries = opendir(directory);
    char path[PATH_SIZE];

    if (!entries) {
        return ovnha_fail_errno(err, errno, "cannot read %s", directory);
    }
    for (const struct dirent *entry = readdir(entries); entry && result == OVNHA_OK;
         entry = readdir(entries)) {
        if (!belongs_to(entry->d_name, database)) {
            continue;
        }
        snprintf(path, sizeof path, "%s/%s", directory, entry->d_name);
        if (!is_link(path)) {
            result = ovnha_server_user_give(user, path, err);
            result = result == OVNHA_ERR_MISSING ? OVNHA_OK : result;
        } else if (strcmp(entry->d_name, database) != 0 && !owns(user, path)) {
            result = refuse_link(user, path, err);
        }
    }
    closedir(entries);
    return result;
}

/* Runs as the user.  ovn-ctl replaces a database with an empty one if its conversion
 * fails, so that must not fail for lack of permission. */
static enum ovnha_result check_access(const void *aux, struct ovnha_err *err)
{
    static const char *const affixes[][2] = {
        {"", ""}, {".", ".~lock~"}, {".", ".tmp.~lock~"}};
    const char *file = aux;
    const int length = directory_length(file);
    char path[PATH_SIZE + 16];
    struct stat found;

    for (size_t i = 0; i <= sizeof affixes / sizeof affixes[0]; i++) {
        if (i == 0) {
            snprintf(path, sizeof path, "%.*s", length, file);
        } else {
            snprintf(path, sizeof path, "%.*s%s%s%s", length, file, affixes[i - 1][0],
                     file + length, affixes[i - 1][1]);
        }
        const bool exists = stat(path, &found) == 0;

        if (exists ? found.st_uid != geteuid() || access(path, R_OK | W_OK) != 0
                   : errno != ENOENT || i == 0) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s", path);
        }
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_server_files_give_database(const struct ovnha_server_user *user,
                                                   const char *directory,
                                                   const char *file,
                                                   struct ovnha_err *err)
{
    char target[PATH_SIZE];
    struct ovnha_err denied;

    if (!ovnha_server_user_is_unprivileged(user)) {
        return OVNHA_OK;
    }
    enum ovnha_result result = ovnha_server_files_give_directory(user, directory, err);

    if (result == OVNHA_OK) {
        result = give_companions(user, directory, file + directory_length(file), err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    follow_links(file, target);
    result = ovnha_server_user_run(user, check_access, target, &denied);
    if (result == OVNHA_ERR_REFUSED) {
        return ovnha_fail(err, result,
                          "user %s must own %s and be able to write it, for the database "
                          "%s: correct its owner and mode, or ovn_user",
                          user->name, denied.text, file);
    }
    return result == OVNHA_OK ? result : ovnha_fail(err, result, "%s", denied.text);
}

enum ovnha_result ovnha_server_files_check_log(const struct ovnha_server_user *user,
                                               const char *log, struct ovnha_err *err)
{
    return ovnha_server_user_is_unprivileged(user) && is_link(log) && !owns(user, log)
               ? refuse_link(user, log, err)
               : OVNHA_OK;
}
