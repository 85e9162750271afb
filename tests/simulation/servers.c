/* SPDX-License-Identifier: Apache-2.0 */
/* OVN's databases on each host, and what the helper's workers do to them. */
#include "clients.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/daemon.h>
#include <ovnha/marks.h>
#include <ovnha/ovsdb.h>
#include <ovnha/process_handle.h>
#include <ovnha/spawn.h>
#include <ovnha/tail.h>
#include <ovnha/text.h>

#include "agent/base/database_directory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/listeners/client_listeners.h"
#include "agent/host/listeners/client_sessions.h"
#include "agent/host/database/database_file.h"
#include "agent/host/operation/execute_steps.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/database/file_stamp.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/server_log.h"
#include "agent/host/service/ovs_monitor.h"
#include "agent/host/repair/scrubber.h"
#include "agent/host/database/file_sync.h"
#include "agent/host/operation/gather.h"
#include "agent/host/operation/hung_disk.h"
#include "agent/host/listeners/port_check.h"
#include "agent/host/listeners/replica_gate.h"
#include "agent/host/checks/schema_check.h"
#include "agent/host/preserve/set_aside.h"
#include "agent/host/listeners/stream.h"
#include "agent/resident/instance/content_fetch.h"
#include "agent/host/checks/units.h"
#include "agent/host/operation/worker.h"
#include "libovnha/base/server_progress.h"
#include "libovnha/base/wall_clock.h"
#include "disks.h"
#include "lineages.h"
#include "stories.h"
#include "witness.h"

/* No process of ours has such a number, nor a descriptor. */
#define FIRST_PID 100000000

/* From the beginning of a worker to its end, at most. */
#define WORKER_MS 40

#define COPIES (n_hosts * DATABASES)

uint64_t database_bytes, reload_bytes;
bool has_lost_link, clients_skip_southbound;

static pid_t last_pid = FIRST_PID;
static unsigned last_version;

static ovnha_msec written_at[WRITES_MAX];
static unsigned written_version[DATABASES][WRITES_MAX];

pid_t new_pid(void)
{
    return ++last_pid;
}

static bool is_up(const struct host *host, size_t i)
{
    return host->world.server[i].process == UP;
}

static bool is_silent(const struct host *host, size_t i)
{
    return host->world.server[i].process == HUNG;
}

/*
 * Replication: at once, and always all of it.
 */

/* "10.77.0.1" is its address at the first link, "10.78.0.1" at the second one. */
static struct host *find_address(const struct host *from, const char *method)
{
    for (size_t i = 0; i < n_hosts; i++) {
        char addr[2][OVNHA_ADDR_SIZE + 2];

        snprintf(addr[0], sizeof addr[0], ":10.77.0.%u:", hosts[i].id);
        snprintf(addr[1], sizeof addr[1], ":10.78.0.%u:", hosts[i].id);
        if ((strstr(method, addr[1]) || (strstr(method, addr[0]) && !has_lost_link)) &&
            &hosts[i] != from && is_routed(from, &hosts[i])) {
            return &hosts[i];
        }
    }
    return NULL;
}

MOCK(const struct ovnha_cluster_node *, ovnha_nodes_find,
     const struct ovnha_cluster_nodes *nodes, const char *name)
{
    static struct ovnha_cluster_node node;

    for (size_t i = 0; i < nodes->n; i++) {
        if (strcmp(nodes->node[i].name, name) == 0) {
            node = nodes->node[i];
            node.n_links = 2;
            snprintf(node.link[1].addr, OVNHA_ADDR_SIZE, "10.78.0.%u", node.id);
            return &node;
        }
    }
    return NULL;
}

static struct host *find_source(const struct host *replica, size_t i)
{
    struct host *source = find_address(replica, replica->world.server[i].source);

    return source && source->world.server[i].process != GONE &&
                   source->world.server[i].replicas[0] && gate_listens(source, i)
               ? source
               : NULL;
}

static void load(struct copy *copy, const struct copy *from)
{
    if (copy->version != from->version) {
        json_decref(copy->keys);
        *copy = *from;
        copy->keys = json_copy(from->keys);
        copy->written_at_ms = ovnha_wall_clock_ms();
    }
}

static void replicate_one(struct host *replica, size_t i)
{
    struct model_server *server = &replica->world.server[i];
    const struct host *source =
        is_up(replica, i) && !server->active ? find_source(replica, i) : NULL;

    if (replica->is_refused[i]) {
        source = NULL;
    }
    if (server->linked && (replica->is_stuck || is_silent(replica, i) ||
                           (i == 1 && replica->has_stuck_southbound))) {
        return; /* it does not notice that the other end is gone either */
    }
    if (source && replica->source[i] != source->pid[i]) {
        server->linked = false;
        replica->source[i] = source->pid[i];
    }
    if (source && !server->linked && !may_replicate(replica, source)) {
        source = NULL;
    }
    if (source && !server->linked) {
        replica->session[i]++;
        replica->appended[i] += reload_bytes;
    }
    server->linked = source != NULL;
    if (source && is_up(source, i) && gate_forwards(source, i)) {
        assert_may_overwrite(replica, source, i);
        load(&replica->copy[i], &source->copy[i]);
    }
}

void replicate(void)
{
    for (size_t i = 0; i < COPIES; i++) {
        replicate_one(&hosts[i / DATABASES], i % DATABASES);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        run_flushes(&hosts[i]);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        keep_northd_lock(&hosts[i]);
        for (size_t db = 0; db < DATABASES; db++) {
            run_feeder(&hosts[i], db);
            run_gate(&hosts[i], db);
        }
    }
}

static void name_stream(const struct host *replica, size_t i,
                        char stream[OVNHA_STREAM_SIZE])
{
    stream[0] = '\0';
    if (replica->world.server[i].linked) {
        snprintf(stream, OVNHA_STREAM_SIZE, "%s %u active %zu", replica->addr,
                 replica->session[i], i);
    }
}

enum ovnha_result ovnha_stream_find(pid_t pid, uint16_t port,
                                    char stream[OVNHA_STREAM_SIZE], struct ovnha_err *err)
{
    (void)port;
    (void)err;
    name_stream(here, pid == here->pid[1], stream);
    return OVNHA_OK;
}

static unsigned sent_to(const struct host *replica, size_t i)
{
    const struct host *source = find_source(replica, i);

    return source ? source->copy[i].version : replica->copy[i].version;
}

enum ovnha_result ovnha_stream_look(const char *stream, bool other_end,
                                    struct ovnha_stream_position *position,
                                    struct ovnha_err *err)
{
    char name[OVNHA_STREAM_SIZE];

    (void)other_end;
    (void)err;
    memset(position, 0, sizeof *position);
    for (size_t i = 0; i < COPIES; i++) {
        const struct host *replica = &hosts[i / DATABASES];

        name_stream(replica, i % DATABASES, name);
        if (name[0] && strcmp(name, stream) == 0) {
            position->found = true;
            position->read = replica->copy[i % DATABASES].version;
            position->sent = ovnha_replica_gate_is_wanted(NULL, i % DATABASES)
                                 ? position->read
                                 : sent_to(replica, i % DATABASES);
        }
    }
    return OVNHA_OK;
}

/*
 * Transactions.
 */

bool accepts_writes(const struct host *host)
{
    if (is_paused(host)) {
        return false;
    }
    for (size_t i = 0; i < DATABASES; i++) {
        const struct model_server *server = &host->world.server[i];

        if (!is_up(host, i) || !server->active || !server->clients) {
            return false;
        }
    }
    return true;
}

void write_row(struct host *host, int n)
{
    written_at[n] = ovnha_now();
    note_write(host, n);
    for (size_t i = 0; i < (clients_skip_southbound ? 1 : DATABASES); i++) {
        host->copy[i].write[n] = true;
        host->copy[i].version = host->copy[i].client_version = ++last_version;
        host->copy[i].written_at_ms = ovnha_wall_clock_ms();
        written_version[i][n] = host->copy[i].version;
        hold_reply(host, i, n);
    }
    for (size_t h = 0; h < n_hosts && clients_skip_southbound; h++) {
        hosts[h].copy[1].write[n] = true; /* no host can lack it */
    }
    if (clients_skip_southbound) {
        written_version[1][n] = UINT_MAX; /* no client reads it */
        is_acknowledged[1][n] = true;
    }
}

unsigned version_of_write(size_t i, int n)
{
    return written_version[i][n];
}

/* One of `here`'s copies stands for the connection. */
MOCK(enum ovnha_result, ovnha_ovsdb_open, const char *method, ovnha_msec deadline,
     struct ovnha_ovsdb **db, struct ovnha_err *err)
{
    const size_t i = strstr(method, "ovnsb") != NULL;

    (void)deadline;
    *db = NULL;
    if (strncmp(method, "tcp:", 4) == 0 && !find_address(here, method)) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "%s is not reached", method);
    }
    if (is_silent(here, i)) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the server does not answer");
    }
    if (!is_up(here, i)) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no server");
    }
    *db = (struct ovnha_ovsdb *)&here->copy[i];
    return OVNHA_OK;
}

MOCK(void, ovnha_ovsdb_close, struct ovnha_ovsdb *db)
{
    (void)db;
}

static json_t *select_keys(const struct copy *copy, const char *column)
{
    json_t *pairs = json_array(), *value;
    const char *key;

    json_object_foreach(copy->keys, key, value)
    {
        json_array_append_new(pairs, json_pack("[s,O]", key, value));
    }
    return json_pack("{s:[{s:[s,o]}]}", "rows", column, "map", pairs);
}

static json_t *select_writes(const struct copy *copy)
{
    json_t *rows = json_array();

    for (int i = 0; i < WRITES_MAX; i++) {
        if (copy->write[i]) {
            json_array_append_new(
                rows, json_pack("{s:[s,o]}", "_uuid", "uuid", json_sprintf("%d", i)));
        }
    }
    return json_pack("{s:o}", "rows", rows);
}

/* [[COLUMN, "delete", ["set", KEYS]], [COLUMN, "insert", ["map", PAIRS]]] */
static json_t *mutate(struct copy *copy, json_t *mutations)
{
    json_t *deleted = json_array_get(json_array_get(json_array_get(mutations, 0), 2), 1);
    json_t *inserted = json_array_get(json_array_get(json_array_get(mutations, 1), 2), 1);
    json_t *item;
    size_t i;

    json_array_foreach(deleted, i, item)
    {
        json_object_del(copy->keys, json_string_value(item));
    }
    json_array_foreach(inserted, i, item)
    {
        json_object_set(copy->keys, json_string_value(json_array_get(item, 0)),
                        json_array_get(item, 1));
    }
    copy->version = ++last_version;
    copy->written_at_ms = ovnha_wall_clock_ms();
    return json_object();
}

MOCK(enum ovnha_result, ovnha_ovsdb_transact, struct ovnha_ovsdb *db, const char *schema,
     json_t *operations, json_t **results, ovnha_msec deadline, struct ovnha_err *err)
{
    struct copy *copy = (struct copy *)db;
    const struct model_server *server = &here->world.server[copy - here->copy];
    json_t *operation;
    size_t i;

    (void)deadline;
    *results = json_array();
    json_array_foreach(operations, i, operation)
    {
        const char *op = json_string_value(json_object_get(operation, "op"));
        const char *table = json_string_value(json_object_get(operation, "table"));
        json_t *column = json_array_get(json_object_get(operation, "columns"), 0);

        if (strcmp(op, "mutate") == 0 && !server->active) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s is read-only", schema);
        }
        if (strcmp(op, "mutate") == 0) {
            json_array_append_new(*results,
                                  mutate(copy, json_object_get(operation, "mutations")));
        } else if (json_is_true(json_object_get(operation, "durable"))) {
            flush_database(here, (size_t)(copy - here->copy));
            json_array_append_new(*results, json_object());
        } else if (table && strstr(table, "_Global") && column) {
            json_array_append_new(*results, select_keys(copy, json_string_value(column)));
        } else {
            json_array_append_new(*results, select_writes(copy));
        }
    }
    return OVNHA_OK;
}

/* They are, as soon as they were written. */
MOCK(enum ovnha_result, ovnha_client_listeners_check, const struct ovnha_context *context,
     const struct ovnha_facts *facts, size_t i, bool *up_to_date, ovnha_msec deadline,
     struct ovnha_err *err)
{
    struct ovnha_ovsdb *db;

    (void)facts;
    *up_to_date = true;
    return ovnha_ovsdb_open(context->paths.socket[i], deadline, &db, err);
}

MOCK(enum ovnha_result, ovnha_replica_gate_check, const struct ovnha_context *context,
     const struct ovnha_facts *facts, size_t i, const char *first,
     enum ovnha_replica_repair *repair, ovnha_msec deadline, struct ovnha_err *err)
{
    bool up_to_date;

    (void)first;
    *repair = OVNHA_REPLICAS_INTACT;
    return ovnha_client_listeners_check(context, facts, i, &up_to_date, deadline, err);
}

/* There are no files that a tail could be read from, so it stands for all rows. */
MOCK(enum ovnha_result, ovnha_row_digest_read, const char *method, const char *path,
     json_t *rows, json_t *columns, struct ovnha_row_digest *digest, ovnha_msec deadline,
     struct ovnha_err *err)
{
    struct ovnha_ovsdb *db;
    const enum ovnha_result result = ovnha_ovsdb_open(method, deadline, &db, err);
    unsigned long sum = 0;

    (void)path;
    (void)rows;
    (void)columns;
    for (int n = 0; db && n < WRITES_MAX; n++) {
        sum = sum * 31 + ((const struct copy *)db)->write[n];
    }
    snprintf(digest->exact, sizeof digest->exact, "%lx", sum);
    return result;
}

MOCK(enum ovnha_result, ovnha_content_fetch, const char *method,
     const struct ovnha_database *database, const char *path,
     char content[OVNHA_CONTENT_SIZE], bool *populated, ovnha_msec deadline,
     struct ovnha_err *err)
{
    struct ovnha_ovsdb *db;
    enum ovnha_result result = ovnha_ovsdb_open(method, deadline, &db, err);

    (void)path;
    if (result == OVNHA_OK && database->content[0]) {
        json_t *results = json_pack("[o]", select_writes((const struct copy *)db));

        result = ovnha_content_read(results, content, populated, err);
        json_decref(results);
    }
    return result;
}

/*
 * Processes.
 */

void ovnha_gather_server(const struct ovnha_context *context, size_t i,
                         ovnha_msec deadline, struct ovnha_server_facts *server)
{
    (void)context;
    (void)deadline;
    model_look(&here->world.server[i], server);
    server->pid = server->presence == OVNHA_PRESENCE_RUNNING ? here->pid[i] : 0;
    if (here->is_loading && server->sync.link == OVNHA_LINK_REPLICATING) {
        server->sync.link = OVNHA_LINK_CONNECTING;
    }
    if (is_silent(here, i)) {
        const struct ovnha_progress_sample sample = {
            .activity = here->is_busy ? (uint16_t)(ovnha_now() / 10) : 0};

        server->stall = ovnha_silence_begin(server->pid, sample, ovnha_now());
        server->stalled = OVNHA_STILL;
    }
}

MOCK(enum ovnha_result, ovnha_daemon_look, const struct ovnha_daemon_paths *paths,
     struct ovnha_daemon *daemon, struct ovnha_err *err)
{
    const size_t i = paths->database && strstr(paths->database, "ovnsb") != NULL;

    (void)err;
    *daemon = (struct ovnha_daemon){.presence = OVNHA_PRESENCE_ABSENT};
    daemon->pid = !paths->database                        ? here->northd.pid
                  : here->world.server[i].process != GONE ? here->pid[i]
                                                          : 0;
    if (daemon->pid) {
        daemon->presence = OVNHA_PRESENCE_RUNNING;
    }
    return OVNHA_OK;
}

static bool is_alive(pid_t pid)
{
    for (size_t i = 0; i < COPIES; i++) {
        const struct host *host = &hosts[i / DATABASES];

        if (host->northd.pid == pid ||
            (host->pid[i % DATABASES] == pid &&
             host->world.server[i % DATABASES].process != GONE)) {
            return true;
        }
    }
    return pid < FIRST_PID; /* it is none of the hosts' */
}

/* The pid is the descriptor, too. */
MOCK(int, ovnha_process_pin, pid_t pid)
{
    errno = ESRCH;
    return is_alive(pid) ? pid : -1;
}

MOCK(int, ovnha_process_wait, int pidfd, ovnha_msec deadline)
{
    (void)deadline;
    return !is_alive(pidfd);
}

void kill_server(struct host *host, size_t i)
{
    memset(&host->world.server[i], 0, sizeof host->world.server[i]);
    replicate();
    make_readable(host, host->pid[i]);
}

MOCK(enum ovnha_result, ovnha_kill_server, const struct ovnha_context *context, size_t i,
     const char *reason, struct ovnha_err *err)
{
    (void)context, (void)reason, (void)err;
    kill_server(here, i);
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_hung_disk_kill_servers, const struct ovnha_context *context,
     struct ovnha_err *err)
{
    (void)context, (void)err;
    for (size_t i = 0; i < DATABASES; i++) {
        if (here->gate[i].pid) {
            kill_gate(here, i);
        }
    }
    for (size_t i = 0; i < DATABASES; i++) {
        if (here->world.server[i].process != GONE) {
            kill_server(here, i);
        }
    }
    return OVNHA_OK;
}

void start_by_hand(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        host->pid[i] = ++last_pid;
        host->world.server[i].process = UP;
        host->world.server[i].active = host->world.server[i].clients = true;
    }
}

static void end_silence(void *aux)
{
    struct model_server *server = aux;

    if (server->process == HUNG) {
        server->process = UP;
    }
}

void silence_server(struct host *host, size_t i, bool is_busy, int ms)
{
    if (is_up(host, i)) {
        host->is_busy = is_busy;
        host->world.server[i].process = HUNG;
        later(NULL, ms, end_silence, &host->world.server[i]);
    }
}

/* A step takes no time here, so the one that starts the server follows the loading. */
static void end_loading(void *aux)
{
    struct model_server *server = aux;

    server->process = GONE;
}

void begin_loading(struct host *host, size_t i, int ms)
{
    host->pid[i] = ++last_pid;
    host->is_busy = true;
    host->world.server[i].process = HUNG;
    later(NULL, ms, end_loading, &host->world.server[i]);
}

#define SYNCED_MS 1000

static void lose_writes(struct host *host, int ms)
{
    for (int n = 0; n < WRITES_MAX; n++) {
        for (size_t i = 0; i < DATABASES; i++) {
            host->copy[i].write[n] &=
                ovnha_now() > written_at[n] + ms || written_at[n] <= host->flushed_at;
        }
    }
    for (size_t i = 0; i < DATABASES; i++) {
        host->copy[i].version = ++last_version;
    }
}

void lose_power(struct host *host)
{
    if (!is_durable) {
        lose_writes(host, SYNCED_MS);
    }
    power_off(host);
}

#define OLD_MS 60000

void restore_files(struct host *host)
{
    lose_writes(host, OLD_MS);
    host->has_other_files = true;
}

MOCK(bool, ovnha_database_file_was_replaced, const char *path,
     const struct ovnha_file_note *note)
{
    (void)path;
    (void)note;
    return here->has_other_files;
}

MOCK(enum ovnha_result, ovnha_file_notes_forget, const char *path, struct ovnha_err *err)
{
    (void)path;
    (void)err;
    here->has_other_files = false;
    return OVNHA_OK;
}

/*
 * The steps of a plan.
 */

static void write_marker(struct copy *copy, const struct ovnha_database *database,
                         const struct execution *x)
{
    json_t *operations =
        ovnha_marks_set_generation(database, x->facts->settings.resource,
                                   x->attempted.generation, x->attempted.parent);
    json_t *results = NULL;

    (void)!ovnha_ovsdb_transact((struct ovnha_ovsdb *)copy, database->schema, operations,
                                &results, 0, NULL);
    json_decref(results);
    json_decref(operations);
}

static void prepare(struct execution *x, const struct ovnha_step *step)
{
    if (step->kind == OVNHA_STEP_START_HELPER && !here->helper) {
        begin_helper(here);
    }
    if (step->kind == OVNHA_STEP_START_HELPER && here->helper) {
        here->world.memory.guarded = OVNHA_YES;
    }
    if (step->kind == OVNHA_STEP_STOP_HELPER && here->helper) {
        here->command(ovnha_request_new(NULL, NULL), "ovnha/exit", "votes", here->helper);
    }
    if (step->kind == OVNHA_STEP_START_SERVER && !is_up(here, step->db)) {
        here->pid[step->db] = ++last_pid;
        load_file(here, step->db);
    }
    execute_gate_step(step);
    execute_feeder_step(step);
    if (step->kind == OVNHA_STEP_WRITE_MARKER) {
        write_marker(&here->copy[step->db], x->facts->settings.db[step->db].database, x);
    }
}

void ovnha_execute_at_once(struct execution *x, step_function *function,
                           const struct ovnha_step *steps, size_t n,
                           struct ovnha_step_outcome *outcomes)
{
    struct run run = {
        .world = &here->world, .facts = x->facts, .fail_at = -1, .fail_also = -1};
    const enum ovnha_northd_status northd = here->world.northd;

    (void)function;
    here->world.memory = x->memory;
    for (size_t i = 0; i < n; i++) {
        if (here->failing_step && here->failing_step->kind == steps[i].kind &&
            here->failing_step->db == steps[i].db) {
            run.fail_at = (int)i;
        } else {
            prepare(x, &steps[i]);
        }
        if (steps[i].kind == OVNHA_STEP_START_HELPER && !here->helper) {
            run.fail_at = (int)i;
        }
    }
    model_steps(steps, n, &run, outcomes);
    begin_northd(here, northd);
    x->memory = here->world.memory;
    replicate();
}

/*
 * Workers.
 */

/* For a server that does not answer, as long as it is not known to hang.  The restart of
 * a replica does not wait. */
static bool is_waiting(const struct host *host)
{
    if (host->helper->pacemaker->job.kind == RESIDENT_RESTART_REPLICA) {
        return false;
    }
    return (is_silent(host, 0) || is_silent(host, 1)) && host->is_busy;
}

/* A monitor waits for ovn-northd, too, for half of its time. */
static bool awaits_northd(const struct host *host,
                          const struct ovnha_operation *operation)
{
    return operation->action == OVNHA_MONITOR && !operation->is_planned &&
           host->world.northd == OVNHA_NORTHD_SILENT &&
           ovnha_now() < operation->deadline - CALL_MS / 2;
}

static bool awaits_start(const struct host *host, const struct resident_job *job)
{
    return job->kind == RESIDENT_NORTHD && host->has_slow_northd &&
           ovnha_now() < job->operation->deadline;
}

static void work(void *aux)
{
    const unsigned worker = (unsigned)(uintptr_t)aux;
    struct resident_job *job = &here->helper->pacemaker->job;
    char *argv[] = {NULL, job->operation->name, NULL};
    struct ovnha_invocation invocation;

    if (worker != here->worker) {
        return; /* it was ended */
    }
    if ((is_waiting(here) && ovnha_now() < job->operation->deadline) ||
        awaits_northd(here, job->operation) || awaits_start(here, job)) {
        later(here, WORKER_MS, work, aux);
        return;
    }
    if (here->loses_worker) {
        here->loses_worker = false;
        here->has_lost_worker = true;
        make_readable(here, job->worker.pidfd);
        return;
    }
    ovnha_invocation_read(2, argv, agent_variable,
                          job->environment ? job->environment : here->environment,
                          &invocation);
    ovnha_operation_go_on(job->operation, &invocation);
    ovnha_invocation_clear(&invocation);
    if (here->after_work) {
        here->after_work(here);
    }
    make_readable(here, job->kind != RESIDENT_OPERATION || job->operation->is_over ||
                                job->operation->parts.result != OVNHA_OK
                            ? job->worker.pidfd
                            : job->worker.fd);
}

static void let_work(struct host *host)
{
    later(host, 1 + any_of(WORKER_MS), work, (void *)(uintptr_t)host->worker);
}

MOCK(enum ovnha_result, ovnha_worker_start, struct ovnha_worker *worker,
     const struct ovnha_context *context, ovnha_msec deadline,
     void (*of_process)(int fd, void *aux), void *aux, struct ovnha_err *err)
{
    (void)context;
    (void)deadline;
    (void)of_process;
    (void)aux;
    if (here->lacks_processes) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "no process can be started");
    }
    here->worker++;
    here->has_lost_worker = false;
    worker->pid = worker->pidfd = ++last_pid;
    worker->fd = ++last_pid;
    let_work(here);
    return OVNHA_OK;
}

MOCK(bool, ovnha_worker_waits, const struct ovnha_worker *worker)
{
    return worker->pid > 0;
}

/* A worker that was ended has done nothing. */
MOCK(enum ovnha_result, ovnha_worker_take, struct ovnha_worker *worker,
     struct ovnha_err *err)
{
    *worker = (struct ovnha_worker){.pid = 0};
    return here->has_lost_worker
               ? ovnha_fail(err, OVNHA_ERR_LOST, "the worker was ended, or has crashed")
               : OVNHA_OK;
}

static void tell_end(void *aux)
{
    make_readable(here, (int)(intptr_t)aux);
}

MOCK(void, ovnha_worker_go_on, const struct ovnha_worker *worker, bool more)
{
    if (more) {
        let_work(here);
    } else {
        later(here, 1, tell_end, (void *)(intptr_t)worker->pidfd);
    }
}

MOCK(bool, ovnha_worker_end, const struct ovnha_worker *worker, int ms)
{
    (void)ms;
    here->worker++;
    here->has_lost_worker = true;
    later(here, 1, tell_end, (void *)(intptr_t)worker->pidfd);
    return true;
}

enum ovnha_tristate ovnha_server_log_enable(const struct ovnha_context *context, size_t i,
                                            const char *module, const char *fields)
{
    const bool was_off = here->has_silent_log;

    (void)context, (void)i, (void)module, (void)fields;
    here->has_silent_log = false;
    return was_off ? OVNHA_NO : OVNHA_YES;
}

bool ovnha_server_log_read(const struct ovnha_context *context, size_t i, pid_t server,
                           struct ovnha_server_log *log,
                           char table[OVNHA_LOGGED_TABLE_SIZE])
{
    const bool has_violation = here->logs_violation;

    (void)context, (void)i, (void)server, (void)log;
    here->logs_violation = false;
    snprintf(table, OVNHA_LOGGED_TABLE_SIZE, "%s", has_violation ? "ACL" : "");
    return has_violation;
}

uint64_t ovnha_file_stamp(const char *path)
{
    return here->copy[strstr(path, "ovnsb") != NULL].version;
}

uint64_t ovnha_client_stamp(struct ovnha_client_stamp *stamp, const char *path,
                            const struct ovnha_database *database, const char *resource)
{
    (void)stamp;
    (void)database;
    (void)resource;
    return here->copy[strstr(path, "ovnsb") != NULL].client_version + 1;
}

MOCK(uint64_t, ovnha_database_file_size, const char *path)
{
    return database_bytes + here->appended[strstr(path, "ovnsb") ? 1 : 0];
}

/*
 * What there is nothing to say of.
 */

enum ovnha_result ovnha_file_sync_start(const struct ovnha_files *files,
                                        int (*sync)(int fd),
                                        struct ovnha_file_sync **started,
                                        struct ovnha_err *err)
{
    (void)files;
    (void)sync;
    (void)err;
    *started = NULL;
    return OVNHA_OK;
}

struct ovnha_file_synced ovnha_file_sync_look(const struct ovnha_file_sync *files,
                                              size_t i)
{
    (void)files;
    struct ovnha_file_synced synced = {.needs_rewrite = here->has_failed_sync && i == 0,
                                       .written = here->copy[i].written_at_ms,
                                       .unwritable = here->has_full_disk ? ENOSPC : 0,
                                       .flushed_at = here->write_ms ? 1 : 0,
                                       .flush_ms = here->flush_ms,
                                       /* Each start may have converted the file. */
                                       .suspicions = (unsigned)here->pid[i],
                                       .is_pending = here->write_ms != 0,
                                       .state_errnum = here->state_directory.errnum};

    if (!here->state_directory.is_stalled && !here->state_directory.errnum) {
        synced.state_proven_at = ovnha_now() - here->write_ms;
    }
    report_flushes(here, i, &synced);
    return synced;
}

enum ovnha_result ovnha_file_sync_revive(struct ovnha_file_sync *files,
                                         struct ovnha_err *err)
{
    (void)files;
    (void)err;
    return OVNHA_OK;
}

void ovnha_file_sync_stop(struct ovnha_file_sync *files)
{
    (void)files;
}

MOCK(enum ovnha_result, ovnha_scrubber_start, struct ovnha_task *task,
     const struct ovnha_context *context, size_t i, bool reported, struct ovnha_err *err)
{
    (void)context;
    (void)i;
    (void)reported;
    (void)err;
    (void)task;
    if (here->helper->pacemaker->job.kind != RESIDENT_IDLE &&
        here->helper->pacemaker->job.operation->action == OVNHA_RESTART) {
        fail_msg("%s verifies a file that a restart may have converted", here->name);
    }
    return OVNHA_OK;
}

/* Simulated pids must not be looked up on the real machine. */
bool ovnha_ovs_monitor_end(pid_t server)
{
    (void)server;
    return true;
}

MOCK(struct ovnha_client_queue, ovnha_client_queue_find, const char *address,
     uint16_t port)
{
    (void)address;
    (void)port;
    return (struct ovnha_client_queue){.inode = 0};
}

enum ovnha_result ovnha_schema_check(const struct ovnha_context *context, size_t i,
                                     const char *source, bool *is_wider,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    *is_wider = false;
    (void)context;
    (void)i;
    (void)source;
    (void)deadline;
    (void)err;
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_database_directory_check,
     const struct ovnha_context *context, struct ovnha_err *err)
{
    (void)context;
    (void)err;
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_port_check, const struct ovnha_context *context, bool all,
     struct ovnha_err *err)
{
    (void)context;
    (void)all;
    (void)err;
    return OVNHA_OK;
}

MOCK(void, ovnha_readiness_check, const struct ovnha_context *context,
     const struct ovnha_facts *facts, ovnha_msec deadline,
     struct ovnha_readiness *readiness)
{
    (void)context;
    (void)facts;
    (void)deadline;
    const bool has_full_run = here->has_full_run || here->runtime_directory.errnum;

    readiness->is_about_tls = here->has_unusable_key;
    readiness->is_fatal = has_full_run;
    ovnha_text_copy(readiness->hindrance.text, sizeof readiness->hindrance.text,
                    here->has_unusable_key         ? "the key does not match"
                    : has_full_run                 ? "cannot write to /run"
                    : here->state_directory.errnum ? "cannot write to /var/lib/ovnha"
                    : here->has_taken_port         ? "the port is in use"
                                                   : "");
}

MOCK(enum ovnha_ocf, ovnha_units_check, const struct ovnha_settings *settings,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)settings;
    (void)deadline;
    (void)err;
    return OVNHA_OCF_SUCCESS;
}

enum ovnha_ocf ovnha_params_check_host(const struct ovnha_params *params,
                                       struct ovnha_err *err)
{
    (void)params;
    (void)err;
    return OVNHA_OCF_SUCCESS;
}

MOCK(enum ovnha_tristate, ovnha_set_aside_populated, const struct ovnha_context *context)
{
    (void)context;
    return OVNHA_NO;
}

/*
 * The helper's control socket.
 */

MOCK(enum ovnha_result, ovnha_control_server_open, const char *path, qb_loop_t *loop,
     ovnha_control_command *command, void *aux, struct ovnha_control_server **server,
     struct ovnha_err *err)
{
    (void)path;
    (void)loop;
    (void)aux;
    (void)err;
    here->command = command;
    *server = NULL;
    return OVNHA_OK;
}

MOCK(bool, ovnha_control_server_is_found, const struct ovnha_control_server *server)
{
    (void)server;
    return !here->has_lost_socket;
}
