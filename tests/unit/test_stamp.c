/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/base/stamp.h"

#define NOW 1795280400 /* 2026-11-21 17:00:00 UTC, 18:00:00 here */

static void test_of_logs_and_rules(void **state)
{
    static const struct {
        const char *text;
        int64_t before; /* now, in milliseconds */
        bool coarse;
        const char *rest;
    } cases[] = {
        {"2026-11-21T16:59:00Z", 60000, true, ""},
        {"2026-11-21 16:59:00Z", 60000, true, ""},
        {"2026-11-21T17:59:00", 60000, true, ""},
        {"2026-11-21 17:59:00+01:00", 60000, true, ""},
        {"2026-11-21 17:59:00 +01:00", 60000, true, ""},
        {"2026-11-21 15:29:00 -01:30", 60000, true, ""},
        {"2026-11-21T16:59:00.250000+0000 node1", 59750, false, " node1"},
        {"2026-11-21T17:59:00 -node", 60000, true, " -node"},
        {"Nov 21 17:59:00.004 node1", 59996, false, " node1"},
        {"Nov 21 17:59:00 node1", 60000, true, " node1"},
        {"Nov 22 17:00:00", -82800000, true, ""},
        {"Nov 23 17:00:00", 363LL * 86400000 + 3600000, true, ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ovnha_stamp stamp;
        const char *rest = ovnha_stamp_read(cases[i].text, NOW, &stamp);

        if (!rest || strcmp(rest, cases[i].rest) != 0 ||
            stamp.at != NOW * 1000LL - cases[i].before ||
            stamp.coarse != cases[i].coarse) {
            fail_msg("%s: %lld before, and '%s'", cases[i].text,
                     (long long)(NOW * 1000LL - stamp.at), rest ? rest : "(none)");
        }
    }
}

static void test_none(void **state)
{
    static const char *const texts[] = {"",         "soon",       "Nov",
                                        "16:59:00", "2026-11-21", "2026-11-21T16:59",
                                        "2026-02-30T16:59:00Z"};
    struct ovnha_stamp stamp;

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (ovnha_stamp_read(texts[i], NOW, &stamp)) {
            fail_msg("'%s' is one", texts[i]);
        }
    }
}

static void test_of_people(void **state)
{
    static const struct {
        const char *text;
        int64_t before; /* now, in seconds */
    } cases[] = {
        {"90s", 90},
        {"10min", 600},
        {"10m", 600},
        {"2h", 7200},
        {"7d", 7 * 86400},
        {"17:30", 1800},
        {"17:59:30", 30},
        {"9:30", 8 * 3600 + 1800},
        {"2026-11-21 UTC", 17 * 3600},
        {"2026-11-21 +01:00", 18 * 3600},
        {"2026-11-21", 18 * 3600},
        {"2026-11-21 17:30", 1800},
        {"2026-11-20 18:00:01", 86399},
        {"2026-11-20T18:00:01", 86399},
        {"20 min ago", 1200},
        {"1 Hour ago", 3600},
        {"1h 30min", 5400},
        {"2 days", 2 * 86400},
        {"2026-11-21T17:30", 1800},
        {"2026-11-21T16:30Z", 1800},
        {"2026-11-21T11:30:00-05:00", 1800},
        {"2026-11-21 22:00:00 +0530", 1800},
        {"20261121T163000Z", 1800},
        {"16:30 UTC", 1800},
        {"17:30 CET", 1800},
        {"01:30+09:00", 1800},
        {"23:30+09:00", 9000}, /* it is 02:00 of the next day there */
        {"19:00", -3600},
        {"today 03:00", 15 * 3600},
        {"yesterday 18:00", 86400},
        {"2026-11-21 17:30:00 CET (+01:00)", 1800},
        {"2026-11-21 11:30:00.000 EST (-05:00)", 1800},
        {"2026-11-21 20:30:00 +04 (+04:00)", 1800},
        {"Sat 2026-11-21 17:30:00 CET", 1800},
        {"Nov 21 17:30:00", 1800},
        {"Nov  1 18:00", 20 * 86400},
        {"Dec 21 18:00:00", 335 * 86400},
    };
    static const char *const none[] = {
        "",      "noon",  "2",          "2w",        "-2h",    "9999999999d", "17:30 or so",
        "ago",   "2 ago", "2026-02-30", "17:30 EST", "17:30+", "25:00",       "2h ago 3h",
        "Feb 30 18:00:00", "17:30 CET (+01:00", "17:30 CET ()", "17:30.5", "today",
        "Nov 21", "UTC", "17:30\xff", "soon 1 17:30",
        "2026-11-21 17.30 CET (+01:00)"};
    static const char *const impossible[] = {"2026-02-29", "2026-13-01 10:00", "Apr 31 10:00",
                                             "2026-11-21T24:30Z", "17:60"};
    int64_t at;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (!ovnha_stamp_read_since(cases[i].text, NOW, &at, NULL) ||
            at != (NOW - cases[i].before) * 1000) {
            fail_msg("%s: %lld s before", cases[i].text, (long long)(NOW - at / 1000));
        }
    }
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++) {
        if (ovnha_stamp_read_since(none[i], NOW, &at, NULL)) {
            fail_msg("'%s' is one", none[i]);
        }
    }
    for (size_t i = 0; i < sizeof impossible / sizeof impossible[0]; i++) {
        struct ovnha_err err = {};

        assert_false(ovnha_stamp_read_since(impossible[i], NOW, &at, &err));
        assert_string_equal(err.text, "there is no such date or time of day");
    }
}

static void test_with_zone(void **state)
{
    char text[OVNHA_STAMP_ZONED_SIZE];
    int64_t at;

    (void)state;
    assert_string_equal(ovnha_stamp_zoned(NOW * 1000LL, text),
                        "2026-11-21 18:00:00 CET (+01:00)");
    assert_string_equal(ovnha_stamp_iso(NOW * 1000LL + 40, text),
                        "2026-11-21T18:00:00.040+01:00");
    assert_true(ovnha_stamp_read_since(text, 0, &at, NULL));
    assert_int_equal(at, NOW * 1000LL + 40);
    assert_true(ovnha_stamp_read_since("2026-11-21T17:00:00,123456789+00:00", 0, &at, NULL));
    assert_int_equal(at, NOW * 1000LL + 123);

    static const char york[] = "EST5EDT,M3.2.0,M11.1.0", cuba[] = "CST5CDT,M3.2.0/0,M11.1.0/1";
    static const struct {
        const char *zone, *given, *result; /* the time, or a part of the error */
    } changes[] = {
        {york, "01:30", "use 2026-11-01T01:30:00-04:00 or 2026-11-01T01:30:00-05:00"},
        {york, "Nov 1 01:00", "occurs twice"},
        {york, "00:59:59", "2026-11-01T00:59:59-04:00"},
        {york, "02:00", "2026-11-01T02:00:00-05:00"},
        {york, "2026-11-01T01:30:00-05:00", "2026-11-01T01:30:00-05:00"},
        {york, "2026-03-08 02:30", "does not exist"},
        {cuba, "2026-03-08 00:30", "does not exist"},
        {cuba, "2026-03-08", "2026-03-08T01:00:00-04:00"},
        {cuba, "2026-11-01", "2026-11-01T00:00:00-04:00"},
        {"AAA-10:30BBB-11,M10.1.0,M4.1.0", "2026-10-04 02:15", "does not exist"},
    };

    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        struct ovnha_err err = {.text = ""};

        setenv("TZ", changes[i].zone, 1);
        tzset();
        if (ovnha_stamp_read_since(changes[i].given, NOW - 20 * 86400, &at, &err)) {
            assert_string_equal(ovnha_stamp_iso(at, text), changes[i].result);
        } else if (changes[i].result[0] == '2' || !strstr(err.text, changes[i].result)) {
            fail_msg("%s: %s", changes[i].given, err.text);
        }
    }
    setenv("TZ", "CET-1", 1);
    tzset();
}

/* What is written to a rule is read from it. */
static void test_ours(void **state)
{
    char text[OVNHA_STAMP_SIZE];
    struct ovnha_stamp stamp;

    (void)state;
    ovnha_stamp_utc(NOW * 1000LL + 999, text);
    assert_string_equal(text, "2026-11-21 17:00:00Z");
    assert_string_equal(ovnha_stamp_read(text, 0, &stamp), "");
    assert_int_equal(stamp.at, NOW * 1000LL);
    ovnha_stamp_local(NOW * 1000LL, text);
    assert_string_equal(text, "2026-11-21 18:00:00");
    assert_string_equal(ovnha_stamp_read(text, 0, &stamp), "");
    assert_int_equal(stamp.at, NOW * 1000LL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_of_logs_and_rules),
        cmocka_unit_test(test_none),
        cmocka_unit_test(test_of_people),
        cmocka_unit_test(test_with_zone),
        cmocka_unit_test(test_ours),
    };

    setenv("TZ", "CET-1", 1);
    return cmocka_run_group_tests_name("stamp", tests, NULL, NULL);
}
