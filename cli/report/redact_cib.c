/* SPDX-License-Identifier: Apache-2.0 */
/* Removes secrets from the configuration and the status in the CIB. */
#include "redact.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "agent/cib/xml.h"

/* The names whose values are kept for a fencing device, an alert, a node or another
 * resource.  Any agent can have a secret under any name, so all other values are
 * removed. */
static const char *const harmless_names[] = {
    "pcmk_*",      "ip",        "cidr_netmask", "nic",          "standby",
    "maintenance", "master-*",  "ovnha-*",      "fail-count-*", "last-failure-*",
    "shutdown",    "terminate", "#feature-set"};

static bool is_harmless_name(const char *name)
{
    for (size_t i = 0; i < sizeof harmless_names / sizeof harmless_names[0]; i++) {
        if (fnmatch(harmless_names[i], name, 0) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_secret_name(const char *name)
{
    return ovnha_is_secret_name(name, strlen(name));
}

static bool has_ovn_agent(const xmlNode *resource)
{
    const char *id = ovnha_xml_get(resource, "template");
    const xmlNode *resources =
        ovnha_xml_find(xmlDocGetRootElement(resource->doc), "resources");
    const xmlNode *template =
        id[0] && resources ? ovnha_xml_child_by_id(resources, "template", id) : NULL;

    resource = template ? template : resource;
    return ovnha_xml_attribute_is(resource, "provider", "ovnha") ||
           ovnha_xml_attribute_is(resource, "provider", "ovn");
}

static bool belongs_to_ovn(const xmlNode *node)
{
    while (node && !ovnha_xml_is(node, "primitive") && !ovnha_xml_is(node, "template")) {
        node = node->parent;
    }
    return node && has_ovn_agent(node);
}

/* OVN's agents take the paths of keys, and never the keys. */
static bool is_secret_pair(const xmlNode *pair)
{
    return is_secret_name(ovnha_xml_get(pair, "name")) &&
           !(ovnha_xml_get(pair, "value")[0] == '/' && belongs_to_ovn(pair));
}

static bool is_secret(const xmlNode *node, const char *attribute)
{
    /* A recipient is often a URL with a token, and Pacemaker logs it with each alert. */
    if (ovnha_xml_is(node, "recipient") && strcmp(attribute, "value") == 0) {
        return !ovnha_xml_attribute_is(node, "value", "syslog");
    }
    return ovnha_xml_is(node, "nvpair") && strcmp(attribute, "value") == 0
               ? is_secret_pair(node)
               : is_secret_name(attribute);
}

static bool may_be_secret(const xmlNode *node, const char *attribute)
{
    if (is_secret(node, attribute) || strcmp(attribute, "description") == 0) {
        return true;
    }
    if (strcmp(attribute, "value") != 0) {
        return false;
    }
    return ovnha_xml_is(node, "nvpair") &&
           ovnha_xml_is(node->parent, "instance_attributes") &&
           !is_harmless_name(ovnha_xml_get(node, "name")) && !belongs_to_ovn(node);
}

/* A switch, such as "auth=true", would take every "true" out of the report. */
static bool is_switch(const char *value)
{
    static const char *const words[] = {"", "0", "1", "true", "false", "yes", "no"};

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcmp(value, words[i]) == 0) {
            return true;
        }
    }
    return false;
}

static void add_secret(json_t *secrets, const char *value)
{
    for (size_t i = 0; i < json_array_size(secrets); i++) {
        if (strcmp(json_string_value(json_array_get(secrets, i)), value) == 0) {
            return;
        }
    }
    json_array_append_new(secrets, json_string(value));
}

static void find_secrets(json_t *secrets, const xmlNode *first)
{
    for (const xmlNode *node = first; node; node = node->next) {
        if (node->type != XML_ELEMENT_NODE) {
            continue;
        }
        for (const xmlAttr *one = node->properties; one; one = one->next) {
            const char *value = ovnha_xml_get(node, (const char *)one->name);

            if (is_secret(node, (const char *)one->name) && !is_switch(value)) {
                add_secret(secrets, value);
            }
        }
        find_secrets(secrets, node->children);
    }
}

void ovnha_cib_find_secrets(json_t *secrets, const char *cib)
{
    xmlDoc *doc = ovnha_xml_parse(cib);

    if (doc) {
        find_secrets(secrets, doc->children);
    }
    xmlFreeDoc(doc);
}

/* A container's environment is set with options such as "-e NAME=VALUE". */
static char *redact_options(const json_t *secrets, const char *options)
{
    char *text = ovnha_redact_string(secrets, options);

    for (char *at = strchr(text, '-'); at; at = strchr(at + 1, '-')) {
        if ((at == text || at[-1] == ' ') && (at[1] == 'e' || !strncmp(at, "--env", 5))) {
            char *cut = NULL;

            if (asprintf(&cut, "%.*s" OVNHA_REDACTED, (int)(at - text), text) < 0) {
                abort();
            }
            free(text);
            return cut;
        }
    }
    return text;
}

/* The decisions depend on the attributes, so the copy is changed and not the original. */
static void redact_attributes(const json_t *secrets, const xmlNode *node, xmlNode *copy)
{
    for (const xmlAttr *one = node->properties; one; one = one->next) {
        const char *name = (const char *)one->name, *value = ovnha_xml_get(node, name);
        char *text = may_be_secret(node, name)      ? NULL
                     : strcmp(name, "options") == 0 ? redact_options(secrets, value)
                                                    : ovnha_redact_string(secrets, value);

        xmlSetProp(copy, one->name, (const xmlChar *)(text ? text : OVNHA_REDACTED));
        free(text);
    }
}

/* Copies only elements, because comments and text can contain anything. */
static xmlNode *redact_element(const json_t *secrets, const xmlNode *node)
{
    xmlNode *copy = xmlNewNode(NULL, node->name);

    redact_attributes(secrets, node, copy);
    for (const xmlNode *child = node->children; child; child = child->next) {
        if (child->type == XML_ELEMENT_NODE) {
            xmlAddChild(copy, redact_element(secrets, child));
        }
    }
    return copy;
}

bool ovnha_redact_cib(FILE *out, const json_t *secrets, const char *cib)
{
    xmlDoc *doc = ovnha_xml_parse(cib);

    if (!doc) {
        return false;
    }
    xmlDoc *copy = xmlNewDoc((const xmlChar *)"1.0");

    xmlDocSetRootElement(copy, redact_element(secrets, xmlDocGetRootElement(doc)));
    xmlDocFormatDump(out, copy, 1);
    xmlFreeDoc(copy);
    xmlFreeDoc(doc);
    return true;
}
