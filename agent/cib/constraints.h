/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_CONSTRAINTS_H
#define OVNHA_AGENT_CIB_CONSTRAINTS_H

#include "config.h"

/* What the constraints say at the time of `config`. */

/* Whether the constraint has no <lifetime>, or one that applies. */
bool ovnha_constraint_is_alive(const struct ovnha_config *config,
                               const xmlNode *constraint);

/* Whether a constraint that names `id` applies to `resource`: `id` is the resource, its
 * template, or a tag that lists one of these. */
bool ovnha_constraint_names(const struct ovnha_config *config, const char *id,
                            const xmlNode *resource);

/* One location constraint or one of its rules, for one resource. */
struct ovnha_location {
    const xmlNode *constraint;
    const xmlNode *rule; /* NULL if the constraint names a node */
    const xmlNode *resource;
    const char *role; /* as Pacemaker takes it: "Promoted", "Stopped", or "" for all */
    size_t n_scores;  /* 0 if it applies to no node now */
    const struct ovnha_location_score {
        const char *node;
        const char *score; /* as it is written */
    } *score;
};

/* The strings in `location` live as long as `config`; the rest only during the call. */
typedef void ovnha_location_visitor(const struct ovnha_location *location, void *aux);

/* Visits the locations of `primitive` and of the resources that contain it, in document
 * order.  `primitive` may be NULL. */
void ovnha_locations_visit(const struct ovnha_config *config, const xmlNode *primitive,
                           ovnha_location_visitor *visit, void *aux);

/* The ID of the location constraint that has the rule `id`, or else `id` itself. */
const char *ovnha_location_id(const struct ovnha_config *config, const char *id);

#endif
