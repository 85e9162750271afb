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

/* Every kind of finding: its enumerator, its code and its traits.  The codes are listed
 * in cli/ovnha.schema.json, and never change their meaning. */
#define OVNHA_FINDING_KINDS(X)                                                           \
    X(NOBODY_PROMOTED, "nobody-promoted", OVNHA_IS_OUTAGE | OVNHA_AWAITS_PACEMAKER)      \
    X(HISTORIES_DIFFER, "histories-differ", OVNHA_IS_OUTAGE)                             \
    X(OTHER_HISTORY, "other-history", 0)                                                 \
    X(NO_CLUSTER, "no-cluster", 0)                                                       \
    X(NOT_ASKED, "not-asked", 0)                                                         \
    X(NOT_GUARDED, "not-guarded", 0)                                                     \
    X(QUORUM_IGNORED, "quorum-ignored", 0)                                               \
    X(NO_DC, "no-dc", 0)                                                                 \
    X(NOT_FENCED, "not-fenced", 0)                                                       \
    X(ALL_BANNED, "all-banned", 0)                                                       \
    X(ROLE_MOVES, "role-moves", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE)                    \
    X(TARGET_ROLE, "target-role", 0)                                                     \
    X(STOPPED, "stopped", 0)                                                             \
    X(VIP_DOWN, "vip-down", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE)                        \
    X(VIP_ELSEWHERE, "vip-elsewhere", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE)              \
    X(VIP_NOT_SERVED, "vip-not-served",                                                  \
      OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE | OVNHA_ONCE_PER_CLUSTER)                     \
    X(VIP_HELD, "vip-held", 0)                                                           \
    X(VIP_CONFLICT, "vip-conflict", 0)                                                   \
    X(NO_CARRIER, "no-carrier", OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE)                    \
    X(NOT_SERVED, "not-served", OVNHA_SHOWS_IMPACT)                                      \
    X(PORT_UNREACHABLE, "port-unreachable", 0)                                           \
    X(ROLE_STAYS, "role-stays", OVNHA_SHOWS_IMPACT)                                      \
    X(GAVE_WAY, "gave-way", 0)                                                           \
    X(NO_GENERATION, "no-generation", 0)                                                 \
    X(NONE_IN_SYNC, "none-in-sync", 0)                                                   \
    X(ONE_IN_SYNC, "one-in-sync", 0)                                                     \
    X(NO_SUCCESSOR, "no-successor", 0)                                                   \
    X(RECORDED_FAILURE, "recorded-failure", 0)                                           \
    X(NO_QUORUM, "no-quorum", 0)                                                         \
    X(QUORUM_DEVICE, "quorum-device", 0)                                                 \
    X(NO_FENCING, "no-fencing", 0)                                                       \
    X(CANNOT_FENCE, "cannot-fence", 0)                                                   \
    X(DOUBTFUL_FENCING, "doubtful-fencing", 0)                                           \
    X(FENCING_PENDING, "fencing-pending", 0)                                             \
    X(SEVERAL_PROMOTED, "several-promoted", 0)                                           \
    X(PROMOTED_MAX, "promoted-max", 0)                                                   \
    X(UNCLEAN, "unclean", 0)                                                             \
    X(JOINING, "joining", 0)                                                             \
    X(OFFLINE, "offline", OVNHA_AWAITS_PACEMAKER)                                        \
    X(STANDBY, "standby", 0)                                                             \
    X(BLOCKED, "blocked", 0)                                                             \
    X(MAINTENANCE_MODE, "maintenance-mode", 0)                                           \
    X(MAINTENANCE, "maintenance", 0)                                                     \
    X(UNMANAGED, "unmanaged", OVNHA_ONCE_PER_CLUSTER)                                    \
    X(FAILCOUNT, "failcount", OVNHA_SHOWS_IMPACT)                                        \
    X(FAILED_ACTION, "failed-action", OVNHA_SHOWS_IMPACT)                                \
    X(NOT_IN_SYNC, "not-in-sync", 0)                                                     \
    X(NOT_READY, "not-ready", 0)                                                         \
    X(CERTIFICATE, "certificate", 0)                                                     \
    X(TLS_FILES, "tls-files", 0)                                                         \
    X(SERVICE_TLS, "service-tls", 0)                                                     \
    X(REJECTED_PARAMETER, "rejected-parameter", 0)                                       \
    X(BANNED, "banned", 0)                                                               \
    X(NO_HELPER, "no-helper", 0)                                                         \
    X(OLDER_HELPER, "older-helper", 0)                                                   \
    X(SILENT_HELPER, "silent-helper", OVNHA_ONCE_PER_CLUSTER)                            \
    X(NOT_ACTIVE, "not-active", OVNHA_ONCE_PER_NODE)                                     \
    X(NOT_BACKUP, "not-backup", OVNHA_SHOWS_IMPACT | OVNHA_ONCE_PER_NODE)                \
    X(SERVER_ABSENT, "server-absent",                                                    \
      OVNHA_SHOWS_IMPACT | OVNHA_IS_OUTAGE | OVNHA_ONCE_PER_NODE |                       \
          OVNHA_AWAITS_PACEMAKER)                                                        \
    X(SERVER_BUSY, "server-busy", OVNHA_ONCE_PER_NODE)                                   \
    X(SERVER_SILENT, "server-silent", OVNHA_ONCE_PER_NODE | OVNHA_AWAITS_PACEMAKER)      \
    X(NOT_LISTENING, "not-listening", OVNHA_ONCE_PER_NODE)                               \
    X(NOT_REPLICATING, "not-replicating", OVNHA_ONCE_PER_NODE)                           \
    X(FILE_MISMATCH, "file-mismatch", OVNHA_ONCE_PER_NODE)                               \
    X(LAG, "lag", OVNHA_ONCE_PER_NODE)                                                   \
    X(DISK, "disk", OVNHA_ONCE_PER_NODE)                                                 \
    X(FILE, "file", 0)                                                                   \
    X(OPEN_FILES, "open-files", 0)                                                       \
    X(FILE_REPAIRED, "file-repaired", 0)                                                 \
    X(FILE_DAMAGED, "file-damaged", 0)                                                   \
    X(CANNOT_RESUME, "cannot-resume", 0)                                                 \
    X(NO_LOG, "no-log", OVNHA_ONCE_PER_NODE)                                             \
    X(PACKAGE_MISMATCH, "package-mismatch", 0)                                           \
    X(NORTHD, "northd", OVNHA_SHOWS_IMPACT | OVNHA_AWAITS_PACEMAKER)                     \
    X(OTHER_NORTHD, "other-northd", 0)                                                   \
    X(NORTHD_STALLED, "northd-stalled", OVNHA_SHOWS_IMPACT)                              \
    X(RELAYS_LOST, "relays-lost", OVNHA_SHOWS_IMPACT)                                    \
    X(RELAY_CUT_OFF, "relay-cut-off", 0)                                                 \
    X(PROGRAM_REPLACED, "program-replaced", 0)                                           \
    X(RELAY_ADDRESS_DOWN, "relay-address-down", 0)                                       \
    X(RELAY_STOPPED, "relay-stopped", 0)                                                 \
    X(SET_ASIDE, "set-aside", 0)                                                         \
    X(UNGUARDED_BUNDLE, "unguarded-bundle", 0)                                           \
    X(NO_PROXY, "no-proxy", 0)                                                           \
    X(MISSING_CAPABILITY, "missing-capability", 0)                                       \
    X(MISSING_MOUNT, "missing-mount", 0)                                                 \
    X(CONNECTION_TLS, "connection-tls", 0)                                               \
    X(CONNECTION_PLAIN, "connection-plain", 0)                                           \
    X(CONNECTION_ROLE, "connection-role", 0)                                             \
    X(CONNECTION_READ_ONLY, "connection-read-only", 0)                                   \
    X(CONNECTION_ADDRESS, "connection-address", 0)                                       \
    X(CONNECTION_REPLICATION_PORT, "connection-replication-port", 0)                     \
    X(CONNECTION_PRIVILEGED_PORT, "connection-privileged-port", 0)                       \
    X(RBAC_BYPASS, "rbac-bypass", 0)                                                     \
    X(REPLICATION_WRITABLE, "replication-writable", OVNHA_ONCE_PER_NODE)                 \
    X(GATE_DOWN, "gate-down", 0)                                                         \
    X(REPLICATION_PORT_CLOSED, "replication-port-closed", 0)                             \
    X(SYNCHRONOUS_WAITING, "synchronous-waiting", 0)                                     \
    X(SYNCHRONOUS_BLOCKED, "synchronous-blocked", OVNHA_AWAITS_PACEMAKER)                \
    X(SYNCHRONOUS_DEGRADED, "synchronous-degraded", OVNHA_SHOWS_IMPACT)                  \
    X(SYNCHRONOUS_SLOW, "synchronous-slow", OVNHA_SHOWS_IMPACT | OVNHA_ONCE_PER_NODE)    \
    X(GATE_UNSUPERVISED, "gate-unsupervised", OVNHA_AWAITS_PACEMAKER)                    \
    X(SYNCHRONOUS_BYPASS, "synchronous-bypass", 0)                                       \
    X(GATE_TLS, "gate-tls", 0)                                                           \
    X(CONNECTION_NOT_SERVED, "connection-not-served", 0)                                 \
    X(SYNCHRONOUS_UNTESTED, "synchronous-untested", OVNHA_ONCE_PER_CLUSTER)              \
    X(SYNCHRONOUS_STILL_ON, "synchronous-still-on", 0)                                   \
    X(SYNCHRONOUS_IGNORED, "synchronous-ignored", 0)                                     \
    X(NOT_DURABLE, "not-durable", 0)                                                     \
    X(GATE_NOT_READY, "gate-not-ready", 0)                                               \
    X(UNFINISHED_RESTORE, "unfinished-restore", OVNHA_ONCE_PER_CLUSTER)                  \
    X(UNFINISHED_COMMAND, "unfinished-command", 0)                                       \
    X(UNFINISHED_CHANGE, "unfinished-change", 0)

enum ovnha_finding_kind {
    OVNHA_FINDING_NONE, /* a result of a check that `ovnha status` does not make */
#define OVNHA_ENUMERATOR(name, code, traits) OVNHA_FINDING_##name,
    OVNHA_FINDING_KINDS(OVNHA_ENUMERATOR)
#undef OVNHA_ENUMERATOR
};

#endif
