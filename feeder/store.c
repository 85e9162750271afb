/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps texts in a temporary file, or else in memory. */
#include "store.h"

#include <sys/statvfs.h>
#include <unistd.h>

#include "gate/log.h"
#include "libovnha/base/spool.h"

#define TAIL_LIMIT ((size_t)1024 * 1024)
#define READ_AHEAD (8 * (size_t)1024)

#define RESERVE (256 * (uint64_t)1024 * 1024)

static bool open_file(struct feeder_store *store)
{
    if (!store->file && ovnha_spool_open(&store->file, NULL) == OVNHA_OK) {
        store->reader = json_pull_of_file(fileno(store->file), 0, READ_AHEAD);
    }
    return store->file != NULL;
}

/* The databases may share the file system, and need room to grow and to compact. */
static bool has_room(const struct feeder_store *store)
{
    struct statvfs status;

    return fstatvfs(store->reader.fd, &status) == 0 &&
           (uint64_t)status.f_bavail * status.f_frsize >=
               RESERVE + feeder_store_size(store);
}

/* Writes all of the tail or nothing, so that no text is divided. */
static void write_tail(struct feeder_store *store)
{
    struct gate_buffer *tail = &store->tail;

    if (store->is_full || tail->length == 0) {
        return;
    }
    if (open_file(store) && has_room(store) &&
        pwrite(store->reader.fd, gate_buffer_data(tail), tail->length,
               store->reader.end) == (ssize_t)tail->length) {
        store->reader.end += (off_t)tail->length;
        gate_buffer_consume(tail, tail->length);
    } else {
        gate_warn(
            "cannot write a temporary file in /var/tmp, so the relay's rows stay in "
            "memory: check that its file system has free space");
        store->is_full = true;
    }
}

size_t feeder_store_size(const struct feeder_store *store)
{
    return (size_t)store->reader.end + store->tail.length;
}

struct json_extent feeder_store_append(struct feeder_store *store, struct json_text text)
{
    const struct json_extent extent = {(off_t)feeder_store_size(store), text.length};

    gate_buffer_append(&store->tail, text.bytes, text.length);
    if (store->tail.length >= TAIL_LIMIT) {
        write_tail(store);
    }
    return extent;
}

struct json_text feeder_store_load(struct feeder_store *store, struct json_extent extent)
{
    if (extent.length == 0) {
        return (struct json_text){"", 0};
    }
    if (extent.offset < store->reader.end) {
        return json_pull_load(&store->reader, extent);
    }
    return (struct json_text){gate_buffer_data(&store->tail) +
                                  (extent.offset - store->reader.end),
                              extent.length};
}

struct json_pull feeder_store_read(struct feeder_store *store)
{
    write_tail(store);
    if (store->tail.length == 0) {
        return json_pull_of_file(store->reader.fd, store->reader.end, TAIL_LIMIT);
    }
    const struct json_text written =
        feeder_store_load(store, (struct json_extent){0, (size_t)store->reader.end});
    const bool has_failed = store->reader.result != OVNHA_OK;
    struct gate_buffer all = {0};

    gate_buffer_append(&all, written.bytes, written.length);
    gate_buffer_move(&all, &store->tail);
    json_pull_free(&store->reader);
    store->tail = all;
    struct json_pull reader = json_pull_of_text(feeder_text_of(&all));

    json_pull_require(&reader, !has_failed);
    return reader;
}

void feeder_store_free(struct feeder_store *store)
{
    if (store->file) {
        fclose(store->file);
    }
    json_pull_free(&store->reader);
    gate_buffer_consume(&store->tail, store->tail.length);
    *store = (struct feeder_store){0};
}
