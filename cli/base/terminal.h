/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_TERMINAL_H
#define OVNHA_CLI_BASE_TERMINAL_H

#include <stdio.h>

/* Everything that ovnha prints passes ovnha_make_printable(), apart from line ends and
 * tabs, so that no name can control the terminal. */

/* Replaces stdout and stderr by such streams, which have no fileno(). */
void ovnha_terminal_protect(void);

/* Returns such a stream, which writes to `to`, and closes it at its own end. */
FILE *ovnha_terminal_filter(FILE *to);

/* Writes ovnha's own control sequences, or text that has already been filtered. */
void ovnha_terminal_control(FILE *out, const char *text);

#endif
