/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_PROGRAM_WAIT_H
#define OVNHA_CLI_BASE_PROGRAM_WAIT_H

#include <sys/types.h>

#include <ovnha/deadline.h>

/* Waits for the child `pid`, and returns its wait status.  The progress line shows `what`
 * and the size of its output, `fd`.  The child is killed after `silence_ms` without CPU
 * time or I/O, as when it waits for a hung server. */
int ovnha_cli_await_program(pid_t pid, const char *what, int fd, ovnha_msec silence_ms);

#endif
