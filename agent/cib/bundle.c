/* SPDX-License-Identifier: Apache-2.0 */
/* Maps the guest nodes of bundles to their hosts. */
#include "bundle.h"

#include <string.h>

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
