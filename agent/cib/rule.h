/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_RULE_H
#define OVNHA_AGENT_CIB_RULE_H

#include <regex.h>
#include <time.h>

#include <libxml/tree.h>

#include <ovnha/facts.h>

#include "nvpairs.h"

/* Pacemaker's rules, evaluated by the library of the installed Pacemaker. */

/* What a rule can test.  All members but `now` are optional. */
struct ovnha_rule_input {
    time_t now;                         /* a date without a time zone is in local time */
    const struct ovnha_nvpairs *node;   /* the node's attributes */
    const xmlNode *agent;               /* the element with class, provider and type */
    const char *operation;              /* its name */
    long long interval_ms;              /* of the operation */
    const struct ovnha_nvpairs *params; /* for value-source, in a location constraint */
    const struct ovnha_nvpairs *meta;
    const char *matched; /* the resource ID that matched the constraint's rsc-pattern */
    const regmatch_t *submatches;
    int n_submatches;
    /* If the scheduler evaluates the rule in a copy of some elements, these elements. */
    const xmlNode *copied[2];
};

/* Whether `element` is within `copied`, if there is such a copy. */
bool ovnha_rule_can_see(const xmlNode *element, const struct ovnha_rule_input *input);

/* OVNHA_UNKNOWN if a reference in the rule is dangling or forms a loop, or if it leaves
 * `copied` in Pacemaker 2.1.8 or later.  Also if the library would hang on a version. */
enum ovnha_tristate ovnha_rule_test(const xmlNode *rule,
                                    const struct ovnha_rule_input *input);

/* Whether any <rule> child of `owner` passes.  OVNHA_YES if there is none. */
enum ovnha_tristate ovnha_rule_test_any(const xmlNode *owner,
                                        const struct ovnha_rule_input *input);

#endif
