/* SPDX-License-Identifier: Apache-2.0 */
/* What crm_mon and the CIB say together, and how they are asked. */

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/role.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/cib/managed.h"
#include "cluster_parts.h"
#include "own_constraint.h"
#include "fencing.h"
#include "quorum_promotion.h"
#include "relay.h"
#include "libovnha/base/cleanup.h"

#define OUTPUT_LIMIT ((size_t)64 * 1024 * 1024)

/* Chooses a resource of our agent, by its own name or by that of its clone or bundle. */
static enum ovnha_result choose(struct ovnha_cli_cluster *cluster, const char *name,
                                struct ovnha_err *err)
{
    const struct ovnha_cli_resource *stock = NULL;
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (strcmp(one->type, "ovndb-servers") != 0 ||
            (name && strcmp(one->id, name) != 0 && strcmp(one->top, name) != 0)) {
            continue;
        }
        if (strcmp(one->class, "ocf") == 0 && strcmp(one->provider, "ovnha") == 0) {
            cluster->db = one;
            n++;
        } else if (strcmp(one->provider, "ovn") == 0 && !stock) {
            stock = one;
        }
    }
    if (n == 1) {
        return OVNHA_OK;
    }
    cluster->db = NULL;
    if (n > 1) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "the cluster has %zu ocf:ovnha:ovndb-servers resources: select "
                          "one with --resource",
                          n);
    }
    if (stock) {
        return ovnha_fail(
            err, OVNHA_ERR_MISSING,
            "%s uses the stock agent, ocf:ovn:ovndb-servers: to replace it with "
            "ocf:ovnha:ovndb-servers, see doc/migration.md",
            stock->id);
    }
    return ovnha_fail(err, OVNHA_ERR_MISSING,
                      "the cluster has no resource %s%s%sof type ocf:ovnha:ovndb-servers "
                      "(see: crm_mon -1)",
                      name ? "'" : "", name ? name : "", name ? "' " : "");
}

static void mark_followers(struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *c = &cluster->colocation[i];

        const bool is_with_role = ovnha_cli_is_named(cluster->db, c->with) &&
                                  strcmp(c->with_role, OVNHA_WORD_PROMOTED) == 0;

        if (!is_with_role || ovnha_cli_score(c->score) < 0) {
            continue;
        }
        for (size_t r = 0; r < cluster->n_resources; r++) {
            struct ovnha_cli_resource *resource = &cluster->resource[r];

            if (resource != cluster->db && ovnha_cli_is_named(resource, c->resource)) {
                resource->with_promoted = true;
            }
        }
    }
}

/* Without a status, as for a CIB file, only the configuration can answer. */
static void mark_unmanaged(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_documents *documents = cluster->documents;

    if (ovnha_xml_child(xmlDocGetRootElement(documents->mon), "resources")) {
        return;
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        struct ovnha_cli_resource *resource = &cluster->resource[i];

        if (resource == cluster->db || resource->with_promoted) {
            resource->managed =
                ovnha_managed_in_cib(&documents->config, resource->id, "");
        }
    }
}

static void read_chosen(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_documents *documents = cluster->documents;
    char name[OVNHA_NODE_SIZE + 32];

    ovnha_cli_read_locations(cluster);
    ovnha_cli_read_bundle(xmlDocGetRootElement(documents->cib), cluster);
    ovnha_cli_read_mon(xmlDocGetRootElement(documents->mon), cluster);
    ovnha_cli_read_degraded(cluster);
    ovnha_cli_read_parameters(cluster);
    ovnha_cli_forget_replaced_node(cluster);
    ovnha_cli_read_fencing_gaps(cluster);
    mark_followers(cluster);
    mark_unmanaged(cluster);
    ovnha_cli_read_own_locations(cluster);
    snprintf(name, sizeof name, "ovnha-%s-record", cluster->db->id);
    (void)ovnha_cli_take_record(cluster, ovnha_cli_cluster_property(cluster, name, ""));
}

/* The cluster owns both documents afterwards. */
static enum ovnha_result take_documents(xmlDoc *mon, xmlDoc *cib, const char *resource,
                                        struct ovnha_cli_cluster *cluster,
                                        struct ovnha_err *err)
{
    struct ovnha_cli_documents *documents = ovnha_cli_grow(NULL, 0, sizeof *documents);

    *cluster = (struct ovnha_cli_cluster){.documents = documents,
                                          .now = (int64_t)time(NULL) * 1000};
    documents->mon = mon;
    documents->cib = cib;
    documents->resources = g_hash_table_new(g_str_hash, g_str_equal);
    documents->nodes = g_hash_table_new(g_str_hash, g_str_equal);
    documents->hosts = g_hash_table_new(g_str_hash, g_str_equal);
    documents->states = g_hash_table_new(g_str_hash, g_str_equal);
    documents->allowed = g_hash_table_new(g_str_hash, g_str_equal);
    documents->forbidden = g_hash_table_new(g_str_hash, g_str_equal);
    if (!documents->mon || !documents->cib) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is not valid XML",
                          documents->mon ? "the CIB" : "the output of crm_mon");
    }
    ovnha_config_open(&documents->config, xmlDocGetRootElement(documents->cib),
                      (time_t)(cluster->now / 1000));
    ovnha_cli_read_cib(cluster);
    const enum ovnha_result result = choose(cluster, resource, err);

    if (result == OVNHA_OK) {
        read_chosen(cluster);
    }
    return result;
}

enum ovnha_result ovnha_cli_cluster_parse(const char *mon, const char *cib,
                                          const char *resource,
                                          struct ovnha_cli_cluster *cluster,
                                          struct ovnha_err *err)
{
    return take_documents(ovnha_xml_parse(mon), ovnha_xml_parse(cib), resource, cluster,
                          err);
}

enum ovnha_result ovnha_cli_cluster_of_cib(xmlDoc *cib, const char *resource,
                                           struct ovnha_cli_cluster *cluster,
                                           struct ovnha_err *err)
{
    return take_documents(ovnha_xml_parse("<pacemaker-result/>"), xmlCopyDoc(cib, 1),
                          resource, cluster, err);
}

/* With CIB_file, Pacemaker's tools read that file, but do not say what is wrong with it.
 */
static void explain_refusal(struct ovnha_err *err)
{
    const char *file = getenv("CIB_file");

    if (!file) {
        ovnha_err_wrap(err,
                       geteuid() == 0
                           ? "cannot query Pacemaker; check that it runs on this node"
                           : "cannot query Pacemaker; run this command as root or "
                             "as a member of the group haclient");
        return;
    }
    xmlDoc *cib = ovnha_xml_read(file, err);

    if (cib) {
        ovnha_err_wrap(err, "%s", file);
    }
    ovnha_err_wrap(err, "CIB_file");
    xmlFreeDoc(cib);
}

static enum ovnha_result ask(const char *const *argv, struct ovnha_cli_limit limit,
                             char **text, struct ovnha_err *err)
{
    const struct ovnha_spawn spawn = {.argv = argv, .stop_fd = limit.stop_fd};
    const enum ovnha_result result =
        ovnha_spawn_capture(&spawn, text, OUTPUT_LIMIT, limit.deadline, err);

    if (result == OVNHA_ERR_REFUSED) {
        explain_refusal(err);
    }
    return result;
}

static enum ovnha_result read_with_status(const char *mon, const char *resource,
                                          struct ovnha_cli_limit limit,
                                          struct ovnha_cli_cluster *cluster,
                                          struct ovnha_err *err)
{
    static const char *const argv[] = {"cibadmin", "--query", NULL};
    OVNHA_AUTO_FREE char *cib = NULL;
    enum ovnha_result result = ask(argv, limit, &cib, err);

    if (result == OVNHA_OK) {
        result = ovnha_cli_cluster_parse(mon, cib, resource, cluster, err);
    }
    return result;
}

enum ovnha_result ovnha_cli_cluster_read(const char *resource,
                                         struct ovnha_cli_limit limit,
                                         struct ovnha_cli_cluster *cluster,
                                         struct ovnha_err *err)
{
    static const char *const argv[] = {"crm_mon", "--one-shot", "--inactive",
                                       "--output-as=xml", NULL};
    OVNHA_AUTO_FREE char *mon = NULL;

    *cluster = (struct ovnha_cli_cluster){0};
    enum ovnha_result result = ask(argv, limit, &mon, err);

    if (result == OVNHA_OK) {
        result = read_with_status(mon, resource, limit, cluster, err);
    }
    return result;
}

enum ovnha_result ovnha_cli_cluster_read_configuration(const char *resource,
                                                       struct ovnha_cli_limit limit,
                                                       struct ovnha_cli_cluster *cluster,
                                                       struct ovnha_err *err)
{
    *cluster = (struct ovnha_cli_cluster){0};
    return read_with_status("<pacemaker-result/>", resource, limit, cluster, err);
}

const char *ovnha_cli_cluster_state(const char *dc, struct ovnha_cli_limit limit,
                                    char state[OVNHA_CLI_STATE_SIZE])
{
    const char *const argv[] = {"crmadmin", "--output-as=xml", "-S", dc, NULL};
    OVNHA_AUTO_FREE char *text = NULL;

    state[0] = '\0';
    if (dc[0] && ask(argv, limit, &text, NULL) == OVNHA_OK) {
        xmlDoc *doc = ovnha_xml_parse(text);

        ovnha_text_copy(
            state, OVNHA_CLI_STATE_SIZE,
            ovnha_xml_get(ovnha_xml_find(xmlDocGetRootElement(doc), "crmd"), "state"));
        xmlFreeDoc(doc);
    }
    return state;
}

void ovnha_cli_cluster_free(struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        free(cluster->resource[i].params.pair);
        free(cluster->resource[i].meta.pair);
        free(cluster->resource[i].all_meta.pair);
        free(cluster->resource[i].top_meta.pair);
        free(cluster->resource[i].top_all_meta.pair);
        free(cluster->resource[i].op);
        free(cluster->resource[i].on);
    }
    free(cluster->properties.pair);
    free(cluster->rsc_defaults.pair);
    free(cluster->node);
    free(cluster->resource);
    free(cluster->failure);
    free(cluster->location);
    free(cluster->own_location);
    free(cluster->colocation);
    free(cluster->order);
    free(cluster->ban);
    free(cluster->rejection);
    free(cluster->bundle.mount);
    free(cluster->bundle.capability);
    free(cluster->bundle.words);
    if (cluster->documents) {
        ovnha_config_close(&cluster->documents->config);
        g_hash_table_unref(cluster->documents->resources);
        g_hash_table_unref(cluster->documents->nodes);
        g_hash_table_unref(cluster->documents->hosts);
        g_hash_table_unref(cluster->documents->states);
        g_hash_table_unref(cluster->documents->allowed);
        g_hash_table_unref(cluster->documents->forbidden);
        xmlFreeDoc(cluster->documents->mon);
        xmlFreeDoc(cluster->documents->cib);
        free(cluster->documents);
    }
    *cluster = (struct ovnha_cli_cluster){0};
}

enum ovnha_result ovnha_cli_cluster_read_any(const char *resource,
                                             struct ovnha_cli_limit limit,
                                             struct ovnha_cli_cluster *cluster,
                                             struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_cli_cluster_read(resource, limit, cluster, err);
    char names[300] = "";

    if (result != OVNHA_ERR_MISSING || !resource) {
        return result;
    }
    for (size_t i = 0; i < cluster->n_resources && !cluster->db; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];
        const size_t length = strlen(names);

        if (!ovnha_cli_is_service(one) && strcmp(one->type, "ovndb-servers") != 0) {
            continue;
        }
        snprintf(names + length, sizeof names - length, " %s", one->id);
        cluster->db = ovnha_cli_is_named(one, resource) ? one : NULL;
    }
    if (!cluster->db && names[0]) {
        return ovnha_fail(
            err, result,
            "the cluster has no database, relay or ovn-northd resource '%s': specify one of:%s",
            resource, names);
    }
    if (!cluster->db || !ovnha_cli_is_service(cluster->db)) {
        return result;
    }
    read_chosen(cluster);
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (ovnha_cli_runs_on(cluster->db, cluster->node[i].name)) {
            cluster->node[i].role = OVNHA_CLI_UNPROMOTED;
        }
    }
    return OVNHA_OK;
}
