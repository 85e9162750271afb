/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the reachability module, and the order of its work. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/peers.h"

#define RELAY_LOOK_MS 1000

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
        ovnha_port_set_protocol(r, port, port->rows.protocol);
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
    ovnha_search_update(r);
    ovnha_ports_save(r);
}
