/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SPOOL_H
#define LIBOVNHA_SPOOL_H

#include <stdio.h>

#include <ovnha/spawn.h>

/* Internal: temporary files for texts that are too large to keep in memory. */

/* Creates a file in /var/tmp that has no name, so it disappears however the process
 * ends.  Close it with fclose(). */
[[nodiscard]] enum ovnha_result ovnha_spool_open(FILE **spool, struct ovnha_err *err);

/* Ends writing, reports any write that failed, and goes back to the start. */
[[nodiscard]] enum ovnha_result ovnha_spool_rewind(FILE *spool, struct ovnha_err *err);

/* As ovnha_spawn_capture(), but into `file`, whose write errors the caller checks. */
[[nodiscard]] enum ovnha_result ovnha_spawn_to_file(const struct ovnha_spawn *spawn,
                                                    FILE *file, ovnha_msec deadline,
                                                    struct ovnha_err *err);

#endif
