/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_AUDIT_H
#define OVNHA_AGENT_HOST_GATE_AUDIT_H

#include <jansson.h>

#include "agent/base/context.h"

/* The remotes of the server of synchronous database `i`.  See also ovnha_gate_audit(). */

struct ovnha_gate_remotes {
    bool has_clients;  /* the gate's backends for clients are attached */
    bool has_replicas; /* so is the listener database for replicas */
    json_t *bypassing; /* all other remotes, except the private socket */
};

/* The caller releases `bypassing`, whatever the result. */
[[nodiscard]] enum ovnha_result
ovnha_gate_remotes_read(const struct ovnha_context *context, size_t i,
                        struct ovnha_gate_remotes *remotes, ovnha_msec deadline,
                        struct ovnha_err *err);

#endif
