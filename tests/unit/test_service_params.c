/* SPDX-License-Identifier: Apache-2.0 */
/* Remotes and choices, through the parameters of the relay and of ovn-northd. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/northd_params.h"
#include "agent/base/relay_params.h"

#define GIVEN(...) ((void *)(const char *[]){__VA_ARGS__, NULL})

static const char *get(const char *name, void *aux)
{
    for (const char **pair = (const char **)aux; *pair; pair += 2) {
        if (strcmp(name, pair[0]) == 0) {
            return pair[1];
        }
    }
    return NULL;
}

static void a_relay_checks_only_the_remotes_that_it_uses(void **state)
{
    struct ovnha_relay_params params;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(
        ovnha_relay_params_parse(get,
                                 GIVEN("database", " OVN_Northbound,more", "sb_db", "bad",
                                       "nb_db", "tcp:a:1, ssl:[::1]:2"),
                                 &params, &err),
        OVNHA_OK);
    assert_string_equal(params.database->name, "nb");
    assert_string_equal(params.source, "tcp:a:1,ssl:[::1]:2");
    assert_int_equal(
        ovnha_relay_params_parse(get, GIVEN("sb_db", "tcp:a:1,bad", "nb_db", "worse"),
                                 &params, &err),
        OVNHA_ERR_INVALID);
    assert_string_equal(err.text,
                        "sb_db: 'bad' is not a database address: expected "
                        "tcp:ADDRESS:PORT or ssl:ADDRESS:PORT, separated by commas, "
                        "with IPv6 addresses in brackets");
    ovnha_relay_params_parse_leniently(get, GIVEN("sb_db", "tcp:a:1,bad"), &params);
    assert_string_equal(params.source, "");
}

static void the_protocol_of_a_relay_follows_its_database(void **state)
{
    static const struct {
        const char *database, *sb_db, *nb_db, *protocol;
        enum ovnha_protocol expected;
    } cases[] = {
        {"", "tcp:a:1", "ssl:a:1", "", OVNHA_TCP},
        {"", "ssl:a:1", "", "", OVNHA_SSL},
        {"", " ssl:[::1]:1", "", " ", OVNHA_SSL},
        {"", "tcp:a:1,ssl:b:1", "", "", OVNHA_SSL},
        {"OVN_Northbound", "tcp:a:1", "ssl:a:1", "", OVNHA_SSL},
        {"", "ssl:a:1", "", "tcp", OVNHA_TCP},
        {"", "tcp:a:1", "", "ssl", OVNHA_SSL},
    };
    struct ovnha_relay_params params;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(
            ovnha_relay_params_parse(get,
                                     GIVEN("database", cases[i].database, "sb_db",
                                           cases[i].sb_db, "nb_db", cases[i].nb_db,
                                           "protocol", cases[i].protocol),
                                     &params, NULL),
            OVNHA_OK);
        assert_int_equal(params.protocol, cases[i].expected);
    }
    ovnha_relay_params_parse_leniently(get, GIVEN("sb_db", "ssl:a:1", "protocol", "tls"),
                                       &params);
    assert_int_equal(params.protocol, OVNHA_SSL);
}

static void an_invalid_choice_lists_the_valid_ones(void **state)
{
    struct ovnha_params params;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(
        ovnha_params_parse(get, GIVEN("on_crash", "move,more"), &params, &err),
        OVNHA_ERR_INVALID);
    assert_string_equal(err.text, "on_crash: 'move,more' is not a valid choice: expected "
                                  "auto, move or restart");
}

static void northd_takes_any_remote_that_is_not_an_option(void **state)
{
    struct ovnha_northd_params params;

    (void)state;
    assert_int_equal(
        ovnha_northd_params_parse(get, GIVEN("nb_db", "unix:/nb.sock", "on_crash", "bad"),
                                  &params, NULL),
        OVNHA_OK);
    assert_string_equal(params.nb_db, "unix:/nb.sock");
    assert_int_equal(
        ovnha_northd_params_parse(get, GIVEN("sb_db", "tcp:a:1 --help"), &params, NULL),
        OVNHA_ERR_INVALID);
    ovnha_northd_params_parse_leniently(
        get, GIVEN("nb_db", "-v", "sb_db", "tcp:a:1", "privkey", "/key"), &params);
    assert_string_equal(params.nb_db, "");
    assert_string_equal(params.sb_db, "tcp:a:1");
    assert_null(params.tls.privkey);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_relay_checks_only_the_remotes_that_it_uses),
        cmocka_unit_test(the_protocol_of_a_relay_follows_its_database),
        cmocka_unit_test(an_invalid_choice_lists_the_valid_ones),
        cmocka_unit_test(northd_takes_any_remote_that_is_not_an_option),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
