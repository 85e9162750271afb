/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_DOCTOR_DOCTOR_H
#define OVNHA_CLI_DOCTOR_DOCTOR_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>

#include <ovnha/facts.h>

#include "cli/view/cluster.h"
#include "cli/view/finding.h"
#include "cli/view/overview.h"
#include "quorum_facts.h"

/* The configuration, looked at for known mistakes: facts in, findings out.
 *
 * A check is a row of a table and a function of a dozen lines.  It is about the cluster's
 * configuration, which every node has, or about this node, of which the others know
 * nothing, or about what nodes have in common, by what their helpers say. */

#define OVNHA_DOCTOR_PORTS (2 * OVNHA_DB_MAX)

struct ovnha_doctor_port {
    char url[96];  /* "tcp:10.0.0.1:6643" */
    bool replicas; /* what replicas connect to; else clients */
    bool reached;
    char why[160];
};

enum ovnha_doctor_file_kind {
    OVNHA_FILE_KEY,
    OVNHA_FILE_CERTIFICATE,
    OVNHA_FILE_DATABASE,
    OVNHA_FILE_SOCKET,
    OVNHA_FILE_DIRECTORY,
};

struct ovnha_doctor_file {
    char path[512];
    enum ovnha_doctor_file_kind kind;
    mode_t mode;
};

#define OVNHA_DOCTOR_FILES 16

struct ovnha_doctor_security {
    /* What every user can write; keys and databases also if every user can read them. */
    size_t n_exposed;
    struct ovnha_doctor_file exposed[OVNHA_DOCTOR_FILES];
    bool nb_trusts_sb_cas; /* all of them */
    bool nb_rejects_sb_certificate;
};

/* What only this node knows.  What was asked for may be unknown: negative numbers,
 * OVNHA_UNKNOWN, empty texts. */
struct ovnha_doctor_host {
    bool looked;            /* false: a file was given, not a node */
    bool lacks_container;   /* of a bundle: its files could not be checked */
    bool is_excluded;       /* constraints keep the databases from this node */
    bool has_tried_ports;
    bool corosync_is_silent; /* it did not answer in time */
    char host_trouble[512]; /* ovn-ctl or a key that is missing: one sentence */
    char user_trouble[512]; /* the account is missing, or cannot read a TLS file */
    char unit_trouble[512]; /* the distribution's units: one sentence */
    char old_file[64]; /* settings of the distribution's units, which have no effect here
                        */
    char old_options[256];
    char tls_trouble[512]; /* why a replica could not use the TLS files */
    char certificate[256]; /* the one that ends first; "": none is used */
    int64_t certificate_from, certificate_until; /* in s since 1970 */
    char installed[OVNHA_OVERVIEW_WORD];         /* the version of ovsdb-server on disk */
    char running[OVNHA_OVERVIEW_WORD];           /* if no daemon reports that version */
    enum ovnha_tristate clock_synced;
    long long token_ms; /* corosync's, with what it adds for more nodes */
    long long
        ping_timeout_ms; /* its link 0 is down when it answers nothing for so long */
    int n_nodes;         /* of corosync */
    long long consensus_ms, join_ms;
    enum ovnha_tristate two_node, wait_for_all, qdevice;
    bool knows_quorum;
    struct ovnha_quorum_settings quorum;
    struct ovnha_device_facts device;
    bool witness_is_open; /* it says that it admits a node without a certificate */
    bool lacks_heuristic; /* device.heuristic is not executable */
    struct ovnha_sbd_facts sbd;
    long long database_bytes; /* of all files */
    long long free_bytes;     /* on the disk of these, and on that of copies set aside */
    long long aside_free_bytes;
    long long aside_bytes;
    size_t n_ports;
    struct ovnha_doctor_port port[OVNHA_DOCTOR_PORTS];
    struct ovnha_doctor_security security;
    /* The defaults of check_link_status and lvs_ipv6_addrlabel in IPaddr2. */
    bool address_needs_carrier, address_is_no_source;
};

void ovnha_doctor_look_at_address_agent(struct ovnha_doctor_host *host);

struct ovnha_doctor_facts {
    const struct ovnha_overview *all;
    const struct ovnha_cli_cluster *cluster; /* its own */
    const struct ovnha_overview_node *self;  /* this node */
    struct ovnha_doctor_host host;
};

enum ovnha_check_about {
    OVNHA_ABOUT_CLUSTER, /* its configuration */
    OVNHA_ABOUT_NODE,    /* this one: it has to be run on every node */
    OVNHA_ABOUT_NODES,   /* all, by what their helpers say to this one's */
};

typedef void ovnha_check_run(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings);

struct ovnha_check {
    const char *name;
    const char *what; /* what it reports, without a line break */
    enum ovnha_check_about about;
    ovnha_check_run *run;
};

extern const struct ovnha_check ovnha_checks[];
extern const size_t ovnha_n_checks;

/* All checks; of a file, without those of a node.  A warning: it works, until something
 * else goes wrong.  Critical: a failure will not be survived, or data may be lost. */
void ovnha_doctor_examine(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings);

/* The critical findings about the fencing, the witness and the watchdog that the
 * configuration relies on, and about its parameters.  Corosync's settings are known. */
void ovnha_doctor_preflight(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings);

/* Rejects requires=quorum on any site but two nodes and a quorum device. */
ovnha_check_run ovnha_check_witness;

/* Adds a note that names the checks that could not run, for each cause. */
void ovnha_doctor_name_unchecked(const struct ovnha_doctor_facts *facts,
                                 struct ovnha_findings *findings);

/* Inspects this node as far as a critical finding can result.  It changes nothing, and
 * connects to no other host. */
struct ovnha_doctor_facts ovnha_doctor_look(const struct ovnha_overview *all);
/* Adds all other facts, which can take some seconds. */
void ovnha_doctor_look_further(struct ovnha_doctor_facts *facts);

/* Its part for the security checks; the database files are in `dbdir`. */
void ovnha_doctor_look_at_security(const struct ovnha_overview *all, const char *dbdir,
                                   struct ovnha_doctor_security *security);

/* Whether both are the same word, in whatever case; NULL is none. */
bool ovnha_is(const char *text, const char *word);

/* The commands that set a meta attribute of the databases' clone. */
void ovnha_by_meta(struct ovnha_findings *findings,
                   const struct ovnha_doctor_facts *facts, const char *name,
                   const char *value);

/* The same for an option of the instances, where the primitive overrides the clone. */
void ovnha_by_instance_meta(struct ovnha_findings *findings,
                            const struct ovnha_doctor_facts *facts, const char *name,
                            const char *value);

/* A parameter of the databases' resource, or its default. */
const char *ovnha_doctor_parameter(const struct ovnha_cli_resource *resource,
                                   const char *name);

bool ovnha_doctor_is_southbound_relay(const struct ovnha_cli_resource *resource);

/* Corosync's nodes, or else those in the configuration. */
size_t ovnha_doctor_count_nodes(const struct ovnha_doctor_facts *facts);

/* Whether Corosync is known to have two nodes and a quorum device. */
bool ovnha_doctor_has_pair_with_device(const struct ovnha_doctor_facts *facts);
/* Advises the tutorial's timers for such a pair. */
void ovnha_by_witness_timers(struct ovnha_findings *f,
                             const struct ovnha_doctor_host *host);
bool ovnha_doctor_has_watchdog_fencing(const struct ovnha_doctor_facts *facts);
/* Both, and a synchronous Northbound: the promotion could follow the quorum. */
bool ovnha_doctor_could_follow_quorum(const struct ovnha_doctor_facts *facts);
/* Whether it does, as far as the settings are known. */
bool ovnha_doctor_follows_quorum(const struct ovnha_doctor_facts *facts);

/* As `ovnha doctor --list` names them. */
ovnha_check_run ovnha_check_fencing, ovnha_check_quorum_policy, ovnha_check_maintenance,
    ovnha_check_pacemaker_versions, ovnha_check_promotable, ovnha_check_notify,
    ovnha_check_instances, ovnha_check_monitors, ovnha_check_monitor_intervals,
    ovnha_check_on_fail, ovnha_check_timeouts, ovnha_check_vip,
    ovnha_check_vip_colocation, ovnha_check_vip_colocation_score, ovnha_check_vip_order,
    ovnha_check_order_action, ovnha_check_vip_restart, ovnha_check_address_agent,
    ovnha_check_vip_held, ovnha_check_parameters, ovnha_check_probes,
    ovnha_check_clashes, ovnha_check_members, ovnha_check_constraints,
    ovnha_check_preferences,
    ovnha_check_cut_off_move, ovnha_check_migration_threshold, ovnha_check_stickiness,
    ovnha_check_files, ovnha_check_certificates, ovnha_check_units,
    ovnha_check_old_settings, ovnha_check_server_version, ovnha_check_clock,
    ovnha_check_reachability, ovnha_check_disk, ovnha_check_set_aside,
    ovnha_check_token, ovnha_check_links,
    ovnha_check_two_nodes, ovnha_check_node_versions, ovnha_check_clock_skew,
    ovnha_check_mixed_guard, ovnha_check_connections, ovnha_check_rbac,
    ovnha_check_plain_ports, ovnha_check_rbac_role, ovnha_check_rbac_northbound, ovnha_check_privileged_port,
    ovnha_check_northd_port, ovnha_check_relay_rbac, ovnha_check_permissions,
    ovnha_check_user, ovnha_check_bundle_guard, ovnha_check_bundle_proxy,
    ovnha_check_bundle_order, ovnha_check_bundle_mounts, ovnha_check_bundle_capabilities,
    ovnha_check_bundle_options, ovnha_check_bundle_network, ovnha_check_bundle_attributes,
    ovnha_check_bundle_replicas, ovnha_check_synchronous, ovnha_check_synchronous_guard,
    ovnha_check_synchronous_durable, ovnha_check_fencing_race,
    ovnha_check_synchronous_probes,
    ovnha_check_synchronous_maintenance, ovnha_check_relays, ovnha_check_readiness,
    ovnha_check_consensus, ovnha_check_quorum_device, ovnha_check_heuristic,
    ovnha_check_witness_tls, ovnha_check_relay_tls,
    ovnha_check_watchdog, ovnha_check_requires, ovnha_check_transition_delay,
    ovnha_check_throttling;

#define MB 1000000LL

#endif
