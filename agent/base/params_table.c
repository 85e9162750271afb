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
        .longdesc = "Absolute path of the " WHAT " of the " LONG " database server. "    \
                    "Used with " NAME "_master_protocol=ssl only.",                      \
    }

/* The parameters of one database: its row in ovnha_databases, the prefix of its
 * parameters and of its TLS files, its name for people, its default ports, and who its
 * clients are. */
#define DATABASE_PARAMS(ROW, NAME, FILES, LONG, PORT, REPLICATION_PORT, CLIENTS)         \
    {                                                                                    \
        .name = NAME "_master_port",                                                     \
        .type = OVNHA_PARAM_PORT,                                                        \
        .fallback = (PORT),                                                              \
        .unique_group = GROUP_LISTENER,                                                  \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].port),                                                   \
        .shortdesc = "Port of the " LONG " database",                                    \
        .longdesc = "The port on which the promoted node serves the " LONG " database "  \
                    "to its clients (" CLIENTS ").",                                     \
    },                                                                                   \
    {                                                                                    \
        .name = NAME "_master_protocol",                                                 \
        .type = OVNHA_PARAM_PROTOCOL,                                                    \
        .fallback = "tcp",                                                               \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].protocol),                                               \
        .shortdesc = "Protocol of the " LONG " database",                                \
        .longdesc = "How the " LONG " database is served: tcp, or ssl with the files "   \
                    "of ovn_" NAME "_db_privkey, ovn_" NAME "_db_cert and ovn_" NAME     \
                    "_db_cacert.",                                                       \
    },                                                                                   \
    TLS_FILE(ROW, NAME, LONG, privkey, FILES "-privkey.pem", "private key"),             \
    TLS_FILE(ROW, NAME, LONG, cert, FILES "-cert.pem", "certificate"),                   \
    TLS_FILE(ROW, NAME, LONG, cacert, "cacert.pem", "CA certificate"),                   \
    {                                                                                    \
        .name = NAME "_replication_port",                                                \
        .type = OVNHA_PARAM_PORT,                                                        \
        .fallback = (REPLICATION_PORT),                                                  \
        .database = (ROW) + 1,                                                           \
        .offset = AT(given[ROW].replication_port),                                       \
        .shortdesc = "Replication port of the " LONG " database",                        \
        .longdesc = "The port on which the promoted node serves the " LONG " database "  \
                    "to the other nodes, at its own address. It is apart from the "      \
                    "clients' port, so that replicas keep their connection while the "   \
                    "virtual IP moves and while clients are cut off before a planned "   \
                    "move. It is read-only. Open it between the database nodes.",        \
    }
/* clang-format on */

const struct ovnha_param ovnha_params_table[] = {
    {
        .name = "ovn_ctl",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/usr/share/ovn/scripts/ovn-ctl",
        .reloadable = true,
        .offset = AT(ovn_ctl),
        .shortdesc = "ovn-ctl script",
        .longdesc =
            "Absolute path of OVN's start and stop script, or of a wrapper around "
            "it. A wrapper must put its own options before the arguments that it gets.",
    },
    {
        .name = "master_ip",
        .type = OVNHA_PARAM_ADDRESS,
        .fallback = "",
        .unique_group = GROUP_LISTENER,
        .offset = AT(settings.master_ip),
        .shortdesc = "Address of the promoted node",
        .longdesc =
            "The IPv4 or IPv6 address at which clients reach the promoted node: the "
            "address of the IPaddr2 resource that follows it, or that of a load "
            "balancer. Needed unless listen_on_master_ip_only is no.",
    },
    {
        .name = "databases",
        .type = OVNHA_PARAM_DATABASES,
        .fallback = "nb sb",
        .unique_group = GROUP_LISTENER,
        .offset = AT(databases),
        .shortdesc = "Databases of this resource",
        .longdesc =
            "Which databases are served: nb (Northbound), sb (Southbound), ic-nb and ic-sb "
            "(those of OVN interconnection), separated by blanks. Parameters of the others "
            "have no effect. Do not change it after the first promotion: the databases "
            "stay stopped until the former value is back.",
    },
    DATABASE_PARAMS(0, "nb", "ovnnb", "Northbound", "6641", "6643",
                    "ovn-northd and the cloud management system"),
    DATABASE_PARAMS(1, "sb", "ovnsb", "Southbound", "6642", "6644",
                    "ovn-northd and every ovn-controller"),
    {
        .name = "sb_rbac_role",
        .type = OVNHA_PARAM_ROLE,
        .fallback = "",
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
        .database = 2,
        .offset = AT(given[1].privileged_port),
        .shortdesc = "Southbound port without RBAC",
        .longdesc =
            "A second Southbound port, such as 26642, for clients that sb_rbac_role must "
            "not restrict: Neutron, or an ovn-northd on another host. It uses the address "
            "and protocol of sb_master_port and accepts every certificate of the CA, so "
            "limit access to it with a firewall. By default there is none.",
    },
    DATABASE_PARAMS(2, "ic_nb", "ovn-ic-nb", "IC Northbound", "6645", "6647",
                    "ovn-ic of every zone, and whoever makes transit switches"),
    DATABASE_PARAMS(3, "ic_sb", "ovn-ic-sb", "IC Southbound", "6646", "6648",
                    "ovn-ic of every zone"),
    {
        .name = "manage_northd",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "no",
        .reloadable = true,
        .offset = AT(wants_northd),
        .shortdesc = "Manage ovn-northd",
        .longdesc =
            "Whether to run ovn-northd: on the promoted node, and on the others as "
            "northd_standby says. Needs nb and sb in databases.",
    },
    {
        .name = "northd_standby",
        .type = OVNHA_PARAM_STANDBY,
        .fallback = "auto",
        .reloadable = true,
        .offset = AT(settings.northd_standby),
        .shortdesc = "How ovn-northd waits on the other nodes",
        .longdesc =
            "With manage_northd=yes: hot, it runs on the other nodes, too, paused and "
            "with its data current, and only has to be resumed when a node is promoted. "
            "cold: it is started then. auto: hot, unless the resident helper finds that "
            "a paused ovn-northd takes more than 2 % of a processor on a node (25.03.0 "
            "takes a whole one), and cold there until the package changes or the "
            "resource is restarted; cold where there is no helper.",
    },
    {
        .name = "northd_threads",
        .type = OVNHA_PARAM_THREADS,
        .fallback = "1",
        .reloadable = true,
        .offset = AT(northd_threads),
        .shortdesc = "Threads of ovn-northd",
        .longdesc =
            "With how many threads ovn-northd computes flows: more than one helps large "
            "networks. A change is in force when ovn-northd is started the next time.",
    },
    {
        .name = "guard",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .offset = AT(settings.guard),
        .shortdesc = "Never let an older copy replace a newer one",
        .longdesc =
            "Whether promotions follow a record of which nodes hold all acknowledged "
            "data, which a resident helper keeps on every node. Without it, and where "
            "there is no corosync (Pacemaker Remote, bundles), a node may be promoted "
            "that lacks acknowledged writes. Beside guarded instances, an unguarded one "
            "replicates but is never promoted.",
    },
    {
        .name = "on_crash",
        .type = OVNHA_PARAM_ON_CRASH,
        .fallback = "auto",
        .reloadable = true,
        .offset = AT(settings.on_crash),
        .shortdesc = "What to do when a server of the active has died",
        .longdesc =
            "move: another node that has everything is promoted. restart: the server is "
            "started again in place, which loses nothing, not even what no other node "
            "has yet, and is quick while the database is small; at most three times a "
            "minute and six times an hour, then the role moves. auto: whichever is "
            "quicker by the size of the database; in place, too, when no other node "
            "may be promoted. Without guard, always move.",
    },
    {
        .name = "max_lag",
        .type = OVNHA_PARAM_DURATION,
        .fallback = "5s",
        .reloadable = true,
        .offset = AT(max_lag_ms),
        .shortdesc = "Maximum lag of a promotable replica",
        .longdesc =
            "A replica stays promotable until the oldest acknowledged write that it "
            "lacks is this old (0 to 1h; units ms, s, min, h). A failover can lose that "
            "much, plus 2 s of measurement delay. Set it above the time that a replica "
            "needs to reload the databases to keep a promotable replica after a restart "
            "in place or a switchover. With 0, a replica is excluded as soon as its "
            "connection ends. A stalled connection is detected after 3 s at the "
            "earliest. A switchover loses nothing with any value. Needs guard=yes.",
    },
    {
        .name = "inactive_probe_interval",
        .type = OVNHA_PARAM_PROBE,
        .fallback = "5000",
        .reloadable = true,
        .offset = AT(settings.client_probe_ms),
        .shortdesc = "Probe interval towards clients, in ms",
        .longdesc =
            "After so many milliseconds of silence the promoted node's servers probe "
            "a client, and drop it after as many more. 0 turns probes off; busy "
            "clients need well over the default.",
    },
    {
        .name = "inactive_probe_interval_to_master",
        .type = OVNHA_PARAM_PROBE,
        .fallback = "60000",
        .reloadable = true,
        .offset = AT(settings.replica_probe_ms),
        .shortdesc = "Probe interval towards the promoted node, in ms",
        .longdesc = "The same between a replica and the promoted node. It must outlast a "
                    "full transfer of the database.",
    },
    {
        .name = "wake_clients",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(wake_clients),
        .shortdesc = "Tell clients of a failover",
        .longdesc =
            "Clients that hold a connection to master_ip hear nothing when it moves, and "
            "wait for their next probe: 5 seconds, a minute, or for ever. yes: the new "
            "active sends each of them a packet that ends the old connection, and they "
            "connect again after a second. Needs guard=yes.",
    },
    {
        .name = "long_client_queue",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .reloadable = true,
        .offset = AT(long_client_queue),
        .shortdesc = "Let many clients connect at once",
        .longdesc =
            "ovsdb-server lets 10 new connections wait (64 from Open vSwitch 3.4 on) and "
            "turns the others away, which come back later and later. yes: as many may "
            "wait as the kernel allows (net.core.somaxconn). no: after a failover "
            "clients are told of it 100 a second. Needs guard=yes.",
    },
    {
        .name = "listen_on_master_ip_only",
        .type = OVNHA_PARAM_BOOLEAN,
        .fallback = "yes",
        .offset = AT(settings.listen_on_master_ip_only),
        .shortdesc = "Listen on master_ip only",
        .longdesc =
            "yes: the promoted node serves clients at master_ip, which is a virtual "
            "IP managed by the cluster. no: at all of its addresses, for a load "
            "balancer in front.",
    },
    {
        .name = "node_addresses",
        .type = OVNHA_PARAM_NODES,
        .fallback = "",
        .reloadable = true,
        .offset = AT(node_addresses),
        .shortdesc = "Addresses for replication",
        .longdesc =
            "Where the nodes reach each other for replication, when that is not the "
            "address that corosync uses, or when there is no corosync (Pacemaker "
            "Remote): NODE:ADDRESS, separated by semicolons or blanks, for example "
            "node1:192.0.2.1;node2:[2001:db8::2]. Nodes that are not named keep the "
            "address that corosync uses.",
    },
    {
        .name = "ovn_rundir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/run/ovn",
        .unique_group = GROUP_RUNDIR,
        .offset = AT(ovn_rundir),
        .shortdesc = "Runtime directory",
        .longdesc = "Where the servers keep sockets and pid files.",
    },
    {
        .name = "ovn_dbdir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "/var/lib/ovn",
        .unique_group = GROUP_DBDIR,
        .offset = AT(ovn_dbdir),
        .shortdesc = "Database directory",
        .longdesc =
            "Where the servers keep the database files.  If it is not set, databases "
            "in /etc/ovn are found, too.",
    },
    {
        .name = "ovn_logdir",
        .type = OVNHA_PARAM_PATH,
        .fallback = "",
        .offset = AT(ovn_logdir),
        .shortdesc = "Log directory",
        .longdesc =
            "Where the servers keep their logs; by default where ovn-ctl puts them.",
    },
    OVNHA_OPTION_ROWS_NORTHD(AT(options)),
    OVNHA_OPTION_ROWS_SERVER(AT(options)),
    OVNHA_OPTION_ROWS_COMMON(
        AT(options), "the owner of the existing databases (for ocf:ovnha:ovn-northd, of "
                     "ovn_rundir), otherwise root."),
};

const size_t ovnha_n_params = sizeof ovnha_params_table / sizeof ovnha_params_table[0];
