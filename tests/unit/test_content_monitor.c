/* SPDX-License-Identifier: Apache-2.0 */
/* The connection of `ovnha verify` to a server that sends echo requests. */
#include "fake_peer.h"

#include "agent/host/verify/content_monitor.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"

#define ECHO   "{\"id\":\"echo\",\"method\":\"echo\",\"params\":[]}"
#define SCHEMA "{\"id\":0,\"result\":{\"tables\":{}},\"error\":null}"
#define REPLY  "{\"id\":0,\"result\":{},\"error\":null}"

/* Sends `text`, and exits with 1 unless the client's next message has the member `key`.
 */
static void exchange(struct jsonrpc_socket *client, const char *text, const char *key)
{
    json_t *message;

    if (jsonrpc_send(client, text, generous(), NULL) != OVNHA_OK ||
        jsonrpc_receive(client, &message, generous(), NULL) != OVNHA_OK ||
        !json_object_get(message, key)) {
        _exit(1);
    }
    json_decref(message);
}

static struct jsonrpc_socket accept_request(const struct peer *peer)
{
    struct jsonrpc_socket client = {.fd = accept(peer->listener, NULL, NULL),
                                    .stream = ovnha_json_stream_new()};

    exchange(&client, "", "method");
    return client;
}

static void send_empty_schema(const struct peer *peer)
{
    struct jsonrpc_socket client = accept_request(peer);

    if (jsonrpc_send(&client, SCHEMA, generous(), NULL) != OVNHA_OK) {
        _exit(1);
    }
}

/* Sends one echo request before the reply to "monitor", and one after it. */
static pid_t start_server(struct peer *peer)
{
    const pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        send_empty_schema(peer);
        struct jsonrpc_socket client = accept_request(peer);

        exchange(&client, ECHO, "result");
        exchange(&client, REPLY ECHO, "result");
        _exit(0);
    }
    return pid;
}

static void test_echo_is_answered_during_a_call_and_while_idle(void **state)
{
    struct peer *peer = *state;
    const pid_t server = start_server(peer);
    const struct ovnha_database database = {.schema = "Some_DB"};
    struct ovnha_content_monitor *monitor;
    char method[128];
    const struct ovnha_content_source source = {.method = method,
                                                .database = &database,
                                                .resource = "ovndb",
                                                .session = "session",
                                                .columns = json_object()};

    snprintf(method, sizeof method, "unix:%s", peer->path);
    assert_int_equal(ovnha_content_monitor_open(&source, &monitor, generous(), NULL),
                     OVNHA_OK);
    /* The server exits when it has both answers. */
    assert_int_equal(ovnha_content_monitor_idle(monitor, -1, generous(), NULL),
                     OVNHA_ERR_LOST);
    peer_reap(server);
    ovnha_content_monitor_close(monitor);
    json_decref(source.columns);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            test_echo_is_answered_during_a_call_and_while_idle, peer_setup,
            peer_teardown),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
