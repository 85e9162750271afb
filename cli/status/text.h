/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_TEXT_H
#define OVNHA_CLI_STATUS_TEXT_H

#include <stdio.h>

#include "cli/view/overview.h"

/* The parts of the text output of `ovnha status`. */

/* Followed by a finding's code, this is the place of its procedure. */
#define OVNHA_MANUAL OVNHA_DOC_DIR "/doc/troubleshooting.md#"

enum ovnha_style { OVNHA_PLAIN, OVNHA_BOLD, OVNHA_GREEN, OVNHA_YELLOW, OVNHA_RED };

enum ovnha_style ovnha_text_style(enum ovnha_severity severity);

/* Without `colour`, the style is ignored. */
void ovnha_text_put(FILE *out, bool colour, enum ovnha_style style, const char *text);

struct ovnha_size_text {
    char text[24];
};

/* "1.2 MB" */
struct ovnha_size_text ovnha_text_size(double bytes);

/* The first line (verdict.c). */
void ovnha_print_verdict(FILE *out, bool colour, const struct ovnha_overview *overview,
                         enum ovnha_severity worst, size_t n_problems);

/* An empty line, a header and one row for each node (node_table.c). */
void ovnha_print_node_table(FILE *out, bool colour,
                            const struct ovnha_overview *overview);

#endif
