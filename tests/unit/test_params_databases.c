/* SPDX-License-Identifier: Apache-2.0 */
/* The parameter `databases`: which are served, and whose other parameters count. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/params.h"
#include "fake_env.h"

/* The names of those that are served, in one line. */
static const char *served(const struct ovnha_params *params)
{
    static char text[64];
    size_t length = 0;

    text[0] = '\0';
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        length += (size_t)snprintf(text + length, sizeof text - length, "%s%s",
                                   i ? " " : "", params->settings.db[i].database->name);
    }
    return text;
}

static void assert_serves(const char *databases, const char *wanted)
{
    struct fake_variable set[] = {
        {"master_ip", "192.0.2.10"}, {"databases", databases}, {NULL, NULL}};
    struct ovnha_params params;
    struct ovnha_err err = {""};

    assert_int_equal(ovnha_params_parse(fake_get, set, &params, &err), OVNHA_OK);
    assert_string_equal(served(&params), wanted);
}

static void test_any_of_them(void **state)
{
    (void)state;
    assert_serves(NULL, "nb sb");
    assert_serves(" \r", "nb sb");
    assert_serves("nb sb", "nb sb");
    assert_serves("sb", "sb");
    assert_serves("ic-sb, ic-nb\r\n", "ic-nb ic-sb");
    assert_serves("nb ic-sb nb", "nb ic-sb");
    assert_serves("nb sb ic-nb ic-sb", "nb sb ic-nb ic-sb");
}

static void test_each_has_its_own(void **state)
{
    struct fake_variable set[] = {
        {"master_ip", "192.0.2.10"},      {"databases", "sb ic-sb"},
        {"nb_master_port", "x"},          {"sb_master_port", "1"},
        {"ic_sb_master_protocol", "ssl"}, {"ic_sb_replication_port", "2"},
        {"ovn_ic_sb_db_cert", "/c"},      {NULL, NULL}};
    struct ovnha_params params;
    struct ovnha_err err = {""};

    (void)state;
    assert_int_equal(ovnha_params_parse(fake_get, set, &params, &err), OVNHA_OK);
    assert_string_equal(served(&params), "sb ic-sb");
    assert_int_equal(params.settings.db[0].port, 1);
    assert_int_equal(params.settings.db[0].protocol, OVNHA_TCP);
    assert_int_equal(params.settings.db[1].port, 6646);
    assert_int_equal(params.settings.db[1].replication_port, 2);
    assert_int_equal(params.settings.db[1].protocol, OVNHA_SSL);
    assert_string_equal(params.tls[0].cert, "/etc/openvswitch/ovnsb-cert.pem");
    assert_string_equal(params.tls[1].cert, "/c");
}

/* A resource that names none may have any of the ports of the others. */
static void test_ports_of_others_are_free(void **state)
{
    struct fake_variable set[] = {
        {"master_ip", "192.0.2.10"}, {"nb_master_port", "6645"}, {NULL, NULL}};
    struct ovnha_params params;
    struct ovnha_err err = {""};

    (void)state;
    assert_int_equal(ovnha_params_parse(fake_get, set, &params, &err), OVNHA_OK);
    assert_int_equal(params.settings.db[0].port, 6645);
}

/* What takes down never takes others' databases for its own. */
static void test_leniently(void **state)
{
    struct fake_variable set[] = {
        {"databases", "vtep"}, {"manage_northd", "yes"}, {NULL, NULL}};
    struct ovnha_params params;

    (void)state;
    ovnha_params_parse_leniently(fake_get, set, &params);
    assert_string_equal(served(&params), "");
    assert_false(params.settings.manage_northd);
    set[0].value = "ic-nb vtep";
    ovnha_params_parse_leniently(fake_get, set, &params);
    assert_string_equal(served(&params), "ic-nb");
    set[0].value = "";
    ovnha_params_parse_leniently(fake_get, set, &params);
    assert_string_equal(served(&params), "nb sb");
    assert_true(params.settings.manage_northd);
    ovnha_params_serve(&params, 0x4);
    assert_string_equal(served(&params), "ic-nb");
    assert_false(params.settings.manage_northd);
}

static void test_names(void **state)
{
    char name[OVNHA_PARAM_NAME_SIZE];

    (void)state;
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        char port[8];

        ovnha_param_name("", &ovnha_databases[i], "_master_port", name);
        snprintf(port, sizeof port, "%d", ovnha_databases[i].client_port);
        assert_string_equal(ovnha_params_fallback(name), port);
        ovnha_param_name("", &ovnha_databases[i], "_replication_port", name);
        snprintf(port, sizeof port, "%d", ovnha_databases[i].replication_port);
        assert_string_equal(ovnha_params_fallback(name), port);
    }
    ovnha_param_name("ovn_", ovnha_database_find("ic-nb"), "_db_cert", name);
    assert_string_equal(name, "ovn_ic_nb_db_cert");
}

static void test_synchronous(void **state)
{
    struct fake_variable set[] = {{"master_ip", "192.0.2.10"},
                                  {"databases", "sb ic-nb ic-sb"},
                                  {"synchronous", NULL},
                                  {NULL, NULL}};
    struct ovnha_params params;

    (void)state;
    assert_int_equal(ovnha_params_parse(fake_get, set, &params, NULL), OVNHA_OK);
    assert_int_equal(params.synchronous, params.databases);
    assert_false(params.synchronous_strict);
    set[2].value = "ic-sb, sb";
    assert_int_equal(ovnha_params_parse(fake_get, set, &params, NULL), OVNHA_OK);
    assert_true(ovnha_params_is_synchronous(&params, 0));
    assert_false(ovnha_params_is_synchronous(&params, 1));
    assert_true(ovnha_params_is_synchronous(&params, 2));

    /* A demotion with a misspelled name must still treat the others as synchronous. */
    set[2].value = "sb north";
    ovnha_params_parse_leniently(fake_get, set, &params);
    assert_true(ovnha_params_is_synchronous(&params, 0));
}

static void assert_refused(const char *synchronous, const char *name, const char *value,
                           const char *message)
{
    struct fake_variable set[] = {{"master_ip", "192.0.2.10"},
                                  {"synchronous", synchronous},
                                  {name, value},
                                  {NULL, NULL}};
    struct ovnha_params params;
    struct ovnha_err err = {""};

    assert_int_equal(ovnha_params_parse(fake_get, set, &params, &err), OVNHA_ERR_INVALID);
    err.text[strlen(message)] = '\0';
    assert_string_equal(err.text, message);
}

static void test_synchronous_refused(void **state)
{
    (void)state;
    assert_refused("yes", NULL, NULL, "synchronous: 'yes' has an unknown database");
    assert_refused(",", NULL, NULL, "synchronous: ',' names no database");
    assert_refused("nb ic-nb", NULL, NULL, "synchronous: 'ic-nb' is not in databases");
    assert_refused("sb", "guard", "no",
                   "synchronous: 'sb' cannot be combined with guard=no: set guard=yes");
}

static void test_synchronous_off(void **state)
{
    static const char *const words[] = {"no", "False", "off", "0", "none", "NB"};

    (void)state;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct fake_variable set[] = {
            {"master_ip", "192.0.2.10"}, {"synchronous", words[i]}, {NULL, NULL}};
        struct ovnha_params params;

        assert_int_equal(ovnha_params_parse(fake_get, set, &params, NULL), OVNHA_OK);
        assert_int_equal(params.synchronous, strcmp(words[i], "NB") == 0);
    }
}

/* Turning the mode off must not stop the resource. */
static void test_strict_alone(void **state)
{
    struct fake_variable set[] = {{"master_ip", "192.0.2.10"},
                                  {"synchronous", "none"},
                                  {"synchronous_durable", "yes"},
                                  {"synchronous_strict", "yes"},
                                  {NULL, NULL}};
    struct ovnha_params params;

    (void)state;
    assert_int_equal(ovnha_params_parse(fake_get, set, &params, NULL), OVNHA_OK);
    assert_int_equal(params.synchronous, 0);
    assert_false(params.synchronous_durable);
}

static void test_defaults_follow_the_mode(void **state)
{
    static const struct {
        const char *name, *value;
        unsigned synchronous;
        bool is_durable;
        int probe_ms[2];
    } cases[] = {
        {"manage_northd", "yes", 0x3, true, {120000, 120000}},
        {"synchronous", "", 0x3, true, {120000, 120000}},
        {"synchronous", " \r\n", 0x3, true, {120000, 120000}},
        {"synchronous", "nb", 0x1, true, {120000, 5000}},
        {"synchronous", "none", 0, false, {5000, 5000}},
        {"synchronous_durable", "no", 0x3, false, {120000, 120000}},
        {"guard", "no", 0, false, {5000, 5000}},
        {"databases", "ic-nb ic-sb", 0xc, true, {120000, 120000}},
        {"inactive_probe_interval", "5000", 0x3, true, {5000, 5000}},
        {"inactive_probe_interval", "0", 0x3, true, {0, 0}},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fake_variable set[] = {
            {"master_ip", "192.0.2.10"}, {cases[i].name, cases[i].value}, {NULL, NULL}};
        struct ovnha_params params;

        assert_int_equal(ovnha_params_parse(fake_get, set, &params, NULL), OVNHA_OK);
        assert_int_equal(params.synchronous, cases[i].synchronous);
        assert_int_equal(params.synchronous_durable, cases[i].is_durable);
        assert_int_equal(ovnha_params_client_probe_ms(&params, 0), cases[i].probe_ms[0]);
        assert_int_equal(ovnha_params_client_probe_ms(&params, 1), cases[i].probe_ms[1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_any_of_them),
        cmocka_unit_test(test_each_has_its_own),
        cmocka_unit_test(test_ports_of_others_are_free),
        cmocka_unit_test(test_leniently),
        cmocka_unit_test(test_names),
        cmocka_unit_test(test_synchronous),
        cmocka_unit_test(test_synchronous_refused),
        cmocka_unit_test(test_synchronous_off),
        cmocka_unit_test(test_strict_alone),
        cmocka_unit_test(test_defaults_follow_the_mode),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
