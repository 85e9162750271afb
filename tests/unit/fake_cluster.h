/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_FAKE_CLUSTER_H
#define OVNHA_TESTS_FAKE_CLUSTER_H

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/cluster/provider.h"

/* The CIB of a cluster for the proxy to serve.  node2 is fenced, guest-1 is in
 * maintenance, and guest-1 and node3 are banned. */

#define FAKE_RECORD                                                                       \
    "{\"active\":\"node1\",\"attempt\":\"\",\"attempt-counter\":0,\"attempt-node\":\"\"," \
    "\"counter\":2,\"format\":1,\"generation\":\"acb22794-d332-457e-afae-c0d5dee757cc\"," \
    "\"in-sync\":{\"node1\":\"\"},\"leaving\":{},\"revision\":1}"

static struct ovnha_repl_state fake_record;
static bool fake_saw_quote; /* which would end a string in an XPath */

static enum ovnha_result fake_read_record(const struct ovnha_provider *p,
                                          struct ovnha_repl_state *record,
                                          struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *record = fake_record;
    return OVNHA_OK;
}

static enum ovnha_result fake_swap_record(const struct ovnha_provider *p,
                                          const struct ovnha_repl_state *old,
                                          const struct ovnha_repl_state *fresh,
                                          struct ovnha_err *err)
{
    (void)p;
    if (!ovnha_repl_same(old, &fake_record)) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT, "changed meanwhile");
    }
    fake_record = *fresh;
    return OVNHA_OK;
}

static enum ovnha_result fake_get_property(const struct ovnha_provider *p,
                                           const char *name, char *value, size_t size,
                                           struct ovnha_err *err)
{
    (void)p;
    (void)err;
    fake_saw_quote = fake_saw_quote || strchr(name, '\'');
    ovnha_text_copy(value, size, "freeze");
    return OVNHA_OK;
}

static enum ovnha_result fake_take_snapshot(const struct ovnha_provider *p,
                                            struct ovnha_err *err)
{
    (void)p;
    (void)err;
    return OVNHA_OK;
}

static bool fake_saved_is_unmanaged(const struct ovnha_provider *p, const char *node)
{
    (void)p;
    fake_saw_quote = fake_saw_quote || strchr(node, '\'');
    return strcmp(node, "guest-1") == 0;
}

static enum ovnha_result fake_is_managed(const struct ovnha_provider *p, const char *node,
                                         bool *managed, struct ovnha_err *err)
{
    (void)err;
    *managed = !fake_saved_is_unmanaged(p, node);
    return OVNHA_OK;
}

static json_t *fake_get_bans(const struct ovnha_provider *p)
{
    (void)p;
    return json_pack("{s:s,s:s}", "guest-1", "ban-1", "node3", "ban-3");
}

static enum ovnha_result fake_get_node(const struct ovnha_provider *p, const char *node,
                                       struct ovnha_node_status *status,
                                       struct ovnha_err *err)
{
    (void)p;
    (void)err;
    fake_saw_quote = fake_saw_quote || strchr(node, '\'');
    *status = (struct ovnha_node_status){.entry = OVNHA_NODE_UNSEEN};
    if (strcmp(node, "node2") == 0) {
        *status = (struct ovnha_node_status){
            .entry = OVNHA_NODE_SHUT_DOWN, .is_started = true, .is_offline = true};
    } else if (strcmp(node, "stopped") == 0) {
        *status = (struct ovnha_node_status){.entry = OVNHA_NODE_EXPECTED,
                                             .stop = UINT32_MAX,
                                             .lacks_fencing = true,
                                             .lacks_boot_fencing = true};
    } else if (strcmp(node, "watched") == 0) {
        status->has_watchdog = true;
    }
    return OVNHA_OK;
}

static json_t *fake_get_fencings(const struct ovnha_provider *p, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    return json_pack("{s:i}", "node2", 7);
}

static uint64_t fake_saved_version(const struct ovnha_provider *p)
{
    (void)p;
    return UINT64_MAX;
}

static enum ovnha_result fake_get_placement(const struct ovnha_provider *p, bool live,
                                            struct ovnha_placement *placement,
                                            struct ovnha_err *err)
{
    static const struct ovnha_placement answer = {true,  3, 1, {"n"}, 2, {"a", "b"}, 1,
                                                  {"b"}, 4, 1, {"p"}, 1, {"s"}};

    (void)p;
    memcpy(placement, &answer, sizeof answer);
    return live ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_TIMEOUT, "no scheduler \xff");
}

/* Fails unless the target is node2. */
static enum ovnha_result fake_forecast_move(const struct ovnha_provider *p,
                                            const char *target,
                                            struct ovnha_forecast *forecast,
                                            struct ovnha_err *err)
{
    (void)p;
    if (strcmp(target, "node2") != 0) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no scheduler");
    }
    *forecast = (struct ovnha_forecast){"node3", "vip would stay"};
    return OVNHA_OK;
}

static enum ovnha_result fake_look_up_nodes(const struct ovnha_provider *p, int ms,
                                            struct ovnha_err *err)
{
    (void)p;
    (void)ms;
    return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no Corosync");
}

#define FAKE_CLUSTER_CIB                                                                 \
    .read_record = fake_read_record, .swap_record = fake_swap_record,                    \
    .get_property = fake_get_property, .is_managed = fake_is_managed,                    \
    .get_bans = fake_get_bans, .get_node = fake_get_node,                                \
    .saved_version = fake_saved_version, .saved_is_unmanaged = fake_saved_is_unmanaged,  \
    .get_placement = fake_get_placement, .forecast_move = fake_forecast_move,            \
    .get_fencings = fake_get_fencings, .look_up_nodes = fake_look_up_nodes,              \
    .take_snapshot = fake_take_snapshot

#endif
