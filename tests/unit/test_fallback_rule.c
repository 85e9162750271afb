/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/fallback_rule.h"

static const char *get(const char *name, void *aux)
{
    return ovnha_values_get(aux, name);
}

/* The host cannot apply this value of `synchronous`. */
static const char *unusable = "none";

static bool is_valid(const json_t *values, void *aux)
{
    static struct ovnha_params params;
    json_t *copy = json_deep_copy(values);
    const bool parses = ovnha_params_parse(get, copy, &params, NULL) == OVNHA_OK;

    (void)aux;
    json_decref(copy);
    return parses && strcmp(ovnha_values_get(values, "synchronous"), unusable) != 0;
}

/* `words` are NAME=TEXT, separated by spaces. */
static json_t *values_of(const char *words)
{
    json_t *values = json_pack("{s:s}", "master_ip", "192.0.2.1");
    char copy[256], *rest;

    snprintf(copy, sizeof copy, "%s", words);
    for (char *word = strtok_r(copy, " ", &rest); word;
         word = strtok_r(NULL, " ", &rest)) {
        char *equals = strchr(word, '=');

        *equals = '\0';
        ovnha_values_set(values, word, equals + 1);
    }
    return values;
}

/* `expected` is NULL for the configured values. */
static void check(const char *last, const char *configured, const char *expected)
{
    struct ovnha_fallback_facts facts = {.n_params = ovnha_n_params,
                                         .configured = values_of(configured),
                                         .last = values_of(last),
                                         .is_valid = is_valid};
    json_t *wanted = values_of(expected ? expected : configured);

    for (size_t i = 0; i < ovnha_n_params; i++) {
        facts.param[i] = &ovnha_params_table[i];
    }
    json_t *chosen = ovnha_fallback_choose(&facts);

    if (!json_equal(chosen, wanted)) {
        fail_msg("'%s' after '%s': %s", configured, last, json_dumps(chosen, 0));
    }
    json_decref(chosen);
    json_decref(wanted);
    json_decref(facts.configured);
    json_decref(facts.last);
}

static void valid_changes_are_taken(void **state)
{
    (void)state;
    check("max_lag=1s", "max_lag=2s", NULL);
    check("", "nb_master_port=6642 sb_master_port=6641", NULL);
    check("synchronous=nb nb_master_protocol=ssl", "", NULL);
}

static void only_the_invalid_change_is_undone(void **state)
{
    (void)state;
    check("max_lag=1s", "max_lag=2x on_crash=move", "max_lag=1s on_crash=move");
    check("", "max_lag=2x on_crash=mvoe", "");
    check("", "master_ip=", "");
    check("", "sb_master_port=6641", "");
    check("", "nb_master_port=6642 sb_master_port=6641 nb_replication_port=x max_lag=x",
          "nb_master_port=6642 sb_master_port=6641");
    check("", "max_lag=x synchronous=nb sb_rbac_role=r sb_master_protocol=ssl",
          "synchronous=nb sb_rbac_role=r sb_master_protocol=ssl");
    check("guard=no", "max_lag=x synchronous=nb", "synchronous=nb");
}

static void a_protection_stays_on(void **state)
{
    (void)state;
    check("nb_master_protocol=ssl", "nb_master_protocol=sll", "nb_master_protocol=ssl");
    check("", "synchronous=nbb", "");
    check("synchronous=nb", "synchronous=nbb", "synchronous=nb");
    check("synchronous=nb", "synchronous=ic-nb", "synchronous=nb");
    check("synchronous=nb", "synchronous=nb guard=no", "synchronous=nb");
    check("synchronous_strict=yes", "synchronous_strict=ys", "synchronous_strict=yes");
    check("sb_rbac_role=r sb_master_protocol=ssl", "sb_rbac_role=r",
          "sb_rbac_role=r sb_master_protocol=ssl");
}

static void a_requested_protection_is_not_given_up(void **state)
{
    (void)state;
    check("", "sb_rbac_role=r", NULL);
    check("guard=no", "guard=no synchronous=nb", NULL);
    unusable = "nb";
    check("synchronous=sb", "synchronous=nb", NULL);
    unusable = "";
    check("synchronous=nb", "", NULL);
    unusable = "none";
    check("master_ip= listen_on_master_ip_only=no", "master_ip=", NULL);
}

static void invalid_last_values_are_not_used(void **state)
{
    (void)state;
    check("max_lag=x", "max_lag=y", NULL);
}

#define RETRIES(START, FAILED, NEW_SCRIPT, ELAPSED_MS)                                   \
    ovnha_fallback_should_retry(                                                         \
        &(struct ovnha_retry_facts){.is_start = (START),                                 \
                                    .has_failed = (FAILED),                              \
                                    .has_new_script = (NEW_SCRIPT),                      \
                                    .began_at = 5000,                                    \
                                    .now = 5000 + (ELAPSED_MS),                          \
                                    .timeout_ms = 100000})

static void a_start_that_a_new_script_failed_is_repeated_in_time(void **state)
{
    (void)state;
    assert_true(RETRIES(true, true, true, 59999));
    assert_false(RETRIES(true, true, true, 60000));
    assert_false(RETRIES(false, true, true, 0));
    assert_false(RETRIES(true, false, true, 0));
    assert_false(RETRIES(true, true, false, 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(valid_changes_are_taken),
        cmocka_unit_test(only_the_invalid_change_is_undone),
        cmocka_unit_test(a_protection_stays_on),
        cmocka_unit_test(a_requested_protection_is_not_given_up),
        cmocka_unit_test(invalid_last_values_are_not_used),
        cmocka_unit_test(a_start_that_a_new_script_failed_is_repeated_in_time),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
