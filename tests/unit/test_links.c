/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/cluster/links.h"

/* To end a test that hangs. */
#define SOON 20000

static struct ovnha_facts facts = {.settings = {.n_dbs = 1,
                                                .db = {{.replication_port = 6643}},
                                                .replica_probe_ms = 60000}};

/*
 * The active.
 */

/* What the rows of further links listen at, in one line. */
static const char *rows(const struct ovnha_context *context)
{
    static char text[2048];
    char methods[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE];
    const size_t n = ovnha_links_further_listeners(context, &facts, 0, methods);

    text[0] = '\0';
    for (size_t i = 0; i < n; i++) {
        const size_t used = strlen(text);

        snprintf(text + used, sizeof text - used, "%s%s", used ? ", " : "", methods[i]);
    }
    return text;
}

static void test_rows(void **state)
{
    char directory[] = "/tmp/ovnha-links-XXXXXX";
    struct ovnha_invocation invocation = {.state_dir = directory};
    struct ovnha_context context = {.invocation = &invocation};
    const struct ovnha_cluster_nodes nodes = {
        .n = 2,
        .node = {
            {.id = 1, .name = "node1", .n_links = 1, .link = {{.addr = "192.0.2.1"}}},
            {.id = 2,
             .name = "node2",
             .n_links = 4,
             .link = {{.addr = "192.0.2.2"},
                      {.addr = "198.51.100.2"},
                      {.host = "unknown"},
                      {.addr = "2001:db8::2"}}}}};

    (void)state;
    assert_non_null(mkdtemp(directory));
    ovnha_text_copy(context.paths.state_dir, OVNHA_PATH_SIZE, directory);
    snprintf(context.paths.nodes, OVNHA_PATH_SIZE, "%s/nodes.json", directory);
    ovnha_text_copy(facts.settings.resource, OVNHA_NODE_SIZE, "ovndb");
    ovnha_text_copy(facts.self, OVNHA_NODE_SIZE, "node2");
    assert_string_equal(rows(&context), ""); /* the nodes are not known yet */
    assert_int_equal(ovnha_nodes_write(&context, &nodes, NULL), OVNHA_OK);
    assert_string_equal(rows(&context),
                        "ptcp:6643:198.51.100.2, ptcp:6643:[2001:db8::2]");

    /* Whoever names an address means that one. */
    context.params.node_addresses.n = 1;
    ovnha_text_copy(context.params.node_addresses.node[0].name, OVNHA_NODE_SIZE, "node2");
    ovnha_text_copy(context.params.node_addresses.node[0].addr, OVNHA_ADDR_SIZE,
                    "203.0.113.2");
    assert_string_equal(rows(&context), "");
    context.params.node_addresses.n = 0;

    ovnha_text_copy(facts.self, OVNHA_NODE_SIZE, "node1");
    assert_string_equal(rows(&context), "");
    unlink(context.paths.nodes);
    rmdir(directory);
}

/*
 * A replica.
 */

/* At `addr`, which is this host's loopback interface; on a free port if *port is 0. */
static int listen_at(const char *addr, uint16_t *port)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(*port)};
    socklen_t size = sizeof to;
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

    assert_int_equal(inet_pton(AF_INET, addr, &to.sin_addr), 1);
    assert_int_equal(bind(fd, (struct sockaddr *)&to, sizeof to), 0);
    assert_int_equal(listen(fd, 5), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&to, &size), 0);
    *port = ntohs(to.sin_port);
    return fd;
}

static const char *source(const struct ovnha_cluster_node *node)
{
    static char addr[OVNHA_ADDR_SIZE];

    ovnha_links_source(node, &facts, ovnha_deadline_after(ovnha_now(), SOON), addr);
    return addr;
}

static void test_source(void **state)
{
    const struct ovnha_cluster_node node = {
        .n_links = 3,
        .link = {{.addr = "127.0.0.1"}, {.host = "unknown"}, {.addr = "127.0.0.3"}}};
    uint16_t port = 0;
    const int third = listen_at("127.0.0.3", &port);

    (void)state;
    facts.settings.db[0].replication_port = port;
    assert_string_equal(source(&node), "127.0.0.3");

    const int first = listen_at("127.0.0.1", &port);

    assert_string_equal(source(&node), "127.0.0.1");
    /* A link that works stays. */
    ovnha_method_active(facts.memory.remote[0], OVNHA_TCP, "127.0.0.3", port);
    assert_string_equal(source(&node), "127.0.0.3");
    close(third);
    assert_string_equal(source(&node), "127.0.0.1");
    close(first);
    assert_string_equal(source(&node), "127.0.0.3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_rows),
        cmocka_unit_test(test_source),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
