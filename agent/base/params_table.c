/* SPDX-License-Identifier: Apache-2.0 */
/* The table of the resource's parameters: names, defaults, and what the metadata says. */
#include "params.h"

#define AT(FIELD) offsetof(struct ovnha_params, FIELD)

/* Two resources of this kind clash when they serve the same databases in one runtime or
 * database directory, and when they listen on the same address and ports: hence three
 * groups, each of which must differ (OCF 1.1 on "unique-group").  Whoever sets a
 * directory for two resources sets two. */
#define GROUP_LISTENER "listener"
#define GROUP_RUNDIR   "rundir"
#define GROUP_DBDIR    "dbdir"

/* clang-format off */
/* One file of a database's TLS; the defaults are ovn-ctl's. */
#define TLS_FILE(ROW, NAME, LONG, FIELD, DEFAULT, WHAT)                                  \
    {                                                                                    \
        .name = "ovn_" NAME "_db_" #FIELD,                                               \
        .type = OVNHA_PARAM_PATH,                                                        \
        .fallback = "/etc/openvswitch/" DEFAULT,                                         \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].tls.FIELD),                                              \
        .shortdesc = LONG " " WHAT " file",                                              \
        .longdesc = "Absolute path of the " WHAT " of the " LONG " database server, "    \
                    "in PEM format. Used only with " NAME "_master_protocol=ssl.",       \
    }

/* The parameters of one database: its row in ovnha_databases, the prefix of its
 * parameters and of its TLS files, its name for people, its default ports, and who its
 * clients are. */
#define DATABASE_PARAMS(ROW, NAME, FILES, LONG, PORT, REPLICATION_PORT, CLIENTS)         \
    {                                                                                    \
        .name = NAME "_master_port",                                                     \
        .type = OVNHA_PARAM_PORT,                                                        \
        .fallback = (PORT),                                                              \
        .reloadable = true,                                                              \
        .unique_group = GROUP_LISTENER,                                                  \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].port),                                                   \
        .shortdesc = "Client port of the " LONG " database",                             \
        .longdesc = "TCP port on which the active node serves the " LONG " database "    \
                    "to its clients (" CLIENTS ").",                                     \
    },                                                                                   \
    {                                                                                    \
        .name = NAME "_master_protocol",                                                 \
        .type = OVNHA_PARAM_PROTOCOL,                                                    \
        .protects = true,                                                                \
        .fallback = "tcp",                                                               \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].protocol),                                               \
        .shortdesc = "Protocol of the " LONG " database",                                \
        .longdesc = "Protocol of the " LONG " database, for clients and replicas: "      \
                    "tcp, or ssl for TLS. With ssl, the server uses the files in "       \
                    "ovn_" NAME "_db_privkey, ovn_" NAME "_db_cert and ovn_" NAME        \
                    "_db_cacert. A change restarts all nodes at once.",                  \
    },                                                                                   \
    TLS_FILE(ROW, NAME, LONG, privkey, FILES "-privkey.pem", "private key"),             \
    TLS_FILE(ROW, NAME, LONG, cert, FILES "-cert.pem", "certificate"),                   \
    TLS_FILE(ROW, NAME, LONG, cacert, "cacert.pem", "CA certificate"),                   \
    {                                                                                    \
        .name = NAME "_replication_port",                                                \
        .type = OVNHA_PARAM_PORT,                                                        \
        .fallback = (REPLICATION_PORT),                                                  \
        .reloadable = true,                                                              \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].replication_port),                                       \
        .shortdesc = "Replication port of the " LONG " database",                        \
        .longdesc = "Read-only TCP port on which the active node serves the " LONG       \
                    " database to the replicas, at the node's own address. It is "       \
                    "separate from the client port, so that replication continues "      \
                    "while the virtual IP moves and while clients are disconnected "     \
                    "for a switchover. The firewall must allow this port between "       \
                    "the database nodes.",                                               \
    }
/* clang-format on */

const struct ovnha_param ovnha_params_table[] = {
    {
        .name = "ovn_ctl",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/usr/share/ovn/scripts/ovn-ctl",
        .reloadable = true,
        .offset = AT(ovn_ctl),
        .shortdesc = "Path of the ovn-ctl script",
        .longdesc =
            "Absolute path of OVN's ovn-ctl script, or of a wrapper around it. Change it "
            "if OVN is installed in another location. A wrapper must put its own options "
            "before the arguments that it receives.",
    },
    {
        .name = "master_ip",
        .type = OVNHA_PARAM_ADDRESS,
        .fallback = "",
        .reloadable = true,
        .unique_group = GROUP_LISTENER,
        .offset = AT(settings.master_ip),
        .shortdesc = "IP address for clients (virtual IP)",
        .longdesc =
            "IPv4 or IPv6 address at which clients reach the active node: the virtual IP "
            "(an IPaddr2 resource colocated with the active role), or the address of a "
            "load balancer. Required unless listen_on_master_ip_only=no.",
    },
    {
        .name = "databases",
        .type = OVNHA_PARAM_DATABASES,
        .fallback = "nb sb",
        .unique_group = GROUP_LISTENER,
        .offset = AT(databases),
        .shortdesc = "Databases to run",
        .longdesc =
            "Databases that this resource runs, separated by spaces: nb (Northbound), sb "
            "(Southbound), ic-nb and ic-sb (OVN interconnection). Parameters of unlisted "
            "databases are ignored. Do not change this list after the first promotion: "
            "the databases then stay stopped until the previous value is restored. "
            "A change restarts all nodes at once.",
    },
    DATABASE_PARAMS(0, "nb", "ovnnb", "Northbound", "6641", "6643",
                    "ovn-northd and the cloud management system"),
    DATABASE_PARAMS(1, "sb", "ovnsb", "Southbound", "6642", "6644",
                    "ovn-northd and every ovn-controller"),
    {
        .name = "sb_rbac_role",
        .protects = true,
        .type = OVNHA_PARAM_ROLE,
        .fallback = "",
        .reloadable = true,
        .database = 2,
        .offset = AT(given[1].rbac_role),
        .shortdesc = "RBAC role of Southbound clients",
        .longdesc =
            "Restricts the clients of sb_master_port to this role, normally "
            "ovn-controller, so that a chassis can change only its own rows. Requires "
            "sb_master_protocol=ssl. By default, clients are unrestricted.",
    },
    {
        .name = "sb_privileged_port",
        .type = OVNHA_PARAM_PORT,
        .fallback = "",
        .reloadable = true,
        .database = 2,
        .offset = AT(given[1].privileged_port),
        .shortdesc = "Southbound port without RBAC",
        .longdesc =
            "A second Southbound port, such as 26642, for clients that sb_rbac_role must "
            "not restrict: Neutron, or an ovn-northd on another host. It uses the "
            "address and protocol of sb_master_port, and requires the CA of "
            "ovn_nb_db_cacert if Northbound has TLS. By default, this port is disabled.",
    },
    DATABASE_PARAMS(2, "ic_nb", "ovn-ic-nb", "IC Northbound", "6645", "6647",
                    "ovn-ic in every zone, and clients that create transit switches"),
    DATABASE_PARAMS(3, "ic_sb", "ovn-ic-sb", "IC Southbound", "6646", "6648",
                    "ovn-ic in every zone"),
    {
        .name = "manage_northd",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "no",
        .reloadable = true,
        .offset = AT(wants_northd),
        .shortdesc = "Manage ovn-northd",
        .longdesc =
            "Whether this resource also runs ovn-northd. If yes, ovn-northd is active on "
            "the active node, and northd_standby controls it on the replicas. If no, run "
            "ovn-northd separately, for example with ocf:ovnha:ovn-northd. Requires nb "
            "and sb in databases.",
    },
    {
        .name = "northd_standby",
        .type = OVNHA_PARAM_CHOICE,
        .choices = &(const struct ovnha_choices){.word = {[OVNHA_STANDBY_AUTO] = "auto",
                                                          [OVNHA_STANDBY_HOT] = "hot",
                                                          [OVNHA_STANDBY_COLD] = "cold"}},
        .fallback = "auto",
        .reloadable = true,
        .offset = AT(settings.northd_standby),
        .shortdesc = "Standby mode of ovn-northd on replicas",
        .longdesc =
            "Standby mode of ovn-northd on the replicas, if manage_northd=yes. With hot, "
            "ovn-northd waits with current data, and a promotion only has to activate "
            "it. With cold, ovn-northd is started on promotion, which saves memory but "
            "delays new flows. With auto, the mode is hot, but cold on a node without an "
            "ovnha daemon, where a waiting ovn-northd would use a whole CPU in OVN "
            "24.03.6 to 26.03.2. In any mode, ovnha switchover lets the target's "
            "ovn-northd load first, and keeps it running for two minutes.",
    },
    {
        .name = "northd_threads",
        .type = OVNHA_PARAM_THREADS,
        .fallback = "1",
        .reloadable = true,
        .offset = AT(northd_threads),
        .shortdesc = "Number of ovn-northd threads",
        .longdesc =
            "Number of threads that ovn-northd uses to compute logical flows (1 to 256). "
            "Increase it for large networks. A change takes effect at the next start of "
            "ovn-northd.",
    },
    {
        .name = "guard",
        .protects = true,
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .offset = AT(settings.guard),
        .shortdesc = "Promote only nodes with current data",
        .longdesc =
            "Prevents the promotion of a node with outdated data, which would overwrite "
            "newer data on the other nodes. With guard=yes, the ovnha daemon on each "
            "node tracks which nodes are in sync. That needs a cluster node, or a bundle "
            "with the cluster proxy; elsewhere, such as on a Pacemaker Remote node, the "
            "instance refuses to start. With guard=no, there is no such protection, "
            "replication is asynchronous, and any number of writes can be lost, unless "
            "the databases are on shared storage. The value must be the same on all "
            "nodes. A change restarts all nodes at once.",
    },
    {
        .name = "on_crash",
        .type = OVNHA_PARAM_CHOICE,
        .choices =
            &(const struct ovnha_choices){.word = {[OVNHA_ON_CRASH_AUTO] = "auto",
                                                   [OVNHA_ON_CRASH_MOVE] = "move",
                                                   [OVNHA_ON_CRASH_RESTART] = "restart"}},
        .fallback = "auto",
        .reloadable = true,
        .offset = AT(settings.on_crash),
        .shortdesc = "Recovery after an active server crashes",
        .longdesc =
            "Recovery action after an ovsdb-server on the active node crashes. With "
            "move, an in-sync replica is promoted. With restart, the server is restarted "
            "in place, which preserves even writes that no replica has received, and is "
            "fast for small databases; after three restarts in a minute or six in an "
            "hour, the role moves instead. With auto, the server is restarted in place "
            "if its database file is below 9 MB, if a database is asynchronous, or if no "
            "other node can be promoted; "
            "otherwise the role moves, which is faster. With guard=no, the action is "
            "always move. If Pacemaker restarts the failed instance before it promotes a "
            "replica, that instance can get the role back, because it has every write.",
    },
    {
        .name = "resync",
        .type = OVNHA_PARAM_CHOICE,
        .choices = &(const struct ovnha_choices){.word = {[OVNHA_RESYNC_AUTO] = "auto",
                                                          [OVNHA_RESYNC_INCREMENTAL] =
                                                              "incremental",
                                                          [OVNHA_RESYNC_FULL] = "full"}},
        .fallback = "auto",
        .reloadable = true,
        .offset = AT(resync),
        .shortdesc = "How a replica catches up when it connects",
        .longdesc =
            "How a replica catches up when it connects to the active node. With "
            "incremental, it resumes: it receives only the rows that differ, through a "
            "local feeder process. With full, it reloads the whole database, which "
            "blocks the active server meanwhile. With auto, a database resumes if its "
            "file has at least 2 MB. A change takes effect at each replica's next "
            "connection. With guard=no, replicas always reload.",
    },
    {
        .name = "max_lag",
        .type = OVNHA_PARAM_DURATION,
        .fallback = "5s",
        .reloadable = true,
        .offset = AT(max_lag_ms),
        .shortdesc = "Maximum lag of a promotable replica",
        .longdesc =
            "Maximum replication lag at which a replica can still be promoted (0 to 1h; "
            "units ms, s, min or h). The lag is the age of the oldest acknowledged write "
            "that the replica lacks; doc/guarantees.md states what a failover can lose. "
            "To keep an asynchronous replica promotable after a role change, set "
            "max_lag above the time that a resync takes. With 0, such a replica "
            "cannot be promoted once its connection ends; one with a stalled connection "
            "still stays promotable for at least 3 s. In synchronous mode, the last "
            "replica is excluded when it has stalled a write this long, but at "
            "least 1 s. A switchover loses nothing with any value. Requires guard=yes.",
    },
    {
        .name = "undo_history",
        .type = OVNHA_PARAM_PERIOD,
        .fallback = "24h",
        .reloadable = true,
        .offset = AT(undo_history_ms),
        .shortdesc = "Period for which Northbound changes can be undone",
        .longdesc =
            "How long each node keeps the Northbound transactions that a compaction "
            "removes from the database file, for 'ovnha undo' (0 to 7d; units s, min, "
            "h or d). The history uses at most 1 GiB and a quarter of the spare disk "
            "space; beyond that, its oldest part is deleted early. With 0, only the "
            "transactions since the last compaction can be undone.",
    },
    {
        .name = "synchronous",
        .protects = true,
        .type = OVNHA_PARAM_SUBSET,
        .fallback = "",
        .reloadable = true,
        .offset = AT(synchronous),
        .shortdesc = "Databases in synchronous mode",
        .longdesc =
            "Databases that replicate synchronously, separated by spaces, or none. By "
            "default, all databases do, unless guard=no. A client receives its reply only "
            "after every promotable replica has the write, and waits while a failed "
            "replica is excluded. A failover can lose acknowledged writes of any other "
            "database. A running instance keeps its mode until 'ovnha restart' restarts "
            "it.",
    },
    {
        .name = "synchronous_durable",
        .protects = true,
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(synchronous_durable),
        .shortdesc = "Hold replies until the write is on disk",
        .longdesc =
            "If yes, a client of a synchronous database sees a write only after the active node and every "
            "promotable replica have flushed it to disk, so it survives a power loss of all hosts. Each write "
            "then waits for one flush, which concurrent writes share. A running instance "
            "keeps its mode until 'ovnha restart' restarts it.",
    },
    {
        .name = "synchronous_strict",
        .protects = true,
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "no",
        .reloadable = true,
        .offset = AT(synchronous_strict),
        .shortdesc = "Hold replies while no replica is in sync",
        .longdesc =
            "Behavior of the synchronous databases when the last replica fails. If no, "
            "writes continue after max_lag, and only the active node can be promoted "
            "until a replica has caught up. If yes, clients wait for a replica, so that "
            "every acknowledged write is on at least two nodes. Has no effect with "
            "synchronous=none.",
    },
    {
        .name = "inactive_probe_interval",
        .type = OVNHA_PARAM_PROBE,
        .fallback = "",
        .reloadable = true,
        .offset = AT(client_probe_ms),
        .shortdesc = "Inactivity probe interval for clients (ms)",
        .longdesc =
            "Idle time, in milliseconds, after which an active server sends an "
            "inactivity probe to a client. The client is disconnected if it does not "
            "respond within the same time. The minimum is 1000; 0 disables probes. "
            "The default is 120000 for a synchronous database, whose probes wait whenever "
            "its clients do, and 5000 for an asynchronous one.",
    },
    {
        .name = "inactive_probe_interval_to_master",
        .type = OVNHA_PARAM_PROBE,
        .fallback = "60000",
        .reloadable = true,
        .offset = AT(settings.replica_probe_ms),
        .shortdesc = "Inactivity probe interval for replication (ms)",
        .longdesc =
            "Idle time, in milliseconds, after which an inactivity probe is sent on the "
            "connection between a replica and the active node. The minimum is 1000; 0 "
            "disables probes. The interval must be longer than a full transfer of the "
            "database, so increase it for very large databases.",
    },
    {
        .name = "move_if_not_served",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(move_if_not_served),
        .shortdesc = "Move the active role if new clients are not served",
        .longdesc =
            "Whether to move the active role if the other nodes find that a client port "
            "is not served, and a move can help. If no, the status is critical and the role stays. Requires "
            "guard=yes.",
    },
    {
        .name = "wake_clients",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(wake_clients),
        .shortdesc = "Make clients reconnect after a failover",
        .longdesc =
            "Whether to make clients reconnect promptly when the virtual IP moves. If "
            "yes, the new active node sends each client a packet that ends its stale "
            "connection, and the client reconnects after about a second. If no, a client "
            "detects the move only at its next inactivity probe, which can take from 5 "
            "seconds to a minute, or never if its probes are disabled. Requires "
            "guard=yes.",
    },
    {
        .name = "long_client_queue",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(long_client_queue),
        .shortdesc = "Enlarge the listen backlog for clients",
        .longdesc =
            "Whether to enlarge the listen backlog, so that many clients can reconnect "
            "at once. By default, ovsdb-server queues 10 new connections (64 from Open "
            "vSwitch 3.4), and further clients retry with increasing delays. If yes, the "
            "backlog is raised to the kernel limit (net.core.somaxconn), but the client "
            "port of a Southbound server that uses 128 MiB or more admits a few clients "
            "at a time. After a failover, wake_clients notifies 100 clients per second "
            "on ports with a short backlog. Requires guard=yes.",
    },
    {
        .name = "listen_on_master_ip_only",
        .protects = true,
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(settings.listen_on_master_ip_only),
        .shortdesc = "Listen on master_ip only",
        .longdesc =
            "Whether the active node accepts clients only on master_ip. Use yes if "
            "master_ip is a virtual IP that the cluster manages. Use no behind a load "
            "balancer: the active node then listens on all of its addresses.",
    },
    {
        .name = "node_addresses",
        .type = OVNHA_PARAM_NODES,
        .fallback = "",
        .reloadable = true,
        .offset = AT(node_addresses),
        .shortdesc = "Node addresses for replication",
        .longdesc =
            "Addresses that the nodes use for replication, as NODE:ADDRESS pairs "
            "separated by semicolons or spaces, for example "
            "node1:192.0.2.1;node2:[2001:db8::2]. A node that is not listed uses its "
            "Corosync address. Set this parameter to replicate over another network, or "
            "if there is no Corosync (Pacemaker Remote).",
    },
    {
        .name = "ovn_rundir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/run/ovn",
        .unique_group = GROUP_RUNDIR,
        .offset = AT(ovn_rundir),
        .shortdesc = "Runtime directory",
        .longdesc = "Directory for the sockets and PID files of the OVN processes.",
    },
    {
        .name = "ovn_dbdir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/lib/ovn",
        .unique_group = GROUP_DBDIR,
        .offset = AT(ovn_dbdir),
        .shortdesc = "Database directory",
        .longdesc =
            "Directory for the database files. If this parameter is not set, existing "
            "databases in /etc/ovn are also found.",
    },
    {
        .name = "ovn_logdir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "",
        .offset = AT(ovn_logdir),
        .shortdesc = "Log directory",
        .longdesc =
            "Directory for the log files of the OVN processes. By default, ovn-ctl "
            "chooses the directory.",
    },
    OVNHA_OPTION_ROWS_NORTHD(AT(options)),
    OVNHA_OPTION_ROWS_SERVER(AT(options)),
    OVNHA_OPTION_ROWS_COMMON(AT(options),
                             "a system account that owns the databases (for "
                             "ocf:ovnha:ovn-northd, ovn_rundir), otherwise root; see "
                             "doc/daemon-options.md."),
};

const size_t ovnha_n_params = sizeof ovnha_params_table / sizeof ovnha_params_table[0];
