/* SPDX-License-Identifier: Apache-2.0 */
/* The released feeders have another kind of hashes, which this one must never compare
 * with its own. */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "feeder/answer.h"
#include "feeder/answer_command.h"
#include "feeder/compare.h"
#include "feeder/kept.h"
#include "libovnha/base/cleanup.h"

constexpr size_t PATH_SIZE = 4096;
constexpr size_t LINE_SIZE = 8192;

static char *locate(const char *name, char path[PATH_SIZE])
{
    const char *srcdir = getenv("OVNHA_SRCDIR");

    snprintf(path, PATH_SIZE, "%s/tests/released/%s", srcdir ? srcdir : ".", name);
    return path;
}

/* Returns the questions of 1.4.0 as an array of strings. */
static json_t *read_questions(void)
{
    char path[PATH_SIZE], line[LINE_SIZE];
    OVNHA_AUTO_FCLOSE FILE *messages = fopen(locate("1.4.0/feeder-messages", path), "re");
    json_t *questions = json_array();

    assert_non_null(messages);
    while (fgets(line, sizeof line, messages)) {
        if (line[0] != '#') {
            json_array_append_new(questions, json_string(line));
        }
    }
    assert_int_equal(json_array_size(questions), 2); /* one for each topic */
    return questions;
}

/* Returns the output of `ovnha-feeder --answer`, which must succeed. */
static json_t *run_answer(const char *question)
{
    const struct feeder_options options = {
        .question = question, .database = "/nonexistent", .server = "/nonexistent"};
    OVNHA_AUTO_FCLOSE FILE *output = tmpfile();
    OVNHA_AUTO_CLOSE const int saved = dup(STDOUT_FILENO);

    assert_non_null(output);
    assert_int_equal(fflush(stdout), 0);
    assert_int_equal(dup2(fileno(output), STDOUT_FILENO), STDOUT_FILENO);
    const int code = feeder_answer_command(&options);

    assert_int_equal(dup2(saved, STDOUT_FILENO), STDOUT_FILENO);
    assert_int_equal(code, EXIT_SUCCESS);
    assert_int_equal(fseek(output, 0, SEEK_SET), 0);
    return json_loadf(output, 0, nullptr);
}

/* After a refusal with its `id` and without `retry`, 1.4.0 fetches every row. */
static void questions_of_1_4_0_are_refused_for_good(void **)
{
    json_auto_t *questions = read_questions();

    for (size_t i = 0; i < json_array_size(questions); i++) {
        const char *text = json_string_value(json_array_get(questions, i));
        json_auto_t *question = json_loads(text, 0, nullptr);
        json_auto_t *answer = run_answer(text);
        const char *reason;
        json_t *id;
        int retry;

        assert_int_equal(json_unpack(answer, "{s:o, s:s, s:b !}", "id", &id, "refused",
                                     &reason, "retry", &retry),
                         0);
        assert_true(json_equal(id, json_object_get(question, "id")));
        assert_non_null(strstr(reason, "other hashes"));
        assert_false(retry);
    }
}

/* 1.4.0 answers only questions of its own format.  Its daemon reports that there is no
 * answer to any other. */
static void without_an_answer_of_1_4_0_every_row_is_fetched(void **)
{
    json_auto_t *questions = read_questions();
    json_auto_t *released =
        json_loads(json_string_value(json_array_get(questions, 0)), 0, nullptr);
    struct feeder_compare compare = {0};
    struct feeder_rows rows = {0};
    struct ovnha_err why;

    feeder_compare_start(&compare, 0);
    json_auto_t *present = json_loads(compare.open, 0, nullptr);

    assert_true(json_integer_value(json_object_get(present, "format")) >
                json_integer_value(json_object_get(released, "format")));
    feeder_compare_receive(&compare, nullptr);
    assert_int_equal(feeder_compare_evaluate(&compare, &rows, &why), FEEDER_FETCH_ALL);
    feeder_compare_free(&compare);
}

/* Creates the copy from a template of mkstemp(), so only its owner can access it. */
static void copy_file(const char *name, char *copy)
{
    char path[PATH_SIZE], bytes[LINE_SIZE];
    OVNHA_AUTO_FCLOSE FILE *file = fopen(locate(name, path), "re");
    OVNHA_AUTO_CLOSE const int fd = mkstemp(copy);

    assert_non_null(file);
    for (size_t n; (n = fread(bytes, 1, sizeof bytes, file)) > 0;) {
        assert_int_equal(write(fd, bytes, n), n);
    }
}

/* Both released files are for this key and this database. */
static void replace_kept_hashes(const char *name)
{
    static struct feeder_file file;
    char hashes[] = "/tmp/ovnha-hashes-XXXXXX", database[PATH_SIZE];
    struct feeder_question question = {.topic = FEEDER_SUMS, .buckets.n = 32};
    json_auto_t *text = json_string("21zhRQGQWh9o/MgkBgu7CA==");
    size_t key_size;
    OVNHA_AUTO_FREE uint8_t *key = feeder_bytes_from_json(text, &key_size);
    uint8_t found[FEEDER_KEY_SIZE];

    memcpy(question.key, key, sizeof question.key);
    copy_file(name, hashes);
    assert_false(feeder_kept_find_key(hashes, found));

    locate("1.1.0/host/var/lib/ovn/ovnsb_db.db", database);
    assert_true(feeder_file_open(&file, database, nullptr, key));
    file.kept = hashes;
    json_auto_t *scanned = feeder_answer(&question, &file);

    assert_non_null(json_object_get(scanned, "sums"));
    assert_null(json_object_get(scanned, "kept"));
    assert_int_equal(feeder_keep_hashes(&file, key), OVNHA_OK);
    assert_true(feeder_kept_find_key(hashes, found));
    json_auto_t *kept = feeder_answer(&question, &file);

    assert_int_equal(json_object_del(kept, "kept"), 0);
    assert_true(json_equal(kept, scanned));
    feeder_file_close(&file);
    assert_int_equal(unlink(hashes), 0);
}

static void kept_hashes_of_format_1_are_replaced(void **)
{
    replace_kept_hashes("1.1.0/host/run/ovnha/ovndb/sb-hashes.0");
}

static void kept_hashes_of_format_2_are_replaced(void **)
{
    replace_kept_hashes("1.2.0/host/run/ovnha/ovndb/sb-hashes.0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(questions_of_1_4_0_are_refused_for_good),
        cmocka_unit_test(without_an_answer_of_1_4_0_every_row_is_fetched),
        cmocka_unit_test(kept_hashes_of_format_1_are_replaced),
        cmocka_unit_test(kept_hashes_of_format_2_are_replaced),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
