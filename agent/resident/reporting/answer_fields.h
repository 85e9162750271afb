/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_ANSWER_FIELDS_H
#define OVNHA_AGENT_RESIDENT_REPORTING_ANSWER_FIELDS_H

/* The values that a daemon reports to `ovnha status`.  A row is all that a value needs on
 * its way to the checks, the JSON output, its schema and the metrics:
 *
 *     X(type, member, key, value [, status key, description [, metric]])
 *
 * type    WORD, TEXT, MESSAGE and METHOD are strings of different sizes, FLAG is a bool,
 *         NUMBER an integer, MS a duration that is shown in seconds, and LIST an array of
 *         strings.  A value that a daemon omits is "", false, -1 or empty.
 * member  Its name in the structure of cli/view/overview.h.
 * key     Its place in the answer; "tls.unfit" is in the object "tls".  Daemons of the
 *         previous release use these keys too.
 * value   An expression that answer.c evaluates to a new JSON value, or to nullptr to
 * omit the key.  A row has just nullptr if other code adds the key, as is the case for
 *         every key in an inner object.
 *
 * A metric whose name ends in _total is a counter, and one that ends in _info has the
 * string as a label.  Values that the command derives are in cli/status/values.c. */

/* One node.  An expression can use the daemon `r`. */
#define OVNHA_NODE_FIELDS(X)                                                             \
    X(WORD, version, "version", json_string(PACKAGE_VERSION), "version",                 \
      "Version of the node's ovnha daemon.", "ovnha_node_info")                          \
    X(NUMBER, time_ms, "time", json_integer(ovnha_wall_clock_ms()))                      \
    X(WORD, copy, "copy",                                                                \
      json_string(ovnha_condition_to_str(ovnha_instance_condition(r))), "copy",          \
      "The combined state of the node's databases: `active`, `backup`, `stopped`, "      \
      "`partial` (only some servers run), `mixed` (some active, some backup), "          \
      "`silent` (a server does not respond), `self-promoted` (active without a "         \
      "promotion), `foreign` (a server that is not ovnha's holds a file) or "            \
      "`unknown`.")                                                                      \
    X(MESSAGE, trouble, "trouble", json_string(trouble), "trouble",                      \
      "A problem with the node, as human-readable text.")                                \
    X(FLAG, serving, "serving", json_boolean(ovnha_resident_is_serving(r)), "serving",   \
      "Whether the node is the active node of the current generation.")                  \
    X(FLAG, restarting, "restarting", json_boolean(ovnha_resident_is_restarting(r)),     \
      "restarting", "Whether a crashed server is being restarted without a failover.")   \
    X(WORD, candidacy, "candidacy",                                                      \
      is_judged ? json_string(ovnha_candidacy_to_str(decision->verdict.candidacy))       \
                : nullptr,                                                               \
      "candidacy", "Eligibility for promotion, as in `judgement`.")                      \
    X(TEXT, reason, "reason",                                                            \
      is_judged ? json_string(decision->verdict.reason) : nullptr, "reason",             \
      "The reason for `candidacy`.")                                                     \
    /* It lacks the voter ID or the databases that were in sync. */                      \
    X(FLAG, unverified, "unverified",                                                    \
      is_judged ? json_boolean(is_unverified(r)) : nullptr)                              \
    X(WORD, standing, "standing",                                                        \
      json_string(ovnha_standing_name(decision->grounds.standing)), "standing",          \
      "What the node knows about whether it has every write, as in "                     \
      "doc/development/decision.md.")                                                    \
    X(WORD, standing_cause, "standing-cause",                                            \
      json_string(ovnha_withdrawal_name(decision->grounds.withdrawal)),                  \
      "standing_cause",                                                                  \
      "Why the node has withdrawn, as in doc/development/protocol.md. Later versions "   \
      "can add causes. It is `null` if it has not.")                                     \
    X(MESSAGE, loss_objection, "loss-objection",                                         \
      ovnha_resident_describe_loss_objection(r))                                         \
    X(NUMBER, set_aside, "set-aside", json_integer((json_int_t)set_aside), "set_aside",  \
      "Number of old database files on the node that may hold lost writes and await "    \
      "review with ovnha salvage.",                                                      \
      "ovnha_node_set_aside_copies")                                                     \
    /* Those of these files whose loss is not certain. */                                \
    X(NUMBER, in_doubt, "in-doubt", json_integer((json_int_t)in_doubt))                  \
    /* In seconds since 1970; not positive if no backup is known. */                     \
    X(NUMBER, backup_at, "last-backup",                                                  \
      json_integer(ovnha_last_backup_read(r->context->paths.record)))                    \
    X(MS, flush_ms, "flush-ms", json_integer(ovnha_storage_synced_now(r, 0).flush_ms))   \
    X(WORD, down_interface, "down-interface",                                            \
      json_string(ovnha_takeover_down_interface(r)), "down_interface",                   \
      "The interface of the virtual IP, while it has no carrier.")                       \
    X(MESSAGE, not_ready, "not-ready", json_string(ovnha_takeover_hindrance(r)))         \
    X(FLAG, lacks_address, "lacks-address",                                              \
      json_boolean(!ovnha_takeover_had_address(r)))                                      \
    X(FLAG, lacks_sbd, "lacks-sbd",                                                      \
      in_bundle ? nullptr : json_boolean(ovnha_sbd_is_absent(OVNHA_SBD_PIDFILE)))        \
    X(MESSAGE, tls_trouble, "tls.trouble", nullptr)                                      \
    X(FLAG, has_unfit_tls, "tls.unfit", nullptr)                                         \
    X(NUMBER, certificate_until, "tls.until", nullptr, "certificate_expires_at",         \
      "When the first certificate or CA of the node's databases expires, in seconds "    \
      "since 1970.",                                                                     \
      "ovnha_node_certificate_expiry_timestamp_seconds")                                 \
    /* Its peer may have continued alone. */                                             \
    X(FLAG, withholds_quorum, "witness.withholds-quorum", nullptr)                       \
    /* The port that it did not serve, and the error. */                                 \
    X(TEXT, gave_way, "gave-way.cause", nullptr)                                         \
    /* Until a switchover to it, or a restart. */                                        \
    X(FLAG, gave_way_for_good, "gave-way.final", nullptr)                                \
    /* It is eligible again, but has not served since. */                                \
    X(FLAG, gave_way_earlier, "gave-way.expired", nullptr)                               \
    /* The active node, if it was declared fenced but may still serve. */                \
    X(TEXT, falsely_fenced, "falsely-fenced",                                            \
      json_string(ovnha_peers_falsely_fenced(r)))                                        \
    X(MESSAGE, stays, "stays", ovnha_reporting_reason_to_stay(r))                        \
    X(TEXT, spare_port, "spare-port", ovnha_reachability_describe_spare(r))              \
    X(TEXT, lost_port, "lost-port", ovnha_reachability_describe_loss(r))                 \
    X(FLAG, manages_northd, "northd.managed", nullptr)                                   \
    X(WORD, northd, "northd.status", nullptr)                                            \
    X(WORD, northd_version, "northd.version", nullptr)                                   \
    X(MS, northd_stalled_ms, "northd-stall.ms", nullptr, "northd_stalled_seconds",       \
      "Time for which ovn-northd has applied no change, if that is much longer than "    \
      "usual; otherwise 0.",                                                             \
      "ovnha_northd_stalled_seconds")                                                    \
    X(FLAG, northd_is_failing, "northd-stall.failing", nullptr)                          \
    X(LIST, missing_capabilities, "container.missing-capabilities", nullptr)             \
    X(LIST, missing_mounts, "container.missing-mounts", nullptr)

/* One of a node's "databases".  An expression can also use its index `i`. */
#define OVNHA_DB_FIELDS(X)                                                               \
    X(WORD, name, "name", json_string(name), "name", "`nb`, `sb`, `ic-nb` or `ic-sb`.")  \
    X(WORD, version, "version", nullptr)                                                 \
    X(WORD, presence, "presence", json_string(ovnha_presence_to_str(server->presence)),  \
      "presence",                                                                        \
      "The state of the server process: `running`, `absent`, `foreign` (another "        \
      "process has locked the file) or `unknown`.")                                      \
    X(NUMBER, pid, "pid", json_integer(server->pid), "pid",                              \
      "The server's process ID; in a bundle, in the container's PID namespace.")         \
    X(FLAG, answered, "answered", json_boolean(server->answered), "answered",            \
      "Whether the database server responded.", "ovnha_database_up")                     \
    X(TEXT, stalled, "stalled",                                                          \
      json_string(ovnha_stall_verdict_to_str(server->stalled)), "stalled",               \
      "`not stalled`, or the state of an unresponsive server: `still` (no CPU use, "     \
      "for a short time so far), `busy` (using CPU) or `hung`.")                         \
    X(WORD, state, "state", json_string(ovnha_sync_state_to_str(server->sync.state)))    \
    X(WORD, link, "link", json_string(ovnha_sync_link_to_str(server->sync.link)))        \
    X(METHOD, source, "source", json_string(server->sync.source), "source",              \
      "The server that this replica replicates from.")                                   \
    X(METHOD, clients, "clients", json_string(clients), "clients",                       \
      "The client listener; the target of a user's `Connection` row if that row "        \
      "replaces the agent's listener.")                                                  \
    X(METHOD, replicas, "replicas", json_string(ovnha_replica_port_describe(server)),    \
      "replicas",                                                                        \
      "The replication listener; `writable` while it accepts writes (see "               \
      "`replication-writable`).")                                                        \
    X(MESSAGE, trouble, "trouble", json_string(server->trouble), "trouble",              \
      "A problem with the server, as human-readable text.")                              \
    X(TEXT, gate_trouble, "gate-trouble", json_string(ovnha_replica_gate_trouble(r, i))) \
    X(NUMBER, sessions, "sessions", nullptr, "sessions",                                 \
      "Number of sessions of the server, including those from the local host.",          \
      "ovnha_database_sessions")                                                         \
    /* These two are known while the server is busy. */                                  \
    X(NUMBER, waiting_clients, "waiting-clients", nullptr)                               \
    X(MS, progress_age_ms, "progress-age-ms", nullptr)                                   \
    X(NUMBER, open_files, "open-files", nullptr, "open_files",                           \
      "Number of open file descriptors of the server.", "ovnha_database_open_files")     \
    X(NUMBER, open_files_limit, "open-files-limit", nullptr, "open_files_limit",         \
      "File descriptor limit of the server.", "ovnha_database_open_files_limit")         \
    /* The replication connection, and how many of its bytes the server has read. */     \
    X(TEXT, stream, "stream", nullptr)                                                   \
    X(NUMBER, read, "read", nullptr)                                                     \
    /* Why it reloads instead of resuming. */                                            \
    X(MESSAGE, resume_problem, "resync.problem", nullptr)                                \
    X(FLAG, lacks_log, "resync.no-log", nullptr)                                         \
    X(NUMBER, bytes, "bytes", json_integer(size_of(ovnha_storage_file(r, i))),           \
      "file_bytes", "Size of the database file.", "ovnha_database_file_bytes")           \
    X(TEXT, file_trouble, "file.trouble", nullptr, "file_trouble",                       \
      "A problem with the database file, as human-readable text.")                       \
    /* Why the server needs a restart on its file. */                                    \
    X(TEXT, mismatch, "file.mismatch", nullptr)                                          \
    X(FLAG, has_failed_disk, "file.failed", nullptr)                                     \
    X(FLAG, has_hung_disk, "file.hung", nullptr)                                         \
    X(NUMBER, written_at, "file.written", nullptr, "written_at",                         \
      "When the last log record was written to the file, in seconds since 1970.")        \
    X(NUMBER, verified_at, "file.verified", nullptr, "verified_at",                      \
      "Time of the last complete checksum verification of the database file, in "        \
      "seconds since 1970.",                                                             \
      "ovnha_database_file_verified_timestamp_seconds")                                  \
    X(NUMBER, synced_bytes, "file.synced", nullptr, "synced_bytes",                      \
      "Bytes of the database file that are flushed to disk.",                            \
      "ovnha_database_synced_bytes")                                                     \
    X(MS, unflushed_ms, "file.unflushed-ms", nullptr, "unflushed_seconds",               \
      "Upper bound for the age of the oldest data in the database file that is not "     \
      "flushed to disk; 0 if there is none.",                                            \
      "ovnha_database_unflushed_seconds")                                                \
    X(NUMBER, flushes, "file.flushes", nullptr, "flushes",                               \
      "Number of flushes that durable mode has waited for since the host booted.",       \
      "ovnha_database_flushes_total")                                                    \
    X(MS, flushing_ms, "file.flushing-ms", nullptr, "flush_seconds",                     \
      "Total time of the flushes that durable mode has waited for.",                     \
      "ovnha_database_flush_seconds_total")                                              \
    X(MS, flush_stalled_ms, "file.flush-stalled-ms", nullptr)                            \
    X(NUMBER, compactions, "file.compactions", nullptr, "compactions",                   \
      "Number of database compactions requested by the ovnha daemon since it started.",  \
      "ovnha_database_compactions_total")

/*
 * Inner objects that have a structure of their own.  Their rows end after the key.
 */

/* "file.damage" of a database: the latest damage that was found in its file. */
#define OVNHA_DAMAGE_FIELDS(X)                                                           \
    X(TEXT, file, "file") /* "" if there is no damage */                                 \
    X(NUMBER, offset, "offset")                                                          \
    X(TEXT, problem, "problem")                                                          \
    X(MESSAGE, preserved, "preserved") /* "" if the file could not be preserved */       \
    X(MESSAGE, report, "report")                                                         \
    X(FLAG, replaced, "replaced") /* by another file, so there is no offset */           \
    X(FLAG, repaired, "repaired")                                                        \
    X(FLAG, was_running, "running") /* the server still had all the data */              \
    X(TEXT, repair_error, "repair-error")

/* "schema-mismatch" of a database: the versions, if OVN's package has another schema. */
#define OVNHA_PACKAGE_FIELDS(X)                                                          \
    X(WORD, installed, "installed")                                                      \
    X(WORD, in_use, "in-use")                                                            \
    X(FLAG, is_upgrade, "upgrade")

/* "service" of a database: what new clients get on the port where they fare worst. */
#define OVNHA_SERVICE_FIELDS(X)                                                          \
    X(WORD, state, "state") /* "served", "busy", "not-served" or "unknown" */            \
    X(METHOD, address, "address")                                                        \
    X(TEXT, error, "error")                                                              \
    X(FLAG, is_overloaded, "overloaded")                                                 \
    X(FLAG, is_relay, "relay")                                                           \
    X(FLAG, lacks_address, "no-address")                                                 \
    X(FLAG, is_doubtful, "doubtful") /* connected clients are served */

/* "synchronous" of a node, which is absent if the mode is off there. */
#define OVNHA_SYNCHRONOUS_FIELDS(X)                                                      \
    X(WORD, state, "state")   /* "synchronous", "degraded", "blocked" or "inactive" */   \
    X(WORD, reason, "reason") /* why it is blocked */                                    \
    X(LIST, blocked_by, "blocked-by")                                                    \
    X(FLAG, strict, "strict")                                                            \
    X(FLAG, durable, "durable")                                                          \
    X(NUMBER, exclusions, "exclusions")                                                  \
    X(MESSAGE, probe, "probe")       /* why its server failed the ordering probe */      \
    X(MESSAGE, obstacle, "obstacle") /* why the gates of a replica could not start */

/* One of "synchronous.databases": its gate, which runs only on the active node. */
#define OVNHA_GATE_FIELDS(X)                                                             \
    X(FLAG, running, "running")                                                          \
    X(FLAG, tls_rejected,                                                                \
      "tls-rejected") /* it uses older TLS files than those on disk */                   \
    X(NUMBER, restarts, "restarts")                                                      \
    X(NUMBER, clients, "clients")                                                        \
    X(MS, held_ms, "held-ms")       /* the age of the oldest held output */              \
    X(LIST, bypassing, "bypass")    /* remotes of the server itself */                   \
    X(LIST, unserved, "not-served") /* users' Connection rows */                         \
    X(LIST, unbound, "unbound")     /* their addresses, each with an error */

#endif
