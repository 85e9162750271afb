/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_BACKUP_SOURCE_H
#define OVNHA_CLI_COPIES_BACKUP_SOURCE_H

#include "site.h"

/* What a user has given as a backup. */
struct ovnha_backup_source {
    char path[OVNHA_CLI_PATH_SIZE];
    bool is_directory; /* otherwise a single file */
};

/* A manifest stands for its directory.  A directory that contains backups is refused,
 * with an example for ovnha's `command`. */
[[nodiscard]] enum ovnha_result
ovnha_backup_source_find(const char *given, const char *command,
                         struct ovnha_backup_source *source, struct ovnha_err *err);

#endif
