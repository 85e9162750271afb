/* SPDX-License-Identifier: Apache-2.0 */
/* The values of the JSON output and the metrics. */
#include "values.h"

#include <string.h>

#include "redundancy.h"
#include "relays.h"

#include "cli/view/durability.h"
#include "cli/view/quorum_device.h"

/* A string, whose metric is `is_it` if that is `known`. */
static struct ovnha_datum word(const char *value, bool known, bool is_it)
{
    return (struct ovnha_datum){.type = value && value[0] ? JSON_STRING : JSON_NULL,
                                .text = value,
                                .number = is_it,
                                .sampled = known};
}

static struct ovnha_datum text(const char *value)
{
    return word(value, value && value[0], true);
}

static struct ovnha_datum truth(bool known, bool value)
{
    return (struct ovnha_datum){.type = !known  ? JSON_NULL
                                        : value ? JSON_TRUE
                                                : JSON_FALSE,
                                .number = value,
                                .sampled = known};
}

/* Negative: not known. */
static struct ovnha_datum number(int64_t value)
{
    return (struct ovnha_datum){.type = value >= 0 ? JSON_INTEGER : JSON_NULL,
                                .number = (double)value,
                                .sampled = value >= 0};
}

static struct ovnha_datum seconds(int64_t ms)
{
    return (struct ovnha_datum){.type = ms >= 0 ? JSON_REAL : JSON_NULL,
                                .number = (double)ms / 1000,
                                .sampled = ms >= 0};
}

static struct ovnha_datum list(bool known, const char *first, size_t apart, size_t n)
{
    return (struct ovnha_datum){.type = known ? JSON_ARRAY : JSON_NULL,
                                .text = first,
                                .apart = apart,
                                .n = n,
                                .number = (double)n,
                                .sampled = known};
}

static struct ovnha_datum members(bool known, const struct ovnha_members *of)
{
    return list(known, of->member[0].node, sizeof of->member[0], of->n);
}

static struct ovnha_datum items(bool known, const struct ovnha_overview_list *of)
{
    return list(known, of->item[0], sizeof of->item[0], of->n);
}

/* For a metric that has a sample although the JSON value is null, or the reverse. */
static struct ovnha_datum sampled(bool known, struct ovnha_datum datum)
{
    datum.sampled = known;
    return datum;
}

static bool is(const char *text, const char *word)
{
    return strcmp(text, word) == 0;
}

/* The node with the newest backup, or NULL. */
static const struct ovnha_overview_node *find_last_backup(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *newest = NULL;

    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].backup_at > (newest ? newest->backup_at : 0)) {
            newest = &o->node[i];
        }
    }
    return newest;
}

/* Only in JSON. */
#define NO_METRIC NULL, NULL

#define LENGTH(rows) (sizeof(rows) / sizeof(rows)[0])

/* A row of answer_fields.h that has a status key.  Flags and lists are known only if the
 * daemon has `answered`. */
#define NODE_FIELD(type, member, key, value, ...)                                        \
    __VA_OPT__(SHOW(type, node->member, __VA_ARGS__))
#define DB_FIELD(type, member, key, value, ...)                                          \
    __VA_OPT__(SHOW(type, db->member, __VA_ARGS__))
#define SHOW(type, value, key, help, ...)                                                \
    {key, DATUM_##type(value), (const char *){__VA_ARGS__}, help},

#define DATUM_WORD        text
#define DATUM_TEXT        text
#define DATUM_MESSAGE     text
#define DATUM_METHOD      text
#define DATUM_FLAG(value) truth(answered, value)
#define DATUM_NUMBER      number
#define DATUM_MS          seconds
#define DATUM_LIST(value) items(answered, &(value))

size_t ovnha_values_of_all(const struct ovnha_overview *o,
                           const struct ovnha_findings *findings,
                           struct ovnha_value values[OVNHA_VALUES_MAX])
{
    const struct ovnha_cli_cluster *cluster = &o->cluster;
    const struct ovnha_repl_state *record = &cluster->record;
    const bool asked = o->cluster_known, recorded = cluster->record_known;
    const bool opened = recorded && ovnha_repl_exists(record);
    const struct ovnha_overview_node *gated = ovnha_overview_synchronous_node(o);
    const char *state = gated ? gated->synchronous.state : "";
    const bool synchronous = o->n_synchronous > 0;
    const bool is_held =
        ovnha_findings_include(findings, OVNHA_FINDING_SYNCHRONOUS_BLOCKED);
    const struct ovnha_overview_node *backup = find_last_backup(o);
    const struct ovnha_redundancy redundancy = ovnha_judge_redundancy(o);
    const struct ovnha_relay_count relays = ovnha_count_relays(o);
    const struct ovnha_value rows[] = {
        {"status", text(ovnha_severities[findings->worst].status), NO_METRIC},
        {"code", number(ovnha_severities[findings->worst].code), "ovnha_status",
         "Exit code of ovnha status: 0 OK, 1 warning, 2 critical, 3 unknown."},
        {"resource", text(o->resource), NO_METRIC},
        {"node", text(o->self), NO_METRIC},
        {"sources.pacemaker.answered", truth(true, asked), "ovnha_pacemaker_up",
         "Whether Pacemaker responded."},
        {"sources.pacemaker.trouble", text(o->cluster_trouble), NO_METRIC},
        {"sources.helper.answered", truth(true, o->helper_known), "ovnha_helper_up",
         "Whether the local ovnha daemon responded."},
        {"sources.helper.older", truth(true, false), NO_METRIC},
        {"sources.helper.trouble", text(o->helper_trouble), NO_METRIC},
        {"cluster.quorate", truth(asked, cluster->quorate), "ovnha_quorate",
         "Whether this partition has quorum."},
        {"cluster.witness",
         truth(ovnha_has_quorum_device(cluster), ovnha_device_votes_for_all(cluster)),
         "ovnha_witness_up", "Whether the quorum device votes for every online node."},
        {"cluster.coordinator", text(asked ? cluster->dc : ""), NO_METRIC},
        {"cluster.maintenance", truth(asked, cluster->maintenance_mode), NO_METRIC},
        {"cluster.guarded", truth(asked, o->guarded), NO_METRIC},
        {"vip.resource", text(o->vip), NO_METRIC},
        {"vip.address", text(o->vip_address), NO_METRIC},
        {"vip.node", word(o->vip_node, asked && o->vip[0], o->vip_node[0]),
         "ovnha_vip_up", "Whether the virtual IP is running on any node."},
        {"record.generation", text(opened ? record->generation.uuid : ""), NO_METRIC},
        {"record.number", number(opened ? (int64_t)record->generation.counter : -1),
         "ovnha_generation",
         "Generation number, which increases with each promotion or restore."},
        {"record.revision", number(opened ? (int64_t)record->revision : -1), NO_METRIC},
        {"record.active", text(opened ? record->active : ""), NO_METRIC},
        {"record.in_sync", sampled(recorded, members(opened, &record->in_sync)),
         "ovnha_in_sync_nodes",
         "Number of nodes that are in sync, including the active node."},
        {"record.leaving", members(opened, &record->leaving), NO_METRIC},
        {"record.attempt", text(opened ? record->attempt_node : ""), NO_METRIC},
        {"record.members",
         list(opened && cluster->record.voters.n, cluster->record.voters.voter[0].node,
              sizeof(struct ovnha_voter), cluster->record.voters.n),
         NO_METRIC},
        {"synchronous.databases",
         sampled(asked || o->helper_known, list(synchronous, o->synchronous[0],
                                                OVNHA_OVERVIEW_WORD, o->n_synchronous)),
         "ovnha_synchronous_databases", "Number of databases in synchronous mode."},
        {"synchronous.strict", truth(synchronous, o->synchronous_strict),
         "ovnha_synchronous_strict",
         "Whether writes are held while no replica is in sync."},
        {"synchronous.durable",
         truth(synchronous && o->helper_known, ovnha_overview_is_durable(o)),
         "ovnha_synchronous_durable",
         "Whether writes are acknowledged only when they are on disk."},
        {"synchronous.state", word(state, gated, is(state, "degraded")),
         "ovnha_synchronous_degraded",
         "Whether writes are acknowledged although no replica is in sync."},
        {NULL, truth(gated || is_held, is(state, "blocked") || is_held),
         "ovnha_synchronous_blocked", "Whether synchronous mode blocks the clients."},
        {NULL, seconds(ovnha_overview_held_ms(o)), "ovnha_synchronous_held_seconds",
         "Age of the oldest reply that a gate holds."},
        {"synchronous.awaited",
         list(gated, o->confirming[0], OVNHA_NODE_SIZE, o->n_confirming),
         "ovnha_synchronous_awaited_replicas",
         "Number of replicas that must confirm a write before it is acknowledged."},
        {"relays.running", number(asked ? (int64_t)relays.n_running : -1), "ovnha_relays",
         "Number of running relays."},
        {"relays.without_database", number(asked ? (int64_t)relays.n_cut_off : -1),
         "ovnha_relays_without_database",
         "Number of running relays that have no database."},
        {"relays.lost",
         truth(asked, ovnha_findings_include(findings, OVNHA_FINDING_RELAYS_LOST)),
         "ovnha_relays_lost", "Whether no relay of a database serves its clients."},
        {"judgement.serving", truth(o->helper_known, o->serving), NO_METRIC},
        {"judgement.candidacy", text(o->candidacy), NO_METRIC},
        {"judgement.reason", text(o->reason), NO_METRIC},
        {"judgement.reason_code", text(ovnha_reason_name(o->reason_code)), NO_METRIC},
        {"judgement.awaited", list(true, o->awaited[0], OVNHA_NODE_SIZE, o->n_awaited),
         NO_METRIC},
        {"last_change.at", number(o->changed_at),
         "ovnha_last_promotion_timestamp_seconds", "Time of the last promotion."},
        {"last_change.node", text(o->changed_to), NO_METRIC},
        {"last_change.why", text(o->changed_why), NO_METRIC},
        {"last_backup.at", number(backup ? backup->backup_at : -1),
         "ovnha_last_backup_timestamp_seconds",
         "Time of the last successful ovnha backup on any node that responded."},
        {"last_backup.node", text(backup ? backup->name : ""), NO_METRIC},
        {NULL, truth(redundancy.has_active, redundancy.can_fail_over),
         "ovnha_failover_possible",
         "Whether another node could take over if the active node were lost."},
        {NULL, number(asked ? (int64_t)redundancy.n_planned : -1),
         "ovnha_maintenance_nodes",
         "Number of database nodes that are in standby, in maintenance or shut down."},
        {NULL, number(asked ? (int64_t)redundancy.n_shut_down : -1),
         "ovnha_shut_down_nodes",
         "Number of database nodes that are offline after a clean stop, without standby."},
        {NULL, number(asked ? (int64_t)redundancy.n_failed : -1), "ovnha_failed_nodes",
         "Number of database nodes that are down or out of sync, except for maintenance."},
        {"last_change.duration_seconds", seconds(o->changed_duration_ms),
         "ovnha_last_promotion_duration_seconds",
         "Time in which clients could not write in the last role change."},
        {"last_change.northd_seconds", seconds(o->changed_northd_ms),
         "ovnha_last_promotion_northd_seconds",
         "Time from the start of the last role change until ovn-northd had caught up."},
        {"last_change.in_sync_seconds", seconds(o->changed_in_sync_ms),
         "ovnha_last_promotion_in_sync_seconds",
         "Time from the start of the last role change until a replica was in sync."},
        {NULL, number(asked ? (int64_t)ovnha_cli_cluster_count_promoted(cluster) : -1),
         "ovnha_promoted_nodes", "Number of promoted nodes; should be 1."},
        {"nodes", list(true, NULL, 0, o->n_nodes), NO_METRIC},
        {"failures", sampled(asked, list(true, NULL, 0, cluster->n_failures)),
         "ovnha_failed_actions", "Number of failed actions not yet cleaned up."},
        {"findings", list(true, NULL, 0, findings->n), NO_METRIC},
    };

    _Static_assert(LENGTH(rows) <= OVNHA_VALUES_MAX, "too many values");
    memcpy(values, rows, sizeof rows);
    return LENGTH(rows);
}

static const char *const heard[] = {
    [OVNHA_HEARD_NOTHING] = "not asked", [OVNHA_HEARD_ABSENT] = "no helper",
    [OVNHA_HEARD_PRESENT] = "not asked", [OVNHA_HEARD_SILENT] = "does not answer",
    [OVNHA_HEARD_ALL] = "answered",
};

size_t ovnha_values_of_node(const struct ovnha_overview *o,
                            const struct ovnha_overview_node *node,
                            struct ovnha_value values[OVNHA_VALUES_MAX])
{
    const struct ovnha_cli_node *seen = node->seen;
    const struct ovnha_overview_decision *decision = &node->decision;
    const struct ovnha_node_history *history = &node->history;
    const bool is_named = history->identity.id[0];
    const bool recorded = o->cluster.record_known;
    const bool opened = recorded && ovnha_repl_exists(&o->cluster.record);
    const bool here = node->in_cluster, answered = node->heard == OVNHA_HEARD_ALL;
    const struct ovnha_value rows[] = {
        {"name", text(node->name), NO_METRIC},
        {"online", truth(here, seen->online), "ovnha_node_online",
         "Whether the node is online in Pacemaker."},
        {"role",
         word(ovnha_cli_role_to_str(seen->role), here, seen->role == OVNHA_CLI_PROMOTED),
         "ovnha_node_promoted", "Whether the node is promoted."},
        {"in_sync", sampled(recorded, truth(opened, node->in_sync)), "ovnha_node_in_sync",
         "Whether the node is in the in-sync set."},
        {"unverified", truth(answered, node->in_sync && node->unverified), NO_METRIC},
        {"leaving", truth(opened, node->leaving), NO_METRIC},
        {"helper",
         word(node->is_unsupported ? "older helper" : heard[node->heard], o->helper_known,
              answered),
         "ovnha_node_helper_up", "Whether the node's ovnha daemon responded."},
        {NULL, truth(o->cluster_known && o->vip[0], is(o->vip_node, node->name)),
         "ovnha_node_vip", "Whether the virtual IP is on the node."},
        {"standby", truth(here, seen->standby), NO_METRIC},
        {"maintenance", truth(here, seen->maintenance), NO_METRIC},
        {"witness_vote", truth(seen->votes.of_device > 0, seen->votes.has_device_vote),
         "ovnha_node_witness_vote",
         "Whether the node has the vote of the quorum device."},
        {"unclean", truth(here, seen->unclean), NO_METRIC},
        {"managed", truth(here, seen->managed), NO_METRIC},
        {"blocked", truth(here, seen->blocked), NO_METRIC},
        {"pending", text(seen->pending_op), NO_METRIC},
        {"score", text(seen->score), NO_METRIC},
        {"failcount", number(here ? seen->failcount : -1), "ovnha_node_failcount",
         "Pacemaker's fail count of the resource on the node."},
        {"banned_by", text(node->banned), NO_METRIC},
        {"not_ready", word(node->not_ready, answered, !node->not_ready[0]),
         "ovnha_node_ready",
         "Whether the node's ports, TLS files and directories would let it serve."},
        {"reason_code", text(ovnha_reason_name(node->reason_code)), NO_METRIC},
        {"history.id", text(history->identity.id), NO_METRIC},
        {"history.state",
         text(history->group ? ovnha_history_state_name(history->state) : ""), NO_METRIC},
        {"history.foreign",
         truth(history->state != OVNHA_HISTORY_OF_SITE, history->is_foreign), NO_METRIC},
        {"history.origin", text(history->identity.origin), NO_METRIC},
        {"history.chosen_at", number(is_named ? history->identity.chosen_at : -1),
         NO_METRIC},
        {"history.written_at", number(is_named ? history->written_at : -1), NO_METRIC},
        {"history.logical_switches", number(is_named ? history->n_switches : -1),
         NO_METRIC},
        {"history.logical_routers", number(is_named ? history->n_routers : -1),
         NO_METRIC},
        {"decision.verdict.row", text(decision->verdict.name), NO_METRIC},
        {"decision.verdict.reason", text(decision->verdict.reason), NO_METRIC},
        {"decision.verdict.condition", text(decision->condition), NO_METRIC},
        {"decision.service.row", text(decision->service.name), NO_METRIC},
        {"decision.service.reason", text(decision->service.reason), NO_METRIC},
        {"decision.score.row", text(decision->score.name), NO_METRIC},
        {"decision.score.reason", text(decision->score.reason), NO_METRIC},
        {"decision.score.value", text(decision->score_value), NO_METRIC},
        {"decision.publication.row", text(decision->publication.name), NO_METRIC},
        {"decision.publication.reason", text(decision->publication.reason), NO_METRIC},
        {"decision.response.row", text(decision->response.name), NO_METRIC},
        {"decision.response.reason", text(decision->response.reason), NO_METRIC},
        {"decision.response.operation", text(decision->operation), NO_METRIC},
        {"northd",
         word(node->manages_northd ? node->northd : "", node->manages_northd,
              is(node->northd, "active")),
         "ovnha_northd_active", "Whether ovn-northd is active on the node."},
        {"northd_costly", truth(answered, false), NO_METRIC},
        {"container", text(seen->container), NO_METRIC},
        {"synchronous_exclusions",
         number(node->synchronous.state[0] ? node->synchronous.exclusions : -1),
         "ovnha_node_synchronous_exclusions_total",
         "Number of times that the node excluded a replica for delaying clients."},
        {"databases", list(true, NULL, 0, node->n_dbs), NO_METRIC},
        OVNHA_NODE_FIELDS(NODE_FIELD)};

    _Static_assert(LENGTH(rows) <= OVNHA_VALUES_MAX, "too many values");
    memcpy(values, rows, sizeof rows);
    return LENGTH(rows);
}

size_t ovnha_values_of_db(const struct ovnha_overview_db *db,
                          struct ovnha_value values[OVNHA_VALUES_MAX])
{
    const bool answered = true; /* only a daemon's answer has databases */
    const bool follows = db->answered && is(db->state, "backup");
    const struct ovnha_overview_gate *gate = &db->gate;
    const bool gated = gate->configured && is(db->state, "active");
    const struct ovnha_value rows[] = {
        {"state", word(db->state, db->answered, is(db->state, "active")),
         "ovnha_database_active", "Whether the server accepts writes."},
        {"link", word(db->link, follows, is(db->link, "replicating")),
         "ovnha_database_replicating",
         "Whether the replica is connected to the server that it replicates from."},
        {"service",
         word(db->service.state,
              db->service.state[0] && !is(db->service.state, "unknown"),
              !is(db->service.state, "not-served")),
         "ovnha_database_served",
         "Whether new clients are served on every client port; 1 also while the server "
         "is busy, for up to a minute without a new client."},
        {"service_error", text(db->service.error), NO_METRIC},
        {"writable", truth(true, !db->unwritable), NO_METRIC},
        {"damaged_file", text(db->damage.file), NO_METRIC},
        {"damaged_offset", number(db->damage.file[0] ? db->damage.offset : -1),
         NO_METRIC},
        {"damaged", truth(true, db->damage.file[0] && !db->damage.repaired),
         "ovnha_database_file_damaged",
         "Whether the database file is damaged and not yet repaired."},
        {"lag_bytes", number(db->lag_bytes), "ovnha_database_lag_bytes",
         "Bytes sent by the active server that the replica has not read."},
        {"lag_seconds", seconds(db->lag_ms), "ovnha_database_lag_seconds",
         "Age of the oldest replication data that the replica has not read."},
        {"synchronous", truth(true, gate->configured), NO_METRIC},
        {"gate_running", truth(gated, gate->running), "ovnha_database_gate_up",
         "Whether the gate of the active synchronous database is running."},
        {"gate_restarts", number(gate->configured ? gate->restarts : -1),
         "ovnha_database_gate_restarts_total", "Number of restarts of the gate."},
        {"gate_clients", number(gate->running ? gate->clients : -1),
         "ovnha_database_gate_clients", "Number of client sessions through the gate."},
        {"held_seconds", seconds(gate->running ? gate->held_ms : -1),
         "ovnha_database_held_seconds",
         "Age of the oldest output that awaits the replicas' confirmation."},
        {"bypassing", items(gate->configured, &gate->bypassing),
         "ovnha_database_bypassing_listeners",
         "Number of remotes that bypass the gate; should be 0."},
        {"not_served", items(gate->configured, &gate->unserved), NO_METRIC},
        OVNHA_DB_FIELDS(DB_FIELD)};

    _Static_assert(LENGTH(rows) <= OVNHA_VALUES_MAX, "too many values");
    memcpy(values, rows, sizeof rows);
    return LENGTH(rows);
}
