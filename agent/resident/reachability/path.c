/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps what this node knows about its own path to the clients. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/peers.h"

/* A relay's sessions do not count: they may have come over any network, at any time. */
static bool was_reached(const struct resident_port *port)
{
    const struct ovnha_clients_seen *seen = &port->verdict.watch.seen;

    if (port->verdict.was_served) {
        return true;
    }
    return !port->is_relay && (seen->has_new || seen->has_live || seen->has_any);
}

static void set_path(struct resident_reachability *self, enum ovnha_client_path path)
{
    const bool was_lost = self->path == OVNHA_PATH_LOST;
    const bool is_lost = path == OVNHA_PATH_LOST;

    self->path = path;
    if (is_lost == was_lost) {
        return;
    }
    self->is_unsaved = true;
    qb_log(is_lost ? LOG_WARNING : LOG_NOTICE, "this node has %s its path to the clients",
           is_lost ? "lost" : "regained");
    for (size_t i = 0; i < self->n_ports && was_lost; i++) {
        self->port[i].lost_at = 0; /* the warning about each port ends too */
    }
}

void ovnha_path_update(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    struct ovnha_path_port ports[RESIDENT_PORTS_MAX];
    struct ovnha_path_facts facts = {
        .is_active = ovnha_resident_may_acknowledge(r) ||
                     ovnha_resident_phase(r) == RESIDENT_SERVING,
        .active_is_doubtful = ovnha_reports_active_is_doubtful(r),
        .n_ports = self->n_ports,
        .port = ports};

    for (size_t i = 0; i < self->n_ports; i++) {
        struct resident_port *port = &self->port[i];

        ports[i] = (struct ovnha_path_port){ovnha_reports_own_witness(r, port),
                                            port->is_newly_lost};
        port->is_newly_lost = false;
        facts.was_reached |= was_reached(port);
    }
    set_path(self, ovnha_client_path_after(self->path, &facts));
}

/* The recorded active node may have writes that the others lack, and the data comes
 * first. */
unsigned ovnha_path_impediment(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const char *self = ovnha_instance_node(r);
    const bool may_be_ahead =
        strcmp(record->active, self) == 0 || strcmp(record->attempt_node, self) == 0;

    return ovnha_impediment_if(r->reachability->path == OVNHA_PATH_LOST && !may_be_ahead,
                               OVNHA_LACKS_PATH);
}

json_t *ovnha_reachability_describe_path(const struct resident *r)
{
    return json_string(ovnha_client_path_name(r->reachability->path));
}

json_t *ovnha_reachability_list_paths(const struct resident *r)
{
    json_t *paths = json_object();

    json_object_set_new(paths, ovnha_instance_node(r),
                        ovnha_reachability_describe_path(r));
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        json_object_set_new(
            paths, ovnha_peers_at(r, p)->state.node,
            json_string(ovnha_client_path_name(ovnha_reports_path(r, p))));
    }
    return paths;
}
