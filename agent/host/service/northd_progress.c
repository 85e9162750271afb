/* SPDX-License-Identifier: Apache-2.0 */
/* Waits until ovn-northd has caught up with its databases. */
#include "northd_progress.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/cpu_clock.h>
#include <ovnha/marks.h>
#include <ovnha/process_stat.h>

#include "agent/host/database/ask.h"
#include "agent/state/record_file.h"
#include "run_northd.h"

/* The pause between rounds grows with the wait, so that the error stays near 2%. */
#define PAUSE_MIN_MS  20
#define PAUSE_DIVISOR 50

/* A client needs three requests to start a monitor, and is briefly idle after each. */
#define IDLE_ROUNDS 4
/* More than ovn-northd needs to read a few small updates. */
#define IDLE_CPU_MS 3
/* How often, and for how long, a round looks for ovn-northd to be asleep. */
#define SAMPLE_MS 2
#define ASLEEP_MS 200

/* For a second reply, which shows a lost connection. */
#define CONFIRM_MS 1000

/* A server that grants the lock does so within a few rounds. */
#define STANDBY_ROUNDS 50

/* The counters show a failed commit within so many further rounds. */
#define COMMIT_ROUNDS 2

#define QUERY_MS 3000

enum activity { NOT_READY, STANDBY, WORKING, IDLE, COMMITTING };

/* ovn-northd repeats a failed commit whenever it wakes up, as it does for this request.
 */
static void read_commits(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_northd_sample *sample)
{
    static const struct ovnha_unixctl_command commands[] = {
        {"coverage/read-counter", {"txn_error"}},
        {"coverage/read-counter", {"txn_success"}}};
    char control[OVNHA_PATH_SIZE], *reply[2] = {NULL, NULL};

    ovnha_run_northd_control(context, sample->pid, control);
    if (ovnha_ask_daemon_all(control, commands, 2, reply, deadline, NULL) == OVNHA_OK) {
        sample->has_commits = true;
        sample->failed = strtoull(reply[0], NULL, 10);
        sample->successful = strtoull(reply[1], NULL, 10);
    }
    free(reply[0]);
    free(reply[1]);
}

static void read_cfg(const struct ovnha_context *context, size_t i,
                     struct ovnha_northd_sample *sample)
{
    json_t *query = json_pack("[{s:s,s:s,s:[],s:[s,s]}]", "op", "select", "table",
                              "NB_Global", "where", "columns", "nb_cfg", "sb_cfg");
    json_auto_t *results = NULL;
    json_int_t nb_cfg = 0, sb_cfg = 0;

    sample->has_cfg =
        ovnha_ask_database(ovnha_context_socket(context, i), "OVN_Northbound", query,
                           &results, ovnha_deadline_after(ovnha_now(), QUERY_MS),
                           NULL) == OVNHA_OK &&
        json_unpack(results, "[{s:[{s:I,s:I}]}]", "rows", "nb_cfg", &nb_cfg, "sb_cfg",
                    &sb_cfg) == 0;
    sample->nb_cfg = nb_cfg;
    sample->sb_cfg = sb_cfg;
}

static pid_t read_pid(const char *pidfile)
{
    char text[32];

    (void)ovnha_text_file_read(pidfile, text, sizeof text, NULL);
    return (pid_t)strtol(text, NULL, 10);
}

void ovnha_northd_take_sample(const struct ovnha_context *context, int ms,
                              struct ovnha_northd_sample *sample)
{
    const struct ovnha_settings *settings = &context->params.settings;

    *sample =
        (struct ovnha_northd_sample){.pid = read_pid(context->paths.northd_pidfile)};
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (strcmp(settings->db[i].database->name, "nb") == 0) {
            read_commits(context, ovnha_deadline_after(ovnha_now(), ms), sample);
            read_cfg(context, i, sample);
        }
    }
    sample->at = ovnha_now();
}

/* ovn-northd replies between two computations.  It sends a transaction only after it has
 * loaded the database; an older version without these counters can only be found idle. */
static enum ovnha_result ask_northd(const struct ovnha_context *context, pid_t pid,
                                    ovnha_msec deadline, enum activity *activity,
                                    struct ovnha_err *err)
{
    enum { STATUS, NB, SB, MEMORY, N_COMMANDS };
    static const struct ovnha_unixctl_command commands[N_COMMANDS] = {
        [STATUS] = {.method = "status"},
        [NB] = {.method = "nb-connection-status"},
        [SB] = {.method = "sb-connection-status"},
        [MEMORY] = {.method = "memory/show"}};
    char control[OVNHA_PATH_SIZE], *reply[N_COMMANDS] = {NULL};

    ovnha_run_northd_control(context, pid, control);
    const enum ovnha_result result =
        ovnha_ask_daemon_all(control, commands, N_COMMANDS, reply, deadline, err);

    *activity = NOT_READY;
    if (result == OVNHA_OK && !strstr(reply[NB], "not ") && !strstr(reply[SB], "not ")) {
        const enum ovnha_northd_status status = ovnha_run_northd_status_of(reply[STATUS]);

        if (status == OVNHA_NORTHD_STANDBY) {
            *activity = STANDBY;
        } else if (status == OVNHA_NORTHD_ACTIVE) {
            *activity = strstr(reply[MEMORY], "outstanding-txns-OVN_Southbound")
                            ? COMMITTING
                            : WORKING;
        }
    }
    for (size_t i = 0; i < N_COMMANDS; i++) {
        free(reply[i]);
    }
    return result;
}

/* A server has one thread, so its reply shows that it has also served ovn-northd.  The
 * request takes ovn-northd's way, through the gate if there is one. */
static bool servers_reply(const struct ovnha_context *context, ovnha_msec deadline)
{
    const struct ovnha_settings *settings = &context->params.settings;
    bool replied = true;

    for (size_t i = 0; replied && i < settings->n_dbs; i++) {
        const struct ovnha_database *database = settings->db[i].database;
        json_t *results = NULL;

        replied = ovnha_ask_database(context->paths.socket[i], database->schema,
                                     ovnha_marks_query(database), &results, deadline,
                                     NULL) == OVNHA_OK;
        json_decref(results);
    }
    return replied;
}

/* Whether the process goes to sleep within `ms`, with next to no work.  The state
 * matters, because a process that waits for a CPU uses none. */
static bool falls_asleep(pid_t pid, uint64_t used_before_ms, int ms)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ms);
    struct ovnha_process_stat stat;
    uint64_t used_ms;

    do {
        if (ovnha_process_stat_read_main_thread(pid, &stat, NULL) != OVNHA_OK ||
            !ovnha_cpu_clock_used(pid, &used_ms) ||
            used_ms - used_before_ms > IDLE_CPU_MS) {
            return false;
        }
    } while (stat.state != 'S' && !ovnha_deadline_passed(deadline, ovnha_now()) &&
             poll(NULL, 0, SAMPLE_MS) == 0);
    return stat.state == 'S';
}

/* A transaction can come from a computation that began before a server crashed, and
 * ovn-northd replies before it notices the loss.  Silence means that it computes again.
 */
static bool is_still_connected(const struct ovnha_context *context, pid_t pid)
{
    enum activity activity = NOT_READY;

    return ask_northd(context, pid, ovnha_deadline_after(ovnha_now(), CONFIRM_MS),
                      &activity, NULL) != OVNHA_OK ||
           activity != NOT_READY;
}

/* *served_at is when the servers had replied. */
static enum ovnha_result run_round(const struct ovnha_context *context, pid_t pid,
                                   ovnha_msec deadline, enum activity *activity,
                                   ovnha_msec *served_at, struct ovnha_err *err)
{
    const enum ovnha_result result = ask_northd(context, pid, deadline, activity, err);
    uint64_t used_ms = 0;

    if (result != OVNHA_OK) {
        return result;
    }
    if (!ovnha_cpu_clock_used(pid, &used_ms) || !servers_reply(context, deadline)) {
        *activity = NOT_READY;
    }
    *served_at = ovnha_now();
    if (*activity == WORKING && falls_asleep(pid, used_ms, ASLEEP_MS)) {
        *activity = IDLE;
    } else if (*activity == COMMITTING && !is_still_connected(context, pid)) {
        *activity = NOT_READY;
    }
    return OVNHA_OK;
}

/* Whether a commit has failed since `last`, which is replaced. */
static bool has_failed(const struct ovnha_context *context, ovnha_msec deadline,
                       struct ovnha_northd_sample *last)
{
    const struct ovnha_northd_sample before = *last;

    read_commits(context, deadline, last);
    return before.has_commits && last->failed != before.failed;
}

/* A commit counts only if it does not fail.  The servers have received it by now. */
static bool is_committed(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_northd_sample *last)
{
    bool failed = has_failed(context, deadline, last);

    for (int i = 0; i < COMMIT_ROUNDS && last->has_commits && !failed; i++) {
        (void)servers_reply(context, deadline);
        poll(NULL, 0, PAUSE_MIN_MS);
        failed = has_failed(context, deadline, last);
    }
    return !failed;
}

enum ovnha_result ovnha_northd_await_progress(const struct ovnha_context *context,
                                              pid_t pid, ovnha_msec deadline,
                                              ovnha_msec *at, struct ovnha_err *err)
{
    const ovnha_msec began = ovnha_now();
    struct ovnha_northd_sample commits = {.pid = pid};
    enum activity activity = NOT_READY;

    for (int repeats = 0; !ovnha_deadline_passed(deadline, ovnha_now());) {
        const enum activity before = activity;
        ovnha_msec served_at = 0;
        const enum ovnha_result result =
            run_round(context, pid, deadline, &activity, &served_at, err);

        if (result != OVNHA_OK) {
            return result;
        }
        repeats = activity == before ? repeats + 1 : 1;
        *at = repeats == 1 ? served_at : *at;
        if (activity == COMMITTING || (activity == IDLE && repeats == IDLE_ROUNDS)) {
            if (is_committed(context, deadline, &commits)) {
                return OVNHA_OK;
            }
            activity = NOT_READY;
        }
        if (activity == STANDBY && repeats == STANDBY_ROUNDS) {
            return ovnha_fail(err, OVNHA_ERR_CONFLICT, "another ovn-northd is active");
        }
        poll(NULL, 0, PAUSE_MIN_MS + (int)(ovnha_now() - began) / PAUSE_DIVISOR);
    }
    return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "ovn-northd has not caught up in time");
}
