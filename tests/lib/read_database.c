/* SPDX-License-Identifier: Apache-2.0 */
/* read_database FILE OFFSET: prints, as a JSON object, what each reader that needs no
 * server makes of a Northbound file.  A reader that fails has its message as a string.
 * The records from OFFSET on count as appended, for the client stamp. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/tail.h>

#include "agent/resident/peers/client_stamp.h"
#include "feeder/scan.h"
#include "libovnha/copies/resync.h"
#include "libovnha/ovsdb/default_sets.h"
#include "libovnha/ovsdb/row_replay.h"

static struct ovnha_err err;

static enum ovnha_result collect(void *rows, const char *table, const char *uuid,
                                 json_t *row, struct ovnha_err *unused)
{
    (void)table;
    (void)unused;
    json_object_set(rows, uuid, row);
    return OVNHA_OK;
}

/* For a restore, the conversion check and the repairs. */
static json_t *read_rows(const char *path)
{
    struct ovnha_db_log_report report;
    struct ovnha_row_store *store;

    if (ovnha_row_store_load(path, NULL, &store, &report, INT64_MAX, &err)) {
        return json_string(err.text);
    }
    const struct ovnha_row_visitor visitor = {.row = collect, .aux = json_object()};

    (void)ovnha_row_store_visit(store, NULL, &visitor, &err);
    ovnha_row_store_free(store);
    return visitor.aux;
}

static json_t *read_sets(const char *path, struct ovnha_db_log *log)
{
    enum ovnha_misreading misreading;
    json_t *schema, *correction;
    const bool failed =
        ovnha_saved_copy_schema(path, &schema, &err) ||
        ovnha_default_sets_find(log, schema, &misreading, &correction, &err);

    json_decref(schema);
    return failed ? json_string(err.text) : json_pack("[i,o?]", misreading, correction);
}

static json_t *read_resyncs(struct ovnha_db_log *log)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync;
    json_t *all = json_array();

    while (ovnha_resync_next(log, "NB_Global", &last, &resync)) {
        json_array_append_new(
            all, json_pack("[I,I]", (json_int_t)resync.rows, (json_int_t)resync.time));
    }
    return all;
}

static json_t *read_tail(const struct ovnha_db_log *log)
{
    const size_t size = (size_t)log->size;
    json_t *rows;

    return ovnha_tail_read(mmap(NULL, size, PROT_READ, MAP_PRIVATE, log->fd, 0), size,
                           "b", &rows, &err)
               ? json_string(err.text)
               : rows;
}

static json_t *read_hash(const char *path)
{
    static const uint8_t key[FEEDER_KEY_SIZE];
    static struct feeder_file file;
    struct feeder_rows rows = {.schema = &file.schema};
    struct feeder_scan scan;
    uint64_t sum = 0;

    if (feeder_file_open(&file, path, NULL, key)) {
        feeder_scan_init(&scan, &file, &rows, NULL);
        while (feeder_scan_step(&scan)) {
        }
        feeder_scan_free(&scan);
    }
    for (size_t i = 0; i < rows.n; i++) {
        sum += rows.row[i].is_present ? rows.row[i].hash : 0;
    }
    feeder_rows_free(&rows);
    feeder_file_close(&file);
    return file.result ? json_string(file.err.text) : json_integer((json_int_t)(sum / 2));
}

int main(int argc, char **argv)
{
    static struct ovnha_db_log log;
    struct stat file;

    if (argc != 3 || (log.fd = open(argv[1], O_RDONLY)) < 0 ||
        fstat(log.fd, &file) != 0) {
        return 2;
    }
    struct ovnha_client_stamp stamp = {.inode = file.st_ino,
                                       .size = strtoll(argv[2], NULL, 10)};

    log.size = file.st_size;
    json_t *all = json_pack(
        "{s:o,s:o,s:o,s:o,s:o,s:b}", "rows", read_rows(argv[1]), "sets",
        read_sets(argv[1], &log), "resyncs", read_resyncs(&log), "tail", read_tail(&log),
        "hash", read_hash(argv[1]), "client wrote",
        ovnha_client_stamp(&stamp, argv[1], ovnha_database_find("nb"), "ovndb") != 0);
    const int result = json_dumpf(all, stdout, 0);

    json_decref(all);
    return result != 0;
}
