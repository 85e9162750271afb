/* SPDX-License-Identifier: Apache-2.0 */
/* Distinguishes the writes of clients from ovnha's own markers and tokens. */
#include "client_stamp.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/record.h>

#include "agent/host/database/file_stamp.h"
#include "libovnha/ovsdb/db_json.h"
#include "libovnha/ovsdb/db_log.h"

/* ovnha appends less than this between two calls. */
#define OWN_BYTES_MAX 32768

/* `change` is ["map", [[KEY, VALUE], ...]], with only the keys that have changed. */
static bool has_only_own_keys(json_t *change, const char *resource)
{
    json_t *pairs = json_array_get(change, 1);
    char prefix[OVNHA_NODE_SIZE + sizeof "ovnha--"];

    snprintf(prefix, sizeof prefix, "ovnha-%s-", resource);
    for (size_t i = 0; i < json_array_size(pairs); i++) {
        const char *key = json_string_value(json_array_get(json_array_get(pairs, i), 0));

        if (!key || strncmp(key, prefix, strlen(prefix)) != 0) {
            return false;
        }
    }
    return json_array_size(pairs) > 0;
}

/* Members that begin with an underscore describe the transaction (ovsdb(5)). */
static bool is_own_record(json_t *record, const struct ovnha_database *database,
                          const char *resource)
{
    json_t *rows = json_object_get(record, database->root_table);
    json_t *row = json_object_iter_value(json_object_iter(rows));

    for (void *member = json_object_iter(record); member;
         member = json_object_iter_next(record, member)) {
        if (json_object_iter_key(member)[0] != '_' &&
            json_object_iter_value(member) != rows) {
            return false;
        }
    }
    return json_is_true(json_object_get(record, "_is_diff")) &&
           json_object_size(rows) == 1 && json_object_size(row) == 1 &&
           has_only_own_keys(json_object_get(row, database->marker_column), resource);
}

static bool are_own_records(const char *bytes, size_t n,
                            const struct ovnha_database *database, const char *resource)
{
    while (n > 0) {
        struct ovnha_db_header header;

        if (ovnha_db_log_parse_header(bytes, n, &header) != OVNHA_DB_LOG_OK ||
            header.length > n - header.size) {
            return false;
        }
        json_t *record = ovnha_db_json_parse(bytes + header.size, header.length,
                                             OVNHA_DB_RECORD, NULL);
        const bool is_own = is_own_record(record, database, resource);

        json_decref(record);
        if (!is_own) {
            return false;
        }
        bytes += header.size + header.length;
        n -= header.size + header.length;
    }
    return true;
}

/* The file stamp is taken first, so a write during this call is examined by the next. */
uint64_t ovnha_client_stamp(struct ovnha_client_stamp *stamp, const char *path,
                            const struct ovnha_database *database, const char *resource)
{
    const uint64_t file_stamp = ovnha_file_stamp(path);
    char bytes[OWN_BYTES_MAX];
    struct stat file;

    if (stamp->value && file_stamp == stamp->file_stamp) {
        return stamp->value;
    }
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0 || fstat(fd, &file) != 0) {
        file = (struct stat){.st_size = 0};
    }
    const off_t added = file.st_size - stamp->size;
    const bool is_own = stamp->size > 0 && file.st_ino == stamp->inode && added > 0 &&
                        added <= OWN_BYTES_MAX &&
                        pread(fd, bytes, (size_t)added, stamp->size) == added &&
                        are_own_records(bytes, (size_t)added, database, resource);

    if (fd >= 0) {
        close(fd);
    }
    *stamp = (struct ovnha_client_stamp){.value = stamp->value + !is_own,
                                         .file_stamp = file_stamp,
                                         .inode = file.st_ino,
                                         .size = file.st_size};
    return stamp->value;
}
