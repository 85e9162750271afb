/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the reachability module, and the order of its work. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/peers.h"

static void reset_ports(struct resident_reachability *self)
{
    for (size_t i = 0; i < self->n_ports; i++) {
        ovnha_attempts_reset(&self->port[i]);
        ovnha_verdict_reset(&self->port[i]);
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
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const struct resident_peer *active = ovnha_resident_peer(r, record->active);

    return ovnha_resident_phase(r) == RESIDENT_SERVING ||
                   (active && active->state.present && active->beat.serves)
               ? record->generation.uuid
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
        ovnha_attempts_reset(port);
        ovnha_watch_restart(r, port); /* notes its last clients */
        ovnha_verdict_reset(port);
        ovnha_port_set_protocol(r, port, port->rows.protocol);
        port->has_new_protocol = true;
        port->is_rejected = false;
        port->lost_at = 0;
    }
}

void ovnha_reachability_run(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    const char *generation = served_generation(r);

    ovnha_relay_port_follow(r);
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
