/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ANSWER_COMMAND_H
#define OVNHA_FEEDER_ANSWER_COMMAND_H

/* Prints the answer to `question`, and returns the exit code of --answer.  `server` is a
 * Unix socket of the server that writes `database`. */
int feeder_answer_command(const char *question, const char *database, const char *server);

#endif
