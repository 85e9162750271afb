/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_UNDO_SHOW_H
#define OVNHA_CLI_COPIES_UNDO_SHOW_H

#include <stdio.h>

#include "cli/base/common.h"
#include "libovnha/copies/undo_plan.h"

/* The output of "ovnha undo". */
struct ovnha_undo_report {
    const struct ovnha_cli *cli;
    const char *resource;
    const struct ovnha_undo_request *request;
    const struct ovnha_undo *undo;
    const char *backup; /* "" if none was taken */
};

/* The number of merged transactions in the window that are not reverted, although no IDs
 * were given. */
size_t ovnha_undo_count_unplaced(const struct ovnha_undo_report *report);

void ovnha_undo_print_text(const struct ovnha_undo_report *report);

/* `error` is NULL unless the command has failed.  The changes are left out then. */
void ovnha_undo_print_json(const struct ovnha_undo_report *report, const char *result,
                           const char *error);

/* With absolute times, so that it leaves alone what is written later, such as an undo. */
void ovnha_undo_print_command(FILE *out, const struct ovnha_undo_report *report);

#endif
