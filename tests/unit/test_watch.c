/* SPDX-License-Identifier: Apache-2.0 */
#include "fake_peer.h"

#include <ovnha/watch.h>

#define SAYS(ID, ACTIVE, ADDRESS)                                                        \
    "{\"id\":" ID ",\"result\":\"{\\\"active\\\":" ACTIVE ",\\\"addresses\\\":"          \
    "{\\\"nb\\\":" ADDRESS "}}\",\"error\":null}"
#define NODE1(ID)  SAYS(ID, "\\\"node1\\\"", "\\\"tcp:192.0.2.10:6641\\\"")
#define NODE2(ID)  SAYS(ID, "\\\"node2\\\"", "\\\"tcp:192.0.2.10:6641\\\"")
#define NOBODY(ID) SAYS(ID, "null", "null")

static struct ovnha_err err;

/* Whatever one of the two says is for the other one, until one has gone. */
static void carry(int one, int other)
{
    struct pollfd fds[] = {{.fd = one, .events = POLLIN},
                           {.fd = other, .events = POLLIN}};
    char bytes[4096];

    while (poll(fds, 2, GENEROUS_MS) > 0) {
        const int from = fds[0].revents ? 0 : 1;
        const ssize_t n = read(fds[from].fd, bytes, sizeof bytes);

        if (n <= 0 || send(fds[1 - from].fd, bytes, (size_t)n, MSG_NOSIGNAL) != n) {
            _exit(0);
        }
    }
    _exit(1);
}

/* The helper has to be there while ovnha_watch_open() waits for its first words, so a
 * process of its own accepts the connection.  It ends with that. */
static pid_t begin(struct peer *peer, const char *first_words)
{
    int pair[2];
    pid_t pid;

    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair), 0);
    pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        close(pair[0]);
        carry(accept4(peer->listener, NULL, NULL, SOCK_CLOEXEC), pair[1]);
    }
    close(pair[1]);
    peer->fd = pair[0];
    peer_say(peer, first_words);
    return pid;
}

static struct ovnha_watch *open_watch(const struct peer *peer)
{
    struct ovnha_watch *watch;

    assert_int_equal(ovnha_watch_open(peer->path, &watch, &err), OVNHA_OK);
    return watch;
}

static void assert_says(const char *words)
{
    if (!strstr(err.text, words)) {
        fail_msg("\"%s\" does not say \"%s\"", err.text, words);
    }
}

static void it_says_what_the_helper_says(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, NODE1("0"));
    struct ovnha_watch *watch = open_watch(peer);

    assert_string_equal(ovnha_watch_active(watch), "node1");
    assert_string_equal(ovnha_watch_address(watch, "nb"), "tcp:192.0.2.10:6641");
    assert_null(ovnha_watch_address(watch, "none"));
    assert_string_equal(ovnha_watch_json(watch), "{\"active\":\"node1\",\"addresses\":"
                                                 "{\"nb\":\"tcp:192.0.2.10:6641\"}}");
    ovnha_watch_close(watch);
    peer_reap(pid);
}

/* A wait that was in vain costs nothing: the answer that comes later counts. */
static void a_change_is_heard_when_it_comes(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, NODE1("0"));
    struct ovnha_watch *watch = open_watch(peer);

    assert_int_equal(ovnha_watch_wait(watch, 0, &err), OVNHA_ERR_TIMEOUT);
    assert_int_equal(ovnha_watch_wait(watch, SHORT_MS, &err), OVNHA_ERR_TIMEOUT);
    assert_says("no change within");
    assert_string_equal(ovnha_watch_active(watch), "node1");
    peer_say(peer, NOBODY("1"));
    assert_int_equal(ovnha_watch_wait(watch, -1, &err), OVNHA_OK);
    assert_null(ovnha_watch_active(watch));
    assert_null(ovnha_watch_address(watch, "nb"));
    peer_say(peer, NODE2("2"));
    assert_int_equal(ovnha_watch_wait(watch, GENEROUS_MS, &err), OVNHA_OK);
    assert_string_equal(ovnha_watch_active(watch), "node2");
    ovnha_watch_close(watch);
    peer_reap(pid);
}

static void a_loop_learns_of_it_by_the_descriptor(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, NODE1("0"));
    struct ovnha_watch *watch = open_watch(peer);
    struct pollfd in = {.fd = ovnha_watch_fd(watch), .events = POLLIN};

    assert_int_equal(poll(&in, 1, SHORT_MS), 0);
    peer_say(peer, NODE2("1"));
    assert_int_equal(poll(&in, 1, GENEROUS_MS), 1);
    assert_int_equal(ovnha_watch_wait(watch, GENEROUS_MS, &err), OVNHA_OK);
    assert_string_equal(ovnha_watch_active(watch), "node2");
    assert_int_equal(poll(&in, 1, SHORT_MS), 0);
    ovnha_watch_close(watch);
    peer_reap(pid);
}

static void assert_hears(const struct peer *peer, const char *expected)
{
    struct pollfd in = {.fd = peer->fd, .events = POLLIN};
    char text[1024] = "";

    for (size_t length = 0; length < strlen(expected);) {
        assert_int_equal(poll(&in, 1, GENEROUS_MS), 1);
        const ssize_t n = read(peer->fd, text + length, sizeof text - 1 - length);

        assert_true(n > 0);
        length += (size_t)n;
    }
    assert_string_equal(text, expected);
}

static void it_asks_for_what_it_does_not_know(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, NOBODY("0"));
    struct ovnha_watch *watch = open_watch(peer);

    assert_hears(peer,
                 "{\"id\":0,\"method\":\"ovnha/where\",\"params\":[\"\"]}"
                 "{\"id\":1,\"method\":\"ovnha/where\",\"params\":"
                 "[\"{\\\"active\\\":null,\\\"addresses\\\":{\\\"nb\\\":null}}\"]}");
    ovnha_watch_close(watch);
    peer_reap(pid);
}

static void the_helpers_end_is_an_error(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, NODE1("0"));
    struct ovnha_watch *watch = open_watch(peer);

    peer_hang_up(peer);
    assert_int_equal(ovnha_watch_wait(watch, -1, &err), OVNHA_ERR_LOST);
    assert_says("the local ovnha daemon has exited; try again");
    ovnha_watch_close(watch);
    peer_reap(pid);
}

static void assert_opens_not(const struct peer *peer, enum ovnha_result result)
{
    struct ovnha_watch *watch;

    assert_int_equal(ovnha_watch_open(peer->path, &watch, &err), result);
    assert_null(watch);
    ovnha_watch_close(watch);
}

static void without_a_helper_it_says_what_to_do(void **state)
{
    struct peer *peer = *state;

    close(peer->listener);
    peer->listener = -1;
    assert_opens_not(peer, OVNHA_ERR_UNAVAILABLE);
    assert_says("the ovnha daemon is not running on this node; start the resource here");
    assert_says(peer->path);
}

static void a_refusal_is_passed_on(void **state)
{
    struct peer *peer = *state;
    const pid_t pid =
        begin(peer, "{\"id\":0,\"result\":null,\"error\":\"unknown command\"}");

    assert_opens_not(peer, OVNHA_ERR_REFUSED);
    assert_says("refused the request");
    assert_says("unknown command");
    peer_reap(pid);
}

static void nonsense_is_an_error(void **state)
{
    struct peer *peer = *state;
    const pid_t pid = begin(peer, "{\"id\":0,\"result\":\"[1]\",\"error\":null}");

    assert_opens_not(peer, OVNHA_ERR_PROTOCOL);
    assert_says("[1]");
    peer_reap(pid);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, peer_setup, peer_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(it_says_what_the_helper_says),
        TEST(a_change_is_heard_when_it_comes),
        TEST(a_loop_learns_of_it_by_the_descriptor),
        TEST(it_asks_for_what_it_does_not_know),
        TEST(the_helpers_end_is_an_error),
        TEST(without_a_helper_it_says_what_to_do),
        TEST(a_refusal_is_passed_on),
        TEST(nonsense_is_an_error),
    };

    return cmocka_run_group_tests_name("watch", tests, NULL, NULL);
}
