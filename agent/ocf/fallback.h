/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_FALLBACK_H
#define OVNHA_AGENT_OCF_FALLBACK_H

#include <jansson.h>

#include "agent/base/fallback_rule.h"
#include "program.h"

/* Keeps an instance running after an invalid parameter change (base/fallback_rule.h).
 * The values in use replace the configured ones in the environment, so the action, the
 * daemon and the servers see only those. */

struct ovnha_fallback {
    struct ovnha_fallback_facts facts;
    ovnha_params_check *check;
    json_t *stored; /* the contents of parameters.json, or NULL */
    json_t *values; /* in use */
};

/* Before an action.  Deducts the time that it takes from the invocation's timeout. */
void ovnha_fallback_apply(struct ovnha_fallback *fallback,
                          struct ovnha_invocation *invocation,
                          const struct ovnha_metadata *metadata,
                          ovnha_params_check *check);

/* Only a start shows whether `ovn_ctl` works.  These tell whether the last successful
 * start had another script, and return to that one. */
bool ovnha_fallback_has_new_script(const struct ovnha_fallback *fallback);
void ovnha_fallback_use_last_script(struct ovnha_fallback *fallback);

/* After the action has returned `code`.  If the instance runs, stores the values and
 * reports the rejected ones in the node attribute ovnha-RESOURCE-rejected.  Frees the
 * members of `fallback`. */
void ovnha_fallback_finish(struct ovnha_fallback *fallback,
                           const struct ovnha_invocation *invocation, enum ovnha_ocf code,
                           ovnha_msec deadline);

#endif
