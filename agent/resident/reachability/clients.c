/* SPDX-License-Identifier: Apache-2.0 */
/* On the active node: watches the real clients of a port. */
#include "private.h"

/* Listing the sessions takes the kernel some milliseconds. */
#define CALM_MS 5000

void ovnha_watch_stop(struct resident_client_watch *watch)
{
    ovnha_arrivals_close(watch->arrivals);
    watch->arrivals = NULL;
}

static void check(const struct resident *r, struct resident_port *port)
{
    struct resident_client_watch *watch = &port->verdict.watch;

    if (!watch->arrivals) {
        return;
    }
    const struct ovnha_clients_seen seen = ovnha_arrivals_check(watch->arrivals);

    watch->seen = seen;
    watch->arrived_at = seen.has_new ? ovnha_now() : watch->arrived_at;
    watch->due = ovnha_deadline_after(ovnha_now(), CALM_MS);
    ovnha_port_note_use(r, port, seen.has_any);
}

void ovnha_watch_restart(const struct resident *r, struct resident_port *port)
{
    check(r, port);
    ovnha_watch_stop(&port->verdict.watch);
    port->verdict.watch.seen = (struct ovnha_clients_seen){.has_new = false};
}

/* A port is watched until its first client, and while any port fails. */
void ovnha_watch_run(const struct resident *r, struct resident_port *port, bool is_wanted,
                     bool is_urgent)
{
    struct resident_client_watch *watch = &port->verdict.watch;

    if (!is_wanted && port->was_used) {
        ovnha_watch_stop(watch);
        return;
    }
    if (!watch->arrivals) {
        watch->arrivals = ovnha_arrivals_open(ovnha_instance_settings(r)->master_ip,
                                              port->number, ovnha_port_is_tls(port));
    }
    if (is_urgent || ovnha_deadline_passed(watch->due, ovnha_now())) {
        check(r, port);
    }
}
