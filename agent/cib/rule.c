/* SPDX-License-Identifier: Apache-2.0 */
/* Evaluates a rule with Pacemaker's library. */
#include "rule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#include <crm/common/iso8601.h>
#include <crm/common/results.h>

/* Pacemaker 2.1.8 added pcmk_evaluate_rule(), and 3.0 removed pe_eval_expr(). */
#if __has_include(<crm/common/rules.h>)
#include <crm/common/rules.h>
#define HAVE_EVALUATE_RULE 1
#else
#include <crm/pengine/rules.h>
#define HAVE_EVALUATE_RULE 0
#endif

#include "xml.h"

/* Limits the rules that one evaluation visits, because references can form a loop. */
#define NESTED_RULES_MAX 256

/* The input in Pacemaker's types. */
struct converted {
    crm_time_t *now;
    GHashTable *node, *params, *meta;
    const char *class, *provider, *type;
};

#if HAVE_EVALUATE_RULE
static bool evaluate(xmlNode *rule, const struct ovnha_rule_input *input,
                     const struct converted *converted)
{
    const pcmk_rule_input_t data = {
        .now = converted->now,
        .rsc_standard = converted->class,
        .rsc_provider = converted->provider,
        .rsc_agent = converted->type,
        .op_name = input->operation,
        .op_interval_ms = (guint)input->interval_ms,
        .node_attrs = converted->node,
        .rsc_params = converted->params,
        .rsc_meta = converted->meta,
        .rsc_id = input->matched,
        .rsc_id_submatches = input->submatches,
        .rsc_id_nmatches = input->n_submatches,
    };

    return pcmk_evaluate_rule(rule, &data, NULL) == pcmk_rc_ok;
}
#else
static bool evaluate(xmlNode *rule, const struct ovnha_rule_input *input,
                     const struct converted *converted)
{
    pe_re_match_data_t pattern = {(char *)input->matched, input->n_submatches,
                                  (regmatch_t *)input->submatches};
    pe_match_data_t match = {input->matched ? &pattern : NULL, converted->params,
                             converted->meta};
    pe_rsc_eval_data_t agent = {converted->class, converted->provider, converted->type};
    pe_op_eval_data_t operation = {input->operation, (guint)input->interval_ms};
    pe_rule_eval_data_t data = {
        .node_hash = converted->node,
        .role = RSC_ROLE_UNKNOWN,
        .now = converted->now,
        .match_data = input->params ? &match : NULL,
        .rsc_data = input->agent ? &agent : NULL,
        .op_data = input->operation ? &operation : NULL,
    };

    return pe_eval_expr(rule, &data, NULL);
}
#endif

/* A date_spec refers to the local time of day.  Pacemaker 3 deprecates the conversion
 * from time_t, so the time is passed as text. */
static crm_time_t *convert_time(time_t now)
{
    struct tm local = {0};
    char text[96];

    tzset();
    localtime_r(&now, &local);
    const long minutes = labs(local.tm_gmtoff) / 60;
    const size_t length = strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S", &local);

    snprintf(text + length, sizeof text - length, " %c%02ld:%02ld",
             local.tm_gmtoff < 0 ? '-' : '+', minutes / 60, minutes % 60);
    return crm_time_new(text);
}

static GHashTable *convert_values(const struct ovnha_nvpairs *values)
{
    GHashTable *table = values ? g_hash_table_new(g_str_hash, g_str_equal) : NULL;

    for (size_t i = 0; values && i < values->n; i++) {
        g_hash_table_insert(table, (char *)values->value[i].name,
                            (char *)values->value[i].text);
    }
    return table;
}

static void free_table(GHashTable *table)
{
    if (table) {
        g_hash_table_destroy(table);
    }
}

static const char *get_or_null(const xmlNode *element, const char *attribute)
{
    const char *value = ovnha_xml_get(element, attribute);

    return value[0] ? value : NULL;
}

bool ovnha_rule_can_see(const xmlNode *element, const struct ovnha_rule_input *input)
{
    while (element && element != input->copied[0] && element != input->copied[1]) {
        element = element->parent;
    }
    return element || !input->copied[0];
}

/* Before 2.1.8, Pacemaker logs such a reference as an error, and takes it for true. */
static bool expand_invisible(xmlNode *parent)
{
    xmlNode *rule = xmlNewChild(parent, NULL, BAD_CAST "rule", NULL);
    xmlNode *always = xmlNewChild(rule, NULL, BAD_CAST "date_expression", NULL);

    xmlSetProp(always, BAD_CAST "operation", BAD_CAST "in_range");
    xmlSetProp(always, BAD_CAST "start", BAD_CAST "1900-01-01");
    return !HAVE_EVALUATE_RULE;
}

static int take_number(const char **version)
{
    char *end;
    const int number = (int)strtol(*version, &end, 10);

    *version = *end == '.' ? end + 1 : end;
    return number;
}

/* Pacemaker reads 0 forever at a character that is neither a digit nor a dot.  So its
 * comparison of "2.1-rc1" with "2.1" never ends. */
static bool is_comparison_endless(const char *a, const char *b)
{
    while (*a || *b) {
        const char *const a_before = a, *const b_before = b;

        if (take_number(&a) != take_number(&b)) {
            return false;
        }
        if (a == a_before && b == b_before) {
            return true;
        }
    }
    return false;
}

/* The value that an expression compares an attribute with, or NULL. */
static const char *reference_value(const xmlNode *expression,
                                   const struct ovnha_rule_input *input)
{
    const char *source = ovnha_xml_get(expression, "value-source");
    const char *value = get_or_null(expression, "value");
    const struct ovnha_nvpairs *values = NULL;

    if (strcasecmp(source, "param") == 0) {
        values = input->params;
    } else if (strcasecmp(source, "meta") == 0) {
        values = input->meta;
    }
    return value && values ? ovnha_nvpairs_get(values, value).text : value;
}

static bool would_hang(const xmlNode *expression, const struct ovnha_rule_input *input)
{
    if (strcasecmp(ovnha_xml_get(expression, "type"), "version") != 0) {
        return false;
    }
    const char *reference = reference_value(expression, input);
    const char *name = ovnha_xml_get(expression, "attribute");
    const bool may_be_any = strchr(name, '%'); /* a submatch of the rsc-pattern */

    for (size_t i = 0; reference && input->node && i < input->node->n; i++) {
        const struct ovnha_nvpair *attribute = &input->node->value[i];
        const bool is_meant = may_be_any || strcasecmp(attribute->name, name) == 0;

        if (!is_meant || !attribute->text) {
            continue;
        }
        if (is_comparison_endless(attribute->text, reference)) {
            return true;
        }
    }
    return false;
}

/* Adds a copy of the rule to `parent`, with its references replaced: the library would
 * follow a loop of them until the stack overflows.  Returns false if the rule is invalid.
 */
static bool expand(xmlNode *parent, const xmlNode *reference,
                   const struct ovnha_rule_input *input, int *budget)
{
    const xmlNode *rule = ovnha_xml_resolve(reference);

    if (!rule || --*budget < 0) {
        return false;
    }
    if (!ovnha_rule_can_see(rule, input)) {
        return expand_invisible(parent);
    }
    xmlNode *copy = xmlAddChild(parent, xmlDocCopyNode((xmlNode *)rule, parent->doc, 2));
    bool is_valid = copy != NULL;

    for (xmlNode *one = rule->children; one && is_valid; one = one->next) {
        if (ovnha_xml_is(one, "rule")) {
            is_valid = expand(copy, one, input, budget);
        } else if (one->type == XML_ELEMENT_NODE) {
            is_valid = !would_hang(one, input) &&
                       xmlAddChild(copy, xmlDocCopyNode(one, parent->doc, 1)) != NULL;
        }
    }
    return is_valid;
}

static enum ovnha_tristate test_expanded(xmlNode *rule,
                                         const struct ovnha_rule_input *input)
{
    crm_time_t *now = convert_time(input->now);

    if (!now) {
        return OVNHA_UNKNOWN;
    }
    const struct converted converted = {
        .now = now,
        .node = convert_values(input->node),
        .params = convert_values(input->params),
        .meta = convert_values(input->meta),
        .class = get_or_null(input->agent, "class"),
        .provider = get_or_null(input->agent, "provider"),
        .type = get_or_null(input->agent, "type"),
    };
    const bool passes = evaluate(rule, input, &converted);

    free_table(converted.node);
    free_table(converted.params);
    free_table(converted.meta);
    crm_time_free(now);
    return passes ? OVNHA_YES : OVNHA_NO;
}

enum ovnha_tristate ovnha_rule_test(const xmlNode *rule,
                                    const struct ovnha_rule_input *input)
{
    xmlNode *holder = xmlNewDocNode(rule->doc, NULL, BAD_CAST "rules", NULL);
    int budget = NESTED_RULES_MAX;
    const enum ovnha_tristate result = holder && expand(holder, rule, input, &budget)
                                           ? test_expanded(holder->children, input)
                                           : OVNHA_UNKNOWN;

    xmlFreeNode(holder);
    return result;
}

enum ovnha_tristate ovnha_rule_test_any(const xmlNode *owner,
                                        const struct ovnha_rule_input *input)
{
    const xmlNode *rule = ovnha_xml_child(owner, "rule");
    enum ovnha_tristate result = rule ? OVNHA_NO : OVNHA_YES;

    for (; rule && result != OVNHA_YES; rule = ovnha_xml_next(rule)) {
        const enum ovnha_tristate passes = ovnha_rule_test(rule, input);

        result = passes == OVNHA_NO ? result : passes;
    }
    return result;
}
