/* SPDX-License-Identifier: Apache-2.0 */
/* What the helper reads in the CIB, and the record there, changed only if nobody else has
 * changed it. */
#include "cib.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <crm/common/results.h>

#include "admin_epoch.h"
#include "agent/cib/address.h"
#include "agent/cib/bans.h"
#include "agent/cib/managed.h"
#include "agent/cib/node_status.h"
#include "agent/cib/resources.h"
#include "agent/cib/xml.h"
#include "cib_copy.h"
#include "forecast.h"
#include "state_property.h"

/* A start waits for the names, and can do without them. */
#define NAMES_MS 2000

#define NAME_SIZE (OVNHA_NODE_SIZE + 128)

struct ovnha_cib {
    char resource[OVNHA_NODE_SIZE];
    struct ovnha_cib_connection connection;
    struct ovnha_cib_copy copy;
    bool is_snapshot;
};

struct ovnha_cib *ovnha_cib_new(const char *resource)
{
    struct ovnha_cib *cib = calloc(1, sizeof *cib);

    if (cib) {
        snprintf(cib->resource, sizeof cib->resource, "%s", resource);
        cib->connection.limit_ms = OVNHA_CIB_CALL_MS;
    }
    return cib;
}

void ovnha_cib_free(struct ovnha_cib *cib)
{
    if (cib) {
        ovnha_cib_copy_clear(&cib->copy);
        ovnha_cib_disconnect(&cib->connection);
        free(cib);
    }
}

enum ovnha_result ovnha_cib_read(struct ovnha_cib *cib, struct ovnha_repl_state *record,
                                 struct ovnha_err *err)
{
    char path[NAME_SIZE];
    xmlNode *found = NULL;
    enum ovnha_result result;

    memset(record, 0, sizeof *record);
    snprintf(path, sizeof path,
             "/cib/configuration/crm_config/*[nvpair[@id='ovnha-%s-record']]",
             cib->resource);
    result =
        ovnha_cib_query(&cib->connection, "the replication state", path, 0, &found, err);
    if (result == OVNHA_OK && found) {
        result = ovnha_state_property_read(found, cib->resource, record, err);
    }
    ovnha_cib_free_result(found);
    return result;
}

/* Evaluates the configuration at the current time.  After a failure, it is empty. */
static enum ovnha_result read_config(struct ovnha_cib *cib, const char *what,
                                     struct ovnha_err *err)
{
    if (cib->is_snapshot) {
        return OVNHA_OK;
    }
    return ovnha_cib_copy_update(&cib->copy, &cib->connection, cib->resource, what, err);
}

enum ovnha_result ovnha_cib_take_snapshot(struct ovnha_cib *cib, struct ovnha_err *err)
{
    cib->is_snapshot = false;
    const enum ovnha_result result = read_config(cib, "the configuration", err);

    cib->is_snapshot = result == OVNHA_OK;
    return result;
}

static const char *find_property(const struct ovnha_cib *cib, const char *name)
{
    const struct ovnha_config *config = &cib->copy.config;

    if (strcmp(name, OVNHA_CIB_PROMOTED_MAX) == 0) {
        return ovnha_promoted_max(config, cib->resource);
    }
    if (strcmp(name, OVNHA_CIB_REQUIRES) == 0) {
        return ovnha_config_meta(
            config, ovnha_resource_find(config->resources, cib->resource), "requires");
    }
    return ovnha_config_property(config, name);
}

enum ovnha_result ovnha_cib_property(struct ovnha_cib *cib, const char *name, char *value,
                                     size_t size, struct ovnha_err *err)
{
    if (strcmp(name, OVNHA_CIB_VERSION) == 0) {
        const enum ovnha_result read = read_config(cib, "the version", err);
        const xmlNode *root = cib->copy.config.root;

        value[0] = '\0';
        if (read == OVNHA_OK && !cib->copy.has_dates) {
            snprintf(value, size, "%s.%s %s", ovnha_xml_get(root, "admin_epoch"),
                     ovnha_xml_get(root, "epoch"), ovnha_xml_get(root, "num_updates"));
        }
        return read;
    }
    const enum ovnha_result result = read_config(cib, name, err);
    const char *text = find_property(cib, name);

    snprintf(value, size, "%s", text ? text : "");
    return result;
}

enum ovnha_result ovnha_cib_attribute(struct ovnha_cib *cib, const char *node,
                                      const char *name, char *value, size_t size,
                                      struct ovnha_err *err)
{
    const enum ovnha_result result = read_config(cib, "a node attribute", err);
    const char *text = ovnha_config_attribute(&cib->copy.config, node, name);

    snprintf(value, size, "%s", text ? text : "");
    return result;
}

enum ovnha_result ovnha_cib_address(struct ovnha_cib *cib, const char *node, char *value,
                                    size_t size, struct ovnha_err *err)
{
    const enum ovnha_result result = read_config(cib, "the virtual IP", err);
    const struct ovnha_config *config = &cib->copy.config;
    const xmlNode *address = ovnha_address_find(config, cib->resource, node);

    value[0] = '\0';
    if (address) {
        snprintf(value, size, "%s",
                 ovnha_address_needs_quorum(config, address, node) ? "managed"
                                                                   : "unmanaged");
    }
    return result;
}

enum ovnha_result ovnha_cib_is_managed(struct ovnha_cib *cib, const char *node,
                                       bool *managed, struct ovnha_err *err)
{
    const enum ovnha_result result =
        read_config(cib, "whether the resource is managed", err);

    if (result == OVNHA_OK) {
        *managed = ovnha_managed_in_cib(&cib->copy.config, cib->resource, node);
    }
    return result;
}

json_t *ovnha_cib_bans(struct ovnha_cib *cib)
{
    return read_config(cib, "the constraints", NULL) == OVNHA_OK
               ? ovnha_bans_read(&cib->copy.config, cib->resource)
               : NULL;
}

/* Asked for as a whole: of several matches only some versions of libcib say what is
 * around them. */
json_t *ovnha_cib_names(struct ovnha_cib *cib, struct ovnha_err *err)
{
    xmlNode *found = NULL;
    json_t *names;

    cib->connection.limit_ms = NAMES_MS;
    if (ovnha_cib_query(&cib->connection, "the nodes", "/cib/configuration/nodes", 0,
                        &found, err) != OVNHA_OK) {
        return NULL;
    }
    names = json_object();
    for (xmlNode *node = found ? found->children : NULL; node; node = node->next) {
        const char *id = ovnha_xml_get(node, "id"), *name = ovnha_xml_get(node, "uname");

        if (id[0] && name[0]) {
            json_object_set_new(names, id, json_string(name));
        }
    }
    ovnha_cib_free_result(found);
    return names;
}

static bool is_passing(const xmlNode *node)
{
    return ovnha_xml_is(node, "node_state") ||
           (ovnha_xml_is(node, "rsc_location") &&
            strncmp(ovnha_xml_get(node, "id"), "cli-ban-", strlen("cli-ban-")) == 0);
}

static void drop_what_passes(xmlNode *from)
{
    xmlNode *next;

    for (xmlNode *node = from ? from->children : NULL; node; node = next) {
        next = node->next;
        if (is_passing(node)) {
            xmlUnlinkNode(node);
            xmlFreeNode(node);
        } else {
            drop_what_passes(node);
        }
    }
}

static enum ovnha_result save(xmlNode *root, const char *file, struct ovnha_err *err)
{
    xmlDoc *doc = xmlNewDoc(BAD_CAST "1.0");
    int size;

    xmlDocSetRootElement(doc, xmlDocCopyNode(root, doc, 1));
    drop_what_passes(xmlDocGetRootElement(doc));
    size = xmlSaveFile(file, doc);
    xmlFreeDoc(doc);
    return size > 0 ? OVNHA_OK : ovnha_fail_errno(err, errno, "cannot write %s", file);
}

enum ovnha_result ovnha_cib_save_configuration(struct ovnha_cib *cib, const char *file,
                                               struct ovnha_err *err)
{
    xmlNode *found = NULL;
    enum ovnha_result result =
        ovnha_cib_query(&cib->connection, "the configuration", "/cib", 0, &found, err);

    if (result == OVNHA_OK && !found) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "the CIB is empty");
    }
    if (result == OVNHA_OK) {
        result = save(found, file, err);
    }
    ovnha_cib_free_result(found);
    return result;
}

enum ovnha_result ovnha_cib_node_state(struct ovnha_cib *cib, const char *node,
                                       struct ovnha_node_status *status,
                                       struct ovnha_err *err)
{
    const enum ovnha_result result = read_config(cib, "the node's state", err);

    *status = ovnha_node_status_read(&cib->copy.config, cib->resource, node);
    return result;
}

/* `path` is freed; NULL: no memory. */
static int modify(struct ovnha_cib *cib, char *path, xmlNode *to)
{
    cib_t *client = cib->connection.client;
    const int rc =
        path ? client->cmds->modify(client, path, to, cib_sync_call | cib_xpath) : -ENOMEM;

    free(path);
    return rc;
}

/* Whoever deletes the property (crm_attribute -D) leaves its set behind, and what is
 * modified gets what it lacks.  -ENXIO: there is no set, or there is a record in it. Then
 * it is created, not modified: the second of two that create one fails. */
static int create(struct ovnha_cib *cib, xmlNode *set, const char *set_id)
{
    char *path;
    const int length = asprintf(
        &path, "//cluster_property_set[@id='%s' and not(nvpair[@id='%s-record'])]",
        set_id, set_id);
    const int rc = modify(cib, length < 0 ? NULL : path, set);
    cib_t *client = cib->connection.client;

    return rc == -ENXIO ? client->cmds->create(client, "crm_config", set, cib_sync_call)
                        : rc;
}

/* `old` is NULL where there is none. */
static int put(struct ovnha_cib *cib, const char *old, const struct ovnha_repl_state *fresh)
{
    xmlDoc *doc = xmlNewDoc(BAD_CAST "1.0");
    xmlNode *set = ovnha_state_property_make(cib->resource, fresh);
    char set_id[NAME_SIZE], *path;
    int rc;

    snprintf(set_id, sizeof set_id, "ovnha-%s", cib->resource);
    xmlDocSetRootElement(doc, set);
    if (old) {
        /* Pacemaker 2.1.5 does not escape the value's quotes after a non-ASCII ID. */
        const int length = asprintf(
            &path, "//cluster_property_set[nvpair[@value='%s' and @id='%s-record']]", old,
            set_id);

        rc = modify(cib, length < 0 ? NULL : path, set);
    } else {
        rc = create(cib, set, set_id);
    }
    xmlFreeDoc(doc);
    return rc;
}

enum ovnha_result ovnha_cib_swap(struct ovnha_cib *cib,
                                 const struct ovnha_repl_state *old,
                                 const struct ovnha_repl_state *fresh,
                                 struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_cib_connect(&cib->connection, err);
    char *old_text = ovnha_repl_format_shared(old);

    if (result == OVNHA_OK) {
        result = ovnha_admin_epoch_follow_choice(&cib->connection, old, fresh, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_cib_result(&cib->connection,
                                  put(cib, ovnha_repl_exists(old) ? old_text : NULL, fresh),
                                  "change", "the replication state", err);
    }
    free(old_text);
    return result;
}
