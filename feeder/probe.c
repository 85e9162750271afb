/* SPDX-License-Identifier: Apache-2.0 */
/* Performs a small resume between two temporary servers. */
#include "probe.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/unixctl.h>

#include "answer.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/wait.h"
#include "libovnha/ovsdb/jsonrpc_reply.h"
#include "libovnha/ovsdb/scratch_server.h"
#include "session.h"

#define TIMEOUT_MS     20000
#define EXIT_DIFFERENT 2

/* The JSON in this file has single quotes. */
static const char schema[] =
    "{'name':'Probe','tables':{'Item':{'columns':{'name':{'type':'string'},"
    "'set':{'type':{'key':'integer','min':0,'max':'unlimited'}},"
    "'map':{'type':{'key':'integer','value':'integer','min':0,'max':'unlimited'}}}}}}";

#define INSERT(digit, row)                                                               \
    "{'op':'insert','table':'Item','uuid':'00000000-0000-4000-8000-00000000000" digit    \
    "','row':" row "}"
#define UPDATE_ALL(row)         "{'op':'update','table':'Item','where':[],'row':" row "}"
#define TRANSACTION(operations) "['Probe'," operations "]"

#define COMMON_ROW "{'name':'a','set':['set',[2,3]],'map':['map',[[2,5],[3,3]]]}"

/* Row 1 gets the same values on both servers, but from different records. */
static const char *const active_writes[] = {
    TRANSACTION(INSERT("1", "{'set':['set',[1,2]],'map':['map',[[1,1],[2,2]]]}")),
    TRANSACTION(UPDATE_ALL(COMMON_ROW)),
    TRANSACTION(INSERT("2", "{'name':'new'}") "," INSERT("3", "{}")),
};
static const char replica_write[] = TRANSACTION(
    INSERT("1", COMMON_ROW) "," INSERT("2", "{'name':'old'}") "," INSERT("4", "{}"));
static const char later_write[] = TRANSACTION(UPDATE_ALL("{'set':7}"));

struct side {
    struct ovnha_scratch_server server;
    struct jsonrpc_socket link; /* the feeder's connection */
    struct gate_buffer output;
};

/* The first failure stays in `result`, and the remaining steps do nothing. */
struct probe {
    struct side active, replica;
    struct feeder_session session;
    json_t *update; /* the last one from the active server */
    ovnha_msec deadline;
    enum ovnha_result result;
    struct ovnha_err err;
};

static void expect(struct probe *probe, bool condition, const char *otherwise)
{
    if (!probe->result && !condition) {
        probe->result = ovnha_fail(&probe->err, OVNHA_ERR_PROTOCOL, "%s", otherwise);
    }
}

static const char *with_double_quotes(const char *text)
{
    static char copy[1024];

    snprintf(copy, sizeof copy, "%s", text);
    for (char *quote = copy; (quote = strchr(quote, '\''));) {
        *quote = '"';
    }
    return copy;
}

static void keep_update(void *probe_, const char *method, const json_t *params)
{
    struct probe *probe = probe_;

    json_decref(probe->update);
    probe->update =
        json_pack("{s:n, s:s, s:O}", "id", "method", method, "params", params);
}

/* Returns the result, a new reference, or NULL. */
static json_t *call(struct probe *probe, struct jsonrpc_socket *socket,
                    const char *method, const char *params)
{
    const struct jsonrpc_handler handler = {keep_update, probe};
    json_auto_t *reply = NULL;

    if (!probe->result) {
        probe->result = jsonrpc_call(socket, 1, method,
                                     json_loads(with_double_quotes(params), 0, NULL),
                                     &handler, &reply, probe->deadline, &probe->err);
    }
    json_t *result = json_incref(json_object_get(reply, "result"));

    return result;
}

static void disconnect(struct jsonrpc_socket *socket)
{
    jsonrpc_close(socket);
    *socket = (struct jsonrpc_socket){.fd = -1};
}

static void connect_to(struct probe *probe, const struct side *side,
                       struct jsonrpc_socket *socket)
{
    struct jsonrpc_socket opened;

    if (!probe->result) {
        probe->result = jsonrpc_connect_unix(side->server.socket, probe->deadline,
                                             &opened, &probe->err);
    }
    if (!probe->result) {
        *socket = opened;
    }
}

static json_t *transact(struct probe *probe, const struct side *side, const char *params)
{
    struct jsonrpc_socket client = {.fd = -1};

    connect_to(probe, side, &client);
    json_t *results = call(probe, &client, "transact", params);

    disconnect(&client);
    return results;
}

static void control_replica(struct probe *probe, const char *method, const char *argument)
{
    const struct ovnha_unixctl_command command = {method, {argument}};
    struct ovnha_unixctl *control = NULL;
    OVNHA_AUTO_FREE char *reply = NULL;

    if (!probe->result) {
        probe->result = ovnha_unixctl_open(probe->replica.server.control, probe->deadline,
                                           &control, &probe->err);
    }
    if (!probe->result) {
        probe->result =
            ovnha_unixctl_run(control, &command, 1, &reply, probe->deadline, &probe->err);
        ovnha_unixctl_close(control);
    }
}

static void accept_replica(struct probe *probe)
{
    struct jsonrpc_socket opened;

    if (!probe->result) {
        probe->result = ovnha_scratch_server_accept(
            &probe->replica.server, probe->deadline, &opened, &probe->err);
    }
    if (!probe->result) {
        probe->replica.link = opened;
    }
}

static void start_server(struct probe *probe, struct side *side, const char *program)
{
    const struct ovnha_scratch_options options = {.schema = with_double_quotes(schema),
                                                  .is_replica = side == &probe->replica,
                                                  .program = program};

    side->link.fd = side->server.source_fd = -1;
    if (!probe->result) {
        probe->result = ovnha_scratch_server_start(&side->server, &options,
                                                   probe->deadline, &probe->err);
    }
}

static void stop_server(struct side *side)
{
    disconnect(&side->link);
    gate_buffer_consume(&side->output, side->output.length);
    ovnha_scratch_server_stop(&side->server);
}

static void diverge_and_attach(struct probe *probe)
{
    accept_replica(probe);
    control_replica(probe, "ovsdb-server/disconnect-active-ovsdb-server", NULL);
    disconnect(&probe->replica.link);
    json_decref(transact(probe, &probe->replica, replica_write));
    for (size_t i = 0; i < sizeof active_writes / sizeof active_writes[0]; i++) {
        json_decref(transact(probe, &probe->active, active_writes[i]));
    }
    control_replica(probe, "ovsdb-server/set-sync-exclude-tables", "Probe:Item");
    control_replica(probe, "ovsdb-server/connect-active-ovsdb-server", NULL);
    accept_replica(probe);
    connect_to(probe, &probe->active, &probe->active.link);
}

/*
 * The resume.
 */

static void answer_question(struct probe *probe, const char *text)
{
    static struct feeder_question question;
    static struct feeder_file file;

    (void)feeder_question_parse(text, &question); /* it is our own */
    feeder_file_open(&file, probe->active.server.file, NULL, question.key);
    char *answer = feeder_json_to_line(feeder_answer(&question, &file));

    feeder_session_answer(&probe->session, answer);
    free(answer);
    feeder_file_close(&file);
}

static void send_output(struct probe *probe, struct side *side)
{
    gate_buffer_append(&side->output, "", 1);
    if (!probe->result) {
        probe->result = jsonrpc_send(&side->link, gate_buffer_data(&side->output),
                                     probe->deadline, &probe->err);
    }
    gate_buffer_consume(&side->output, side->output.length);
}

static void receive_input(struct probe *probe)
{
    struct pollfd fds[] = {{.fd = probe->active.link.fd, .events = POLLIN},
                           {.fd = probe->replica.link.fd, .events = POLLIN}};
    char bytes[4096];
    size_t n;

    wait_for_fds(fds, 2, probe->deadline);
    struct side *side = fds[0].revents ? &probe->active : &probe->replica;

    probe->result =
        jsonrpc_read(&side->link, bytes, sizeof bytes, &n, probe->deadline, &probe->err);
    if (!probe->result) {
        (side == &probe->active ? feeder_session_from_active
                                : feeder_session_from_replica)(&probe->session, bytes, n);
    }
}

static void resume(struct probe *probe)
{
    struct feeder_session *session = &probe->session;

    session->config = (struct feeder_config){
        .path = probe->replica.server.file,
        .database = "Probe",
        .to_active = &probe->active.output,
        .to_replica = &probe->replica.output,
    };
    while (!probe->result && session->state < FEEDER_STATE_REPLICATING) {
        if (feeder_session_question(session)) {
            answer_question(probe, feeder_session_question(session));
        } else if (!feeder_session_work(session)) {
            receive_input(probe);
        }
        send_output(probe, &probe->active);
        send_output(probe, &probe->replica);
    }
}

static void check_resume(struct probe *probe)
{
    const struct feeder_summary *summary = &probe->session.summary;

    expect(probe, probe->session.state != FEEDER_STATE_FAILED, probe->session.err.text);
    expect(probe, probe->session.has_summary && summary->rows == 3,
           "a replica deletes or requests the tables that it excludes");
    expect(probe,
           summary->method == FEEDER_BY_COMPARING && summary->fetched == 2 &&
               summary->changes.inserted == 1 && summary->changes.updated == 1 &&
               summary->changes.deleted == 1,
           "its database files have an unknown format");
}

/*
 * After the resume.
 */

static off_t size_of(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 ? status.st_size : -1;
}

static void relay_update(struct probe *probe)
{
    const off_t size = size_of(probe->active.server.file);

    json_decref(call(probe, &probe->active.link, "transact", later_write));
    expect(probe, probe->update != NULL, "it replies before it sends pending updates");
    expect(probe, size_of(probe->active.server.file) > size,
           "it reveals a transaction before it writes it");
    if (!probe->result) {
        probe->result =
            jsonrpc_send_value(&probe->replica.link, json_incref(probe->update),
                               probe->deadline, &probe->err);
    }
    json_decref(call(probe, &probe->replica.link, "echo", "[]"));
}

/* Returns the rows by UUID, since their order is arbitrary. */
static json_t *dump(struct probe *probe, const struct side *side)
{
    json_auto_t *results =
        transact(probe, side,
                 TRANSACTION("{'op':'select','table':'Item','where':[],"
                             "'columns':['_uuid','name','set','map']}"));
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");
    json_t *by_uuid = json_object();

    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);

        json_object_set(
            by_uuid, json_string_value(json_array_get(json_object_get(row, "_uuid"), 1)),
            row);
    }
    return by_uuid;
}

static void compare_dumps(struct probe *probe)
{
    json_t *active = dump(probe, &probe->active), *replica = dump(probe, &probe->replica);

    expect(probe, json_object_size(active) == 3 && json_equal(active, replica),
           "a replica ignores updates of the tables that it excludes");
    json_decref(active);
    json_decref(replica);
}

int feeder_probe(const char *program)
{
    static struct probe probe;

    probe.deadline = ovnha_deadline_after(ovnha_now(), TIMEOUT_MS);
    start_server(&probe, &probe.active, program);
    start_server(&probe, &probe.replica, program);
    diverge_and_attach(&probe);
    resume(&probe);
    check_resume(&probe);
    relay_update(&probe);
    compare_dumps(&probe);
    json_decref(probe.update);
    feeder_session_free(&probe.session);
    stop_server(&probe.replica);
    stop_server(&probe.active);
    if (probe.result == OVNHA_OK) {
        return EXIT_SUCCESS;
    }
    const bool differs =
        probe.result == OVNHA_ERR_PROTOCOL || probe.result == OVNHA_ERR_REFUSED;

    fprintf(stderr, "ovnha-feeder: %s %s: %s\n",
            differs ? "replicas cannot resume with" : "cannot probe", program,
            probe.err.text);
    return differs ? EXIT_DIFFERENT : EXIT_FAILURE;
}
