/* SPDX-License-Identifier: Apache-2.0 */
/* What a replica concludes from the ports of an active node that sends no heartbeats. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/host/listeners/client_probe.h"
#include "agent/host/listeners/listener_probe.h"
#include "agent/host/operation/role_probe.h"

enum port { CLOSED, UNREACHABLE, PROXY_ONLY, REFUSES, HANGS, SERVES };

static const struct example {
    enum port nb, sb, virtual_ip;
    enum ovnha_patience patience;
    struct ovnha_role_probe expected;
} examples[] =
    {
        {SERVES, SERVES, CLOSED, OVNHA_PATIENCE_NONE, {OVNHA_YES, true, false}},
        {UNREACHABLE, UNREACHABLE, SERVES, OVNHA_PATIENCE_FULL, {OVNHA_NO, false, false}},
        {UNREACHABLE, SERVES, CLOSED, OVNHA_PATIENCE_SOME, {OVNHA_UNKNOWN, true, false}},
        {HANGS, HANGS, CLOSED, OVNHA_PATIENCE_NONE, {OVNHA_NO, false, false}},
        {HANGS, HANGS, CLOSED, OVNHA_PATIENCE_SOME, {OVNHA_UNKNOWN, false, false}},
        {REFUSES, REFUSES, CLOSED, OVNHA_PATIENCE_FULL, {OVNHA_UNKNOWN, true, false}},
        {PROXY_ONLY, PROXY_ONLY, CLOSED, OVNHA_PATIENCE_SOME, {OVNHA_NO, false, true}},
        {CLOSED, CLOSED, SERVES, OVNHA_PATIENCE_NONE, {OVNHA_YES, true, false}},
        {CLOSED, CLOSED, HANGS, OVNHA_PATIENCE_NONE, {OVNHA_NO, false, false}},
        {CLOSED, CLOSED, UNREACHABLE, OVNHA_PATIENCE_NONE, {OVNHA_NO, false, false}},
        {CLOSED, CLOSED, UNREACHABLE, OVNHA_PATIENCE_FULL, {OVNHA_NO, false, true}},
        {CLOSED, UNREACHABLE, CLOSED, OVNHA_PATIENCE_FULL, {OVNHA_NO, false, false}},
        {CLOSED, CLOSED, SERVES, OVNHA_PATIENCE_SOME, {OVNHA_YES, true, false}},
        {CLOSED, CLOSED, HANGS, OVNHA_PATIENCE_SOME, {OVNHA_UNKNOWN, false, false}},
        {CLOSED, CLOSED, REFUSES, OVNHA_PATIENCE_SOME, {OVNHA_NO, false, true}},
        {CLOSED, CLOSED, REFUSES, OVNHA_PATIENCE_FULL, {OVNHA_UNKNOWN, true, false}},
},
  *example;

static enum port port_of(const char *method)
{
    return strstr(method, ":6643")   ? example->nb
           : strstr(method, ":6644") ? example->sb
                                     : example->virtual_ip;
}

enum ovnha_listener ovnha_listener_probe(const char *method, int connect_ms, int hold_ms)
{
    const enum port port = port_of(method);

    (void)connect_ms;
    return port == UNREACHABLE ? OVNHA_LISTENER_UNREACHABLE
           : port == CLOSED || (port == PROXY_ONLY && hold_ms) ? OVNHA_LISTENER_CLOSED
                                                               : OVNHA_LISTENER_OPEN;
}

void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *result)
{
    const enum port port = port_of(probe->method);

    if (port == HANGS) {
        poll(NULL, 0, ovnha_deadline_left(deadline, ovnha_now()));
    }
    result->attempt = port == SERVES ? OVNHA_ATTEMPT_SERVED : OVNHA_ATTEMPT_FAILED;
}

static void test_examples(void **state)
{
    static const struct ovnha_invocation invocation = {.state_dir = "/nonexistent"};
    static const struct ovnha_context context = {.invocation = &invocation};
    static const struct ovnha_repl_state record = {.active = "node1"};
    static const struct ovnha_facts facts = {
        .settings = {.n_dbs = 2, .master_ip = "192.0.2.10", .db[1].port = 6642},
        .memory = {.promoted = "node1",
                   .remote = {"tcp:192.0.2.1:6643", "tcp:192.0.2.1:6644"}}};

    (void)state;
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        example = &examples[i];
        const struct ovnha_role_probe found =
            ovnha_probe_active_node(&context, &facts, &record, example->patience);

        if (found.answers != example->expected.answers ||
            found.responds != example->expected.responds ||
            found.is_closed != example->expected.is_closed) {
            fail_msg("example %zu: answers %d, responds %d", i, found.answers,
                     found.responds);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_examples)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
