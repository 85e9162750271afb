/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks what fsync() has made durable in each host's state directory.
 *
 * The files are real, and stand for the page cache.  As POSIX allows, flushing a file
 * stores only its contents, and flushing the directory stores only the names.
 * Subdirectories and symbolic links are not tracked. */
#include "disks.h"

#include <dirent.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "stories.h"

#define NAMES_MAX 48
#define NAME_SIZE 64
#define PATH_SIZE 96

/* Only the reserve for a full disk is larger, and it holds no data. */
#define CONTENTS_MAX 262144

struct inode {
    ino_t number;
    int fd;         /* keeps the number from being reused */
    char *contents; /* at the last flush */
    size_t size;
    struct inode *next;
};

struct entry {
    char name[NAME_SIZE];
    struct inode *inode;
};

static struct directory {
    struct inode *inodes;
    struct entry entry[NAMES_MAX]; /* at the last flush */
    size_t n_entries;
} directories[HOSTS_MAX];

/* The daemon flushes a file and its directory in two threads. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* Returns NULL if the host has no state directory yet. */
static DIR *open_directory(const struct host *host)
{
    char path[PATH_SIZE];

    snprintf(path, sizeof path, "%s/lib/ovndb", host->directory);
    return opendir(path);
}

static const struct dirent *next_file(DIR *stream)
{
    const struct dirent *file;

    do {
        file = readdir(stream);
    } while (file && file->d_type != DT_REG);
    return file;
}

/*
 * Flushes.
 */

static struct inode *find_inode(struct directory *directory, DIR *stream,
                                const struct dirent *file)
{
    struct inode *inode;

    for (inode = directory->inodes; inode; inode = inode->next) {
        if (inode->number == file->d_ino) {
            return inode;
        }
    }
    const int fd = openat(dirfd(stream), file->d_name, O_RDONLY | O_CLOEXEC);

    inode = malloc(sizeof *inode);
    *inode = (struct inode){.number = file->d_ino, .fd = fd, .next = directory->inodes};
    directory->inodes = inode;
    return inode;
}

static void store_contents(struct inode *inode)
{
    struct stat status;

    if (fstat(inode->fd, &status) != 0) {
        abort();
    }
    free(inode->contents);
    inode->size = status.st_size <= CONTENTS_MAX ? (size_t)status.st_size : 0;
    inode->contents = malloc(inode->size + 1);
    if (pread(inode->fd, inode->contents, inode->size, 0) != (ssize_t)inode->size) {
        abort();
    }
}

static bool has_name(const struct directory *directory, const struct inode *inode)
{
    for (size_t k = 0; k < directory->n_entries; k++) {
        if (directory->entry[k].inode == inode) {
            return true;
        }
    }
    return false;
}

static void free_unnamed(struct directory *directory)
{
    for (struct inode **link = &directory->inodes; *link;) {
        struct inode *inode = *link;

        if (has_name(directory, inode)) {
            link = &inode->next;
            continue;
        }
        *link = inode->next;
        close(inode->fd);
        free(inode->contents);
        free(inode);
    }
}

static void store_names(struct directory *directory, DIR *stream)
{
    directory->n_entries = 0;
    rewinddir(stream);
    for (const struct dirent *file; (file = next_file(stream));) {
        if (directory->n_entries == NAMES_MAX) {
            abort();
        }
        struct entry *entry = &directory->entry[directory->n_entries++];

        snprintf(entry->name, NAME_SIZE, "%.*s", NAME_SIZE - 1, file->d_name);
        entry->inode = find_inode(directory, stream, file);
    }
    free_unnamed(directory);
}

static void flush_inode(struct directory *directory, DIR *stream, ino_t number)
{
    struct stat own;

    if (fstat(dirfd(stream), &own) == 0 && own.st_ino == number) {
        store_names(directory, stream);
        return;
    }
    for (const struct dirent *file; (file = next_file(stream));) {
        if (file->d_ino == number) {
            store_contents(find_inode(directory, stream, file));
        }
    }
}

/* The real disk is never flushed. */
int fsync(int fd)
{
    DIR *stream = is_durable && here ? open_directory(here) : NULL;
    struct stat status;

    if (!stream) {
        return 0;
    }
    const int result = fstat(fd, &status);

    if (result == 0) {
        pthread_mutex_lock(&mutex);
        flush_inode(&directories[here - hosts], stream, status.st_ino);
        pthread_mutex_unlock(&mutex);
    }
    closedir(stream);
    return result;
}

int sync_file_range(int fd, off64_t offset, off64_t count, unsigned int flags)
{
    (void)fd, (void)offset, (void)count, (void)flags;
    return 0;
}

static void forget_directory(struct directory *directory)
{
    directory->n_entries = 0;
    free_unnamed(directory);
}

void flush_state_files(struct host *host)
{
    struct directory *directory = &directories[host - hosts];
    DIR *stream = is_durable ? open_directory(host) : NULL;

    if (!stream) {
        return;
    }
    store_names(directory, stream);
    for (struct inode *inode = directory->inodes; inode; inode = inode->next) {
        store_contents(inode);
    }
    closedir(stream);
}

/*
 * Power.
 */

static void restore_file(DIR *stream, const struct entry *entry)
{
    const struct inode *inode = entry->inode;
    const int fd =
        openat(dirfd(stream), entry->name, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    assert_true(fd >= 0);
    if (inode->size > 0) {
        assert_int_equal(write(fd, inode->contents, inode->size), inode->size);
    }
    close(fd);
}

void drop_unflushed_state_files(struct host *host)
{
    struct directory *directory = &directories[host - hosts];
    DIR *stream = open_directory(host);

    if (stream) {
        /* The journal may have stored the names, but not the contents. */
        if (any_of(2)) {
            store_names(directory, stream);
        }
        rewinddir(stream);
        for (const struct dirent *file; (file = next_file(stream));) {
            assert_int_equal(unlinkat(dirfd(stream), file->d_name, 0), 0);
        }
        for (size_t k = 0; k < directory->n_entries; k++) {
            restore_file(stream, &directory->entry[k]);
        }
        closedir(stream);
    }
    forget_directory(directory);
}

void free_state_files(void)
{
    for (size_t h = 0; h < HOSTS_MAX; h++) {
        forget_directory(&directories[h]);
    }
}
