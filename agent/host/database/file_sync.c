/* SPDX-License-Identifier: Apache-2.0 */
/* Gets the database files onto the disk every second, in a child. */
#include "file_sync.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "agent/loop/child.h"
#include "checkpoint.h"
#include "database_file.h"
#include "disk_probe.h"
#include "file_integrity.h"
#include "file_notes.h"
#include "file_origin.h"
#include "open_file.h"

#define INTERVAL_MS 1000
#define PROBE_MS    4500

/* What the child tells us: a reader never waits for it. */
struct told {
    _Atomic uint64_t length;
    _Atomic unsigned times;
    _Atomic int errnum;
    _Atomic bool unnoted;
    _Atomic bool replaced;
    _Atomic int unwritable;
    _Atomic ovnha_msec proven_at;
    _Atomic int64_t written;
    _Atomic unsigned suspicions;
    _Atomic bool detached;
    _Atomic ovnha_msec flushed_at;
    _Atomic uint64_t flushed_size;
    _Atomic bool is_pending;
    _Atomic ino_t failed_inode; /* whose sync has failed, or 0; it outlasts the child */
    _Atomic int failure;        /* the errno value of that */
};

/* Of the last two flushes in a directory. */
struct flush_times {
    _Atomic ovnha_msec last, previous;
};

/* What the child knows of a file. */
struct kept {
    int fd;             /* see ovnha_file_hold() */
    struct stat synced; /* the file as it was synced */
    bool followed;      /* `file` goes on from what was noted */
    bool replaced;
    struct ovnha_database_file file;
    struct ovnha_survival survival;
};

/* All of it is in memory that both see. */
struct ovnha_file_sync {
    struct ovnha_child child;
    struct ovnha_files files;
    int (*sync)(int fd);
    struct told told[OVNHA_DB_MAX];
    struct flush_times database_flushes, state_flushes;
    ovnha_msec started_at;
    _Atomic int state_errnum;
    _Atomic ovnha_msec
        noted_at; /* when a flush to the disk of the notes last succeeded */

    /* The child's, which begins with zeros. */
    struct kept kept[OVNHA_DB_MAX];
    struct ovnha_file_note note[OVNHA_DB_MAX];
    struct ovnha_file_identity identity[OVNHA_DB_MAX];
    bool to_note;
    struct stat valid_notes; /* the notes file when it was last found valid */
};

static bool is_new(const struct stat *now, const struct stat *synced)
{
    return now->st_dev != synced->st_dev || now->st_ino != synced->st_ino ||
           now->st_size != synced->st_size ||
           now->st_mtim.tv_sec != synced->st_mtim.tv_sec ||
           now->st_mtim.tv_nsec != synced->st_mtim.tv_nsec;
}

/*
 * What is noted.
 */

/* Reads a file that is new, or that has changed other than by growing.  Returns whether
 * it goes on from what was noted.  The notes of a damaged one stay as they are: they are
 * the evidence, and a compaction continues from them. */
static bool read_again(struct ovnha_file_sync *sync, size_t i, int fd, off_t size,
                       bool is_servers, struct ovnha_database_file *file)
{
    struct ovnha_db_log log = {.fd = fd, .size = size};
    struct kept *kept = &sync->kept[i];

    ovnha_database_file_scan(&log, sync->note[i].last, sync->identity[i].chain, file);
    /* What the server puts in the place of a file that was followed until now is new. */
    file->look.watched_at = kept->followed && is_servers ? (int64_t)time(NULL) * 1000 : 0;
    if (ovnha_integrity_judge(file, 0, &sync->note[i], &sync->identity[i]).integrity ==
        OVNHA_INTEGRITY_DAMAGED) {
        return false;
    }
    if (file->end == 0) {
        return false; /* it is just being created */
    }
    kept->replaced = ovnha_continuity(&sync->note[i], &file->look) == OVNHA_FILE_REPLACED;
    atomic_store(&sync->told[i].replaced, kept->replaced);
    return !kept->replaced;
}

/* One that was replaced stays so: what is appended to it now says nothing about it.
 * Returns false if the change is not one that ovsdb-server makes. */
static bool follow(struct ovnha_file_sync *sync, size_t i, int fd, const struct stat *now)
{
    struct kept *kept = &sync->kept[i];
    struct ovnha_database_file file = kept->file;

    if (kept->replaced) {
        atomic_store(&sync->told[i].detached, false);
        return true;
    }
    const char *pidfile = sync->files.pidfile[i];
    const bool is_other_inode =
        sync->identity[i].inode && sync->identity[i].inode != now->st_ino &&
        !ovnha_file_origin_is(fd, sync->identity[i].inode);
    const enum ovnha_tristate is_servers =
        is_other_inode && pidfile ? ovnha_server_has_open(pidfile, now) : OVNHA_YES;
    const bool continues =
        kept->followed && ovnha_database_file_read_on(fd, now->st_size, &file);

    if (!continues && !read_again(sync, i, fd, now->st_size, is_servers == OVNHA_YES, &file)) {
        return false;
    }
    /* The server may still write to the original.  The notes stay as they are, so that a
     * start can see this too. */
    const bool is_duplicate = (continues || file.look.has_last) && sync->note[i].first[0];
    const bool detached = is_other_inode && (is_duplicate || is_servers == OVNHA_NO);

    atomic_store(&sync->told[i].detached, detached);
    if (detached) {
        return true;
    }
    const bool is_append = !continues || now->st_size > kept->synced.st_size;

    /* A compaction or a repair must not make an old history look recent. */
    const bool is_snapshot =
        file.look.first_is_servers && strcmp(file.look.first, file.last) == 0;
    const int64_t before = sync->identity[i].written;
    const int64_t written = is_snapshot && before ? before : file.date;

    kept->file = file;
    kept->followed = true;
    sync->note[i] = ovnha_database_file_note(&file);
    sync->identity[i] = (struct ovnha_file_identity){file.chain, now->st_ino, written};
    sync->to_note = true;
    return is_append && (file.report.status == OVNHA_DB_LOG_END ||
                         file.report.status == OVNHA_DB_LOG_INCOMPLETE);
}

/* The notes in memory include those of replaced files, so no evidence is lost. */
static void repair_notes(struct ovnha_file_sync *sync)
{
    const struct ovnha_files *files = &sync->files;
    struct stat now;

    if (stat(files->notes, &now) != 0 || !is_new(&now, &sync->valid_notes)) {
        return;
    }
    if (ovnha_file_notes_repair(files->notes, files->name, sync->note, sync->identity,
                                files->n, NULL) == OVNHA_OK) {
        sync->valid_notes = now;
    } else {
        sync->to_note = true; /* write_notes() reports the failure */
    }
}

static void note_flush(struct flush_times *times, ovnha_msec ms)
{
    atomic_store(&times->previous, atomic_exchange(&times->last, ms));
}

/* A single slow flush says little about the next one. */
static ovnha_msec usual_flush_ms(const struct flush_times *times)
{
    const ovnha_msec last = atomic_load(&times->last);
    const ovnha_msec previous = atomic_load(&times->previous);

    return last < previous ? last : previous;
}

static void write_notes(struct ovnha_file_sync *sync)
{
    const ovnha_msec began_at = ovnha_now();
    const struct ovnha_files *files = &sync->files;
    struct ovnha_file_note fresh[OVNHA_DB_MAX] = {{.date = 0}};

    if (!sync->to_note) {
        return;
    }
    for (size_t i = 0; i < files->n; i++) {
        if (sync->kept[i].followed && !sync->kept[i].replaced) {
            fresh[i] = sync->note[i];
        }
    }
    sync->to_note = ovnha_file_notes_write(files->notes, files->name, fresh,
                                           sync->identity, files->n, NULL) != OVNHA_OK;
    sync->noted_at = sync->to_note ? 0 : ovnha_now();
    if (sync->noted_at) { /* the file and its directory */
        note_flush(&sync->state_flushes, (sync->noted_at - began_at) / 2);
    }
    for (size_t i = 0; i < files->n; i++) {
        atomic_store(&sync->told[i].unnoted, sync->to_note);
    }
}

/*
 * What is synced.
 */

/* After a failed sync, Linux considers the pages clean although they are not on disk.
 * No later sync of that file writes them. */
static void mark_flushed(struct told *told, ovnha_msec began_at, off_t size)
{
    if (atomic_load(&told->failed_inode)) {
        return;
    }
    atomic_store(&told->flushed_at, began_at);
    atomic_store(&told->flushed_size, (uint64_t)size);
    atomic_store(&told->is_pending, false);
}

/* What is on disk afterwards is at least what was there before the call. */
static void sync_if_new(struct ovnha_file_sync *sync, size_t i)
{
    const ovnha_msec began_at = ovnha_now();
    struct kept *kept = &sync->kept[i];
    struct told *told = &sync->told[i];
    struct stat now;
    const int unopened = ovnha_file_hold(sync->files.path[i], &kept->fd, &now);
    const int fd = kept->fd;

    atomic_store(&told->errnum, unopened == ENOENT ? 0 : unopened);
    if (unopened == ENOENT && !kept->followed) {
        mark_flushed(told, began_at, 0); /* nothing has been written yet */
        return;
    }
    if (unopened) {
        if (unopened == ENOENT && !kept->replaced) {
            atomic_store(&told->detached, true);
        }
        atomic_store(&told->is_pending, true);
        return;
    }
    if (atomic_load(&told->failed_inode) != now.st_ino) {
        atomic_store(&told->failed_inode, 0);
    }
    const int shared_failure = ovnha_flush_state_find_failure(sync->files.shared[i], fd);

    if (shared_failure) {
        atomic_store(&told->failure, shared_failure);
        atomic_store(&told->failed_inode, now.st_ino);
    }
    if (!is_new(&now, &kept->synced)) {
        mark_flushed(told, began_at, now.st_size);
    } else {
        atomic_store(&told->is_pending, true);
        if (sync->sync(fd) != 0) {
            atomic_store(&told->failure, errno);
            ovnha_flush_state_note_failure(sync->files.shared[i], fd, errno);
            atomic_store(&told->failed_inode, now.st_ino);
        } else {
            note_flush(&sync->database_flushes, ovnha_now() - began_at);
            mark_flushed(told, began_at, now.st_size);
            atomic_store(&told->proven_at, ovnha_now());
            atomic_fetch_add(&sync->told[i].times, 1);
            if (!ovnha_checkpoint_is_survived(&kept->survival)) {
                now.st_size = ovnha_checkpoint_without_last(
                    fd, now.st_ino == kept->synced.st_ino ? kept->file.last_at : 0,
                    now.st_size, sync->note[i].last);
            }
            if (is_new(&now, &kept->synced) && !follow(sync, i, fd, &now)) {
                atomic_fetch_add(&sync->told[i].suspicions, 1);
            }
            kept->synced = now;
        }
    }
}

static bool is_unproven(ovnha_msec proven_at)
{
    return !proven_at || ovnha_deadline_passed(proven_at + PROBE_MS, ovnha_now());
}

/* A probe finds the last block of a full disk, but a transaction may need more. */
static void probe_disks(struct ovnha_file_sync *sync)
{
    const ovnha_msec began_at = ovnha_now();
    struct ovnha_disk_round round = {.has_probed = false};

    for (size_t i = 0; i < sync->files.n; i++) {
        struct told *told = &sync->told[i];
        int errnum = atomic_load(&told->failed_inode) ? atomic_load(&told->failure) : 0;

        if (!errnum && (is_unproven(atomic_load(&told->proven_at)) ||
                        atomic_load(&told->unwritable) || atomic_load(&told->errnum))) {
            errnum = ovnha_disk_probe_beside(sync->files.path[i], &round);
            atomic_store(&told->proven_at, errnum ? 0 : ovnha_now());
        }
        atomic_store(&told->unwritable,
                     errnum ? errnum : ovnha_disk_room_lacks(sync->files.path[i], 0));
    }
    if (round.has_probed && !round.errnum) {
        note_flush(&sync->database_flushes, ovnha_now() - began_at);
    }
    int errnum = 0;

    /* Both results appear together if one file system has both directories. */
    if (is_unproven(sync->noted_at) || atomic_load(&sync->told[0].unwritable)) {
        const ovnha_msec probed_at = ovnha_now();

        errnum = ovnha_disk_probe_beside(sync->files.notes, &round);
        note_flush(&sync->state_flushes, ovnha_now() - probed_at);
        sync->noted_at = errnum ? 0 : ovnha_now();
    }
    atomic_store(&sync->state_errnum, errnum);
}

/* Until nobody holds the other end any more, and then once more. */
static void sync_for_ever(int fd, void *aux)
{
    struct pollfd parent = {.fd = fd, .events = POLLIN};
    struct ovnha_file_sync *sync = aux;
    const struct ovnha_files *files = &sync->files;
    bool last = false;

    memset(sync->kept, 0, sizeof sync->kept);
    memset(&sync->valid_notes, 0, sizeof sync->valid_notes);
    sync->to_note = false;
    /* A note that cannot be read is not written over, and none of these is theirs. */
    const bool unreadable =
        ovnha_file_notes_read(files->notes, files->name, sync->note, sync->identity,
                              files->n, NULL) != OVNHA_OK;

    for (size_t i = 0; i < files->n; i++) {
        sync->kept[i].fd = -1;
        sync->kept[i].replaced = unreadable;
        sync->kept[i].survival.pidfile = files->pidfile[i];
        atomic_store(&sync->told[i].replaced, unreadable);
    }
    while (!last) {
        last = poll(&parent, 1, INTERVAL_MS) > 0;
        for (size_t i = 0; i < files->n; i++) {
            sync_if_new(sync, i);
        }
        if (!unreadable) {
            repair_notes(sync);
        }
        write_notes(sync);
        for (size_t i = 0; i < files->n; i++) {
            if (!atomic_load(&sync->told[i].failed_inode)) {
                atomic_store(&sync->told[i].length,
                             (uint64_t)sync->kept[i].synced.st_size);
            }
            atomic_store(&sync->told[i].written,
                         sync->kept[i].followed ? sync->identity[i].written : 0);
        }
        if (!last) {
            probe_disks(sync);
        }
    }
}

enum ovnha_result ovnha_file_sync_revive(struct ovnha_file_sync *sync,
                                         struct ovnha_err *err)
{
    if (ovnha_child_runs(&sync->child)) {
        return OVNHA_OK;
    }
    ovnha_child_release(&sync->child);
    return ovnha_child_start(&sync->child, "ovnha-sync", sync_for_ever, sync, err);
}

enum ovnha_result ovnha_file_sync_start(const struct ovnha_files *files,
                                        int (*sync)(int fd),
                                        struct ovnha_file_sync **started,
                                        struct ovnha_err *err)
{
    struct ovnha_file_sync *fresh = mmap(NULL, sizeof *fresh, PROT_READ | PROT_WRITE,
                                         MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    *started = NULL;
    if (fresh == MAP_FAILED) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    fresh->child = OVNHA_CHILD_NONE;
    fresh->files = *files;
    fresh->sync = sync;
    fresh->started_at = ovnha_now();
    for (size_t i = 0; i < files->n; i++) {
        mark_flushed(&fresh->told[i], ovnha_now(), 0);
    }
    const enum ovnha_result result = ovnha_file_sync_revive(fresh, err);

    if (result == OVNHA_OK) {
        *started = fresh;
    } else {
        ovnha_file_sync_stop(fresh);
    }
    return result;
}

struct ovnha_file_synced ovnha_file_sync_look(const struct ovnha_file_sync *files,
                                              size_t i)
{
    if (!files) {
        return (struct ovnha_file_synced){.length = 0};
    }
    const struct told *told = &files->told[i];
    const bool has_failed = atomic_load(&told->failed_inode) != 0;
    const ovnha_msec database_ms = usual_flush_ms(&files->database_flushes);
    const ovnha_msec state_ms = usual_flush_ms(&files->state_flushes);

    return (struct ovnha_file_synced){
        .length = atomic_load(&told->length),
        .times = atomic_load(&told->times),
        .errnum = has_failed ? atomic_load(&told->failure) : atomic_load(&told->errnum),
        .needs_rewrite = has_failed,
        .unnoted = atomic_load(&told->unnoted),
        .replaced = atomic_load(&told->replaced),
        .unwritable = atomic_load(&told->unwritable),
        .state_errnum = atomic_load(&files->state_errnum),
        .state_proven_at = atomic_load(&files->noted_at),
        .proven_at = atomic_load(&told->proven_at),
        .suspicions = atomic_load(&told->suspicions),
        .detached = atomic_load(&told->detached),
        .flushed_at = atomic_load(&told->flushed_at),
        .flushed_size = atomic_load(&told->flushed_size),
        .flush_ms = database_ms > state_ms ? database_ms : state_ms,
        .started_at = files->started_at,
        .is_pending = atomic_load(&told->is_pending),
        .written = atomic_load(&told->written)};
}

void ovnha_file_sync_stop(struct ovnha_file_sync *files)
{
    if (files) {
        ovnha_child_release(&files->child);
        munmap(files, sizeof *files);
    }
}
