/* SPDX-License-Identifier: Apache-2.0 */
/* The feeder asks and answers as the released one does.  Otherwise a replica fetches
 * every row while the nodes run different versions. */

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
#include "feeder/kept.h"

#define PATH_SIZE 4096
#define LINE_SIZE 8192

static char *locate(const char *version, const char *directory, const char *name,
                    char path[PATH_SIZE])
{
    const char *srcdir = getenv("OVNHA_SRCDIR");

    snprintf(path, PATH_SIZE, "%s/tests/released/%s/%s/%.64s", srcdir ? srcdir : ".",
             version, directory, name);
    return path;
}

/* Takes over `present`. */
static void assert_same_message(const char *text, json_t *present)
{
    json_t *released = json_loads(text, 0, NULL);

    if (!json_equal(released, present)) {
        fail_msg("released: %spresent: %s", text, feeder_json_to_line(present));
    }
    json_decref(released);
    json_decref(present);
}

/* `kept` is the path of kept hashes, or NULL. */
static void replay(const char *database, const char *kept, const char *asked,
                   const char *answered)
{
    static struct feeder_question question;
    static struct feeder_file file;

    assert_true(feeder_question_parse(asked, &question));
    char *text = feeder_question_format(&question);

    assert_same_message(asked, json_loads(text, 0, NULL));
    free(text);
    assert_true(feeder_file_open(&file, database, NULL, question.key));
    file.kept = kept;
    assert_same_message(answered, feeder_answer(&question, &file));
    feeder_file_close(&file);
}

/* Returns the number of questions. */
static size_t replay_all(const char *version, const char *kept)
{
    char path[PATH_SIZE], line[LINE_SIZE], answer[LINE_SIZE];
    FILE *messages = fopen(locate(version, ".", "feeder-messages", path), "r");
    size_t n = 0;

    assert_non_null(messages);
    while (fgets(line, sizeof line, messages)) {
        if (line[0] != '#') {
            char *question = line;
            const char *name = strsep(&question, " ");

            assert_non_null(fgets(answer, sizeof answer, messages));
            replay(locate(version, "host/var/lib/ovn", name, path), kept, question,
                   answer);
            n++;
        }
    }
    fclose(messages);
    return n;
}

static void messages_of_0_4_0(void **state)
{
    (void)state;
    assert_int_equal(replay_all("0.4.0", NULL), 4); /* both topics, for both databases */
}

/* Creates the copy from a template of mkstemp(), so only its owner can access it. */
static void copy_start(const char *path, size_t size, char *copy)
{
    FILE *file = fopen(path, "re");
    char *bytes = malloc(size);
    const int fd = mkstemp(copy);

    assert_non_null(file);
    assert_int_equal(fread(bytes, 1, size, file), size);
    assert_int_equal(write(fd, bytes, size), size);
    assert_int_equal(close(fd), 0);
    free(bytes);
    fclose(file);
}

/* The released hashes are ignored and replaced.  They cover the records up to `hashed`,
 * so new hashes of those records must give the same answers.  The database, the key and
 * the messages are always those of 1.1.0. */
static void replace_kept_hashes(const char *version, size_t size)
{
    static const size_t hashed = 81109;
    static struct feeder_file file;
    char hashes[] = "/tmp/ovnha-hashes-XXXXXX", database[] = "/tmp/ovnha-sb-XXXXXX";
    char path[PATH_SIZE];
    json_t *text = json_string("21zhRQGQWh9o/MgkBgu7CA==");
    size_t key_size;
    uint8_t *key = feeder_bytes_from_json(text, &key_size), found[FEEDER_KEY_SIZE];

    copy_start(locate(version, "host/run/ovnha/ovndb", "sb-hashes.0", path), size,
               hashes);
    copy_start(locate("1.1.0", "host/var/lib/ovn", "ovnsb_db.db", path), hashed,
               database);
    assert_false(feeder_kept_find_key(hashes, found));

    assert_true(feeder_file_open(&file, database, NULL, key));
    file.kept = hashes;
    assert_int_equal(feeder_keep_hashes(&file, key), OVNHA_OK);
    feeder_file_close(&file);
    assert_true(feeder_kept_find_key(hashes, found));
    assert_int_equal(replay_all("1.1.0", hashes), 2);

    assert_int_equal(unlink(hashes), 0);
    assert_int_equal(unlink(database), 0);
    free(key);
    json_decref(text);
}

static void messages_and_kept_hashes_of_1_1_0(void **state)
{
    (void)state;
    replace_kept_hashes("1.1.0", 8228);
}

static void kept_hashes_of_1_2_0(void **state)
{
    (void)state;
    replace_kept_hashes("1.2.0", 8236);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(messages_of_0_4_0),
        cmocka_unit_test(messages_and_kept_hashes_of_1_1_0),
        cmocka_unit_test(kept_hashes_of_1_2_0),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
