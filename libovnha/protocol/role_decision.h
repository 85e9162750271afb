/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_ROLE_DECISION_H
#define OVNHA_PROTOCOL_ROLE_DECISION_H

#include <ovnha/condition.h>
#include <ovnha/eligibility.h>

#include "../rules/takeover.h"
#include "promotion.h"

/* clang-format off */
/* The one decision about this node's role.  The tables in role_decision.c answer five
 * questions, each with the first row that applies:
 *
 *   verdict      Does the data allow a promotion?
 *   service      May the active node keep serving, and may it give way?
 *   score        Should Pacemaker choose this node?  It takes the highest score, and never
 *                -INFINITY.  Bans, standby and maintenance are Pacemaker's own matter.
 *   publication  Is that score sent to Pacemaker now?
 *   response     What becomes of an operation, or of the attempt that a promotion records?
 *
 * The row "replication" stands for these conditions, which promotion.c checks.  The *record*
 * is the replication state, and the reason codes are in parentheses.
 *
 *   quorum         The cluster has quorum (awaits-quorum).
 *   valid-state    This node's record is readable (state-invalid).
 *   site-history   No other history is served, or may be the site's (other-history,
 *                  histories-differ; awaits-nodes if only the CIB has it).  See dispute.h.
 *   one-history    The newest records do not conflict (split-brain).
 *   first-start    Without any record: all nodes have reported (awaits-nodes), and no other
 *                  has different data (other-has-data, data-differs, state-lost).
 *   newest-state   All nodes in the newest known record have reported, or a majority of the
 *                  voters has, or this node has stayed listed and quorate (awaits-nodes).
 *   not-diverged   No difference from the active server has been found (diverged).
 *   readable       The local databases can be read (databases-unreadable).
 *   in-sync        The record lists this node as in sync or as lagging (not-in-sync; or
 *                  awaits-nodes while none of the listed nodes has reported).
 *   own-files      No database file was replaced or reverted (file-replaced).
 *   not-withdrawn  None of the causes in withdrawal.h applies (may-lack-writes).
 *   marks          Each database has the generation ID and its token (databases-outdated).
 *   final-barrier  It has the barrier with which an in-sync node stopped (awaits-nodes).
 *   power          It has kept its power, or no in-sync Corosync member may have kept its own
 *                  (may-lack-writes if that one is a candidate, else awaits-nodes).
 *   voters         At least half of the voters are present (awaits-voters).  If exactly half
 *                  are, its promote stalls unless the others are off ("vote-missing"). */
/* clang-format on */

enum ovnha_node_role {
    OVNHA_NODE_INACTIVE, /* stopped, faulty, or a replica that does not respond */
    OVNHA_NODE_REPLICA,
    OVNHA_NODE_WRITABLE, /* a server may accept writes, as during a role change */
    OVNHA_NODE_SILENT,   /* it was serving, and a server has stopped responding */
    OVNHA_NODE_SERVING,
};

/* The local servers, and what the daemon is doing with them. */
struct ovnha_node_facts {
    enum ovnha_condition condition;
    enum ovnha_role assigned; /* by the last start, promote or demote */
    bool may_write;           /* a server is active, or its role is unknown */
    bool has_served;          /* when all servers last responded */
    bool is_recorded;         /* the record names this node as active */
    bool has_attempt;         /* or has its promotion attempt */
    bool is_opening; /* a promote runs, and its generation is not committed yet */
    bool hands_over; /* a switchover has written its barrier */
};

/* Another daemon.  One that is absent keeps its last values. */
struct ovnha_peer_facts {
    const char *name;
    bool is_present;
    bool is_off;           /* or its instance is stopped, so that it casts no vote */
    bool serves, measures; /* it serves; it reports the lag of this node */
    bool can_vote;         /* it knows of no fault of its state directory */
    bool lacks_proof;      /* it has given none for the request */
    bool has_reported;     /* its record or its databases */
    bool is_candidate, is_ineligible; /* from its ovnha_role_memory */
    struct ovnha_contender contender;
    unsigned in_cib;      /* further impediments, from the cluster view */
    bool has_forecast;    /* the scheduler has simulated a move to it, */
    unsigned in_forecast; /* and has found these impediments */
};

/* The holder of the role: the recorded active node, if that is another node.  Pacemaker
 * can forget its role, and then promotes this node without a demote. */
struct ovnha_holder_facts {
    bool is_configured, is_member; /* in Corosync */
    bool is_present;               /* its daemon */
    bool has_stopped;              /* its instance, according to that daemon */
    bool was_heard, is_heard;      /* it has sent a heartbeat; recently */
    bool knows_generation;         /* the last one is from the current generation */
    bool serves, holds_role, says_unmanaged, says_rival; /* in that heartbeat */
    bool is_gated; /* it acknowledges nothing without the in-sync replicas */
    bool is_off;   /* by the evidence (liveness.h) */
    bool is_unmanaged, in_maintenance; /* in the cluster view */
    enum ovnha_tristate answers;       /* all or none of its servers, in the last probe */
    ovnha_msec alive_at;               /* when a probe last found a server, or 0 */
};

/* The operation that is next to begin, or a promotion that has reached its attempt. */
struct ovnha_order_facts {
    enum ovnha_action action;
    bool is_attempt;       /* it is about to be recorded; the other flags are false */
    bool is_ordered;       /* by Pacemaker, and neither a probe nor a notification */
    bool is_probe;         /* by Pacemaker */
    bool is_manual;        /* an administrator runs the agent */
    bool expects_promoted; /* a monitor of that role */
    bool is_overdue;       /* it has waited for as long as it can */
    bool has_claimed;      /* the last response to it was OVNHA_RESPONSE_CLAIM */
    bool has_stalled;      /* a promote has begun, and lacks votes or the CIB */
    bool has_yielded;      /* this node has demoted itself for another node's claim */
    bool awaits_view;      /* the CIB has not been read since the operation arrived */
};

/* How long the active node may acknowledge writes under a record that is not in force.
 * Longer than the CIB takes to find a new DC, which is no reason to stop serving. */
#define OVNHA_UNRECORDED_MS 10000

/* What can end the service of the active node. */
struct ovnha_serving_facts {
    bool lacks_corosync, lacks_quorum;
    bool freezes, ignores_quorum; /* no-quorum-policy */
    bool has_rival;               /* it is unmanaged, but an in-sync replica is not */
    ovnha_msec membership_changed_at;
    bool has_active_server;  /* known only if the record names another node */
    int abandoned_ms;        /* for which too few voters have stored the record */
    bool voter_is_storing;   /* it makes progress on a slow disk */
    int unrecorded_ms;       /* for which the removal of a replica has failed */
    bool has_failed_flush;   /* in strict mode, before the last replica is removed */
    const char *shortfall;   /* the numbers of voters, as text */
    const char *failed_gate; /* why a gate is not restarted any more, or NULL */
};

enum ovnha_state_disk {
    OVNHA_STATE_DISK_WORKS,
    OVNHA_STATE_DISK_UNSAVED, /* the last write of the record has failed */
    OVNHA_STATE_DISK_HUNG,
    OVNHA_STATE_DISK_FAILED, /* its file system needs a repair */
};

/* Whether this node can store the vote for another node's promotion. */
struct ovnha_vote_facts {
    enum ovnha_state_disk disk;
    bool has_proof; /* a write and a flush have succeeded since the request began */
    bool is_owed;   /* another node's promotion waits for it */
};

struct ovnha_published_score {
    int score;
    bool is_known;   /* it was written, and nothing has suggested its loss since */
    bool is_pending; /* a write is in progress */
    bool is_dropped; /* the CIB lacks it all the same */
};

struct ovnha_role_facts {
    ovnha_msec now;
    const struct ovnha_repl_state *record; /* this node's */
    const struct ovnha_promotion_facts *replication;
    const struct ovnha_order_facts *order; /* NULL: there is none */
    struct ovnha_published_score published;

    /* The cluster. */
    bool awaits_view;  /* the CIB has not been read since the membership last changed */
    bool awaits_peers; /* the other daemons have not had time to report */
    bool is_unmanaged; /* this node, for whatever reason */
    bool is_barred;    /* it alone is banned or in maintenance, or it is unfit to serve */
    bool promotes_several; /* promoted-max is above 1, so a promote implies no demote */
    bool follows_quorum;   /* so a promotion can precede fencing (quorum_site.h) */
    bool lacks_fencing;    /* so a failed stop blocks the resource until a cleanup */
    bool is_synchronous;
    int recovery_ms; /* that Pacemaker may need to restart a peer's instance */
    struct ovnha_holder_facts holder;
    size_t n_peers;
    struct ovnha_peer_facts peer[OVNHA_NODES_MAX];

    /* This node. */
    struct ovnha_node_facts node;
    bool is_only_busy;       /* its only fault is a busy server */
    bool may_be_busy_active; /* busy_rule.h */
    bool hides_roles;     /* all servers run, and those that do not respond may be busy */
    bool is_promoting;    /* a promote is due or running, or its record is the newest */
    bool is_demoting;     /* a demote is running */
    bool is_recovering;   /* from a crash */
    bool is_stopping;     /* the instance */
    bool awaits_quorum;   /* it was active, and is read-only until quorum returns */
    bool awaits_handover; /* of a switchover between any two nodes */
    bool awaits_check;    /* the first check of its readiness to serve */
    bool cannot_write;    /* to a database */
    bool is_unbroken, has_kept_power; /* as in struct ovnha_node_report */
    bool has_completed;               /* a switchover gave it all of this generation */
    bool needs_restart;               /* its servers have not loaded the present files */
    struct ovnha_contender self;
    struct ovnha_serving_facts service;
    struct ovnha_vote_facts vote;

    /* Texts for the reasons, or NULL.  The first three are also conditions. */
    const char *hung_disk;      /* of the databases or of the replication state */
    const char *damage;         /* on which a server was started */
    const char *rewritten_file; /* by ovsdb-tool, and not verified since */
    const char *write_trouble, *interface, *gate_obstacle, *hindrance;
};

/* What a decision leaves for the next.  Initialize with zeros.  Times are 0 if unset. */
struct ovnha_role_memory {
    ovnha_msec unreported_since; /* a node that lost power waits for a report */
    ovnha_msec lagging_since;    /* a lagging node waits for an in-sync one */
    ovnha_msec demoted_at;       /* and no successor has appeared */
    char generation[OVNHA_UUID_SIZE];
    ovnha_msec generation_seen_at;
    struct ovnha_vacancy vacancy;
    char given_up[OVNHA_UUID_SIZE]; /* the generation in which this node gives way */
    ovnha_msec exempt_at;           /* when it last needed no voters to serve */
    char stop_reason[256];          /* until it has stopped being the active node */

    char holder[OVNHA_NODE_SIZE];
    bool holder_is_unmanaged; /* so it may stay writable without Corosync */
    bool holder_is_heard;
    bool holder_has_left;          /* later views do not show the state that it left in */
    ovnha_msec holder_stays_until; /* it has ignored a claim */
    bool awaits_vote;              /* since a promote has stalled */
    bool is_mistaken; /* Pacemaker takes this replica for promoted, and must demote it */

    /* For the nodes that lag or have lost power. */
    bool is_candidate;  /* they must give way to this node */
    bool is_ineligible; /* they need not wait for it */
};

enum ovnha_holder {
    OVNHA_HOLDER_GONE,   /* it was demoted, stopped or lost, or it hangs */
    OVNHA_HOLDER_YIELDS, /* it hands over to a node that claims the role */
    OVNHA_HOLDER_STAYS,  /* Pacemaker cannot demote it */
};

enum ovnha_serving {
    OVNHA_SERVING_CONTINUES, /* and the node gives way if it has a successor */
    OVNHA_SERVING_STAYS,     /* it continues, and the node does not give way */
    OVNHA_SERVING_WAITS,     /* the same, but the decision is repeated within moments */
    OVNHA_SERVING_STOPS,     /* the servers become read-only at once */
    OVNHA_SERVING_PAUSES,    /* the same, until quorum returns */
    OVNHA_SERVING_LEAVES,    /* operations fail, so that Pacemaker stops or fences it */
};

enum ovnha_publication {
    OVNHA_PUBLISH_NOTHING,
    OVNHA_PUBLISH_SCORE,
    OVNHA_PUBLISH_AGAIN, /* Pacemaker ignores an unchanged value unless it is told */
};

enum ovnha_response {
    OVNHA_RESPONSE_RUN,
    OVNHA_RESPONSE_WAIT,
    OVNHA_RESPONSE_CLAIM,  /* wait, and ask the holder to hand over */
    OVNHA_RESPONSE_DEMOTE, /* run a demote in its place */
    OVNHA_RESPONSE_SKIP,   /* change nothing, and return the expected exit code */
    OVNHA_RESPONSE_REFUSE, /* only for an attempt */
};

/* The row of a table that applied first.  doc/development/decision.md has its name. */
struct ovnha_deciding_row {
    const char *name;
    char reason[256];
};

struct ovnha_role_decision {
    enum ovnha_node_role role;
    enum ovnha_role sound_role; /* OVNHA_ROLE_UNKNOWN if the instance has a fault */
    struct ovnha_candidacy_verdict verdict;
    enum ovnha_reason code;                 /* of the verdict's reason */
    struct ovnha_promotion_grounds grounds; /* names a condition only if that decided */
    enum ovnha_serving service;
    struct ovnha_eligibility score;
    enum ovnha_publication publication;
    enum ovnha_response response;
    struct {
        struct ovnha_deciding_row verdict, service, score, publication;
        struct ovnha_deciding_row response; /* its name is NULL without an order */
    } row;

    enum ovnha_holder holder;
    bool holder_serves;   /* there is evidence for that, and not just none against it */
    bool probes_holder;   /* its servers must be asked, because its daemon is silent */
    bool outlasts_daemon; /* unmanaged, it would acknowledge untracked writes */
    ovnha_msec holder_untracked_at; /* when it was last found serving without a daemon */
    enum ovnha_active_state active_state; /* for a promote that Pacemaker did not order */

    bool lacks_votes; /* a promotion attempt could not be committed */

    struct ovnha_takeover takeover;
    int asks_about; /* the peer that needs a forecast, or OVNHA_NO_PEER */
    unsigned obstacles[OVNHA_NODES_MAX]; /* to each peer as the successor */
    bool is_impeded[OVNHA_NODES_MAX]; /* it could not take over after this node's loss */
    bool has_given_way;               /* in this generation */
    bool is_withheld;                 /* only its trial keeps it from having a score */
    bool asks_for_proofs;             /* that this node and its peers can store a vote */
};

/* Pure: it changes only `memory` and `decision`. */
void ovnha_role_decide(const struct ovnha_role_facts *facts,
                       struct ovnha_role_memory *memory,
                       struct ovnha_role_decision *decision);

/* Its first step, which is cheap enough to repeat whenever the role is needed. */
enum ovnha_node_role ovnha_node_role(const struct ovnha_node_facts *node);

#endif
