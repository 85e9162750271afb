/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the values in the CIB that a report includes. */
#include "filter.h"

#include <string.h>

#include <glib.h>

#include "agent/base/northd_params.h"
#include "agent/base/relay_params.h"
#include "agent/cib/xml.h"

/* The XML attributes that hold names, numbers or keywords.  The digests of parameters are
 * not among them, because they are unsalted and so reveal a weak password. */
static const char attributes[] =
    "id id-ref name uname type class provider template score kind role node "
    "epoch admin_epoch num_updates validate-with crm_feature_set cib-last-written "
    "update-origin update-client update-user have-quorum dc-uuid no-quorum-panic "
    "execution-date interval interval-origin timeout start-delay on-fail enabled "
    "record-pending requires rsc rsc-role rsc-pattern with-rsc with-rsc-role first "
    "first-action then then-action symmetrical sequential require-all ordering action "
    "influence node-attribute resource-discovery ticket loss-policy score-attribute "
    "boolean-op attribute operation value-source start end years months weeks days hours "
    "minutes seconds monthdays weekdays yeardays weekyears target target-pattern "
    "target-attribute target-value index devices path image replicas replicas-per-host "
    "promoted-max masters network control-port host-interface host-netmask "
    "ip-range-start add-host port internal-port range source-dir source-dir-root "
    "target-dir reference object-type "
    "in_ccm crmd join expected remote_node node_fenced crm-debug-origin container "
    "operation_key transition-key transition-magic on_node call-id rc-code op-status "
    "last-rc-change exec-time queue-time";

static const char settings[] =
    /* Properties. */
    "dc-version dc-deadtime cluster-name cluster-infrastructure cluster-delay "
    "cluster-recheck-interval have-watchdog no-quorum-policy maintenance-mode "
    "@(stonith|fencing)-@(enabled|action|timeout|watchdog-timeout|max-attempts) "
    "startup-fencing concurrent-fencing fence-reaction priority-fencing-delay "
    "start-failure-is-fatal symmetric-cluster stop-all-resources shutdown-lock "
    "shutdown-lock-limit transition-delay load-threshold batch-limit node-action-limit "
    "placement-strategy node-health-strategy last-lrm-refresh "
    /* Meta attributes. */
    "target-role is-managed maintenance priority critical requires resource-stickiness "
    "migration-threshold failure-timeout multiple-active promotable notify interleave "
    "ordered globally-unique @(clone|promoted|master)-?(node-)max clone-min "
    "container-attribute-target remote-node timeout on-fail record-pending "
    /* Node attributes. */
    "standby shutdown terminate master-* fail-count-* last-failure-* #feature-set "
    /* Parameters of fencing devices, addresses and the cluster proxy. */
    "pcmk_host_@(list|map|check) pcmk_delay_@(base|max) pcmk_*_@(timeout|retries|action) "
    "delay neighbors ip cidr_netmask nic preferred_lft nodad arp_bg resource";

bool ovnha_filter_includes_setting(const char *name)
{
    return ovnha_filter_lists(settings, name);
}

/* The resource or its history that contains `node`, or else its template. */
static const xmlNode *find_resource(const xmlNode *node)
{
    while (node && node->type == XML_ELEMENT_NODE) {
        if (ovnha_filter_lists("primitive template lrm_resource",
                               (const char *)node->name)) {
            const char *id = ovnha_xml_get(node, "template");
            const xmlNode *all =
                ovnha_xml_find(xmlDocGetRootElement(node->doc), "resources");

            return id[0] && all ? ovnha_xml_child_by_id(all, "template", id) : node;
        }
        node = node->parent;
    }
    return nullptr;
}

static bool belongs_to_ovn(const xmlNode *node)
{
    const xmlNode *resource = find_resource(node);

    return resource &&
           ovnha_filter_lists("ovnha ovn", ovnha_xml_get(resource, "provider"));
}

static bool includes_parameter_of(const struct ovnha_param *table, size_t n,
                                  const char *name, const char *value)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(table[i].name, name) != 0) {
            continue;
        }
        if (table[i].type == OVNHA_PARAM_PATH) {
            return value[0] == '/'; /* and not a key in the place of its path */
        }
        return table[i].type != OVNHA_PARAM_ARGUMENTS;
    }
    return false;
}

static bool includes_own_parameter(const char *name, const char *value)
{
    return includes_parameter_of(ovnha_params_table, ovnha_n_params, name, value) ||
           includes_parameter_of(ovnha_relay_params_table, ovnha_n_relay_params, name,
                                 value) ||
           includes_parameter_of(ovnha_northd_params_table, OVNHA_N_NORTHD_PARAMS, name,
                                 value);
}

static bool includes_pair(const xmlNode *pair, const char *value)
{
    const char *name = ovnha_xml_get(pair, "name");

    if (ovnha_xml_is(pair->parent, "cluster_property_set") &&
        g_str_has_prefix(name, "ovnha-")) {
        return true; /* the replication state */
    }
    if (belongs_to_ovn(pair) && includes_own_parameter(name, value)) {
        return true;
    }
    /* An address can be a URL with a password. */
    return ovnha_filter_includes_setting(name) && !strchr(value, '@');
}

static bool includes(const xmlNode *node, const char *attribute, const char *value)
{
    if (strcmp(attribute, "value") != 0) {
        return ovnha_filter_lists(attributes, attribute);
    }
    if (ovnha_xml_is(node, "expression")) {
        return ovnha_xml_get(node, "attribute")[0] == '#'; /* such as #uname */
    }
    return ovnha_xml_is(node, "nvpair") && includes_pair(node, value);
}

static bool is_own_message(const xmlNode *node, const char *attribute)
{
    if (strcmp(attribute, "exit-reason") == 0) {
        return belongs_to_ovn(node);
    }
    return strcmp(attribute, "value") == 0 &&
           g_str_has_prefix(ovnha_xml_get(node, "name"), "ovnha-");
}

static char *filter_attribute(const xmlNode *node, const char *attribute)
{
    const char *value = ovnha_xml_get(node, attribute);

    if (!value[0] || includes(node, attribute, value)) {
        return g_strdup(value);
    }
    return is_own_message(node, attribute) ? ovnha_filter_own_text(value)
                                           : g_strdup(OVNHA_OMITTED);
}

/* Comments and text are not copied. */
static xmlNode *filter_element(const xmlNode *node)
{
    xmlNode *copy = xmlNewNode(nullptr, node->name);

    for (const xmlAttr *one = node->properties; one; one = one->next) {
        g_autofree char *value = filter_attribute(node, (const char *)one->name);

        xmlSetProp(copy, one->name, (const xmlChar *)value);
    }
    for (const xmlNode *child = node->children; child; child = child->next) {
        if (child->type == XML_ELEMENT_NODE) {
            xmlAddChild(copy, filter_element(child));
        }
    }
    return copy;
}

void ovnha_filter_cib(FILE *out, const xmlDoc *cib)
{
    xmlDoc *copy = xmlNewDoc((const xmlChar *)"1.0");

    xmlDocSetRootElement(copy, filter_element(xmlDocGetRootElement(cib)));
    xmlDocFormatDump(out, copy, 1);
    xmlFreeDoc(copy);
}
