/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Pacemaker's scheduler where a move would leave the role and the address. */
#include "forecast.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <ovnha/eligibility.h>
#include <ovnha/role.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/scalar.h"
#include "agent/cib/address.h"
#include "agent/cib/bundle.h"
#include "agent/cib/resources.h"
#include "agent/cib/xml.h"

/* The scheduler's work grows with the CIB.  A small one gets little time, because a node
 * with a hung disk waits for the result before it gives way. */
#define LIMIT_MS       4000
#define MS_PER_ELEMENT 10
#define OUTPUT_MAX     ((size_t)16 * 1024 * 1024)

struct move {
    const char *resource, *from, *to;
    ovnha_msec deadline;
    struct ovnha_err *err;
    xmlDoc *cib;
    struct ovnha_config config;
    const xmlNode *db;
    long from_score, to_score;
};

/* *doc is NULL on failure. */
static enum ovnha_result run(const struct move *move, const char *const argv[],
                             xmlDoc **doc)
{
    const struct ovnha_spawn spawn = {.argv = argv};
    char *output;
    const enum ovnha_result result =
        ovnha_spawn_capture(&spawn, &output, OUTPUT_MAX, move->deadline, move->err);

    *doc = result == OVNHA_OK ? ovnha_xml_parse(output) : NULL;
    free(output);
    if (result == OVNHA_OK && !*doc) {
        return ovnha_fail(move->err, OVNHA_ERR_PROTOCOL, "%s printed invalid XML",
                          argv[0]);
    }
    return result;
}

/* A full or read-only disk is a reason to move, so the copy of the CIB is in memory.
 * Without --in-place, crm_simulate would write a second copy to disk.  `next`, unless it
 * is NULL, gets the resulting CIB. */
static enum ovnha_result simulate(const struct move *move, xmlDoc **report, xmlDoc **next)
{
    char path[64];
    const char *const argv[] = {"crm_simulate", "--in-place", "--output-as=xml",
                                "--xml-file",   path,         NULL};
    const int fd = memfd_create("cib", MFD_CLOEXEC);

    *report = NULL;
    if (fd < 0) {
        return ovnha_fail_errno(move->err, errno, "cannot copy the CIB");
    }
    snprintf(path, sizeof path, "/proc/%ld/fd/%d", (long)getpid(), fd);
    const enum ovnha_result result =
        xmlSaveFile(path, move->cib) > 0
            ? run(move, argv, report)
            : ovnha_fail_errno(move->err, errno, "cannot copy the CIB");

    if (result == OVNHA_OK && next) {
        *next = ovnha_xml_read(path, move->err);
    }
    close(fd);
    return result;
}

/*
 * The scores.
 */

/* Returns the first child `name` of `parent`, which it adds if there is none. */
static xmlNode *ensure_child(xmlNode *parent, const char *name)
{
    xmlNode *child = (xmlNode *)ovnha_xml_child(parent, name);

    return child ? child : xmlNewChild(parent, NULL, BAD_CAST name, NULL);
}

static void set_score(xmlNode *node_state, const char *resource, long score,
                      bool keeps_more)
{
    xmlNode *set = ensure_child(ensure_child(node_state, "transient_attributes"),
                                "instance_attributes");
    xmlNode *pair = (xmlNode *)ovnha_xml_child(set, "nvpair");
    char name[OVNHA_NODE_SIZE + 16], value[24];

    snprintf(name, sizeof name, "master-%s", resource);
    while (pair && !ovnha_xml_attribute_is(pair, "name", name)) {
        pair = (xmlNode *)ovnha_xml_next(pair);
    }
    if (pair && keeps_more && ovnha_parse_score(ovnha_xml_get(pair, "value")) >= score) {
        return;
    }
    pair = pair ? pair : xmlNewChild(set, NULL, BAD_CAST "nvpair", NULL);
    xmlSetProp(pair, BAD_CAST "name", BAD_CAST name);
    snprintf(value, sizeof value, "%ld", score);
    xmlSetProp(pair, BAD_CAST "value", BAD_CAST value);
}

/* `status` may be NULL. */
static const char *host_of(const xmlNode *status, const char *node)
{
    return ovnha_bundle_is_guest(status, node) ? ovnha_bundle_host_of(status, node)
                                               : node;
}

/* Sets the scores of both hosts, and of the guests that `status` shows on them. */
static void set_scores(const struct move *move, const xmlNode *status)
{
    const xmlNode *states = ovnha_xml_child(move->config.root, "status");

    for (const xmlNode *one = ovnha_xml_child(states, "node_state"); one;
         one = ovnha_xml_next(one)) {
        const char *host = host_of(status, ovnha_xml_get(one, "uname"));

        if (strcasecmp(host, move->from) == 0) {
            set_score((xmlNode *)one, move->resource, move->from_score, false);
        } else if (strcasecmp(host, move->to) == 0) {
            set_score((xmlNode *)one, move->resource, move->to_score, true);
        }
    }
}

/* If the guests have the scores, an extra run tells which host has which guest. */
static enum ovnha_result change_scores(const struct move *move)
{
    const char *owner =
        ovnha_config_meta(&move->config, move->db, "container-attribute-target");
    const bool is_on_guests =
        ovnha_resource_bundle(move->db) && !(owner && strcasecmp(owner, "host") == 0);
    xmlDoc *report = NULL;
    const enum ovnha_result result =
        is_on_guests ? simulate(move, &report, NULL) : OVNHA_OK;

    set_scores(move, ovnha_xml_child(xmlDocGetRootElement(report), "cluster_status"));
    xmlFreeDoc(report);
    return result;
}

/*
 * The outcome.
 */

/* The node of an instance of `id` below `parent`, or NULL.  `role` and `node` restrict
 * the search unless they are NULL. */
static const char *find(const xmlNode *parent, const char *id, const char *role,
                        const char *node)
{
    for (const xmlNode *one = parent ? parent->children : NULL; one; one = one->next) {
        const char *found = find(one, id, role, node);

        if (found) {
            return found;
        }
        if (ovnha_xml_is(one, "node") && ovnha_status_is_instance(parent, id) &&
            (!role ||
             strcmp(ovnha_role_word(ovnha_xml_get(parent, "role")), role) == 0) &&
            (!node || ovnha_xml_attribute_is(one, "name", node))) {
            return ovnha_xml_get(one, "name");
        }
    }
    return NULL;
}

static void check_address(const xmlNode *before, const xmlNode *after, const char *id,
                          struct ovnha_forecast *forecast)
{
    const char *node = find(after, id, NULL, NULL);

    if (!node) {
        snprintf(forecast->stranded, sizeof forecast->stranded,
                 "the virtual IP %s would be stopped", id);
    } else if (!find(after, id, NULL, forecast->promoted)) {
        snprintf(forecast->stranded, sizeof forecast->stranded,
                 "the virtual IP %s would %s %s", id,
                 find(before, id, NULL, node) ? "stay on" : "move to", node);
    }
}

/* Searches the status only for the few resources that could be an address. */
static bool must_follow(const struct move *move, const xmlNode *resource,
                        const char *node, const xmlNode *status)
{
    if (!ovnha_address_must_follow(&move->config, resource, move->db, node, true)) {
        return false;
    }
    const bool is_running = find(status, ovnha_xml_get(resource, "id"), NULL, NULL);

    return ovnha_address_must_follow(&move->config, resource, move->db, node, is_running);
}

/* Reads the final state, because the actions include those that were due anyway. */
static enum ovnha_result read_report(const struct move *move, const xmlNode *report,
                                     struct ovnha_forecast *forecast)
{
    const xmlNode *before = ovnha_xml_child(report, "cluster_status");
    const xmlNode *after = ovnha_xml_child(report, "revised_cluster_status");
    const char *node = find(after, move->resource, OVNHA_WORD_PROMOTED, NULL);
    const xmlNode *one = NULL;

    if (!after) {
        return ovnha_fail(move->err, OVNHA_ERR_PROTOCOL,
                          "crm_simulate reported no outcome");
    }
    ovnha_text_copy(forecast->promoted, sizeof forecast->promoted,
                    node ? host_of(after, node) : "");
    while (!forecast->stranded[0] &&
           (one = ovnha_resource_next(move->config.resources, one))) {
        if (must_follow(move, one, node ? forecast->promoted : move->to, before)) {
            check_address(before, after, ovnha_xml_get(one, "id"), forecast);
        }
    }
    return OVNHA_OK;
}

/* Frees move->cib.  The scores stay as they are if move->to_score is 0. */
static enum ovnha_result predict(struct move *move, struct ovnha_forecast *forecast,
                                 xmlDoc **next)
{
    enum ovnha_result result = OVNHA_OK;
    xmlDoc *report = NULL;

    ovnha_config_open(&move->config, xmlDocGetRootElement(move->cib), time(NULL));
    move->db = ovnha_resource_find(move->config.resources, move->resource);
    if (!move->db) {
        result = ovnha_fail(move->err, OVNHA_ERR_MISSING, "the CIB has no resource %s",
                            move->resource);
    } else if (move->to_score) {
        result = change_scores(move);
    }
    if (result == OVNHA_OK) {
        result = simulate(move, &report, next);
    }
    if (result == OVNHA_OK) {
        result = read_report(move, xmlDocGetRootElement(report), forecast);
    }
    xmlFreeDoc(report);
    ovnha_config_close(&move->config);
    xmlFreeDoc(move->cib);
    return result;
}

static ovnha_msec count_elements(const xmlNode *element)
{
    ovnha_msec n = element->type == XML_ELEMENT_NODE;

    for (const xmlNode *one = element->children; one; one = one->next) {
        n += count_elements(one);
    }
    return n;
}

/* A target that has given way gets back the score of a replica. */
enum ovnha_result ovnha_forecast_ask(const char *resource, const char *from,
                                     const char *to, struct ovnha_forecast *forecast,
                                     struct ovnha_err *err)
{
    static const char *const argv[] = {"cibadmin", "--query", NULL};
    const ovnha_msec began = ovnha_now();
    struct move move = {.resource = resource,
                        .from = from,
                        .to = to,
                        .deadline = ovnha_deadline_after(began, LIMIT_MS),
                        .err = err,
                        .from_score = -OVNHA_SCORE_INFINITY,
                        .to_score = OVNHA_SCORE_FOLLOWING};
    const enum ovnha_result result = run(&move, argv, &move.cib);

    memset(forecast, 0, sizeof *forecast);
    if (result != OVNHA_OK) {
        return result;
    }
    const ovnha_msec limit =
        LIMIT_MS + MS_PER_ELEMENT * count_elements(xmlDocGetRootElement(move.cib));

    move.deadline = ovnha_deadline_after(
        began, limit < OVNHA_FORECAST_MAX_MS ? limit : OVNHA_FORECAST_MAX_MS);
    return predict(&move, forecast, NULL);
}

static xmlNode *constraints_of(const xmlDoc *cib)
{
    return (xmlNode *)ovnha_xml_child(
        ovnha_xml_child(xmlDocGetRootElement(cib), "configuration"), "constraints");
}

enum ovnha_result
ovnha_forecast_switchover(xmlDoc *cib, const struct ovnha_forecast_question *question,
                          struct ovnha_forecast *during, struct ovnha_forecast *after,
                          struct ovnha_err *err)
{
    struct move move = {.resource = question->resource,
                        .from = question->from,
                        .to = question->to,
                        .deadline = question->deadline,
                        .err = err,
                        .cib = xmlCopyDoc(cib, 1)};
    xmlDoc *constraint =
        question->constraint ? ovnha_xml_parse(question->constraint) : NULL;
    xmlDoc *next = NULL;

    memset(during, 0, sizeof *during);
    if (constraint) {
        xmlAddChild(constraints_of(move.cib),
                    xmlDocCopyNode(xmlDocGetRootElement(constraint), move.cib, 1));
    }
    enum ovnha_result result = predict(&move, during, constraint ? &next : NULL);
    xmlNode *added = (xmlNode *)ovnha_xml_child_by_id(
        constraints_of(next), "rsc_location",
        ovnha_xml_get(xmlDocGetRootElement(constraint), "id"));

    *after = *during;
    if (result == OVNHA_OK && added && strcmp(during->promoted, move.to) == 0) {
        xmlUnlinkNode(added);
        xmlFreeNode(added);
        move.cib = next;
        move.from_score = OVNHA_SCORE_PREFERRED;
        move.to_score = OVNHA_SCORE_ACTIVE;
        memset(after, 0, sizeof *after);
        result = predict(&move, after, NULL);
    } else {
        xmlFreeDoc(next);
    }
    xmlFreeDoc(constraint);
    return result;
}
