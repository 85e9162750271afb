/* SPDX-License-Identifier: Apache-2.0 */
#include "real_server.h"

#include <sys/stat.h>
#include <sys/un.h>

#include <ovnha/unix_connect.h>
#include <uuid/uuid.h>

#include "agent/loop/child.h"
#include "agent/host/verify/verify_steps.h"
#include "cli/base/common.h"
#include "cli/base/verification.h"
#include "libovnha/copies/content_digest.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"

/* `ovnha verify` on a real active server and a real replica.  Steps go straight to each
 * node's child process; tests/field/test-verify has the daemons between them. */

enum { ACTIVE, REPLICA, N_NODES, N_WRITERS = 3 };

/* From this number on, a writer changes a row in the victim's bucket. */
#define BUSY_BESIDE_VICTIM N_WRITERS

/* The replica gets the second byte wherever the active sends the first. */
#define SENT     '~'
#define RECEIVED '^'

#define VICTIM "51515151-5252-5252-5353-535354545454"

static const char *const names[N_NODES] = {"active", "replica"};
static struct place *place;
static struct ovnha_context contexts[N_NODES];
static struct jsonrpc_socket children[N_NODES];
static pid_t pids[N_WRITERS + 1];
static size_t n_pids;
static int n_exclusions;
static json_t *results;

static void in_background(void (*work)(int), int argument)
{
    pids[n_pids] = fork();
    assert_true(pids[n_pids] >= 0);
    if (pids[n_pids] == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        work(argument);
        _exit(0);
    }
    n_pids++;
}

/* Takes `operations`. */
static bool transact(size_t node, json_t *operations)
{
    struct ovnha_ovsdb *db = NULL;
    json_t *answer = NULL;
    const bool ok = ovnha_ovsdb_open(place->servers[node].method, generous(), &db,
                                     NULL) == OVNHA_OK &&
                    ovnha_ovsdb_transact(db, "OVN_Northbound", operations, &answer,
                                         generous(), NULL) == OVNHA_OK;

    ovnha_ovsdb_close(db);
    json_decref(answer);
    json_decref(operations);
    return ok;
}

static json_t *insertion(const char *table, const char *name)
{
    return json_pack("{s:s,s:s,s:{s:s}}", "op", "insert", "table", table, "row", "name",
                     name);
}

static size_t bucket_of(const char *uuid)
{
    struct ovnha_digest digest = {0};
    size_t bucket = 0;

    ovnha_digest_update(&digest, uuid, NULL, NULL);
    while (!digest.changed[bucket]) {
        bucket++;
    }
    return bucket;
}

/* A difference is proved only in a window in which its bucket does not change, so the
 * rows that clients write must not fall into the victim's bucket by chance. */
static json_t *new_set(const char *name, bool is_beside_victim)
{
    json_t *operation = insertion("Address_Set", name);
    char text[OVNHA_UUID_SIZE];
    uuid_t uuid;

    do {
        uuid_generate(uuid);
        uuid_unparse_lower(uuid, text);
    } while ((bucket_of(text) == bucket_of(VICTIM)) != is_beside_victim);
    json_object_set_new(operation, "uuid", json_string(text));
    return operation;
}

static void insert_victim(void)
{
    json_t *operation = insertion("Address_Set", "victim~");

    json_object_set_new(operation, "uuid", json_string(VICTIM));
    assert_true(transact(ACTIVE, json_pack("[o]", operation)));
}

static void await_replica(const char *name)
{
    const ovnha_msec deadline = generous();

    assert_true(transact(ACTIVE, json_pack("[o]", insertion("Logical_Router", name))));
    while (!transact(REPLICA,
                     json_pack("[{s:s,s:s,s:i,s:[[s,s,s]],s:[s],s:s,s:[]}]", "op", "wait",
                               "table", "Logical_Router", "timeout", 0, "where", "name",
                               "==", name, "columns", "name", "until", "!=", "rows"))) {
        assert_false(ovnha_deadline_passed(deadline, ovnha_now()));
        poll(NULL, 0, 10);
    }
}

static void corrupt_replication(int listener)
{
    struct pollfd ends[] = {{.fd = accept(listener, NULL, NULL), .events = POLLIN},
                            {.fd = socket(AF_UNIX, SOCK_STREAM, 0), .events = POLLIN}};
    bool ok = ovnha_unix_connect(ends[1].fd, place->servers[ACTIVE].socket) == 0;

    while (ok && poll(ends, 2, -1) > 0) {
        const size_t from = ends[0].revents ? 0 : 1;
        char bytes[4096];
        const ssize_t n = read(ends[from].fd, bytes, sizeof bytes);

        for (ssize_t i = 0; i < n; i++) {
            bytes[i] = (char)(bytes[i] == SENT ? RECEIVED : bytes[i]);
        }
        ok = n > 0 && write(ends[1 - from].fd, bytes, (size_t)n) == n;
    }
}

static void start_replica(void)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    char option[160];

    snprintf(address.sun_path, sizeof address.sun_path, "%s/proxy", place->dir);
    assert_int_equal(bind(listener, (struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(listen(listener, 1), 0);
    in_background(corrupt_replication, listener);
    close(listener);
    snprintf(option, sizeof option, "--sync-from=unix:%s", address.sun_path);
    start_server_with(&place->servers[REPLICA], (const char *const[]){option, NULL});
    await_replica("started");
}

static void start_servers(void)
{
    json_t *operations = json_pack("[o]", insertion("NB_Global", "root"));

    SKIP_WITHOUT_SERVERS();
    start_server(&place->servers[ACTIVE]);
    for (int i = 0; i < 600; i++) {
        char name[32];

        snprintf(name, sizeof name, "set%d", i);
        json_array_append_new(operations,
                              new_set(name, i >= BUSY_BESIDE_VICTIM && i < 10));
    }
    assert_true(transact(ACTIVE, operations));
    start_replica();
}

/* Without pause: rows that come and go, a counter, and a value that changes back. */
static void write_forever(int writer)
{
    for (int i = 0;; i++) {
        char name[32], gone[32], toggled[32];

        snprintf(name, sizeof name, "w%d-%d", writer, i);
        snprintf(gone, sizeof gone, "w%d-%d", writer, i - 2);
        snprintf(toggled, sizeof toggled, "set%d", writer);
        (void)transact(ACTIVE,
                       json_pack("[o,{s:s,s:s,s:[[s,s,s]]},{s:s,s:s,s:[],s:[[s,s,i]]},"
                                 "{s:s,s:s,s:[[s,s,s]],s:{s:s}}]",
                                 new_set(name, false), "op", "delete", "table",
                                 "Address_Set", "where", "name", "==", gone, "op",
                                 "mutate", "table", "NB_Global", "where", "mutations",
                                 "nb_cfg", "+=", 1, "op", "update", "table",
                                 "Address_Set", "where", "name", "==", toggled, "row",
                                 "addresses", i % 2 ? "odd" : "even"));
    }
}

static void start_writers(void)
{
    for (int i = 0; i < N_WRITERS; i++) {
        in_background(write_forever, i);
    }
}

static void serve(int fd, void *context)
{
    ovnha_verify_steps_serve(fd, context,
                             names[(struct ovnha_context *)context - contexts]);
}

static bool is_addressed(const json_t *step, size_t node)
{
    const json_t *nodes = json_object_get(step, "nodes");
    bool found = !nodes;

    for (size_t i = 0; i < json_array_size(nodes); i++) {
        found = found ||
                strcmp(json_string_value(json_array_get(nodes, i)), names[node]) == 0;
    }
    return found;
}

static int ms_per_mb;
static json_int_t ms_to_load; /* the time that the step was given */

static enum ovnha_result deliver(const char *resource, const json_t *step,
                                 json_t **answers, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    const char *op = json_string_value(json_object_get(step, "op"));
    char *text = json_dumps(step, 0);

    (void)resource;
    *answers = json_object();
    n_exclusions += strcmp(op, "exclude") == 0;
    if (strcmp(op, "load") == 0) {
        ms_to_load = json_integer_value(json_object_get(step, "ms"));
    }
    for (size_t i = 0; i < N_NODES; i++) {
        if (is_addressed(step, i)) {
            assert_int_equal(jsonrpc_send(&children[i], text, deadline, err), OVNHA_OK);
        }
    }
    for (size_t i = 0; i < N_NODES; i++) {
        json_t *answer;

        if (is_addressed(step, i)) {
            assert_int_equal(jsonrpc_receive(&children[i], &answer, generous(), err),
                             OVNHA_OK);
            json_object_update_new(answer,
                                   json_pack("{s:b,s:s,s:b}", "serving", i == ACTIVE,
                                             "attachment", "1", "excluded", true));
            json_object_set_new(*answers, names[i], answer);
        }
    }
    free(text);
    return OVNHA_OK;
}

/* Returns the exit code. */
static int verify(int ms)
{
    struct ovnha_verify_session session;
    struct ovnha_child child[N_NODES];
    struct ovnha_err err;

    for (size_t i = 0; i < N_NODES; i++) {
        assert_int_equal(
            ovnha_child_start(&child[i], "verify", serve, &contexts[i], &err), OVNHA_OK);
        children[i] =
            (struct jsonrpc_socket){.fd = child[i].fd, .stream = ovnha_json_stream_new()};
        child[i].fd = -1;
    }
    ovnha_verify_session_init(&session, "ovndb");
    session.deliver = deliver;
    session.ms_per_mb = ms_per_mb;
    json_decref(results);
    assert_int_equal(ovnha_verification_run(&session, &results,
                                            ovnha_deadline_after(ovnha_now(), ms), &err),
                     OVNHA_OK);
    for (size_t i = 0; i < N_NODES; i++) {
        jsonrpc_close(&children[i]);
        ovnha_child_end(&child[i]);
    }
    return ovnha_verification_exit_code(results);
}

static const char *said(size_t node, const char *key)
{
    return json_string_value(json_object_get(json_array_get(results, node), key));
}

static void assert_only_table(const char *name)
{
    const json_t *tables = json_object_get(json_array_get(results, REPLICA), "tables");

    assert_int_equal(json_array_size(tables), 1);
    assert_string_equal(json_string_value(json_array_get(tables, 0)), name);
}

static int set_up(void **state)
{
    setup(state);
    place = *state;
    n_exclusions = 0;
    for (size_t i = 0; i < N_NODES; i++) {
        struct ovnha_paths *paths = &contexts[i].paths;

        contexts[i].params.settings =
            (struct ovnha_settings){.resource = "ovndb",
                                    .n_dbs = 1,
                                    .db = {{.database = ovnha_database_find("nb")}}};
        snprintf(paths->socket[0], OVNHA_PATH_SIZE, "%s", place->servers[i].method);
        snprintf(paths->file[0], OVNHA_PATH_SIZE, "%s", place->servers[i].database);
        snprintf(paths->quarantine, OVNHA_PATH_SIZE, "%s/quarantine", place->dir);
    }
    return 0;
}

static int tear_down(void **state)
{
    while (n_pids > 0) {
        kill(pids[--n_pids], SIGKILL);
        waitpid(pids[n_pids], NULL, 0);
    }
    json_decref(results);
    results = NULL;
    return teardown(state);
}

static void equal_servers_are_equal_while_clients_write(void **state)
{
    (void)state;
    start_servers();
    assert_int_equal(verify(GENEROUS_MS), EXIT_OK);
    assert_int_equal(
        json_integer_value(json_object_get(json_array_get(results, REPLICA), "rows")),
        602);
    start_writers();
    for (int i = 0; i < 3; i++) {
        verify(GENEROUS_MS);
        assert_string_equal(said(REPLICA, "reason"), "");
        assert_string_equal(said(REPLICA, "content"), "equal");
    }
    assert_int_equal(n_exclusions, 0);
}

static void the_time_limit_grows_with_the_files(void **state)
{
    static char name[1100000];

    (void)state;
    start_servers();
    memset(name, 'x', sizeof name - 1);
    assert_true(transact(ACTIVE, json_pack("[o]", insertion("Address_Set", name))));
    ms_per_mb = 60000;
    assert_int_equal(verify(GENEROUS_MS), EXIT_OK);
    ms_per_mb = 0;
    assert_true(ms_to_load > GENEROUS_MS);
}

static void one_wrong_byte_is_found_in_a_table_that_clients_write(void **state)
{
    (void)state;
    start_servers();
    insert_victim();
    start_writers();
    assert_int_equal(verify(GENEROUS_MS), EXIT_CRITICAL);
    assert_string_equal(said(REPLICA, "content"), "diverged");
    assert_only_table("Address_Set");
    assert_int_equal(n_exclusions, 1);
    run_program((const char *const[]){"grep", "-qF", "victim^",
                                      said(REPLICA, "preserved"), NULL});
}

/* The result is inconclusive, unless the writer happens to pause for a window. */
static void a_busy_row_beside_a_wrong_byte_never_makes_it_equal(void **state)
{
    (void)state;
    start_servers();
    insert_victim();
    in_background(write_forever, BUSY_BESIDE_VICTIM);
    in_background(write_forever, BUSY_BESIDE_VICTIM + 1);
    assert_in_range(verify(GENEROUS_MS), EXIT_CRITICAL, EXIT_UNKNOWN);
    assert_only_table("Address_Set");
}

/* The transaction changes the switch first, so the server keeps its reference. */
static void a_dangling_reference_is_no_difference(void **state)
{
    static const char *const transactions[] = {
        "[{\"op\":\"insert\",\"table\":\"NB_Global\",\"row\":{}},"
        "{\"op\":\"insert\",\"table\":\"DNS\",\"uuid-name\":\"d\",\"row\":{}},"
        "{\"op\":\"insert\",\"table\":\"Logical_Switch\","
        "\"row\":{\"dns_records\":[\"named-uuid\",\"d\"]}}]",
        "[{\"op\":\"update\",\"table\":\"Logical_Switch\",\"where\":[],"
        "\"row\":{\"name\":\"a\"}},{\"op\":\"delete\",\"table\":\"DNS\",\"where\":[]}]",
        "[{\"op\":\"wait\",\"table\":\"Logical_Switch\",\"timeout\":0,\"columns\":[],"
        "\"where\":[[\"dns_records\",\"==\",[\"set\",[]]]],\"until\":\"==\",\"rows\":[]}]",
    };

    (void)state;
    SKIP_WITHOUT_SERVERS();
    start_server(&place->servers[ACTIVE]);
    for (size_t i = 0; i < sizeof transactions / sizeof *transactions; i++) {
        assert_true(transact(ACTIVE, json_loads(transactions[i], 0, NULL)));
    }
    start_replica();
    assert_int_equal(verify(GENEROUS_MS), EXIT_OK);
    assert_string_equal(said(REPLICA, "content"), "equal");
}

static void ephemeral_columns_are_not_compared(void **state)
{
    (void)state;
    start_servers();
    assert_true(transact(
        ACTIVE,
        json_pack("[{s:s,s:s,s:s,s:{s:s,s:[s,[[s,s]]]}},{s:s,s:s,s:[],s:{s:[s,s]}}]",
                  "op", "insert", "table", "Connection", "uuid-name", "c", "row",
                  "target", "unused", "status", "map", "state", "~", "op", "update",
                  "table", "NB_Global", "where", "row", "connections", "named-uuid",
                  "c")));
    assert_int_equal(verify(GENEROUS_MS), EXIT_OK);
}

static void a_damaged_file_is_found(void **state)
{
    struct stat file;

    (void)state;
    start_servers();
    const int fd = open(place->servers[ACTIVE].database, O_WRONLY | O_CLOEXEC);

    assert_int_equal(fstat(fd, &file), 0);
    assert_int_equal(pwrite(fd, "#", 1, file.st_size - 2000), 1);
    close(fd);
    assert_int_equal(verify(GENEROUS_MS), EXIT_CRITICAL);
    assert_string_equal(said(ACTIVE, "file"), "damaged");
    assert_non_null(
        strstr(said(ACTIVE, "file_problem"), place->servers[ACTIVE].database));
    assert_string_equal(said(REPLICA, "file"), "ok");
    assert_int_equal(n_exclusions, 0);
}

static void a_replica_that_receives_nothing_is_inconclusive(void **state)
{
    (void)state;
    start_servers();
    assert_int_equal(kill(pids[0], SIGSTOP), 0);
    assert_true(transact(ACTIVE, json_pack("[o]", insertion("Address_Set", "late"))));
    assert_int_equal(verify(3000), EXIT_UNKNOWN);
    assert_string_equal(said(REPLICA, "content"), "inconclusive");
    assert_int_equal(n_exclusions, 0);
}

static void a_newer_schema_is_compared_by_common_columns(void **state)
{
    char path[128];

    (void)state;
    SKIP_WITHOUT_SERVERS();
    json_t *schema = json_load_file(NB_SCHEMA, 0, NULL);
    json_t *tables = json_object_get(schema, "tables");

    json_object_set_new(tables, "Newer",
                        json_pack("{s:{s:{s:s}}}", "columns", "x", "type", "string"));
    json_object_set_new(
        json_object_get(json_object_get(tables, "Address_Set"), "columns"), "newer",
        json_pack("{s:s}", "type", "integer"));
    snprintf(path, sizeof path, "%s/newer.ovsschema", place->dir);
    assert_int_equal(json_dump_file(schema, path, 0), 0);
    json_decref(schema);
    run_program((const char *const[]){"ovsdb-tool", "create",
                                      place->servers[REPLICA].database, path, NULL});
    start_servers();
    assert_int_equal(verify(GENEROUS_MS), EXIT_OK);
    assert_non_null(strstr(said(REPLICA, "reason"), "only common columns"));

    assert_true(
        transact(ACTIVE, json_pack("[o]", insertion("Logical_Switch", "victim~"))));
    assert_int_equal(verify(GENEROUS_MS), EXIT_UNKNOWN);
    assert_only_table("Logical_Switch");
    assert_int_equal(n_exclusions, 0);
}

/* A compaction changes the order in which the server lists the columns. */
static void a_compacted_file_has_the_same_schema(void **state)
{
    const char *path = place->servers[REPLICA].database;

    (void)state;
    SKIP_WITHOUT_SERVERS();
    run_program((const char *const[]){"ovsdb-tool", "create", path, NB_SCHEMA, NULL});
    run_program((const char *const[]){"ovsdb-tool", "compact", path, NULL});
    start_servers();
    assert_true(
        transact(ACTIVE, json_pack("[o]", insertion("Logical_Switch", "victim~"))));
    assert_int_equal(verify(GENEROUS_MS), EXIT_CRITICAL);
    assert_int_equal(n_exclusions, 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(equal_servers_are_equal_while_clients_write),
        TEST(the_time_limit_grows_with_the_files),
        TEST(one_wrong_byte_is_found_in_a_table_that_clients_write),
        TEST(a_busy_row_beside_a_wrong_byte_never_makes_it_equal),
        TEST(a_dangling_reference_is_no_difference),
        TEST(ephemeral_columns_are_not_compared),
        TEST(a_damaged_file_is_found),
        TEST(a_replica_that_receives_nothing_is_inconclusive),
        TEST(a_compacted_file_has_the_same_schema),
        TEST(a_newer_schema_is_compared_by_common_columns),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
