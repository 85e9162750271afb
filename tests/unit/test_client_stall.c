/* SPDX-License-Identifier: Apache-2.0 */
/* The stall of clients, with real TCP sockets that a sleeping child shares. */
#include <errno.h>
#include <linux/filter.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/listeners/client_stall.h"
#include "agent/host/service/gate_process.h"
#include "tests/lib/mock.h"

#define PATIENCE_MS 60000

static struct ovnha_context tested;
static struct sockaddr_in address;
static int listener, session, client;
static pid_t server;

MOCK(enum ovnha_result, ovnha_daemon_look, const struct ovnha_daemon_paths *paths,
     struct ovnha_daemon *daemon, struct ovnha_err *err)
{
    (void)paths;
    (void)err;
    *daemon = (struct ovnha_daemon){.presence = OVNHA_PRESENCE_RUNNING, .pid = server};
    return OVNHA_OK;
}

MOCK(bool, ovnha_client_gate_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    (void)i;
    return false;
}

static bool has_event(int fd, short event, int ms)
{
    return poll(&(struct pollfd){.fd = fd, .events = event}, 1, ms) == 1;
}

static bool has_filter(int fd)
{
    socklen_t n = 0;

    return getsockopt(fd, SOL_SOCKET, SO_GET_FILTER, NULL, &n) == 0 && n > 0;
}

static bool is_disconnected(void)
{
    return send(session, "", 0, MSG_NOSIGNAL | MSG_DONTWAIT) < 0 && errno == EPIPE;
}

static int connect_client(void)
{
    const int fd = socket(AF_INET, SOCK_STREAM, 0);

    assert_true(fd >= 0 && connect(fd, (struct sockaddr *)&address, sizeof address) == 0);
    assert_true(has_event(listener, POLLIN, PATIENCE_MS));
    return fd;
}

/* The session gets a lower descriptor than its listener. */
static int set_up(void **state)
{
    const int placeholder = socket(AF_INET, SOCK_STREAM, 0);
    socklen_t size = sizeof address;

    (void)state;
    tested.params.settings.db[0].database = ovnha_database_find("nb");
    address = (struct sockaddr_in){.sin_family = AF_INET,
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    listener = socket(AF_INET, SOCK_STREAM, 0);
    if (listener < 0 || bind(listener, (struct sockaddr *)&address, size) != 0 ||
        listen(listener, 4) != 0 ||
        getsockname(listener, (struct sockaddr *)&address, &size) != 0) {
        return -1;
    }
    client = connect_client();
    close(placeholder);
    session = accept(listener, NULL, NULL);
    server = fork();
    if (server == 0) {
        poll(NULL, 0, 3 * PATIENCE_MS);
        _exit(0);
    }
    return server > 0 && session < listener ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    kill(server, SIGKILL);
    waitpid(server, NULL, 0);
    close(client);
    close(session);
    close(listener);
    return 0;
}

static void stall(int ms)
{
    ovnha_client_stall_begin(&tested, 0, ovnha_deadline_after(ovnha_now(), ms));
}

static void every_session_is_stalled_before_the_wait(void **state)
{
    (void)state;
    stall(0);
    assert_true(has_filter(listener));
    assert_true(has_filter(session));
    assert_false(has_filter(client));
    assert_false(is_disconnected());
}

static void an_unread_request_ends_in_a_disconnection(void **state)
{
    (void)state;
    assert_int_equal(send(client, "{}", 2, 0), 2);
    assert_true(has_event(session, POLLIN, PATIENCE_MS));
    stall(PATIENCE_MS);
    assert_true(is_disconnected());
}

static void a_client_that_does_not_read_is_disconnected(void **state)
{
    static const char update[4096];
    const int size = sizeof update;

    (void)state;
    assert_int_equal(setsockopt(session, SOL_SOCKET, SO_SNDBUF, &size, sizeof size), 0);
    while (has_event(session, POLLOUT, 1000)) {
        (void)send(session, update, sizeof update, MSG_DONTWAIT);
    }
    stall(PATIENCE_MS);
    assert_true(is_disconnected());
}

static void the_stall_lasts_while_a_client_is_queued(void **state)
{
    (void)state;
    stall(PATIENCE_MS);
    const int queued = connect_client();

    assert_false(ovnha_client_stall_end(&tested, 0));
    assert_false(has_filter(session));
    assert_false(ovnha_client_stall_end(&tested, 0));
    const int accepted = accept(listener, NULL, NULL);

    assert_true(accepted >= 0 && has_filter(accepted));
    close(accepted);
    close(queued);
    assert_true(ovnha_client_stall_end(&tested, 0));
}

/* Some kernels require CAP_NET_ADMIN for a filter on a TCP socket. */
static bool may_filter_sockets(void)
{
    struct sock_filter code = BPF_STMT(BPF_RET | BPF_K, 0);
    const struct sock_fprog program = {.len = 1, .filter = &code};
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    const bool may =
        setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0;

    close(fd);
    return may;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_session_is_stalled_before_the_wait),
        TEST(an_unread_request_ends_in_a_disconnection),
        TEST(a_client_that_does_not_read_is_disconnected),
        TEST(the_stall_lasts_while_a_client_is_queued),
    };

    if (syscall(SYS_pidfd_getfd, -1, 0, 0) < 0 && errno != EBADF) {
        print_message("1..0 # SKIP needs pidfd_getfd (CAP_SYS_PTRACE in a container)\n");
        return 0;
    }
    if (!may_filter_sockets()) {
        print_message("1..0 # SKIP needs CAP_NET_ADMIN to filter TCP sockets\n");
        return 0;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
