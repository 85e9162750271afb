/* SPDX-License-Identifier: Apache-2.0 */
/* The flushes of the database files in durable mode, and what a power loss leaves. */
#include "disks.h"

#include "agent/host/database/database_file.h"
#include "stories.h"

/* A flush ends at the first event after this time. */
#define FLUSH_MS 20

/* The interval of the daemon's flushing child. */
#define SYNC_MS 1000

/* One flush runs at a time, and stores the contents that the file had at its start. */
static struct file {
    struct copy stored, flushing;
    unsigned n_requested, n_begun, n_ended;
    ovnha_msec begun_at, took_ms;

    /* The daemon's child knows only of its own flushes. */
    struct flush_wait sync;
    ovnha_msec sync_begun_at, synced_at;
} files[HOSTS_MAX][DATABASES];

static ovnha_msec written_back_at[HOSTS_MAX];

static struct file *file_of(const struct host *host, size_t i)
{
    return &files[host - hosts][i];
}

static void assign_copy(struct copy *to, const struct copy *from)
{
    json_decref(to->keys);
    *to = *from;
    to->keys = json_copy(from->keys);
}

/*
 * Flushes.
 */

static bool is_flushing(const struct file *file)
{
    return file->n_begun != file->n_ended;
}

static void advance(struct host *host, size_t i)
{
    struct file *file = file_of(host, i);
    const ovnha_msec passed_ms = ovnha_now() - file->begun_at;
    const int needed_ms = FLUSH_MS + host->database_flush_ms + host->write_ms;

    if (is_flushing(file) && passed_ms >= needed_ms) {
        assign_copy(&file->stored, &file->flushing);
        file->n_ended = file->n_begun;
        file->took_ms = passed_ms;
    }
    if (!is_flushing(file) && file->n_requested > file->n_begun) {
        assign_copy(&file->flushing, &host->copy[i]);
        file->n_begun++;
        file->begun_at = ovnha_now();
    }
}

/* Returns the number of the flush that will serve the request. */
static unsigned request_flush(struct host *host, size_t i)
{
    struct file *file = file_of(host, i);

    file->n_requested = file->n_begun + 1;
    advance(host, i);
    return file->n_requested;
}

static void take_result(const struct file *file, struct flush_wait *wait)
{
    if (wait->flush && file->n_ended >= wait->flush) {
        *wait = (struct flush_wait){.flushed = wait->awaited};
    }
}

unsigned follow_flushes(struct host *host, size_t i, struct flush_wait *wait,
                        unsigned version)
{
    take_result(file_of(host, i), wait);
    if (!wait->flush && version != wait->flushed) {
        wait->awaited = version;
        wait->flush = request_flush(host, i);
    }
    return wait->flushed;
}

static void run_sync_child(struct host *host, size_t i)
{
    struct file *file = file_of(host, i);

    take_result(file, &file->sync);
    if (file->sync.flush) {
        return;
    }
    file->synced_at = file->sync_begun_at;
    if (host->helper && ovnha_now() >= file->sync_begun_at + SYNC_MS) {
        file->sync_begun_at = ovnha_now();
        (void)follow_flushes(host, i, &file->sync, host->copy[i].version);
    }
}

static void write_back(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        (void)request_flush(host, i);
    }
    if (!host->write_ms && !has_directory_fault(host)) {
        flush_state_files(host);
    }
    written_back_at[host - hosts] = ovnha_now();
}

void run_flushes(struct host *host)
{
    if (!is_durable || !host->is_on) {
        return;
    }
    for (size_t i = 0; i < DATABASES; i++) {
        advance(host, i);
        run_sync_child(host, i);
    }
    if (ovnha_now() >= written_back_at[host - hosts] + WRITEBACK_MS) {
        write_back(host);
    }
}

void flush_database(struct host *host, size_t i)
{
    if (is_durable) {
        assign_copy(&file_of(host, i)->stored, &host->copy[i]);
        assign_copy(&file_of(host, i)->flushing, &host->copy[i]);
    }
}

void flush_host(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        flush_database(host, i);
    }
    flush_state_files(host);
    written_back_at[host - hosts] = ovnha_now();
}

void disturb_flushes(struct host *host)
{
    static const int times_ms[] = {0, 300, 1500};

    host->database_flush_ms = times_ms[any_of(sizeof times_ms / sizeof times_ms[0])];
    print_message("#   flushes of %s take %d ms more\n", host->name,
                  host->database_flush_ms);
}

/*
 * Power.
 */

bool is_on_disk(const struct host *host, size_t i, int write)
{
    return (host->is_on ? &file_of(host, i)->stored : &host->copy[i])->write[write];
}

static void forget_file(struct file *file)
{
    json_decref(file->stored.keys);
    json_decref(file->flushing.keys);
    memset(file, 0, sizeof *file);
}

void drop_unflushed(struct host *host)
{
    if (!is_durable) {
        return;
    }
    for (size_t i = 0; i < DATABASES; i++) {
        struct file *file = file_of(host, i);

        note_power_loss(host, i, &file->stored);
        assign_copy(&host->copy[i], &file->stored);
        forget_file(file);
    }
    drop_unflushed_state_files(host);
}

void free_flushes(void)
{
    for (size_t h = 0; h < HOSTS_MAX; h++) {
        for (size_t i = 0; i < DATABASES; i++) {
            forget_file(&files[h][i]);
        }
    }
}

/*
 * What the daemon sees of it.
 */

void report_flushes(const struct host *host, size_t i, struct ovnha_file_synced *synced)
{
    const struct file *file = file_of(host, i);

    if (!is_durable) {
        return;
    }
    const bool has_grown = file->sync.flushed != host->copy[i].version;

    synced->is_pending = file->sync.flush != 0;
    synced->flushed_at = file->synced_at;
    /* A simulated file does not grow with each write, so any other size stands for it. */
    synced->flushed_size = database_bytes + host->appended[i] + has_grown;
    if (file->took_ms > synced->flush_ms) {
        synced->flush_ms = file->took_ms;
    }
}

MOCK(ovnha_msec, ovnha_flush_state_stalled_ms, const struct ovnha_flush_state *state)
{
    if (!state || !here) {
        return 0;
    }
    ovnha_msec longest = 0;

    /* The databases share a disk, so the state of either one shows its stall. */
    for (size_t i = 0; i < DATABASES; i++) {
        const struct file *file = file_of(here, i);
        const bool has_flusher = here->gate[i].pid || has_feeder(here, i);
        const ovnha_msec stalled_ms =
            has_flusher && is_flushing(file) ? ovnha_now() - file->begun_at : 0;

        longest = stalled_ms > longest ? stalled_ms : longest;
    }
    return longest;
}
