/* SPDX-License-Identifier: Apache-2.0 */
/* Detection of resyncs in a database file, and retention of previous files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "libovnha/copies/previous.h"
#include "libovnha/copies/resync.h"
#include "libovnha/base/digest.h"

/*
 * Resyncs.
 */

#define GENERATION_1 "11111111-1111-4111-8111-111111111111"
#define GENERATION_2 "22222222-2222-4222-8222-222222222222"
#define MARKER(RESOURCE, UUID)                                                           \
    "{\"NB_Global\":{\"g\":{\"external_ids\":[\"map\",[[\"ovnha-" RESOURCE               \
    "-generation\",\"" UUID "\"]]]}}}"
#define RESET                                                                            \
    "{\"_date\":1700000000999,\"ACL\":{\"a\":null,\"b\":null},\"_is_diff\":true,"        \
    "\"NB_Global\":{\"g\":null}}"

static struct ovnha_db_log db_log;
static FILE *stream;

/* Returns the offset of the record. */
static off_t append(const char *json)
{
    const off_t offset = db_log.size;
    uint8_t digest[SHA1_DIGEST_SIZE];
    struct sha1_ctx sha1;

    sha1_init(&sha1);
    sha1_update(&sha1, strlen(json), (const uint8_t *)json);
    sha1_update(&sha1, 1, (const uint8_t *)"\n");
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    fprintf(stream, "OVSDB JSON %zu ", strlen(json) + 1);
    for (size_t i = 0; i < sizeof digest; i++) {
        fprintf(stream, "%02x", digest[i]);
    }
    fprintf(stream, "\n%s\n", json);
    fflush(stream);
    db_log = (struct ovnha_db_log){.fd = fileno(stream), .size = ftello(stream)};
    return offset;
}

static int open_file(void **state)
{
    (void)state;
    stream = tmpfile();
    if (!stream) {
        return -1;
    }
    append("{\"name\":\"OVN_Northbound\"}");
    return 0;
}

static int close_file(void **state)
{
    (void)state;
    db_log.size = 0;
    return fclose(stream);
}

static void test_each_reset_is_found_once(void **state)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync;
    char generation[OVNHA_UUID_SIZE];

    (void)state;
    append(MARKER("ovndb", GENERATION_2));
    append(MARKER("ovndb", GENERATION_1));
    append(MARKER("other", GENERATION_2));
    const off_t first = append(RESET);

    append(MARKER("ovndb", GENERATION_2));
    assert_true(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
    assert_int_equal(resync.offset, first);
    assert_int_equal(resync.rows, 3);
    assert_int_equal(resync.time, 1700000000);
    ovnha_resync_generation(&db_log, &resync, "ovndb", generation);
    assert_string_equal(generation, GENERATION_1);
    ovnha_resync_generation(&db_log, &resync, "unknown", generation);
    assert_string_equal(generation, "");
    assert_false(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));

    const off_t second = append(RESET);

    assert_true(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
    assert_int_equal(resync.offset, second);
}

static void test_transactions_are_not_resets(void **state)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync;

    (void)state;
    append("{\"ACL\":{\"a\":null}}");
    append("{\"NB_Global\":{\"g\":null},\"ACL\":{\"a\":{}}}");
    append("{\"NB_Global\":{\"g\":null,\"h\":{\"name\":\"x\"}}}");
    append("{\"_comment\":\"\\\",\\\"NB_Global\\\":{\\\"g\\\":null}\",\"ACL\":{\"a\":"
           "null}}");
    assert_false(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
    assert_int_equal(last.end, db_log.size);
}

/* Returns the end of the bytes that the last resync's previous file leaves out. */
static off_t obsolete_end(void)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync = {0}, next;
    off_t begin, end;

    while (ovnha_resync_next(&db_log, "NB_Global", &last, &next)) {
        resync = next;
    }
    ovnha_resync_find_obsolete(&db_log, "NB_Global", &resync, &begin, &end);
    return end;
}

static void test_records_before_an_earlier_reset_are_left_out(void **state)
{
    static const char all[] = "{\"ACL\":{\"a\":{},\"b\":{}},\"NB_Global\":{\"g\":{}}}";

    (void)state;
    append(all);
    append(RESET);
    assert_int_equal(obsolete_end(), 0);

    const off_t reload = append(all);

    append(RESET);
    assert_int_equal(obsolete_end(), reload);

    /* A client deletes the root row, and row "b" survives that. */
    append(all);
    append("{\"NB_Global\":{\"g\":null}}");
    append("{\"NB_Global\":{\"g\":{}},\"ACL\":{\"a\":{\"name\":\"b\"}}}");
    append(RESET);
    assert_int_equal(obsolete_end(), 0);
}

static void test_incomplete_reset_is_found_later(void **state)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync;

    (void)state;
    append(RESET);
    const off_t size = db_log.size;

    db_log.size = size - 5;
    assert_false(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
    db_log = (struct ovnha_db_log){.fd = db_log.fd, .size = size};
    assert_true(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
}

static void test_damage_does_not_hide_a_reset(void **state)
{
    struct ovnha_db_record last = {0};
    struct ovnha_resync resync;

    (void)state;
    const off_t damaged = append("{\"ACL\":{\"a\":{}}}");
    const off_t reset = append(RESET);

    assert_int_equal(pwrite(db_log.fd, "x", 1, damaged), 1);
    assert_true(ovnha_resync_next(&db_log, "NB_Global", &last, &resync));
    assert_int_equal(resync.offset, reset);
}

/*
 * Retention.
 */

#define HOUR 3600
#define DAY  86400

static struct ovnha_kept_list list;
static uint64_t budget;
static time_t now;

static int reset_list(void **state)
{
    (void)state;
    list.n = 0;
    budget = UINT64_MAX;
    now = 1700000000;
    return 0;
}

static void trim(void)
{
    const struct ovnha_kept_limits limits = {.budget = budget, .now = now};
    size_t n = 0;

    ovnha_previous_retain(&list, &limits);
    for (size_t i = 0; i < list.n; i++) {
        if (list.file[i].is_retained) {
            list.file[n++] = list.file[i];
        }
    }
    list.n = n;
}

/* A resync 'seconds' after the last.  A row takes one byte.  Returns the time. */
static time_t add(const char *db, int seconds, uint64_t rows)
{
    struct ovnha_kept_file file = {
        .database = ovnha_database_find(db), .size = rows, .rows = rows};

    now += seconds;
    file.time = now;
    ovnha_previous_name_next(&list, "/previous", &file);
    assert_true(ovnha_kept_insert(&list, &file));
    trim();
    return now;
}

static void add_many(int n, int seconds, uint64_t rows)
{
    while (n-- > 0) {
        add("nb", seconds, rows);
    }
}

static bool has(time_t time)
{
    for (size_t i = 0; i < list.n; i++) {
        if (list.file[i].time == time) {
            return true;
        }
    }
    return false;
}

static void test_the_last_files_are_kept(void **state)
{
    (void)state;
    const time_t southbound = add("sb", 0, 100);

    add_many(20, DAY, 100);
    assert_int_equal(list.n, OVNHA_PREVIOUS_MAX + 1);
    for (time_t i = 0; i < OVNHA_PREVIOUS_MAX; i++) {
        assert_true(has(now - i * DAY));
    }
    assert_true(has(southbound));
}

static void test_a_series_does_not_displace_its_first_file(void **state)
{
    (void)state;
    add_many(10, DAY, 100);
    const time_t good = add("nb", HOUR, 100);

    add_many(5000, 10, 100);
    assert_true(has(good));
    assert_true(has(now));
}

static void test_a_small_loss_within_a_series_is_covered(void **state)
{
    (void)state;
    add_many(10, DAY, 2000);
    add_many(10, 10, 2000);
    const time_t good = add("nb", 10, 2000);

    add_many(100, 10, 1999);
    assert_true(has(good));
}

static void test_a_larger_file_has_priority_until_it_has_aged(void **state)
{
    (void)state;
    add("nb", 0, 10);
    const time_t good = add("nb", 1, 1000);

    add("nb", 1, 900);
    add_many(6 * 24, HOUR, 10);
    assert_true(has(good));
    add_many(2 * 24, HOUR, 10);
    assert_false(has(good));
}

static void test_the_newest_is_kept_when_the_clock_goes_back(void **state)
{
    (void)state;
    add_many(10, DAY, 100);
    assert_true(has(add("nb", -100 * DAY, 100)));
}

static void test_the_budget_goes_to_the_most_valuable_files(void **state)
{
    (void)state;
    budget = 1005;
    const time_t good = add("nb", 0, 1000);

    assert_false(has(add("nb", 1, 10)));
    assert_false(has(add("sb", 1, 5000)));
    assert_true(has(good));
    assert_true(has(add("nb", 1, 990)));
    assert_int_equal(list.n, 1);
    budget = 0;
    trim();
    assert_int_equal(list.n, 0);
}

static void test_a_large_database_keeps_two_files(void **state)
{
    (void)state;
    add_many(5, HOUR, 82000000);
    assert_int_equal(list.n, 2);
    assert_true(has(now));
}

static void create(const char *path)
{
    FILE *file = fopen(path, "w");

    assert_non_null(file);
    fputs("12345", file);
    assert_int_equal(fclose(file), 0);
}

static void list_store(enum ovnha_kept_store store, const char *directory)
{
    list.n = 0;
    assert_int_equal(ovnha_kept_list_store(store, directory, NULL, &list, NULL),
                     OVNHA_OK);
}

static void test_the_name_holds_the_metadata(void **state)
{
    char directory[] = "/tmp/ovnha-previous-XXXXXX", other[600];
    struct ovnha_kept_file file = {.database = ovnha_database_find("ic-nb"),
                                   .rows = 7,
                                   .time = now,
                                   .generation = GENERATION_1};

    (void)state;
    assert_non_null(mkdtemp(directory));
    ovnha_previous_name_next(&list, directory, &file);
    snprintf(other, sizeof other, "%s.saved", file.path);
    create(file.path);
    create(other);
    list_store(OVNHA_KEPT_PREVIOUS, directory);
    assert_int_equal(unlink(file.path) | unlink(other) | rmdir(directory), 0);
    assert_int_equal(list.n, 1);
    assert_string_equal(list.file[0].database->name, "ic-nb");
    assert_string_equal(list.file[0].path, file.path);
    assert_string_equal(list.file[0].generation, GENERATION_1);
    assert_int_equal(list.file[0].size, 5);
    assert_int_equal(list.file[0].rows, 7);
    assert_int_equal(list.file[0].time, now);
    list_store(OVNHA_KEPT_PREVIOUS, directory);
    assert_int_equal(list.n, 0);
}

#define FILE_TEST(NAME) cmocka_unit_test_setup_teardown(NAME, open_file, close_file)
#define LIST_TEST(NAME) cmocka_unit_test_setup(NAME, reset_list)

int main(void)
{
    const struct CMUnitTest tests[] = {
        FILE_TEST(test_each_reset_is_found_once),
        FILE_TEST(test_transactions_are_not_resets),
        FILE_TEST(test_records_before_an_earlier_reset_are_left_out),
        FILE_TEST(test_incomplete_reset_is_found_later),
        FILE_TEST(test_damage_does_not_hide_a_reset),
        LIST_TEST(test_the_last_files_are_kept),
        LIST_TEST(test_a_series_does_not_displace_its_first_file),
        LIST_TEST(test_a_small_loss_within_a_series_is_covered),
        LIST_TEST(test_a_larger_file_has_priority_until_it_has_aged),
        LIST_TEST(test_the_newest_is_kept_when_the_clock_goes_back),
        LIST_TEST(test_the_budget_goes_to_the_most_valuable_files),
        LIST_TEST(test_a_large_database_keeps_two_files),
        LIST_TEST(test_the_name_holds_the_metadata),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
