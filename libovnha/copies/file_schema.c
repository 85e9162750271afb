/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the schema of a database file. */
#include <ovnha/saved_copy.h>

#include <errno.h>
#include <stdio.h>

#define SCHEMA_MAX (8ul * 1024 * 1024)

enum ovnha_result ovnha_saved_copy_schema(const char *path, json_t **schema,
                                          struct ovnha_err *err)
{
    FILE *file = fopen(path, "re");
    unsigned long length;
    json_error_t error;

    *schema = NULL;
    if (!file) {
        return ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    /* NOLINTNEXTLINE(cert-err34-c): an overflow yields a length above the limit. */
    if (fscanf(file, "OVSDB JSON %lu %*40[0-9a-f]", &length) == 1 &&
        length < SCHEMA_MAX && getc(file) == '\n') {
        *schema = json_loadf(file, JSON_DISABLE_EOF_CHECK, &error);
    }
    fclose(file);
    return *schema ? OVNHA_OK
                   : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                                "%s is not a standalone database file", path);
}
