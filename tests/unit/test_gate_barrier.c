/* SPDX-License-Identifier: Apache-2.0 */
/* Tests when a running gate releases output.  The test plays its server, its replicas,
 * its clients and its disk. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "gate/fanout.h"
#include "gate/round.h"
#include "libovnha/base/flush_state.h"
#include "tests/lib/fake_disk.h"
#include "tests/lib/wait_until.h"
#include "tests/lib/wire.h"

int gate_main(int argc, char **argv);
#define main gate_main
#include "gate/main.c" /* NOLINT(bugprone-suspicious-include): it runs in a child. */
#undef main

/* Both ends of a session through the gate. */
struct client {
    int peer, server;
};

struct replica {
    int peer, server;
    json_int_t id;
    char echo[32]; /* the ID of the request that it has to answer */
};

static const char *database;
static int client_backend, replica_backend, replica_port;
static pid_t gate_pid;

static bool stops_clock, is_gate;

/* With a stopped clock, the gate's choices do not depend on the speed of the machine. Its
 * timers still expire. */
int clock_gettime(clockid_t clock_id, struct timespec *tp)
{
    if (is_gate && stops_clock) {
        *tp = (struct timespec){.tv_sec = 1};
        return 0;
    }
    return (int)syscall(SYS_clock_gettime, clock_id, tp);
}

static int be_gate(int argc, char **argv)
{
    is_gate = true;
    return gate_main(argc, argv);
}

static void run_gate(const char *more)
{
    const char *control = fake_disk_path("control");

    gate_pid = wire_start(be_gate, control,
                          "--database=%s --control=%s --pidfile=%s --user=%u "
                          "--client=unix:%s=unix:%s --replica=127.0.0.1:%d "
                          "--replica-backend=unix:%s %s",
                          database, control, fake_disk_path("pid"), geteuid(),
                          fake_disk_path("clients"), fake_disk_path("client-backend"),
                          replica_port, fake_disk_path("replica-backend"), more);
}

static void start_durable_gate(void)
{
    char option[128];

    snprintf(option, sizeof option, "--durable=%s", fake_disk_path("state"));
    run_gate(option);
}

static void end_gate(int signal_number)
{
    assert_int_equal(kill(gate_pid, signal_number), 0);
    WAIT_UNTIL(waitpid(gate_pid, NULL, WNOHANG) == gate_pid);
}

static void pause_gate(void)
{
    assert_int_equal(kill(gate_pid, SIGSTOP), 0);
    assert_int_equal(waitpid(gate_pid, NULL, WUNTRACED), gate_pid);
}

static int set_up(void **state)
{
    assert_int_equal(fake_disk_set_up(state), 0);
    assert_int_equal(mkdir(fake_disk_path("data"), 0700), 0);
    database = fake_disk_path("data/nb.db");
    fake_disk_write_database(database);
    client_backend = wire_listen(fake_disk_path("client-backend"));
    replica_backend = wire_listen(fake_disk_path("replica-backend"));
    replica_port = wire_reserve_port();
    stops_clock = false;
    return 0;
}

static int tear_down(void **state)
{
    wire_close_all();
    return fake_disk_tear_down(state);
}

/*
 * The daemon.
 */

static json_t *ask_status(void)
{
    return wire_command("gate/status", NULL);
}

static json_int_t number_in(const json_t *object, const char *key)
{
    assert_true(json_is_integer(json_object_get(object, key)));
    return json_integer_value(json_object_get(object, key));
}

/* NULL once the session has closed. */
static const json_t *status_of(const struct replica *replica)
{
    const json_t *sessions = json_object_get(ask_status(), "replicas");

    for (size_t i = 0; i < json_array_size(sessions); i++) {
        if (number_in(json_array_get(sessions, i), "id") == replica->id) {
            return json_array_get(sessions, i);
        }
    }
    return NULL;
}

static bool is_caught_up(const struct replica *replica)
{
    return json_is_true(json_object_get(status_of(replica), "caught_up"));
}

static void await_nobody(void)
{
    assert_non_null(wire_command("gate/await", NULL));
}

/* `second` may be NULL. */
static void order(const char *method, const struct replica *first,
                  const struct replica *second)
{
    char ids[64];

    snprintf(ids, sizeof ids, "%lld,%lld", first->id, second ? second->id : first->id);
    assert_non_null(wire_command(method, ids));
}

static bool release_epoch(json_int_t epoch)
{
    char text[32];

    snprintf(text, sizeof text, "%lld", epoch);
    return wire_command("gate/release", text) != NULL;
}

static void release_current_epoch(void)
{
    assert_true(release_epoch(number_in(ask_status(), "epoch")));
}

/*
 * Clients.
 */

static struct client connect_client(void)
{
    const int peer = wire_connect(fake_disk_path("clients"));

    return (struct client){peer, wire_accept(client_backend)};
}

static void send_output(struct client client)
{
    wire_send(client.server, "{'id':'reply','result':[],'error':null}");
}

static struct client read_rows(void)
{
    const struct client client = connect_client();

    send_output(client);
    return client;
}

static struct client write_row(const char *word)
{
    const struct client client = connect_client();

    fake_disk_commit(database, word);
    send_output(client);
    return client;
}

/* The gate has sent all that it may before it reports its status. */
static bool is_held(struct client client)
{
    assert_non_null(ask_status());
    return !wire_has_input(client.peer);
}

static void expect_reply(struct client client)
{
    wire_expect(client.peer, "id", "reply");
}

/*
 * Replicas.
 */

static struct replica connect_replica(void)
{
    struct replica replica = {.peer = wire_connect_port(replica_port)};

    replica.server = wire_accept(replica_backend);
    wire_send(replica.peer, "{'id':'m','method':'monitor','params':['DB','DB',{}]}");
    wire_expect(replica.server, "id", "m");
    wire_send(replica.server, "{'id':'m','result':{},'error':null}");
    wire_expect(replica.peer, "id", "m");
    const json_t *sessions = json_object_get(ask_status(), "replicas");

    replica.id = number_in(json_array_get(sessions, json_array_size(sessions) - 1), "id");
    return replica;
}

static void promise_flushes(const struct replica *replica)
{
    wire_send(replica->peer, GATE_FLUSH_PROMISE_MESSAGE);
    wire_expect(replica->server, "result", "ovnha-flushes");
}

/* The replica must get the update before the request that it answers. */
static void receive_round(struct replica *replica)
{
    snprintf(replica->echo, sizeof replica->echo, "%s",
             wire_expect(replica->server, "method", "echo"));
    wire_send(replica->server, "{'id':null,'method':'update','params':[]}");
    wire_send(replica->server, "{'id':'%s','result':[],'error':null}", replica->echo);
    wire_expect(replica->peer, "method", "update");
    snprintf(replica->echo, sizeof replica->echo, "%s",
             wire_expect(replica->peer, "method", "echo"));
}

static void answer_round(const struct replica *replica)
{
    const json_int_t before = number_in(status_of(replica), "rounds");

    wire_send(replica->peer, "{'id':'%s','result':[],'error':null}", replica->echo);
    WAIT_UNTIL(number_in(status_of(replica), "rounds") > before);
}

static void confirm(struct replica *replica)
{
    receive_round(replica);
    answer_round(replica);
}

static struct replica await_new_replica(void)
{
    struct replica replica = connect_replica();

    promise_flushes(&replica);
    order("gate/await", &replica, NULL);
    confirm(&replica);
    return replica;
}

static void assert_write_waits_for(struct replica *replica)
{
    const struct client writer = write_row("row");

    assert_true(is_held(writer));
    while (is_held(writer)) {
        confirm(replica);
    }
    expect_reply(writer);
}

/*
 * Synchronous mode.
 */

static void a_new_gate_holds_output_until_its_first_order(void **state)
{
    (void)state;
    run_gate("");
    const struct client writer = write_row("row");

    assert_true(is_held(writer));
    assert_null(wire_command("gate/await", "invalid"));
    assert_true(is_held(writer));
    await_nobody();
    expect_reply(writer);
}

static void output_waits_for_every_awaited_replica(void **state)
{
    (void)state;
    run_gate("");
    struct replica replicas[] = {connect_replica(), connect_replica()};

    order("gate/await", &replicas[0], &replicas[1]);
    confirm(&replicas[0]);
    confirm(&replicas[1]);
    for (size_t faster = 0; faster < 2; faster++) {
        const struct client writer = write_row("row"), reader = read_rows();

        confirm(&replicas[faster]);
        assert_true(is_held(writer));
        receive_round(&replicas[1 - faster]);
        assert_true(is_held(writer));
        assert_true(is_held(reader));
        answer_round(&replicas[1 - faster]);
        expect_reply(writer);
        expect_reply(reader);
    }
}

static void a_round_covers_no_later_write(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();
    const struct client writer = write_row("first");

    receive_round(&replica);
    fake_disk_commit(database, "second");
    send_output(writer);
    answer_round(&replica);
    expect_reply(writer);
    assert_true(is_held(writer));
    confirm(&replica);
    expect_reply(writer);
}

static void each_round_has_a_new_id(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();
    const struct replica earlier = replica;

    write_row("row");
    receive_round(&replica);
    assert_string_not_equal(replica.echo, earlier.echo);
}

static void a_lost_replica_holds_output_until_it_is_excluded(void **state)
{
    (void)state;
    run_gate("");
    struct replica lost = connect_replica(), other = connect_replica();

    order("gate/await", &lost, &other);
    confirm(&lost);
    confirm(&other);
    assert_int_equal(shutdown(lost.peer, SHUT_WR), 0);
    WAIT_UNTIL(!status_of(&lost));
    const struct client reader = read_rows();

    assert_true(is_held(reader));
    assert_int_equal(shutdown(lost.server, SHUT_RDWR), 0);
    const struct client writer = write_row("row");

    confirm(&other);
    assert_true(is_held(writer));
    order("gate/await", &other, NULL);
    expect_reply(writer);
}

static void no_other_session_stands_in_for_an_awaited_one(void **state)
{
    (void)state;
    run_gate("");
    struct replica former = await_new_replica();
    const struct replica unknown = {.id = former.id + 100};

    order("gate/track", &former, NULL);
    order("gate/await", &unknown, NULL);
    const struct client writer = write_row("row");

    confirm(&former);
    assert_true(is_held(writer));
}

static void the_order_to_hold_applies_without_any_replica(void **state)
{
    (void)state;
    run_gate("");
    await_nobody();
    assert_non_null(wire_command("gate/await", "--hold"));
    assert_true(json_is_true(json_object_get(ask_status(), "hold")));
    assert_true(is_held(write_row("row")));
}

static void a_release_covers_no_later_write(void **state)
{
    (void)state;
    run_gate("");
    const struct client first = write_row("first");
    const json_int_t epoch = number_in(ask_status(), "epoch");

    assert_false(release_epoch(epoch + 1));
    const struct client second = write_row("second");

    assert_true(release_epoch(epoch));
    expect_reply(first);
    assert_true(is_held(second));
}

/* The daemon takes a replica that has confirmed this epoch to have that write. */
static void the_epoch_of_a_status_covers_a_write_without_output(void **state)
{
    (void)state;
    run_gate("");
    const json_int_t before = number_in(ask_status(), "epoch");

    fake_disk_commit(database, "row");
    assert_true(number_in(ask_status(), "epoch") > before);
}

static void a_replica_is_caught_up_only_with_all_released_writes(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = connect_replica();

    await_nobody();
    order("gate/track", &replica, NULL);
    assert_false(is_caught_up(&replica));
    confirm(&replica);
    assert_true(is_caught_up(&replica));
    expect_reply(write_row("first"));
    receive_round(&replica);
    assert_false(is_caught_up(&replica));
    answer_round(&replica);
    assert_true(is_caught_up(&replica));

    /* Its reply may still be on the way to the gate. */
    fake_disk_commit(database, "second");
    release_current_epoch();
    assert_false(is_caught_up(&replica));
}

static void writes_wait_after_a_compaction(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();

    fake_disk_write_database(database);
    assert_write_waits_for(&replica);
    assert_write_waits_for(&replica);
}

static void writes_wait_behind_a_symbolic_link(void **state)
{
    const char *target = database;

    (void)state;
    database = fake_disk_path("link.db");
    assert_int_equal(symlink(target, database), 0);
    run_gate("");
    database = target;
    struct replica replica = await_new_replica();

    fake_disk_write_database(database);
    assert_write_waits_for(&replica);
    assert_write_waits_for(&replica);
}

/* As with a file that is mounted into a container. */
static void writes_through_another_directory_wait(void **state)
{
    const char *original = database;

    (void)state;
    database = fake_disk_path("mounted.db");
    assert_int_equal(link(original, database), 0);
    run_gate("");
    database = original;
    struct replica replica = await_new_replica();

    assert_write_waits_for(&replica);
}

/* The compaction ends the watch of the file, which would follow it. */
static void writes_wait_after_the_file_was_moved(void **state)
{
    (void)state;
    run_gate("");
    fake_disk_write_database(database);
    assert_int_equal(rename(database, fake_disk_path("moved.db")), 0);
    struct replica replica = await_new_replica();

    assert_false(json_is_true(json_object_get(ask_status(), "releases")));
    assert_write_waits_for(&replica);
    assert_write_waits_for(&replica);
}

/* The gate needs several reads to get to the event of the write. */
static void a_write_behind_many_other_events_waits(void **state)
{
    const char *others[] = {fake_disk_path("data/a"), fake_disk_path("data/b")};

    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();
    const struct client writer = connect_client();

    pause_gate();
    assert_int_equal(mkdir(others[0], 0700), 0);
    for (int i = 0; i < 1000; i++) {
        assert_int_equal(rename(others[i % 2], others[1 - i % 2]), 0);
    }
    fake_disk_commit(database, "row");
    assert_int_equal(kill(gate_pid, SIGCONT), 0);
    send_output(writer);
    assert_true(is_held(writer));
    confirm(&replica);
    expect_reply(writer);
}

static void all_output_waits_without_a_watch(void **state)
{
    (void)state;
    run_gate("--no-watch");
    await_new_replica();
    assert_true(is_held(read_rows()));
}

static void held_output_is_lost_with_its_server(void **state)
{
    char byte;

    (void)state;
    run_gate("");
    const struct client writer = write_row("row");

    assert_int_equal(shutdown(writer.server, SHUT_RDWR), 0);
    assert_true(recv(writer.peer, &byte, 1, 0) <= 0);
    assert_int_equal(number_in(ask_status(), "clients"), 0);
}

static void held_output_is_lost_with_its_gate(void **state)
{
    (void)state;
    run_gate("");
    const struct client writer = write_row("row");

    end_gate(SIGTERM);
    assert_false(wire_has_input(writer.peer));
}

/*
 * Many watchers.
 */

#define N_WATCHERS 100

static struct client watchers[N_WATCHERS];

/* Returns a client that has sent a request.  The watchers have had an update. */
static struct client start_with_watchers(void)
{
    stops_clock = true;
    run_gate("");
    await_nobody();
    for (size_t i = 0; i < N_WATCHERS; i++) {
        watchers[i] = read_rows();
        expect_reply(watchers[i]);
    }
    const struct client writer = connect_client();

    wire_send(writer.peer, "{'id':'request'}");
    wire_expect(writer.server, "id", "request");
    return writer;
}

/* Does not wait for the gate to read it. */
static void queue_message(int fd)
{
    assert_int_equal(send(fd, "{}", 2, 0), 2);
}

static void add_to_poll(int poller, int fd, uint32_t events)
{
    struct epoll_event event = {.events = events, .data.fd = fd};

    assert_int_equal(epoll_ctl(poller, EPOLL_CTL_ADD, fd, &event), 0);
}

/* Resumes the gate, and returns how many watchers get output before `fd` has `events`.
 * The kernel lists sockets in the order in which they became ready. */
static int count_watchers_before(int fd, uint32_t events)
{
    struct epoll_event ready[N_WATCHERS + 1];
    const int poller = epoll_create1(0);
    int n = 0;

    add_to_poll(poller, fd, events);
    for (size_t i = 0; i < N_WATCHERS; i++) {
        add_to_poll(poller, watchers[i].peer, EPOLLIN);
    }
    assert_int_equal(kill(gate_pid, SIGCONT), 0);
    for (size_t i = 0; i < N_WATCHERS; i++) {
        WAIT_UNTIL(wire_has_input(watchers[i].peer));
    }
    assert_non_null(ask_status());
    assert_int_equal(epoll_wait(poller, ready, N_WATCHERS + 1, 0), N_WATCHERS + 1);
    close(poller);
    while (ready[n].data.fd != fd) {
        n++;
    }
    return n;
}

/* Pauses the gate just before the confirmation of an update for all watchers, and of the
 * writer's reply after them. */
static void pause_before_release(struct client writer)
{
    struct replica replica = await_new_replica();

    fake_disk_commit(database, "row");
    for (size_t i = 0; i < N_WATCHERS; i++) {
        send_output(watchers[i]);
    }
    send_output(writer);
    receive_round(&replica);
    for (size_t i = 0; i < N_WATCHERS; i++) {
        assert_true(is_held(watchers[i]));
    }
    pause_gate();
    wire_send(replica.peer, "{'id':'%s','result':[],'error':null}", replica.echo);
}

static void a_reply_is_sent_before_the_updates_of_watchers(void **state)
{
    (void)state;
    const struct client writer = start_with_watchers();

    pause_before_release(writer);
    assert_int_equal(count_watchers_before(writer.peer, EPOLLIN), 0);
}

/* The request takes two reads, so the gate sees the end of the writer's input only in the
 * second batch after the release. */
static void input_is_forwarded_between_the_updates_of_watchers(void **state)
{
    static const char request[100000];

    (void)state;
    const struct client writer = start_with_watchers();

    pause_before_release(writer);
    assert_int_equal(send(writer.peer, request, sizeof request, 0), sizeof request);
    assert_int_equal(shutdown(writer.peer, SHUT_WR), 0);
    assert_in_range(count_watchers_before(writer.server, EPOLLRDHUP), 0, 2 * GATE_SLICE);
}

static void a_status_follows_all_released_output(void **state)
{
    (void)state;
    start_with_watchers();
    assert_non_null(wire_command("gate/await", "--hold"));
    for (size_t i = 0; i < N_WATCHERS; i++) {
        send_output(watchers[i]);
    }
    await_nobody();
    assert_true(wire_has_input(watchers[N_WATCHERS - 1].peer));
}

/* Returns a time before the pause began. */
static ovnha_msec start_longest_pause(struct client writer)
{
    for (int i = 0; i < GATE_FANOUT_MAX_PAUSE_MS * GATE_FANOUT_READS_PER_MS; i++) {
        send_output(watchers[0]);
        expect_reply(watchers[0]);
    }
    const ovnha_msec now = ovnha_now();

    fake_disk_commit(database, "row");
    send_output(writer);
    expect_reply(writer);
    return now;
}

static void updates_of_watchers_accumulate_after_a_further_write(void **state)
{
    (void)state;
    const ovnha_msec paused_at = start_longest_pause(start_with_watchers());

    send_output(watchers[1]);
    assert_true(ovnha_now() - paused_at >= GATE_FANOUT_MAX_PAUSE_MS);
    expect_reply(watchers[1]);
}

static void assert_served_first(struct client client)
{
    pause_gate();
    for (size_t i = 0; i < N_WATCHERS; i++) {
        queue_message(watchers[i].server);
    }
    queue_message(client.server);
    assert_in_range(count_watchers_before(client.peer, EPOLLIN), 0, GATE_SLICE);
}

static void a_watcher_with_a_request_is_read_before_the_others(void **state)
{
    (void)state;
    start_with_watchers();
    const struct client client = read_rows();

    expect_reply(client);
    wire_send(client.peer, "{'id':'request'}");
    assert_served_first(client);
}

static void a_download_is_read_before_the_updates_of_watchers(void **state)
{
    char piece[GATE_MIN_READ] = {};

    (void)state;
    start_with_watchers();
    const struct client client = connect_client();

    assert_int_equal(send(client.server, piece, sizeof piece, 0), sizeof piece);
    assert_int_equal(recv(client.peer, piece, sizeof piece, MSG_WAITALL), sizeof piece);
    assert_served_first(client);
}

static void a_replica_is_asked_while_the_server_writes_to_watchers(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();
    char server_echo[32];

    assert_write_waits_for(&replica);
    const struct client writer = write_row("row");

    snprintf(server_echo, sizeof server_echo, "%s",
             wire_expect(replica.server, "method", "echo"));
    wire_send(replica.server, "{'id':null,'method':'update','params':[]}");
    assert_true(is_held(writer));
    assert_true(wire_has_input(replica.peer));
    wire_expect(replica.peer, "method", "update");
    wire_send(replica.peer, "{'id':'%s','result':[],'error':null}{'id':'last'}",
              wire_expect(replica.peer, "method", "echo"));
    wire_expect(replica.server, "id", "last");
    assert_true(is_held(writer));
    const json_int_t rounds = number_in(status_of(&replica), "rounds");

    wire_send(replica.server, "{'id':'%s','result':[],'error':null}", server_echo);
    expect_reply(writer);
    assert_int_equal(number_in(status_of(&replica), "rounds"), rounds + 1);
}

/*
 * Durable mode.
 */

static void expect_durable_reply(struct client client, const char *word)
{
    expect_reply(client);
    assert_true(fake_disk_keeps(database, word));
}

static void assert_waits_for_flush(struct client client)
{
    WAIT_UNTIL(fake_disk_is_stalled(database) || wire_has_input(client.peer));
    assert_true(is_held(client));
}

static void start_alone(void)
{
    start_durable_gate();
    await_nobody();
    expect_durable_reply(write_row("at the start"), "at the start");
}

static void a_new_gate_flushes_what_it_finds(void **state)
{
    (void)state;
    fake_disk_commit(database, "earlier");
    fake_disk_stall(database);
    start_durable_gate();
    await_nobody();
    assert_true(json_is_true(json_object_get(ask_status(), "durable")));
    const struct client reader = read_rows();

    assert_waits_for_flush(reader);
    fake_disk_finish_flush(database);
    expect_durable_reply(reader, "earlier");
}

static void a_running_flush_covers_no_later_write(void **state)
{
    (void)state;
    start_alone();
    fake_disk_stall(database);
    const struct client first = write_row("first");

    assert_waits_for_flush(first);
    const struct client second = write_row("second"), reader = read_rows();

    assert_true(is_held(second));
    fake_disk_finish_flush(database);
    expect_durable_reply(first, "first");
    assert_waits_for_flush(second);
    assert_true(is_held(reader));
    fake_disk_finish_flush(database);
    expect_durable_reply(second, "second");
    expect_reply(reader);
}

/* The second attempt succeeds for the kernel, and has ended when the third begins. */
static void assert_held_during_retries(struct client client)
{
    const unsigned third = fake_disk_flushes(database) + 3;

    WAIT_UNTIL(fake_disk_flushes(database) >= third || wire_has_input(client.peer));
    assert_true(is_held(client));
}

static void a_failed_flush_holds_output_until_the_file_is_rewritten(void **state)
{
    (void)state;
    start_alone();
    fake_disk_fail(database);
    assert_held_during_retries(write_row("row"));
    end_gate(SIGKILL);
    start_durable_gate();
    await_nobody();
    const struct client reader = read_rows();

    assert_held_during_retries(reader);
    fake_disk_write_database(database);
    expect_durable_reply(reader, "row");
}

static void a_release_waits_for_the_flush(void **state)
{
    (void)state;
    start_alone();
    assert_non_null(wire_command("gate/await", "--hold"));
    fake_disk_stall(database);
    const struct client writer = write_row("row");

    release_current_epoch();
    assert_waits_for_flush(writer);
    fake_disk_finish_flush(database);
    expect_durable_reply(writer, "row");
}

static void a_write_needs_both_the_flush_and_the_replica(void **state)
{
    (void)state;
    start_alone();
    struct replica replica = await_new_replica();

    fake_disk_stall(database);
    const struct client first = write_row("first");

    confirm(&replica);
    assert_waits_for_flush(first);
    fake_disk_finish_flush(database);
    expect_durable_reply(first, "first");

    const struct client second = write_row("second");

    assert_waits_for_flush(second);
    fake_disk_finish_flush(database);
    WAIT_UNTIL(fake_disk_keeps(database, "second"));
    receive_round(&replica);
    assert_true(is_held(second));
    answer_round(&replica);
    expect_reply(second);
}

/* The server executes the second write before it gets to the round of the first. */
static struct client write_during_round(const struct replica *replica)
{
    char echo[32];

    snprintf(echo, sizeof echo, "%s", wire_expect(replica->server, "method", "echo"));
    const struct client writer = write_row("second");

    assert_true(is_held(writer));
    wire_send(replica->server, "{'id':'%s','result':[],'error':null}", echo);
    return writer;
}

static void a_round_takes_in_the_writes_that_precede_the_servers_answer(void **state)
{
    (void)state;
    run_gate("");
    struct replica replica = await_new_replica();
    const struct client first = write_row("first");
    const struct client second = write_during_round(&replica);

    assert_true(is_held(first));
    assert_true(wire_has_input(replica.server));
    wire_send(replica.server, "{'id':'%s','result':[],'error':null}",
              wire_expect(replica.server, "method", "echo"));
    assert_true(is_held(first));
    wire_send(replica.peer, "{'id':'%s','result':[],'error':null}",
              wire_expect(replica.peer, "method", "echo"));
    expect_reply(first);
    expect_reply(second);
}

/* Its clients would have to wait for a second flush. */
static void a_round_takes_in_no_write_while_its_flush_runs(void **state)
{
    (void)state;
    start_alone();
    struct replica replica = await_new_replica();

    fake_disk_stall(database);
    const struct client first = write_row("first");

    assert_waits_for_flush(first);
    const struct client second = write_during_round(&replica);

    assert_true(is_held(first));
    assert_false(wire_has_input(replica.server));
    wire_send(replica.peer, "{'id':'%s','result':[],'error':null}",
              wire_expect(replica.peer, "method", "echo"));
    fake_disk_finish_flush(database);
    expect_durable_reply(first, "first");
    assert_true(is_held(second));
}

static void a_replica_that_does_not_flush_is_not_asked(void **state)
{
    (void)state;
    start_alone();
    struct replica replica = connect_replica();

    order("gate/await", &replica, NULL);
    wire_send(replica.peer, "{'id':'echo','result':'another answer'}");
    wire_expect(replica.server, "result", "another answer");
    const struct client writer = write_row("row");

    assert_true(is_held(writer));
    assert_false(wire_has_input(replica.server));
    assert_false(wire_has_input(replica.peer));
    promise_flushes(&replica);
    confirm(&replica);
    expect_durable_reply(writer, "row");
}

static void a_stalled_flush_is_visible_and_never_counts(void **state)
{
    (void)state;
    start_alone();
    struct ovnha_flush_state *flushes = ovnha_flush_state_open(fake_disk_path("state"));

    assert_int_equal(ovnha_flush_state_stalled_ms(flushes), 0);
    fake_disk_stall(database);
    const struct client writer = write_row("row");

    assert_waits_for_flush(writer);
    WAIT_UNTIL(ovnha_flush_state_stalled_ms(flushes) > 0);
    assert_true(flushes->flusher > 0);
    assert_int_equal(kill(flushes->flusher, SIGKILL), 0);
    ovnha_flush_state_close(flushes);
    WAIT_UNTIL(wire_has_input(writer.peer) || waitpid(gate_pid, NULL, WNOHANG) > 0);
    assert_false(wire_has_input(writer.peer));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_new_gate_holds_output_until_its_first_order),
        TEST(output_waits_for_every_awaited_replica),
        TEST(a_round_covers_no_later_write),
        TEST(each_round_has_a_new_id),
        TEST(a_lost_replica_holds_output_until_it_is_excluded),
        TEST(no_other_session_stands_in_for_an_awaited_one),
        TEST(the_order_to_hold_applies_without_any_replica),
        TEST(a_release_covers_no_later_write),
        TEST(the_epoch_of_a_status_covers_a_write_without_output),
        TEST(a_replica_is_caught_up_only_with_all_released_writes),
        TEST(writes_wait_after_a_compaction),
        TEST(writes_wait_behind_a_symbolic_link),
        TEST(writes_through_another_directory_wait),
        TEST(writes_wait_after_the_file_was_moved),
        TEST(a_write_behind_many_other_events_waits),
        TEST(all_output_waits_without_a_watch),
        TEST(held_output_is_lost_with_its_server),
        TEST(held_output_is_lost_with_its_gate),
        TEST(a_reply_is_sent_before_the_updates_of_watchers),
        TEST(input_is_forwarded_between_the_updates_of_watchers),
        TEST(a_status_follows_all_released_output),
        TEST(updates_of_watchers_accumulate_after_a_further_write),
        TEST(a_watcher_with_a_request_is_read_before_the_others),
        TEST(a_download_is_read_before_the_updates_of_watchers),
        TEST(a_replica_is_asked_while_the_server_writes_to_watchers),
        TEST(a_new_gate_flushes_what_it_finds),
        TEST(a_running_flush_covers_no_later_write),
        TEST(a_failed_flush_holds_output_until_the_file_is_rewritten),
        TEST(a_release_waits_for_the_flush),
        TEST(a_write_needs_both_the_flush_and_the_replica),
        TEST(a_round_takes_in_the_writes_that_precede_the_servers_answer),
        TEST(a_round_takes_in_no_write_while_its_flush_runs),
        TEST(a_replica_that_does_not_flush_is_not_asked),
        TEST(a_stalled_flush_is_visible_and_never_counts),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
