/* SPDX-License-Identifier: Apache-2.0 */
/* Merges the nvpair sets of an element. */
#include "sets.h"

#include <limits.h>
#include <strings.h>

#include <crm_config.h>
#include <glib.h>

#include "agent/base/scalar.h"
#include "resources.h"
#include "xml.h"

static long rank_of(const xmlNode *reference)
{
    const xmlNode *set = ovnha_xml_resolve(reference);

    return ovnha_xml_is(set, "cluster_property_set") &&
                   ovnha_xml_attribute_is(set, "id", "cib-bootstrap-options")
               ? LONG_MAX
               : ovnha_parse_score(ovnha_xml_get(set, "score"));
}

static gint compare_sets(gconstpointer a, gconstpointer b)
{
    return (rank_of(a) < rank_of(b)) - (rank_of(a) > rank_of(b));
}

static GSList *prepend_sets(GSList *sets, const xmlNode *owner, const char *kind)
{
    for (const xmlNode *one = ovnha_xml_child(owner, kind); one;
         one = ovnha_xml_next(one)) {
        sets = ovnha_xml_resolve(one) ? g_slist_prepend(sets, (xmlNode *)one) : sets;
    }
    return sets;
}

/* A reference to an nvpair can give the value another name. */
static void read_pair(const xmlNode *reference, bool is_unknown,
                      struct ovnha_nvpairs *values)
{
    const xmlNode *pair = ovnha_xml_resolve(reference);
    const char *alias = ovnha_xml_get(reference, "name");
    struct ovnha_nvpair value = {.name = alias[0] ? alias : ovnha_xml_get(pair, "name"),
                                 .text = ovnha_xml_get(pair, "value"),
                                 .id = ovnha_xml_get(pair, "id"),
                                 .is_unknown = is_unknown};

    if (!xmlHasProp(pair, BAD_CAST "value")) {
        return;
    }
    /* Pacemaker discards what a preceding set has said, and accepts the next value. */
    if (strcasecmp(value.text, "#default") == 0) {
        value.text = NULL;
    }
    if (!value.text || !ovnha_nvpairs_get(values, value.name).text) {
        ovnha_nvpairs_set(values, value);
    }
}

/* The scheduler copies a primitive with its template, and the child of a clone or bundle.
 */
static const xmlNode *copied_ancestor(const xmlNode *element)
{
    for (; element && element->parent; element = element->parent) {
        if (ovnha_xml_is(element, "template") || ovnha_resource_template(element) ||
            (ovnha_resource_parent(element) && !ovnha_xml_is(element->parent, "group") &&
             (ovnha_xml_is(element, "primitive") || ovnha_xml_is(element, "group")))) {
            return element;
        }
    }
    return NULL;
}

/* Pacemaker 3.0.0 also ignores a reference to a set or an nvpair outside the copy. */
static bool is_followed(const xmlNode *reference, const struct ovnha_rule_input *input)
{
    return !g_str_has_prefix(PACEMAKER_VERSION, "3.0.0") ||
           ovnha_rule_can_see(ovnha_xml_resolve(reference), input);
}

static void read_set(const xmlNode *reference, const xmlNode *owner,
                     struct ovnha_rule_input input, struct ovnha_nvpairs *values)
{
    const xmlNode *set = ovnha_xml_resolve(reference);
    struct ovnha_rule_input copy = input;

    copy.copied[0] = copied_ancestor(owner);
    copy.copied[1] = ovnha_resource_template(copy.copied[0]);
    const enum ovnha_tristate applies =
        is_followed(reference, &copy)
            ? ovnha_rule_test_any(set, set == reference ? &copy : &input)
            : OVNHA_NO;

    for (const xmlNode *pair = ovnha_xml_child(set, "nvpair");
         pair && applies != OVNHA_NO; pair = ovnha_xml_next(pair)) {
        if (is_followed(pair, &copy)) {
            read_pair(pair, applies == OVNHA_UNKNOWN, values);
        }
    }
}

void ovnha_sets_read(const xmlNode *owner, const xmlNode *template, const char *kind,
                     const struct ovnha_rule_input *input, struct ovnha_nvpairs *values)
{
    /* The sort is stable. */
    GSList *sets = g_slist_sort(
        prepend_sets(prepend_sets(NULL, template, kind), owner, kind), compare_sets);

    for (const GSList *set = sets; set; set = set->next) {
        read_set(set->data, owner, *input, values);
    }
    g_slist_free(sets);
}
