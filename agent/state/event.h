/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_EVENT_H
#define OVNHA_AGENT_STATE_EVENT_H

#include <stdint.h>

#include <jansson.h>

/* One event of the journal.  The node that observes it gives it its time, and it never
 * changes afterwards.  No decision depends on an event. */

/* X(KIND, its name in the file, and the members of struct ovnha_event_meaning).  UNKNOWN
 * is a kind of a later version.  FOUND_SERVING follows a time that the daemon has not
 * observed.  ROLE_HISTORY is an entry of history.jsonl, which only a command adds. */
/* clang-format off */
#define OVNHA_EVENT_KINDS(X) \
    X(UNKNOWN, "unknown", DETAIL, NO_CONDITION, "sign", "an event of a later version of ovnha") \
    X(NODE_LOST, "node-lost", FAULT, LACKS_NODE, "sign", "$s was lost") \
    X(NODE_LEFT, "node-left", CHANGE, LACKS_NODE, "sign", "$s left the cluster") \
    X(NODE_FENCED, "node-fenced", STEP, NO_CONDITION, "sign", "$s was fenced") \
    X(NODE_BACK, "node-back", RECOVERY, LACKS_NODE, "sign", "$s joined the cluster") \
    X(NODE_REMOVED, "node-removed", RECOVERY, LACKS_NODE, "sign", "$s was removed from the cluster") \
    X(QUORUM_LOST, "quorum-lost", FAULT, LACKS_QUORUM, "sign", "$n lost quorum") \
    X(QUORUM_BACK, "quorum-back", RECOVERY, LACKS_QUORUM, "sign", "$n regained quorum") \
    X(WITNESS_LOST, "witness-lost", FAULT, LACKS_WITNESS, "sign", "the witness was lost") \
    X(WITNESS_BACK, "witness-back", RECOVERY, LACKS_WITNESS, "sign", "the witness is back") \
    X(CARRIER_LOST, "carrier-lost", FAULT, LACKS_LINK, "sign", "$n lost the carrier of $d") \
    X(CARRIER_BACK, "carrier-back", RECOVERY, LACKS_LINK, "sign", "$n has a carrier again") \
    X(COROSYNC_LOST, "corosync-lost", FAULT, NO_CONDITION, "sign", "Corosync ended on $n") \
    X(PROCESS_DIED, "process-died", FAULT, NO_CONDITION, "sign", "$s died on $n ($d)") \
    X(SERVER_HUNG, "server-hung", FAULT, NO_CONDITION, "sign", "the $s server hung on $n") \
    X(GATE_FAILED, "gate-failed", FAULT, NO_CONDITION, "sign", "the gate of $s on $n $d") \
    X(INSTANCE_STOPPED, "instance-stopped", CHANGE, LACKS_DAEMON, "sign", "the instance on $s was stopped") \
    X(DAEMON_EXITED, "daemon-exited", CHANGE, LACKS_DAEMON, "sign", "the daemon on $s exited") \
    X(DAEMON_BACK, "daemon-back", RECOVERY, LACKS_DAEMON, "sign", "the daemon on $s reports again") \
    X(DAEMON_STARTED, "daemon-started", STEP, NO_CONDITION, "sign", "the daemon $d started on $n") \
    X(DAEMON_STALLED, "daemon-stalled", CHANGE, NO_CONDITION, "sign", "the daemon on $n was stalled") \
    X(OUT_OF_SYNC, "out-of-sync", CHANGE, LACKS_REPLICA, "record", "$s was removed from the in-sync set") \
    X(IN_SYNC, "in-sync", RECOVERY, LACKS_REPLICA, "record", "$s is in sync") \
    X(CLIENTS_WAIT, "clients-wait", STEP, NO_CONDITION, "sign", "clients wait for $d") \
    X(CLIENTS_SERVED, "clients-served", STEP, NO_CONDITION, "sign", "clients can write") \
    X(FOUND_SERVING, "found-serving", STEP, NO_CONDITION, "sign", "clients can write, since an unknown time") \
    X(READ_ONLY, "read-only", STEP, NO_CONDITION, "decision", "the databases become read-only: $d") \
    X(VERDICT, "verdict", STEP, NO_CONDITION, "decision", "$n $s be promoted: $d") \
    X(OPERATION, "operation", STEP, NO_CONDITION, "operation", "$s") \
    X(ATTEMPT, "attempt", DETAIL, NO_CONDITION, "record", "$n recorded its promotion attempt") \
    X(PROMOTED, "promoted", STEP, NO_CONDITION, "record", "$n is active") \
    X(NORTHD_READY, "northd-ready", STEP, NO_CONDITION, "step", "ovn-northd has caught up") \
    X(REDUNDANT, "redundant", DETAIL, NO_CONDITION, "step", "the first replica is in sync") \
    X(ROLE_HISTORY, "role-history", STEP, NO_CONDITION, "record", "$n is active, by the role history")

#define OVNHA_EVENT_KIND(KIND, ...) OVNHA_EVENT_##KIND,
enum ovnha_event_kind { OVNHA_EVENT_KINDS(OVNHA_EVENT_KIND) OVNHA_N_EVENT_KINDS };
/* clang-format on */

/* The strings of a parsed event are never NULL, and belong to its JSON. */
struct ovnha_event {
    enum ovnha_event_kind kind;
    int64_t number; /* above those of all events that the node had then */
    int64_t at;     /* in ms since the epoch */
    const char *node;
    const char *subject; /* another node, a process, an interface or an action */
    const char *detail;
    /* How long before `at` it began: an outage, an operation or a stall, or the silence
     * of a lost node.  0 if that is unknown. */
    int64_t ms;
    json_t *change; /* the role change that it reports on (role_change.h), or NULL */
};

static inline int64_t ovnha_event_began(const struct ovnha_event *event)
{
    return event->at - event->ms;
}

const char *ovnha_event_name(enum ovnha_event_kind kind);

json_t *ovnha_event_to_json(const struct ovnha_event *event);
bool ovnha_event_parse(json_t *json, struct ovnha_event *event);

#endif
