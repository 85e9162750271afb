/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the schema of a database file. */
#include <ovnha/saved_copy.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "../ovsdb/db_log.h"

#define SCHEMA_MAX (8ul * 1024 * 1024)

enum ovnha_result ovnha_saved_copy_schema(const char *path, json_t **schema,
                                          struct ovnha_err *err)
{
    FILE *file = fopen(path, "re");
    char line[OVNHA_DB_LOG_HEADER_MAX + 1];
    struct ovnha_db_header header;
    json_error_t error;

    *schema = NULL;
    if (!file) {
        return ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    if (fgets(line, sizeof line, file) &&
        ovnha_db_log_parse_header(line, strlen(line), &header) == OVNHA_DB_LOG_OK &&
        header.length < SCHEMA_MAX) {
        *schema = json_loadf(file, JSON_DISABLE_EOF_CHECK, &error);
    }
    fclose(file);
    return *schema ? OVNHA_OK
                   : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                                "%s is not a standalone database file", path);
}
