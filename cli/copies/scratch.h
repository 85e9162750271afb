/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SCRATCH_H
#define OVNHA_CLI_COPIES_SCRATCH_H

#include <limits.h>
#include <sys/types.h>

#include <ovnha/err.h>

#include "cli/base/temporary.h"

/* A temporary directory for files that this process shares with Open vSwitch programs.
 *
 * In a bundle, the container can rename the directory and put links into it.  This
 * process therefore uses only descriptors, and follows no link. */
struct ovnha_cli_scratch {
    char path[PATH_MAX]; /* for the programs; "" until the directory is created */
    struct ovnha_temporary directory;
    int fd, held_fd;
};

/* Creates the directory, unless 'scratch' has one.  'scratch' starts out zeroed.
 * 'container' is where the programs run (cli/base/container.h). */
[[nodiscard]] enum ovnha_result
ovnha_cli_scratch_open(struct ovnha_cli_scratch *scratch, pid_t container,
                       const char *resource, const char *purpose, struct ovnha_err *err);

/* The path of the file 'name' for the programs. */
void ovnha_cli_scratch_path(const struct ovnha_cli_scratch *scratch, const char *name,
                            char path[PATH_MAX]);

/* Copies 'file' to the new file 'name'. */
[[nodiscard]] enum ovnha_result
ovnha_cli_scratch_copy(const struct ovnha_cli_scratch *scratch, const char *file,
                       const char *name, struct ovnha_err *err);

/* Opens the regular file 'name' that a program has written, and stores a path under which
 * this process can read it.  Only one file can be held. */
[[nodiscard]] enum ovnha_result ovnha_cli_scratch_hold(struct ovnha_cli_scratch *scratch,
                                                       const char *name,
                                                       char path[PATH_MAX],
                                                       struct ovnha_err *err);

/* Removes the directory and its files. */
void ovnha_cli_scratch_close(struct ovnha_cli_scratch *scratch);

#endif
