/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_PROGRAM_H
#define OVNHA_CLI_BASE_PROGRAM_H

#include <sys/types.h>

#include <ovnha/err.h>

/* The distribution's programs, which know their own formats.  `container` is where
 * the program and its files are (container.h); 0 is this host. */

#define OVNHA_CLI_USUAL_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

/* Run a program to its end, its standard output into `fd`; the progress line shows `what`
 * and the size of the output.  Its error messages are printed when it has ended. */
enum ovnha_result ovnha_cli_run(pid_t container, const char *const *argv, int fd,
                                const char *what, struct ovnha_err *err) OVNHA_MUST_USE;

/* What it prints, without the newline at its end; free(*text). */
enum ovnha_result ovnha_cli_capture(pid_t container, const char *const *argv, char **text,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

#endif
