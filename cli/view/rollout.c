/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the CIB's form of a parameter change that is applied node by node. */
#include "rollout.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/xpath.h>

#include "bundle.h"
#include "cluster_parts.h"
#include "libovnha/base/shell_word.h"
#include "relay.h"
#include "vip.h"

#define SET     "instance_attributes"
#define ID_SIZE (OVNHA_NODE_SIZE + 128)

/* Pacemaker appends an element whose position is beyond the last one. */
#define LAST "1000000"

#define FOR_EACH(CHILD, PARENT, NAME)                                                    \
    for (const xmlNode *(CHILD) = ovnha_xml_child(PARENT, NAME); (CHILD);                \
         (CHILD) = ovnha_xml_next(CHILD))

static const xmlNode *primitive_of(const struct ovnha_cli_cluster *cluster)
{
    return cluster->documents && cluster->db
               ? ovnha_resource_find(cluster->documents->config.resources,
                                     cluster->db->id)
               : NULL;
}

static const char *id_of(const xmlNode *element)
{
    return ovnha_xml_get(element, "id");
}

static const char *name_set(const xmlNode *primitive, const char *suffix,
                            char id[ID_SIZE])
{
    snprintf(id, ID_SIZE, "ovnha-set-%s-%s", id_of(primitive), suffix);
    return id;
}

static bool is_temporary(const xmlNode *set)
{
    char prefix[ID_SIZE];

    name_set(set->parent, "", prefix);
    return strncmp(id_of(set), prefix, strlen(prefix)) == 0;
}

static bool is_shared(const xmlNode *element)
{
    char query[2 * ID_SIZE];
    xmlXPathContext *context = xmlXPathNewContext(element->doc);

    snprintf(query, sizeof query, "boolean(//*[@id-ref='%s'])", id_of(element));
    xmlXPathObject *result = xmlXPathEvalExpression(BAD_CAST query, context);
    const bool shared = !id_of(element)[0] || !result || result->boolval;

    xmlXPathFreeObject(result);
    xmlXPathFreeContext(context);
    return shared;
}

/* Whether the set applies to all nodes and to no other resource. */
static bool is_plain(const xmlNode *set)
{
    return !is_temporary(set) && !ovnha_xml_child(set, "rule") && !is_shared(set);
}

static const xmlNode *find_pair(const xmlNode *set, const char *name)
{
    FOR_EACH(pair, ovnha_xml_resolve(set), "nvpair")
    {
        if (ovnha_xml_attribute_is(pair, "name", name) ||
            ovnha_xml_attribute_is(ovnha_xml_resolve(pair), "name", name)) {
            return pair;
        }
    }
    return NULL;
}

static const xmlNode *find_plain_pair(const xmlNode *primitive, const char *name)
{
    FOR_EACH(set, primitive, SET)
    {
        if (find_pair(set, name) && is_plain(set)) {
            return find_pair(set, name);
        }
    }
    return NULL;
}

/*
 * Reading.
 */

void ovnha_cli_rollout_set(struct ovnha_cli_rollout *rollout, const char *name,
                           const char *value)
{
    size_t i = 0;

    while (i < rollout->n && strcmp(rollout->target[i].name, name) != 0) {
        i++;
    }
    if (i < OVNHA_CLI_ROLLOUT_MAX) {
        rollout->target[i] = (struct ovnha_cli_pair){name, value};
        rollout->n += i == rollout->n;
    }
}

/* A plain value was set after the change began, and supersedes it. */
static const char *target_of(const xmlNode *primitive, const char *name)
{
    const xmlNode *pair = find_plain_pair(primitive, name);
    char id[ID_SIZE];

    if (!pair) {
        pair = find_pair(
            ovnha_xml_child_by_id(primitive, SET, name_set(primitive, "new", id)), name);
    }
    return pair ? ovnha_xml_get(pair, "value") : NULL;
}

bool ovnha_cli_rollout_read(const struct ovnha_cli_cluster *cluster,
                            struct ovnha_cli_rollout *rollout)
{
    const xmlNode *primitive = primitive_of(cluster);
    bool exists = false;

    rollout->n = 0;
    rollout->service =
        primitive && ovnha_cli_is_service(cluster->db) ? cluster->db->id : NULL;
    FOR_EACH(set, primitive, SET)
    {
        if (!is_temporary(set)) {
            continue;
        }
        exists = true;
        FOR_EACH(pair, set, "nvpair")
        {
            const char *name = ovnha_xml_get(pair, "name");

            ovnha_cli_rollout_set(rollout, name, target_of(primitive, name));
        }
    }
    return exists;
}

const char *ovnha_cli_rollout_value(const struct ovnha_cli_cluster *cluster,
                                    const char *node, const char *name)
{
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_PARAMETERS,
                                      .resource = primitive_of(cluster),
                                      .node = strcmp(cluster->db->top_kind, "bundle") == 0
                                                  ? ovnha_cli_name_in_rules(cluster, node)
                                                  : node};

    return ovnha_config_value(&cluster->documents->config, &query, name).text;
}

/* For Pacemaker, an empty value differs from none. */
bool ovnha_cli_rollout_is_pending(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_rollout *rollout,
                                  const char *node)
{
    for (size_t i = 0; i < rollout->n; i++) {
        const struct ovnha_cli_pair *target = &rollout->target[i];
        const char *value = ovnha_cli_rollout_value(cluster, node, target->name);

        if (value && target->value ? strcmp(value, target->value) != 0
                                   : value != target->value) {
            return true;
        }
    }
    return false;
}

/* A set of `resource` that has `name` elsewhere than in the pair `plain`. */
static const char *find_other_source(const xmlNode *resource, const char *name,
                                     const xmlNode *plain)
{
    FOR_EACH(set, resource, SET)
    {
        const xmlNode *pair = find_pair(set, name);

        if (pair && !is_temporary(set) && (pair != plain || is_shared(pair))) {
            return id_of(ovnha_xml_resolve(set));
        }
    }
    return NULL;
}

const char *ovnha_cli_rollout_obstacle(const struct ovnha_cli_cluster *cluster,
                                       const char *name)
{
    const xmlNode *primitive = primitive_of(cluster);
    const xmlNode *plain = find_plain_pair(primitive, name);
    const char *set = find_other_source(ovnha_resource_template(primitive), name, NULL);

    for (const xmlNode *at = primitive; at && !set; at = ovnha_resource_parent(at)) {
        set = find_other_source(at, name, plain);
    }
    return set;
}

/*
 * Writing.
 */

static xmlNode *add_element(xmlNode *parent, const char *name, const char *id)
{
    xmlNode *element = xmlNewChild(parent, NULL, BAD_CAST name, NULL);

    if (!element) {
        abort();
    }
    if (id) {
        xmlSetProp(element, BAD_CAST "id", BAD_CAST id);
    }
    return element;
}

static void set_attribute(xmlNode *element, const char *name, const char *value)
{
    xmlSetProp(element, BAD_CAST name, BAD_CAST value);
}

/* A patch needs the whole path of an element, with the ID of each step that has one. */
static xmlNode *add_change(xmlNode *patch, const char *operation, const xmlNode *element)
{
    xmlNode *change = add_element(patch, "change", NULL);
    xmlChar *path = NULL;

    for (; element && element->type == XML_ELEMENT_NODE; element = element->parent) {
        char step[2 * ID_SIZE];

        snprintf(step, sizeof step, id_of(element)[0] ? "/%s[@id='%s']" : "/%s%s",
                 (const char *)element->name, id_of(element));
        xmlChar *longer = xmlStrcat(xmlStrdup(BAD_CAST step), path);

        xmlFree(path);
        path = longer;
    }
    set_attribute(change, "operation", operation);
    xmlSetProp(change, BAD_CAST "path", path);
    xmlFree(path);
    return change;
}

static xmlNode *add_creation(xmlNode *patch, const xmlNode *parent, const char *position)
{
    xmlNode *change = add_change(patch, "create", parent);

    set_attribute(change, "position", position);
    return change;
}

static void add_pair(xmlNode *parent, const char *set, const char *name,
                     const char *value)
{
    char id[2 * ID_SIZE];

    if (value) {
        snprintf(id, sizeof id, "%s-%s", set, name);
        xmlNode *pair = add_element(parent, "nvpair", id);

        set_attribute(pair, "name", name);
        set_attribute(pair, "value", value);
    }
}

/* Returns the set, whose rule compares the node's name with each of `nodes`. */
static xmlNode *add_temporary_set(xmlNode *patch, const xmlNode *primitive,
                                  const char *id, const char *operation,
                                  const char *const *nodes, size_t n)
{
    xmlNode *set = add_element(add_creation(patch, primitive, LAST), SET, id);
    char part[ID_SIZE + 32];

    set_attribute(set, "score", "-1");
    snprintf(part, sizeof part, "%s-rule", id);
    xmlNode *rule = add_element(set, "rule", part);

    set_attribute(rule, "score", "0"); /* unused, but older schemas require it */
    set_attribute(rule, "boolean-op", "and");
    for (size_t i = 0; i < n; i++) {
        snprintf(part, sizeof part, "%s-rule-%zu", id, i);
        xmlNode *expression = add_element(rule, "expression", part);

        set_attribute(expression, "attribute", "#uname");
        set_attribute(expression, "operation", operation);
        set_attribute(expression, "value", nodes[i]);
        set_attribute(expression, "type", "string");
    }
    return set;
}

/* Adds a set for each instance that keeps its values, and returns their number. */
static size_t add_old_sets(xmlNode *patch, const struct ovnha_cli_cluster *cluster,
                           const struct ovnha_cli_rollout *rollout, const char *released,
                           const char *kept[OVNHA_NODES_MAX])
{
    const xmlNode *primitive = primitive_of(cluster);
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_nodes && n < OVNHA_NODES_MAX; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];
        char suffix[32], id[ID_SIZE];

        kept[n] = ovnha_cli_name_in_rules(cluster, node->name);
        if ((!ovnha_cli_role_runs(node->role) && !node->pending_op[0]) ||
            strcmp(kept[n], released) == 0 ||
            !ovnha_cli_rollout_is_pending(cluster, rollout, node->name)) {
            continue;
        }
        snprintf(suffix, sizeof suffix, "old-%zu", n);
        xmlNode *set = add_temporary_set(
            patch, primitive, name_set(primitive, suffix, id), "eq", &kept[n++], 1);

        for (size_t k = 0; k < rollout->n; k++) {
            const char *name = rollout->target[k].name;

            add_pair(set, id, name, ovnha_cli_rollout_value(cluster, node->name, name));
        }
    }
    return n;
}

/* pcs changes the first set of a primitive, so a plain one is created if there is none.
 * `rollout` has the values to add. */
static void add_plain_values(xmlNode *patch, const xmlNode *primitive,
                             const struct ovnha_cli_rollout *rollout)
{
    const xmlNode *plain = ovnha_xml_child(primitive, SET);
    xmlNode *created = NULL;
    char id[ID_SIZE];

    while (plain && !is_plain(plain)) {
        plain = ovnha_xml_next(plain);
    }
    if (!plain) {
        snprintf(id, sizeof id, "ovnha-%s-parameters", id_of(primitive));
        created = add_element(add_creation(patch, primitive, "0"), SET, id);
    }
    for (size_t i = 0; i < rollout->n; i++) {
        const struct ovnha_cli_pair *target = &rollout->target[i];

        if (target->value) {
            add_pair(plain ? add_creation(patch, plain, "0") : created,
                     plain ? id_of(plain) : id, target->name, target->value);
        }
    }
}

static void add_deletions(xmlNode *patch, const xmlNode *primitive,
                          const struct ovnha_cli_rollout *rollout)
{
    FOR_EACH(set, primitive, SET)
    {
        if (is_temporary(set)) {
            (void)add_change(patch, "delete", set);
        }
    }
    for (size_t i = 0; i < rollout->n; i++) {
        const xmlNode *pair = find_plain_pair(primitive, rollout->target[i].name);

        if (pair) {
            (void)add_change(patch, "delete", pair);
        }
    }
}

/* Pacemaker refuses a patch whose source is not exactly the current version.  Recent
 * releases require all three numbers. */
static void add_versions(xmlNode *patch, const xmlNode *cib)
{
    static const char *const names[] = {"admin_epoch", "epoch", "num_updates"};
    xmlNode *version = add_element(patch, "version", NULL);
    xmlNode *source = add_element(version, "source", NULL);
    xmlNode *target = add_element(version, "target", NULL);

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        xmlChar *value = xmlGetProp(cib, BAD_CAST names[i]);
        const long now = value ? strtol((const char *)value, NULL, 10) : 0;
        const long next[] = {now, now + 1, 0};
        char text[32];

        snprintf(text, sizeof text, "%ld", now);
        set_attribute(source, names[i], text);
        snprintf(text, sizeof text, "%ld", next[i]);
        set_attribute(target, names[i], text);
        xmlFree(value);
    }
}

static char *to_text(xmlDoc *doc)
{
    xmlBuffer *buffer = xmlBufferCreate();
    char *text = buffer && xmlNodeDump(buffer, doc, xmlDocGetRootElement(doc), 0, 0) > 0
                     ? strdup((const char *)xmlBufferContent(buffer))
                     : NULL;

    if (!text) {
        abort();
    }
    xmlBufferFree(buffer);
    return text;
}

char *ovnha_cli_rollout_patch(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_rollout *rollout,
                              const char *released)
{
    static const struct ovnha_cli_rollout nothing;
    const xmlNode *primitive = primitive_of(cluster);
    xmlDoc *doc = ovnha_xml_parse("<diff format='2'/>");
    xmlNode *patch = xmlDocGetRootElement(doc);
    const char *kept[OVNHA_NODES_MAX];
    char id[ID_SIZE];

    add_versions(patch, xmlDocGetRootElement(cluster->documents->cib));
    add_deletions(patch, primitive, rollout);
    const size_t n_kept = add_old_sets(patch, cluster, rollout, released, kept);

    add_plain_values(patch, primitive, n_kept ? &nothing : rollout);
    if (n_kept > 0) {
        xmlNode *set = add_temporary_set(patch, primitive, name_set(primitive, "new", id),
                                         "ne", kept, n_kept);

        for (size_t i = 0; i < rollout->n; i++) {
            add_pair(set, id, rollout->target[i].name, rollout->target[i].value);
        }
    }
    char *text = to_text(doc);

    xmlFreeDoc(doc);
    return text;
}

char *ovnha_cli_rollout_sets(const struct ovnha_cli_cluster *cluster)
{
    xmlDoc *doc = ovnha_xml_parse("<sets/>");

    for (const xmlNode *set = ovnha_xml_child(primitive_of(cluster), SET); set;
         set = ovnha_xml_next(set)) {
        xmlAddChild(xmlDocGetRootElement(doc), xmlDocCopyNode((xmlNode *)set, doc, 1));
    }
    char *text = to_text(doc);

    xmlFreeDoc(doc);
    return text;
}

/*
 * Reporting.
 */

/* Leaves room for the sentence around the command. */
#define COMMAND_MAX 560

static size_t format_bare_command(const struct ovnha_cli_rollout *rollout,
                                  char command[OVNHA_FINDING_TEXT])
{
    return ovnha_shell_format(command, COMMAND_MAX, "ovnha restart%-s%s",
                              rollout->service ? " --resource " : "",
                              rollout->service ? rollout->service : "");
}

static bool format_command(const struct ovnha_cli_rollout *rollout,
                           char command[OVNHA_FINDING_TEXT])
{
    size_t length = format_bare_command(rollout, command);

    for (size_t i = 0; i < rollout->n && length < COMMAND_MAX; i++) {
        const char *value = rollout->target[i].value;

        length +=
            (size_t)snprintf(command + length, COMMAND_MAX - length, " --set %s=%s",
                             rollout->target[i].name, value ? OVNHA_SHELL(value) : "");
    }
    return length < COMMAND_MAX;
}

/* Without options, the command also completes the change. */
void ovnha_cli_rollout_command(const struct ovnha_cli_rollout *rollout,
                               char command[OVNHA_FINDING_TEXT])
{
    if (!format_command(rollout, command)) {
        (void)format_bare_command(rollout, command);
    }
}

/* The active node restarts last, so it has the oldest values. */
bool ovnha_cli_rollout_reversal(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_rollout *rollout,
                                char command[OVNHA_FINDING_TEXT])
{
    struct ovnha_cli_rollout former = *rollout;
    const char *node = NULL;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if ((!node || cluster->node[i].role == OVNHA_CLI_PROMOTED) &&
            ovnha_cli_rollout_is_pending(cluster, rollout, cluster->node[i].name)) {
            node = cluster->node[i].name;
        }
    }
    for (size_t i = 0; node && i < former.n; i++) {
        former.target[i].value =
            ovnha_cli_rollout_value(cluster, node, former.target[i].name);
    }
    return node && format_command(&former, command);
}

/* Clients and replicas must find every node in the same way, and the daemons must follow
 * the same protocol. */
bool ovnha_cli_param_must_agree(const char *name)
{
    static const char *const patterns[] = {"master_ip",
                                           "*_master_port",
                                           "*_master_protocol",
                                           "*_replication_port",
                                           "node_addresses",
                                           "databases",
                                           "guard"};

    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
        if (fnmatch(patterns[i], name, 0) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_cli_rejection_names(const struct ovnha_cli_rejection *rejection,
                               const char *name)
{
    const char *values = rejection->values;
    const size_t length = strlen(name);

    for (const char *at = values; (at = strstr(at, name)) != NULL; at += length) {
        if ((at == values || at[-1] == ' ') && at[length] == '=') {
            return true;
        }
    }
    return false;
}

static void find_unfinished(struct ovnha_findings *findings,
                            const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_rollout rollout;
    char command[OVNHA_FINDING_TEXT], reversal[OVNHA_FINDING_TEXT];

    if (!ovnha_cli_rollout_read(cluster, &rollout)) {
        return;
    }
    ovnha_cli_rollout_command(&rollout, command);
    ovnha_findings_add(findings, OVNHA_WARNING, OVNHA_FINDING_UNFINISHED_CHANGE, "",
                       "a parameter change by 'ovnha restart' is in progress or was "
                       "interrupted, so the nodes can have different values");
    const bool can_reverse = ovnha_cli_rollout_reversal(cluster, &rollout, reversal);

    if (can_reverse && strlen(command) + strlen(reversal) > COMMAND_MAX) {
        (void)format_bare_command(&rollout, command);
    }
    ovnha_advise(findings, "wait for that command, or complete the change: %.560s",
                 command);
    if (can_reverse) {
        ovnha_then(findings, "to go back: %.560s", reversal);
    }
}

void ovnha_find_unfinished_rollout(struct ovnha_findings *findings,
                                   const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_cluster view = *cluster;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        view.db = &cluster->resource[i];
        if (view.db == cluster->db || ovnha_cli_is_service(view.db)) {
            find_unfinished(findings, &view);
        }
    }
}

/* Reports the nodes that have the same programs as node `first`, unless an earlier one
 * has them.  An upgrade of ovnha alone requires no restart, so that is only a note. */
static void find_replaced(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster,
                          const struct ovnha_cli_resource *resource, size_t first)
{
    const char *programs =
        ovnha_cli_condition(cluster, resource, cluster->node[first].name, "replaced");
    char nodes[300] = "";

    if (!programs) {
        return;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *node = cluster->node[i].name;
        const char *other = ovnha_cli_condition(cluster, resource, node, "replaced");
        const size_t length = strlen(nodes);

        if (other && strcmp(other, programs) == 0) {
            if (i < first) {
                return;
            }
            snprintf(nodes + length, sizeof nodes - length, "%s%s", length ? ", " : "",
                     node);
        }
    }
    /* A replaced ovnha may keep running, but a library may have a security fix. */
    const bool matters = strstr(programs, "ovsdb-server") ||
                         strstr(programs, "ovn-northd") || strstr(programs, " (lib");

    ovnha_findings_add(
        findings, matters ? OVNHA_WARNING : OVNHA_FINE, OVNHA_FINDING_PROGRAM_REPLACED,
        "", "%s on %s still runs replaced programs: %s", resource->id, nodes, programs);
    ovnha_advise(findings, "when all nodes have the new packages");
    ovnha_run(findings, OVNHA_RESTART_IN_TURN);
}

void ovnha_find_replaced_programs(struct ovnha_findings *findings,
                                  const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *resource = &cluster->resource[i];

        if (resource == cluster->db || resource == ovnha_cli_proxy(cluster) ||
            ovnha_cli_databases_of(cluster, resource) == cluster->db) {
            for (size_t k = 0; k < cluster->n_nodes; k++) {
                find_replaced(findings, cluster, resource, k);
            }
        }
    }
}

const struct ovnha_cli_resource *
ovnha_cli_databases_of(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_resource *service)
{
    const char *relayed = ovnha_cli_pairs_get(&service->params, "database");
    const struct ovnha_database *database = ovnha_database_find(
        relayed && strcmp(relayed, "OVN_Northbound") == 0 ? "nb" : "sb");

    for (size_t i = 0; i < cluster->n_resources && ovnha_cli_is_service(service); i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (strcmp(one->provider, "ovnha") == 0 &&
            strcmp(one->type, "ovndb-servers") == 0 &&
            ovnha_cli_databases(one) & 1U << (database - ovnha_databases)) {
            return one;
        }
    }
    return NULL;
}
