/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_CONTROL_H
#define OVNHA_GATE_CONTROL_H

#include <stdint.h>

#include "agent/loop/control_server.h"

/* Dispatches the commands of a control socket. */

struct gate_command {
    const char *name, *usage;
    size_t min_args, max_args;
    /* `args` is an array of that many strings. */
    void (*run)(struct ovnha_request *request, const json_t *args);
};

struct gate_command_table {
    const struct gate_command *commands;
    size_t n;
    const char *unknown; /* the error for any other command */
};

/* Serves the control socket, or exits.  `table` must remain valid. */
void gate_control_open(const char *path, const struct gate_command_table *table);

/* NULL beyond the last argument. */
const char *gate_argument(const json_t *args, size_t i);

void gate_refuse_argument(struct ovnha_request *request, const char *argument,
                          const char *expected);

/* Parses a decimal number from 0 to `max`. */
bool gate_parse_number(const char *text, int64_t max, int64_t *number);

/* The command "exit". */
void gate_control_exit(struct ovnha_request *request, const json_t *args);

#endif
