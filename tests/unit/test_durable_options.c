/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that the gate and the feeder are started with the options that keep writes safe.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/database/open_file.h"
#include "agent/host/service/feeder_notes.h"
#include "agent/host/service/feeder_process.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/service.h"
#include "tests/lib/fake_disk.h"
#include "tests/lib/mock.h"

enum { NB, SB, N_DBS };

static struct ovnha_context context;
static enum ovnha_tristate server_has_file;
static char command[4096]; /* with a space after each word */

MOCK(enum ovnha_result, ovnha_service_run_command, const char *const *argv,
     const char *const *env, struct ovnha_spawn_result *output, ovnha_msec deadline,
     struct ovnha_err *err)
{
    (void)env;
    (void)output;
    (void)deadline;
    (void)err;
    for (size_t used = 0; *argv; argv++, used = strlen(command)) {
        snprintf(command + used, sizeof command - used, "%s ", *argv);
    }
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_service_stop, const struct ovnha_service *service,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)service;
    (void)deadline;
    (void)err;
    return OVNHA_OK;
}

MOCK(void, ovnha_service_prepare_start, const char *resource, ovnha_msec deadline)
{
    (void)resource;
    (void)deadline;
}

MOCK(enum ovnha_tristate, ovnha_server_has_open, const char *pidfile,
     const struct stat *file)
{
    (void)pidfile;
    (void)file;
    return server_has_file;
}

/* Only Southbound is synchronous, so that an option for the wrong database shows. */
static int set_up(void **state)
{
    static const struct ovnha_invocation invocation = {.helper = "ovnha-helper"};

    assert_int_equal(fake_disk_set_up(state), 0);
    context = (struct ovnha_context){.invocation = &invocation};
    context.params.settings.n_dbs = N_DBS;
    context.params.settings.db[NB].database = &ovnha_databases[NB];
    context.params.settings.db[SB].database = &ovnha_databases[SB];
    context.params.synchronous = 1U << SB;
    context.params.synchronous_durable = true;
    ovnha_text_copy(context.paths.state_dir, OVNHA_PATH_SIZE, fake_disk_path("run"));
    ovnha_text_copy(context.paths.durable_dir, OVNHA_PATH_SIZE, fake_disk_path("lib"));
    ovnha_text_copy(context.paths.file[NB], OVNHA_PATH_SIZE, fake_disk_path("nb.db"));
    ovnha_text_copy(context.paths.file[SB], OVNHA_PATH_SIZE, fake_disk_path("sb.db"));
    fake_disk_write_database(context.paths.file[SB]);
    server_has_file = OVNHA_YES;
    return 0;
}

static void start_gate(size_t i)
{
    json_t *config = json_pack("{s:[],s:[]}", "clients", "arguments");

    assert_int_equal(ovnha_gate_start(&context, i, config, ovnha_now(), NULL), OVNHA_OK);
    json_decref(config);
}

static void start_feeder(size_t i)
{
    const struct ovnha_server_user user = {.uid = geteuid(), .gid = getegid()};

    assert_int_equal(
        ovnha_feeder_start(&context, i, "tcp:192.0.2.1:6644", &user, ovnha_now(), NULL),
        OVNHA_OK);
}

static void assert_has_path(const char *option, const char *name)
{
    char word[256];

    snprintf(word, sizeof word, " %s=%s ", option, fake_disk_path(name));
    assert_non_null(strstr(command, word));
}

static void assert_flushes_only_if_durable(void (*start)(size_t i))
{
    start(SB);
    assert_has_path("--database", "sb.db");
    assert_has_path("--durable", "run/sb-flush.state");
    start(NB);
    assert_null(strstr(command, "--durable"));
    context.params.synchronous_durable = false;
    start(SB);
    assert_null(strstr(command, "--durable"));
}

static void the_gate_of_a_durable_database_flushes(void **state)
{
    (void)state;
    assert_flushes_only_if_durable(start_gate);
}

static void the_feeder_of_a_durable_database_flushes(void **state)
{
    (void)state;
    assert_flushes_only_if_durable(start_feeder);
}

static void a_durable_replica_needs_a_feeder(void **state)
{
    static struct ovnha_facts facts;

    (void)state;
    assert_true(ovnha_feeder_gather(&context, &facts, SB).is_durable);
    assert_false(ovnha_feeder_gather(&context, &facts, NB).is_durable);
}

static void a_gate_watches_only_the_file_that_its_server_has_open(void **state)
{
    (void)state;
    start_gate(SB);
    assert_null(strstr(command, " --no-watch "));
    start_gate(NB);
    assert_non_null(strstr(command, " --no-watch "));
    server_has_file = OVNHA_NO;
    start_gate(SB);
    assert_non_null(strstr(command, " --no-watch "));
    server_has_file = OVNHA_UNKNOWN;
    start_gate(SB);
    assert_non_null(strstr(command, " --no-watch "));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, fake_disk_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_gate_of_a_durable_database_flushes),
        TEST(the_feeder_of_a_durable_database_flushes),
        TEST(a_durable_replica_needs_a_feeder),
        TEST(a_gate_watches_only_the_file_that_its_server_has_open),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
