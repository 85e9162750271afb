/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and stops a new kind of service from its description alone.  This program is also
 * that service. */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/service/service.h"
#include "agent/host/service/words.h"
#include "libovnha/rules/restart_rate.h"

#define OPTION "--pidfile="

static char directory[64], pidfile[96];
static struct ovnha_service service;
static pid_t child;

/* Locks the pidfile, reports that on standard output, and waits for a signal. */
static int serve(const char *path)
{
    const struct flock lock = {.l_type = F_WRLCK};
    const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    if (fd >= 0 && fcntl(fd, F_SETLK, &lock) == 0 && write(STDOUT_FILENO, "+", 1) == 1) {
        pause();
    }
    return 1;
}

static void start(bool ignores_term)
{
    char option[128], ready;
    int fds[2];

    snprintf(option, sizeof option, OPTION "%s", pidfile);
    assert_int_equal(pipe(fds), 0);
    child = fork();
    if (child == 0) {
        dup2(fds[1], STDOUT_FILENO);
        (void)signal(SIGTERM, ignores_term ? SIG_IGN : SIG_DFL);
        execl("/proc/self/exe", "/opt/example-service", option, NULL);
        _exit(1);
    }
    close(fds[1]);
    assert_int_equal(read(fds[0], &ready, 1), 1);
    close(fds[0]);
}

/* Returns the signal that has ended the child, or 0 if it still runs. */
static int stop_service(void)
{
    int status = 0;

    assert_int_equal(
        ovnha_service_stop(&service, ovnha_deadline_after(ovnha_now(), 30000), NULL),
        OVNHA_OK);
    if (child && waitpid(child, &status, WNOHANG) == child) {
        child = 0;
        return WTERMSIG(status);
    }
    return 0;
}

static int set_up(void **state)
{
    (void)state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-service.XXXXXX");
    assert_non_null(mkdtemp(directory));
    snprintf(pidfile, sizeof pidfile, "%s/example.pid", directory);
    service = (struct ovnha_service){
        .name = "the example", .program = "example-service", .paths.pidfile = pidfile};
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    if (child > 0) {
        kill(child, SIGKILL);
        waitpid(child, NULL, 0);
        child = 0;
    }
    unlink(pidfile);
    return rmdir(directory);
}

static void a_stop_escalates_only_if_necessary(void **state)
{
    (void)state;
    assert_int_equal(stop_service(), 0);
    start(false);
    assert_int_equal(stop_service(), SIGTERM);
    service.term_ms = 10;
    start(true);
    assert_int_equal(stop_service(), SIGKILL);
}

static void an_orphan_is_ended_only_if_it_matches_the_description(void **state)
{
    (void)state;
    start(false);
    unlink(pidfile);
    assert_int_equal(stop_service(), 0);
    service.orphans = OVNHA_ORPHANS_IF_LOCKED;
    assert_int_equal(stop_service(), 0);
    service.orphans = OVNHA_ORPHANS_IF_NO_PIDFILE;
    service.program = "another-service";
    assert_int_equal(stop_service(), 0);
    service.program = "example-service";
    service.source = "unix:/hold";
    assert_int_equal(stop_service(), 0);
    service.source = NULL;
    assert_int_not_equal(stop_service(), 0);
}

static void a_stale_pidfile_is_removed_only_for_ovn_ctl(void **state)
{
    struct ovnha_daemon process;

    (void)state;
    close(open(pidfile, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    assert_int_equal(ovnha_service_find(&service, &process, ovnha_now(), NULL), OVNHA_OK);
    assert_int_equal(access(pidfile, F_OK), 0);
    service.launcher = OVNHA_LAUNCH_OVN_CTL;
    assert_int_equal(ovnha_service_find(&service, &process, ovnha_now(), NULL), OVNHA_OK);
    assert_int_equal(process.presence, OVNHA_PRESENCE_ABSENT);
    assert_int_equal(access(pidfile, F_OK), -1);
}

static void only_recorded_restarts_count_against_the_limit(void **state)
{
    static const struct ovnha_restart_rate rate = {.max = 2, .within_ms = 1000};
    ovnha_msec history[2] = {0};

    (void)state;
    assert_true(ovnha_restart_rate_try(&rate, history, 100));
    assert_true(ovnha_restart_rate_try(&rate, history, 200));
    assert_false(ovnha_restart_rate_try(&rate, history, 1099));
    assert_true(ovnha_restart_rate_allows(&rate, history, 1100));
    ovnha_restart_rate_note(&rate, history, 1099);
    assert_false(ovnha_restart_rate_allows(&rate, history, 1199));
    assert_true(ovnha_restart_rate_allows(&rate, history, 1200));
}

static void a_command_that_lacks_a_word_is_not_run(void **state)
{
    static struct ovnha_words many, wide;
    struct ovnha_spawn_result ran;
    struct ovnha_err why;

    (void)state;
    while (many.n < OVNHA_WORDS_MAX) {
        ovnha_words_add(&many, "true");
    }
    assert_int_equal(ovnha_words_run(&many, NULL, &ran, INT64_MAX, &why), OVNHA_OK);
    ovnha_words_add(&wide, "NAME=%*d", (int)sizeof wide.text[0], 1);
    assert_int_equal(ovnha_words_run(&many, &wide, &ran, INT64_MAX, &why),
                     OVNHA_ERR_INVALID);
    ovnha_words_add(&many, "dropped");
    assert_int_equal(ovnha_words_run(&many, NULL, &ran, INT64_MAX, &why),
                     OVNHA_ERR_INVALID);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(int argc, char *argv[])
{
    const struct CMUnitTest tests[] = {
        TEST(a_stop_escalates_only_if_necessary),
        TEST(an_orphan_is_ended_only_if_it_matches_the_description),
        TEST(a_stale_pidfile_is_removed_only_for_ovn_ctl),
        cmocka_unit_test(a_command_that_lacks_a_word_is_not_run),
        cmocka_unit_test(only_recorded_restarts_count_against_the_limit),
    };

    if (argc == 2 && strncmp(argv[1], OPTION, strlen(OPTION)) == 0) {
        return serve(argv[1] + strlen(OPTION));
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
