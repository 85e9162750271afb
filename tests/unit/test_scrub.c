/* SPDX-License-Identifier: Apache-2.0 */
/* The background verification and repair of a database file, as the daemon sees them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/database/damage_report.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/repair/compactor.h"
#include "agent/resident/storage/scrub.h"
#include "tests/lib/db_text.h"

#define WAIT_MS 20000
#define POLL_MS 5

static char root[32];
static const struct ovnha_invocation invocation = {.durable_dir = root};
static struct ovnha_context context = {.invocation = &invocation};
static struct ovnha_scrub scrub;
static pid_t server;
static bool holds_children;

static void hold_child(void)
{
    if (holds_children) {
        raise(SIGSTOP);
    }
}

static void await_hold(pid_t child)
{
    int status;

    assert_int_equal(waitpid(child, &status, WUNTRACED), child);
    assert_true(WIFSTOPPED(status));
    holds_children = false;
}

/* A process that holds the pidfile, as a server does. */
static void start_server(void)
{
    server = fork();
    assert_true(server >= 0);
    if (server == 0) {
        const int fd = open(context.paths.pidfile[0], O_RDWR | O_CREAT | O_CLOEXEC, 0600);

        if (fd >= 0 && lockf(fd, F_LOCK, 0) == 0) {
            raise(SIGSTOP);
        }
        _exit(1);
    }
    await_hold(server);
}

static void stop_server(void)
{
    if (server > 0) {
        kill(server, SIGKILL);
        assert_int_equal(waitpid(server, NULL, 0), server);
    }
    server = 0;
}

static int set_up(void **state)
{
    (void)state;
    snprintf(root, sizeof root, "/tmp/ovnha-scrub-XXXXXX");
    if (!mkdtemp(root)) {
        return -1;
    }
    context.params.settings.guard = false;
    context.params.settings.db[0].database = &ovnha_databases[0];
    snprintf(context.paths.file[0], OVNHA_PATH_SIZE, "%s/ovnnb_db.db", root);
    snprintf(context.paths.quarantine, OVNHA_PATH_SIZE, "%s/quarantine", root);
    snprintf(context.paths.pidfile[0], OVNHA_PATH_SIZE, "%s/ovnnb_db.pid", root);
    snprintf(context.paths.control[0], OVNHA_PATH_SIZE, "%s/ovnnb_db.ctl", root);
    scrub = (struct ovnha_scrub){.context = &context};
    return 0;
}

static int remove_entry(const char *path, const struct stat *status, int type,
                        struct FTW *walk)
{
    (void)status;
    (void)type;
    (void)walk;
    return remove(path);
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_scrub_stop(&scrub);
    stop_server();
    return nftw(root, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}

static void start_pass(bool is_damaged)
{
    FILE *file = fopen(context.paths.file[0], "we");
    char text[512] = "";

    db_text_append(text, sizeof text, "{\"name\":\"OVN_Northbound\"}\n");
    db_text_append(text, sizeof text, "{\"_date\":1}\n");
    const size_t last = db_text_append(text, sizeof text, "{\"_date\":2}\n");

    if (is_damaged) {
        text[last - 3] = '#';
    }
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    ovnha_scrub_run(&scrub, 0, false, 1);
    ovnha_scrub_run(&scrub, 0, true, 3600000);
}

static bool is_reported(void)
{
    json_t *report = ovnha_damage_report_latest(&context, 0);
    const bool exists = report != NULL;

    json_decref(report);
    return exists;
}

static bool has_taken_outcome(void)
{
    ovnha_scrub_run(&scrub, 0, false, 3600000);
    return ovnha_scrub_verified_at(&scrub, 0) != 0;
}

static void await(bool (*condition)(void))
{
    for (int ms = 0; !condition(); ms += POLL_MS) {
        assert_true(ms < WAIT_MS);
        poll(NULL, 0, POLL_MS);
    }
}

/* Otherwise status would call the file repaired until the daemon takes the outcome. */
static void test_file_is_damaged_from_the_report_to_the_rewrite(void **state)
{
    (void)state;
    start_pass(true);
    await(is_reported);
    assert_true(ovnha_scrub_is_damaged(&scrub, 0));
    await(has_taken_outcome);
    assert_true(ovnha_scrub_is_damaged(&scrub, 0));
    ovnha_scrub_rewritten(&scrub, 0);
    assert_false(ovnha_scrub_is_damaged(&scrub, 0));
}

static void test_intact_file_is_never_damaged(void **state)
{
    (void)state;
    start_pass(false);
    assert_false(ovnha_scrub_is_damaged(&scrub, 0));
    await(has_taken_outcome);
    assert_false(ovnha_scrub_is_damaged(&scrub, 0));
    assert_false(is_reported());
}

/* The pass waits for newer notes before it reports such a file. */
static void start_pass_on_outdated_file(void)
{
    const char *name = ovnha_databases[0].name;
    struct ovnha_file_note note = {.date = 3};

    memset(note.first, 'a', sizeof note.first - 1);
    memset(note.last, 'b', sizeof note.last - 1);
    context.params.settings.guard = true;
    snprintf(context.paths.files, sizeof context.paths.files, "%s/files.json", root);
    assert_int_equal(
        ovnha_file_notes_write(context.paths.files, &name, &note, NULL, 1, NULL),
        OVNHA_OK);
    start_pass(false);
}

static void test_outdated_file_is_reported(void **state)
{
    (void)state;
    start_server();
    start_pass_on_outdated_file();
    await(is_reported);
    await(has_taken_outcome);
}

static bool has_pass_ended(void)
{
    ovnha_scrub_run(&scrub, 0, false, 3600000);
    return !ovnha_task_is_pending(&scrub.file[0].task);
}

static void expect_no_report_after(void (*event)(void))
{
    start_server();
    holds_children = true;
    start_pass_on_outdated_file();
    const pid_t child = scrub.file[0].task.child.pid;

    await_hold(child);
    event();
    kill(child, SIGCONT);
    await(has_pass_ended);
    assert_false(is_reported());
}

static void restart_server(void)
{
    stop_server();
    start_server();
}

static void test_pass_reports_nothing_after_a_stop(void **state)
{
    (void)state;
    expect_no_report_after(stop_server);
}

static void test_pass_reports_nothing_after_a_restart(void **state)
{
    (void)state;
    expect_no_report_after(restart_server);
}

static struct ovnha_compactor compactor;
static struct ovnha_task_outcome compaction;

static bool has_compaction_ended(void)
{
    return ovnha_compactor_take(&compactor, &compaction);
}

static void test_repair_leaves_the_next_server_alone(void **state)
{
    (void)state;
    start_server();
    start_pass(true);
    await(has_taken_outcome);
    holds_children = true;
    assert_int_equal(ovnha_compactor_start(&compactor, &context, 0, true, NULL),
                     OVNHA_OK);
    await_hold(compactor.task.child.pid);
    restart_server();
    kill(compactor.task.child.pid, SIGCONT);
    await(has_compaction_ended);
    assert_int_equal(compaction.result, OVNHA_ERR_CONFLICT);
    assert_non_null(strstr(compaction.err.text, "its server has stopped"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            test_file_is_damaged_from_the_report_to_the_rewrite, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_intact_file_is_never_damaged, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_outdated_file_is_reported, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_pass_reports_nothing_after_a_stop, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_pass_reports_nothing_after_a_restart, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_repair_leaves_the_next_server_alone, set_up,
                                        tear_down),
    };

    pthread_atfork(NULL, NULL, hold_child);
    return cmocka_run_group_tests_name("scrub", tests, NULL, NULL);
}
