/* SPDX-License-Identifier: Apache-2.0 */
/* Describes this node's history, so that `ovnha status` can compare it with others. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/database/ask.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "libovnha/base/json_member.h"
#include "libovnha/protocol/lag.h"

/* The main loop waits for the reply. */
#define COUNT_MS 100

static json_t *identity_to_json(const struct ovnha_repl_state *state)
{
    return json_pack("{s:s,s:s,s:I}", "id", ovnha_history_id(state), "origin",
                     ovnha_history_origin_name(state->history.origin), "chosen-at",
                     (json_int_t)state->history.chosen_at_ms);
}

static json_t *relations_to_json(const struct resident *r)
{
    json_t *relations = json_object();

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->state.present) {
            json_object_set_new(relations, peer->state.node,
                                json_string(ovnha_relation_name(peer->report.relation)));
        }
    }
    return relations;
}

/* Returns NULL unless this node waits for a node that may have the CIB's history. */
static json_t *cib_to_json(const struct resident *r)
{
    const struct ovnha_dispute *dispute = &ovnha_sync_judgement(r)->dispute;

    if (dispute->outcome != OVNHA_DISPUTE_IN_CIB) {
        return NULL;
    }
    json_t *cib = identity_to_json(ovnha_sync_shared(r));

    json_object_set_new(cib, "relation",
                        json_string(ovnha_relation_name(dispute->shared)));
    json_object_set_new(cib, "awaited", json_string(dispute->node));
    return cib;
}

static bool sees_another_history(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->state.present && peer->report.relation != OVNHA_RELATION_SAME) {
            return true;
        }
    }
    return ovnha_sync_judgement(r)->dispute.outcome != OVNHA_DISPUTE_NONE;
}

static json_t *select_all(const char *table)
{
    return json_pack("{s:s,s:s,s:[],s:[s]}", "op", "select", "table", table, "where",
                     "columns", "_uuid");
}

static void add_count(json_t *history, const char *key, const json_t *result)
{
    const json_t *rows = json_object_get(result, "rows");

    if (rows) {
        json_object_set_new(history, key,
                            json_integer((json_int_t)json_array_size(rows)));
    }
}

/* A count transfers every row, so counting the ports would delay a large site. */
static void add_counts(const struct resident *r, size_t i, json_t *history)
{
    const struct ovnha_database *database = ovnha_instance_settings(r)->db[i].database;
    json_t *results;

    if (strcmp(database->name, "nb") != 0) {
        return;
    }
    if (!ovnha_instance_facts(r)->server[i].answered) {
        return;
    }
    if (ovnha_ask_database(ovnha_context_socket(r->context, i), database->schema,
                           json_pack("[o,o]", select_all("Logical_Switch"),
                                     select_all("Logical_Router")),
                           &results, ovnha_deadline_after(ovnha_now(), COUNT_MS),
                           NULL) == OVNHA_OK) {
        add_count(history, "switches", json_array_get(results, 0));
        add_count(history, "routers", json_array_get(results, 1));
    }
    json_decref(results);
}

json_t *ovnha_reporting_own_history(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const bool has_identity = record->generation.uuid[0];
    const bool has_disputed_data =
        ovnha_instance_is_populated(r) && sees_another_history(r);

    if (!has_identity && !has_disputed_data) {
        return NULL;
    }
    json_t *history = has_identity ? identity_to_json(record) : json_object();
    const bool is_in_sync = ovnha_repl_is_current(record, ovnha_instance_node(r));

    json_object_update_new(
        history, ovnha_json_object((const struct ovnha_json_member[]){
                     {"written-at", json_integer(ovnha_sync_last_write_ms(r))},
                     {"in-sync", json_boolean(is_in_sync)},
                     {"was-active", json_boolean(ovnha_resident_is_recorded(r))},
                     {"peers", relations_to_json(r)},
                     {"cib", cib_to_json(r)},
                     {NULL, NULL}}));
    if (sees_another_history(r)) {
        for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
            add_counts(r, i, history);
        }
    }
    return history;
}

json_t *ovnha_reporting_dispute(const struct resident *r)
{
    const struct ovnha_dispute *dispute = &ovnha_sync_judgement(r)->dispute;
    const struct resident_peer *winner = ovnha_resident_peer(r, dispute->node);

    if (dispute->outcome == OVNHA_DISPUTE_NONE) {
        return NULL;
    }
    json_t *json = json_object();

    if (dispute->outcome == OVNHA_DISPUTE_LOST && winner) {
        char *record = ovnha_repl_format(&winner->state.kept);

        json_object_set_new(json, "site-record", json_string(record));
        free(record);
    }
    return json;
}

static bool is_held(const struct ovnha_promotion_facts *facts,
                    const struct ovnha_node_report *report)
{
    const struct ovnha_dispute *dispute = &facts->dispute;

    if (dispute->outcome == OVNHA_DISPUTE_UNDECIDED) {
        return true;
    }
    if (dispute->outcome == OVNHA_DISPUTE_LOST) {
        return ovnha_relation_needs_choice(dispute->relation) &&
               strcmp(report->node, facts->self) == 0;
    }
    return ovnha_relation_needs_choice(report->relation);
}

json_t *ovnha_reporting_held_nodes(const struct resident *r)
{
    const struct ovnha_promotion_facts *facts = ovnha_sync_judgement(r);
    json_t *held = json_object();

    for (size_t i = 0; i < facts->n_reports; i++) {
        if (is_held(facts, &facts->report[i])) {
            json_object_set_new(held, facts->report[i].node, json_true());
        }
    }
    return held;
}
