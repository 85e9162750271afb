/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_PROGRAM_H
#define OVNHA_AGENT_OCF_PROGRAM_H

#include <stddef.h>
#include <stdio.h>

#include "agent/base/env.h"
#include "agent/base/ocf.h"
#include "agent/base/params.h"

/* What Pacemaker may ask for, with what tools suggest for a new resource. */
struct ovnha_ocf_action {
    const char *name;
    const char *timeout;
    const char *interval; /* NULL: not recurring */
    const char *role;     /* NULL: any */
};

struct ovnha_metadata {
    const char *name, *shortdesc, *longdesc;
    const struct ovnha_param *param;
    size_t n_params;
    size_t n_required; /* the first parameters, which have no default */
    const char *const
        *shared; /* names of parameters of ovnha_params_table; NULL ends it */
    const struct ovnha_ocf_action *actions; /* a NULL name ends them */
};

/* An agent's self-description as OCF 1.1 XML.  Looks at nothing on the host. */
void ovnha_metadata_print(FILE *out, const struct ovnha_metadata *metadata);

/* What the agents' programs have in common: an action's name leads to its handler, the
 * handler's code to the exit. */

struct ovnha_program_action {
    const char *name; /* NULL ends the list */
    /* NULL for meta-data, and for a validate-all that only calls the agent's check. */
    enum ovnha_ocf (*run)(const struct ovnha_invocation *invocation);
};

/* Checks the parameters in the environment, and changes nothing.  Only with `host` does
 * it run other programs. */
typedef enum ovnha_ocf ovnha_params_check(const struct ovnha_invocation *invocation,
                                          bool host, struct ovnha_err *err);

/* The whole of main(): the exit code.  Unless `check` is NULL, a parameter that it
 * rejects keeps its last valid value (fallback.h). */
int ovnha_program_run(int argc, char *argv[], const struct ovnha_metadata *metadata,
                      const struct ovnha_program_action *actions,
                      ovnha_params_check *check);

/* Say to Pacemaker and to the log why it is this code, and hand it back. */
enum ovnha_ocf ovnha_program_report(const struct ovnha_invocation *invocation,
                                    enum ovnha_ocf code, const char *reason);

#endif
