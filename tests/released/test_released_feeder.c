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

#include <cmocka.h>

#include "feeder/answer.h"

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

static void replay(const char *database, const char *asked, const char *answered)
{
    static struct feeder_question question;
    static struct feeder_file file;

    assert_true(feeder_question_parse(asked, &question));
    char *text = feeder_question_format(&question);

    assert_same_message(asked, json_loads(text, 0, NULL));
    free(text);
    assert_true(feeder_file_open(&file, database, NULL, question.key));
    assert_same_message(answered, feeder_answer(&question, &file));
    feeder_file_close(&file);
}

static void test_messages(void **state)
{
    char path[PATH_SIZE], line[LINE_SIZE], answer[LINE_SIZE];
    FILE *messages = fopen(locate(*state, ".", "feeder-messages", path), "r");
    size_t n = 0;

    assert_non_null(messages);
    while (fgets(line, sizeof line, messages)) {
        if (line[0] != '#') {
            char *question = line;
            const char *name = strsep(&question, " ");

            assert_non_null(fgets(answer, sizeof answer, messages));
            replay(locate(*state, "host/var/lib/ovn", name, path), question, answer);
            n++;
        }
    }
    fclose(messages);
    assert_int_equal(n, 4); /* both topics, for both databases */
}

int main(void)
{
    static char version[] = "0.4.0";
    const struct CMUnitTest tests[] = {cmocka_unit_test_prestate(test_messages, version)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
