/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the list of client ports, and the file of those that were reached and used. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/peers.h"
#include "libovnha/base/json_member.h"

#define KIND OVNHA_STATE_REACHED

#define RELAY_LOOK_MS 1000

/* Reports and the file are by method, so attempts in another protocol never count. */
static void set_protocol(const struct resident *r, struct resident_port *port,
                         enum ovnha_protocol protocol)
{
    const json_t *file = r->reachability->reached;

    ovnha_method_active(port->method, protocol, r->context->params.settings.master_ip,
                        port->number);
    const enum ovnha_reach stored =
        ovnha_reach_parse(json_object_get(json_object_get(file, "ports"), port->method));

    port->has_inherited_reach = stored == OVNHA_REACH_NEVER;
    port->reach = port->has_inherited_reach ? port->reach : stored;
    port->was_used |=
        json_is_true(json_object_get(json_object_get(file, "used"), port->method));
}

void ovnha_ports_add(struct resident *r, size_t db, enum ovnha_protocol protocol,
                     uint16_t number, bool is_relay)
{
    if (!number || !r->context->params.settings.master_ip[0]) {
        return;
    }
    struct resident_port *port = &r->reachability->port[r->reachability->n_ports++];

    *port = (struct resident_port){.db = db, .number = number, .is_relay = is_relay};
    set_protocol(r, port, protocol);
}

/* The loss of the path to another virtual IP is forgotten. */
static void load_path(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    const char *address = ovnha_json_string(self->reached, "lost-path");

    if (!address || !self->n_ports) {
        return;
    }
    if (strcmp(address, r->context->params.settings.master_ip) == 0) {
        self->path = OVNHA_PATH_LOST;
    } else {
        self->is_unsaved = true;
    }
}

void ovnha_ports_load(struct resident *r)
{
    const struct ovnha_params *params = &r->context->params;
    json_auto_t *file = ovnha_context_load(r->context, KIND);
    const json_int_t format = json_integer_value(json_object_get(file, "format"));

    if (format >= 1 && format <= OVNHA_STATE_FORMAT(KIND)) {
        r->reachability->reached = json_incref(file);
    }
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const struct ovnha_db_settings *db = &params->settings.db[i];

        ovnha_ports_add(r, i, db->protocol, db->port, false);
        ovnha_ports_add(r, i, db->protocol,
                        ovnha_params_of_db(params, i)->privileged_port, false);
    }
    load_path(r);
}

static enum ovnha_result save(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    json_t *ports = json_object(), *used = json_object();

    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        const struct resident_port *port = &r->reachability->port[i];

        json_object_set_new(ports, port->method,
                            json_string(ovnha_reach_names[port->reach]));
        json_object_set_new(used, port->method, json_boolean(port->was_used));
    }
    const bool is_lost = r->reachability->path == OVNHA_PATH_LOST;
    json_t *file = json_pack("{s:i,s:o,s:o,s:s*}", "format", OVNHA_STATE_FORMAT(KIND),
                             "ports", ports, "used", used, "lost-path",
                             is_lost ? r->context->params.settings.master_ip : NULL);

    return ovnha_context_store(r->context, KIND, file, JSON_COMPACT, call->err);
}

/* After a failure, the next daemon knows only what its own attempts show. */
static void save_ports(struct resident *r)
{
    static const struct ovnha_task_class save_task = {.name = "ovnha-reached",
                                                      .run = save};
    struct resident_reachability *self = r->reachability;
    struct ovnha_task_outcome outcome;

    (void)ovnha_task_take(&self->saving, &outcome, NULL);
    if (self->is_unsaved && !ovnha_task_is_pending(&self->saving)) {
        self->is_unsaved =
            ovnha_task_start(&self->saving, &save_task, r, &outcome.err) != OVNHA_OK;
    }
}

static void reset_port(struct resident_port *port)
{
    ovnha_attempts_reset(port);
    ovnha_verdict_reset(port);
}

static void reset_ports(struct resident_reachability *self)
{
    for (size_t i = 0; i < self->n_ports; i++) {
        reset_port(&self->port[i]);
    }
}

void ovnha_reachability_destroy(struct resident_reachability *self)
{
    reset_ports(self);
    ovnha_task_abandon(&self->saving);
    for (size_t p = 0; p < OVNHA_NODES_MAX; p++) {
        json_decref(self->report[p].json);
    }
    json_decref(self->reached);
}

static const char *served_generation(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return ovnha_resident_phase(r) == RESIDENT_SERVING ||
                   (active && active->state.present && active->beat.serves)
               ? ovnha_sync_record(r)->generation.uuid
               : "";
}

static void follow_rows(const struct resident *r, struct resident_port *port)
{
    if (!port->attempts.last.rows.is_known) {
        return;
    }
    if (port->rows.lacks_files && !port->attempts.last.rows.lacks_files) {
        port->is_rejected = false;
    }
    port->rows = port->attempts.last.rows;
    if (ovnha_port_is_tls(port) != (port->rows.protocol == OVNHA_SSL)) {
        ovnha_verdict_check_clients(r, port); /* notes its last ones */
        reset_port(port);
        set_protocol(r, port, port->rows.protocol);
        port->has_new_protocol = true;
        port->is_rejected = false;
        port->lost_at = 0;
    }
}

/* The port counts while any node has such a relay, so that the active node notices the
 * loss of its own. */
static void follow_relay(struct resident *r)
{
    const struct ovnha_params *params = &r->context->params;
    const struct ovnha_relay_ports own = ovnha_relay_ports_find(params->ovn_rundir);
    const struct ovnha_relay_port wanted =
        own.n > 0 ? own.port[0] : ovnha_reports_relay(r);
    struct resident_reachability *self = r->reachability;
    struct resident_port *port = ovnha_ports_relay(self);

    self->relay = own.n > 0 ? wanted : (struct ovnha_relay_port){.number = 0};
    if (port) {
        if (port->number == wanted.number &&
            ovnha_port_is_tls(port) == (wanted.protocol == OVNHA_SSL)) {
            return;
        }
        reset_port(port);
        self->n_ports--;
    }
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].database == ovnha_database_find("sb")) {
            ovnha_ports_add(r, i, wanted.protocol, wanted.number, true);
        }
    }
}

void ovnha_reachability_run(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    const char *generation = served_generation(r);

    if (ovnha_deadline_passed(self->relay_due, ovnha_now())) {
        self->relay_due = ovnha_deadline_after(ovnha_now(), RELAY_LOOK_MS);
        follow_relay(r);
        ovnha_reports_compare_relays(r);
    }
    if (strcmp(generation, self->generation) != 0) {
        ovnha_text_copy(self->generation, sizeof self->generation, generation);
        reset_ports(self);
        self->began_at = ovnha_now();
        self->outage = OVNHA_NO_OUTAGE;
    }
    for (size_t i = 0; i < self->n_ports && generation[0]; i++) {
        ovnha_attempts_run(r, &self->port[i]);
        follow_rows(r, &self->port[i]);
    }
    if (ovnha_resident_phase(r) == RESIDENT_SERVING) {
        ovnha_verdicts_update(r);
    }
    ovnha_path_update(r);
    ovnha_search_update(r);
    save_ports(r);
}
