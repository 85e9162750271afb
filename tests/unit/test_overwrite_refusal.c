/* SPDX-License-Identifier: Apache-2.0 */
/* The cause that is given when a file does not end where its server last wrote. */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/preserve/overwrite.h"

enum { WRITTEN = 100 };

static char directory[] = "/tmp/ovnha-refusal.XXXXXX";
static const struct ovnha_invocation invocation = {.durable_dir = directory};
static struct ovnha_context context = {.invocation = &invocation};
static pid_t server;

/* Locks the pidfile and has the database file open at its end, as a server does. */
static void imitate_server(void)
{
    static const char records[WRITTEN];
    const int pidfile = open(context.paths.pidfile[0], O_CREAT | O_WRONLY, 0600);
    const int file = open(context.paths.file[0], O_CREAT | O_WRONLY, 0600);

    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (lockf(pidfile, F_TLOCK, 0) != 0) {
        _exit(EXIT_FAILURE);
    }
    if (write(file, records, WRITTEN) != WRITTEN) {
        _exit(EXIT_FAILURE);
    }
    raise(SIGSTOP);
    _exit(EXIT_SUCCESS);
}

static int set_up(void **state)
{
    int status;

    (void)state;
    assert_non_null(mkdtemp(directory));
    snprintf(context.paths.pidfile[0], OVNHA_PATH_SIZE, "%s/pid", directory);
    snprintf(context.paths.file[0], OVNHA_PATH_SIZE, "%s/db", directory);
    context.params.settings.db[0].database = &ovnha_databases[0];
    server = fork();
    assert_true(server >= 0);
    if (server == 0) {
        imitate_server();
    }
    assert_int_equal(waitpid(server, &status, WUNTRACED), server);
    return WIFSTOPPED(status) ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    kill(server, SIGKILL);
    waitpid(server, NULL, 0);
    unlink(context.paths.pidfile[0]);
    unlink(context.paths.file[0]);
    return rmdir(directory);
}

static void assert_refused_at_size(off_t size, const char *cause)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_RECONNECT};
    struct ovnha_err err;

    assert_int_equal(truncate(context.paths.file[0], size), 0);
    assert_int_equal(ovnha_overwrite_prepare(&context, 0, &overwrite, &err),
                     OVNHA_ERR_CONFLICT);
    assert_non_null(strstr(err.text, cause));
}

/* A server truncates its file after a failed write, and keeps its offset. */
static void a_short_file_can_follow_a_failed_write(void **state)
{
    (void)state;
    assert_refused_at_size(WRITTEN - 1, "has failed to write");
}

static void only_another_program_extends_the_file(void **state)
{
    (void)state;
    assert_refused_at_size(WRITTEN + 1, "another program has changed");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_short_file_can_follow_a_failed_write),
        cmocka_unit_test(only_another_program_extends_the_file),
    };

    return cmocka_run_group_tests_name("overwrite_refusal", tests, set_up, tear_down);
}
