/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_RESTORE_CONVERT_H
#define OVNHA_CLI_COPIES_RESTORE_CONVERT_H

#include "restore_file.h"

/* Like ovnha_cli_restore_file_load(), for a file that has another schema than `schema`.
 * Converts a copy in `scratch`, and prints what the conversion drops. */
[[nodiscard]] enum ovnha_result
ovnha_cli_restore_convert(const char *path, pid_t container,
                          struct ovnha_cli_scratch *scratch, json_t *schema,
                          struct ovnha_row_store **rows, struct ovnha_err *err);

#endif
