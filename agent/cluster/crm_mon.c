/* SPDX-License-Identifier: Apache-2.0 */
/* What crm_mon says: is the resource managed, which node is promoted. */
#include "crm_mon.h"

#include <ovnha/role.h>
#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "agent/cib/bundle.h"
#include "agent/cib/managed.h"

static void read_instance(const xmlNode *instance, struct ovnha_cluster_facts *cluster)
{
    const bool promoted =
        ovnha_role_parse(ovnha_xml_get(instance, "role")) == OVNHA_ROLE_ACTIVE;

    for (const xmlNode *child = instance->children; promoted && child;
         child = child->next) {
        if (ovnha_xml_is(child, "node")) {
            ovnha_text_copy(cluster->promoted, sizeof cluster->promoted,
                            ovnha_xml_get(child, "name"));
        }
    }
}

/* True when the subtree holds the resource. */
static bool walk(const xmlNode *from, const char *resource,
                 struct ovnha_cluster_facts *cluster)
{
    bool found = false;

    for (const xmlNode *child = from; child; child = child->next) {
        if (ovnha_status_is_instance(child, resource)) {
            read_instance(child, cluster);
            found = true;
        } else if (walk(child->children, resource, cluster)) {
            found = true;
        }
    }
    return found;
}

enum ovnha_result ovnha_crm_mon_parse(const char *xml, const char *resource,
                                      const char *node,
                                      struct ovnha_cluster_facts *cluster,
                                      struct ovnha_err *err)
{
    xmlDoc *doc = ovnha_xml_parse(xml);

    *cluster = (struct ovnha_cluster_facts){.asked = true};
    if (!doc) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "the output of crm_mon is not valid XML");
    }
    const xmlNode *status = xmlDocGetRootElement(doc);
    const bool found = walk(status, resource, cluster);

    /* An instance in a guarded bundle goes by the name of its host. */
    if (ovnha_bundle_is_guest(status, cluster->promoted) &&
        !ovnha_bundle_is_guest(status, node)) {
        ovnha_text_copy(cluster->promoted, sizeof cluster->promoted,
                        ovnha_bundle_host_of(status, cluster->promoted));
    }
    cluster->managed =
        ovnha_managed_in_status(status, resource, node) ? OVNHA_YES : OVNHA_NO;
    xmlFreeDoc(doc);
    if (!found) {
        *cluster = (struct ovnha_cluster_facts){.asked = true};
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "the cluster has no resource %s",
                          resource);
    }
    cluster->promoted_known = OVNHA_YES;
    return OVNHA_OK;
}
