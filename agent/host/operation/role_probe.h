/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPERATION_ROLE_PROBE_H
#define OVNHA_AGENT_HOST_OPERATION_ROLE_PROBE_H

#include "agent/base/context.h"
#include "libovnha/protocol/repl_state.h"

enum ovnha_patience {
    OVNHA_PATIENCE_NONE, /* a server that does not answer promptly is gone */
    OVNHA_PATIENCE_SOME, /* it may accept writes while its port is open */
    OVNHA_PATIENCE_FULL, /* the same, with longer time limits */
};

struct ovnha_role_probe {
    /* OVNHA_YES if all servers answer, and OVNHA_UNKNOWN if one may still accept writes.
     */
    enum ovnha_tristate answers;
    bool responds;  /* at least one answers or refuses, so it does not hang */
    bool is_closed; /* none answers, and its host has refused each connection */
};

/* Asks the servers of the recorded active node.  Blocks. */
struct ovnha_role_probe ovnha_probe_active_node(const struct ovnha_context *context,
                                                const struct ovnha_facts *local,
                                                const struct ovnha_repl_state *record,
                                                enum ovnha_patience patience);

/* Has Pacemaker probe this instance if it is unmanaged and no instance is promoted;
 * otherwise OVNHA_ERR_UNAVAILABLE. */
enum ovnha_result ovnha_reprobe_if_forgotten(const struct ovnha_context *context,
                                             struct ovnha_err *err);

#endif
