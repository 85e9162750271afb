/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the location constraints that prevent the promotion of a node. */
#include "bans.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/role.h>

#include "agent/base/xml.h"

#define NEVER "@score='-INFINITY'"
#define PROMOTED                                                                         \
    "(not(@role) or @role='" OVNHA_WORD_PROMOTED "' or @role='" OVNHA_WORD_MASTER        \
    "' or @role='" OVNHA_WORD_STARTED "')"

char *ovnha_bans_path(const char *resource)
{
    char *path;

    return asprintf(&path,
                    "//constraints/rsc_location["
                    "@rsc=//resources//*[descendant-or-self::primitive[@id='%s']]/@id"
                    " and ((" NEVER " and " PROMOTED ") or rule[" NEVER " and " PROMOTED
                    "])]",
                    resource) < 0
               ? NULL
               : path;
}

static void add(json_t *bans, const char *node, const xmlNode *constraint)
{
    if (node[0]) {
        json_object_set_new(bans, node, json_string(ovnha_xml_get(constraint, "id")));
    }
}

/* As PROMOTED has it: of a constraint that was found, not every rule need be one. */
static bool bars_from_the_role(const xmlNode *rule)
{
    const char *role = ovnha_xml_get(rule, "role");
    const char *word = role[0] ? ovnha_role_word(role) : OVNHA_WORD_STARTED;

    return ovnha_xml_attribute_is(rule, "score", "-INFINITY") &&
           (strcmp(word, OVNHA_WORD_PROMOTED) == 0 ||
            strcmp(word, OVNHA_WORD_STARTED) == 0);
}

static void read_constraint(json_t *bans, const xmlNode *constraint)
{
    add(bans, ovnha_xml_get(constraint, "node"), constraint);
    for (const xmlNode *rule = constraint->children; rule; rule = rule->next) {
        const xmlNode *expression =
            ovnha_xml_is(rule, "rule") ? ovnha_xml_child(rule, "expression") : NULL;

        if (expression && bars_from_the_role(rule) &&
            ovnha_xml_attribute_is(expression, "attribute", "#uname") &&
            ovnha_xml_attribute_is(expression, "operation", "eq")) {
            add(bans, ovnha_xml_get(expression, "value"), constraint);
        }
    }
}

json_t *ovnha_bans_read(const xmlNode *found)
{
    json_t *bans = json_object();

    if (found && ovnha_xml_is(found, "rsc_location")) {
        read_constraint(bans, found);
        return bans;
    }
    for (const xmlNode *one = found ? found->children : NULL; one; one = one->next) {
        if (ovnha_xml_is(one, "rsc_location")) {
            read_constraint(bans, one);
        }
    }
    return bans;
}
