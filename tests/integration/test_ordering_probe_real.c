/* SPDX-License-Identifier: Apache-2.0 */
/* The probe passes with the installed ovsdb-server, and finds each kind of violation. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "agent/host/checks/ordering_probe.h"
#include "gate/round.h"

#define LIMIT_MS 60000

_Static_assert(OVNHA_ORDERING_PADDING == GATE_REPLICA_BATCH,
               "the probe must send what the gate sends");

static char *original_path;

static int restore_path(void **state)
{
    (void)state;
    return setenv("PATH", original_path, 1);
}

static void assert_probe(unsigned padding, enum ovnha_result expected, const char *text)
{
    struct ovnha_err err = {""};
    const enum ovnha_result result =
        ovnha_ordering_probe(padding, ovnha_deadline_after(ovnha_now(), LIMIT_MS), &err);

    if (result != expected || !strstr(err.text, text)) {
        fail_msg("result %d: %s", result, err.text);
    }
}

static void test_the_installed_server_passes(void **state)
{
    (void)state;
    assert_probe(OVNHA_ORDERING_PADDING, OVNHA_OK, "");
}

/* This is what a server would do that takes more messages at once. */
static void test_too_little_padding_is_found(void **state)
{
    (void)state;
    assert_probe(0, OVNHA_ERR_CONFLICT, "after an update that it could not write");
}

static void test_reordering_servers_are_found(void **state)
{
    static const char *const cases[][2] = {
        {"unwritten", "replies before it has written"},
        {"early-echo", "before it has sent all earlier updates"},
        {"unlimited", "reveals a transaction that it could not write"},
        {"unwritten-replica", "before it has written an earlier update"},
    };
    char *path;

    (void)state;
    assert_true(asprintf(&path, "%s/tests/lib/reordering:%s", getenv("OVNHA_SRCDIR"),
                         original_path) > 0);
    setenv("PATH", path, 1);
    free(path);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        setenv("OVNHA_TEST_FAULT", cases[i][0], 1);
        assert_probe(OVNHA_ORDERING_PADDING, OVNHA_ERR_CONFLICT, cases[i][1]);
    }
}

static void test_a_missing_server_is_no_violation(void **state)
{
    (void)state;
    setenv("PATH", "/nonexistent", 1);
    assert_probe(OVNHA_ORDERING_PADDING, OVNHA_ERR_MISSING, "ovsdb");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_installed_server_passes),
        cmocka_unit_test(test_too_little_padding_is_found),
        cmocka_unit_test_teardown(test_reordering_servers_are_found, restore_path),
        cmocka_unit_test_teardown(test_a_missing_server_is_no_violation, restore_path),
    };

    if (ovnha_ordering_probe(0, ovnha_deadline_after(ovnha_now(), LIMIT_MS), NULL) ==
        OVNHA_ERR_MISSING) {
        puts("1..0 # SKIP ovsdb-server is not installed");
        return 0;
    }
    const char *path = getenv("PATH");

    original_path = strdup(path ? path : "");
    return cmocka_run_group_tests(tests, NULL, NULL);
}
