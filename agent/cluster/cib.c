/* SPDX-License-Identifier: Apache-2.0 */
/* What the helper reads in the CIB, and the record there, changed only if nobody else has
 * changed it. */
#include "cib.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <crm/cib.h>
#include <crm/common/results.h>
#include <crm/common/xml.h>
#include <libxml/tree.h>

#include "agent/base/scalar.h"
#include "agent/cib/bans.h"
#include "agent/cib/managed.h"
#include "agent/cib/xml.h"
#include "forecast.h"

/* libcib would wait two minutes for an answer. */
#define CALL_TIMEOUT_S 2

#define NAME_SIZE (OVNHA_NODE_SIZE + 64)

/* The parts of the CIB that the reader needs.  They leave out the operation history, which
 * is most of a large CIB, unless a rule needs an attribute of the root element. */
#define TESTS_DC "configuration//expression[@attribute='#is_dc']"
#define CONFIGURATION                                                                    \
    "/cib[" TESTS_DC "] | /cib[not(" TESTS_DC ")]/configuration"                         \
    " | /cib[not(" TESTS_DC ")]/status/node_state/transient_attributes"
#define UNDATED_ROOT "/cib[not(configuration//date_expression)]"

struct ovnha_cib {
    char resource[OVNHA_NODE_SIZE];
    cib_t *connection; /* NULL: not signed on */
    bool doubtful;     /* a call over it has failed, or was not answered in time */
    struct ovnha_config config; /* as last read */
    bool is_snapshot;
};

struct ovnha_cib *ovnha_cib_new(const char *resource)
{
    struct ovnha_cib *cib = calloc(1, sizeof *cib);

    if (cib) {
        snprintf(cib->resource, sizeof cib->resource, "%s", resource);
    }
    return cib;
}

static void disconnect(cib_t **connection)
{
    if (*connection) {
        (*connection)->cmds->signoff(*connection);
        cib_delete(*connection);
        *connection = NULL;
    }
}

/* Frees the result of a query and its document.  Pacemaker 3 deprecates free_xml() with no
 * successor, but xmlFreeDoc() alone would leak the data that it attaches to each node. */
static void free_result(xmlNode *result)
{
#if HAVE_DECL_FREE_XML
    free_xml(result);
#else
    xmlFreeDoc(result ? result->doc : NULL);
#endif
}

static void close_config(struct ovnha_cib *cib)
{
    xmlNode *found = (xmlNode *)cib->config.root;

    ovnha_config_close(&cib->config);
    free_result(found);
}

void ovnha_cib_free(struct ovnha_cib *cib)
{
    if (cib) {
        close_config(cib);
        disconnect(&cib->connection);
        free(cib);
    }
}

/* Whatever fails here has surely not been carried out. */
static enum ovnha_result sign_on(struct ovnha_cib *cib, struct ovnha_err *err)
{
    if (cib->connection && !cib->doubtful) {
        return OVNHA_OK;
    }
    disconnect(&cib->connection);
    cib->doubtful = false;
    cib->connection = cib_new();
    const int rc = cib->connection ? cib->connection->cmds->signon(cib->connection, "ovnha", cib_command) : -ENOMEM;

    if (rc != pcmk_ok) {
        disconnect(&cib->connection);
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot reach the CIB: %s", pcmk_strerror(rc));
    }
    cib->connection->call_timeout = CALL_TIMEOUT_S; /* signon has set it */
    return OVNHA_OK;
}

/* Worth a fresh connection.  libcib says -ECOMM for a call that was not answered in time,
 * too. */
static bool is_lost(const struct ovnha_cib *cib, int rc)
{
    return rc == -ENOTCONN || rc == -ECOMM || rc == -ENOMSG ||
           cib->connection->state == cib_disconnected;
}

/* The next call signs on anew when the connection is not to be trusted any more. */
static enum ovnha_result answer(struct ovnha_cib *cib, int rc, const char *doing,
                                const char *what, struct ovnha_err *err)
{
    if (rc == pcmk_ok) {
        return OVNHA_OK;
    }
    cib->doubtful = is_lost(cib, rc);
    return ovnha_fail(err,
                      rc == -ENXIO || rc == -EEXIST ? OVNHA_ERR_CONFLICT
                      : cib->doubtful               ? OVNHA_ERR_LOST
                      : rc == -ETIME                ? OVNHA_ERR_TIMEOUT
                                                    : OVNHA_ERR_REFUSED,
                      "cannot %s %s in the CIB: %s", doing, what, pcmk_strerror(rc));
}

/* `what` is the path's meaning, for people.  A query without a host is answered locally. */
static enum ovnha_result query(struct ovnha_cib *cib, const char *what, const char *path,
                               xmlNode **found, struct ovnha_err *err)
{
    const int depth = strcmp(path, UNDATED_ROOT) == 0 || strstr(path, "node_state[@") ? cib_no_children : 0;
    enum ovnha_result result = sign_on(cib, err);
    int rc;

    if (result != OVNHA_OK) {
        return result;
    }
    rc = cib->connection->cmds->query(cib->connection, path, found,
                                      cib_sync_call | cib_xpath | depth);
    if (rc == -ENXIO) {
        *found = NULL;
        return OVNHA_OK;
    }
    return answer(cib, rc, "read", what, err);
}

enum ovnha_result ovnha_cib_read(struct ovnha_cib *cib, struct ovnha_repl_state *record,
                                 struct ovnha_err *err)
{
    char path[NAME_SIZE];
    xmlNode *found = NULL;
    enum ovnha_result result;

    memset(record, 0, sizeof *record);
    snprintf(path, sizeof path, "/cib/configuration//nvpair[@id='ovnha-%s-record']", cib->resource);
    result = query(cib, "the replication state", path, &found, err);
    if (result == OVNHA_OK && found) {
        result = ovnha_repl_parse(ovnha_xml_get(found, "value"), record, err);
    }
    free_result(found);
    return result;
}

/* Evaluates the configuration at the current time.  After a failure, it is empty. */
static enum ovnha_result read_config(struct ovnha_cib *cib, const char *what,
                                     struct ovnha_err *err)
{
    xmlNode *found = NULL;

    if (cib->is_snapshot) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = query(cib, what, CONFIGURATION, &found, err);

    if (result != OVNHA_OK) {
        free_result(found);
        found = NULL;
    }
    close_config(cib);
    ovnha_config_open(&cib->config, found, time(NULL));
    return result;
}

enum ovnha_result ovnha_cib_take_snapshot(struct ovnha_cib *cib, struct ovnha_err *err)
{
    cib->is_snapshot = false;
    const enum ovnha_result result = read_config(cib, "the configuration", err);

    cib->is_snapshot = result == OVNHA_OK;
    return result;
}

enum ovnha_result ovnha_cib_property(struct ovnha_cib *cib, const char *name, char *value,
                                     size_t size, struct ovnha_err *err)
{
    if (strcmp(name, OVNHA_CIB_VERSION) == 0) {
        xmlNode *root = NULL;
        const enum ovnha_result read = query(cib, "the version", UNDATED_ROOT, &root, err);

        value[0] = '\0';
        if (read == OVNHA_OK && root) {
            snprintf(value, size, "%s.%s %s", ovnha_xml_get(root, "admin_epoch"),
                     ovnha_xml_get(root, "epoch"), ovnha_xml_get(root, "num_updates"));
        }
        free_result(root);
        return read;
    }
    const enum ovnha_result result = read_config(cib, name, err);
    const char *text = strcmp(name, OVNHA_CIB_PROMOTED_MAX) == 0
                           ? ovnha_promoted_max(&cib->config, cib->resource)
                           : ovnha_config_property(&cib->config, name);

    snprintf(value, size, "%s", text ? text : "");
    return result;
}

enum ovnha_result ovnha_cib_attribute(struct ovnha_cib *cib, const char *node,
                                      const char *name, char *value, size_t size,
                                      struct ovnha_err *err)
{
    const enum ovnha_result result = read_config(cib, "a node attribute", err);
    const char *text = ovnha_config_attribute(&cib->config, node, name);

    snprintf(value, size, "%s", text ? text : "");
    return result;
}

enum ovnha_result ovnha_cib_is_managed(struct ovnha_cib *cib, const char *node,
                                       bool *managed, struct ovnha_err *err)
{
    const enum ovnha_result result =
        read_config(cib, "whether the resource is managed", err);

    if (result == OVNHA_OK) {
        *managed = ovnha_managed_in_cib(&cib->config, cib->resource, node);
    }
    return result;
}

json_t *ovnha_cib_bans(struct ovnha_cib *cib)
{
    return read_config(cib, "the constraints", NULL) == OVNHA_OK
               ? ovnha_bans_read(&cib->config, cib->resource)
               : NULL;
}

/* Asked for as a whole: of several matches only some versions of libcib say what is
 * around them. */
json_t *ovnha_cib_names(struct ovnha_cib *cib, struct ovnha_err *err)
{
    xmlNode *found = NULL;
    json_t *names;

    if (query(cib, "the nodes", "/cib/configuration/nodes", &found, err) != OVNHA_OK) {
        return NULL;
    }
    names = json_object();
    for (xmlNode *node = found ? found->children : NULL; node; node = node->next) {
        const char *id = ovnha_xml_get(node, "id"), *name = ovnha_xml_get(node, "uname");

        if (id[0] && name[0]) {
            json_object_set_new(names, id, json_string(name));
        }
    }
    free_result(found);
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
    enum ovnha_result result = query(cib, "the configuration", "/cib", &found, err);

    if (result == OVNHA_OK && !found) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "the CIB is empty");
    }
    if (result == OVNHA_OK) {
        result = save(found, file, err);
    }
    free_result(found);
    return result;
}

/* Whether node_state's in_ccm or crmd says that the node is not there.  Since
 * Pacemaker 2.1.7 they are the time at which it joined, or 0; before, a word. */
static bool says_no(const xmlNode *state, const char *name)
{
    const char *value = ovnha_xml_get(state, name);

    return !value[0] || strcmp(value, "0") == 0 || strcmp(value, "false") == 0 ||
           strcmp(value, "offline") == 0;
}

static bool is_fencing_enabled(const struct ovnha_config *config)
{
    const char *text =
        ovnha_config_knows_fencing_names(ovnha_config_property(config, "dc-version"))
            ? ovnha_config_property(config, "fencing-enabled")
            : NULL;

    return ovnha_boolean_or(text ? text : ovnha_config_property(config, "stonith-enabled"),
                            true);
}

/* Whether the history of `node` has a last operation with `condition`: of the instance, or
 * of the proxy on a bundle's host.  Fencing erases it, and a clean cluster stop does not. */
static enum ovnha_result find_operation(struct ovnha_cib *cib, const char *node,
                                        const char *condition, bool *exists,
                                        struct ovnha_err *err)
{
    char path[3 * NAME_SIZE];
    xmlNode *found = NULL;

    snprintf(path, sizeof path,
             "/cib/status/node_state[@uname='%s'][.//lrm_resource[@id='%s' or "
             "@type='cluster-proxy']/lrm_rsc_op[contains(@id,'_last_0')]%s]",
             node, cib->resource, condition);
    const enum ovnha_result result = query(cib, "the node's history", path, &found, err);

    *exists = found != NULL;
    free_result(found);
    return result;
}

enum ovnha_result ovnha_cib_node_state(struct ovnha_cib *cib, const char *node,
                                       struct ovnha_node_state *known, struct ovnha_err *err)
{
    static const char runs[] =
        "[not(@operation='stop' and @rc-code=0 or @operation='monitor' and @rc-code=7)]";
    char path[NAME_SIZE];
    xmlNode *state = NULL;
    bool has_history = false, ran = false;
    enum ovnha_result result = read_config(cib, "fencing-enabled", err);

    snprintf(path, sizeof path, "/cib/status/node_state[@uname='%s']", node);
    result = result ? result : find_operation(cib, node, "", &has_history, err);
    result = result ? result : find_operation(cib, node, runs, &ran, err);
    result = result ? result : query(cib, "the node's state", path, &state, err);
    const bool unseen = !state || (says_no(state, "in_ccm") && says_no(state, "crmd"));

    /* "down" is written when a node has been fenced, or said that it goes. */
    known->went = unseen ? state && ovnha_xml_attribute_is(state, "expected", "down")
                         : !says_no(state, "crmd") && has_history && !ran;
    known->is_off = known->went || (unseen && !is_fencing_enabled(&cib->config));
    known->is_unfenced = ran && is_fencing_enabled(&cib->config);
    free_result(state);
    return result;
}

/* `path` is freed; NULL: no memory. */
static int modify(struct ovnha_cib *cib, char *path, xmlNode *to)
{
    const int rc = path ? cib->connection->cmds->modify(cib->connection, path, to,
                                                        cib_sync_call | cib_xpath)
                        : -ENOMEM;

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

    return rc == -ENXIO ? cib->connection->cmds->create(cib->connection, "crm_config",
                                                        set, cib_sync_call)
                        : rc;
}

/* `old` is NULL where there is none. */
static int put(struct ovnha_cib *cib, const char *old, const char *value)
{
    char set_id[NAME_SIZE], id[NAME_SIZE], *path;
    xmlDoc *doc = xmlNewDoc(BAD_CAST "1.0");
    xmlNode *nvpair = xmlNewNode(NULL, BAD_CAST "nvpair");
    int rc;

    snprintf(set_id, sizeof set_id, "ovnha-%s", cib->resource);
    snprintf(id, sizeof id, "ovnha-%s-record", cib->resource);
    xmlSetProp(nvpair, BAD_CAST "id", BAD_CAST id);
    xmlSetProp(nvpair, BAD_CAST "name", BAD_CAST id);
    xmlSetProp(nvpair, BAD_CAST "value", BAD_CAST value);
    if (old) {
        const int length = asprintf(&path, "//nvpair[@id='%s' and @value='%s']", id, old);

        xmlDocSetRootElement(doc, nvpair);
        rc = modify(cib, length < 0 ? NULL : path, nvpair);
    } else {
        xmlNode *set = xmlNewNode(NULL, BAD_CAST "cluster_property_set");

        xmlSetProp(set, BAD_CAST "id", BAD_CAST set_id);
        xmlAddChild(set, nvpair);
        xmlDocSetRootElement(doc, set);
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
    enum ovnha_result result = sign_on(cib, err);
    char *old_text = ovnha_repl_format(old);
    char *text = ovnha_repl_format(fresh);

    if (result == OVNHA_OK) {
        result = answer(cib, put(cib, ovnha_repl_exists(old) ? old_text : NULL, text),
                        "change", "the replication state", err);
    }
    free(old_text);
    free(text);
    return result;
}
