/* SPDX-License-Identifier: Apache-2.0 */
#include "control.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "log.h"
#include "loop.h"

static struct ovnha_control_server *server;
static const struct gate_command_table *served;

void gate_refuse_argument(struct ovnha_request *request, const char *argument,
                          const char *expected)
{
    struct ovnha_err err;
    char shown[64];

    ovnha_text_copy_utf8(shown, sizeof shown, argument);
    ovnha_fail(&err, OVNHA_ERR_INVALID, "invalid argument '%s': expected %s", shown,
               expected);
    ovnha_request_refuse(request, err.text);
}

const char *gate_argument(const json_t *args, size_t i)
{
    return json_string_value(json_array_get(args, i));
}

bool gate_parse_number(const char *text, int64_t max, int64_t *number)
{
    char *end;

    *number = strtoll(text, &end, 10);
    return end != text && !*end && *number >= 0 && *number <= max;
}

void gate_control_exit(struct ovnha_request *request, const json_t *args)
{
    (void)args;
    ovnha_request_reply(request, "");
    qb_loop_stop(gate_loop());
}

/* A malformed gate/await must not pass for one without arguments. */
static bool accepts(const struct gate_command *command, const json_t *args)
{
    const size_t n = json_array_size(args);

    for (size_t i = 0; i < n; i++) {
        if (!gate_argument(args, i)) {
            return false;
        }
    }
    return json_is_array(args) && n >= command->min_args && n <= command->max_args;
}

static void dispatch(struct ovnha_request *request, const char *method, const char *first,
                     void *aux)
{
    const json_t *args = ovnha_request_params(request);

    (void)first;
    (void)aux;
    for (size_t i = 0; i < served->n; i++) {
        if (strcmp(method, served->commands[i].name) != 0) {
            continue;
        }
        if (accepts(&served->commands[i], args)) {
            served->commands[i].run(request, args);
        } else {
            ovnha_request_refuse(request, served->commands[i].usage);
        }
        return;
    }
    ovnha_request_refuse(request, served->unknown);
}

void gate_control_open(const char *path, const struct gate_command_table *table)
{
    struct ovnha_err err;

    served = table;
    if (ovnha_control_server_open(path, gate_loop(), dispatch, NULL, &server, &err) !=
        OVNHA_OK) {
        gate_fatal("%s", err.text);
    }
}
