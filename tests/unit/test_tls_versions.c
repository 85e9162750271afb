/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/host/service/tls_versions.h"

static void test_current_versions_are_unchanged(void **state)
{
    static const char *const settings[] = {
        "", "TLSv1.2", "TLSv1.3", "TLSv1.2+", "TLSv1.2,TLSv1.3", "TLSv1.2-TLSv1.3"};

    (void)state;
    for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
        assert_null(ovnha_tls_versions_without_obsolete(settings[i]));
    }
}

static void test_obsolete_versions_are_left_out(void **state)
{
    static const char *const cases[][2] = {
        {"TLSv1,TLSv1.1,TLSv1.2", "TLSv1.2"},
        {"TLSv1.3,TLSv1", "TLSv1.3"},
        {"TLSv1.2,TLSv1.1,TLSv1.3", "TLSv1.2,TLSv1.3"},
        {"TLSv1-TLSv1.2", "TLSv1.2"},
        {"TLSv1.1-TLSv1.3", "TLSv1.2,TLSv1.3"},
        {"TLSv1+", "TLSv1.2+"},
        {"TLSv1.1+", "TLSv1.2+"},
        {"TLSv1,TLSv1.1", "TLSv1.2+"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *reduced = ovnha_tls_versions_without_obsolete(cases[i][0]);

        assert_string_equal(reduced ? reduced : "unchanged", cases[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_current_versions_are_unchanged),
        cmocka_unit_test(test_obsolete_versions_are_left_out),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
