/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_START_FAILURE_H
#define OVNHA_AGENT_HOST_START_FAILURE_H

#include <ovnha/err.h>

/* Explains why 'program' exited during its start, from the 'output' of the command that
 * started it, or else from the state of its 'log' file.  Returns OVNHA_ERR_REFUSED. */
enum ovnha_result ovnha_start_failure(const char *program, const char *output,
                                      const char *log, struct ovnha_err *err);

#endif
