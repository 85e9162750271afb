/* SPDX-License-Identifier: Apache-2.0 */
#include "commands.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/loop/control_server.h"
#include "barrier.h"
#include "drain.h"
#include "log.h"
#include "loop.h"
#include "replica.h"
#include "status.h"
#include "tls.h"

#define DEFAULT_DRAIN_MS 5000
#define MAX_DRAIN_MS     3600000

static struct ovnha_control_server *server;
static const char *database_name;

static void refuse_argument(struct ovnha_request *request, const char *argument,
                            const char *expected)
{
    struct ovnha_err err;
    char shown[64];

    ovnha_text_copy_utf8(shown, sizeof shown, argument);
    ovnha_fail(&err, OVNHA_ERR_INVALID, "invalid argument '%s': expected %s", shown,
               expected);
    ovnha_request_refuse(request, err.text);
}

static const char *argument(const json_t *args, size_t i)
{
    return json_string_value(json_array_get(args, i));
}

static void run_status(struct ovnha_request *request, const json_t *args)
{
    (void)args;
    gate_barrier_run();
    char *text = gate_status_text(database_name);

    ovnha_request_reply(request, text);
    free(text);
}

/* Refuses the request if it returns false.  With a NULL `hold`, --hold is invalid. */
static bool parse_ids(struct ovnha_request *request, const json_t *args,
                      struct gate_ids *ids, bool *hold)
{
    for (size_t i = 0; i < json_array_size(args); i++) {
        if (hold && strcmp(argument(args, i), "--hold") == 0) {
            *hold = true;
        } else if (!gate_ids_parse(ids, argument(args, i))) {
            refuse_argument(request, argument(args, i),
                            "at most 64 session IDs from gate/status");
            return false;
        }
    }
    return true;
}

static void run_await(struct ovnha_request *request, const json_t *args)
{
    struct gate_ids ids = {0};
    bool hold = false;

    if (parse_ids(request, args, &ids, &hold)) {
        gate_barrier_await(&ids, hold);
        run_status(request, args);
    }
}

static void run_track(struct ovnha_request *request, const json_t *args)
{
    struct gate_ids ids = {0};

    if (parse_ids(request, args, &ids, NULL)) {
        gate_replicas_track(&ids);
        run_status(request, args);
    }
}

static void run_drain(struct ovnha_request *request, const json_t *args)
{
    const char *text = argument(args, 0);
    char *end = NULL;
    const long ms = text ? strtol(text, &end, 10) : DEFAULT_DRAIN_MS;

    if (text && (end == text || *end || ms < 0 || ms > MAX_DRAIN_MS)) {
        refuse_argument(request, text, "milliseconds, at most one hour");
    } else {
        gate_drain_start(request, (int)ms);
    }
}

static void run_load_tls(struct ovnha_request *request, const json_t *args)
{
    const struct gate_credentials pem = {argument(args, 0), argument(args, 1),
                                         argument(args, 2)};
    struct ovnha_err err;

    if (gate_tls_load(&pem, &err) == OVNHA_OK) {
        ovnha_request_reply(request, "");
    } else {
        ovnha_request_refuse(request, err.text);
    }
}

static void run_exit(struct ovnha_request *request, const json_t *args)
{
    (void)args;
    ovnha_request_reply(request, "");
    qb_loop_stop(gate_loop());
}

static const struct command {
    const char *name, *usage;
    size_t min_args, max_args;
    void (*run)(struct ovnha_request *request, const json_t *args);
} commands[] = {
    {"gate/status", "usage: gate/status", 0, 0, run_status},
    {"gate/await", "usage: gate/await [--hold] [ID...]", 0, SIZE_MAX, run_await},
    {"gate/track", "usage: gate/track [ID...]", 0, SIZE_MAX, run_track},
    {"gate/drain", "usage: gate/drain [MS]", 0, 1, run_drain},
    {"gate/load-tls", "usage: gate/load-tls KEY CERT CA", 3, 3, run_load_tls},
    {"exit", "usage: exit", 0, 0, run_exit},
};

/* A malformed gate/await must not pass for one without arguments. */
static bool accepts(const struct command *command, const json_t *args)
{
    const size_t n = json_array_size(args);

    for (size_t i = 0; i < n; i++) {
        if (!argument(args, i)) {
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
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (strcmp(method, commands[i].name) != 0) {
            continue;
        }
        if (accepts(&commands[i], args)) {
            commands[i].run(request, args);
        } else {
            ovnha_request_refuse(request, commands[i].usage);
        }
        return;
    }
    ovnha_request_refuse(request, "unknown command: use gate/status, gate/await, "
                                  "gate/track, gate/drain, gate/load-tls or exit");
}

void gate_commands_open(const char *path, const char *database)
{
    struct ovnha_err err;

    database_name = database;
    gate_drain_init();
    if (ovnha_control_server_open(path, gate_loop(), dispatch, NULL, &server, &err) !=
        OVNHA_OK) {
        gate_fatal("%s", err.text);
    }
}
