/* SPDX-License-Identifier: Apache-2.0 */
/* Formats and finds the constraints that commands create. */
#include "move_constraint.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/role.h>

/* Of names that need no quoting in XML; Pacemaker's ids have no others. */
static bool is_plain(const char *text)
{
    return text[0] && !strpbrk(text, "<>&'\" \t\n");
}

bool ovnha_cli_constraint_id(const struct ovnha_cli_resource *primitive, const char *kind,
                             char id[OVNHA_CLI_MOVE_ID_SIZE])
{
    const char *resource = ovnha_cli_top_of(primitive);

    return is_plain(resource) && snprintf(id, OVNHA_CLI_MOVE_ID_SIZE, "ovnha-%s-%s", kind,
                                          resource) < OVNHA_CLI_MOVE_ID_SIZE;
}

bool ovnha_cli_constraint_ids(const struct ovnha_cli_cluster *cluster, const char *kind,
                              const char *who, struct ovnha_cli_move_ids *ids)
{
    return ovnha_cli_constraint_id(cluster->db, kind, ids->constraint) && is_plain(who) &&
           snprintf(ids->rule, sizeof ids->rule, "%s-by-%s", ids->constraint, who) <
               (int)sizeof ids->rule;
}

const struct ovnha_cli_location *
ovnha_cli_own_location(const struct ovnha_cli_cluster *cluster, const char *id)
{
    for (size_t i = 0; i < cluster->n_own_locations; i++) {
        if (strcmp(cluster->own_location[i].id, id) == 0) {
            return &cluster->own_location[i];
        }
    }
    return NULL;
}

const struct ovnha_cli_location *
ovnha_cli_constraint_of(const struct ovnha_cli_cluster *cluster, const char *kind)
{
    char id[OVNHA_CLI_MOVE_ID_SIZE];

    return ovnha_cli_constraint_id(cluster->db, kind, id)
               ? ovnha_cli_own_location(cluster, id)
               : NULL;
}

const struct ovnha_cli_location *
ovnha_cli_move_of(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_cli_constraint_of(cluster, OVNHA_CLI_TO_MOVE);
}

/* Schemas before 3.7 know the older word only. */
static const char *promoted_role(const struct ovnha_cli_cluster *cluster)
{
    int major = 0, minor = 0;

    // NOLINTNEXTLINE(cert-err34-c): Pacemaker has validated the name of its schema
    if (sscanf(cluster->schema, "pacemaker-%d.%d", &major, &minor) != 2) {
        return OVNHA_WORD_PROMOTED;
    }
    return major < 3 || (major == 3 && minor < 7) ? OVNHA_WORD_MASTER
                                                  : OVNHA_WORD_PROMOTED;
}

/* A preference for `to` changes nothing then: there is no more than INFINITY. */
bool ovnha_cli_move_bars_others(const struct ovnha_cli_cluster *cluster, const char *to)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (one->with_promoted &&
            ovnha_cli_score(ovnha_cli_meta(one, "resource-stickiness")) >=
                OVNHA_CLI_INFINITE) {
            return true;
        }
    }
    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *one = &cluster->location[i];

        if ((strcmp(one->resource, cluster->db->id) == 0 ||
             strcmp(one->resource, cluster->db->top) == 0) &&
            ovnha_cli_score(one->score) >= OVNHA_CLI_INFINITE && one->node[0] &&
            strcmp(one->node, to) != 0 && !one->inactive) {
            return true;
        }
    }
    return false;
}

#define CONDITION_SIZE 1000

/* Pacemaker takes a rule's own role, and not the constraint's: to bar others without it
 * would stop their copies, and to prefer a container of a bundle would come to nothing.
 */
static void form_score(const struct ovnha_cli_cluster *cluster, const char *id,
                       bool bar_others, char text[64], char condition[CONDITION_SIZE])
{
    const char *score = bar_others ? "-INFINITY" : "INFINITY";

    condition[0] = '\0';
    if (!bar_others && strcmp(cluster->db->top_kind, "bundle") != 0) {
        snprintf(text, 64, "score=\"%s\"", score);
        /* A lost host has no score.  Otherwise its return would attract, and thereby
         * restart, the running instances. */
        snprintf(condition, CONDITION_SIZE,
                 "<expression id=\"%s-score\" attribute=\"master-%s\" operation=\"gte\" "
                 "value=\"0\" type=\"integer\"/>",
                 id, cluster->db->id);
    } else {
        snprintf(text, 64, "role=\"%s\" score=\"%s\"", promoted_role(cluster), score);
    }
}

bool ovnha_cli_move_xml(const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_move_ids *ids, const char *node,
                        const char *until, char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    const char *id = ids->constraint;
    const bool bar_others = ovnha_cli_move_bars_others(cluster, node);
    const char *name = ovnha_cli_name_in_rules(cluster, node);
    char score[64], condition[CONDITION_SIZE];

    if (!is_plain(name)) {
        return false;
    }
    form_score(cluster, id, bar_others, score, condition);
    return snprintf(xml, OVNHA_CLI_MOVE_XML_SIZE,
                    "<rsc_location id=\"%s\" rsc=\"%s\" role=\"%s\">"
                    "<rule id=\"%s\" %s boolean-op=\"and\">"
                    "<expression id=\"%s-node\" attribute=\"#uname\" operation=\"%s\" "
                    "value=\"%s\" type=\"string\"/>%s"
                    "<date_expression id=\"%s-until\" operation=\"lt\" end=\"%s\"/>"
                    "</rule></rsc_location>",
                    id, ovnha_cli_top_of(cluster->db), promoted_role(cluster), ids->rule,
                    score, id, bar_others ? "ne" : "eq", name, condition, id,
                    until) < OVNHA_CLI_MOVE_XML_SIZE;
}

bool ovnha_cli_stop_xml(const struct ovnha_cli_cluster *cluster, const char *id,
                        const char *rule, const char *node, const char *until,
                        char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    return is_plain(node) &&
           snprintf(xml, OVNHA_CLI_MOVE_XML_SIZE,
                    "<rsc_location id=\"%s\" rsc=\"%s\">"
                    "<rule id=\"%s\" score=\"-INFINITY\" boolean-op=\"and\">"
                    "<expression id=\"%s-node\" attribute=\"#uname\" operation=\"eq\" "
                    "value=\"%s\" type=\"string\"/>"
                    "<date_expression id=\"%s-until\" operation=\"lt\" end=\"%s\"/>"
                    "</rule></rsc_location>",
                    id, ovnha_cli_top_of(cluster->db), rule, id, node, id,
                    until) < OVNHA_CLI_MOVE_XML_SIZE;
}

bool ovnha_cli_guest_ban_xml(const struct ovnha_cli_cluster *cluster, const char *node,
                             char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    const char *bundle = cluster->db->top;
    const char *guest = ovnha_cli_name_in_rules(cluster, node);

    return is_plain(node) && is_plain(guest) &&
           snprintf(xml, OVNHA_CLI_MOVE_XML_SIZE,
                    "<constraints><rsc_location id=\"cli-ban-%s-on-%s\" rsc=\"%s\" "
                    "role=\"%s\" node=\"%s\" score=\"-INFINITY\"/></constraints>",
                    bundle, node, bundle, promoted_role(cluster),
                    guest) < OVNHA_CLI_MOVE_XML_SIZE;
}

void ovnha_cli_move_xpath(const char *constraint, const char *rule,
                          char xpath[OVNHA_CLI_MOVE_XPATH_SIZE])
{
    snprintf(xpath, OVNHA_CLI_MOVE_XPATH_SIZE,
             "//rsc_location[@id='%s' and rule/@id='%s']", constraint, rule);
}
