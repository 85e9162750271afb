/* SPDX-License-Identifier: Apache-2.0 */
/* Questions to Pacemaker's XML. */
#include "xml.h"

#include <fcntl.h>
#include <string.h>

#include <libxml/parser.h>
#include <libxml/valid.h>

#include "libovnha/base/cleanup.h"

/* Not XML_PARSE_NOENT, which would replace entities by what they stand for, a file's
 * content maybe; nor XML_PARSE_HUGE, which lifts libxml2's limits on depth and on what
 * entities grow to.  The largest CIB has its size by many elements, which nothing
 * limits. */
#define OPTIONS (XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING)

/* Pacemaker's has no DTD.  Without one there are no entities but XML's own, and the text
 * of an attribute is one piece. */
static xmlDoc *refuse_dtd(xmlDoc *doc)
{
    if (doc && doc->intSubset) {
        xmlFreeDoc(doc);
        return NULL;
    }
    return doc;
}

xmlDoc *ovnha_xml_parse(const char *text)
{
    return refuse_dtd(xmlReadMemory(text, (int)strlen(text), "pacemaker", NULL, OPTIONS));
}

/* The parser continues after an error, so the last one is often only a consequence at the
 * end of the file.  Whether libxml2 passes a constant depends on its version. */
static void keep_first_error(void *cause, typeof(xmlGetLastError()) error)
{
    struct ovnha_err *first = cause;

    if (first->text[0] || error->level < XML_ERR_ERROR || !error->message) {
        return;
    }
    /* Further lines quote the file, which may contain passwords. */
    ovnha_fail(first, OVNHA_ERR_INVALID, "%.*s", (int)strcspn(error->message, "\n"),
               error->message);
    if (error->line > 0) {
        ovnha_err_wrap(first, "invalid XML in line %d", error->line);
    }
}

xmlDoc *ovnha_xml_read(const char *path, struct ovnha_err *err)
{
    const bool is_stdin = strcmp(path, "-") == 0;
    const char *name = is_stdin ? "standard input" : path;
    OVNHA_AUTO_CLOSE const int fd =
        is_stdin ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC);
    struct ovnha_err cause = {};

    if (fd < 0) {
        ovnha_fail_errno(err, errno, "cannot read %s", name);
        return nullptr;
    }
    xmlSetStructuredErrorFunc(&cause, keep_first_error);
    xmlDoc *doc = xmlReadFd(fd, name, nullptr, OPTIONS);

    xmlSetStructuredErrorFunc(nullptr, nullptr);
    if (!doc) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "cannot read %s: %s", name, cause.text);
    } else if (doc->intSubset) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "cannot read %s: remove its <!DOCTYPE>", name);
    }
    return refuse_dtd(doc);
}

bool ovnha_xml_is(const xmlNode *node, const char *name)
{
    return node->type == XML_ELEMENT_NODE && strcmp((const char *)node->name, name) == 0;
}

const char *ovnha_xml_get(const xmlNode *node, const char *attribute)
{
    const xmlAttr *found = xmlHasProp(node, BAD_CAST attribute);

    return found && found->children && found->children->content
               ? (const char *)found->children->content
               : "";
}

bool ovnha_xml_attribute_is(const xmlNode *node, const char *name, const char *value)
{
    return xmlHasProp(node, BAD_CAST name) &&
           strcmp(ovnha_xml_get(node, name), value) == 0;
}

const xmlNode *ovnha_xml_child(const xmlNode *node, const char *name)
{
    const xmlNode *child = node ? node->children : NULL;

    while (child && !ovnha_xml_is(child, name)) {
        child = child->next;
    }
    return child;
}

const xmlNode *ovnha_xml_find(const xmlNode *node, const char *name)
{
    const xmlNode *found = node && ovnha_xml_is(node, name) ? node : NULL;

    for (const xmlNode *child = node ? node->children : NULL; child && !found;
         child = child->next) {
        found = ovnha_xml_find(child, name);
    }
    return found;
}

const xmlNode *ovnha_xml_next(const xmlNode *node)
{
    const char *name = (const char *)node->name;

    do {
        node = node->next;
    } while (node && !ovnha_xml_is(node, name));
    return node;
}

const xmlNode *ovnha_xml_child_by_id(const xmlNode *node, const char *name,
                                     const char *id)
{
    const xmlNode *child = ovnha_xml_indexed(node, id);

    if (child && child->parent == node && ovnha_xml_is(child, name)) {
        return child;
    }
    child = ovnha_xml_child(node, name);
    while (child && !ovnha_xml_attribute_is(child, "id", id)) {
        child = ovnha_xml_next(child);
    }
    return child;
}

/* Their attribute "id" names another element, or a node. */
static bool borrows_id(const xmlNode *node)
{
    return ovnha_xml_is(node, "node") || ovnha_xml_is(node, "obj_ref") ||
           ovnha_xml_is(node, "resource_ref");
}

void ovnha_xml_index(const xmlNode *node)
{
    const xmlChar *id = BAD_CAST ovnha_xml_get(node, "id");

    if (id[0] && !borrows_id(node) && !xmlGetID(node->doc, id)) {
        xmlAddID(nullptr, node->doc, id, xmlHasProp(node, BAD_CAST "id"));
    }
    for (const xmlNode *child = node->children; child; child = child->next) {
        ovnha_xml_index(child);
    }
}

const xmlNode *ovnha_xml_indexed(const xmlNode *node, const char *id)
{
    const xmlAttr *attribute = node ? xmlGetID(node->doc, BAD_CAST id) : nullptr;

    return attribute ? attribute->parent : nullptr;
}

static const xmlNode *find_by_id(const xmlNode *node, const char *name, const char *id)
{
    const xmlNode *found = ovnha_xml_child_by_id(node, name, id);

    for (const xmlNode *child = node->children; child && !found; child = child->next) {
        found = find_by_id(child, name, id);
    }
    return found;
}

const xmlNode *ovnha_xml_resolve(const xmlNode *node)
{
    const char *id = ovnha_xml_get(node, "id-ref");

    if (!id[0]) {
        return node;
    }
    const char *name = (const char *)node->name;
    const xmlNode *known = ovnha_xml_indexed(node, id);

    if (known && ovnha_xml_is(known, name)) {
        return known;
    }
    return find_by_id(xmlDocGetRootElement(node->doc), name, id);
}
