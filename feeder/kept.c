/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and reads the files of kept hashes. */
#include "kept.h"

#include <errno.h>
#include <fcntl.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

#include "gate/log.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/digest.h"

/* The rows are stored as they are in memory, so no other version may read them. */
#define FORMAT "ovnha hashes 3 " PACKAGE_VERSION

/* The servers and Pacemaker need the same file system. */
#define SPARE_BYTES ((uint64_t)64 * 1024 * 1024)

struct header {
    char format[64];
    uint8_t key[FEEDER_KEY_SIZE];
    struct feeder_prefix prefix;
    int64_t server;
    uint32_t n_rows, n_references;
};

enum { HEADER, ROWS, REFERENCES, CHECKSUM, N_PARTS };

struct contents {
    struct header header;
    uint8_t checksum[SHA1_DIGEST_SIZE];
    struct iovec part[N_PARTS];
};

static off_t size_of(const struct header *header)
{
    return (off_t)(sizeof *header + (uint64_t)header->n_rows * sizeof(struct feeder_row) +
                   (uint64_t)header->n_references * sizeof(struct feeder_reference) +
                   SHA1_DIGEST_SIZE);
}

static void set_parts(struct contents *contents, const struct feeder_kept *kept)
{
    struct iovec *part = contents->part;

    part[HEADER] = (struct iovec){&contents->header, sizeof contents->header};
    part[ROWS] = (struct iovec){kept->rows.row, kept->rows.n * sizeof *kept->rows.row};
    part[REFERENCES] = (struct iovec){kept->references.item,
                                      kept->references.n * sizeof *kept->references.item};
    part[CHECKSUM] = (struct iovec){contents->checksum, sizeof contents->checksum};
}

static void compute_checksum(const struct iovec *part, uint8_t sum[SHA1_DIGEST_SIZE])
{
    struct sha1_ctx sha1;

    sha1_init(&sha1);
    for (size_t i = 0; i < CHECKSUM; i++) {
        sha1_update(&sha1, part[i].iov_len, part[i].iov_len ? part[i].iov_base : sum);
    }
    OVNHA_DIGEST(sha1_digest, &sha1, SHA1_DIGEST_SIZE, sum);
}

static bool write_contents(int fd, const void *aux)
{
    const struct contents *contents = aux;
    const off_t size = size_of(&contents->header);
    struct statvfs room;

    errno = ENOSPC;
    return fstatvfs(fd, &room) == 0 &&
           (uint64_t)room.f_bavail * room.f_frsize >= (uint64_t)size + SPARE_BYTES &&
           writev(fd, contents->part, N_PARTS) == size;
}

int feeder_kept_store(const struct feeder_kept *kept, const char *path,
                      const uint8_t key[FEEDER_KEY_SIZE])
{
    char temporary[PATH_MAX + sizeof ".new"];
    const struct ovnha_atomic_file file = {
        .path = path, .temporary = temporary, .durability = OVNHA_SYNC_NONE};
    struct contents contents = {.header = {.format = FORMAT,
                                           .prefix = kept->prefix,
                                           .server = kept->server,
                                           .n_rows = (uint32_t)kept->rows.n,
                                           .n_references = (uint32_t)kept->references.n}};

    snprintf(temporary, sizeof temporary, "%s.new", path);
    memcpy(contents.header.key, key, FEEDER_KEY_SIZE);
    set_parts(&contents, kept);
    compute_checksum(contents.part, contents.checksum);
    return ovnha_atomic_file_replace(&file, write_contents, &contents);
}

static bool read_header(int fd, struct header *header)
{
    struct stat status;

    return fstat(fd, &status) == 0 && status.st_uid == geteuid() &&
           !(status.st_mode & (S_IRWXG | S_IRWXO)) &&
           read(fd, header, sizeof *header) == sizeof *header &&
           memcmp(header->format, FORMAT, sizeof FORMAT) == 0 &&
           status.st_size == size_of(header);
}

static bool read_rest(int fd, struct contents *contents, struct feeder_kept *kept)
{
    uint8_t checksum[SHA1_DIGEST_SIZE] = {0};
    size_t rows_size, references_size;

    if (ckd_mul(&rows_size, contents->header.n_rows, sizeof *kept->rows.row) ||
        ckd_mul(&references_size, contents->header.n_references,
                sizeof *kept->references.item)) {
        return false;
    }
    feeder_kept_free(kept);
    kept->prefix = contents->header.prefix;
    kept->server = (pid_t)contents->header.server;
    kept->rows.n = kept->rows.capacity = contents->header.n_rows;
    kept->rows.row = gate_alloc(rows_size);
    kept->references.n = contents->header.n_references;
    kept->references.item = gate_alloc(references_size);
    set_parts(contents, kept);
    const ssize_t size = readv(fd, contents->part + ROWS, N_PARTS - ROWS);

    compute_checksum(contents->part, checksum);
    return size > 0 && memcmp(checksum, contents->checksum, sizeof checksum) == 0;
}

/* Loads the first intact file for `key`, or only the first header if that is NULL. */
static bool load(struct feeder_kept *kept, const char *stem, const uint8_t *key,
                 struct contents *contents)
{
    glob_t paths = {0};
    bool found = false;

    if (stem && stem[0]) {
        ovnha_glob_prefix(stem, "*", 0, &paths);
    }
    for (size_t i = 0; i < paths.gl_pathc && !found; i++) {
        OVNHA_AUTO_CLOSE const int fd =
            open(paths.gl_pathv[i], O_RDONLY | O_NONBLOCK | O_CLOEXEC);

        found = fd >= 0 && read_header(fd, &contents->header) &&
                (!key || (memcmp(contents->header.key, key, FEEDER_KEY_SIZE) == 0 &&
                          read_rest(fd, contents, kept)));
    }
    globfree(&paths);
    return found;
}

bool feeder_kept_load(struct feeder_kept *kept, const char *stem,
                      const uint8_t key[FEEDER_KEY_SIZE])
{
    return load(kept, stem, key, &(struct contents){0});
}

bool feeder_kept_find_key(const char *stem, uint8_t key[FEEDER_KEY_SIZE])
{
    struct contents contents = {0};
    const bool found = load(NULL, stem, NULL, &contents);

    if (found) {
        memcpy(key, contents.header.key, FEEDER_KEY_SIZE);
    }
    return found;
}

void feeder_kept_free(struct feeder_kept *kept)
{
    feeder_rows_free(&kept->rows);
    free(kept->references.item);
    kept->references = (struct feeder_references){0};
}
