/* SPDX-License-Identifier: Apache-2.0 */
/* Records what each flush saves, in memory that the test shares with its children. */
#include "fake_disk.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <libgen.h>
#include <limits.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "db_text.h"
#include "libovnha/base/subprocess.h"
#include "wait_until.h"

#define MAX_INODES    128
#define MAX_PATHS     32
#define CONTENTS_SIZE 4096
#define PATH_SIZE     100

#define SCHEMA                                                                           \
    "{\"name\":\"DB\",\"version\":\"1.0.0\","                                            \
    "\"tables\":{\"T\":{\"columns\":{\"c\":{\"type\":\"string\"}}}}}\n"

struct inode {
    _Atomic ino_t number; /* 0: unused */
    _Atomic unsigned n_begun, n_allowed;
    _Atomic bool is_slow, will_fail, has_failed;
    char saved[CONTENTS_SIZE]; /* for a directory, "/NAME=INODE" for each entry */
};

struct path {
    char text[PATH_SIZE];
    int database; /* the descriptor of the server, or -1 */
};

static struct inode *inodes; /* NULL between tests */
static char root[32];
static pid_t test_pid;
static struct path paths[MAX_PATHS];
static size_t n_paths;

static struct inode *find_inode(ino_t number)
{
    for (size_t i = 0; i < MAX_INODES; i++) {
        ino_t found = 0;

        if (atomic_compare_exchange_strong(&inodes[i].number, &found, number)) {
            return &inodes[i];
        }
        if (found == number) {
            return &inodes[i];
        }
    }
    abort();
}

/* A hard link keeps the kernel from giving the number to another file. */
static struct inode *pin_inode(const char *path)
{
    char pin[PATH_SIZE];
    struct stat status;

    if (stat(path, &status) != 0) {
        abort();
    }
    snprintf(pin, sizeof pin, "%s/pins/%ju", root, (uintmax_t)status.st_ino);
    (void)!linkat(AT_FDCWD, path, AT_FDCWD, pin, AT_SYMLINK_FOLLOW);
    return find_inode(status.st_ino);
}

static void read_file(const char *path, char contents[CONTENTS_SIZE])
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t n = fd < 0 ? -1 : read(fd, contents, CONTENTS_SIZE - 1);

    if (n < 0) {
        abort();
    }
    contents[n] = '\0';
    close(fd);
}

static void read_directory(const char *path, char contents[CONTENTS_SIZE])
{
    DIR *directory = opendir(path);
    struct stat status;

    if (!directory) {
        abort();
    }
    contents[0] = '\0';
    for (const struct dirent *entry; (entry = readdir(directory));) {
        const size_t used = strlen(contents);

        if (fstatat(dirfd(directory), entry->d_name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
            (void)!snprintf(contents + used, CONTENTS_SIZE - used, "/%s=%ju",
                            entry->d_name, (uintmax_t)status.st_ino);
        }
    }
    closedir(directory);
}

static void wait_for_turn(const struct inode *inode, unsigned turn)
{
    while (inode->is_slow && inode->n_allowed < turn) {
        if (kill(test_pid, 0) != 0) {
            _exit(EXIT_FAILURE);
        }
        wait_briefly();
    }
}

int fsync(int fd)
{
    char path[PATH_SIZE], contents[CONTENTS_SIZE];
    struct stat status;

    if (fstat(fd, &status) != 0) {
        return -1;
    }
    if (!inodes || status.st_nlink == 0) {
        return 0; /* a probe of the disk */
    }
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    struct inode *inode = pin_inode(path);

    (S_ISDIR(status.st_mode) ? read_directory : read_file)(path, contents);
    wait_for_turn(inode, ++inode->n_begun);
    if (atomic_exchange(&inode->will_fail, false)) {
        inode->has_failed = true;
        errno = EIO;
        return -1;
    }
    if (!inode->has_failed) {
        memcpy(inode->saved, contents, strlen(contents) + 1);
    }
    return 0;
}

int fdatasync(int fd)
{
    return fsync(fd);
}

/*
 * What survives.
 */

const char *fake_disk_after_power_loss(const char *path)
{
    char directory[PATH_SIZE], key[PATH_SIZE];

    snprintf(directory, sizeof directory, "%s", path);
    snprintf(key, sizeof key, "%s=", strrchr(path, '/'));
    const char *entry = strstr(pin_inode(dirname(directory))->saved, key);

    return entry ? find_inode(strtoull(entry + strlen(key), NULL, 10))->saved : NULL;
}

bool fake_disk_keeps(const char *path, const char *word)
{
    const char *contents = fake_disk_after_power_loss(path);

    return contents && strstr(contents, word);
}

/*
 * Faults.
 */

unsigned fake_disk_flushes(const char *path)
{
    return pin_inode(path)->n_begun;
}

void fake_disk_fail(const char *path)
{
    pin_inode(path)->will_fail = true;
}

void fake_disk_stall(const char *path)
{
    struct inode *inode = pin_inode(path);

    inode->n_allowed = inode->n_begun;
    inode->is_slow = true;
}

void fake_disk_finish_flush(const char *path)
{
    pin_inode(path)->n_allowed++;
}

bool fake_disk_is_stalled(const char *path)
{
    const struct inode *inode = pin_inode(path);

    return inode->is_slow && inode->n_begun > inode->n_allowed;
}

/*
 * The server's part.
 */

static struct path *find_path(const char *text)
{
    for (size_t i = 0; i < n_paths; i++) {
        if (strcmp(paths[i].text, text) == 0) {
            return &paths[i];
        }
    }
    assert_true(n_paths < MAX_PATHS);
    snprintf(paths[n_paths].text, PATH_SIZE, "%s", text);
    paths[n_paths].database = -1;
    return &paths[n_paths++];
}

const char *fake_disk_path(const char *name)
{
    char text[PATH_SIZE];

    snprintf(text, sizeof text, "%s/%s", root, name);
    return find_path(text)->text;
}

static void append(int fd, const char *text)
{
    assert_int_equal(write(fd, text, strlen(text)), strlen(text));
}

/* Returns the descriptor of the new file. */
static int rewrite(const struct path *path)
{
    char contents[CONTENTS_SIZE] = "", name[PATH_SIZE + sizeof ".tmp"];

    if (path->database < 0) {
        db_text_append(contents, sizeof contents, SCHEMA);
    } else {
        snprintf(name, sizeof name, "/proc/self/fd/%d", path->database);
        read_file(name, contents);
    }
    snprintf(name, sizeof name, "%s.tmp", path->text);
    const int fd = open(name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    assert_true(fd >= 0);
    append(fd, contents);
    assert_int_equal(fsync(fd), 0);
    assert_int_equal(rename(name, path->text), 0);
    return fd;
}

void fake_disk_write_database(const char *path)
{
    struct path *known = find_path(path);
    const int fd = rewrite(known);

    if (known->database >= 0) {
        close(known->database);
    }
    known->database = fd;
}

void fake_disk_replace_with_copy(const char *path)
{
    close(rewrite(find_path(path)));
}

void fake_disk_commit(const char *path, const char *word)
{
    char body[128], record[256] = "";

    snprintf(body, sizeof body, "{\"_date\":1700000000000,\"_comment\":\"%s\"}\n", word);
    db_text_append(record, sizeof record, body);
    append(find_path(path)->database, record);
}

/*
 * The fixture.
 */

int fake_disk_set_up(void **state)
{
    (void)state;
    inodes = mmap(NULL, MAX_INODES * sizeof *inodes, PROT_READ | PROT_WRITE,
                  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    assert_ptr_not_equal(inodes, MAP_FAILED);
    if (prctl(PR_SET_CHILD_SUBREAPER, 1L, 0L, 0L, 0L) != 0) {
        assert_int_equal(errno, EINVAL); /* qemu-user leaves the orphans to init */
    }
    snprintf(root, sizeof root, "/tmp/ovnha-disk-XXXXXX");
    assert_non_null(mkdtemp(root));
    test_pid = getpid();
    return mkdir(fake_disk_path("pins"), 0700);
}

static int remove_entry(const char *path, const struct stat *status, int type,
                        struct FTW *position)
{
    (void)status;
    (void)type;
    (void)position;
    return remove(path);
}

int fake_disk_tear_down(void **state)
{
    (void)state;
    assert_true(ovnha_subprocess_end_all(WAIT_LIMIT_MS));
    while (n_paths > 0) {
        if (paths[--n_paths].database >= 0) {
            close(paths[n_paths].database);
        }
    }
    munmap(inodes, MAX_INODES * sizeof *inodes);
    inodes = NULL;
    return nftw(root, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}
