/* SPDX-License-Identifier: Apache-2.0 */
/* The findings about what clients get. */
#include "service.h"

#include <string.h>

#include "cli/view/judge.h"
#include "cli/view/takeover.h"

static const char *find_standby(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->cluster.n_nodes; i++) {
        if (o->cluster.node[i].standby) {
            return o->cluster.node[i].name;
        }
    }
    return NULL;
}

/* A replica that could take over, and is not known to fail its clients too; or NULL. */
static const char *find_successor(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];
        const bool has_failed = node->gave_way[0] && !node->gave_way_earlier;

        if (node->has_lost_path || has_failed) {
            continue;
        }
        if (ovnha_cli_could_take_over(&o->cluster, node->seen)) {
            return node->name;
        }
    }
    return NULL;
}

/* The role cannot return to a node in standby, and only an administrator may end that. */
static void by_restoring_path(struct ovnha_findings *f, const struct ovnha_overview *o,
                              const struct ovnha_overview_node *node)
{
    const char *successor = find_successor(o);
    const char *standby = find_standby(o);

    if (successor) {
        ovnha_advise(
            f,
            "%.64s had lost its path to the clients; check its connection to their network, or move the role now",
            node->name);
        ovnha_run(f, OVNHA_SWITCH_OVER, successor);
    } else if (standby) {
        ovnha_advise(
            f,
            "repair the connection of %.64s to the clients' network, or let the role return",
            node->name);
        ovnha_run(f, OVNHA_END_STANDBY, standby);
    } else {
        ovnha_advise(f, "check the connection of %.64s to the clients' network",
                     node->name);
    }
}

static void find_unserved(struct ovnha_findings *f, const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node,
                          const struct ovnha_overview_db *db)
{
    const char *port = strrchr(db->service.address, ':');

    if (strcmp(db->service.state, "not-served") != 0 || !port) {
        return;
    }
    const size_t n = f->n;

    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NOT_SERVED, node->name,
                       "new %s clients are not served by %.64s on %.80s: %.240s",
                       db->name, node->name, db->service.address, db->service.error);
    ovnha_advise(
        f,
        "on %.64s, check %sthe firewall and the listener: nft list ruleset; ss -ltnp 'sport = %.6s'",
        node->name, strncmp(db->service.address, "ssl:", 4) == 0 ? "the TLS files, " : "",
        port);
    if (db->service.is_doubtful) {
        ovnha_advise(
            f,
            "connected clients are served, so try a new one from a client's host; "
            "if it fails, check on %.64s: nft list ruleset",
            node->name);
    }
    if (node->has_lost_path) {
        by_restoring_path(f, o, node);
    }
    if (node->has_unfit_tls && strncmp(db->service.address, "ssl:", 4) == 0) {
        ovnha_advise(f, "on %.64s, %s", node->name, node->tls_trouble);
    }
    if (db->service.lacks_address &&
        (node->seen->maintenance || o->cluster.maintenance_mode)) {
        ovnha_by_managing(f, &o->cluster, node->seen);
        ovnha_advise(f, "%.64s has lost the virtual IP; let Pacemaker restore it",
                     node->name);
    } else if (db->service.lacks_address) {
        ovnha_advise(f, "the next monitor restores the virtual IP on %.64s; to do so now",
                     node->name);
        ovnha_run(f, OVNHA_REFRESH, o->vip[0] ? o->vip : "VIP");
    } else if (db->service.is_overloaded) {
        ovnha_advise(f, "%s", OVNHA_SEE("Overloaded server"));
    } else if (db->service.is_relay) {
        ovnha_advise(
            f, "on %.64s, check the relay: crm_mon -1 -rf; tail /var/log/ovn/relay-*.log",
            node->name);
    }
    if (f->n > n) {
        f->finding[n].db = db->name;
    }
}

/* The outage lasts until the new active node is known to serve. */
static bool is_successor_unproven(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        for (size_t d = 0; o->node[i].serving && d < o->node[i].n_dbs; d++) {
            if (strcmp(o->node[i].db[d].service.state, "unknown") == 0) {
                return true;
            }
        }
    }
    return false;
}

/* A node that may not have the role needs no path. */
static enum ovnha_severity rate_lost_path(const struct ovnha_overview_node *node)
{
    return node->banned[0] ? OVNHA_FINE : OVNHA_WARNING;
}

static void find_gave_way(struct ovnha_findings *f, const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node)
{
    enum ovnha_severity severity = OVNHA_WARNING;
    const char *state = "it is promoted only if no other node can be";
    const bool lacks_route = ovnha_is_routing_error(node->gave_way);

    if (node->gave_way_earlier) {
        severity = OVNHA_FINE;
        state = "only its next promotion can show whether that is fixed";
    } else if (node->has_lost_path) {
        severity = rate_lost_path(node); /* its trial lasts beyond the outage */
    } else if (!node->gave_way_for_good && is_successor_unproven(o)) {
        severity = OVNHA_CRITICAL;
        state = "the new active node is being tried";
    }
    ovnha_findings_add(f, severity, OVNHA_FINDING_GAVE_WAY, node->name,
                       "%.64s did not serve clients on %s; %s", node->name,
                       node->gave_way, state);
    ovnha_advise(f, "on %.64s, check the firewall and any TLS files: nft list ruleset",
                 node->name);
    if (lacks_route) {
        ovnha_advise(f,
                     "check the connection of %.64s to the clients' network, then its "
                     "firewall: nft list ruleset",
                     node->name);
    }
    if (node->has_lost_path) {
        ovnha_advise(f, "check the connection of %.64s to the clients' network",
                     node->name);
    }
    if (node->has_unfit_tls) {
        ovnha_advise(f, "on %.64s, %s", node->name, node->tls_trouble);
    }
    if (node->gave_way_for_good) {
        ovnha_advise(f, "it has failed twice in a row; check its %s, then",
                     lacks_route ? "connection to the clients' network and its firewall"
                                 : "firewall and any TLS files");
        ovnha_run(f, OVNHA_RESTART_INSTANCE, o->top, node->name);
    }
}

/* The beginning of a finding about a replica's attempts. */
static const char *describe_service(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        for (size_t d = 0; d < o->node[i].n_dbs; d++) {
            if (strcmp(o->node[i].db[d].service.state, "served") == 0) {
                return "some clients are served, but ";
            }
        }
    }
    return "";
}

static void find_lost_path(struct ovnha_findings *f, const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node)
{
    if (ovnha_overview_is_active(o, node)) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_PORT_UNREACHABLE, node->name,
                           "%.64s had lost its path to the clients, and no other host "
                           "has reached it since its promotion",
                           node->name);
        by_restoring_path(f, o, node);
        return;
    }
    ovnha_findings_add(f, rate_lost_path(node), OVNHA_FINDING_PORT_UNREACHABLE,
                       node->name,
                       "%s%.64s can no longer use any client port, such as %s",
                       describe_service(o), node->name, node->lost_port);
    ovnha_advise(f,
                 "check the connection of %.64s to the clients' network; if it is meant "
                 "to have no access, %s",
                 node->name, OVNHA_SEE("Clients are not served"));
}

static void find_lost_port(struct ovnha_findings *f, const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node)
{
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_PORT_UNREACHABLE, node->name,
                       "%s%.64s can no longer use %s", describe_service(o), node->name,
                       node->lost_port);
    ovnha_advise(f,
                 "check the network and the firewalls, which may lock out other clients "
                 "too; if that is intended, this warning ends within an hour");
}

static void find_spare_port(struct ovnha_findings *f,
                            const struct ovnha_overview_node *node)
{
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_PORT_UNREACHABLE, node->name,
                       "the active role stays on %.64s: no client has used a port that "
                       "fails, %s",
                       node->name, node->spare_port);
    ovnha_advise(f, "check the firewall and the listener; if that is intended, this "
                    "warning ends within an hour");
}

void ovnha_find_unserved_clients(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        for (size_t d = 0; d < node->n_dbs; d++) {
            find_unserved(f, o, node, &node->db[d]);
        }
        if (node->stays[0]) {
            ovnha_findings_add(f, OVNHA_FINE, OVNHA_FINDING_ROLE_STAYS, node->name,
                               "the active role stays on %.64s: %s", node->name,
                               node->stays);
        }
        if (node->spare_port[0]) {
            find_spare_port(f, node);
        }
        if (node->has_lost_path) {
            find_lost_path(f, o, node);
        } else if (node->lost_port[0]) {
            find_lost_port(f, o, node);
        }
        if (node->gave_way[0] && !ovnha_overview_is_active(o, node)) {
            find_gave_way(f, o, node);
        }
    }
}
