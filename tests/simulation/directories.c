/* SPDX-License-Identifier: Apache-2.0 */
/* Makes writes fail or stall in a host's state directory or in its runtime directory.
 * disk_io.c has the stalls of the state directory. */
#include "disks.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "agent/host/database/disk_probe.h"
#include "agent/state/writer.h"
#include "stories.h"
#include "witness.h"

bool is_blocked(const struct host *host)
{
    return is_paused(host) ||
           (host->awaits_runtime_directory && host->runtime_directory.is_stalled);
}

bool can_store_state(const struct host *host)
{
    return !host->state_directory.errnum && !host->state_directory.is_stalled;
}

bool has_directory_fault(const struct host *host)
{
    return !can_store_state(host) || host->runtime_directory.errnum ||
           host->runtime_directory.is_stalled;
}

static bool is_below(const char *path, const char *name)
{
    const size_t n = strlen(here->directory);

    return strncmp(path, here->directory, n) == 0 &&
           strncmp(path + n, name, strlen(name)) == 0;
}

/* Returns the error of a write to `path`, which is also left in errno, or 0. */
static int try_write(const char *path)
{
    int errnum = 0;

    if (here && is_below(path, "/lib")) {
        errnum = here->state_directory.errnum;
    } else if (here && is_below(path, "/run")) {
        errnum = here->runtime_directory.errnum;
        here->awaits_runtime_directory = here->runtime_directory.is_stalled;
    }
    if (errnum) {
        errno = errnum;
    }
    return errnum;
}

/*
 * The functions that write.
 */

MOCK(int, ovnha_atomic_file_replace, const struct ovnha_atomic_file *file,
     ovnha_atomic_file_writer *writer, const void *aux)
{
    const int errnum = try_write(file->path);

    return errnum ? errnum : real_ovnha_atomic_file_replace(file, writer, aux);
}

MOCK(int, ovnha_state_open, enum ovnha_state_file file, const char *path, int flags)
{
    const int errnum = (flags & O_ACCMODE) != O_RDONLY ? try_write(path) : 0;
    const bool needs_no_space = errnum == ENOSPC && access(path, F_OK) == 0;

    if (errnum && !needs_no_space) {
        errno = errnum;
        return -1;
    }
    return real_ovnha_state_open(file, path, flags);
}

MOCK(enum ovnha_result, ovnha_state_set_flag, enum ovnha_state_file file,
     const char *path, bool exists, struct ovnha_err *err)
{
    const bool creates = exists && access(path, F_OK) != 0;
    const int errnum = creates ? try_write(path) : 0;

    return errnum ? ovnha_state_result(errnum, path, err)
                  : real_ovnha_state_set_flag(file, path, exists, err);
}

/* A full file system still removes files. */
MOCK(int, unlink, const char *path)
{
    const int errnum = access(path, F_OK) == 0 ? try_write(path) : 0;

    return errnum && errnum != ENOSPC ? -1 : real_unlink(path);
}

MOCK(int, ovnha_disk_probe, const char *directory, bool flush)
{
    (void)flush;
    return try_write(directory);
}

/* The flusher gets a simulated pid, so that the agent can find it hung. */
MOCK(struct ovnha_flush_state *, ovnha_flush_state_open, const char *path)
{
    const bool creates = access(path, F_OK) != 0;

    if (creates && try_write(path)) {
        return NULL;
    }
    struct ovnha_flush_state *state = real_ovnha_flush_state_open(path);

    if (state && creates) {
        state->flusher = new_pid();
    }
    return state;
}

/*
 * Random faults.
 */

static void end_runtime_stall(void *aux)
{
    struct host *host = aux;

    host->runtime_directory.is_stalled = host->awaits_runtime_directory = false;
}

void restore_directories(struct host *host)
{
    host->state_directory = host->runtime_directory = (struct directory_fault){0};
    host->awaits_runtime_directory = false;
}

void disturb_directory(struct host *host)
{
    const char *what;

    if (has_directory_fault(host)) {
        print_message("#   %.3f: the directories of %s work again\n",
                      (double)ovnha_now() / 1000, host->name);
        restore_directories(host);
        return;
    }
    switch (any_of(4)) {
    case 0:
        what = "state directory fails";
        host->state_directory.errnum = EIO;
        break;
    case 1:
        what = "state directory stalls";
        host->state_directory.is_stalled = true;
        break;
    case 2:
        what = "runtime directory is full";
        host->runtime_directory.errnum = ENOSPC;
        break;
    default:
        what = "runtime directory stalls";
        host->runtime_directory.is_stalled = true;
        later(NULL, 1 + any_of(RUNTIME_STALL_MAX_S * 1000), end_runtime_stall, host);
    }
    print_message("#   %.3f: on %s, the %s\n", (double)ovnha_now() / 1000, host->name,
                  what);
}
