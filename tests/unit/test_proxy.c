/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the proxy provider against the real proxy server, which serves a fake cluster. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/proxy/control.h"
#include "agent/proxy/outage.h"
#include "agent/proxy/proxy_provider.h"
#include "agent/proxy/server.h"
#include "fake_cluster.h"
#include "libovnha/base/subprocess.h"

#define LIMIT_MS 60000

/*
 * The fake Corosync, in the server's sessions.
 */

/* The test writes: q for a loss of quorum, x for a loss of Corosync; a byte for a ring
 * without quorum. */
static int quorum_pipe[2], ring_pipe[2];
static ovnha_quorum_callback *quorum_callback;
static void *callback_aux;
static bool ring_changed;

/* The group delivers each message from node 7.  Node 9 leaves after a reliable one. */
static struct ovnha_group fake_group = {.self = UINT32_MAX, .fd = -1};
static struct ovnha_group_callbacks group_callbacks;
static bool has_joined;

static bool fake_open(struct ovnha_provider *p)
{
    (void)p;
    return true;
}

static void fake_close(struct ovnha_provider *p)
{
    (void)p;
}

static enum ovnha_result fake_join(const struct ovnha_provider *p, const char *name,
                                   const struct ovnha_group_callbacks *callbacks,
                                   void *aux, struct ovnha_group **group,
                                   struct ovnha_err *err)
{
    (void)p;
    (void)name;
    (void)err;
    group_callbacks = *callbacks;
    callback_aux = aux;
    *group = &fake_group;
    return OVNHA_OK;
}

static void fake_leave(struct ovnha_group *group)
{
    (void)group;
}

static enum ovnha_result fake_dispatch(struct ovnha_group *group)
{
    (void)group;
    return OVNHA_OK;
}

static void fake_try_send(struct ovnha_group *group, json_t *message)
{
    (void)group;
    if (!has_joined) {
        has_joined = true;
        group_callbacks.joined(callback_aux);
    }
    group_callbacks.message(7, message, callback_aux);
    json_decref(message);
}

static enum ovnha_result fake_send(struct ovnha_group *group, json_t *message,
                                   struct ovnha_err *err)
{
    (void)err;
    fake_try_send(group, message);
    group_callbacks.left(9, true, callback_aux);
    return OVNHA_OK;
}

static enum ovnha_result fake_track(const struct ovnha_provider *p,
                                    ovnha_quorum_callback *changed, void *aux,
                                    bool *quorate, int *fd, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    quorum_callback = changed;
    callback_aux = aux;
    *quorate = true;
    *fd = quorum_pipe[0];
    return OVNHA_OK;
}

static enum ovnha_result fake_quorum_dispatch(const struct ovnha_provider *p,
                                              struct ovnha_err *err)
{
    char what = 0;

    (void)p;
    if (read(quorum_pipe[0], &what, 1) != 1 || what == 'x') {
        return ovnha_fail(err, OVNHA_ERR_LOST, "Corosync died");
    }
    quorum_callback(false, 1ULL << 40U, (const uint32_t[]){1, UINT32_MAX}, 2,
                    callback_aux);
    return OVNHA_OK;
}

static enum ovnha_result fake_ring_track(const struct ovnha_provider *p, int *fd,
                                         struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *fd = ring_pipe[0];
    return OVNHA_OK;
}

static bool fake_ring_dispatch(const struct ovnha_provider *p, bool *reloaded)
{
    char what = 0;
    const bool is_connected = read(ring_pipe[0], &what, 1) == 1;

    (void)p;
    *reloaded = what == 'c';
    ring_changed = !*reloaded;
    return is_connected;
}

static bool fake_ring_lacks_quorum(const struct ovnha_provider *p)
{
    const bool lacks_quorum = ring_changed;

    (void)p;
    ring_changed = false;
    return lacks_quorum;
}

#define ENDED "acb22794-d332-457e-afae-c0d5dee757cc"

static enum ovnha_result fake_get_ended(const struct ovnha_provider *, const char *,
                                        char generation[OVNHA_UUID_SIZE],
                                        struct ovnha_err *)
{
    ovnha_text_copy(generation, OVNHA_UUID_SIZE, ENDED);
    return OVNHA_OK;
}

static const struct ovnha_provider_class fake_class = {
    FAKE_CLUSTER_CIB,
    .get_ended = fake_get_ended,
    .open = fake_open,
    .close = fake_close,
    .group_join = fake_join,
    .group_leave = fake_leave,
    .group_dispatch = fake_dispatch,
    .group_send = fake_send,
    .group_try_send = fake_try_send,
    .quorum_track = fake_track,
    .quorum_dispatch = fake_quorum_dispatch,
    .ring_track = fake_ring_track,
    .ring_dispatch = fake_ring_dispatch,
    .ring_lacks_quorum = fake_ring_lacks_quorum,
};

/*
 * The server and its client.
 */

static char directory[64];
static struct ovnha_invocation invocation;
static struct ovnha_context context;
static struct ovnha_provider client;
static const struct ovnha_provider_class *const ops = &ovnha_proxy_provider;
static struct ovnha_err err;
static pid_t listener, process_group;
static char heard[256];

static int serve(int channel, void *aux)
{
    int fd;

    (void)channel;
    (void)aux;
    if (setpgid(0, 0) != 0 || ovnha_proxy_listen(&context, &fd, NULL) != OVNHA_OK) {
        return EXIT_FAILURE;
    }
    /* A child that is not a session must not count as one that has ended. */
    const pid_t other = fork();
    siginfo_t ended;

    if (other == 0) {
        _exit(EXIT_SUCCESS);
    }
    (void)waitid(P_PID, (id_t)other, &ended, WEXITED | WNOWAIT);
    ovnha_proxy_run(&context, &fake_class, fd);
}

static void start_listener(void)
{
    const struct ovnha_subprocess_options options = {.die_with_parent = true};
    struct ovnha_subprocess child;

    assert_int_equal(ovnha_subprocess_call(&options, serve, NULL, &child),
                     OVNHA_SUBPROCESS_STARTED);
    process_group = listener = child.pid;
    assert_int_equal(ovnha_proxy_await(&context, ovnha_now() + LIMIT_MS, &err), OVNHA_OK);
}

static void kill_listener(void)
{
    assert_int_equal(kill(listener, SIGKILL), 0);
    assert_int_equal(waitpid(listener, NULL, 0), listener);
    listener = 0;
}

static int set_up(void **state)
{
    (void)state;
    ovnha_text_copy(directory, sizeof directory, "/tmp/test_proxy.XXXXXX");
    assert_non_null(mkdtemp(directory));
    assert_int_equal(pipe(quorum_pipe) | pipe(ring_pipe), 0);
    invocation = (struct ovnha_invocation){.resource = "db",
                                           .node = "node1",
                                           .guest = "guest-1",
                                           .state_dir = directory,
                                           .attribute_node = "node1",
                                           .timeout_ms = 10L * LIMIT_MS};
    ovnha_context_init_for_helper(&context, &invocation);
    start_listener();
    client = (struct ovnha_provider){.ops = ops, .context = &context};
    heard[0] = '\0';
    return !ops->open(&client);
}

static int tear_down(void **state)
{
    static const char *const files[] = {"/db/cluster.sock",    "/db/host.json", "/db", "",
                                        "-proxy.db/proxy.pid", "-proxy.db"};
    char path[128];

    (void)state;
    ops->close(&client);
    ovnha_outage_end(&context);
    (void)kill(-process_group, SIGKILL);
    if (listener) {
        kill_listener();
    }
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        snprintf(path, sizeof path, "%s%s", directory, files[i]);
        assert_int_equal(remove(path), 0);
    }
    return close(quorum_pipe[0]) | close(quorum_pipe[1]) | close(ring_pipe[0]) |
           close(ring_pipe[1]);
}

static void await_input(int fd)
{
    assert_int_equal(poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, LIMIT_MS), 1);
}

#define NOTE(...)                                                                        \
    snprintf(heard + strlen(heard), sizeof heard - strlen(heard), __VA_ARGS__)

static void on_message(uint32_t nodeid, json_t *message, void *aux)
{
    (void)aux;
    NOTE("message %u %zu, ", nodeid,
         json_string_length(json_object_get(message, "text")));
}

static void on_left(uint32_t nodeid, bool has_exited, void *aux)
{
    (void)aux;
    NOTE("left %u%s", nodeid, has_exited ? " by exit" : "");
}

static void on_joined(void *aux)
{
    (void)aux;
    NOTE("joined, ");
}

static void on_quorum(bool quorate, uint64_t ring, const uint32_t *members, size_t n,
                      void *aux)
{
    (void)aux;
    assert_int_equal(ring, 1ULL << 40U);
    NOTE("quorate %d with %zu, last %u", quorate, n, members[n - 1]);
}

static enum ovnha_result join(const char *name, struct ovnha_group **group)
{
    static const struct ovnha_group_callbacks callbacks = {on_message, on_left,
                                                           on_joined};

    return ops->group_join(&client, name, &callbacks, NULL, group, &err);
}

static int track_quorum(void)
{
    bool quorate = false;
    int fd;

    assert_int_equal(ops->quorum_track(&client, on_quorum, NULL, &quorate, &fd, &err),
                     OVNHA_OK);
    assert_true(quorate);
    return fd;
}

static enum ovnha_result dispatch_quorum(int fd)
{
    await_input(fd);
    return ops->quorum_dispatch(&client, &err);
}

/*
 * Tests.
 */

static void test_record(void **state)
{
    struct ovnha_repl_state none, record, read;

    (void)state;
    assert_int_equal(ovnha_repl_parse(FAKE_RECORD, &record, &err), OVNHA_OK);
    assert_int_equal(ops->read_record(&client, &none, &err), OVNHA_OK);
    assert_false(ovnha_repl_exists(&none));
    assert_int_equal(ops->swap_record(&client, &none, &record, &err), OVNHA_OK);
    assert_int_equal(ops->swap_record(&client, &none, &record, &err), OVNHA_ERR_CONFLICT);
    assert_string_equal(err.text, "changed meanwhile");
    assert_int_equal(ops->swap_record(&client, &record, &none, &err), OVNHA_ERR_INVALID);
    assert_int_equal(ops->read_record(&client, &read, &err), OVNHA_OK);
    assert_true(ovnha_repl_same(&read, &record));
}

static void test_queries(void **state)
{
    static struct ovnha_placement placement, expected;
    struct ovnha_node_status known;
    char value[16];

    (void)state;
    assert_int_equal(
        ops->get_property(&client, "no-quorum-policy", value, sizeof value, &err),
        OVNHA_OK);
    assert_string_equal(value, "freeze");
    assert_int_equal(ops->get_property(&client, "secret", value, sizeof value, &err),
                     OVNHA_ERR_INVALID);
    assert_int_equal(ops->get_node(&client, "node2", &known, &err), OVNHA_OK);
    assert_in_range(known.entry, OVNHA_NODE_SHUT_DOWN, OVNHA_NODE_RESET);
    assert_int_equal(ops->get_node(&client, "a' or '", &known, &err), OVNHA_ERR_INVALID);
    assert_int_equal(known.entry, OVNHA_NODE_UNSEEN);
    assert_true(ops->saved_version(&client) == UINT64_MAX);
    assert_int_equal(ops->look_up_nodes(&client, LIMIT_MS, &err), OVNHA_ERR_LOST);

    assert_int_equal(ops->get_placement(&client, true, &placement, &err), OVNHA_OK);
    assert_int_equal(fake_get_placement(NULL, true, &expected, &err), OVNHA_OK);
    assert_memory_equal(&placement, &expected, sizeof expected);
    assert_int_equal(ops->get_placement(&client, false, &placement, &err),
                     OVNHA_ERR_TIMEOUT);
    assert_string_equal(err.text, "no scheduler ?");
    assert_false(placement.known);
}

static void test_forecast(void **state)
{
    struct ovnha_forecast forecast;

    (void)state;
    assert_int_equal(ops->forecast_move(&client, "node2", &forecast, &err), OVNHA_OK);
    assert_string_equal(forecast.promoted, "node3");
    assert_string_equal(forecast.stranded, "vip would stay");
    assert_int_equal(ops->forecast_move(&client, "node3", &forecast, &err),
                     OVNHA_ERR_UNAVAILABLE);
    assert_string_equal(forecast.promoted, "");
    assert_int_equal(ops->forecast_move(&client, "a'", &forecast, &err),
                     OVNHA_ERR_INVALID);
}

static void test_evidence(void **state)
{
    struct ovnha_node_status status;
    json_t *fencings = ops->get_fencings(&client, &err);

    (void)state;
    assert_int_equal(json_integer_value(json_object_get(fencings, "node2")), 7);
    json_decref(fencings);
    assert_int_equal(ops->get_node(&client, "node2", &status, &err), OVNHA_OK);
    assert_int_equal(status.entry, OVNHA_NODE_SHUT_DOWN);
    assert_true(status.is_started && status.is_offline);
    assert_false(status.stop || status.lacks_fencing || status.lacks_boot_fencing);
    assert_int_equal(ops->get_node(&client, "stopped", &status, &err), OVNHA_OK);
    assert_int_equal(status.stop, UINT32_MAX);
    assert_true(status.lacks_fencing && status.lacks_boot_fencing);
    assert_false(status.is_started || status.is_offline || status.has_watchdog);
}

/* The proxy of 1.4.0 does not report it. */
static void test_watchdog(void **state)
{
    struct ovnha_node_status status;

    (void)state;
    assert_int_equal(ops->get_node(&client, "watched", &status, &err), OVNHA_OK);
    assert_true(status.has_watchdog);
}

static void test_properties(void **)
{
    static const char *const names[] = {OVNHA_CIB_VERSION, OVNHA_CIB_SCORE,
                                        OVNHA_CIB_PROMOTED_MAX, "OVN_REPL_INFO"};
    char value[OVNHA_UUID_SIZE];

    assert_int_equal(ops->take_snapshot(&client, &err), OVNHA_OK);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        assert_int_equal(ops->get_property(&client, names[i], value, sizeof value, &err),
                         OVNHA_OK);
        assert_string_equal(value, "freeze");
    }
    assert_int_equal(ops->get_ended(&client, "node2", value, &err), OVNHA_OK);
    assert_string_equal(value, ENDED);
}

static void test_own_guest_counts_as_its_host(void **state)
{
    json_t *bans = ops->get_bans(&client);
    json_t *expected = json_pack("{s:s,s:s}", "node1", "ban-1", "node3", "ban-3");
    bool managed = true;

    (void)state;
    assert_true(json_equal(bans, expected));
    assert_int_equal(ops->is_managed(&client, "node1", &managed, &err), OVNHA_OK);
    assert_false(managed);
    assert_int_equal(ops->is_managed(&client, "node3", &managed, &err), OVNHA_OK);
    assert_true(managed);
    assert_true(ops->saved_is_unmanaged(&client, "node1"));
    assert_false(ops->saved_is_unmanaged(&client, "node3"));
    json_decref(bans);
    json_decref(expected);
}

static void expect_reply(struct ovnha_wire *wire, const char *request, const char *part)
{
    json_t *reply;

    assert_true(ovnha_wire_queue(wire, json_loads(request, 0, NULL)));
    assert_int_equal(ovnha_wire_flush(wire, context.deadline, &err), OVNHA_OK);
    assert_int_equal(ovnha_wire_receive(wire, &reply, context.deadline, &err), OVNHA_OK);

    char *text = json_dumps(reply, JSON_COMPACT | JSON_SORT_KEYS);

    if (!strstr(text, part)) {
        fail_msg("%s: %s", request, text);
    }
    free(text);
    json_decref(reply);
}

/* Images of other versions depend on these texts. */
static void test_wire_format(void **state)
{
    char path[OVNHA_WIRE_PATH_SIZE];
    struct ovnha_wire wire;
    struct stat status;

    (void)state;
    ovnha_context_path(&context, OVNHA_STATE_PROXY_SOCKET, path);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0600);
    assert_int_equal(ovnha_wire_connect(&wire, &context, &err), OVNHA_OK);
    expect_reply(&wire,
                 "{\"version\":1,\"method\":\"node-is-off\",\"node\":\"n\",\"new\":1}",
                 "\"result\":\"ok\",\"status\":{"
                 "\"entry\":\"unseen\",\"no-boot-fencing\":false,\"no-fencing\":false,"
                 "\"offline\":false,\"started\":false,\"stop\":0,\"time\":0}");
    expect_reply(&wire, "{\"version\":1,\"method\":\"read-record\"}",
                 "{\"record\":\"\",\"result\":\"ok\"}");
    expect_reply(&wire, "{\"version\":2,\"method\":\"track-quorum\"}",
                 "version 1, not 2");
    expect_reply(&wire, "{\"version\":1,\"method\":\"new\"}", "\"result\":\"refused\"");
    expect_reply(&wire, "{}", "expected a version and a method");
    expect_reply(&wire, "{\"version\":1,\"method\":\"join-group\",\"name\":\"db\"}",
                 "{\"result\":\"ok\",\"self\":4294967295}");
    expect_reply(&wire, "{\"try-send\":{}}", "{\"event\":\"joined\"}");
    expect_reply(&wire, "{\"new\":1}",
                 "{\"event\":\"message\",\"message\":{},\"node\":7}");
    ovnha_wire_close(&wire);
}

static void test_event_behind_a_reply_wakes_the_client(void **state)
{
    static const char text[] = "{\"result\":\"ok\",\"x\":\"}\"}{\"event\":\"joined\"}";
    struct ovnha_wire wire;
    json_t *reply;
    int pair[2];

    (void)state;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
    assert_true(ovnha_wire_init(&wire, pair[0]));
    assert_int_equal(write(pair[1], text, strlen(text)), strlen(text));
    assert_int_equal(ovnha_wire_call(&wire, "m", NULL, &reply, context.deadline, &err),
                     OVNHA_OK);
    assert_int_equal(poll(&(struct pollfd){.fd = wire.fd, .events = POLLIN}, 1, 0), 1);
    json_decref(reply);
    ovnha_wire_close(&wire);
    close(pair[1]);
}

static void test_only_own_groups(void **state)
{
    struct ovnha_group *group;

    (void)state;
    assert_int_equal(join("other", &group), OVNHA_ERR_INVALID);
    assert_int_equal(join("clients/other", &group), OVNHA_ERR_INVALID);
    assert_int_equal(join("db/other", &group), OVNHA_ERR_INVALID);
    assert_null(group);
    assert_int_equal(join("clients/db", &group), OVNHA_OK);
    ops->group_leave(group);
}

/* The large message exceeds the socket's buffer in both directions. */
static void test_group_outlives_the_listener(void **state)
{
    struct ovnha_group *group;

    (void)state;
    assert_int_equal(join("db", &group), OVNHA_OK);
    assert_int_equal(group->self, UINT32_MAX);
    kill_listener();
    ops->group_try_send(group, json_pack("{s:o}", "text", json_sprintf("%1000000d", 1)));
    assert_int_equal(ops->group_send(group, json_pack("{s:s}", "text", "x"), &err),
                     OVNHA_OK);
    while (!strstr(heard, "left")) {
        await_input(group->fd);
        assert_int_equal(ops->group_dispatch(group), OVNHA_OK);
    }
    assert_string_equal(heard, "joined, message 7 1000000, message 7 1, left 9 by exit");
    ops->group_leave(group);
}

static void test_ring_and_quorum(void **state)
{
    const int fd = track_quorum();
    int ring_fd;

    (void)state;
    assert_int_equal(ops->ring_track(&client, &ring_fd, &err), OVNHA_OK);
    assert_false(ops->ring_lacks_quorum(&client));
    assert_int_equal(write(ring_pipe[1], "r", 1), 1);
    assert_int_equal(dispatch_quorum(fd), OVNHA_OK);
    await_input(ring_fd);
    assert_true(ops->ring_lacks_quorum(&client));

    assert_int_equal(write(quorum_pipe[1], "q", 1), 1);
    assert_int_equal(dispatch_quorum(fd), OVNHA_OK);
    assert_string_equal(heard, "quorate 0 with 2, last 4294967295");
    assert_false(ops->ring_lacks_quorum(&client));

    /* A node without quorum gets no grace period. */
    assert_int_equal(kill(-process_group, SIGKILL), 0);
    assert_int_equal(dispatch_quorum(fd), OVNHA_ERR_LOST);
    assert_int_equal(ops->check_outage(&client), OVNHA_OUTAGE_FINAL);
}

static void test_reload_is_reported_once(void **state)
{
    const int fd = track_quorum();
    bool reloaded = false;
    int ring_fd;

    (void)state;
    assert_int_equal(ops->ring_track(&client, &ring_fd, &err), OVNHA_OK);
    assert_int_equal(write(ring_pipe[1], "c", 1), 1);
    assert_int_equal(dispatch_quorum(fd), OVNHA_OK);
    await_input(ring_fd);
    assert_true(ops->ring_dispatch(&client, &reloaded));
    assert_true(reloaded);
    assert_false(ops->ring_lacks_quorum(&client));
    assert_true(ops->ring_dispatch(&client, &reloaded));
    assert_false(reloaded);
}

static void test_loss_of_corosync_is_final(void **state)
{
    const int fd = track_quorum();

    (void)state;
    assert_int_equal(write(quorum_pipe[1], "x", 1), 1);
    assert_int_equal(dispatch_quorum(fd), OVNHA_ERR_LOST);
    assert_string_equal(err.text, "Corosync died");
    assert_int_equal(ops->check_outage(&client), OVNHA_OUTAGE_FINAL);
    assert_false(ovnha_proxy_provider_needs_restart());
}

static void test_hung_proxy_is_noticed_and_recovers(void **state)
{
    const int fd = track_quorum();
    struct ovnha_repl_state record;
    struct ovnha_group *group;
    enum ovnha_outage outage;

    (void)state;
    assert_int_equal(join("db", &group), OVNHA_OK);
    assert_int_equal(kill(-process_group, SIGSTOP), 0);
    assert_int_equal(dispatch_quorum(fd), OVNHA_ERR_LOST);
    assert_int_equal(ops->group_dispatch(group), OVNHA_ERR_LOST);
    ops->group_leave(group);
    (void)kill(-process_group, SIGKILL);
    kill_listener();
    assert_int_equal(ops->check_outage(&client), OVNHA_OUTAGE_PENDING);
    assert_int_equal(ops->read_record(&client, &record, &err), OVNHA_ERR_UNAVAILABLE);

    start_listener();
    while ((outage = ops->check_outage(&client)) == OVNHA_OUTAGE_PENDING) {
    }
    assert_int_equal(outage, OVNHA_OUTAGE_OVER);
    assert_true(ovnha_proxy_provider_needs_restart());
    assert_int_equal(ops->read_record(&client, &record, &err), OVNHA_OK);
}

static void test_grace_is_shared_and_ends(void **state)
{
    const int fd = track_quorum();
    json_t *long_ago = json_pack("{s:I}", "since", (json_int_t)-OVNHA_OUTAGE_GRACE_MS);
    char path[128];

    (void)state;
    snprintf(path, sizeof path, "%s/db/proxy-outage.json", directory);
    assert_int_equal(json_dump_file(long_ago, path, 0), 0);
    assert_int_equal(kill(-process_group, SIGKILL), 0);
    kill_listener();
    assert_int_equal(dispatch_quorum(fd), OVNHA_ERR_LOST);
    assert_int_equal(ops->check_outage(&client), OVNHA_OUTAGE_FINAL);
    json_decref(long_ago);
}

/*
 * An image or a host of the last release.
 */

static FILE *open_recording(void)
{
    const char *srcdir = getenv("OVNHA_SRCDIR");
    char path[4096];

    snprintf(path, sizeof path, "%s/tests/released/1.4.0/wire", srcdir ? srcdir : ".");
    FILE *file = fopen(path, "re");

    assert_non_null(file);
    return file;
}

/* A later version may add members, reword an error and report its own version. */
static bool has_members(json_t *message, json_t *recorded)
{
    const char *key;
    json_t *value;

    json_object_foreach(recorded, key, value)
    {
        const json_t *own = json_object_get(message, key);
        const bool is_free = strcmp(key, "error") == 0 || strcmp(key, "ovnha") == 0;

        if (is_free ? !json_is_string(own) : !json_equal(own, value)) {
            return false;
        }
    }
    return json_is_object(recorded);
}

static void expect_recorded(struct ovnha_wire *wire, const char *text)
{
    json_t *recorded = json_loads(text, 0, NULL), *message;

    /* The container of 1.4.0 ignores these if the reply has "status". */
    json_object_del(recorded, "off");
    json_object_del(recorded, "went");
    json_object_del(recorded, "unfenced");
    assert_int_equal(ovnha_wire_receive(wire, &message, ovnha_now() + LIMIT_MS, &err),
                     OVNHA_OK);
    if (!has_members(message, recorded)) {
        fail_msg("got %s, expected %s", json_dumps(message, JSON_COMPACT), text);
    }
    json_decref(message);
    json_decref(recorded);
}

static void test_released_container(void **)
{
    struct ovnha_wire wire = OVNHA_WIRE_CLOSED;
    FILE *file = open_recording();
    size_t n_replies = 0;
    char line[1024];

    while (fgets(line, sizeof line, file)) {
        if (strcmp(line, "connect\n") == 0) {
            ovnha_wire_close(&wire);
            assert_int_equal(ovnha_wire_connect(&wire, &context, &err), OVNHA_OK);
        } else if (line[0] == '>') {
            assert_true(ovnha_wire_queue(&wire, json_loads(line + 1, 0, NULL)));
            assert_int_equal(ovnha_wire_flush(&wire, context.deadline, &err), OVNHA_OK);
        } else if (line[0] == '<') {
            expect_recorded(&wire, line + 1);
            n_replies++;
        } else if (line[0] == '!') {
            const int fd = strchr("rc", line[2]) ? ring_pipe[1] : quorum_pipe[1];

            assert_int_equal(write(fd, line + 2, 1), 1);
        }
    }
    assert_true(n_replies > 0);
    ovnha_wire_close(&wire);
    (void)fclose(file);
}

/* The reply to the next such request in the recording, or NULL. */
static json_t *next_reply(FILE *file, json_t *request)
{
    bool found = false;
    char line[1024];

    while (fgets(line, sizeof line, file)) {
        json_t *recorded = json_loads(line + 1, 0, NULL);

        if (found) {
            return recorded;
        }
        found = line[0] == '>' && has_members(request, recorded);
        json_decref(recorded);
    }
    return NULL;
}

static int answer_as_recorded(int channel, void *fd)
{
    FILE *file = open_recording();
    struct ovnha_wire wire;
    json_t *request;
    bool ok = ovnha_wire_init(&wire, accept(*(int *)fd, NULL, NULL));

    (void)channel;
    while (ok &&
           ovnha_wire_receive(&wire, &request, context.deadline, NULL) == OVNHA_OK) {
        ok = ovnha_wire_queue(&wire, next_reply(file, request)) &&
             ovnha_wire_flush(&wire, context.deadline, NULL) == OVNHA_OK;
        json_decref(request);
    }
    ovnha_wire_close(&wire);
    return fclose(file);
}

/* The recording has the requests of these tests, in this order.  The client opens a
 * second connection to look up the nodes. */
static void test_released_host(void **state)
{
    const struct ovnha_subprocess_options options = {.die_with_parent = true};
    struct ovnha_subprocess session[2];
    int fd;

    kill_listener();
    assert_int_equal(ovnha_proxy_listen(&context, &fd, &err), OVNHA_OK);
    assert_int_equal(fcntl(fd, F_SETFL, 0), 0); /* accept() must block */
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(
            ovnha_subprocess_call(&options, answer_as_recorded, &fd, &session[i]),
            OVNHA_SUBPROCESS_STARTED);
    }
    test_record(state);
    test_queries(state);
    test_forecast(state);
    test_own_guest_counts_as_its_host(state);
    test_evidence(state);
    test_properties(state);
    for (size_t i = 0; i < 2; i++) {
        (void)kill(session[i].pid, SIGKILL);
        assert_int_equal(waitpid(session[i].pid, NULL, 0), session[i].pid);
    }
    close(fd);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_record),
        TEST(test_queries),
        TEST(test_forecast),
        TEST(test_evidence),
        TEST(test_properties),
        TEST(test_own_guest_counts_as_its_host),
        TEST(test_wire_format),
        TEST(test_watchdog),
        TEST(test_event_behind_a_reply_wakes_the_client),
        TEST(test_only_own_groups),
        TEST(test_group_outlives_the_listener),
        TEST(test_ring_and_quorum),
        TEST(test_reload_is_reported_once),
        TEST(test_loss_of_corosync_is_final),
        TEST(test_grace_is_shared_and_ends),
        TEST(test_hung_proxy_is_noticed_and_recovers),
        TEST(test_released_container),
        TEST(test_released_host),
    };

    setenv("PATH", "/nonexistent", 1); /* no attrd_updater */
    return cmocka_run_group_tests(tests, NULL, NULL);
}
