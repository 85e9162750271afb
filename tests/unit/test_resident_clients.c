/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_stall.h"
#include "agent/host/listeners/client_wake.h"
#include "tests/lib/neighbours.h"

static struct resident *r;
static struct ovnha_group clients_group;
static size_t n_sessions; /* that the kernel lists */
static int n_looks, n_lists_told, n_sent;
static bool is_full; /* the socket */

/*
 * The neighbours.
 */

MOCK(struct ovnha_client_queue, ovnha_client_queue_find, const char *address,
     uint16_t port)
{
    (void)address;
    return (struct ovnha_client_queue){.inode = port + 1u, .length = 4096};
}

static uint32_t last_lengthened; /* its inode */
static int last_length;

MOCK(enum ovnha_result, ovnha_client_queue_lengthen,
     const struct ovnha_client_queue *queue, pid_t pid, int length, struct ovnha_err *err)
{
    (void)pid;
    last_length = length;
    (void)err;
    last_lengthened = queue->inode;
    return OVNHA_OK;
}

static unsigned dropped;
static bool cannot_filter;

MOCK(enum ovnha_result, ovnha_client_queue_drop, const struct ovnha_client_queue *queue,
     pid_t pid, const struct ovnha_client_filter *filter, struct ovnha_err *err)
{
    (void)queue;
    (void)pid;
    if (cannot_filter) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "too many open files");
    }
    dropped = filter->permille;
    return OVNHA_OK;
}

void ovnha_client_stall_begin(const struct ovnha_context *context, size_t i,
                              ovnha_msec deadline)
{
    (void)context;
    (void)i;
    (void)deadline;
    fail();
}

static int n_stalls_ended;

bool ovnha_client_stall_end(const struct ovnha_context *context, size_t i)
{
    (void)context;
    (void)i;
    n_stalls_ended++;
    return true;
}

MOCK(bool, ovnha_client_address_is_here, const char *address)
{
    (void)address;
    return true;
}

/* No connection is new. */
MOCK(uint64_t, ovnha_client_accepted, void)
{
    return 7;
}

MOCK(size_t, ovnha_client_sessions, const struct ovnha_params *params,
     struct ovnha_client *client, size_t max)
{
    (void)params;
    assert_true(n_sessions <= max);
    memset(client, 0, n_sessions * sizeof *client);
    n_looks++;
    return n_sessions;
}

static enum ovnha_result group_dispatch(struct ovnha_group *group)
{
    (void)group;
    return OVNHA_OK;
}

static enum ovnha_result group_send(struct ovnha_group *group, json_t *message,
                                    struct ovnha_err *err)
{
    (void)group;
    (void)err;
    assert_int_equal(json_array_size(json_object_get(message, "clients")), n_sessions);
    n_lists_told++;
    json_decref(message);
    return OVNHA_OK;
}

/* Returns a socket that needs no privileges. */
int socket(int domain, int type, int protocol)
{
    (void)protocol;
    return (int)syscall(SYS_socket, domain, SOCK_DGRAM | (type & SOCK_CLOEXEC), 0);
}

/* Before each packet that it takes, there is no room. */
ssize_t sendto(int fd, const void *bytes, size_t size, int flags,
               const struct sockaddr *to, socklen_t to_size)
{
    (void)fd;
    (void)bytes;
    (void)flags;
    (void)to;
    (void)to_size;
    is_full = !is_full;
    if (is_full) {
        errno = EAGAIN;
        return -1;
    }
    n_sent++;
    return (ssize_t)size;
}

/*
 * Fixtures.
 */

static int set_up(void **state)
{
    *state = r = new_resident("node1");
    begin_serving(r);
    r->instance->facts.settings.listen_on_master_ip_only = true;
    r->core->context.params.settings = r->instance->facts.settings;
    r->reporting->clients.group = &clients_group;
    n_looks = n_lists_told = 0;
    return 0;
}

static int tear_down(void **state)
{
    json_decref(r->reporting->clients.told);
    r->reporting->clients.told = NULL;
    r->reporting->clients.group = NULL;
    return free_resident(state);
}

static void pass_some_seconds(void)
{
    r->reporting->clients.listed_at = 1;
    ovnha_resident_keep_clients(r);
}

/*
 * Tests.
 */

/* The kernel may have counted a client that it does not list yet. */
static void a_client_that_the_first_list_lacks_is_told(void **state)
{
    (void)state;
    n_sessions = 1;
    ovnha_resident_keep_clients(r);
    assert_int_equal(n_lists_told, 1);
    n_sessions = 2;
    pass_some_seconds();
    assert_int_equal(n_lists_told, 2);
}

static void a_demoted_node_tells_the_latest_clients_of_its_relay(void **state)
{
    char directory[] = "/tmp/ovnha-clients-XXXXXX", path[64];

    (void)state;
    r->core->context.params.ovn_rundir = mkdtemp(directory);
    snprintf(path, sizeof path, "%s/relay-a.port", directory);
    assert_int_equal(symlink("tcp:16642", path), 0);
    n_sessions = 1;
    ovnha_resident_keep_clients(r);
    n_sessions = 2;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    assert_false(ovnha_resident_may_acknowledge(r));
    ovnha_resident_keep_clients(r);
    ovnha_resident_keep_clients(r);
    assert_int_equal(unlink(path) || rmdir(directory), 0);
    assert_int_equal(n_lists_told, 2);
}

static void nobody_is_listed_while_nobody_comes(void **state)
{
    (void)state;
    n_sessions = 1;
    ovnha_resident_keep_clients(r);
    for (int i = 0; i < 5; i++) {
        pass_some_seconds();
    }
    assert_int_equal(n_looks, 2);
    assert_int_equal(n_lists_told, 1);
}

static void the_privileged_port_gets_a_long_queue(void **state)
{
    (void)state;
    r->core->context.params.long_client_queue = true;
    r->core->context.params.given[0].privileged_port = 16642;
    ovnha_resident_keep_clients(r);
    assert_int_equal(last_lengthened, 16642 + 1);
    assert_int_equal(last_length, 4096);
}

static void serve(const char *name, uint16_t port)
{
    r->instance->facts.settings.db[0].database = ovnha_database_find(name);
    r->instance->facts.settings.db[0].port = port;
    r->core->context.params.settings = r->instance->facts.settings;
    pass_some_seconds();
}

static void a_large_southbound_admits_a_few_clients_at_a_time(void **state)
{
    const size_t size = (size_t)128 << 20;
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);

    (void)state;
    r->core->context.params.long_client_queue = true;
    r->instance->facts.server[0].pid = getpid();
    serve("nb", 6641);
    assert_int_equal(last_length, 4096);
    serve("sb", 6642);
    assert_in_range(last_length, 2, 64);
    r->core->context.params.given[1].privileged_port = 16642;
    pass_some_seconds();
    assert_int_equal(last_lengthened, 16642 + 1);
    assert_int_equal(last_length, 4096);
    assert_int_equal(munmap(memory, size), 0);
}

static void a_crowd_waits_for_the_replicas(void **state)
{
    static struct ovnha_client heard[1000];
    const size_t size = (size_t)128 << 20;
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
    struct resident_clients *clients = &r->reporting->clients;

    (void)state;
    for (size_t k = 0; k < 1000; k++) {
        heard[k].server_port = 6642;
    }
    *clients = (struct resident_clients){.heard = heard, .n_heard = 1000};
    r->core->context.params.long_client_queue = true;
    r->instance->facts.server[0].pid = getpid();
    ovnha_resident_add_peer(r, "node2")->state.present = true;
    ovnha_resident_add_peer(r, "node3")->state.present = true;
    r->instance->facts.settings.listen_on_master_ip_only = false;
    serve("sb", 6642);
    assert_int_equal(dropped, 0);
    assert_int_equal(last_length, 4096);
    r->instance->facts.settings.listen_on_master_ip_only = true;
    serve("sb", 6642);
    *clients = (struct resident_clients){.heard = NULL};
    assert_int_equal(dropped, 0);
    r->instance->facts.server[0].answered = false;
    ovnha_instance_service_observed(r, true);
    ovnha_resident_keep_clients(r);
    assert_int_equal(dropped, OVNHA_ADMISSION_ALL);
    assert_true(ovnha_resident_withholds_clients(r, 0));
    ovnha_repl_join(&r->sync->record, "node2", "token");
    ovnha_resident_keep_clients(r);
    assert_in_range(dropped, 1, OVNHA_ADMISSION_ALL - 1);
    r->instance->facts.server[0].answered = true;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    ovnha_resident_keep_clients(r);
    assert_int_equal(dropped, 0);
    assert_int_equal(munmap(memory, size), 0);
}

static void the_filter_of_a_killed_daemon_is_removed(void **state)
{
    (void)state;
    dropped = OVNHA_ADMISSION_ALL;
    cannot_filter = true;
    serve("sb", 6642);
    cannot_filter = false;
    pass_some_seconds();
    assert_int_equal(dropped, 0);
}

#define GIB_IN_KIB (UINT64_C(1) << 20)

static void the_backlog_is_the_same_work_at_any_size(void **state)
{
    (void)state;
    assert_int_equal(ovnha_admission_backlog(GIB_IN_KIB / 10), 4096);
    assert_int_equal(ovnha_admission_backlog(GIB_IN_KIB / 8), 64);
    assert_int_equal(ovnha_admission_backlog(GIB_IN_KIB), 8);
    assert_int_equal(ovnha_admission_backlog(GIB_IN_KIB * 50), 2);
}

/* Returns the share after `seconds` with `attempts` dropped in each. */
static unsigned admit(struct ovnha_admission *admission,
                      struct ovnha_admission_facts *facts, int seconds, unsigned attempts)
{
    unsigned share = 0;

    while (seconds-- > 0) {
        facts->now += 1000;
        facts->drops += attempts;
        share = ovnha_admission_step(admission, facts);
    }
    return share;
}

static void neither_the_wait_nor_the_limit_lasts(void **state)
{
    struct ovnha_admission_facts facts = {.memory_kib = GIB_IN_KIB,
                                          .drops = UINT32_MAX - 9,
                                          .is_busy = true,
                                          .replica_is_joining = true};
    struct ovnha_admission admission = ovnha_admission_begin(&facts, 8);

    (void)state;
    assert_int_equal(admit(&admission, &facts, 60, 1), 0);
    assert_int_equal(admit(&admission, &facts, 40, 50), OVNHA_ADMISSION_ALL);
    /* Two of the 50 attempts in a second get through. */
    assert_in_range(admit(&admission, &facts, 1, 50), 950, 960);
    assert_in_range(admit(&admission, &facts, 300, 50), 950, 960);
    assert_int_equal(admit(&admission, &facts, 60, 0), 0);
    assert_int_equal(admit(&admission, &facts, 1, 50), OVNHA_ADMISSION_ALL);
    facts.is_busy = false;
    assert_int_equal(admit(&admission, &facts, 1, 50), OVNHA_ADMISSION_ALL);
    facts.replica_is_joining = false;
    assert_int_equal(admit(&admission, &facts, 1, 50), 0);
}

static void a_crowd_is_limited_only_while_the_server_is_busy(void **state)
{
    struct ovnha_admission_facts facts = {.memory_kib = UINT64_C(158) * 1024,
                                          .replica_is_joining = true};
    struct ovnha_admission admission = ovnha_admission_begin(&facts, 300);

    (void)state;
    assert_int_equal(admit(&admission, &facts, 1, 100), 0);
    facts.replica_is_joining = false;
    facts.is_busy = true;
    assert_in_range(admit(&admission, &facts, 1, 100), 800, 850);
    facts.is_busy = false;
    assert_int_equal(admit(&admission, &facts, 1, 100), 0);
}

static void an_interrupted_demote_stalls_no_client(void **state)
{
    static struct ovnha_operation demote = {.action = OVNHA_DEMOTE};

    (void)state;
    n_stalls_ended = 0;
    serve("sb", 6642);
    const int at_start = n_stalls_ended;

    assert_int_not_equal(at_start, 0);
    r->pacemaker->job.kind = RESIDENT_OPERATION;
    r->pacemaker->job.operation = &demote;
    pass_some_seconds();
    assert_int_equal(n_stalls_ended, at_start);
    r->pacemaker->job.kind = RESIDENT_IDLE;
    pass_some_seconds();
    pass_some_seconds();
    assert_int_equal(n_stalls_ended, 2 * at_start);
}

static void a_short_queue_delays_only_its_own_clients(void **state)
{
    struct ovnha_client heard[] = {{.server_port = 6642}, {.server_port = 6641}};
    struct resident_clients *clients = &r->reporting->clients;
    qb_loop_t *loop = qb_loop_create();

    (void)state;
    assert_int_equal(ovnha_loop_timer_open(loop, NULL, NULL, &clients->timer, NULL),
                     OVNHA_OK);
    clients->heard = heard;
    clients->n_heard = 2;
    clients->crowded[0] = true;
    serve("sb", 6642);
    ovnha_loop_timer_close(clients->timer);
    qb_loop_destroy(loop);
    clients->timer = NULL;
    clients->heard = NULL;
    assert_int_equal(clients->n_prompt, 1);
    assert_int_equal(heard[0].server_port, 6641);
    assert_int_equal(heard[1].server_port, 6642);
}

static void who_finds_no_room_is_told_a_moment_later(void **state)
{
    const struct ovnha_client clients[] = {{.addr = "127.0.0.1"}, {.addr = "127.0.0.2"}};
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_client_wake("127.0.0.1", clients, 2, &err), OVNHA_OK);
    assert_int_equal(n_sent, 4); /* two packets each */
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_client_that_the_first_list_lacks_is_told),
        TEST(a_demoted_node_tells_the_latest_clients_of_its_relay),
        TEST(nobody_is_listed_while_nobody_comes),
        TEST(the_privileged_port_gets_a_long_queue),
        TEST(a_large_southbound_admits_a_few_clients_at_a_time),
        TEST(a_crowd_waits_for_the_replicas),
        TEST(the_filter_of_a_killed_daemon_is_removed),
        TEST(the_backlog_is_the_same_work_at_any_size),
        TEST(neither_the_wait_nor_the_limit_lasts),
        TEST(a_crowd_is_limited_only_while_the_server_is_busy),
        TEST(an_interrupted_demote_stalls_no_client),
        TEST(a_short_queue_delays_only_its_own_clients),
        TEST(who_finds_no_room_is_told_a_moment_later),
    };

    fake_provider.group_dispatch = group_dispatch;
    fake_provider.group_send = group_send;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
