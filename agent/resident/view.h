/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_VIEW_H
#define OVNHA_AGENT_RESIDENT_VIEW_H

#include "agent/resident/base.h"

/* The cluster view: all that the daemon knows of the CIB.  A child process checks it
 * every two seconds and on request, so the loop never waits for a read. */

struct resident_view_node {
    char name[OVNHA_NODE_SIZE];
    bool is_unmanaged;
    struct ovnha_node_status status; /* not read for this node */
    char ban[OVNHA_NODE_SIZE];   /* the constraint that bans it from the role, or "" */
    char ended[OVNHA_UUID_SIZE]; /* OVNHA_ATTRIBUTE_ENDED; read only in a bundle */
};

/* Whether this node is unmanaged.  Without the CIB, Pacemaker's saved file updates it. */
struct resident_maintenance {
    bool is_on;
    bool is_in_file;
    uint64_t file_version; /* 0: unknown */
};

/* Who provides master_ip on this node. */
enum resident_address_owner {
    RESIDENT_ADDRESS_EXTERNAL,  /* no resource that runs on one node at a time */
    RESIDENT_ADDRESS_UNMANAGED, /* Pacemaker leaves it alone without quorum */
    RESIDENT_ADDRESS_MANAGED,
};

struct resident_view {
    /* False if the last read has failed or is overdue.  The rest keeps its values. */
    bool is_known;
    bool is_slow; /* it is unknown only because an answer is still to come */
    struct ovnha_err error;
    ovnha_msec read_at; /* the start of the last successful read */
    char version[48];   /* OVNHA_CIB_VERSION, or "" */

    struct ovnha_repl_state record;
    struct ovnha_err record_error; /* why that is invalid, or "" */
    struct resident_maintenance maintenance;
    bool is_unmanaged;                   /* the resource as a whole */
    char no_quorum_policy[32];           /* "" means the default, stop */
    char former_active[OVNHA_NODE_SIZE]; /* according to OVN's own agent */
    bool promotes_several;               /* promoted-max is above 1 */
    bool requires_quorum;                /* its meta attribute "requires" is "quorum" */
    enum resident_address_owner address;
    bool knows_score;
    long score; /* of this node, or 0 if it has none */
    size_t n_nodes;
    struct resident_view_node node[OVNHA_NODES_MAX]; /* this node is the first */
};

/* Waits for the first read.  Call it before the loop runs. */
void ovnha_view_start(struct resident *r);
void ovnha_view_stop(struct resident *r);
/* Call at the start of every turn. */
void ovnha_view_keep(struct resident *r);

/* The last known values. */

const struct resident_view *ovnha_view(const struct resident *r);
/* Whether the last request has failed, as it does while Pacemaker is stopped. */
static inline bool ovnha_view_has_failed(const struct resident *r)
{
    return !ovnha_view(r)->is_known && !ovnha_view(r)->is_slow;
}
/* A node that the view lacks has no settings of its own. */
struct resident_view_node ovnha_view_node(const struct resident *r, const char *name);
bool ovnha_view_is_unmanaged(const struct resident *r); /* this node */
/* Whether the node is unmanaged although the resource as a whole is not. */
bool ovnha_view_is_in_maintenance(const struct resident *r, const char *name);
/* Whether this node is unmanaged, but Pacemaker manages an in-sync replica. */
bool ovnha_view_has_rival(const struct resident *r);
/* Whether fencing is disabled.  False on a single node, where no vote depends on it. */
bool ovnha_view_lacks_fencing(const struct resident *r);
/* The node that OVN's own agent promoted last, if this is the first start; or "". */
const char *ovnha_view_former_active(const struct resident *r);

/* Current values.  A function that returns OVNHA_UNKNOWN has requested a read, whose end
 * starts a turn.  OVNHA_NO means that the CIB does not respond. */

/* Whether the view was read at or after `since`. */
enum ovnha_tristate ovnha_view_await_since(struct resident *r, ovnha_msec since);
/* Whether it was read on request just before this turn. */
enum ovnha_tristate ovnha_view_await(struct resident *r);
/* Whether the daemon may act on its own.  False while a read is awaited. */
bool ovnha_resident_is_managed(struct resident *r);
/* Requests a read, whose end starts a turn only if the view has changed. */
void ovnha_view_refresh(struct resident *r);
/* Consults Pacemaker's saved file, for a daemon that has lost Corosync. */
void ovnha_view_read_saved(struct resident *r);

/* Replaces exactly the view's record in the CIB, and waits up to 2 s for the result,
 * which is that of swap_record in provider.h.  After a conflict, the view has the CIB's
 * record.  If the view is slow afterwards, the swap may still happen. */
[[nodiscard]] enum ovnha_result
ovnha_view_swap_record(struct resident *r, const struct ovnha_repl_state *fresh,
                       struct ovnha_err *err);
/* The same without waiting for the result, which a later view shows. */
[[nodiscard]] enum ovnha_result
ovnha_view_begin_swap(struct resident *r, const struct ovnha_repl_state *fresh,
                      struct ovnha_err *err);

/* Quorum, taking no-quorum-policy=ignore into account. */
enum ovnha_tristate ovnha_resident_quorum(const struct resident *r);

#endif
