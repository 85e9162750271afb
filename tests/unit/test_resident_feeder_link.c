/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what the daemon logs and reports about a feeder.  The test plays the feeder. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/service/feeder_notes.h"
#include "agent/host/service/feeder_process.h"
#include "tests/lib/captured_log.h"
#include "tests/lib/neighbours.h"

#define FAILURE "the feeder has failed"

static struct resident *r;
static const char *send_error;

enum ovnha_result ovnha_control_link_open(struct ovnha_control_link *link,
                                          const char *path)
{
    (void)link;
    (void)path;
    return OVNHA_OK;
}

void ovnha_control_link_close(struct ovnha_control_link *link)
{
    (void)link;
}

bool ovnha_control_link_send(struct ovnha_control_link *link,
                             const struct ovnha_unixctl_command *command,
                             struct ovnha_err *err)
{
    (void)link;
    (void)command;
    if (send_error) {
        ovnha_fail(err, OVNHA_ERR_LOST, "%s", send_error);
    }
    return !send_error;
}

MOCK(bool, ovnha_feeder_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return i == 0;
}

MOCK(void, ovnha_feeder_find_relays, const struct ovnha_context *context, size_t i,
     glob_t *found)
{
    (void)context;
    (void)i;
    (void)found;
}

MOCK(bool, ovnha_feeder_read_failure, const struct ovnha_context *context, size_t i,
     char problem[OVNHA_ERR_SIZE])
{
    (void)context;
    (void)i;
    return ovnha_text_copy(problem, OVNHA_ERR_SIZE, FAILURE);
}

static void reply(enum ovnha_result result, const char *text)
{
    const struct ovnha_control_link *link = &r->instance->feeder[0].link;

    ovnha_feeder_links_run(r, 0);
    link->callback(result, text, link->aux);
}

static int set_up(void **state)
{
    r = *state = new_resident("a");
    r->core->context.params.settings = r->instance->facts.settings;
    r->core->context.params.resync = OVNHA_RESYNC_INCREMENTAL;
    send_error = NULL;
    return 0;
}

static int tear_down(void **state)
{
    ovnha_feeder_link_close(&r->instance->feeder[0]);
    return free_resident(state);
}

static void the_cause_of_a_lost_connection_is_logged_once(void **state)
{
    static const struct {
        enum ovnha_result result;
        const char *text, *logged;
    } cases[] = {
        {OVNHA_ERR_LOST, "end of file", "end of file"},
        {OVNHA_ERR_REFUSED, "unknown command", "unknown command"},
        {OVNHA_ERR_SYSTEM, "out of memory", "out of memory"},
        {OVNHA_OK, "{", "not JSON"},
        {OVNHA_OK, "", "not JSON"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        reply(OVNHA_OK, "{}");
        capture_log(cases[i].logged);
        reply(cases[i].result, cases[i].text);
        reply(cases[i].result, cases[i].text);
        assert_int_equal(end_capture(), 1);
    }
}

static void a_failure_to_send_is_logged_once(void **state)
{
    (void)state;
    send_error = "broken pipe";
    capture_log(send_error);
    ovnha_feeder_links_run(r, 0);
    ovnha_feeder_links_run(r, 0);
    assert_int_equal(end_capture(), 1);
}

static void a_failure_is_reported_unless_the_feeder_replicates(void **state)
{
    static const char *const cases[][2] = {
        {"{\"serial\":1,\"state\":\"idle\"}", FAILURE},
        {"{\"serial\":2,\"state\":\"connecting\"}", FAILURE},
        {"{\"serial\":3,\"state\":\"comparing\"}", FAILURE},
        {"{\"serial\":4,\"state\":\"replicating\"}", ""},
        {"{\"serial\":5,\"state\":\"idle\"}", FAILURE},
        {"{\"serial\":6,\"state\":\"replicating\"}", ""},
        {"", FAILURE},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        reply(OVNHA_OK, cases[i][0]);
        json_t *report = ovnha_feeders_to_json(r, 0);

        assert_string_equal(json_string_value(json_object_get(report, "problem")),
                            cases[i][1]);
        json_decref(report);
    }
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_cause_of_a_lost_connection_is_logged_once),
        TEST(a_failure_to_send_is_logged_once),
        TEST(a_failure_is_reported_unless_the_feeder_replicates),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
