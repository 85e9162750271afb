/* SPDX-License-Identifier: Apache-2.0 */
#include "commands.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "barrier.h"
#include "control.h"
#include "drain.h"
#include "epoch.h"
#include "fanout.h"
#include "replica.h"
#include "status.h"
#include "tls.h"
#include "libovnha/base/cleanup.h"

#define DEFAULT_DRAIN_MS 5000
#define MAX_DRAIN_MS     3600000

static const char *database_name;

static void run_status(struct ovnha_request *request, const json_t *args)
{
    (void)args;
    if (gate_epoch_is_watching()) {
        gate_epoch_refresh();
    }
    gate_replicas_forward();
    gate_barrier_run();
    gate_fanout_flush();
    OVNHA_AUTO_FREE char *text = gate_status_text(database_name);

    ovnha_request_reply(request, text);
}

/* Refuses the request if it returns false.  With a NULL `hold`, --hold is invalid. */
static bool parse_ids(struct ovnha_request *request, const json_t *args,
                      struct gate_ids *ids, bool *hold)
{
    for (size_t i = 0; i < json_array_size(args); i++) {
        if (hold && strcmp(gate_argument(args, i), "--hold") == 0) {
            *hold = true;
        } else if (!gate_ids_parse(ids, gate_argument(args, i))) {
            gate_refuse_argument(request, gate_argument(args, i),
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

static void run_exempt(struct ovnha_request *request, const json_t *args)
{
    struct gate_ids ids = {0};

    if (parse_ids(request, args, &ids, NULL)) {
        gate_replicas_exempt(&ids);
        run_status(request, args);
    }
}

static void run_announce(struct ovnha_request *request, const json_t *args)
{
    gate_replicas_announce(gate_argument(args, 0));
    run_status(request, args);
}

static void run_release(struct ovnha_request *request, const json_t *args)
{
    const char *text = gate_argument(args, 0);
    int64_t epoch;

    if (!gate_parse_number(text, (int64_t)gate_epoch(), &epoch)) {
        gate_refuse_argument(request, text, "an epoch from gate/status");
        return;
    }
    gate_barrier_release((uint64_t)epoch);
    run_status(request, args);
}

static void run_drain(struct ovnha_request *request, const json_t *args)
{
    const char *text = gate_argument(args, 0);
    int64_t ms = DEFAULT_DRAIN_MS;

    if (text && !gate_parse_number(text, MAX_DRAIN_MS, &ms)) {
        gate_refuse_argument(request, text, "milliseconds, at most one hour");
    } else {
        gate_drain_start(request, (int)ms);
    }
}

static void run_load_tls(struct ovnha_request *request, const json_t *args)
{
    const struct gate_credentials pem = {gate_argument(args, 0), gate_argument(args, 1),
                                         gate_argument(args, 2), gate_argument(args, 3)};
    struct ovnha_err err;

    if (gate_tls_load(&pem, &err) == OVNHA_OK) {
        ovnha_request_reply(request, "");
    } else {
        ovnha_request_refuse(request, err.text);
    }
}

static void run_set_probe(struct ovnha_request *request, const json_t *args)
{
    const char *text = gate_argument(args, 0);
    int64_t ms;

    if (!gate_parse_number(text, INT_MAX, &ms)) {
        gate_refuse_argument(request, text, "milliseconds, or 0 for no probe");
        return;
    }
    gate_replicas_set_probe((int)ms);
    ovnha_request_reply(request, "");
}

static const struct gate_command commands[] = {
    {"gate/status", "usage: gate/status", 0, 0, run_status},
    {"gate/await", "usage: gate/await [--hold] [ID...]", 0, SIZE_MAX, run_await},
    {"gate/track", "usage: gate/track [ID...]", 0, SIZE_MAX, run_track},
    {"gate/exempt", "usage: gate/exempt ID...", 1, SIZE_MAX, run_exempt},
    {"gate/announce", "usage: gate/announce TEXT", 1, 1, run_announce},
    {"gate/release", "usage: gate/release EPOCH", 1, 1, run_release},
    {"gate/drain", "usage: gate/drain [MS]", 0, 1, run_drain},
    {"gate/load-tls", "usage: gate/load-tls KEY CERT CA [CONTROL-CA]", 3, 4,
     run_load_tls},
    {"gate/set-probe", "usage: gate/set-probe MS", 1, 1, run_set_probe},
    {"exit", "usage: exit", 0, 0, gate_control_exit},
};

void gate_commands_open(const char *path, const char *database)
{
    static const struct gate_command_table table = {
        commands, sizeof commands / sizeof commands[0],
        "unknown command: use gate/status, gate/await, gate/track, gate/exempt, "
        "gate/announce, gate/release, gate/drain, gate/load-tls, gate/set-probe or exit"};

    database_name = database;
    gate_drain_init();
    gate_control_open(path, &table);
}
