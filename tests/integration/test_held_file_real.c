/* SPDX-License-Identifier: Apache-2.0 */
/* The file of a real server is deleted, and then the server crashes. */
#include "real_server.h"

#include <glob.h>
#include <sys/resource.h>

#include <ovnha/text.h>

#include "agent/host/database/file_integrity.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/preserve/held_file.h"

static const struct ovnha_invocation invocation = {.durable_dir = "/"};
static struct ovnha_context context;
static struct ovnha_open_file open_file;
static struct ovnha_held_file held;
static char expected[OVNHA_PATH_SIZE];

static void hold(void)
{
    ovnha_held_file_update(&context, 0, &open_file, &held);
}

static struct server *start_and_hold(struct place *place)
{
    struct server *server = &place->servers[0];

    context = (struct ovnha_context){.invocation = &invocation};
    context.params.settings.guard = true;
    context.params.settings.db[0].database = &ovnha_databases[0];
    ovnha_text_copy(context.database_dir, OVNHA_PATH_SIZE, place->dir);
    ovnha_text_copy(context.paths.pidfile[0], OVNHA_PATH_SIZE, server->pidfile);
    ovnha_text_copy(context.paths.file[0], OVNHA_PATH_SIZE, server->database);
    snprintf(context.paths.quarantine, OVNHA_PATH_SIZE, "%s/quarantine", place->dir);
    snprintf(context.paths.files, OVNHA_PATH_SIZE, "%s/files.json", place->dir);
    snprintf(expected, sizeof expected, "%s/expected", place->dir);
    start_server(server);
    tell(server, "ovsdb-server/compact", NULL); /* for a record after the schema */
    open_file = (struct ovnha_open_file){0};
    hold();
    return server;
}

static void delete_file(const struct server *server)
{
    run_program((const char *const[]){"cp", server->database, expected, NULL});
    assert_int_equal(unlink(server->database), 0);
}

static void crash(struct server *server)
{
    kill_server(server);
    hold();
    ovnha_held_file_put_back(&context, 0, true, &held);
    ovnha_held_file_destroy(&held);
}

static void assert_is_expected(const char *path)
{
    run_program((const char *const[]){"cmp", expected, path, NULL});
}

static void note_file(const struct server *server)
{
    struct ovnha_database_file file;
    struct stat status;

    assert_int_equal(stat(server->database, &status), 0);
    assert_int_equal(ovnha_database_file_read_named(server->database, "", &file, NULL),
                     OVNHA_OK);
    const struct ovnha_file_note note = ovnha_database_file_note(&file);
    const struct ovnha_file_identity noted = {.chain = file.chain,
                                              .inode = status.st_ino};

    assert_int_equal(ovnha_file_notes_write(context.paths.files, &ovnha_databases[0].name,
                                            &note, &noted, 1, NULL),
                     OVNHA_OK);
}

static enum ovnha_integrity integrity(void)
{
    struct ovnha_db_log log = {.fd = -1};

    return ovnha_integrity_check(&context, 0, &log).integrity;
}

static void test_only_the_file_that_was_put_back_is_complete(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);
    const int original = open(server->database, O_RDONLY | O_CLOEXEC);

    note_file(server);
    delete_file(server);
    crash(server);
    assert_is_expected(server->database);
    assert_int_equal(integrity(), OVNHA_INTEGRITY_INTACT);

    /* While the original is open, no copy gets its inode number. */
    run_program((const char *const[]){"cp", "-a", server->database, expected, NULL});
    assert_int_equal(rename(expected, server->database), 0);
    assert_int_equal(integrity(), OVNHA_INTEGRITY_TORN);
    close(original);
}

static void test_the_file_of_a_compaction_is_held(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);

    tell(server, "ovsdb-server/compact", NULL);
    delete_file(server);
    hold();
    crash(server);
    assert_is_expected(server->database);
}

static void test_a_file_from_before_a_compaction_is_not_put_back(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);

    tell(server, "ovsdb-server/compact", NULL);
    delete_file(server);
    crash(server);
    assert_int_equal(access(server->database, F_OK), -1);
}

static void test_another_file_stays_and_the_deleted_one_is_kept(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);
    char pattern[OVNHA_PATH_SIZE + 8];
    glob_t kept;

    delete_file(server);
    run_program((const char *const[]){"cp", NB_SCHEMA, server->database, NULL});
    crash(server);
    run_program((const char *const[]){"cmp", NB_SCHEMA, server->database, NULL});
    snprintf(pattern, sizeof pattern, "%s/*.db", context.paths.quarantine);
    assert_int_equal(glob(pattern, 0, NULL, &kept), 0);
    assert_is_expected(kept.gl_pathv[0]);
    unlink(kept.gl_pathv[0]);
    rmdir(context.paths.quarantine);
    globfree(&kept);
}

/* Adds a record to the server's file. */
static void insert_row(const struct server *server)
{
    run_program((const char *const[]){
        "ovsdb-client", "transact", server->method,
        "[\"OVN_Northbound\",{\"op\":\"insert\",\"table\":\"Logical_Switch\",\"row\":{}}]",
        NULL});
}

/* The copy takes the place of the server's file, which gets one more record.  Afterwards,
 * `expected` is the server's file. */
static void exchange_file(const struct server *server, const char *copy)
{
    assert_int_equal(rename(server->database, expected), 0);
    run_program((const char *const[]){"cp", copy, server->database, NULL});
    insert_row(server);
}

static void test_a_duplicate_gets_the_later_records(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);

    note_file(server);
    exchange_file(server, expected);
    crash(server);
    assert_is_expected(server->database);
    assert_int_equal(integrity(), OVNHA_INTEGRITY_INTACT);
}

static void test_a_duplicate_that_ends_within_a_record_is_completed(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);

    note_file(server);
    insert_row(server);
    exchange_file(server, expected);
    run_program((const char *const[]){"truncate", "--size=-9", server->database, NULL});
    crash(server);
    assert_is_expected(server->database);
}

static void test_a_duplicate_from_just_after_a_compaction_is_completed(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);

    insert_row(server);
    note_file(server);
    tell(server, "ovsdb-server/compact", NULL);
    hold();
    exchange_file(server, expected);
    crash(server);
    assert_is_expected(server->database);
}

static void assert_crash_changes_nothing(struct server *server)
{
    assert_int_equal(unlink(expected), 0);
    run_program((const char *const[]){"cp", server->database, expected, NULL});
    kill_server(server);
    ovnha_held_file_put_back(&context, 0, false, &held);
    ovnha_held_file_destroy(&held);
    assert_is_expected(server->database);
}

static void test_a_copy_from_before_the_checkpoint_stays(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);
    const off_t size = (off_t)ovnha_database_file_size(server->database);

    insert_row(server);
    note_file(server);
    exchange_file(server, expected);
    assert_int_equal(truncate(server->database, size), 0);
    assert_crash_changes_nothing(server);
}

static void test_a_copy_with_a_record_of_its_own_stays(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);
    char copy[OVNHA_PATH_SIZE + 8];

    note_file(server);
    snprintf(copy, sizeof copy, "%s.copy", expected);
    run_program((const char *const[]){"cp", server->database, copy, NULL});
    run_program((const char *const[]){
        "ovsdb-tool", "transact", copy,
        "[\"OVN_Northbound\",{\"op\":\"insert\",\"table\":\"Address_Set\",\"row\":{}}]",
        NULL});
    exchange_file(server, copy);
    assert_crash_changes_nothing(server);
}

/* The process that copies gets SIGXFSZ. */
static void test_a_crash_during_the_copy_leaves_no_file(void **state)
{
    SKIP_WITHOUT_SERVERS();
    struct server *server = start_and_hold(*state);
    char pattern[OVNHA_PATH_SIZE + 8];
    struct rlimit size, core;
    glob_t left;

    delete_file(server);
    kill_server(server);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &size), 0);
    assert_int_equal(getrlimit(RLIMIT_CORE, &core), 0);
    assert_int_equal(setrlimit(RLIMIT_CORE, &(struct rlimit){0, core.rlim_max}), 0);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){8192, size.rlim_max}), 0);
    ovnha_held_file_put_back(&context, 0, false, &held);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &size), 0);
    ovnha_held_file_destroy(&held);
    snprintf(pattern, sizeof pattern, "%s*", server->database);
    assert_int_equal(glob(pattern, 0, NULL, &left), GLOB_NOMATCH);
    globfree(&left);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_only_the_file_that_was_put_back_is_complete),
        TEST(test_the_file_of_a_compaction_is_held),
        TEST(test_a_file_from_before_a_compaction_is_not_put_back),
        TEST(test_another_file_stays_and_the_deleted_one_is_kept),
        TEST(test_a_duplicate_gets_the_later_records),
        TEST(test_a_duplicate_that_ends_within_a_record_is_completed),
        TEST(test_a_duplicate_from_just_after_a_compaction_is_completed),
        TEST(test_a_copy_from_before_the_checkpoint_stays),
        TEST(test_a_copy_with_a_record_of_its_own_stays),
        TEST(test_a_crash_during_the_copy_leaves_no_file),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
