/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the relays' port in the list of client ports while there is such a relay. */
#include "private.h"

#define RELAY_LOOK_MS 1000

static void set_relay_port(struct resident *r, struct ovnha_relay_port wanted)
{
    const struct ovnha_settings *settings = &r->context->params.settings;
    struct resident_reachability *self = r->reachability;
    struct resident_port *last = &self->port[self->n_ports > 0 ? self->n_ports - 1 : 0];

    if (self->n_ports > 0 && last->is_relay) {
        if (last->number == wanted.number &&
            ovnha_port_is_tls(last) == (wanted.protocol == OVNHA_SSL)) {
            return;
        }
        ovnha_attempts_reset(last);
        ovnha_verdict_reset(last);
        self->n_ports--;
    }
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (settings->db[i].database == ovnha_database_find("sb")) {
            ovnha_ports_add(r, i, wanted.protocol, wanted.number, true);
        }
    }
}

/* The port counts while any node has such a relay, so that the active node notices the
 * loss of its own. */
void ovnha_relay_port_follow(struct resident *r)
{
    struct resident_reachability *self = r->reachability;

    if (ovnha_deadline_passed(self->relay_due, ovnha_now())) {
        const struct ovnha_relay_ports own =
            ovnha_relay_ports_find(r->context->params.ovn_rundir);

        self->relay_due = ovnha_deadline_after(ovnha_now(), RELAY_LOOK_MS);
        self->relay = own.n > 0 ? own.port[0] : (struct ovnha_relay_port){.number = 0};
        set_relay_port(r, own.n > 0 ? self->relay : ovnha_reports_relay(r));
        ovnha_reports_compare_relays(r);
    }
}
