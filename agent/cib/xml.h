/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_XML_H
#define OVNHA_AGENT_CIB_XML_H

#include <stdbool.h>

#include <libxml/tree.h>

#include <ovnha/err.h>

/* Questions to Pacemaker's XML, for the helper and for the command `ovnha`. */

/* A document from memory; no file and no network is read for it.  NULL when it is not XML,
 * or has a DTD. */
xmlDoc *ovnha_xml_parse(const char *text);

/* A document from a file in any encoding that XML allows; "-" is standard input.  After a
 * failure it returns NULL, and `err` names the file, the line and the cause. */
[[nodiscard]] xmlDoc *ovnha_xml_read(const char *path, struct ovnha_err *err);

bool ovnha_xml_is(const xmlNode *node, const char *name);

/* An attribute's value, "" when it is not there; owned by the document, which has to come
 * from these functions, or from Pacemaker's libraries, which read values in the same
 * way: only there is one a single piece. */
const char *ovnha_xml_get(const xmlNode *node, const char *attribute);

bool ovnha_xml_attribute_is(const xmlNode *node, const char *name, const char *value);

/* The first child element of that name; NULL. */
const xmlNode *ovnha_xml_child(const xmlNode *node, const char *name);

/* The next sibling element with the same name, or NULL. */
const xmlNode *ovnha_xml_next(const xmlNode *node);

/* Enters the IDs in the subtree of `node` into the table of its document, which spares
 * the searches by ID.  libxml2 removes an entry when its element is freed. */
void ovnha_xml_index(const xmlNode *node);
/* The element that the table of the document of `node` has for `id`, or NULL. */
const xmlNode *ovnha_xml_indexed(const xmlNode *node, const char *id);

/* The first child element with that name and ID, or NULL. */
const xmlNode *ovnha_xml_child_by_id(const xmlNode *node, const char *name,
                                     const char *id);

/* The element to which the id-ref of `node` refers, or `node` if it has none.  NULL if the
 * reference is dangling. */
const xmlNode *ovnha_xml_resolve(const xmlNode *node);

/* The first element of that name in the subtree of `node`, itself included; NULL. */
const xmlNode *ovnha_xml_find(const xmlNode *node, const char *name);

#endif
