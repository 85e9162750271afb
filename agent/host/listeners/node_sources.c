/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the list of the addresses that the replication ports admit. */
#include "node_sources.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/base/log.h"
#include "agent/cluster/nodes.h"
#include "agent/state/writer.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/text_match.h"

/* The keys of "sources", apart from the IDs of the other nodes. */
#define CONFIGURED "configured"
#define SELF       "0"

#define LINK_LOCAL "fe80:"

/* Keeps a heartbeat small on a host with very many addresses. */
#define OWN_MAX 256

/*
 * Addresses.
 */

/* The gate compares addresses without their zones. */
static void add_address(json_t *addresses, const char *addr)
{
    json_auto_t *text = json_stringn(addr, strcspn(addr, "%"));

    if (addr[0] && !ovnha_json_contains(addresses, text)) {
        json_array_append(addresses, text);
    }
}

static void add_socket_address(json_t *addresses, const struct sockaddr *address)
{
    const socklen_t size = address->sa_family == AF_INET ? sizeof(struct sockaddr_in)
                                                         : sizeof(struct sockaddr_in6);
    char addr[NI_MAXHOST];

    if (getnameinfo(address, size, addr, sizeof addr, nullptr, 0, NI_NUMERICHOST) == 0) {
        add_address(addresses, addr);
    }
}

/* `nodes` is empty if there is no Corosync. */
static json_t *list_configured(const struct ovnha_context *context,
                               struct ovnha_cluster_nodes *nodes)
{
    const struct ovnha_node_list *given = &context->params.node_addresses;
    json_t *addresses = json_array();

    if (ovnha_nodes_read(context, nodes, nullptr) != OVNHA_OK) {
        nodes->n = 0;
    }
    for (size_t i = 0; i < nodes->n; i++) {
        for (size_t k = 0; k < nodes->node[i].n_links; k++) {
            add_address(addresses, nodes->node[i].link[k].addr);
        }
    }
    for (size_t i = 0; i < given->n; i++) {
        add_address(addresses, given->node[i].addr);
    }
    return addresses;
}

static bool has_link_local(const json_t *addresses)
{
    for (size_t i = 0; i < json_array_size(addresses); i++) {
        if (ovnha_starts_with(json_string_value(json_array_get(addresses, i)),
                              LINK_LOCAL)) {
            return true;
        }
    }
    return false;
}

/* Each interface of a virtual machine has a link-local address, but the kernel chooses
 * one only for a link-local destination. */
static bool may_be_source(const struct ifaddrs *one, bool uses_link_local)
{
    if (!one->ifa_addr || !(one->ifa_flags & IFF_UP)) {
        return false;
    }
    if (one->ifa_addr->sa_family != AF_INET6) {
        return one->ifa_addr->sa_family == AF_INET;
    }
    const struct sockaddr_in6 *in6 = (const void *)one->ifa_addr;

    return uses_link_local || !IN6_IS_ADDR_LINKLOCAL(&in6->sin6_addr);
}

/* The address from which the kernel would connect to `addr`.  Nothing is sent. */
static void add_source_for(json_t *addresses, const char *addr)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_DGRAM, .ai_flags = AI_NUMERICHOST};
    struct sockaddr_storage source = {};
    socklen_t size = sizeof source;
    struct addrinfo *to;

    if (getaddrinfo(addr, "9", &hints, &to) != 0) {
        return;
    }
    OVNHA_AUTO_CLOSE const int fd = socket(to->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    if (fd >= 0 && connect(fd, to->ai_addr, to->ai_addrlen) == 0 &&
        getsockname(fd, (struct sockaddr *)&source, &size) == 0) {
        add_socket_address(addresses, (struct sockaddr *)&source);
    }
    freeaddrinfo(to);
}

/* The kernel's present choices come first, so that they are within the limit.  The rest
 * covers multipath routes, and choices that change before the next announcement. */
json_t *ovnha_node_sources_find_own(const struct ovnha_context *context)
{
    struct ovnha_cluster_nodes nodes;
    json_auto_t *configured = list_configured(context, &nodes);
    const bool uses_link_local = has_link_local(configured);
    json_t *addresses = json_array();
    struct ifaddrs *list;

    for (size_t i = 0; i < json_array_size(configured); i++) {
        add_source_for(addresses, json_string_value(json_array_get(configured, i)));
    }
    if (getifaddrs(&list) != 0) {
        return addresses;
    }
    for (const struct ifaddrs *one = list; one && json_array_size(addresses) < OWN_MAX;
         one = one->ifa_next) {
        if (may_be_source(one, uses_link_local)) {
            add_socket_address(addresses, one->ifa_addr);
        }
    }
    freeifaddrs(list);
    return addresses;
}

bool ovnha_node_sources_admit_self(const struct ovnha_context *context, const char *addr)
{
    struct ovnha_cluster_nodes nodes;
    json_auto_t *configured = list_configured(context, &nodes);
    json_auto_t *own = json_array();

    add_source_for(own, addr);
    const json_t *source = json_array_get(own, 0);

    /* A gate also admits its own host. */
    if (!source || ovnha_starts_with(addr, "127.") || strcmp(addr, "::1") == 0) {
        return true;
    }
    return ovnha_json_contains(configured, source);
}

/*
 * The file.
 */

/* A new object, which is empty if there is no file. */
static json_t *load(const struct ovnha_context *context)
{
    json_auto_t *stored = ovnha_context_load(context, OVNHA_STATE_SOURCES);
    json_t *sources = json_object_get(stored, "sources");
    const json_int_t format = json_integer_value(json_object_get(stored, "format"));

    if (format != OVNHA_STATE_FORMAT(OVNHA_STATE_SOURCES) || !json_is_object(sources)) {
        return json_object();
    }
    return json_incref(sources);
}

/* A gate is unprivileged, and the directory may have been created with any umask. */
static void let_gates_search(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];
    OVNHA_AUTO_CLOSE const int fd =
        ovnha_state_open_parent(ovnha_context_path(context, OVNHA_STATE_SOURCES, path));
    struct stat status;

    if (fd >= 0 && fstat(fd, &status) == 0) {
        (void)fchmod(fd, status.st_mode | S_IXGRP | S_IXOTH);
    }
}

static void store(const struct ovnha_context *context, json_t *sources)
{
    json_t *stored =
        json_pack("{s:i,s:O}", "format", OVNHA_STATE_FORMAT(OVNHA_STATE_SOURCES),
                  "sources", sources);
    struct ovnha_err err;

    if (ovnha_context_store(context, OVNHA_STATE_SOURCES, stored, JSON_COMPACT, &err) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot note the addresses of the nodes: %s", err.text);
        return;
    }
    let_gates_search(context);
}

/* The entries of `before` that are still valid, as a new object. */
static json_t *renew(const struct ovnha_context *context, json_t *before)
{
    struct ovnha_cluster_nodes nodes;
    json_t *sources =
        json_pack("{s:o,s:O*}", CONFIGURED, list_configured(context, &nodes), SELF,
                  json_object_get(before, SELF));

    for (size_t i = 0; i < nodes.n; i++) {
        char key[16];

        snprintf(key, sizeof key, "%u", nodes.node[i].id);
        json_object_set(sources, key, json_object_get(before, key));
    }
    return sources;
}

void ovnha_node_sources_refresh(const struct ovnha_context *context)
{
    json_auto_t *before = load(context);
    json_auto_t *sources = renew(context, before);

    if (!json_equal(before, sources)) {
        store(context, sources);
    }
}

void ovnha_node_sources_note(const struct ovnha_context *context, uint32_t id,
                             json_t *addresses)
{
    json_auto_t *before = load(context);
    json_auto_t *sources = renew(context, before);
    char key[16];

    snprintf(key, sizeof key, "%u", id);
    json_object_set(sources, key, addresses ? addresses : json_null());
    if (!json_equal(before, sources)) {
        store(context, sources);
    }
}

enum ovnha_tristate ovnha_node_sources_have_older(const struct ovnha_context *context)
{
    json_auto_t *sources = load(context);
    const char *origin;
    json_t *addresses;

    json_object_foreach(sources, origin, addresses)
    {
        if (json_is_null(addresses)) {
            return OVNHA_YES;
        }
    }
    return json_object_get(sources, SELF) ? OVNHA_NO : OVNHA_UNKNOWN;
}
