/* SPDX-License-Identifier: Apache-2.0 */
/* What counts as a server's progress, and how long a silent server is waited for. */
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/process_stat.h>

#include "libovnha/ovsdb/patient_client.h"

#define PID 17

static struct sockaddr_un address = {.sun_family = AF_UNIX};

/* Observes a server once a second, and returns when it is hung or `seconds` are over.  It
 * makes progress at every `interval`th second, or never if that is 0. */
static int seconds_until_hung(struct ovnha_progress_sample sample, bool is_active,
                              int interval, int seconds)
{
    struct ovnha_stall stall = ovnha_silence_begin(PID, sample, 0);

    for (int second = 1; second < seconds; second++) {
        const struct ovnha_stall before = stall;
        const ovnha_msec now = second * INT64_C(1000);

        sample.activity = is_active ? second & 0xffff : 0;
        sample.progress = interval ? second / interval & 0x7ff : 0;
        stall = ovnha_silence_begin(PID, sample, now);
        const enum ovnha_stall_verdict verdict =
            ovnha_silence_continue(&stall, &before, now);

        if (verdict == OVNHA_HUNG) {
            return second;
        }
        assert_int_equal(verdict, is_active ? OVNHA_BUSY : OVNHA_STILL);
    }
    return seconds;
}

static void test_only_progress_lasts(void **state)
{
    const struct ovnha_progress_sample small = {0}, large = {.memory_gib = 5};

    (void)state;
    assert_int_equal(seconds_until_hung(small, true, 1, 9000), 9000);
    assert_int_equal(seconds_until_hung(small, true, 100, 9000), 9000);
    assert_int_equal(seconds_until_hung(small, true, 0, 9000), 120);
    assert_int_equal(seconds_until_hung(large, true, 280, 9000), 9000);
    assert_int_equal(seconds_until_hung(large, true, 0, 9000), 300);
    assert_int_equal(seconds_until_hung(large, false, 0, 9000), 10);
    /* The clients of a stopped server leave. */
    assert_int_equal(seconds_until_hung(small, false, 1, 9000), 10);
}

static void test_only_a_shorter_queue_of_connections_counts(void **state)
{
    const struct ovnha_stall before =
        ovnha_silence_begin(PID, (struct ovnha_progress_sample){.queued = 5}, 0);

    (void)state;
    for (uint16_t queued = 4; queued <= 6; queued++) {
        const struct ovnha_progress_sample sample = {.activity = 1, .queued = queued & 7};
        struct ovnha_stall stall = ovnha_silence_begin(PID, sample, OVNHA_BUSY_MAX_MS);

        assert_int_equal(ovnha_silence_continue(&stall, &before, OVNHA_BUSY_MAX_MS),
                         queued < 5 ? OVNHA_BUSY : OVNHA_HUNG);
    }
}

/* Whether this process would be spared if it had been spinning since the last call. */
static bool has_progressed(void)
{
    static struct ovnha_progress_sample last;

    last.activity = 0;
    const struct ovnha_stall before = ovnha_silence_begin(PID, last, 0);

    last = ovnha_server_progress_read(getpid());
    last.activity = 1;
    struct ovnha_stall stall = ovnha_silence_begin(PID, last, OVNHA_BUSY_MAX_MS);

    return ovnha_silence_continue(&stall, &before, OVNHA_BUSY_MAX_MS) == OVNHA_BUSY;
}

static void test_the_database_file_counts_and_the_log_does_not(void **state)
{
    const int file = open(address.sun_path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    const int log = open(address.sun_path, O_WRONLY | O_APPEND | O_CLOEXEC);
    char byte;

    (void)state;
    (void)has_progressed();
    assert_int_equal(write(log, "ab", 2), 2);
    assert_false(has_progressed());
    assert_int_equal(read(file, &byte, 1), 1);
    assert_true(has_progressed());
    assert_int_equal(write(file, "c", 1), 1);
    assert_true(has_progressed());
    close(file);
    close(log);
    unlink(address.sun_path);
}

static int listen_at(void *where, socklen_t size)
{
    const int fd = socket(((struct sockaddr *)where)->sa_family, SOCK_STREAM, 0);

    assert_int_equal(bind(fd, where, size), 0);
    assert_int_equal(listen(fd, 0), 0);
    assert_int_equal(getsockname(fd, where, &size), 0);
    return fd;
}

static int connect_to(void *where, socklen_t size)
{
    const int fd = socket(((struct sockaddr *)where)->sa_family, SOCK_STREAM, 0);

    assert_int_equal(connect(fd, where, size), 0);
    return fd;
}

static void test_bytes_sent_by_tcp_count(void **state)
{
    struct sockaddr_in loopback = {.sin_family = AF_INET,
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int listener = listen_at(&loopback, sizeof loopback);
    const int client = connect_to(&loopback, sizeof loopback);
    const int server = accept(listener, NULL, NULL);
    char byte;

    (void)state;
    (void)has_progressed();
    assert_false(has_progressed());
    assert_int_equal(send(server, "a", 1, 0), 1);
    assert_int_equal(recv(client, &byte, 1, 0), 1);
    assert_true(has_progressed());
    close(client);
    close(server);
    close(listener);
}

static void test_a_departing_client_does_not_count(void **state)
{
    struct sockaddr_in loopback = {.sin_family = AF_INET,
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int listener = listen_at(&loopback, sizeof loopback);
    const int client = connect_to(&loopback, sizeof loopback);
    struct pollfd server = {.fd = accept(listener, NULL, NULL)};
    const struct sockaddr reset = {.sa_family = AF_UNSPEC};

    (void)state;
    assert_int_equal(send(server.fd, "a", 1, 0), 1);
    (void)has_progressed();
    assert_int_equal(connect(client, &reset, sizeof reset), 0);
    assert_int_equal(poll(&server, 1, -1), 1);
    assert_false(has_progressed());
    close(server.fd);
    assert_true(has_progressed());
    close(client);
    close(listener);
}

static void test_unix_clients_and_the_gate_count(void **state)
{
    const int listener = listen_at(&address, sizeof address);
    const int client = connect_to(&address, sizeof address);
    const int server = accept(listener, NULL, NULL);
    const struct timespec times[2] = {{.tv_sec = 1}, {.tv_sec = 1}};
    char bytes[2];

    (void)state;
    (void)has_progressed();
    const unsigned queued = ovnha_server_progress_read(getpid()).queued;

    assert_int_equal(send(client, "ab", 2, 0), 2);
    assert_false(has_progressed());
    assert_int_equal(ovnha_server_progress_read(getpid()).queued, queued + 1);
    assert_int_equal(recv(server, bytes, sizeof bytes, 0), 2);
    assert_int_equal(ovnha_server_progress_read(getpid()).queued, queued);
    assert_int_equal(utimensat(AT_FDCWD, address.sun_path, times, 0), 0);
    assert_true(has_progressed());
    close(client);
    close(server);
    close(listener);
    unlink(address.sun_path);
}

/* Its queue of connections stays full for a step, and it replies a step later. */
static void serve_late(int listener)
{
    static const char reply[] = "{\"id\":0,\"result\":\"late\",\"error\":null}";

    (void)poll(NULL, 0, OVNHA_PATIENCE_STEP_MS + 200);
    close(accept(listener, NULL, NULL));
    const int fd = accept(listener, NULL, NULL);

    (void)poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 60000);
    (void)poll(NULL, 0, OVNHA_PATIENCE_STEP_MS + 200);
    /* An exit would end the client's patience, so wait until it has disconnected. */
    _exit(write(fd, reply, strlen(reply)) < 0 ||
          poll(&(struct pollfd){.fd = fd}, 1, 60000) != 1);
}

static void test_a_patient_client_outlasts_its_deadline(void **state)
{
    const int listener = listen_at(&address, sizeof address);
    const int queued = connect_to(&address, sizeof address);
    const struct ovnha_patience patience = {.pid = fork()};
    const struct ovnha_unixctl_command command = {.method = "version"};
    struct ovnha_patient_wait wait = {.idle_ms = 0};
    struct ovnha_unixctl *ctl;
    char *reply;

    (void)state;
    if (patience.pid == 0) {
        serve_late(listener);
    }
    assert_int_equal(ovnha_server_progress_read(getpid()).queued, 1);
    assert_int_equal(
        ovnha_unixctl_open_patiently(address.sun_path, &patience, 0, &ctl, NULL),
        OVNHA_OK);
    assert_int_equal(ovnha_unixctl_run(ctl, &command, 1, &reply, 0, NULL), OVNHA_OK);
    assert_string_equal(reply, "late");
    ovnha_unixctl_close(ctl);
    assert_int_equal(waitpid(patience.pid, NULL, 0), patience.pid);
    assert_false(ovnha_patience_lasts(&patience, &wait));
    free(reply);
    close(queued);
    close(listener);
    unlink(address.sun_path);
}

static void test_patience_ends_at_its_limit(void **state)
{
    const struct ovnha_patience patience = {.pid = getpid(), .limit = ovnha_now()};
    struct ovnha_patient_wait wait = {.idle_ms = 0};

    (void)state;
    assert_false(ovnha_patience_lasts(&patience, &wait));
    assert_int_equal(ovnha_patience_step(&patience, 0), patience.limit);
    assert_int_equal(ovnha_patience_poll(&patience, -1, POLLIN, 0), 0);
}

static void test_patience_ends_with_a_hung_or_idle_server(void **state)
{
    const struct ovnha_patience patience = {.pid = getpid()};
    struct ovnha_patient_wait idle = {.idle_ms = OVNHA_HUNG_MS}, hung = {.idle_ms = 0};

    (void)state;
    assert_false(ovnha_patience_lasts(&patience, &idle));
    assert_true(ovnha_patience_lasts(&patience, &hung));
    hung.stall.silent_since -= OVNHA_BUSY_MAX_MS;
    assert_false(ovnha_patience_lasts(&patience, &hung));
}

static void test_patience_lasts_while_another_thread_works(void **state)
{
    struct ovnha_patience patience = {.pid = fork(), .works_in_thread = true};
    struct ovnha_patient_wait wait = {.checked_at = ovnha_now() - OVNHA_HUNG_MS};
    struct ovnha_process_stat stat;

    (void)state;
    if (patience.pid == 0) {
        _exit((int)sleep(30));
    }
    do {
        (void)poll(NULL, 0, 10);
        assert_int_equal(ovnha_process_stat_read_main_thread(patience.pid, &stat, NULL),
                         OVNHA_OK);
    } while (stat.state != 'S');
    assert_true(ovnha_patience_lasts(&patience, &wait));
    patience.works_in_thread = false;
    wait.checked_at -= OVNHA_HUNG_MS;
    assert_false(ovnha_patience_lasts(&patience, &wait));
    kill(patience.pid, SIGKILL);
    assert_int_equal(waitpid(patience.pid, NULL, 0), patience.pid);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_only_progress_lasts),
        cmocka_unit_test(test_only_a_shorter_queue_of_connections_counts),
        cmocka_unit_test(test_the_database_file_counts_and_the_log_does_not),
        cmocka_unit_test(test_bytes_sent_by_tcp_count),
        cmocka_unit_test(test_a_departing_client_does_not_count),
        cmocka_unit_test(test_unix_clients_and_the_gate_count),
        cmocka_unit_test(test_a_patient_client_outlasts_its_deadline),
        cmocka_unit_test(test_patience_ends_at_its_limit),
        cmocka_unit_test(test_patience_ends_with_a_hung_or_idle_server),
        cmocka_unit_test(test_patience_lasts_while_another_thread_works),
    };
    char directory[] = "/tmp/ovnha-progress-XXXXXX";

    if (!mkdtemp(directory)) {
        return 1;
    }
    snprintf(address.sun_path, sizeof address.sun_path, "%s/server", directory);
    const int failures = cmocka_run_group_tests(tests, NULL, NULL);

    rmdir(directory);
    return failures;
}
