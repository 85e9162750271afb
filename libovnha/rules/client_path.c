/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a node has lost its path to the clients. */
#include "client_path.h"

#include <string.h>

static const char *const names[] = {[OVNHA_PATH_PRESUMED] = "presumed",
                                    [OVNHA_PATH_DOUBTFUL] = "doubtful",
                                    [OVNHA_PATH_LOST] = "lost"};

/* A handshake that fails has crossed the network too. */
static bool has_crossed(enum ovnha_attempt attempt)
{
    return attempt == OVNHA_ATTEMPT_SERVED || attempt == OVNHA_ATTEMPT_TLS_FAILED;
}

static enum ovnha_client_path judge_replica(enum ovnha_client_path before,
                                            const struct ovnha_path_facts *facts)
{
    bool has_lost_port = false, has_failing_port = false;

    for (size_t i = 0; i < facts->n_ports; i++) {
        const struct ovnha_path_port *port = &facts->port[i];

        if (has_crossed(port->own.attempt)) {
            return OVNHA_PATH_PRESUMED;
        }
        has_lost_port |= port->is_newly_lost;
        has_failing_port |= port->own.attempt == OVNHA_ATTEMPT_FAILED &&
                            port->own.reach == OVNHA_REACH_REMOTE;
    }
    /* Only the moment of the loss counts.  If a firewall closed one port long ago, and
     * the active node now fails on the other, this node's network is not the cause. */
    if (has_lost_port) {
        return OVNHA_PATH_LOST;
    }
    if (before != OVNHA_PATH_PRESUMED) {
        return before;
    }
    return has_failing_port && facts->active_is_doubtful ? OVNHA_PATH_DOUBTFUL : before;
}

enum ovnha_client_path ovnha_client_path_after(enum ovnha_client_path before,
                                               const struct ovnha_path_facts *facts)
{
    if (facts->is_active) {
        return facts->was_reached ? OVNHA_PATH_PRESUMED : before;
    }
    return judge_replica(before, facts);
}

const char *ovnha_client_path_name(enum ovnha_client_path path)
{
    return names[path];
}

enum ovnha_client_path ovnha_client_path_parse(const char *name)
{
    for (size_t i = 0; name && i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(names[i], name) == 0) {
            return (enum ovnha_client_path)i;
        }
    }
    return OVNHA_PATH_PRESUMED;
}
