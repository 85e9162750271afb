/* SPDX-License-Identifier: Apache-2.0 */
/* The gate of each host, as gate/README.md describes it, and the daemon's access to it.
 */
#include "hosts.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/listeners/gate_check.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "disks.h"
#include "stories.h"

#define REPLY_MS 1
#define TASK_MS  15

enum synchronous_mode synchronous_mode;
bool is_durable, is_acknowledged[WRITES_MAX];

static json_int_t last_id;

void set_synchronous_mode(enum synchronous_mode mode)
{
    synchronous_mode = mode;
    setenv("OCF_RESKEY_synchronous", mode ? "nb" : "none", 1);
    setenv("OCF_RESKEY_synchronous_strict", mode == STRICTLY_SYNCHRONOUS ? "yes" : "no",
           1);
}

void set_durable(bool durable)
{
    is_durable = durable;
    setenv("OCF_RESKEY_synchronous_durable", durable ? "yes" : "no", 1);
}

bool gate_listens(const struct host *host, size_t i)
{
    return !synchronous_mode || i > 0 || host->gate.pid;
}

bool gate_forwards(const struct host *host, size_t i)
{
    return gate_listens(host, i) && (i > 0 || !host->gate.is_hung);
}

/*
 * Confirmations and held replies.
 */

static bool is_listed(const json_int_t ids[HOSTS_MAX], json_int_t id)
{
    for (size_t k = 0; k < HOSTS_MAX; k++) {
        if (id && ids[k] == id) {
            return true;
        }
    }
    return false;
}

/* A durable gate takes confirmations only from a feeder, which flushes first. */
static void pass_confirmation(struct host *replica, struct modelled_session *session)
{
    if (!is_durable) {
        session->confirmed = session->written;
    } else if (has_feeder(replica) && !replica->is_stuck) {
        session->confirmed =
            follow_flushes(replica, 0, &session->flush, session->written);
    }
}

static void run_session(struct host *host, size_t h)
{
    struct host *replica = &hosts[h];
    struct modelled_session *session = &host->gate.session[h];
    const unsigned epoch = host->copy[0].version;
    const bool is_responsive =
        !replica->is_stuck && replica->world.server[0].process == UP;

    if (!replica->world.server[0].linked || replica->source[0] != host->pid[0] ||
        host->world.server[0].process == GONE) {
        session->id = 0;
    } else if ((!session->id || replica->session[0] != session->number) &&
               is_responsive) {
        *session =
            (struct modelled_session){.id = ++last_id, .number = replica->session[0]};
    }
    if (host->world.server[0].process != UP ||
        !(is_listed(host->gate.awaited, session->id) ||
          is_listed(host->gate.tracked, session->id))) {
        return;
    }
    if (replica->copy[0].version == epoch && is_responsive &&
        (!replica->confirm_ms ||
         (session->owed_since &&
          ovnha_now() >= session->owed_since + replica->confirm_ms))) {
        session->written = epoch;
    }
    const unsigned before = session->confirmed;

    pass_confirmation(replica, session);
    if (session->confirmed != before) {
        session->owed_since = 0;
    }
    if (session->confirmed == epoch) {
        session->owed_since = 0;
    } else if (!session->owed_since) {
        session->owed_since = ovnha_now();
    }
}

static unsigned find_confirmed(const struct modelled_gate *gate, json_int_t id)
{
    for (size_t h = 0; h < n_hosts; h++) {
        if (gate->session[h].id == id) {
            return gate->session[h].confirmed;
        }
    }
    return 0;
}

static unsigned find_safe(const struct modelled_gate *gate, unsigned epoch)
{
    for (size_t k = 0; k < HOSTS_MAX; k++) {
        if (gate->awaited[k] && find_confirmed(gate, gate->awaited[k]) < epoch) {
            epoch = find_confirmed(gate, gate->awaited[k]);
        }
    }
    return epoch;
}

static void release(struct modelled_gate *gate, unsigned epoch)
{
    gate->released = epoch > gate->released ? epoch : gate->released;
    for (int n = 0; n < WRITES_MAX && gate->n_held > 0; n++) {
        if (gate->held[n] && gate->held[n] <= epoch) {
            gate->held[n] = 0;
            gate->n_held--;
            is_acknowledged[n] = true;
        }
    }
}

static void close_clients(struct modelled_gate *gate)
{
    if (gate->n_held > 0) {
        memset(gate->held, 0, sizeof gate->held);
        gate->n_held = 0;
    }
}

/* The newest epoch that the gate's own disk lets it release. */
static unsigned find_flushed(struct host *host)
{
    const unsigned epoch = host->copy[0].version;

    return is_durable ? follow_flushes(host, 0, &host->gate.flush, epoch) : epoch;
}

/* Clients read all the time, so they also see writes that were never acknowledged. */
static void serve_reads(struct host *host)
{
    if (host->gate.shown != host->gate.released) {
        host->gate.shown = host->gate.released;
        note_read(host, host->gate.shown);
    }
}

void run_gate(struct host *host)
{
    if (!host->gate.pid || host->gate.is_hung) {
        return;
    }
    for (size_t h = 0; h < n_hosts; h++) {
        run_session(host, h);
    }
    if (!host->world.server[0].clients) {
        close_clients(&host->gate);
    }
    const unsigned flushed = find_flushed(host);
    const unsigned exempt = host->gate.exempt;

    if (host->gate.is_open) {
        release(&host->gate, find_safe(&host->gate, flushed));
    }
    release(&host->gate, is_durable && flushed < exempt ? flushed : exempt);
    if (is_durable && host->world.server[0].clients) {
        serve_reads(host);
    }
}

void hold_reply(struct host *host, int n)
{
    if (host->gate.pid) {
        host->gate.held[n] = host->copy[0].version;
        host->gate.n_held++;
    }
}

/*
 * The control socket.
 */

struct gate_link {
    struct host *host;
    unsigned serial;
    gate_link_callback *callback;
    void *aux;
    char *reply; /* NULL: none is on its way */
    bool is_lost;
};

static json_t *session_to_json(const struct modelled_gate *gate, size_t h)
{
    const struct modelled_session *session = &gate->session[h];

    return json_pack(
        "{s:I,s:s,s:i,s:s,s:i,s:b,s:b,s:i,s:I}", "id", session->id, "peer_address",
        hosts[h].addr, "peer_port", (int)session->number, "local_address", "active",
        "local_port", 0, "awaited", is_listed(gate->awaited, session->id), "caught_up",
        session->confirmed > 0 && session->confirmed >= gate->released, "confirmed",
        (int)session->confirmed, "late_ms",
        (json_int_t)(session->owed_since ? ovnha_now() - session->owed_since : 0));
}

static char *format_status(const struct host *host)
{
    const struct modelled_gate *gate = &host->gate;
    json_t *sessions = json_array();

    for (size_t h = 0; h < n_hosts; h++) {
        if (gate->session[h].id) {
            json_array_append_new(sessions, session_to_json(gate, h));
        }
    }
    json_t *status = json_pack("{s:i,s:b,s:i,s:b,s:b,s:b,s:o}", "pid", gate->pid,
                               "durable", is_durable, "epoch", (int)host->copy[0].version,
                               "releases", true, "hold", !gate->is_open, "holding",
                               gate->n_held > 0, "replicas", sessions);
    char *text = json_dumps(status, JSON_COMPACT);

    json_decref(status);
    return text;
}

/* Removed nodes with the address of a replica repeat its session in the list. */
static void parse_ids(const char *text, json_int_t ids[HOSTS_MAX])
{
    memset(ids, 0, HOSTS_MAX * sizeof *ids);
    for (size_t n = 0; n < HOSTS_MAX && text && *text;) {
        char *end = NULL;
        const json_int_t id = strtoll(text + (*text == ','), &end, 10);

        if (!is_listed(ids, id)) {
            ids[n++] = id;
        }
        text = end;
    }
}

static void deliver(void *aux)
{
    struct gate_link *link = here->gate.link;

    if (!link || link->serial != (uintptr_t)aux) {
        return;
    }
    char *reply = link->reply;

    link->reply = NULL;
    if (reply || link->is_lost) {
        link->callback(reply ? OVNHA_OK : OVNHA_ERR_LOST, reply ? reply : "", link->aux);
    }
    free(reply);
}

static void deliver_later(const struct gate_link *link)
{
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the link may be closed by then
    later(link->host, REPLY_MS, deliver, (void *)(uintptr_t)link->serial);
}

struct gate_link *ovnha_gate_link_open(const struct resident *r, size_t i,
                                       gate_link_callback *callback, void *aux)
{
    static unsigned serial;

    (void)r;
    (void)i;
    if (!here->gate.pid) {
        return NULL;
    }
    here->gate.link = malloc(sizeof *here->gate.link);
    *here->gate.link = (struct gate_link){
        .host = here, .serial = ++serial, .callback = callback, .aux = aux};
    return here->gate.link;
}

void ovnha_gate_link_close(struct gate_link *link)
{
    if (link) {
        link->host->gate.link = NULL;
        free(link->reply);
        free(link);
    }
}

bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command,
                          struct ovnha_err *err)
{
    struct modelled_gate *gate = &link->host->gate;
    const bool hold = command->args[0] && strcmp(command->args[0], "--hold") == 0;

    if (link->is_lost) {
        ovnha_fail(err, OVNHA_ERR_LOST, "the connection is closed");
        return false;
    }
    if (gate->is_hung) {
        return true;
    }
    if (strcmp(command->method, "gate/await") == 0) {
        gate->is_open = !hold;
        parse_ids(command->args[hold], gate->awaited);
    } else if (strcmp(command->method, "gate/track") == 0) {
        parse_ids(command->args[0], gate->tracked);
    } else if (strcmp(command->method, "gate/release") == 0 && command->args[0]) {
        gate->exempt = (unsigned)strtoul(command->args[0], NULL, 10);
    }
    link->reply = format_status(link->host);
    deliver_later(link);
    return true;
}

/*
 * The process.
 */

void kill_gate(struct host *host)
{
    struct modelled_gate *gate = &host->gate;
    const pid_t pid = gate->pid;

    *gate = (struct modelled_gate){.is_wanted = gate->is_wanted, .link = gate->link};
    if (gate->link) {
        gate->link->is_lost = true;
        deliver_later(gate->link);
    }
    if (pid) {
        replicate();
    }
}

static void start_gate(struct host *host)
{
    host->gate.pid = host->cannot_start_gate ? 0 : new_pid();
}

static void stop_gate(struct host *host)
{
    host->gate.is_wanted = false;
    kill_gate(host);
}

void execute_gate_step(const struct ovnha_step *step)
{
    if (!synchronous_mode || step->db > 0) {
        return;
    }
    if (step->kind == OVNHA_STEP_OPEN_CLIENTS) {
        here->gate.is_wanted = true;
        if (!here->gate.pid) {
            start_gate(here);
        }
    } else if (step->kind == OVNHA_STEP_CLOSE_CLIENTS ||
               step->kind == OVNHA_STEP_START_SERVER ||
               step->kind == OVNHA_STEP_STOP_SERVER) {
        stop_gate(here);
    }
}

MOCK(enum ovnha_result, ovnha_gate_check_installed, const struct ovnha_context *context,
     struct ovnha_err *err)
{
    (void)context;
    (void)err;
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_gate_check, const struct ovnha_context *context,
     const struct ovnha_facts *facts, size_t i, bool *is_complete, ovnha_msec deadline,
     struct ovnha_err *err)
{
    (void)context;
    (void)facts;
    (void)i;
    (void)deadline;
    *is_complete = !here->cannot_check_gate;
    return here->obstacle && *is_complete
               ? ovnha_fail(err, OVNHA_ERR_CONFLICT, "%s", here->obstacle)
               : OVNHA_OK;
}

MOCK(bool, ovnha_client_gate_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return i == 0 && here->gate.is_wanted;
}

/* A replica gate that works has no effect, so only one that hangs is modelled. */
MOCK(bool, ovnha_replica_gate_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return i == 1 && here->has_hung_replica_gate;
}

MOCK(enum ovnha_result, ovnha_gate_ask_status, const struct ovnha_context *context,
     size_t i, json_t **status, ovnha_msec deadline)
{
    (void)context;
    (void)i;
    (void)deadline;
    *status = NULL;
    return OVNHA_ERR_TIMEOUT;
}

/* A task has its effect at once, and reports it later. */
struct gate_task {
    struct ovnha_loop_timer *timer;
    json_t *report;
    gate_task_callback *callback;
    void *aux;
};

void ovnha_gate_task_abandon(struct gate_task *task)
{
    if (task) {
        ovnha_loop_timer_close(task->timer);
        json_decref(task->report);
        free(task);
    }
}

static void end_task(void *aux)
{
    const struct gate_task task = *(struct gate_task *)aux;

    json_incref(task.report);
    ovnha_gate_task_abandon(aux);
    task.callback(task.report, task.aux);
    json_decref(task.report);
}

static json_t *run_task(enum gate_task_kind kind)
{
    if (kind == GATE_TASK_AUDIT) {
        return json_pack("{s:[s*],s:[]}", "bypassing", here->bypass, "unserved");
    }
    if (kind == GATE_TASK_PROBE) {
        return json_pack("{s:s*,s:s*}", "violation", here->probe_violation, "error",
                         here->probe_error);
    }
    if (kind == GATE_TASK_FLUSH && here->cannot_flush) {
        return json_pack("{s:s}", "error", "Input/output error");
    }
    if (kind == GATE_TASK_FLUSH) {
        here->flushed_at = ovnha_now();
        flush_database(here, 0);
        return json_object();
    }
    if (kind == GATE_TASK_STOP) {
        stop_gate(here);
        return json_object();
    }
    kill_gate(here);
    start_gate(here);
    return json_pack("{s:s*}", "error", here->gate.pid ? NULL : "the port is in use");
}

struct gate_task *ovnha_gate_task_start(const struct resident *r,
                                        enum gate_task_kind kind, size_t i,
                                        gate_task_callback *callback, void *aux)
{
    struct gate_task *task = malloc(sizeof *task);

    (void)i;
    *task =
        (struct gate_task){.report = run_task(kind), .callback = callback, .aux = aux};
    (void)!ovnha_loop_timer_open(r->loop, end_task, task, &task->timer, NULL);
    ovnha_loop_timer_set(task->timer, TASK_MS + here->task_ms);
    return task;
}
