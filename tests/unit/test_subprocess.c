/* SPDX-License-Identifier: Apache-2.0 */
/* test_spawn covers isolated programs, and test_detach covers daemonizing. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "libovnha/base/subprocess.h"

static int exit_code(pid_t pid)
{
    int status;

    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static struct ovnha_subprocess start(struct ovnha_subprocess_options options,
                                     ovnha_subprocess_function *function, void *aux)
{
    struct ovnha_subprocess child;

    assert_int_equal(ovnha_subprocess_call(&options, function, aux, &child),
                     OVNHA_SUBPROCESS_STARTED);
    return child;
}

static int send_byte(int fd, void *aux)
{
    (void)aux;
    return write(fd, "x", 1) == 1 ? 0 : 1;
}

/* Returns the number of bytes before the end of file. */
static int count_bytes(int fd, void *aux)
{
    char byte;
    int n = 0;

    (void)aux;
    alarm(60);
    while (read(fd, &byte, 1) == 1) {
        n++;
    }
    alarm(0);
    return n;
}

/* The reader sees the end of file only if it has closed the other end. */
static void test_channels(void **state)
{
    (void)state;
    for (int use_socket = 0; use_socket < 2; use_socket++) {
        struct ovnha_subprocess_options options = {
            .channel = use_socket ? OVNHA_CHANNEL_SOCKET : OVNHA_CHANNEL_TO_PARENT};
        struct ovnha_subprocess child = start(options, send_byte, NULL);

        assert_int_equal(fcntl(child.fd, F_GETFD), FD_CLOEXEC);
        assert_int_equal(count_bytes(child.fd, NULL), 1);
        close(child.fd);
        assert_int_equal(exit_code(child.pid), 0);

        options.channel = use_socket ? OVNHA_CHANNEL_SOCKET : OVNHA_CHANNEL_TO_CHILD;
        child = start(options, count_bytes, NULL);
        assert_int_equal(send_byte(child.fd, NULL), 0);
        close(child.fd);
        assert_int_equal(exit_code(child.pid), 1);
    }
}

enum { RENAMED = 1, CLOSED = 2, DIES_WITH_PARENT = 4 };

static int describe_self(int fd, void *inherited)
{
    char name[16] = "";
    int signum = 0;

    (void)fd;
    prctl(PR_GET_NAME, name);
    prctl(PR_GET_PDEATHSIG, &signum);
    return (strcmp(name, "renamed") == 0 ? RENAMED : 0) |
           (fcntl(*(int *)inherited, F_GETFD) < 0 ? CLOSED : 0) |
           (signum == SIGKILL ? DIES_WITH_PARENT : 0);
}

static void test_options_are_independent(void **state)
{
    int inherited = open("/dev/null", O_RDONLY | O_CLOEXEC);

    (void)state;
    for (int set = 0; set <= (RENAMED | CLOSED | DIES_WITH_PARENT); set++) {
        const struct ovnha_subprocess_options options = {
            .name = set & RENAMED ? "renamed" : NULL,
            .close_fds = (set & CLOSED) != 0,
            .die_with_parent = (set & DIES_WITH_PARENT) != 0};
        const struct ovnha_subprocess child = start(options, describe_self, &inherited);

        assert_int_equal(child.fd, -1);
        assert_int_equal(exit_code(child.pid), set);
    }
    close(inherited);
}

static int call_without_descriptors(int fd, void *aux)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_SOCKET};
    const struct rlimit none = {0, 0};
    struct ovnha_subprocess child;

    (void)fd;
    return setrlimit(RLIMIT_NOFILE, &none) != 0 ||
           ovnha_subprocess_call(&options, send_byte, aux, &child) !=
               OVNHA_SUBPROCESS_NO_CHANNEL ||
           errno != EMFILE || child.pid != 0 || child.fd != -1;
}

static void test_no_channel(void **state)
{
    const struct ovnha_subprocess_options options = {0};

    (void)state;
    assert_int_equal(exit_code(start(options, call_without_descriptors, NULL).pid), 0);
}

/* A program of the command stays in the process group, so that Ctrl-C reaches it. */
static void test_process_group_of_program(void **state)
{
    static const char *const argv[] = {"true", NULL};

    (void)state;
    for (int isolate = 0; isolate < 2; isolate++) {
        const struct ovnha_program program = {.argv = argv,
                                              .stdout_fd = STDOUT_FILENO,
                                              .stderr_fd = -1,
                                              .isolate = isolate != 0};
        pid_t pid;

        assert_int_equal(ovnha_subprocess_exec(&program, &pid), 0);
        assert_int_equal(getpgid(pid), isolate ? pid : getpgrp());
        assert_int_equal(exit_code(pid), 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_channels),
        cmocka_unit_test(test_options_are_independent),
        cmocka_unit_test(test_no_channel),
        cmocka_unit_test(test_process_group_of_program),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
