/* SPDX-License-Identifier: Apache-2.0 */
/* Damaged requests for the cluster proxy.  Each gets a valid reply, and none passes a
 * quote to an XPath.  Damaged placements are parsed as the daemon does it.
 *
 *   OVNHA_FUZZ_ROUNDS=N, OVNHA_FUZZ_SEED=N   as for test_fuzz */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "agent/proxy/placement_json.h"
#include "agent/proxy/requests.h"
#include "agent/proxy/wire.h"
#include "tests/unit/fake_cluster.h"

#define PICK(array) (array)[below(sizeof(array) / sizeof((array)[0]))]

static const struct ovnha_provider_class fake_class = {FAKE_CLUSTER_CIB};
static const struct ovnha_provider cluster = {.ops = &fake_class};

static size_t below(size_t limit)
{
    return (size_t)lrand48() % limit;
}

/* Overwrites up to two bytes of the text of `json`, and parses it again.  Takes the
 * reference, and returns NULL if the result is not a JSON object. */
static json_t *damage(json_t *json)
{
    static const char bytes[] = "'''\"\\{}[],:-09ex\xc3";
    struct ovnha_json_stream *stream = ovnha_json_stream_new();
    char *text = json_dumps(json, JSON_COMPACT);
    const size_t length = strlen(text);

    json_decref(json);
    for (size_t n = below(3); n > 0; n--) {
        text[below(length)] = PICK(bytes);
    }
    if (ovnha_json_stream_feed(stream, text, length, NULL) != OVNHA_OK ||
        ovnha_json_stream_get(stream, &json, NULL) != OVNHA_OK) {
        json = NULL;
    }
    ovnha_json_stream_free(stream);
    free(text);
    return json;
}

/* Gives a member a value of any type, or removes it. */
static json_t *retype(json_t *object, const char *key)
{
    static const char *const values[] = {
        "null", "-1", "9223372036854775807", "1.5", "[[]]", "false", "{}", "\"\""};

    if (below(4) == 0) {
        json_object_del(object, key);
    } else if (below(4) == 0) {
        json_object_set_new(object, key, json_sprintf("%5000d", 0));
    } else {
        json_object_set_new(object, key, json_loads(PICK(values), JSON_DECODE_ANY, NULL));
    }
    return object;
}

static bool request_is_answered(void)
{
    static const char *const methods[] = {
        "ping",          "look-up-nodes",      "read-record",   "swap-record",
        "get-property",  "is-managed",         "get-bans",      "node-is-off",
        "get-placement", "saved-is-unmanaged", "forecast-move", "get-fencings"};
    static const char *const keys[] = {"version", "method", "ms",   "old", "new",
                                       "name",    "node",   "live", "more"};
    json_t *request =
        damage(retype(json_pack("{s:i,s:s,s:i,s:s,s:s,s:s,s:s,s:b}", "version", 1,
                                "method", PICK(methods), "ms", 100, "old", "", "new",
                                FAKE_RECORD, "name", "no-quorum-policy", "node",
                                "a-rather-long-name-of-a-node", "live", true),
                      PICK(keys)));

    if (!request) {
        return true;
    }
    json_t *reply = ovnha_proxy_execute(&cluster, request);
    const bool is_valid = ovnha_wire_result(reply, NULL) != OVNHA_ERR_LOST;

    json_decref(request);
    json_decref(reply);
    return is_valid && !fake_saw_quote;
}

static bool placement_is_whole_or_unknown(void)
{
    static const char *const keys[] = {"known", "copies", "never", "spare", "more"};
    static struct ovnha_placement placement;

    assert_int_equal(fake_get_placement(NULL, true, &placement, NULL), OVNHA_OK);

    json_t *json = damage(retype(ovnha_placement_to_json(&placement), PICK(keys)));
    const bool is_valid = ovnha_placement_from_json(json, &placement);

    json_decref(json);
    return is_valid || (!placement.known && placement.n_never == 0);
}

static void test_damaged_input(void **state)
{
    const char *rounds_text = getenv("OVNHA_FUZZ_ROUNDS");
    const char *seed_text = getenv("OVNHA_FUZZ_SEED");
    const long first = seed_text ? strtol(seed_text, NULL, 10) : 1;
    const long rounds = rounds_text ? strtol(rounds_text, NULL, 10) : 10000;

    (void)state;
    for (long seed = first; seed < first + rounds; seed++) {
        srand48(seed);
        if (!request_is_answered() || !placement_is_whole_or_unknown()) {
            fail_msg("OVNHA_FUZZ_SEED=%ld", seed);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_damaged_input)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
