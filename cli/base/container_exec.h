/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_CONTAINER_EXEC_H
#define OVNHA_CLI_BASE_CONTAINER_EXEC_H

#include <sys/types.h>

#include "libovnha/base/subprocess.h"

/* Runs code in a bundle's container (container.h).
 *
 * The container's programs and libraries must not get the privileges of the host's root.
 * They run in the container's namespaces and in a session of their own, with the standard
 * descriptors only, without the host's environment, and with few capabilities.  Unlike
 * with "podman exec", they end with their caller, so deadlines apply. */

/* Calls 'function' in a confined child, and returns its exit code.  The caller loses its
 * privileges too, so it should be a child process that then exits. */
int ovnha_cli_container_call(pid_t container, ovnha_subprocess_function *function,
                             void *aux);

/* The same for a program. */
int ovnha_cli_container_exec(pid_t container, char *const *argv);

#define OVNHA_CLI_COMMAND_MAX 32

struct ovnha_cli_command {
    const char *argv[OVNHA_CLI_COMMAND_MAX];
    char container[16];
};

/* Returns a command line that runs 'argv' in the container, or on this host if that is 0.
 * It is stored in 'command', and refers to the strings of 'argv'. */
const char *const *ovnha_cli_container_command(pid_t container, const char *const *argv,
                                               struct ovnha_cli_command *command);

/* Such a command line is "ovnha OPTION PID PROGRAM...".  main() passes on the words after
 * the option, and exits with the result. */
#define OVNHA_CLI_LAUNCHER_OPTION "--internal-exec-in-container"
int ovnha_cli_container_launch(char *const *words);

#endif
