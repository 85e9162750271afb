/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the schema of a database file. */
#include <ovnha/saved_copy.h>

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "../ovsdb/row_stream.h"

#define SCHEMA_MAX ((off_t)8 * 1024 * 1024)

enum ovnha_result ovnha_saved_copy_schema(const char *path, json_t **schema,
                                          struct ovnha_err *err)
{
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_CLOEXEC),
                               .size = SCHEMA_MAX};
    struct ovnha_db_record record;

    *schema = NULL;
    if (log.fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    if (ovnha_db_log_read_header(&log, 0, &record) == OVNHA_DB_LOG_OK) {
        (void)ovnha_row_stream_record_json(&record.json, schema, INT64_MAX, NULL);
    }
    close(log.fd);
    return *schema ? OVNHA_OK
                   : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                                "%s is not a standalone database file", path);
}
