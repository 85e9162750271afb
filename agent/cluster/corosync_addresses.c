/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Corosync for the addresses of a node. */
#include "corosync_addresses.h"

#include <netdb.h>
#include <string.h>

#include <corosync/cfg.h>

#include "corosync.h"

static bool has_host_name(const struct ovnha_cluster_node *node)
{
    for (size_t i = 0; i < node->n_links; i++) {
        if (node->link[i].host[0]) {
            return true;
        }
    }
    return false;
}

static cs_error_t ask(uint32_t id, corosync_cfg_node_address_t addresses[OVNHA_LINKS_MAX],
                      int *n)
{
    corosync_cfg_handle_t handle;
    cs_error_t error;
    int tries = 0;

    do {
        error = corosync_cfg_initialize(&handle, NULL);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return error;
    }
    do {
        error = corosync_cfg_get_node_addrs(handle, id, OVNHA_LINKS_MAX, n, addresses);
    } while (ovnha_corosync_again(error, &tries));
    corosync_cfg_finalize(handle);
    return error;
}

static void take_address(const corosync_cfg_node_address_t *from,
                         struct ovnha_node_link *link)
{
    struct sockaddr_storage address = {0};
    char text[OVNHA_ADDR_SIZE];

    memcpy(&address, from->address, sizeof from->address);
    if (getnameinfo((const struct sockaddr *)&address, sizeof address, text, sizeof text,
                    NULL, 0, NI_NUMERICHOST) == 0) {
        memcpy(link->addr, text, sizeof link->addr);
    }
}

enum ovnha_result ovnha_corosync_addresses(struct ovnha_cluster_node *node,
                                           struct ovnha_err *err)
{
    corosync_cfg_node_address_t addresses[OVNHA_LINKS_MAX] = {0};
    int n = 0;

    if (!has_host_name(node)) {
        return OVNHA_OK;
    }
    const cs_error_t error = ask(node->id, addresses, &n);

    if (error != CS_OK) {
        return ovnha_corosync_fail(err, error,
                                   "read the addresses of a node from Corosync");
    }
    /* The answer has the links in their order, but without their numbers. */
    if ((size_t)n != node->n_links) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "Corosync runs on %d of the %zu links of node %u; reload "
                          "corosync.conf, or set node_addresses",
                          n, node->n_links, node->id);
    }
    for (size_t i = 0; i < node->n_links; i++) {
        if (node->link[i].host[0]) {
            take_address(&addresses[i], &node->link[i]);
        }
    }
    return OVNHA_OK;
}
