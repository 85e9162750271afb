/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_READINESS_CHECK_H
#define OVNHA_AGENT_HOST_READINESS_CHECK_H

#include "agent/base/context.h"

/* The checks of a start, for a node whose instance already runs. */

struct ovnha_readiness {
    struct ovnha_err hindrance; /* why this node could not serve clients, or "" */
    bool is_about_tls;
    bool is_fatal;      /* a promotion would certainly fail */
    uint64_t tls_stamp; /* of the last TLS files that were found usable, or 0 */
};

/* Changes when a TLS file is written or replaced, or its permissions change. */
uint64_t ovnha_readiness_tls_stamp(const struct ovnha_params *params);

/* Checks the directories, the TLS files unless they have the stamp in `readiness`, and
 * the ports that are not open yet.  A check that cannot be completed finds nothing. */
void ovnha_readiness_check(const struct ovnha_context *context,
                           const struct ovnha_facts *facts, ovnha_msec deadline,
                           struct ovnha_readiness *readiness);

#endif
