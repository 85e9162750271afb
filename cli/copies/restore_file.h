/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_RESTORE_FILE_H
#define OVNHA_CLI_COPIES_RESTORE_FILE_H

#include <sys/types.h>

#include "libovnha/ovsdb/row_store.h"
#include "scratch.h"

/* The file in the scratch directory that has the rows after a load. */
#define OVNHA_RESTORE_SNAPSHOT "result.db"

/* A standalone database file that is to be restored.  Nothing less than the whole file is
 * accepted. */

/* Verifies all checksums.  An error names the file and the offset. */
[[nodiscard]] enum ovnha_result ovnha_cli_restore_file_check(const char *path,
                                                             struct ovnha_err *err);

/* Replays the file with the server's `schema`, and confirms the result with ovsdb-tool.
 * The tool runs in `container`, on a file in the open `scratch`.  The caller frees
 * *rows even after a failure. */
[[nodiscard]] enum ovnha_result
ovnha_cli_restore_file_load(const char *path, pid_t container,
                            const struct ovnha_cli_scratch *scratch, json_t *schema,
                            struct ovnha_row_store **rows, ovnha_msec deadline,
                            struct ovnha_err *err);

#endif
