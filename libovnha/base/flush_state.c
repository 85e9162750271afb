/* SPDX-License-Identifier: Apache-2.0 */
/* Shares the failures and the progress of a database's flushes between processes. */
#include "flush_state.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proc.h"

/* The space is allocated first, because a write to a hole on a full file system would
 * raise SIGBUS. */
static struct ovnha_flush_state *map_file(const char *path)
{
    const size_t size = sizeof(struct ovnha_flush_state);
    const int fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    void *memory = MAP_FAILED;

    if (fd < 0) {
        return NULL;
    }
    int errnum = posix_fallocate(fd, 0, (off_t)size);

    if (errnum == 0) {
        memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
        errnum = errno;
    }
    close(fd);
    errno = errnum;
    return memory == MAP_FAILED ? NULL : memory;
}

struct ovnha_flush_state *ovnha_flush_state_open(const char *path)
{
    struct ovnha_flush_state *state = map_file(path);

    if (!state) {
        return NULL;
    }
    if (state->format > OVNHA_FLUSH_STATE_FORMAT) {
        ovnha_flush_state_close(state);
        errno = EBADMSG;
        return NULL;
    }
    state->format = OVNHA_FLUSH_STATE_FORMAT;
    return state;
}

void ovnha_flush_state_close(struct ovnha_flush_state *state)
{
    if (state) {
        munmap(state, sizeof *state);
    }
}

/* The time of creation is included, because a later compaction can reuse the inode
 * number.  Returns 0 and sets errno on failure. */
static uint64_t identify(int fd)
{
    static const uint64_t ns_per_s = 1000000000, odd_multiplier = 0x9e3779b97f4a7c15;
    struct statx file;
    uint64_t created_ns = 0;

    if (statx(fd, "", AT_EMPTY_PATH, STATX_INO | STATX_BTIME, &file) != 0) {
        return 0;
    }
    if (file.stx_mask & STATX_BTIME) {
        created_ns = (uint64_t)file.stx_btime.tv_sec * ns_per_s + file.stx_btime.tv_nsec;
    }
    return file.stx_ino * odd_multiplier + created_ns;
}

static bool has_failed(const struct ovnha_flush_state *state, uint64_t file)
{
    for (size_t i = 0; i < OVNHA_FAILED_FILES; i++) {
        if (state->failed_file[i] == file) {
            return true;
        }
    }
    return false;
}

void ovnha_flush_state_note_failure(struct ovnha_flush_state *state, int fd, int errnum)
{
    if (!state) {
        return;
    }
    const uint64_t file = identify(fd);

    if (!has_failed(state, file)) {
        state->errnum = errnum;
        state->failed_at = ovnha_now();
        state->failed_file[state->n_failures++ % OVNHA_FAILED_FILES] = file;
    }
}

int ovnha_flush_state_find_failure(const struct ovnha_flush_state *state, int fd)
{
    if (!state) {
        return 0;
    }
    const uint64_t file = identify(fd);

    if (!file) {
        return errno;
    }
    return has_failed(state, file) ? state->errnum : 0;
}

static bool is_live_flusher(pid_t pid)
{
    char status[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, "status", status);
    return strstr(status, "Name:\t" OVNHA_FLUSHER_NAME "\n") &&
           !strstr(status, "\nState:\tZ");
}

ovnha_msec ovnha_flush_state_stalled_ms(const struct ovnha_flush_state *state)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec moved_at = state ? state->moved_at : 0;
    const bool is_pending = moved_at != 0 && moved_at < now;

    return is_pending && is_live_flusher(state->flusher) ? now - moved_at : 0;
}
