/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes guarded bundles, and maps their guest nodes to hosts. */
#include "bundle.h"

#include <string.h>

#include "resources.h"
#include "xml.h"

typedef bool predicate(const xmlNode *element, const char *value);

/* The first element below `parent` that has the name and passes the test, or NULL. */
static const xmlNode *search(const xmlNode *parent, const char *name, predicate *test,
                             const char *value)
{
    for (const xmlNode *one = parent ? parent->children : NULL; one; one = one->next) {
        const xmlNode *found = ovnha_xml_is(one, name) && test(one, value)
                                   ? one
                                   : search(one, name, test, value);

        if (found) {
            return found;
        }
    }
    return NULL;
}

/*
 * The CIB.
 */

static bool is_proxy_of(const struct ovnha_config *config, const xmlNode *proxy,
                        const xmlNode *primitive)
{
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_PARAMETERS, .resource = proxy};
    const char *served = ovnha_resource_has_agent(proxy, "ovnha", "cluster-proxy")
                             ? ovnha_config_value(config, &query, "resource").text
                             : NULL;

    return served && ovnha_xml_attribute_is(primitive, "id", served);
}

static bool has_proxy(const struct ovnha_config *config, const xmlNode *primitive)
{
    const xmlNode *proxy = ovnha_resource_next(config->resources, NULL);

    while (proxy && !is_proxy_of(config, proxy, primitive)) {
        proxy = ovnha_resource_next(config->resources, proxy);
    }
    return proxy != NULL;
}

/* Whether the mapping's target is `path` or a directory above it. */
static bool covers(const xmlNode *mapping, const char *path)
{
    const char *target = ovnha_xml_get(mapping, "target-dir");
    size_t length = strlen(target);

    while (length > 0 && target[length - 1] == '/') {
        length--;
    }
    return length >= strlen("/run") && strncmp(path, target, length) == 0 &&
           (path[length] == '/' || path[length] == '\0') &&
           strncmp(target, "/var", length) != 0;
}

bool ovnha_bundle_is_guarded(const struct ovnha_config *config, const xmlNode *primitive)
{
    const xmlNode *bundle = ovnha_resource_bundle(primitive);

    return (search(bundle, "storage-mapping", covers, "/run/ovnha") ||
            search(bundle, "storage-mapping", covers, "/var/run/ovnha")) &&
           has_proxy(config, primitive);
}

/*
 * The status.
 */

/* Pacemaker before 2.1 writes "ocf::heartbeat:podman". */
static bool has_agent(const xmlNode *resource, const char *suffix)
{
    const char *agent = ovnha_xml_get(resource, "resource_agent");
    const size_t length = strlen(agent), n = strlen(suffix);

    return length >= n && strcmp(agent + length - n, suffix) == 0;
}

static bool is_container(const xmlNode *resource, const char *unused)
{
    (void)unused;
    return has_agent(resource, ":heartbeat:podman") ||
           has_agent(resource, ":heartbeat:docker") ||
           has_agent(resource, ":heartbeat:rkt");
}

bool ovnha_status_is_instance(const xmlNode *element, const char *resource)
{
    if (!ovnha_xml_is(element, "resource")) {
        return false;
    }
    const size_t length = strlen(resource);
    const char *id = ovnha_xml_get(element, "id");

    return strncmp(id, resource, length) == 0 &&
           (id[length] == '\0' || id[length] == ':');
}

static bool has_instance(const xmlNode *bundle, const char *resource)
{
    return search(bundle, "resource", ovnha_status_is_instance, resource) != NULL;
}

const xmlNode *ovnha_bundle_find(const xmlNode *status, const char *resource)
{
    return search(status, "bundle", has_instance, resource);
}

/* The node name of a <replica>'s container, or "". */
static const char *ovnha_bundle_replica_guest(const xmlNode *replica)
{
    const xmlNode *remote = search(replica, "resource", has_agent, ":pacemaker:remote");

    return remote ? ovnha_xml_get(remote, "id") : "";
}

const char *ovnha_bundle_replica_host(const xmlNode *replica)
{
    const xmlNode *container = search(replica, "resource", is_container, NULL);
    const xmlNode *node = container ? ovnha_xml_child(container, "node") : NULL;

    return node ? ovnha_xml_get(node, "name") : "";
}

static bool has_guest(const xmlNode *replica, const char *guest)
{
    return guest[0] && strcmp(ovnha_bundle_replica_guest(replica), guest) == 0;
}

const char *ovnha_bundle_host_of(const xmlNode *status, const char *guest)
{
    return ovnha_bundle_replica_host(search(status, "replica", has_guest, guest));
}

bool ovnha_bundle_is_guest(const xmlNode *status, const char *node)
{
    return search(status, "replica", has_guest, node) != NULL;
}
