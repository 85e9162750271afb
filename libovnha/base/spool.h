/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SPOOL_H
#define LIBOVNHA_SPOOL_H

#include <stdio.h>

#include <ovnha/spawn.h>

/* Internal: temporary files for texts that are too large to keep in memory. */

/* Creates a file in /var/tmp that has no name, so it disappears however the process
 * ends.  Close it with fclose(). */
enum ovnha_result ovnha_spool_open(FILE **spool, struct ovnha_err *err) OVNHA_MUST_USE;

/* Ends writing, reports any write that failed, and goes back to the start. */
enum ovnha_result ovnha_spool_rewind(FILE *spool, struct ovnha_err *err) OVNHA_MUST_USE;

/* As ovnha_spawn_capture(), but into `file`, whose write errors the caller checks. */
enum ovnha_result ovnha_spawn_to_file(const struct ovnha_spawn *spawn, FILE *file,
                                      ovnha_msec deadline,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

#endif
