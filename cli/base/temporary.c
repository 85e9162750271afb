/* SPDX-License-Identifier: Apache-2.0 */
/* Creates temporary directories, and removes them however a command ends. */
#include "temporary.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define DIRECTORY (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
#define DEPTH_MAX 4

/* The command locks its directory, but other hosts do not see that lock.  The suffix
 * therefore begins with a hash of the host name.  Directories of other hosts, and those
 * of version 0.5.0 and older, which end with a PID, are left alone for a day. */
#define HEX           "[0-9a-f]"
#define OLD_NAME      "*-generation-*.partial.+([0-9~])"
#define ANY_HOST      "@(*.partial.ovnha-" HEX HEX HEX HEX "??????|" OLD_NAME ")"
#define BACKUP_FILE   "@(.|..|ovn*_db.db|ovn*_db.db.*|manifest.json)"
#define FOREIGN_AGE_S (24L * 3600)

static unsigned hash_of_host(void)
{
    char host[HOST_NAME_MAX + 1] = "";
    unsigned hash = 0;

    gethostname(host, sizeof host - 1);
    for (const char *c = host; *c; c++) {
        hash = (hash * 131 + (unsigned char)*c) & 0xffff;
    }
    return hash;
}

/* Async-signal-safe, unlike readdir(). */
static void remove_tree(int parent_fd, const char *name, int fd, int depth)
{
    _Alignas(struct dirent64) char entries[1024];
    ssize_t size;

    (void)lseek(fd, 0, SEEK_SET);
    while ((size = getdents64(fd, entries, sizeof entries)) > 0) {
        for (ssize_t at = 0; at < size;) {
            const struct dirent64 *entry = (const void *)(entries + at);
            const bool is_inner =
                strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 &&
                unlinkat(fd, entry->d_name, 0) != 0 && depth < DEPTH_MAX;
            const int inner = is_inner ? openat(fd, entry->d_name, DIRECTORY) : -1;

            if (inner >= 0) {
                remove_tree(fd, entry->d_name, inner, depth + 1);
                close(inner);
            }
            at += entry->d_reclen;
        }
    }
    (void)unlinkat(parent_fd, name, AT_REMOVEDIR);
}

/*
 * What earlier commands have left.
 */

static DIR *list(int fd)
{
    const int own = openat(fd, ".", DIRECTORY);

    return own >= 0 ? fdopendir(own) : NULL;
}

static bool has_only_backup_files(int fd)
{
    DIR *directory = list(fd);
    const struct dirent *entry = NULL;

    if (!directory) {
        return false;
    }
    while ((entry = readdir(directory)) &&
           fnmatch(BACKUP_FILE, entry->d_name, FNM_EXTMATCH) == 0) {
    }
    const bool only = !entry;

    closedir(directory);
    return only;
}

/* Takes the lock of an abandoned directory. */
static bool is_abandoned(int fd, bool is_of_this_host)
{
    struct stat status;

    return fstat(fd, &status) == 0 && status.st_uid == geteuid() &&
           (is_of_this_host || (time(NULL) - status.st_mtime > FOREIGN_AGE_S &&
                                has_only_backup_files(fd))) &&
           flock(fd, LOCK_EX | LOCK_NB) == 0;
}

/* If the owner is alive after all, the new name makes it fail.  It could otherwise keep a
 * directory that lacks some files. */
static void remove_abandoned(int parent_fd, const char *name, int fd)
{
    char doomed[NAME_MAX + 1];

    snprintf(doomed, sizeof doomed, "%.*s~", (int)strlen(name) - 1, name);
    if (renameat(parent_fd, name, parent_fd, doomed) == 0) {
        remove_tree(parent_fd, doomed, fd, 0);
    }
}

static void sweep(int parent_fd)
{
    DIR *parent = list(parent_fd);
    char own[32];

    if (!parent) {
        return;
    }
    snprintf(own, sizeof own, "*.partial.ovnha-%04x??????", hash_of_host());
    for (const struct dirent *entry; (entry = readdir(parent));) {
        const int fd = fnmatch(ANY_HOST, entry->d_name, FNM_EXTMATCH) == 0
                           ? openat(parent_fd, entry->d_name, DIRECTORY)
                           : -1;

        if (fd < 0) {
            continue;
        }
        if (is_abandoned(fd, fnmatch(own, entry->d_name, 0) == 0)) {
            remove_abandoned(parent_fd, entry->d_name, fd);
        }
        close(fd);
    }
    closedir(parent);
}

/*
 * Signals.
 */

static const int signals[] = {SIGINT, SIGQUIT, SIGTERM, SIGHUP, SIGPIPE};

#define N_SIGNALS (sizeof signals / sizeof signals[0])

static struct sigaction previous[N_SIGNALS];
static struct ovnha_temporary *open_ones; /* changes only while signals are blocked */

/* The previous action ends the command.  A forked child inherits this handler. */
static void remove_and_pass_on(int signum)
{
    for (const struct ovnha_temporary *one = open_ones; one; one = one->next) {
        if (one->owner == getpid()) {
            remove_tree(one->parent_fd, one->name, one->fd, 0);
        }
    }
    for (size_t i = 0; i < N_SIGNALS; i++) {
        sigaction(signals[i], &previous[i], NULL);
    }
    (void)raise(signum);
}

/* Returns the mask to restore. */
static sigset_t block_signals(void)
{
    sigset_t all, old;

    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &old);
    return old;
}

static void catch_signals(void)
{
    static bool is_done;
    struct sigaction action = {.sa_handler = remove_and_pass_on};

    sigfillset(&action.sa_mask);
    for (size_t i = 0; i < N_SIGNALS && !is_done; i++) {
        if (sigaction(signals[i], NULL, &previous[i]) == 0 &&
            previous[i].sa_handler != SIG_IGN) {
            sigaction(signals[i], &action, NULL);
        }
    }
    is_done = true;
}

/*
 * The directory.
 */

/* Fails with ENOENT if another command has swept the directory before it was locked. */
static bool create_locked(struct ovnha_temporary *temporary, const char *stem)
{
    char path[PATH_MAX];

    snprintf(path, sizeof path, "/proc/self/fd/%d/%.200s.partial.ovnha-%04xXXXXXX",
             temporary->parent_fd, stem, hash_of_host());
    if (!mkdtemp(path)) {
        return false;
    }
    snprintf(temporary->name, sizeof temporary->name, "%s", strrchr(path, '/') + 1);
    temporary->fd = openat(temporary->parent_fd, temporary->name, DIRECTORY);
    if (temporary->fd < 0) {
        return false;
    }
    (void)flock(temporary->fd, LOCK_EX);
    if (access(path, F_OK) == 0) {
        return true;
    }
    close(temporary->fd);
    errno = ENOENT;
    return false;
}

bool ovnha_temporary_create(struct ovnha_temporary *temporary, int parent_fd,
                            const char *stem)
{
    bool is_created = false;

    if (parent_fd < 0) {
        return false;
    }
    sweep(parent_fd);
    const sigset_t mask = block_signals();

    *temporary = (struct ovnha_temporary){
        .parent_fd = parent_fd, .owner = getpid(), .next = open_ones};
    for (int i = 0; i < 5 && !is_created; i++) {
        is_created = create_locked(temporary, stem);
    }
    const int errnum = errno;

    if (is_created) {
        open_ones = temporary;
        catch_signals();
    } else {
        close(parent_fd);
    }
    sigprocmask(SIG_SETMASK, &mask, NULL);
    errno = errnum;
    return is_created;
}

static void forget(struct ovnha_temporary *temporary)
{
    struct ovnha_temporary **link = &open_ones;

    while (*link != temporary) {
        link = &(*link)->next;
    }
    *link = temporary->next;
    close(temporary->fd);
    close(temporary->parent_fd);
}

/* A signal between the two steps would empty the directory under its new name. */
bool ovnha_temporary_keep(struct ovnha_temporary *temporary, const char *name)
{
    const sigset_t mask = block_signals();
    const bool is_kept =
        renameat(temporary->parent_fd, temporary->name, temporary->parent_fd, name) == 0;
    const int errnum = errno == ENOTEMPTY ? EEXIST : errno;

    if (is_kept) {
        forget(temporary);
    }
    sigprocmask(SIG_SETMASK, &mask, NULL);
    errno = errnum;
    return is_kept;
}

void ovnha_temporary_remove(struct ovnha_temporary *temporary)
{
    remove_tree(temporary->parent_fd, temporary->name, temporary->fd, 0);
    const sigset_t mask = block_signals();

    forget(temporary);
    sigprocmask(SIG_SETMASK, &mask, NULL);
}
