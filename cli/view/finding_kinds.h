/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FINDING_KINDS_H
#define OVNHA_CLI_VIEW_FINDING_KINDS_H

/* How `ovnha status` treats a finding when it groups findings (cli/status/fold.h). */
enum ovnha_finding_trait {
    OVNHA_SHOWS_IMPACT = 1 << 0,     /* its text is shown even under a root cause */
    OVNHA_IS_OUTAGE = 1 << 1,        /* if it is critical, clients are not served */
    OVNHA_ONCE_PER_NODE = 1 << 2,    /* repetitions for other databases are folded */
    OVNHA_ONCE_PER_CLUSTER = 1 << 3, /* all repetitions are folded */
    OVNHA_AWAITS_PACEMAKER = 1 << 4, /* it may last because Pacemaker must not act */
};

/* Every kind of finding: its enumerator, its code, its traits, and its description for
 * the JSON schema, which begins with the severity.  A code never changes its meaning. */
// clang-format off
#define OVNHA_FINDING_KINDS(X) \
    X(NOBODY_PROMOTED, "nobody-promoted", OVNHA_IS_OUTAGE | OVNHA_AWAITS_PACEMAKER, "CRITICAL. No node is promoted; `text` gives the reason.") \
    X(HISTORIES_DIFFER, "histories-differ", OVNHA_IS_OUTAGE, "CRITICAL. No node is promoted, because the nodes or the CIB have different histories.") \
    X(OTHER_HISTORY, "other-history", 0, "WARNING. A node does not replicate, because its history is another cluster's or conflicts with the site's.") \
    X(NO_CLUSTER, "no-cluster", 0, "UNKNOWN. Pacemaker did not respond.") \
    X(NOT_ASKED, "not-asked", 0, "WARNING, UNKNOWN or OK. The local daemon did not respond, or could not be queried.") \
    X(DOCTOR, "doctor", 0, "WARNING. Clients are served, but the check of `ovnha doctor` in `check` has a critical finding.") \
    X(UNCHECKED, "unchecked", 0, "OK; UNKNOWN if Corosync did not respond in time. The checks of `ovnha doctor` that `text` names could not run.") \
    X(NOT_GUARDED, "not-guarded", 0, "OK. The ovnha daemon does not run, because `guard=no` is set or the resource is in an unguarded bundle.") \
    X(QUORUM_IGNORED, "quorum-ignored", 0, "OK. There is no quorum, and `no-quorum-policy=ignore` is set. Replaces `no-quorum`.") \
    X(NO_DC, "no-dc", 0, "WARNING. Pacemaker has no DC.") \
    X(NOT_FENCED, "not-fenced", 0, "WARNING. An offline node may still accept writes: it is not known to have stopped cleanly, fencing is disabled, and the cluster has two nodes and no quorum device, or `no-quorum-policy` is `ignore` or `freeze`. Reported in addition to `offline`.") \
    X(ALL_BANNED, "all-banned", 0, "WARNING; CRITICAL, replacing `nobody-promoted`, if the bans are why no node is promoted. Constraints ban all in-sync nodes from promotion.") \
    X(ROLE_MOVES, "role-moves", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE, "CRITICAL. No node is promoted yet; a Pacemaker transition is in progress.") \
    X(TARGET_ROLE, "target-role", 0, "CRITICAL. No node is promoted because the resource's target role prevents it.") \
    X(STOPPED, "stopped", 0, "WARNING. The resource is stopped on a node where it should run.") \
    X(VIP_DOWN, "vip-down", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE, "CRITICAL. No node has the virtual IP.") \
    X(VIP_ELSEWHERE, "vip-elsewhere", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE, "CRITICAL. The virtual IP is on a node that is not promoted.") \
    X(VIP_NOT_SERVED, "vip-not-served", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE | OVNHA_ONCE_PER_CLUSTER, "CRITICAL. The databases listen on `master_ip`, but the virtual IP is another address.") \
    X(VIP_HELD, "vip-held", 0, "Pacemaker would not move the virtual IP to a replica, or not leave it there. WARNING if that holds for every replica, otherwise OK.") \
    X(VIP_CONFLICT, "vip-conflict", 0, "CRITICAL. Clients have failed, and another machine answers for the virtual IP.") \
    X(NO_CARRIER, "no-carrier", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE, "CRITICAL. The interface of the virtual IP has no carrier on the active node. On a replica, this is a WARNING.") \
    X(NOT_SERVED, "not-served", OVNHA_SHOWS_IMPACT, "CRITICAL. New connections to a client port of the active node fail, or its relay receives no changes.") \
    X(PORT_UNREACHABLE, "port-unreachable", 0, "WARNING. Within the last hour, the node has ceased to reach a client port on which other clients are served, or a port that has never had a client has begun to fail. If the node reaches no port at all, this lasts until it reaches one or serves a client, and is a note while the node is banned.") \
    X(ROLE_STAYS, "role-stays", OVNHA_SHOWS_IMPACT, "OK. Explains why the active role stays on a node that has a fault.") \
    X(GAVE_WAY, "gave-way", 0, "WARNING. The node did not serve its clients while it was active, and is promoted only if no other node can be. This is CRITICAL until its successor is known to serve, and a note once it is eligible again.") \
    X(NO_GENERATION, "no-generation", 0, "WARNING. No node has ever been promoted.") \
    X(NONE_IN_SYNC, "none-in-sync", 0, "CRITICAL. No node is in sync.") \
    X(ONE_IN_SYNC, "one-in-sync", 0, "WARNING. Only one node is in sync, so no failover is possible.") \
    X(NO_SUCCESSOR, "no-successor", 0, "WARNING. No node could take over if the active node were lost now, or the loss of a node would end the quorum.") \
    X(RECORDED_FAILURE, "recorded-failure", 0, "WARNING. A separate `ovn-northd` or `ovn-relay` resource, or a container or the proxy of a bundle, has failed or is degraded. A failure remains until a cleanup. It is not in `failures`.") \
    X(NO_QUORUM, "no-quorum", 0, "CRITICAL. This partition has no quorum.") \
    X(QUORUM_DEVICE, "quorum-device", 0, "WARNING. The cluster has quorum, but its quorum device does not vote, or not for that node. CRITICAL if that node has the vote again, but blocks Northbound until its peer reports.") \
    X(NO_FENCING, "no-fencing", 0, "WARNING; OK if a majority protects the writes instead; CRITICAL if the databases run nowhere for lack of a device. Fencing is disabled or has no device.") \
    X(CANNOT_FENCE, "cannot-fence", 0, "WARNING. Fencing is enabled, but no usable device could power off that node, or it relies on a watchdog and sbd is not running there.") \
    X(DOUBTFUL_FENCING, "doubtful-fencing", 0, "WARNING. A fencing device for that node is not shown to work from the node that would use it, or to finish within its time limit and the delay of the race.") \
    X(FENCING_PENDING, "fencing-pending", 0, "WARNING. That node is online, but a request to fence it is still under way.") \
    X(FALSE_FENCING, "false-fencing", 0, "CRITICAL. The active node was declared fenced, but has answered since or had no watchdog, so no other node is promoted.") \
    X(SEVERAL_PROMOTED, "several-promoted", 0, "CRITICAL. More than one node is promoted (split brain).") \
    X(PROMOTED_MAX, "promoted-max", 0, "WARNING. promoted-max is above 1, so the replicas have no promotion score while a node is active.") \
    X(UNCLEAN, "unclean", 0, "CRITICAL for the active node, otherwise WARNING. A node is waiting to be fenced, or has left the Corosync membership before Pacemaker has noticed.") \
    X(JOINING, "joining", 0, "WARNING. A node is a Corosync member, but its Pacemaker is stopped or has not joined yet.") \
    X(OFFLINE, "offline", OVNHA_AWAITS_PACEMAKER, "WARNING. A node is offline.") \
    X(STANDBY, "standby", 0, "WARNING. A node is in standby.") \
    X(BLOCKED, "blocked", 0, "CRITICAL. A stop has failed.") \
    X(MAINTENANCE_MODE, "maintenance-mode", 0, "WARNING. The cluster is in maintenance mode.") \
    X(MAINTENANCE, "maintenance", 0, "WARNING. A node is in Pacemaker's maintenance mode.") \
    X(UNMANAGED, "unmanaged", OVNHA_ONCE_PER_CLUSTER, "WARNING. Pacemaker does not manage the resource.") \
    X(FAILCOUNT, "failcount", OVNHA_SHOWS_IMPACT, "WARNING. The resource has failed on a node.") \
    X(FAILED_ACTION, "failed-action", OVNHA_SHOWS_IMPACT, "WARNING. A failed action has not been cleaned up, or an instance is degraded.") \
    X(NOT_IN_SYNC, "not-in-sync", 0, "WARNING. A running node is out of sync.") \
    X(NOT_READY, "not-ready", 0, "WARNING. A node could not serve clients because of a port, its TLS files, a directory or its relay. A replica is then the last choice for a promotion.") \
    X(CERTIFICATE, "certificate", 0, "WARNING. A certificate in use, or its CA, has expired or expires within 30 days. A certificate that is valid for less than 90 days is reported during the last third of its validity.") \
    X(TLS_FILES, "tls-files", 0, "WARNING. A database server has not loaded a new certificate, or replicas could not use the TLS files.") \
    X(SERVICE_TLS, "service-tls", 0, "WARNING. A relay or a separate `ovn-northd` has not loaded its new TLS files, they are unusable, or its certificate expires soon.") \
    X(REJECTED_PARAMETER, "rejected-parameter", 0, "WARNING. A parameter has an invalid value, so the instances use the last valid one.") \
    X(BANNED, "banned", 0, "OK. A constraint bans a node.") \
    X(NO_HELPER, "no-helper", 0, "WARNING. No daemon is reachable on another node that runs the resource.") \
    X(UNSUPPORTED_VERSION, "unsupported-version", OVNHA_SHOWS_IMPACT, "CRITICAL. A node's daemon has a version before 1.4.0, and is refused.") \
    X(SILENT_HELPER, "silent-helper", OVNHA_ONCE_PER_CLUSTER, "WARNING. A node's daemon did not respond in time.") \
    X(NOT_ACTIVE, "not-active", OVNHA_ONCE_PER_NODE, "CRITICAL. A server on the promoted node is not active.") \
    X(NOT_BACKUP, "not-backup", OVNHA_SHOWS_IMPACT | OVNHA_ONCE_PER_NODE, "WARNING. A server on an unpromoted node is not read-only.") \
    X(SERVER_ABSENT, "server-absent", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE | OVNHA_ONCE_PER_NODE | OVNHA_AWAITS_PACEMAKER, "CRITICAL on the active node, otherwise WARNING. A database server is not running.") \
    X(SERVER_BUSY, "server-busy", OVNHA_ONCE_PER_NODE, "WARNING. A server does not respond because it is busy.") \
    X(SERVER_SILENT, "server-silent", OVNHA_ONCE_PER_NODE | OVNHA_AWAITS_PACEMAKER, "CRITICAL on the active node, otherwise WARNING. A server does not respond: it is hung, or the cause is not yet known.") \
    X(NOT_LISTENING, "not-listening", OVNHA_ONCE_PER_NODE, "CRITICAL. The active server is not listening for clients.") \
    X(NOT_REPLICATING, "not-replicating", OVNHA_ONCE_PER_NODE, "WARNING. A replica is not connected to its replication source.") \
    X(FILE_MISMATCH, "file-mismatch", OVNHA_ONCE_PER_NODE, "WARNING; CRITICAL on the active node. A server has not loaded the present database file, and must be restarted.") \
    X(LAG, "lag", OVNHA_ONCE_PER_NODE, "WARNING. A replica has had unread replication data for five seconds.") \
    X(DISK, "disk", OVNHA_ONCE_PER_NODE, "CRITICAL on the active node, otherwise WARNING. The node's disk is full or read-only.") \
    X(FILE, "file", 0, "WARNING. The database file cannot be flushed to disk, has not been flushed for more than 5 s, or has been replaced; or the server is blocked on a hung disk.") \
    X(OPEN_FILES, "open-files", 0, "WARNING, CRITICAL. A server uses 80% of its file descriptor limit. Critical if the active server has reached the limit.") \
    X(FILE_REPAIRED, "file-repaired", 0, "WARNING. A database file was damaged and has been repaired. Check its disk.") \
    X(FILE_DAMAGED, "file-damaged", 0, "WARNING. A database file is damaged.") \
    X(CANNOT_RESUME, "cannot-resume", 0, "WARNING. A replica reloads instead of resuming, because its ovsdb-server failed the probe, or its feeder failed in the last ten minutes.") \
    X(NO_LOG, "no-log", OVNHA_ONCE_PER_NODE, "WARNING. An ovsdb-server logs to no regular file or to a full disk, so a replica that skips a change would stay in sync.") \
    X(PACKAGE_MISMATCH, "package-mismatch", 0, "WARNING. The installed OVN package has another schema than a running server's database. See doc/upgrade.md.") \
    X(NORTHD, "northd", OVNHA_SHOWS_IMPACT | OVNHA_AWAITS_PACEMAKER, "CRITICAL. ovn-northd is stopped or paused on the active node.") \
    X(OTHER_NORTHD, "other-northd", 0, "WARNING. ovn-northd is in standby on the active node, because another ovn-northd holds the Southbound lock.") \
    X(NORTHD_STALLED, "northd-stalled", OVNHA_SHOWS_IMPACT, "CRITICAL if the commits of ovn-northd keep failing. WARNING if `sb_cfg` stays behind `nb_cfg` for much longer than usual.") \
    X(RELAYS_LOST, "relays-lost", OVNHA_SHOWS_IMPACT, "CRITICAL. No relay of a database is running with that database.") \
    X(RELAY_CUT_OFF, "relay-cut-off", 0, "WARNING. A relay has no database, but another one has.") \
    X(PROGRAM_REPLACED, "program-replaced", 0, "WARNING for `ovsdb-server` and `ovn-northd`, otherwise OK. A process still runs a program that was replaced, until `ovnha restart`.") \
    X(RELAY_ADDRESS_DOWN, "relay-address-down", 0, "WARNING. No node has one of the floating addresses of a relay.") \
    X(RELAY_STOPPED, "relay-stopped", 0, "WARNING. A node runs the databases, but not the relay with client_resume=yes, which chassis reach at the virtual IP.") \
    X(SET_ASIDE, "set-aside", 0, "WARNING. A node has kept database files with writes that the active node lacks. They need to be salvaged.") \
    X(UNGUARDED_BUNDLE, "unguarded-bundle", 0, "CRITICAL. The bundle has no proxy or does not mount `/run/ovnha`, so a running instance can lose writes, and a stopped one cannot start. Not reported with `guard=no`.") \
    X(UNGUARDED_NODE, "unguarded-node", 0, "CRITICAL. An instance runs, or can only run, on a Pacemaker Remote node without `guard=no`. Or `guard` differs between the nodes.") \
    X(NO_PROXY, "no-proxy", 0, "CRITICAL on the active node, otherwise WARNING. A container runs on a host on which the proxy is stopped. A disabled proxy is one finding for the whole cluster.") \
    X(MISSING_CAPABILITY, "missing-capability", 0, "WARNING. The daemon lacks a capability. `next` has the command that adds it.") \
    X(MISSING_MOUNT, "missing-mount", 0, "WARNING. The database directory or the run directory is not mounted from the host. `next` has the command that mounts it.") \
    X(CONNECTION_TLS, "connection-tls", 0, "WARNING. A row on the client port uses TLS, but `DB_master_protocol` is `tcp`, so replication is unencrypted.") \
    X(CONNECTION_PLAIN, "connection-plain", 0, "WARNING. A row on the client port uses plain TCP, but `DB_master_protocol` is `ssl`. An additional loopback listener is not reported.") \
    X(CONNECTION_ROLE, "connection-role", 0, "WARNING. The role of a row on the client port differs from `sb_rbac_role`, or the row has a role and that parameter is not set.") \
    X(CONNECTION_READ_ONLY, "connection-read-only", 0, "CRITICAL. The row on the client port is read-only.") \
    X(CONNECTION_ADDRESS, "connection-address", 0, "CRITICAL; WARNING with `listen_on_master_ip_only=no`. A row replaces the agent's client listener, but does not listen on that listener's address.") \
    X(CONNECTION_REPLICATION_PORT, "connection-replication-port", 0, "WARNING. A user's row uses a replication port.") \
    X(CONNECTION_PRIVILEGED_PORT, "connection-privileged-port", 0, "WARNING. The row on `sb_privileged_port` has a role or is read-only.") \
    X(RBAC_BYPASS, "rbac-bypass", 0, "WARNING; OK on a loopback address. RBAC is enabled, but a listener other than the one on `sb_privileged_port` accepts unrestricted writes.") \
    X(REPLICATION_WRITABLE, "replication-writable", OVNHA_ONCE_PER_NODE, "WARNING. A replication listener accepts writes until the next monitor operation replaces it.") \
    X(GATE_DOWN, "gate-down", 0, "CRITICAL. `ovnha-gate` is not running on the active node.") \
    X(REPLICATION_PORT_CLOSED, "replication-port-closed", 0, "WARNING. The gate of an asynchronous database cannot start or listen on the active node.") \
    X(SYNCHRONOUS_WAITING, "synchronous-waiting", 0, "CRITICAL. Clients have waited about two seconds or more for a replica's confirmation or, in durable mode, for the disk of `node`.") \
    X(SYNCHRONOUS_BLOCKED, "synchronous-blocked", OVNHA_AWAITS_PACEMAKER, "CRITICAL. Writes are held, because `synchronous_strict` is set and no replica is in sync, or because a replica neither confirms them nor can be excluded, or because the gate has no daemon. The text gives the age of the oldest held reply, if this node can ask the gate or its daemon.") \
    X(SYNCHRONOUS_DEGRADED, "synchronous-degraded", OVNHA_SHOWS_IMPACT, "WARNING. No replica is in sync. Writes continue, and only the active node can be promoted.") \
    X(SYNCHRONOUS_SLOW, "synchronous-slow", OVNHA_SHOWS_IMPACT | OVNHA_ONCE_PER_NODE, "WARNING. The replica in `node` slows down the writes, but too little to be excluded.") \
    X(GATE_UNSUPERVISED, "gate-unsupervised", OVNHA_AWAITS_PACEMAKER, "CRITICAL. A gate has no ovnha daemon, and no monitor operation will start one, because of maintenance mode or because the cluster is stopped on that node.") \
    X(SYNCHRONOUS_BYPASS, "synchronous-bypass", 0, "CRITICAL. A server has a remote that bypasses the gate, so acknowledged writes can be lost.") \
    X(GATE_TLS, "gate-tls", 0, "WARNING. `ovnha-gate` has rejected changed TLS files, and uses the previous ones.") \
    X(CONNECTION_NOT_SERVED, "connection-not-served", 0, "WARNING. A user's `Connection` row is not opened, because it would bypass the gate or its address cannot be bound.") \
    X(SYNCHRONOUS_UNTESTED, "synchronous-untested", OVNHA_ONCE_PER_CLUSTER, "WARNING. A node's ovsdb-server failed the probe for synchronous mode.") \
    X(SYNCHRONOUS_STILL_ON, "synchronous-still-on", 0, "WARNING. A node runs a database in a stricter mode than the configured one, until `ovnha restart`.") \
    X(SYNCHRONOUS_IGNORED, "synchronous-ignored", 0, "WARNING. A node runs a database asynchronously that is configured to be synchronous, until `ovnha restart`.") \
    X(NOT_DURABLE, "not-durable", 0, "WARNING. A node runs without the configured durable mode, until `ovnha restart`.") \
    X(SETTING_NOT_APPLIED, "setting-not-applied", 0, "WARNING. Another program has started a server, so a parameter such as its TLS files is not in effect, until `ovnha restart`.") \
    X(GATE_NOT_READY, "gate-not-ready", 0, "CRITICAL without an active node, otherwise WARNING. A replica cannot be promoted, because its gate would be unable to use a port or the TLS files.") \
    X(UNFINISHED_RESTORE, "unfinished-restore", OVNHA_ONCE_PER_CLUSTER, "WARNING. `ovnha restore` is running or was interrupted, so it may have covered only one database.") \
    X(UNFINISHED_COMMAND, "unfinished-command", 0, "OK, or WARNING for a constraint that never expires. The CIB has a temporary constraint or a request of an `ovnha` command that is running or was interrupted.") \
    X(UNFINISHED_CHANGE, "unfinished-change", 0, "WARNING. `ovnha restart --set` is running or was interrupted, so the nodes can have different values.")
// clang-format on

enum ovnha_finding_kind {
    OVNHA_FINDING_NONE, /* a result of a check that `ovnha status` does not make */
#define OVNHA_ENUMERATOR(name, ...) OVNHA_FINDING_##name,
    OVNHA_FINDING_KINDS(OVNHA_ENUMERATOR)
#undef OVNHA_ENUMERATOR
};

#endif
