/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_QUORUM_SITE_H
#define OVNHA_PROTOCOL_QUORUM_SITE_H

#include <stddef.h>
#include <stdint.h>

/* Whether a site lets the promotion follow the quorum, so that fencing comes afterwards.
 *
 * One of two voters then continues without the other, which may still run.  That is safe
 * only if the other can acknowledge no Northbound write, has no quorum, and is reset in
 * the end.  witness.h keeps it from continuing later.  More than half of the voters never
 * need fencing (majority.h), so larger clusters do not depend on this rule. */

#define OVNHA_WITNESS_PORT 5403 /* the default of corosync-qnetd */

/* What Corosync's configuration says about votes.  All zero is a plain majority. */
struct ovnha_quorum_settings {
    bool has_device;
    bool has_other_algorithm; /* than ffsplit of the model "net" */
    bool has_exception;       /* two_node, auto_tie_breaker, last_man_standing, ... */
    bool has_other_votes;     /* than one for each of two nodes, and one for the device */
    uint16_t port;            /* of the witness; 0: OVNHA_WITNESS_PORT */
    uint32_t tie_breaker;     /* a node ID, or one of the next two */
};

#define OVNHA_TIE_LOWEST  0
#define OVNHA_TIE_HIGHEST UINT32_MAX

/* Whether the witness prefers node `id` to node `other` if their heuristics agree. */
bool ovnha_quorum_wins_ties(const struct ovnha_quorum_settings *settings, uint32_t id,
                            uint32_t other);

/* Takes one key of Corosync's cmap, with its value as text.  Ignores unrelated keys. */
void ovnha_quorum_settings_take(struct ovnha_quorum_settings *settings, const char *key,
                                const char *value);

struct ovnha_quorum_site {
    size_t n_nodes; /* in Corosync's node list */
    struct ovnha_quorum_settings quorum;
    bool is_bundled;
    bool requires_quorum;         /* the meta attribute "requires" of the databases */
    bool is_synchronous;          /* Northbound is */
    const char *no_quorum_policy; /* in lower case; "" for the default */
};

/* In the order in which they are checked. */
enum ovnha_quorum_obstacle {
    OVNHA_FOLLOWS_QUORUM,
    OVNHA_QUORUM_LACKS_DEVICE,
    OVNHA_QUORUM_NOT_TWO_NODES,
    OVNHA_QUORUM_HAS_EXCEPTION,
    OVNHA_QUORUM_OTHER_ALGORITHM,
    OVNHA_QUORUM_OTHER_VOTES,
    OVNHA_QUORUM_IN_BUNDLE,
    OVNHA_QUORUM_POLICY,
    OVNHA_QUORUM_ASYNCHRONOUS,
    OVNHA_QUORUM_NOT_REQUIRED,
    OVNHA_N_QUORUM_OBSTACLES
};

enum ovnha_quorum_obstacle ovnha_quorum_obstacle(const struct ovnha_quorum_site *site);

/* Whether a witness decides between two nodes, as witness.h requires.  The obstacles that
 * remain then are settings of Pacemaker. */
bool ovnha_quorum_has_witness(const struct ovnha_quorum_site *site);

/* A fixed word, and a sentence without a full stop.  Both are "" without an obstacle. */
const char *ovnha_quorum_obstacle_name(enum ovnha_quorum_obstacle obstacle);
const char *ovnha_quorum_obstacle_text(enum ovnha_quorum_obstacle obstacle);

#endif
