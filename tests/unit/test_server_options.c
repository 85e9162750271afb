/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters that become options of ovsdb-server and ovn-northd. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/server_options.h"

typedef const char *parser(const char *text, char *value);

#define LIST(...) ((const char *const[]){__VA_ARGS__, NULL})

static void assert_parses(parser *parse, const char *text, const char *expected)
{
    char value[OVNHA_OPTION_SIZE];

    assert_null(parse(text, value));
    assert_string_equal(value, expected);
}

static void assert_kept(parser *parse, const char *const *texts)
{
    for (; *texts; texts++) {
        assert_parses(parse, *texts, *texts);
    }
}

static void assert_refused(parser *parse, const char *const *texts)
{
    char value[OVNHA_OPTION_SIZE];

    for (; *texts; texts++) {
        if (!parse(*texts, value)) {
            fail_msg("'%s' is accepted", *texts);
        }
    }
}

static void test_user(void **state)
{
    (void)state;
    assert_kept(ovnha_option_parse_user,
                LIST("", "ovn", "openvswitch:hugetlbfs", "_a.b-1"));
    assert_refused(ovnha_option_parse_user, LIST(":ovn", "ovn:", "a:b:c", "-R", "ovn:-R",
                                                 "999", "ovn:999", "a b"));
}

static void test_log_levels(void **state)
{
    (void)state;
    assert_parses(ovnha_option_parse_log_levels,
                  "dbg\n -vfile:WARN\tany:any:off vlog:err",
                  "-vdbg -vfile:WARN -vany:any:off -vvlog:err");
    assert_refused(ovnha_option_parse_log_levels,
                   LIST("-v", "file", "dbg:info", "file:syslog:dbg", "a:b:dbg",
                        "file::dbg", "PATTERN:file:x", "dbg --active"));
}

static void test_hidden_errors(void **state)
{
    (void)state;
    assert_true(ovnha_option_levels_hide_errors("-voff", "m"));
    assert_true(ovnha_option_levels_hide_errors("-vm:file:emer -vother:dbg", "m"));
    assert_false(ovnha_option_levels_hide_errors("-vconsole:off -vother:off", "m"));
    assert_false(ovnha_option_levels_hide_errors("-voff -vfile:dbg", "m"));
}

static void test_protocols(void **state)
{
    (void)state;
    assert_kept(ovnha_option_parse_protocols,
                LIST("", "TLSv1.2", "TLSv1.2,TLSv1.3", "TLSv1.2+", "TLSv1-TLSv1.3"));
    assert_parses(ovnha_option_parse_protocols, "TLSv1.2, TLSv1.3", "TLSv1.2,TLSv1.3");
    assert_parses(ovnha_option_parse_protocols, "tlsv1.2 TLSV1.3,", "TLSv1.2,TLSv1.3");
    assert_parses(ovnha_option_parse_protocols, "TLSv1.2 - TLSv1.3", "TLSv1.2-TLSv1.3");
    assert_refused(ovnha_option_parse_protocols,
                   LIST("+", ",", "TLSv1.4", "TLSv1.2-", "TLSv1 TLSv1.2-TLSv1.3",
                        "TLSv1,TLSv1.2+", "TLSv1-TLSv1.2+", "TLSv1-TLSv1.1-TLSv1.2"));
}

static void test_ciphers(void **state)
{
    (void)state;
    assert_kept(ovnha_option_parse_ciphers,
                LIST("", "HIGH:!aNULL:+RSA:@SECLEVEL=2", "PROFILE=SYSTEM"));
    assert_refused(ovnha_option_parse_ciphers,
                   LIST("HIGH !MD5", "db:OVN,SSL,ssl_ciphers"));
}

static void test_arguments(void **state)
{
    (void)state;
    assert_kept(ovnha_option_parse_args,
                LIST("", "--disable-file-column-diff --syslog-target=127.0.0.1:514",
                     "--no-self-confinement", "--peer-ca-cert=/etc/ovn/chain.pem"));
    assert_refused(ovnha_option_parse_args,
                   LIST("--", "--=x", "-v", "-p/key", "/other.db", "--syslog-method null",
                        "--syslog-target", "--peer", "--no-chdir --active"));
}

static void test_reserved_options_and_their_abbreviations(void **state)
{
    (void)state;
    for (const char *const *name =
             LIST("remote", "sync-from", "sync-exclude-tables", "active", "config-file",
                  "pidfile", "overwrite-pidfile", "unixctl", "detach", "monitor", "run",
                  "record", "replay", "user", "log-file", "verbose", "dry-run",
                  "ovnnb-db", "ovnsb-db", "private-key", "certificate", "ca-cert",
                  "bootstrap-ca-cert", "ssl-protocols", "ssl-ciphers", "help", "version");
         *name; name++) {
        for (int length = 1; length <= (int)strlen(*name); length++) {
            char bare[64], valued[64];

            snprintf(bare, sizeof bare, "--%.*s", length, *name);
            snprintf(valued, sizeof valued, "--%.*s=x", length, *name);
            assert_refused(ovnha_option_parse_args, LIST(bare, valued));
        }
    }
}

static void test_shell_syntax(void **state)
{
    (void)state;
    for (const char *c = "*?[]{}()<>|&;$`'\"\\~#%^\033\177\303"; *c; c++) {
        char word[] = {'a', *c, 'b', '\0'}, text[32];

        assert_refused(ovnha_option_parse_user, LIST(word));
        assert_refused(ovnha_option_parse_ciphers, LIST(word));
        snprintf(text, sizeof text, "%s:dbg", word);
        assert_refused(ovnha_option_parse_log_levels, LIST(text));
        snprintf(text, sizeof text, "--syslog-method=%s", word);
        assert_refused(ovnha_option_parse_args, LIST(text));
    }
}

static void test_nothing_is_truncated(void **state)
{
    char text[OVNHA_OPTION_SIZE + 1] = "";

    (void)state;
    assert_refused(
        ovnha_option_parse_log_levels,
        LIST("off off off off off off off off off off off off off off off off dbg"));
    memset(text, 'a', OVNHA_OPTION_SIZE);
    assert_refused(ovnha_option_parse_user, LIST(text));
    assert_refused(ovnha_option_parse_ciphers, LIST(text));
    /* This fits, but not with "-v" before it. */
    snprintf(text + OVNHA_OPTION_SIZE - sizeof ":dbg", sizeof ":dbg", ":dbg");
    assert_refused(ovnha_option_parse_log_levels, LIST(text));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_user),
        cmocka_unit_test(test_log_levels),
        cmocka_unit_test(test_hidden_errors),
        cmocka_unit_test(test_protocols),
        cmocka_unit_test(test_ciphers),
        cmocka_unit_test(test_arguments),
        cmocka_unit_test(test_reserved_options_and_their_abbreviations),
        cmocka_unit_test(test_shell_syntax),
        cmocka_unit_test(test_nothing_is_truncated),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
