/* SPDX-License-Identifier: Apache-2.0 */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <arpa/inet.h>
#include <errno.h>
#include <linux/sock_diag.h>
#include <net/if.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/listeners/client_arrivals.h"
#include "agent/host/listeners/client_sessions.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/host/listeners/client_wake.h"
#include "libovnha/base/socket_diag.h"
#include "tests/lib/mock.h"

#define CLIENT "127.0.0.1"

static struct ovnha_params params;
static const char *vip = "127.0.0.9";
static uint16_t db_port;
static bool has_namespace;

/* Returns false if the namespace grants no capabilities, as under Ubuntu's AppArmor. */
static bool configure_namespace(void)
{
    struct ifreq lo = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    struct ifreq alias = {.ifr_name = "lo:1"};
    struct sockaddr_in *address = (struct sockaddr_in *)&alias.ifr_addr;
    const int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    vip = "192.0.2.9";
    address->sin_family = AF_INET;
    inet_pton(AF_INET, vip, &address->sin_addr);
    const bool is_up =
        ioctl(fd, SIOCSIFFLAGS, &lo) == 0 && ioctl(fd, SIOCSIFADDR, &alias) == 0;

    close(fd);
    return is_up;
}

static void require(bool is_present, const char *what)
{
    if (!is_present) {
        print_message("# left out: needs %s\n", what);
        skip();
    }
}

static void require_namespace(void)
{
    require(has_namespace, "a network namespace (CAP_SYS_ADMIN or user namespaces)");
}

static void require_pidfd_getfd(void)
{
    require(syscall(SYS_pidfd_getfd, -1, 0, 0) < 0 && errno == EBADF,
            "pidfd_getfd (CAP_SYS_PTRACE in a container)");
}

/* The request matches no socket. */
static void require_sock_destroy(void)
{
    struct ovnha_diag_question question;
    int fd;

    require_namespace();
    assert_int_equal(ovnha_diag_open(&fd, NULL), OVNHA_OK);
    ovnha_diag_ask_for(&question, AF_INET, OVNHA_TCP_ESTABLISHED, NLM_F_ACK);
    question.header.nlmsg_type = SOCK_DESTROY;
    const int errnum = ovnha_diag_put(fd, &question, NULL, NULL);

    close(fd);
    require(errnum != EOPNOTSUPP, "a kernel with CONFIG_INET_DIAG_DESTROY");
}

struct connection {
    int listener, client, server;
    uint16_t port; /* the client's */
};

static void address(struct sockaddr_storage *storage, const char *text, uint16_t port)
{
    struct sockaddr_in *ipv4 = (struct sockaddr_in *)storage;
    struct sockaddr_in6 *ipv6 = (struct sockaddr_in6 *)storage;

    memset(storage, 0, sizeof *storage);
    if (strchr(text, ':')) {
        ipv6->sin6_family = AF_INET6;
        ipv6->sin6_port = htons(port);
        assert_int_equal(inet_pton(AF_INET6, text, &ipv6->sin6_addr), 1);
    } else {
        ipv4->sin_family = AF_INET;
        ipv4->sin_port = htons(port);
        assert_int_equal(inet_pton(AF_INET, text, &ipv4->sin_addr), 1);
    }
}

static int bound(const char *text, uint16_t port)
{
    static const int yes = 1;
    struct sockaddr_storage at;

    address(&at, text, port);
    const int fd = socket(at.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);

    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    assert_int_equal(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    return fd;
}

/* The socket stays open, to reserve the port in a shared network namespace. */
static int set_up(void **state)
{
    struct sockaddr_in at = {0};
    socklen_t size = sizeof at;

    (void)state;
    assert_int_equal(getsockname(bound("0.0.0.0", 0), (struct sockaddr *)&at, &size), 0);
    db_port = ntohs(at.sin_port);
    params.settings.n_dbs = 1;
    params.settings.db[0].database = &ovnha_databases[0];
    params.settings.db[0].port = db_port;
    ovnha_text_copy(params.settings.master_ip, sizeof params.settings.master_ip, vip);
    return 0;
}

static void make(struct connection *c, const char *server, const char *client)
{
    static const struct timeval limit = {.tv_sec = 20};
    struct sockaddr_storage at;
    socklen_t size = sizeof at;

    c->listener = bound(server, db_port);
    assert_int_equal(listen(c->listener, 10), 0);
    c->client = bound(client, 0);
    setsockopt(c->client, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    address(&at, server, db_port);
    assert_int_equal(connect(c->client, (struct sockaddr *)&at, sizeof at), 0);
    c->server = accept(c->listener, NULL, NULL);
    assert_true(c->server >= 0);
    assert_int_equal(getsockname(c->client, (struct sockaddr *)&at, &size), 0);
    c->port = ntohs(at.ss_family == AF_INET ? ((struct sockaddr_in *)&at)->sin_port
                                            : ((struct sockaddr_in6 *)&at)->sin6_port);
}

static void end(const struct connection *c)
{
    close(c->client);
    close(c->server);
    close(c->listener);
}

/* As when the host is lost: the client hears nothing. */
static void lose_server(struct connection *c)
{
    static const int yes = 1;

    assert_int_equal(setsockopt(c->server, IPPROTO_TCP, TCP_REPAIR, &yes, sizeof yes), 0);
    close(c->server);
    c->server = -1;
}

static int read_error(int fd)
{
    char byte;

    return recv(fd, &byte, 1, 0) < 0 ? errno : 0;
}

static void test_listed(void **state)
{
    struct connection c, own;
    struct ovnha_client client[5];

    (void)state;
    make(&c, vip, CLIENT);
    assert_int_equal(ovnha_client_sessions(&params, client, 5), 1);
    assert_string_equal(client[0].addr, CLIENT);
    assert_int_equal(client[0].port, c.port);
    assert_int_equal(client[0].server_port, db_port);
    params.settings.db[0].port = db_port + 1;
    assert_int_equal(ovnha_client_sessions(&params, client, 5), 0);
    params.given[0].privileged_port = db_port;
    assert_int_equal(ovnha_client_sessions(&params, client, 5), 1);
    params.given[0].privileged_port = 0;
    params.settings.db[0].port = db_port;
    end(&c);

    make(&own, vip, vip);
    assert_int_equal(ovnha_client_sessions(&params, client, 5), 0);
    end(&own);
    make(&own, "127.0.0.3", CLIENT);
    assert_int_equal(ovnha_client_sessions(&params, client, 5), 0);
    end(&own);
}

static void test_listed_at_relay(void **state)
{
    const struct ovnha_relay_port port = {OVNHA_SSL, db_port};
    char directory[] = "/tmp/ovnha-test-XXXXXX", path[64];
    struct ovnha_params other = params;
    struct ovnha_client client[5];
    struct connection c;

    (void)state;
    require_sock_destroy();
    other.settings.db[0].port = db_port + 1;
    other.ovn_rundir = mkdtemp(directory);
    snprintf(path, sizeof path, "%s/relay-sb." OVNHA_RELAY_PORT_SUFFIX, directory);
    make(&c, vip, CLIENT);
    assert_int_equal(ovnha_client_sessions(&other, client, 5), 0);
    assert_int_equal(ovnha_relay_port_announce(path, port, NULL), OVNHA_OK);
    assert_int_equal(ovnha_client_sessions(&other, client, 5), 1);
    assert_int_equal(ovnha_relay_ports_find(directory).port[0].protocol, OVNHA_SSL);
    unlink(path);

    /* The clients of any other relay are woken too, but the role does not need it. */
    snprintf(path, sizeof path, "%s/relay-sb." OVNHA_RELAY_OTHER_PORT_SUFFIX, directory);
    assert_int_equal(ovnha_relay_port_announce(path, port, NULL), OVNHA_OK);
    assert_int_equal(ovnha_client_sessions(&other, client, 5), 1);
    assert_int_equal(ovnha_relay_ports_find(directory).n, 0);
    assert_int_equal(ovnha_client_end_stranded(&other), 1);
    assert_int_equal(read_error(c.server), ECONNABORTED);
    end(&c);
    unlink(path);
    rmdir(directory);
}

static void check_woken(const char *server, const char *from)
{
    struct connection c;
    struct ovnha_client client = {.server_port = db_port};
    struct ovnha_err err;

    make(&c, server, from);
    ovnha_text_copy(client.addr, sizeof client.addr, from);
    client.port = c.port;

    /* A healthy connection is not affected. */
    assert_int_equal(ovnha_client_wake(server, &client, 1, &err), OVNHA_OK);
    assert_int_equal(send(c.server, "x", 1, 0), 1);
    assert_int_equal(read_error(c.client), 0);

    lose_server(&c);
    usleep(600000); /* a client answers such packets twice a second at most */
    assert_int_equal(ovnha_client_wake(server, &client, 1, &err), OVNHA_OK);
    assert_int_equal(read_error(c.client), ECONNRESET);
    end(&c);
}

static void test_woken(void **state)
{
    (void)state;
    require_namespace();
    check_woken(vip, CLIENT);
    check_woken("::1", "::1");
}

/* As load balancers have it. */
static void bind_anywhere(void)
{
    FILE *file = fopen("/proc/sys/net/ipv4/ip_nonlocal_bind", "we");

    if (file) { /* a kernel may leave that to the machine's own network */
        fputs("1", file);
        fclose(file);
    }
}

static void test_not_woken(void **state)
{
    struct ovnha_client client = {.addr = CLIENT, .port = 1, .server_port = db_port};
    struct ovnha_err err;

    (void)state;
    require_namespace();
    assert_true(ovnha_client_address_is_here(vip));
    assert_false(ovnha_client_address_is_here("198.51.100.1"));
    assert_false(ovnha_client_address_is_here(""));
    assert_true(ovnha_client_address_is_here("::1"));
    assert_int_not_equal(ovnha_client_wake("198.51.100.1", &client, 1, &err), OVNHA_OK);
    assert_non_null(strstr(err.text, "198.51.100.1"));
    bind_anywhere();
    assert_false(ovnha_client_address_is_here("198.51.100.1"));
}

/* With the address at both ends: no packet reaches it once the address is elsewhere. */
static void test_stranded(void **state)
{
    struct connection own, other;

    (void)state;
    require_sock_destroy();
    make(&own, vip, vip);
    assert_int_equal(ovnha_client_end_stranded(&params), 1);
    assert_int_equal(read_error(own.client), ECONNABORTED);
    end(&own);

    make(&other, vip, CLIENT);
    assert_int_equal(ovnha_client_end_stranded(&params), 0);
    end(&other);
}

static int destroy_errnum, n_logged;

MOCK(int, ovnha_diag_put, int fd, const struct ovnha_diag_question *question,
     ovnha_diag_take *take, void *aux)
{
    return destroy_errnum && question->header.nlmsg_type == SOCK_DESTROY
               ? destroy_errnum
               : real_ovnha_diag_put(fd, question, take, aux);
}

static void count_line(int priority, const char *function, const char *file,
                       unsigned line, const char *text)
{
    (void)priority;
    (void)function;
    (void)file;
    (void)line;
    assert_non_null(strstr(text, "CONFIG_INET_DIAG_DESTROY"));
    n_logged++;
}

static void test_missing_sock_destroy_is_logged_once(void **state)
{
    static const struct ovnha_invocation invocation;
    struct connection own;

    (void)state;
    ovnha_log_begin(&invocation, count_line);
    make(&own, vip, vip);
    destroy_errnum = ENOENT; /* the client has just closed its socket */
    assert_int_equal(ovnha_client_end_stranded(&params), 0);
    assert_int_equal(n_logged, 0);
    destroy_errnum = EOPNOTSUPP;
    assert_int_equal(ovnha_client_end_stranded(&params), 0);
    assert_int_equal(ovnha_client_end_stranded(&params), 0);
    destroy_errnum = 0;
    end(&own);
    ovnha_log_begin(&invocation, NULL);
    assert_int_equal(n_logged, 1);
}

static void test_queue(void **state)
{
    require_pidfd_getfd();
    const int fd = bound(vip, db_port);
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_client_queue_find(vip, db_port).inode, 0);
    assert_int_equal(listen(fd, 10), 0);

    const struct ovnha_client_queue queue = ovnha_client_queue_find(vip, db_port);

    assert_int_not_equal(queue.inode, 0);
    assert_int_equal(queue.length, 10);
    assert_int_equal(ovnha_client_queue_find("127.0.0.3", db_port).inode, 0);
    assert_int_equal(ovnha_client_queue_lengthen(&queue, getpid(), 200, &err), OVNHA_OK);
    assert_int_equal(ovnha_client_queue_find(vip, db_port).length, 200);
    assert_int_equal(ovnha_client_queue_lengthen(&queue, getppid(), 300, &err),
                     OVNHA_ERR_UNAVAILABLE);
    close(fd);
}

/* The kernel repeats a dropped attempt after a second. */
static void test_attempts_are_dropped_and_counted(void **state)
{
    require_namespace(); /* some kernels require CAP_NET_ADMIN for a filter */
    require_pidfd_getfd();
    const int fd = bound(vip, db_port);
    const int exempt = bound("127.0.0.3", 0);
    const struct ovnha_client_filter none = {.permille = 0};
    const struct ovnha_client_filter all = {
        .permille = 1000, .n_exempt = 3, .exempt = {"127.0.0.2", "::1", "127.0.0.3"}};
    struct pollfd client = {.fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0),
                            .events = POLLOUT};
    struct sockaddr_in to;
    socklen_t size = sizeof to;

    (void)state;
    assert_int_equal(listen(fd, 10), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&to, &size), 0);
    const struct ovnha_client_queue queue = ovnha_client_queue_find(vip, db_port);

    assert_int_equal(ovnha_client_queue_drop(&queue, getpid(), &none, NULL), OVNHA_OK);
    assert_int_equal(ovnha_client_queue_drop(&queue, getpid(), &all, NULL), OVNHA_OK);
    assert_int_equal(connect(exempt, (struct sockaddr *)&to, size), 0);
    assert_int_equal(connect(client.fd, (struct sockaddr *)&to, size), -1);
    assert_int_equal(poll(&client, 1, 100), 0);
    assert_true(ovnha_client_queue_find(vip, db_port).drops > queue.drops);
    assert_int_equal(ovnha_client_queue_drop(&queue, getpid(), &none, NULL), OVNHA_OK);
    assert_int_equal(poll(&client, 1, 60000), 1);
    assert_int_equal(client.revents, POLLOUT);
    close(client.fd);
    close(exempt);
    close(fd);
}

static void test_a_new_connection_is_counted(void **state)
{
    const uint64_t before = ovnha_client_accepted();
    struct connection c;

    (void)state;
    assert_int_not_equal(before, 0);
    make(&c, vip, CLIENT);
    assert_true(ovnha_client_accepted() > before);
    end(&c);
}

static bool are_clients_remote;

MOCK(bool, ovnha_client_address_is_here, const char *text)
{
    return !are_clients_remote && real_ovnha_client_address_is_here(text);
}

/* The client's answer acknowledges the reply. */
static void exchange(int server, int client)
{
    char bytes[8];

    assert_int_equal(send(server, "reply", 5, 0), 5);
    assert_int_equal(recv(client, bytes, sizeof bytes, 0), 5);
    assert_int_equal(send(client, "x", 1, 0), 1);
    assert_int_equal(recv(server, bytes, sizeof bytes, 0), 1);
}

static void test_a_client_from_the_backlog_is_new(void **state)
{
    struct sockaddr_storage at;
    struct connection c;

    (void)state;
    are_clients_remote = true;
    make(&c, vip, CLIENT);
    const int waiting = bound(CLIENT, 0);

    address(&at, vip, db_port);
    assert_int_equal(connect(waiting, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(poll(&(struct pollfd){.fd = c.listener, .events = POLLIN}, 1, 20000),
                     1);
    struct ovnha_arrivals *arrivals = ovnha_arrivals_open(vip, db_port, false);

    exchange(c.server, c.client);
    assert_false(ovnha_arrivals_check(arrivals).has_new);
    const int accepted = accept(c.listener, NULL, NULL);

    exchange(accepted, waiting);
    assert_true(ovnha_arrivals_check(arrivals).has_new);
    ovnha_arrivals_close(arrivals);
    close(waiting);
    close(accepted);
    end(&c);
    are_clients_remote = false;
}

/* Both sides send a long handshake. */
static void test_only_requests_prove_a_tls_session(void **state)
{
    static char flight[30000];
    struct connection c;

    (void)state;
    are_clients_remote = true;
    struct ovnha_arrivals *arrivals = ovnha_arrivals_open(vip, db_port, true);

    make(&c, vip, CLIENT);
    assert_int_equal(send(c.server, flight, sizeof flight, 0), sizeof flight);
    assert_int_equal(recv(c.client, flight, sizeof flight, MSG_WAITALL), sizeof flight);
    assert_int_equal(send(c.client, flight, sizeof flight, 0), sizeof flight);
    assert_int_equal(recv(c.server, flight, sizeof flight, MSG_WAITALL), sizeof flight);
    exchange(c.server, c.client);
    assert_false(ovnha_arrivals_check(arrivals).has_new);
    assert_false(ovnha_arrivals_check(arrivals).has_any);
    for (int i = 0; i < 4; i++) {
        exchange(c.server, c.client);
    }
    assert_true(ovnha_arrivals_check(arrivals).has_new);
    ovnha_arrivals_close(arrivals);
    end(&c);
    are_clients_remote = false;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_listed),
        cmocka_unit_test(test_listed_at_relay),
        cmocka_unit_test(test_woken),
        cmocka_unit_test(test_not_woken),
        cmocka_unit_test(test_stranded),
        cmocka_unit_test(test_missing_sock_destroy_is_logged_once),
        cmocka_unit_test(test_queue),
        cmocka_unit_test(test_attempts_are_dropped_and_counted),
        cmocka_unit_test(test_a_new_connection_is_counted),
        cmocka_unit_test(test_a_client_from_the_backlog_is_new),
        cmocka_unit_test(test_only_requests_prove_a_tls_session),
    };

    has_namespace =
        unshare(CLONE_NEWUSER | CLONE_NEWNET) == 0 || unshare(CLONE_NEWNET) == 0;
    if (has_namespace && !configure_namespace()) {
        puts("1..0 # SKIP needs CAP_NET_ADMIN in its network namespace");
        return 0;
    }
    return cmocka_run_group_tests(tests, set_up, NULL);
}
