/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONVERSION_CHECK_H
#define OVNHA_AGENT_HOST_CONVERSION_CHECK_H

#include "agent/base/context.h"
#include "libovnha/rules/substeps.h"

/* Gathers the facts of a schema conversion, by comparing the database file with the
 * original that conversion.h has kept.  libovnha/rules/server_rules.c decides whether the
 * conversion may stand. */

/* The state of one step's checks.  The caller sets the first three members. */
struct ovnha_conversion_check {
    const struct ovnha_context *context;
    size_t db;
    struct ovnha_step_facts *found;
    struct ovnha_conversion_facts *latest; /* the member of `found` that was set last */
};

/* Performs a substep that checks or reports a conversion.  It changes no file.  What
 * cannot be read or compared in time becomes the conversion's `problem`. */
void ovnha_conversion_check_run(enum ovnha_substep substep,
                                struct ovnha_conversion_check *check);

#endif
