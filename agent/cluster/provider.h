/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_PROVIDER_H
#define OVNHA_AGENT_CLUSTER_PROVIDER_H

#include <stddef.h>
#include <stdint.h>

#include <jansson.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>

#include "agent/base/context.h"
#include "agent/cluster/forecast.h"
#include "agent/cluster/nodes.h"
#include "agent/cluster/placement.h"
#include "libovnha/protocol/liveness.h"
#include "libovnha/protocol/repl_state.h"

/* The daemon's only interface to the cluster.  local_provider.c implements it with this
 * host's Corosync and Pacemaker, agent/proxy/proxy_provider.c for a bundle's container,
 * and tests/simulation/provider.c in memory.
 *
 * Arguments and results are plain data or JSON, so that a provider can forward them to
 * another process.  Events arrive on file descriptors, which belong to the provider: when
 * one is readable, the daemon calls the matching dispatch function, which runs the
 * callbacks. */

/* A connection to the cluster, for the resource that `context` describes. */
struct ovnha_provider {
    const struct ovnha_provider_class *ops;
    const struct ovnha_context *context;
    void *state; /* private to the class */
};

/* This daemon's membership in a process group.  All members receive the same messages
 * (JSON objects) and departures in the same order.  A provider embeds this struct. */
struct ovnha_group {
    uint32_t self; /* this node's ID */
    int fd;
};

/* A callback may send messages, but must not leave the group. */
struct ovnha_group_callbacks {
    void (*message)(uint32_t nodeid, json_t *message, void *aux);
    /* The node's last member has left.  `has_exited` if its own Corosync reported that,
     * and not if the node was lost. */
    void (*left)(uint32_t nodeid, bool has_exited, void *aux);
    void (*joined)(void *aux); /* any member, including this one */
};

/* Reports the node IDs of the current membership, and whether it has quorum.  `ring`
 * is Corosync's sequence number of that membership, or 0 if it is unknown. */
typedef void ovnha_quorum_callback(bool quorate, uint64_t ring, const uint32_t *members,
                                   size_t n, void *aux);

/* A node attribute: the UUID of a generation in which the node was active, and no longer
 * accepts writes.  It is set only if the daemon cannot say so itself. */
#define OVNHA_ATTRIBUTE_ENDED "ended"

/* Reads like a cluster property: the promotion score of this host in the CIB. */
#define OVNHA_CIB_SCORE "#score"

/* Likewise: the promoted-max of the resource, or "". */
#define OVNHA_CIB_PROMOTED_MAX "#promoted-max"

/* Likewise: its meta attribute "requires", or "". */
#define OVNHA_CIB_REQUIRES "#requires"

/* Likewise: "managed" if master_ip is a resource that Pacemaker stops on this host
 * without quorum, "unmanaged" if it leaves that resource alone, and "" if there is none.
 */
#define OVNHA_CIB_ADDRESS "#address"

/* The limit for one call to the CIB manager.  A busy one can take many seconds, and a
 * call that is given up and repeated only adds to its work. */
#define OVNHA_CIB_CALL_MS 60000

/* What follows from a lost connection. */
enum ovnha_outage {
    OVNHA_OUTAGE_FINAL,   /* treat it as the loss of Corosync */
    OVNHA_OUTAGE_PENDING, /* only a proxy has failed, and may be back soon */
    OVNHA_OUTAGE_OVER,    /* events were missed, but a new daemon can connect */
};

struct ovnha_provider_class {
    /* Sets `state` without contacting the cluster.  Returns false if out of memory.  Only
     * the daemon's children use the CIB, so each makes a connection of its own. */
    bool (*open)(struct ovnha_provider *p);
    /* Also ends the tracking of quorum.  Leave all groups first. */
    void (*close)(struct ovnha_provider *p);

    /* Group messages. */

    /* OVNHA_ERR_UNAVAILABLE if there is no cluster on this host. */
    enum ovnha_result (*group_join)(const struct ovnha_provider *p, const char *name,
                                    const struct ovnha_group_callbacks *callbacks,
                                    void *aux, struct ovnha_group **group,
                                    struct ovnha_err *err) OVNHA_MUST_USE;
    /* `group` may be NULL. */
    void (*group_leave)(struct ovnha_group *group);
    /* Fails only if the connection is lost. */
    enum ovnha_result (*group_dispatch)(struct ovnha_group *group) OVNHA_MUST_USE;
    /* Sends to all members, including this one, and takes the reference to `message`.
     * Never blocks: while the cluster is busy, only the latest message is kept for a
     * later attempt, so each message must be complete in itself. */
    enum ovnha_result (*group_send)(struct ovnha_group *group, json_t *message,
                                    struct ovnha_err *err) OVNHA_MUST_USE;
    /* Likewise, but drops the message while the cluster is busy. */
    void (*group_try_send)(struct ovnha_group *group, json_t *message);
    /* Has `message` sent in this node's name if the daemon and its servers are known to
     * have died together, before group_leave().  Takes the reference.  NULL if the
     * provider cannot know that. */
    void (*group_set_will)(struct ovnha_group *group, json_t *message);

    /* Membership and quorum. */

    /* Reports the current membership and each change to `changed`.  *quorate is read
     * after tracking has started, so no change is missed. */
    enum ovnha_result (*quorum_track)(const struct ovnha_provider *p,
                                      ovnha_quorum_callback *changed, void *aux,
                                      bool *quorate, int *fd,
                                      struct ovnha_err *err) OVNHA_MUST_USE;
    /* Fails only if the connection is lost. */
    enum ovnha_result (*quorum_dispatch)(const struct ovnha_provider *p,
                                         struct ovnha_err *err) OVNHA_MUST_USE;
    /* Call it repeatedly after a dispatch function has failed.  May block for a second.
     * NULL if every loss is final. */
    enum ovnha_outage (*check_outage)(const struct ovnha_provider *p);

    /* The ring is a membership that is still forming and has not been reported yet.  It
     * shows a loss of quorum early (ring.h). */
    enum ovnha_result (*ring_track)(const struct ovnha_provider *p, int *fd,
                                    struct ovnha_err *err) OVNHA_MUST_USE;
    void (*ring_untrack)(const struct ovnha_provider *p);
    /* Stores whether Corosync has reloaded its configuration since the last call. Returns
     * false if the connection is lost. */
    bool (*ring_dispatch)(const struct ovnha_provider *p, bool *reloaded);
    /* True only if that is certain, so false while the ring is not tracked.  Does not
     * block: a later call may know more. */
    bool (*ring_lacks_quorum)(const struct ovnha_provider *p);

    /* This host's session with the witness at `port` (protocol/witness.h).  NULL in a
     * bundle, like the next two functions. */
    uint64_t (*witness_session)(const struct ovnha_provider *p, uint16_t port);
    /* Whether the quorum device casts its vote here.  False if that is unknown. */
    bool (*witness_has_voted)(const struct ovnha_provider *p);
    /* Whether the ring has lost a member, and Corosync has not yet reported its quorum.
     */
    bool (*witness_is_awaited)(const struct ovnha_provider *p);

    /* The result of the last lookup of the configured nodes, or OVNHA_ERR_MISSING. */
    enum ovnha_result (*read_nodes)(const struct ovnha_context *context,
                                    struct ovnha_cluster_nodes *nodes,
                                    struct ovnha_err *err) OVNHA_MUST_USE;
    /* Blocks for up to `ms`.  OVNHA_ERR_UNAVAILABLE if there is no cluster here. */
    enum ovnha_result (*look_up_nodes)(const struct ovnha_provider *p, int ms,
                                       struct ovnha_err *err) OVNHA_MUST_USE;
    /* Repeats the lookup, including host names that are already resolved.  Call it in a
     * child process, which it may replace with another program. */
    void (*refresh_nodes)(const struct ovnha_provider *p);

    /* The CIB.  Each call may block without a limit.  OVNHA_ERR_UNAVAILABLE means that
     * the request had no effect, OVNHA_ERR_LOST and OVNHA_ERR_TIMEOUT that its outcome is
     * unknown. */

    /* Without a record, *record is empty.  OVNHA_ERR_PROTOCOL if it is invalid. */
    enum ovnha_result (*read_record)(const struct ovnha_provider *p,
                                     struct ovnha_repl_state *record,
                                     struct ovnha_err *err) OVNHA_MUST_USE;
    /* Compare and swap: OVNHA_ERR_CONFLICT unless the CIB holds exactly `old`, or holds
     * no record and `old` is empty. */
    enum ovnha_result (*swap_record)(const struct ovnha_provider *p,
                                     const struct ovnha_repl_state *old,
                                     const struct ovnha_repl_state *fresh,
                                     struct ovnha_err *err) OVNHA_MUST_USE;
    /* Reads the CIB if it has changed.  Until the next call, that answers all questions
     * about properties, management, bans, attributes and nodes. */
    enum ovnha_result (*take_snapshot)(const struct ovnha_provider *p,
                                       struct ovnha_err *err) OVNHA_MUST_USE;
    /* A cluster property, or "" if it is not set. */
    enum ovnha_result (*get_property)(const struct ovnha_provider *p, const char *name,
                                      char *value, size_t size,
                                      struct ovnha_err *err) OVNHA_MUST_USE;
    /* Whether Pacemaker manages the resource on `node`, or in general if that is "".
     * Leaves *managed unchanged on failure. */
    enum ovnha_result (*is_managed)(const struct ovnha_provider *p, const char *node,
                                    bool *managed, struct ovnha_err *err) OVNHA_MUST_USE;
    /* The nodes that must not be promoted, as a new object {NODE: CONSTRAINT-ID}; NULL
     * on failure. */
    json_t *(*get_bans)(const struct ovnha_provider *p);
    enum ovnha_result (*get_node)(const struct ovnha_provider *p, const char *node,
                                  struct ovnha_node_status *status,
                                  struct ovnha_err *err) OVNHA_MUST_USE;
    /* OVNHA_ATTRIBUTE_ENDED of `node`, or "".  Only a proxied daemon asks. */
    enum ovnha_result (*get_ended)(const struct ovnha_provider *p, const char *node,
                                   char generation[OVNHA_UUID_SIZE],
                                   struct ovnha_err *err) OVNHA_MUST_USE;

    /* The nodes that the fencer has fenced, as a new object {NODE: ID}; NULL on failure.
     * The ID changes with each success.  If the last one is an administrator's, the key
     * with OVNHA_CONFIRMED_SUFFIX is true.  Call it in a child process. */
    json_t *(*get_fencings)(const struct ovnha_provider *p, struct ovnha_err *err);

    /* Pacemaker's copy of the CIB on disk, which is readable after Pacemaker has stopped.
     * The version changes with each write, and is 0 if there is no copy. */
    uint64_t (*saved_version)(const struct ovnha_provider *p);
    bool (*saved_is_unmanaged)(const struct ovnha_provider *p, const char *node);

    /* Runs the scheduler on the live cluster, or else on the configuration without node
     * states and temporary bans.  Call it in a child process. */
    enum ovnha_result (*get_placement)(const struct ovnha_provider *p, bool live,
                                       struct ovnha_placement *placement,
                                       struct ovnha_err *err) OVNHA_MUST_USE;
    /* Runs the scheduler on a copy of the live CIB, in which this node must not be
     * promoted and `target` has at least a replica's score.  Call it in a child process.
     */
    enum ovnha_result (*forecast_move)(const struct ovnha_provider *p, const char *target,
                                       struct ovnha_forecast *forecast,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

    /* Sets an attribute of this node, with the functions of publish.h.  Call them in a
     * child process. */
    enum ovnha_result (*set_attribute)(const struct ovnha_context *context,
                                       const char *name, const char *value,
                                       ovnha_msec deadline,
                                       struct ovnha_err *err) OVNHA_MUST_USE;
    enum ovnha_result (*set_score)(const struct ovnha_context *context, int score,
                                   ovnha_msec deadline,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
    enum ovnha_result (*restore_attributes)(ovnha_msec deadline,
                                            struct ovnha_err *err) OVNHA_MUST_USE;
};

#endif
