/* SPDX-License-Identifier: Apache-2.0 */
/* A running instance keeps its mode, whatever becomes of its servers and parameters. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "agent/host/service/start_mode.h"
#include "agent/host/service/start_settings.h"

static char base[64];
static struct ovnha_invocation invocation;
static struct ovnha_context context;
static pid_t server;

static int set_up(void **)
{
    snprintf(base, sizeof base, "/tmp/ovnha-mode-XXXXXX");
    assert_non_null(mkdtemp(base));
    invocation = (struct ovnha_invocation){
        .action = "monitor", .resource = "ovndb", .state_dir = base, .timeout_ms = 20000};
    ovnha_context_init_for_helper(&context, &invocation);
    assert_int_equal(mkdir(context.paths.state_dir, 0700), 0);
    setenv("OCF_RESKEY_ovn_rundir", base, 1);
    setenv("OCF_RESKEY_databases", "nb", 1);
    server = 0;
    return 0;
}

static int remove_file(const char *path, const struct stat *, int, struct FTW *)
{
    return remove(path);
}

static int tear_down(void **)
{
    if (server) {
        kill(server, SIGKILL);
        waitpid(server, nullptr, 0);
    }
    return nftw(base, remove_file, 4, FTW_DEPTH | FTW_PHYS);
}

/* Like a server that is still loading its file: it has a pidfile, and no socket. */
static void start_server()
{
    char pidfile[96], byte = 0;
    int ready[2];

    snprintf(pidfile, sizeof pidfile, "%s/ovnnb_db.pid", base);
    assert_int_equal(pipe(ready), 0);
    server = fork();
    if (server == 0) {
        const int fd = open(pidfile, O_RDWR | O_CREAT, 0600);

        dprintf(fd, "%d\n", (int)getpid());
        if (lseek(fd, 0, SEEK_SET) == 0 && lockf(fd, F_LOCK, 0) == 0) {
            (void)!write(ready[1], &byte, 1);
            pause();
        }
        _exit(1);
    }
    close(ready[1]);
    assert_int_equal(read(ready[0], &byte, 1), 1);
    close(ready[0]);
}

static void remember_running()
{
    json_auto_t *memory =
        json_pack("{s:s,s:{s:s}}", "role", "active", "remotes", "nb", "unix:nobody");

    assert_int_equal(json_dump_file(memory, context.paths.memory, 0), 0);
}

/* `mode` has further members of the record.  Version 1.4.0 wrote none. */
static void record_start(pid_t pid, const char *mode)
{
    json_auto_t *record = ovnha_start_settings_load(&context, &ovnha_databases[0]);

    json_object_set_new(record, "pid", json_integer(pid));
    json_object_update_new(record, json_loads(mode, 0, nullptr));
    ovnha_start_settings_store(&context, &ovnha_databases[0], record);
}

static const char *mode_with(const char *synchronous, const char *durable)
{
    struct ovnha_params params;

    setenv("OCF_RESKEY_synchronous", synchronous, 1);
    setenv("OCF_RESKEY_synchronous_durable", durable, 1);
    ovnha_start_mode_keep(&invocation);
    ovnha_params_parse_leniently(ovnha_env_parameter, nullptr, &params);
    if (!params.synchronous) {
        return "asynchronous";
    }
    return params.synchronous_durable ? "durable" : "synchronous";
}

#define DURABLE "{\"synchronous\":true,\"durable\":true}"

static void a_start_takes_the_configured_mode(void **)
{
    record_start(1, DURABLE);
    remember_running();
    invocation.action = "start";
    assert_string_equal(mode_with("none", ""), "asynchronous");
}

static void a_change_waits_for_the_restart(void **)
{
    start_server();
    record_start(server, DURABLE);
    remember_running();
    assert_string_equal(mode_with("none", ""), "durable");
    assert_string_equal(mode_with("", "no"), "durable");
}

static void a_restart_in_place_keeps_the_mode(void **)
{
    record_start(1, DURABLE);
    remember_running();
    assert_string_equal(mode_with("", ""), "durable");
    start_server();
    assert_string_equal(mode_with("", ""), "durable");
}

static void an_adopted_server_stays_asynchronous(void **)
{
    record_start(1, DURABLE);
    start_server();
    assert_string_equal(mode_with("", ""), "asynchronous");
    remember_running();
    assert_string_equal(mode_with("", ""), "asynchronous");
}

static void the_default_of_1_4_0_stays(void **)
{
    start_server();
    record_start(server, "{}");
    remember_running();
    assert_string_equal(mode_with("", ""), "asynchronous");
    assert_string_equal(mode_with("nb", "yes"), "asynchronous");
}

static void a_crashed_server_of_1_4_0_keeps_its_mode(void **)
{
    record_start(1, "{}");
    remember_running();
    assert_string_equal(mode_with("nb", ""), "synchronous");
    start_server();
    assert_string_equal(mode_with("", ""), "synchronous");
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main()
{
    const struct CMUnitTest tests[] = {
        TEST(a_start_takes_the_configured_mode),
        TEST(a_change_waits_for_the_restart),
        TEST(a_restart_in_place_keeps_the_mode),
        TEST(an_adopted_server_stays_asynchronous),
        TEST(the_default_of_1_4_0_stays),
        TEST(a_crashed_server_of_1_4_0_keeps_its_mode),
    };

    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
