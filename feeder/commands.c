/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of the control socket. */
#include "commands.h"

#include <stdlib.h>

#include "gate/control.h"
#include "gate/ids.h"
#include "gate/loop.h"
#include "session_link.h"
#include "status.h"
#include "libovnha/base/cleanup.h"

#define DEFAULT_WAIT_MS 1000
#define MAX_WAIT_MS     3600000

static const char *database_name, *active_name;
static struct ovnha_request *waiting; /* or NULL */
static uint64_t known_serial;
static struct ovnha_loop_timer *wait_timer;

static void run_status(struct ovnha_request *request, const json_t *args)
{
    OVNHA_AUTO_FREE char *text = feeder_status_text(database_name, active_name);

    (void)args;
    ovnha_request_reply(request, text);
}

static void end_wait(void *aux)
{
    (void)aux;
    if (waiting) {
        run_status(waiting, NULL);
        waiting = NULL;
    }
}

void feeder_commands_notify(void)
{
    if (feeder_status_serial() != known_serial) {
        end_wait(NULL);
    }
}

static void run_wait(struct ovnha_request *request, const json_t *args)
{
    const char *limit = gate_argument(args, 1);
    int64_t serial, ms = DEFAULT_WAIT_MS;

    if (!gate_parse_number(gate_argument(args, 0), (int64_t)GATE_MAX_ID, &serial)) {
        gate_refuse_argument(request, gate_argument(args, 0),
                             "a serial from feeder/status");
    } else if (limit && !gate_parse_number(limit, MAX_WAIT_MS, &ms)) {
        gate_refuse_argument(request, limit, "milliseconds, at most one hour");
    } else {
        end_wait(NULL);
        waiting = request;
        known_serial = (uint64_t)serial;
        ovnha_loop_timer_set(wait_timer, (int)ms);
        feeder_commands_notify();
    }
}

static void run_answer(struct ovnha_request *request, const json_t *args)
{
    const char *text = gate_argument(args, 0);

    feeder_session_link_answer(text && text[0] ? text : NULL);
    run_status(request, args);
}

static void run_postpone(struct ovnha_request *request, const json_t *args)
{
    feeder_session_link_postpone();
    run_status(request, args);
}

static void run_apply(struct ovnha_request *request, const json_t *args)
{
    int64_t id;

    if (gate_parse_number(gate_argument(args, 0), (int64_t)GATE_MAX_ID, &id) &&
        feeder_session_link_apply((uint64_t)id)) {
        run_status(request, args);
    } else {
        gate_refuse_argument(request, gate_argument(args, 0),
                             "the ID of a session that is ready");
    }
}

static void run_receipt(struct ovnha_request *request, const json_t *args)
{
    int64_t number;

    if (!gate_parse_number(gate_argument(args, 0), (int64_t)GATE_MAX_ID, &number)) {
        gate_refuse_argument(request, gate_argument(args, 0),
                             "the number of an announcement");
        return;
    }
    feeder_session_link_send_receipt(number);
    run_status(request, args);
}

static const struct gate_command commands[] = {
    {"feeder/status", "usage: feeder/status", 0, 0, run_status},
    {"feeder/wait", "usage: feeder/wait SERIAL [MS]", 1, 2, run_wait},
    {"feeder/answer", "usage: feeder/answer [ANSWER]", 0, 1, run_answer},
    {"feeder/postpone", "usage: feeder/postpone", 0, 0, run_postpone},
    {"feeder/apply", "usage: feeder/apply SESSION", 1, 1, run_apply},
    {"feeder/receipt", "usage: feeder/receipt NUMBER", 1, 1, run_receipt},
    {"exit", "usage: exit", 0, 0, gate_control_exit},
};

void feeder_commands_open(const struct feeder_options *options, const char *database)
{
    static const struct gate_command_table table = {
        commands, sizeof commands / sizeof commands[0],
        "unknown command: use feeder/status, feeder/wait, feeder/answer, "
        "feeder/postpone, feeder/apply, feeder/receipt or exit"};

    database_name = database;
    active_name = options->active;
    wait_timer = gate_timer_new(end_wait, NULL);
    gate_control_open(options->control, &table);
}
