/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a copy of the CIB, and fetches a part again only when it has changed. */
#include "cib_copy.h"

#include <string.h>

#include <glib.h>

#include "agent/cib/node_status.h"
#include "agent/cib/xml.h"

/* The attributes of the root element that change with each part.  Two partitions can
 * reach the same numbers with different contents, so the last writer is compared too. */
static const char *const configuration_version[] = {
    "admin_epoch", "epoch", "cib-last-written", "update-origin", "update-client", NULL};
static const char *const status_version[] = {"num_updates", "dc-uuid", NULL};

/* One update in progress. */
struct update {
    struct ovnha_cib_connection *connection;
    const char *what;
    struct ovnha_err *err;
    xmlNode *root; /* of the new copy */
};

static bool has_same(const xmlNode *old, const xmlNode *root,
                     const char *const *attributes)
{
    if (!old) {
        return false;
    }
    for (; *attributes; attributes++) {
        const char *value = ovnha_xml_get(root, *attributes);

        if (strcmp(value, ovnha_xml_get(old, *attributes)) != 0) {
            return false;
        }
    }
    return true;
}

static void append(xmlNode *root, xmlNode *element)
{
    if (element->type == XML_ELEMENT_NODE) {
        xmlAddChild(root, xmlDocCopyNode(element, root->doc, 1));
    }
}

/* Appends the matches of `path` to the root element. */
static enum ovnha_result fetch(const struct update *update, const char *path, int options)
{
    xmlNode *found;
    const enum ovnha_result result = ovnha_cib_query(update->connection, update->what,
                                                     path, options, &found, update->err);

    if (!found) {
        return result;
    }
    if (ovnha_xml_is(found, "xpath-query")) {
        for (xmlNode *match = found->children; match; match = match->next) {
            append(update->root, match);
        }
    } else {
        append(update->root, found);
    }
    ovnha_cib_free_result(found);
    return result;
}

static enum ovnha_result fetch_status(const struct update *update, const char *resource)
{
    char *path = ovnha_node_status_xpath(update->root, resource);
    const enum ovnha_result result = fetch(update, path, cib_no_children);

    g_free(path);
    if (result != OVNHA_OK) {
        return result;
    }
    return fetch(update, "/cib/status/node_state/transient_attributes", 0);
}

/* Gives the copy a root element like `root`, and returns the previous one or NULL. */
static xmlNode *replace_root(struct ovnha_cib_copy *copy, xmlNode *root)
{
    static const int without_children = 2;

    if (!copy->doc) {
        copy->doc = xmlNewDoc(BAD_CAST "1.0");
    }
    return xmlDocSetRootElement(copy->doc,
                                xmlDocCopyNode(root, copy->doc, without_children));
}

/* `root` was read before the parts.  If the CIB changes in between, the next update finds
 * a newer version and fetches them again. */
static enum ovnha_result fetch_changes(struct ovnha_cib_copy *copy, struct update *update,
                                       xmlNode *root, const char *resource)
{
    xmlNode *old = replace_root(copy, root);
    xmlNode *configuration = (xmlNode *)ovnha_xml_child(old, "configuration");
    enum ovnha_result result = OVNHA_OK;

    update->root = xmlDocGetRootElement(copy->doc);
    if (configuration && has_same(old, root, configuration_version)) {
        xmlUnlinkNode(configuration);
        xmlAddChild(update->root, configuration);
    } else {
        result = fetch(update, "/cib/configuration", 0);
        copy->has_dates = ovnha_xml_find(update->root, "date_expression") != NULL;
    }
    xmlFreeNode(old);
    return result == OVNHA_OK ? fetch_status(update, resource) : result;
}

static bool is_current(const struct ovnha_cib_copy *copy, const xmlNode *root)
{
    return has_same(copy->config.root, root, configuration_version) &&
           has_same(copy->config.root, root, status_version);
}

enum ovnha_result ovnha_cib_copy_update(struct ovnha_cib_copy *copy,
                                        struct ovnha_cib_connection *connection,
                                        const char *resource, const char *what,
                                        struct ovnha_err *err)
{
    struct update update = {.connection = connection, .what = what, .err = err};
    xmlNode *root;

    enum ovnha_result result =
        ovnha_cib_query(connection, what, "/cib", cib_no_children, &root, err);

    if (copy->connection != connection->number) {
        ovnha_cib_copy_clear(copy); /* a new CIB manager counts its updates from zero */
        copy->connection = connection->number;
    }
    if (result == OVNHA_OK && !root) {
        result =
            ovnha_fail(err, OVNHA_ERR_LOST, "cannot read %s: the CIB is empty", what);
    }
    const bool has_changed = result == OVNHA_OK && !is_current(copy, root);

    if (has_changed) {
        result = fetch_changes(copy, &update, root, resource);
    }
    ovnha_cib_free_result(root);
    if (result != OVNHA_OK) {
        ovnha_cib_copy_clear(copy);
    } else if (has_changed || copy->has_dates) {
        ovnha_config_close(&copy->config);
        ovnha_config_open(&copy->config, xmlDocGetRootElement(copy->doc), time(NULL));
    }
    return result;
}

void ovnha_cib_copy_clear(struct ovnha_cib_copy *copy)
{
    ovnha_config_close(&copy->config);
    xmlFreeDoc(copy->doc);
    *copy = (struct ovnha_cib_copy){.doc = NULL};
}
