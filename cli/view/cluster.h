/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_CLUSTER_H
#define OVNHA_CLI_VIEW_CLUSTER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <jansson.h>
#include <libxml/tree.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>

#include "agent/base/scalar.h"
#include "agent/cluster/ring.h"
#include "libovnha/protocol/repl_state.h"
#include "libovnha/rules/client_path.h"

/* Pacemaker's view of the cluster, as of one moment: what `crm_mon` says of its state and
 * `cibadmin` of its configuration, both in Pacemaker's public XML (2.1.5 to 3.0).
 *
 * Texts belong to the struct, are never NULL, and are "" where nothing is said.  Of two
 * vocabularies (Master/Promoted, Slave/Unpromoted) the struct has the newer one.  Scores
 * are texts as Pacemaker writes them: "50", "-INFINITY".  The configuration comes from
 * agent/cib/config.h, with its rules evaluated at the time of the query. */

struct ovnha_cli_pair {
    const char *name, *value;
};

struct ovnha_cli_pairs {
    size_t n;
    struct ovnha_cli_pair *pair;
};

/* A configured operation; those that are not configured have Pacemaker's default timeout
 * (op_defaults, else 20 s), whatever the agent's metadata advises. */
struct ovnha_cli_op {
    const char *id, *name;
    const char *role;               /* "Promoted", "Unpromoted", "Started" or "" */
    const char *interval, *timeout; /* as written; the timeout also in op_defaults */
    long long interval_ms;          /* 0: none */
    const char *on_fail, *enabled;
};

/* A primitive, and where it runs. */
struct ovnha_cli_resource {
    const char *id;
    const char *top; /* the outermost of what it is in: a clone, group, bundle; its id */
    const char *top_kind; /* "clone", "master", "group", "bundle"; "" for none */
    const char *group;    /* the group that it is in, "" for none */
    const char *class, *provider, *type;
    /* On this node; on another one if the resource does not run here.  master_ip is that of
     * the promoted node. */
    struct ovnha_cli_pairs params;
    struct ovnha_cli_pairs meta;     /* its own, and its template's */
    struct ovnha_cli_pairs all_meta; /* also the inherited ones, and rsc_defaults */
    struct ovnha_cli_pairs top_meta; /* of the clone, group or bundle; a bundle's number
                                      * of replicas is clone-max */
    struct ovnha_cli_pairs top_all_meta; /* with rsc_defaults */
    size_t n_ops;
    struct ovnha_cli_op *op;
    size_t n_on;
    const char **on;    /* the nodes on which it is active */
    bool managed;       /* all its instances are, and it, its clone, the cluster too */
    bool blocked;       /* one of them is: by a failed stop */
    bool left_alone;    /* not managed, and not only where a node is in maintenance or a
                         * stop has failed */
    bool with_promoted; /* colocated with the promoted role of the databases: the VIP */
};

enum ovnha_cli_role {
    OVNHA_CLI_NOTHING, /* nothing said: no instance, or the node is off */
    OVNHA_CLI_STOPPED,
    OVNHA_CLI_STARTED, /* by a clone that is not promotable */
    OVNHA_CLI_UNPROMOTED,
    OVNHA_CLI_PROMOTED,
};

/* In Pacemaker's words; "" for NOTHING. */
const char *ovnha_cli_role_to_str(enum ovnha_cli_role role);
/* Whether it is one of those that a copy of the databases has while it runs. */
bool ovnha_cli_role_runs(enum ovnha_cli_role role);

/* Something that can keep the virtual IP from a node (holders.h). */
struct ovnha_cli_holder {
    enum ovnha_cli_holder_kind {
        OVNHA_HOLDER_UNKNOWN,
        OVNHA_HOLDER_CONSTRAINT,
        OVNHA_HOLDER_META,
        OVNHA_HOLDER_LOCK, /* by the property shutdown-lock */
        OVNHA_HOLDER_FAILURE,
    } kind;
    const char *id;    /* of the constraint or the resource */
    const char *name;  /* of the meta attribute, or of the node */
    const char *value; /* of the meta attribute, that would not hold; for a constraint,
                        * the command of ovnha that has created it, or "" */
};

/* What the scheduler would make of a switchover to a node (hold_search.h). */
struct ovnha_cli_hold {
    enum ovnha_cli_hold_effect {
        OVNHA_HOLD_NONE,
        OVNHA_HOLD_RETURNS, /* the role and the address would leave again */
        OVNHA_HOLD_BLOCKS,  /* they would not both arrive */
    } effect;
    struct ovnha_cli_holder holder;
};

/* Why a node could not be fenced (fencing.h).  An earlier kind is easier to repair. */
struct ovnha_cli_fencing_gap {
    enum {
        OVNHA_GAP_NONE,
        OVNHA_GAP_DISABLED,
        OVNHA_GAP_BANNED, /* from all other nodes */
        OVNHA_GAP_FAILED,
        OVNHA_GAP_NO_DEVICE,
        OVNHA_GAP_HEURISTIC, /* which would report a success by itself */
        OVNHA_GAP_STORAGE,   /* the same for a device that cuts off a shared disk */
        OVNHA_GAP_NO_SBD,    /* the same for the watchdog */
    } kind;
    const char *device;
};

/* A node, and the databases' instance on it.  In a bundle, that runs in a container,
 * which Pacemaker takes for a node: what it says of that one is said of its host here. */
struct ovnha_cli_node {
    const char *name, *id;
    const char *container; /* the name of that one, by which rules know it; "" */
    bool online, standby, maintenance, pending, unclean, shutdown;
    bool standby_onfail;
    unsigned failed_fencings; /* since it became unclean */
    enum ovnha_cli_role role;
    const char *pending_op; /* as "Promoting", while the instance changes */
    bool managed, failed, blocked; /* blocked: by a failed stop */
    const char *score; /* for promotion */
    const char
        *certificate_ends; /* "2026-12-31 23:59:59Z", when that is soon, or past; "" */
    const char *synchronous; /* the state that its daemon last published, or NULL */
    int64_t held_since;      /* when that state became "blocked", in s since 1970, or 0 */
    long long failcount;   /* of the databases; INFINITY is 1000000 */
    enum ovnha_client_path path; /* if a daemon was asked (takeover.h) */
    struct ovnha_cli_hold hold;
    struct ovnha_cli_fencing_gap fencing_gap;
    bool needs_sbd; /* Pacemaker can rely on its watchdog to fence it */
    struct ovnha_votes votes; /* without this node (survival.h) */
};

/* The attribute ovnha-RESOURCE-rejected of a node, unless it is "none". */
struct ovnha_cli_rejection {
    const char *node, *resource;
    const char *values; /* "NAME='TEXT' (in use: 'TEXT')", separated by commas */
};

struct ovnha_cli_failure {
    const char *resource, *node, *task;
    const char *reason; /* or how it exited */
    const char *when;
    bool is_degraded; /* a present condition, which needs no cleanup; `when` can be "" */
    bool in_bundle; /* of the bundled instance, a container or a connection */
    const char *replica; /* the ID of that container or connection, or NULL */
    const char *guest;   /* the guest node on which the instance failed, or NULL */
};

/* Of a constraint that a command of ovnha has created (own_constraint.h). */
enum ovnha_cli_own_state {
    OVNHA_OWN_IN_USE,    /* as far as this node can tell */
    OVNHA_OWN_ABANDONED, /* its command has ended, or has failed */
    OVNHA_OWN_EXPIRED,
    OVNHA_OWN_PERMANENT, /* an administrator has given its ID to one without an end */
};

/* A location constraint of the databases or one of its rules, for one node.  The first
 * entry of a rule has the node that it names with "#uname eq NODE", or "".  Further entries
 * follow for the other nodes to which the rule applies now. */
struct ovnha_cli_location {
    const char *id, *rule; /* the constraint's, and that of its rule or "" */
    const char *resource, *node;
    const char *role, *score; /* the role is "" for all roles */
    const char *expires;      /* the end of its lifetime, as written */
    bool inactive;            /* it does not apply now, as when it has expired */

    /* Only in `own_location`, where an abandoned constraint counts as inactive. */
    const char *command;
    enum ovnha_cli_own_state state;
};

/* A pair of resources; of a resource set every such pair. */
struct ovnha_cli_colocation {
    const char *id, *resource, *role, *with, *with_role, *score;
};

struct ovnha_cli_order {
    const char *id, *first, *first_action, *then;
    const char *kind; /* "Mandatory", "Optional", "Serialize"; made of an old score */
};

/* What a location constraint that is in force does, by Pacemaker's own judgement: rules
 * and lifetimes are evaluated. */
struct ovnha_cli_ban {
    const char *constraint; /* that can be deleted */
    const char *resource, *node;
    bool promoted_only;
    bool never; /* -INFINITY */
};

/* A storage mapping of a bundle, or a volume in its run options. */
struct ovnha_cli_mount {
    const char *id; /* "" for a volume */
    const char *source, *target;
    bool per_replica; /* source-dir-root: each replica has a directory in `source` */
    bool read_only;
};

/* The bundle that contains the databases (bundle.h). */
struct ovnha_cli_bundle {
    const char *id; /* NULL: there is none, and the other members are zero */
    const char *network, *options, *promoted_max, *replicas_per_host;
    const char *stop_signal, *pid_namespace; /* from `options` */
    size_t n_mounts, n_capabilities;
    struct ovnha_cli_mount *mount;
    const char **capability; /* added by `options` */
    char *words;             /* private: a copy of `options` */
};

#define OVNHA_CLI_STATE_SIZE 40
#define OVNHA_CLI_CLAIMANTS_SIZE 80

struct ovnha_cli_cluster {
    struct ovnha_cli_documents *documents; /* private: they own the texts */

    const char *dc;
    const char *schema; /* of the CIB: "pacemaker-3.8" */
    bool quorate, mixed_version, maintenance_mode;
    struct ovnha_cli_pairs properties;
    struct ovnha_cli_pairs rsc_defaults; /* those that apply to the databases */

    size_t n_nodes, n_resources, n_failures, n_locations, n_colocations, n_orders, n_bans;
    struct ovnha_cli_node *node;
    struct ovnha_cli_resource *resource;
    struct ovnha_cli_failure *failure;
    struct ovnha_cli_location *location;
    struct ovnha_cli_colocation *colocation;
    struct ovnha_cli_order *order;
    struct ovnha_cli_ban *ban;
    size_t n_own_locations;
    struct ovnha_cli_location *own_location; /* one entry for each constraint */
    size_t n_rejections;
    struct ovnha_cli_rejection *rejection;

    const struct ovnha_cli_resource *db; /* the databases' primitive */
    struct ovnha_cli_bundle bundle;

    char claimants[OVNHA_CLI_CLAIMANTS_SIZE]; /* of the virtual IP (address_probe.h) */

    int64_t now; /* when it was so, in ms since 1970 */
    /* In s since 1970, or 0 (waiting.h). */
    int64_t progress_at; /* the last change of the membership, or operation */
    char state[OVNHA_CLI_STATE_SIZE]; /* of the DC's controller; "": not known */

    /* The record of generations: of the CIB, or what a helper knows better. */
    bool record_known;
    struct ovnha_repl_state record; /* not existing where the copy is not guarded */
};

/* How long Pacemaker's tools are waited for: until then, or until stop_fd can be read (0:
 * there is none). */
struct ovnha_cli_limit {
    ovnha_msec deadline;
    int stop_fd;
};

/* Read all of it.  `resource`: the name of the databases' primitive, or of what it is in;
 * NULL for the only one of our agent.  OVNHA_ERR_MISSING: there is none of it, or it has
 * to be named; otherwise the cluster does not answer, and the text says what this takes.
 * Afterwards, whatever the result, ovnha_cli_cluster_free(). */
enum ovnha_result ovnha_cli_cluster_read(const char *resource,
                                         struct ovnha_cli_limit limit,
                                         struct ovnha_cli_cluster *cluster,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* The same without the status: only the CIB is queried. */
enum ovnha_result
ovnha_cli_cluster_read_configuration(const char *resource, struct ovnha_cli_limit limit,
                                     struct ovnha_cli_cluster *cluster,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* The same of texts. */
enum ovnha_result ovnha_cli_cluster_parse(const char *mon, const char *cib,
                                          const char *resource,
                                          struct ovnha_cli_cluster *cluster,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* The same from a CIB alone, which it copies. */
[[nodiscard]] enum ovnha_result ovnha_cli_cluster_of_cib(xmlDoc *cib, const char *resource,
                                                         struct ovnha_cli_cluster *cluster,
                                                         struct ovnha_err *err);

void ovnha_cli_cluster_free(struct ovnha_cli_cluster *cluster);

/* Sets *view to `cluster` with the parameters that apply on `node`.  It shares everything
 * else with `cluster`, and is freed with ovnha_cli_cluster_free_view(). */
void ovnha_cli_cluster_view_on(const struct ovnha_cli_cluster *cluster, const char *node,
                               struct ovnha_cli_cluster *view);
void ovnha_cli_cluster_free_view(struct ovnha_cli_cluster *view);

/* The names of up to `max` nodes on which the constraints let the databases run, whether
 * they are online or not.  In a bundle, these are the guests.  Returns their number. */
size_t ovnha_cli_cluster_placeable(const struct ovnha_cli_cluster *cluster,
                                   const char **names, size_t max);

/* The timeout in op_defaults for an operation of the databases that is not configured, as
 * it is written, or "". */
const char *ovnha_cli_default_timeout(const struct ovnha_cli_cluster *cluster,
                                      const char *operation);

/* What the controller of the node `dc` is at, "S_IDLE" when nothing is under way; "" when
 * that is not known.  It is written into `state`. */
const char *ovnha_cli_cluster_state(const char *dc, struct ovnha_cli_limit limit,
                                    char state[OVNHA_CLI_STATE_SIZE]);

/* NULL when there is none of that name. */
const struct ovnha_cli_node *
ovnha_cli_cluster_node(const struct ovnha_cli_cluster *cluster, const char *name);
const struct ovnha_cli_resource *
ovnha_cli_cluster_resource(const struct ovnha_cli_cluster *cluster, const char *id);
const char *ovnha_cli_pairs_get(const struct ovnha_cli_pairs *pairs, const char *name);

/* A meta attribute of the instances: their own, an inherited one or a default; NULL. */
const char *ovnha_cli_meta(const struct ovnha_cli_resource *resource, const char *name);

/* What rules about the databases' role call a node. */
const char *ovnha_cli_name_in_rules(const struct ovnha_cli_cluster *cluster,
                                    const char *node);

/* What commands that are about all of its instances name: the outermost of what it is in,
 * or itself. */
const char *ovnha_cli_top_of(const struct ovnha_cli_resource *resource);
/* By its own name, or by that of what it is in. */
bool ovnha_cli_is_named(const struct ovnha_cli_resource *resource, const char *name);

/* A cluster property, or what Pacemaker takes when it is not set. */
const char *ovnha_cli_cluster_property(const struct ovnha_cli_cluster *cluster,
                                       const char *name, const char *otherwise);

/* Take the record from its text; false, and nothing is changed, when that is none. */
bool ovnha_cli_take_record(struct ovnha_cli_cluster *cluster, const char *text);

/* Takes the replication state from a daemon's reply to ovnha/judge in place of the CIB's,
 * which can be seconds older.  If that node's history is disputed, takes the site's state
 * from the reply, or keeps the CIB's.  Returns false if the reply has no valid state. */
bool ovnha_cli_take_daemon_record(struct ovnha_cli_cluster *cluster, const json_t *reply);

/* False for a configuration alone, which has no `node`. */
bool ovnha_cli_has_status(const struct ovnha_cli_cluster *cluster);
size_t ovnha_cli_cluster_count_running(const struct ovnha_cli_cluster *cluster);
size_t ovnha_cli_cluster_count_promoted(const struct ovnha_cli_cluster *cluster);
/* The one that has the promoted role; NULL when nobody has it, or several have. */
const struct ovnha_cli_node *
ovnha_cli_cluster_promoted(const struct ovnha_cli_cluster *cluster);

/* Whether nodes that are lost get fenced, by what is configured. */
enum ovnha_cli_fencing {
    OVNHA_CLI_FENCED,
    OVNHA_CLI_WITHOUT_DEVICE, /* it is waited for, and nobody does it */
    OVNHA_CLI_FENCING_OFF,
};

enum ovnha_cli_fencing ovnha_cli_cluster_fencing(const struct ovnha_cli_cluster *cluster);

/* The name under which Pacemaker reads a property: the older one is an alias, heard where
 * that of now is not set. */
const char *ovnha_cli_name_in_force(const struct ovnha_cli_cluster *cluster,
                                    const char *name, const char *older);

/* The command's names for the parsers of agent/base/scalar.h. */
#define OVNHA_CLI_INFINITE      OVNHA_SCORE_INFINITY
#define ovnha_cli_score(text)   ovnha_parse_score(text)
#define ovnha_cli_msec(text)    ovnha_parse_duration(text)
#define ovnha_cli_is_true(text) ovnha_boolean_or(text, false)

/* Whether a target-role, or NULL, keeps everybody from being promoted; "Started" leaves
 * that to Pacemaker. */
bool ovnha_cli_bars_promotion(const char *target_role);

#endif
