/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SCRATCH_H
#define OVNHA_CLI_COPIES_SCRATCH_H

#include "site.h"

/* A temporary directory that has the same path for this process and for the Open vSwitch
 * programs of a site.  It starts out zeroed. */
struct ovnha_cli_scratch {
    char directory[OVNHA_CLI_PATH_SIZE]; /* "": not created */
};

/* Creates the directory unless it exists. */
enum ovnha_result ovnha_cli_scratch_open(struct ovnha_cli_scratch *scratch,
                                         const struct ovnha_cli_site *site,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

void ovnha_cli_scratch_path(const struct ovnha_cli_scratch *scratch, const char *name,
                            char path[OVNHA_CLI_PATH_SIZE]);

/* Copies 'file' into the directory, and stores the path of the copy. */
enum ovnha_result ovnha_cli_scratch_copy(const struct ovnha_cli_scratch *scratch,
                                         const char *file, char path[OVNHA_CLI_PATH_SIZE],
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* Removes the directory and its files. */
void ovnha_cli_scratch_close(struct ovnha_cli_scratch *scratch);

#endif
