/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that a failed request for a gate's status is logged, but only once. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/host/service/gate_requests.h"
#include "tests/lib/mock.h"

static const struct answer {
    const char *text;
    enum ovnha_result result;
    int n_lines;
} *answer;

static int n_lines;

MOCK(enum ovnha_result, ovnha_ask_daemon, const char *control,
     const struct ovnha_unixctl_command *commands, size_t n, char **reply,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)control;
    (void)commands;
    (void)n;
    (void)deadline;
    if (answer->result != OVNHA_OK) {
        return ovnha_fail(err, answer->result, "%s", answer->text);
    }
    *reply = strdup(answer->text);
    return OVNHA_OK;
}

static void count_line(int priority, const char *function, const char *file,
                       unsigned line, const char *text)
{
    (void)priority;
    (void)function;
    (void)file;
    (void)line;
    n_lines += strstr(text, answer->text) != NULL;
}

static void each_new_cause_is_logged_once(void **state)
{
    static const struct answer answers[] = {
        {"timed out", OVNHA_ERR_TIMEOUT, 1},        {"{}", OVNHA_OK, 0},
        {"timed out", OVNHA_ERR_TIMEOUT, 1},        {"end of file", OVNHA_ERR_LOST, 1},
        {"unknown command", OVNHA_ERR_REFUSED, 1},  {"not JSON", OVNHA_OK, 1},
        {"no such file", OVNHA_ERR_UNAVAILABLE, 0},
    };
    static const struct ovnha_invocation invocation;
    static struct ovnha_context context = {.paths.state_dir = "/nonexistent"};

    (void)state;
    context.params.settings.db[0].database = &ovnha_databases[0];
    ovnha_log_begin(&invocation, count_line);
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        answer = &answers[i];
        n_lines = 0;
        for (int k = 0; k < 3; k++) {
            json_t *status;
            const enum ovnha_result result =
                ovnha_gate_ask_status(&context, 0, &status, ovnha_now());

            assert_int_equal(result == OVNHA_OK, status != NULL);
            json_decref(status);
        }
        assert_int_equal(n_lines, answer->n_lines);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_new_cause_is_logged_once)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
