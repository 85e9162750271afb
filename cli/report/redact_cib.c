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

bool ovnha_is_harmless_name(const char *name)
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

/* A switch, such as "auth=true", would take every "true" out of the report. */
static bool is_switch(const char *value)
{
    return fnmatch("?([01]|true|false|yes|no|on|off|reboot)", value,
                   FNM_EXTMATCH | FNM_CASEFOLD) == 0;
}

/* Whether `value` is the name of a node, or the ID of a resource or another element. */
static bool is_name(const xmlNode *node, const char *value)
{
    for (; node; node = node->next) {
        if (node->type == XML_ELEMENT_NODE &&
            (ovnha_xml_attribute_is(node, "uname", value) ||
             ovnha_xml_attribute_is(node, "id", value) ||
             is_name(node->children, value))) {
            return true;
        }
    }
    return false;
}

/* The other files are useless without these words, so they are kept everywhere. */
static bool is_common(const xmlNode *node, const char *value)
{
    return is_switch(value) ||
           (strlen(value) <= 3 && !value[strspn(value, "0123456789")]) ||
           is_name(node->doc->children, value);
}

static bool may_be_secret(const xmlNode *node, const char *attribute)
{
    const bool is_unknown =
        strcmp(attribute, "value") == 0 && ovnha_xml_is(node, "nvpair") &&
        ovnha_xml_is(node->parent, "instance_attributes") &&
        !ovnha_is_harmless_name(ovnha_xml_get(node, "name")) && !belongs_to_ovn(node);

    return is_secret(node, attribute) ||
           ((is_unknown || strcmp(attribute, "description") == 0) &&
            !is_common(node, ovnha_xml_get(node, attribute)));
}

/* A container's environment is set with options such as "-e NAME=VALUE".  Returns the
 * first of them, or the end of `options`. */
static const char *find_environment(const char *options)
{
    const char *at = options;

    while (*at && !((at == options || at[-1] == ' ') &&
                    (strncmp(at, "-e", 2) == 0 || strncmp(at, "--env", 5) == 0))) {
        at++;
    }
    return at;
}

static void add_secret(json_t *secrets, const char *text, size_t length)
{
    json_auto_t *secret = json_stringn(text, length);
    bool is_new = secret && !is_switch(json_string_value(secret));

    for (size_t i = 0; is_new && i < json_array_size(secrets); i++) {
        is_new = !json_equal(json_array_get(secrets, i), secret);
    }
    if (is_new) {
        json_array_append(secrets, secret);
    }
}

/* Files are searched line by line. */
static void add_lines(json_t *secrets, const char *value)
{
    for (size_t length; *value; value += length + strspn(value + length, "\r\n\t ")) {
        length = strcspn(value, "\r\n");
        add_secret(secrets, value, length);
    }
}

static void add_environment(json_t *secrets, const xmlNode *node, const char *options)
{
    for (const char *at = find_environment(options); (at = strchr(at, '='));) {
        const bool is_quoted = *++at == '"' || *at == '\'';
        char value[256];

        snprintf(value, sizeof value, "%.*s",
                 (int)strcspn(at + is_quoted, is_quoted ? "\"'" : "\"' "),
                 at + is_quoted);
        add_lines(secrets, is_common(node, value) ? "" : value);
    }
}

static void find_secrets(json_t *secrets, const xmlNode *first)
{
    for (const xmlNode *node = first; node; node = node->next) {
        if (node->type != XML_ELEMENT_NODE) {
            continue;
        }
        for (const xmlAttr *one = node->properties; one; one = one->next) {
            const char *value = ovnha_xml_get(node, (const char *)one->name);

            if (may_be_secret(node, (const char *)one->name)) {
                add_lines(secrets, value);
            } else if (strcmp((const char *)one->name, "options") == 0) {
                add_environment(secrets, node, value);
            }
        }
        find_secrets(secrets, node->children);
    }
}

void ovnha_cib_find_secrets(json_t *secrets, const xmlDoc *cib)
{
    find_secrets(secrets, xmlDocGetRootElement(cib));
}

/* The decisions depend on the attributes, so the copy is changed and not the original. */
static void redact_attributes(const json_t *secrets, const xmlNode *node, xmlNode *copy)
{
    for (const xmlAttr *one = node->properties; one; one = one->next) {
        const char *name = (const char *)one->name, *value = ovnha_xml_get(node, name);
        const size_t length = strcmp(name, "options") == 0
                                  ? (size_t)(find_environment(value) - value)
                                  : SIZE_MAX;
        char *text = may_be_secret(node, name)
                         ? NULL
                         : ovnha_redact_string(secrets, value, length);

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

void ovnha_redact_cib(FILE *out, const json_t *secrets, const xmlDoc *cib)
{
    xmlDoc *copy = xmlNewDoc((const xmlChar *)"1.0");

    xmlDocSetRootElement(copy, redact_element(secrets, xmlDocGetRootElement(cib)));
    xmlDocFormatDump(out, copy, 1);
    xmlFreeDoc(copy);
}
