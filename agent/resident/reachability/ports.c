/* SPDX-License-Identifier: Apache-2.0 */
/* The client ports, and the file that records which of them have been reached and used.
 */
#include "private.h"

#include <string.h>

#define KIND OVNHA_STATE_REACHED

bool ovnha_port_is_tls(const struct resident_port *port)
{
    return strncmp(port->method, "ssl:", 4) == 0;
}

/* Reports and the file are by method, so attempts in another protocol never count. */
void ovnha_port_set_protocol(const struct resident *r, struct resident_port *port,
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
    ovnha_port_set_protocol(r, port, protocol);
}

void ovnha_ports_load(struct resident *r)
{
    const struct ovnha_params *params = &r->context->params;
    json_t *file = ovnha_context_load(r->context, KIND);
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
    json_decref(file);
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
    json_t *file = json_pack("{s:i,s:o,s:o}", "format", OVNHA_STATE_FORMAT(KIND), "ports",
                             ports, "used", used);

    return ovnha_context_store(r->context, KIND, file, JSON_COMPACT, call->err);
}

/* A failure is harmless: the next daemon learns the same from its own attempts. */
void ovnha_ports_save(struct resident *r)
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
