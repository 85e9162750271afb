/* SPDX-License-Identifier: Apache-2.0 */
/* The gates of each host, as gate/README.md describes them, and the daemon's access to
 * them.
 */
#include "hosts.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/host/listeners/gate_check.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "disks.h"
#include "stories.h"

#define REPLY_MS 1
#define TASK_MS  15

#define UPDATE_BYTES 300

enum synchronous_mode synchronous_mode;
bool is_durable, is_acknowledged[DATABASES][WRITES_MAX];

static bool is_northbound_only, wants_durable;
static json_int_t last_id;
static int last_announcement;

/*
 * The mode.
 */

/* NULL leaves the parameter to the product's default. */
static void set_parameter(const char *variable, const char *value)
{
    if (value) {
        setenv(variable, value, 1);
    } else {
        unsetenv(variable);
    }
}

static void apply_mode(void)
{
    const char *databases = is_northbound_only ? "nb" : NULL;

    is_durable = wants_durable && synchronous_mode != ASYNCHRONOUS;
    set_parameter("OCF_RESKEY_synchronous",
                  synchronous_mode == ASYNCHRONOUS ? "none" : databases);
    set_parameter("OCF_RESKEY_synchronous_strict",
                  synchronous_mode == STRICTLY_SYNCHRONOUS ? "yes" : NULL);
    set_parameter("OCF_RESKEY_synchronous_durable", wants_durable ? NULL : "no");
}

void set_synchronous_mode(enum synchronous_mode mode)
{
    synchronous_mode = mode;
    apply_mode();
}

void set_varied_mode(enum synchronous_mode mode, unsigned variations)
{
    is_northbound_only = variations & NORTHBOUND_ONLY;
    wants_durable = !(variations & NOT_DURABLE);
    set_synchronous_mode(mode);
}

bool is_synchronous(size_t i)
{
    return synchronous_mode != ASYNCHRONOUS && (i == 0 || !is_northbound_only);
}

bool gate_listens(const struct host *host, size_t i)
{
    return !is_synchronous(i) || host->gate[i].pid;
}

bool gate_forwards(const struct host *host, size_t i)
{
    return gate_listens(host, i) && !host->gate[i].is_hung;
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

static bool is_stuck(const struct host *replica, size_t i)
{
    return replica->is_stuck || (i == 1 && replica->has_stuck_southbound);
}

/* A durable gate takes confirmations only from a feeder, which flushes first. */
static void pass_confirmation(struct host *replica, size_t i,
                              struct modelled_session *session)
{
    if (!is_durable) {
        session->confirmed = session->written;
    } else if (has_feeder(replica, i) && !is_stuck(replica, i)) {
        session->confirmed =
            follow_flushes(replica, i, &session->flush, session->written);
    }
}

static void pass_announcement(const struct modelled_gate *gate, struct host *replica,
                              size_t i, struct modelled_session *session)
{
    struct modelled_feeder *feeder = &replica->feeder[i];

    if (!session->id || !session->confirmed || is_stuck(replica, i)) {
        return;
    }
    if (!has_feeder(replica, i) || replica->lacks_announcements) {
        return;
    }
    if (session->announced != gate->announcement.number) {
        session->announced = gate->announcement.number;
        feeder->announcement = gate->announcement;
    }
    session->receipt = feeder->receipt;
}

static void run_session(struct host *host, size_t i, size_t h)
{
    struct host *replica = &hosts[h];
    struct modelled_gate *gate = &host->gate[i];
    struct modelled_session *session = &gate->session[h];
    const unsigned epoch = host->copy[i].version;
    const bool is_responsive =
        !is_stuck(replica, i) && replica->world.server[i].process == UP;

    if (!replica->world.server[i].linked || replica->source[i] != host->pid[i] ||
        host->world.server[i].process == GONE) {
        session->id = 0;
    } else if ((!session->id || replica->session[i] != session->number) &&
               is_responsive) {
        *session =
            (struct modelled_session){.id = ++last_id, .number = replica->session[i]};
    }
    if (!is_listed(gate->awaited, session->id) &&
        !is_listed(gate->tracked, session->id)) {
        return;
    }
    /* A replica may still be flushing what a silent server has sent. */
    if (host->world.server[i].process != UP && session->confirmed == session->written) {
        return;
    }
    if (replica->copy[i].version == epoch && is_responsive &&
        (!replica->confirm_ms ||
         (session->owed_since &&
          ovnha_now() >= session->owed_since + replica->confirm_ms))) {
        session->written = epoch;
    }
    const unsigned before = session->confirmed;

    pass_confirmation(replica, i, session);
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

/* Later writes have later epochs. */
static void release(struct modelled_gate *gate, size_t i, unsigned epoch)
{
    gate->released = epoch > gate->released ? epoch : gate->released;
    while (gate->n_held > 0 && gate->held[gate->first_held] <= epoch) {
        const int n = gate->first_held++;

        if (gate->held[n]) {
            gate->held[n] = 0;
            gate->n_held--;
            is_acknowledged[i][n] = true;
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
static unsigned find_flushed(struct host *host, size_t i)
{
    const unsigned epoch = host->copy[i].version;

    return is_durable ? follow_flushes(host, i, &host->gate[i].flush, epoch) : epoch;
}

/* Clients read all the time, so they also see writes that were never acknowledged. */
static void serve_reads(struct host *host, size_t i)
{
    struct modelled_gate *gate = &host->gate[i];

    if (gate->shown != gate->released) {
        gate->shown = gate->released;
        note_read(host, i, gate->shown);
    }
}

void run_gate(struct host *host, size_t i)
{
    struct modelled_gate *gate = &host->gate[i];

    if (!gate->pid || gate->is_hung) {
        return;
    }
    for (size_t h = 0; h < n_hosts; h++) {
        run_session(host, i, h);
        pass_announcement(gate, &hosts[h], i, &gate->session[h]);
    }
    if (!host->world.server[i].clients) {
        close_clients(gate);
    }
    const unsigned flushed = find_flushed(host, i);

    if (gate->is_open) {
        release(gate, i, find_safe(gate, flushed));
    }
    release(gate, i, is_durable && flushed < gate->exempt ? flushed : gate->exempt);
    if (is_durable && host->world.server[i].clients) {
        serve_reads(host, i);
    }
}

void hold_reply(struct host *host, size_t i, int n)
{
    struct modelled_gate *gate = &host->gate[i];

    if (gate->pid) {
        gate->first_held = gate->n_held > 0 ? gate->first_held : n;
        gate->held[n] = host->copy[i].version;
        gate->n_held++;
    }
}

/*
 * The control socket.
 */

struct gate_link {
    struct host *host;
    size_t db;
    unsigned serial;
    gate_link_callback *callback;
    void *aux;
    char *reply; /* NULL: none is on its way */
    bool is_lost;
};

static json_t *session_to_json(const struct modelled_gate *gate, size_t i, size_t h)
{
    const struct modelled_session *session = &gate->session[h];
    const bool has_receipt =
        session->receipt && session->receipt == gate->announcement.number;
    const int owed_bytes = UPDATE_BYTES + hosts[h].update_bytes;

    return json_pack(
        "{s:I,s:b,s:s,s:i,s:s,s:i,s:b,s:b,s:i,s:i,s:I}", "id", session->id, "has_receipt",
        has_receipt, "peer_address", hosts[h].addr, "peer_port", (int)session->number,
        "local_address", "active", "local_port", (int)i, "awaited",
        is_listed(gate->awaited, session->id), "caught_up",
        session->confirmed > 0 && session->confirmed >= gate->released, "confirmed",
        (int)session->confirmed, "owed_bytes", session->owed_since ? owed_bytes : 0,
        "late_ms",
        (json_int_t)(session->owed_since ? ovnha_now() - session->owed_since : 0));
}

static char *format_status(const struct host *host, size_t i)
{
    const struct modelled_gate *gate = &host->gate[i];
    json_t *sessions = json_array();

    for (size_t h = 0; h < n_hosts; h++) {
        if (gate->session[h].id) {
            json_array_append_new(sessions, session_to_json(gate, i, h));
        }
    }
    json_t *status =
        json_pack("{s:i,s:b,s:b,s:i,s:b,s:b,s:b,s:o}", "pid", gate->pid, "announces",
                  !host->lacks_announcements, "durable", is_durable, "epoch",
                  (int)host->copy[i].version, "releases", true, "hold", !gate->is_open,
                  "holding", gate->n_held > 0, "replicas", sessions);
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

static struct gate_link *find_link(uintptr_t serial)
{
    for (size_t i = 0; i < DATABASES; i++) {
        struct gate_link *link = here->gate[i].link;

        if (link && link->serial == serial) {
            return link;
        }
    }
    return NULL;
}

static void deliver(void *aux)
{
    struct gate_link *link = find_link((uintptr_t)aux);

    if (!link) {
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
    struct modelled_gate *gate = &here->gate[i];

    (void)r;
    if (!gate->pid) {
        return NULL;
    }
    gate->link = malloc(sizeof *gate->link);
    *gate->link = (struct gate_link){
        .host = here, .db = i, .serial = ++serial, .callback = callback, .aux = aux};
    return gate->link;
}

void ovnha_gate_link_close(struct gate_link *link)
{
    if (link) {
        link->host->gate[link->db].link = NULL;
        free(link->reply);
        free(link);
    }
}

bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command,
                          struct ovnha_err *err)
{
    struct modelled_gate *gate = &link->host->gate[link->db];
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
    } else if (strcmp(command->method, "gate/announce") == 0) {
        assert_false(link->host->lacks_announcements);
        gate->announcement.number = ++last_announcement;
        ovnha_text_copy(gate->announcement.text, sizeof gate->announcement.text,
                        command->args[0]);
    }
    link->reply = format_status(link->host, link->db);
    deliver_later(link);
    return true;
}

/*
 * The process.
 */

void kill_gate(struct host *host, size_t i)
{
    struct modelled_gate *gate = &host->gate[i];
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

void kill_gates(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        kill_gate(host, i);
    }
}

static void start_gate(struct host *host, size_t i)
{
    host->gate[i].pid = host->cannot_start_gate ? 0 : new_pid();
}

static void stop_gate(struct host *host, size_t i)
{
    host->gate[i].is_wanted = false;
    kill_gate(host, i);
}

void execute_gate_step(const struct ovnha_step *step)
{
    if (!is_synchronous(step->db)) {
        return;
    }
    if (step->kind == OVNHA_STEP_OPEN_CLIENTS) {
        here->gate[step->db].is_wanted = true;
        if (!here->gate[step->db].pid) {
            start_gate(here, step->db);
        }
    } else if (step->kind == OVNHA_STEP_CLOSE_CLIENTS ||
               step->kind == OVNHA_STEP_START_SERVER ||
               step->kind == OVNHA_STEP_STOP_SERVER) {
        stop_gate(here, step->db);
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
    return here->gate[i].is_wanted;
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

static json_t *run_task(enum gate_task_kind kind, size_t i)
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
        flush_database(here, i);
        return json_object();
    }
    if (kind == GATE_TASK_STOP) {
        stop_gate(here, i);
        return json_object();
    }
    kill_gate(here, i);
    start_gate(here, i);
    return json_pack("{s:s*}", "error", here->gate[i].pid ? NULL : "the port is in use");
}

struct gate_task *ovnha_gate_task_start(const struct resident *r,
                                        enum gate_task_kind kind, size_t i,
                                        gate_task_callback *callback, void *aux)
{
    struct gate_task *task = malloc(sizeof *task);

    *task =
        (struct gate_task){.report = run_task(kind, i), .callback = callback, .aux = aux};
    (void)!ovnha_loop_timer_open(r->loop, end_task, task, &task->timer, NULL);
    ovnha_loop_timer_set(task->timer, TASK_MS + here->task_ms);
    return task;
}
