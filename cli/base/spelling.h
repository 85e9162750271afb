/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_SPELLING_H
#define OVNHA_CLI_BASE_SPELLING_H

#include <getopt.h>
#include <stddef.h>

/* One line on standard error for a word that the command line does not know, with the
 * word that was probably meant. */

void ovnha_cli_report_command(const char *typed, const char *const *commands, size_t n);

/* Call when getopt_long() has returned '?' with `opterr` 0. */
void ovnha_cli_report_option(char *const *argv, const struct option *options);

#endif
