/* SPDX-License-Identifier: Apache-2.0 */
/* The background verification of a database file, as the daemon sees it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <ftw.h>
#include <poll.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "agent/host/database/damage_report.h"
#include "agent/host/database/file_notes.h"
#include "agent/resident/storage/scrub.h"
#include "tests/lib/db_text.h"

#define WAIT_MS 20000
#define POLL_MS 5

static char root[32];
static struct ovnha_context context;
static struct ovnha_scrub scrub;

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
    start_pass_on_outdated_file();
    await(is_reported);
    await(has_taken_outcome);
}

/* By then, another server may have loaded the file. */
static void test_pass_reports_nothing_after_a_stop(void **state)
{
    (void)state;
    start_pass_on_outdated_file();
    const pid_t child = scrub.file[0].task.child.pid;

    ovnha_scrub_stop(&scrub);
    assert_int_equal(waitpid(child, NULL, 0), child);
    assert_false(is_reported());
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
    };

    return cmocka_run_group_tests_name("scrub", tests, NULL, NULL);
}
