/* SPDX-License-Identifier: Apache-2.0 */
/* Recommends relays from the number of Southbound clients and the size of the database.
 */
#include "doctor.h"

/* After a role change, the active server sends the database to one client after the
 * other. Open vSwitch 3.1 needs about a minute for 1,000 MB if the clients monitor
 * everything. */
#define MANY_MB 1000

/* The relays themselves, the replicas and ovn-northd account for some sessions. */
#define MANY_SESSIONS 20

static const struct ovnha_overview_db *
find_active_southbound(const struct ovnha_overview *all)
{
    for (size_t i = 0; i < all->n_nodes; i++) {
        const struct ovnha_overview_db *sb = ovnha_overview_db(&all->node[i], "sb");

        if (sb && all->node[i].serving) {
            return sb;
        }
    }
    return NULL;
}

bool ovnha_doctor_is_southbound_relay(const struct ovnha_cli_resource *resource)
{
    return ovnha_is(resource->type, "ovn-relay") &&
           !ovnha_is(ovnha_cli_pairs_get(&resource->params, "database"),
                     "OVN_Northbound");
}

static const char *find_relay(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        if (ovnha_doctor_is_southbound_relay(&cluster->resource[i])) {
            return cluster->resource[i].id;
        }
    }
    return NULL;
}

void ovnha_check_relays(const struct ovnha_doctor_facts *facts,
                        struct ovnha_findings *findings)
{
    const struct ovnha_overview_db *sb = find_active_southbound(facts->all);
    const char *relay = find_relay(facts->cluster);

    if (!sb || sb->sessions < MANY_SESSIONS || sb->bytes < MANY_MB * MB / sb->sessions) {
        return;
    }
    ovnha_say(
        findings, OVNHA_FINE,
        "%lld clients are connected directly to the Southbound database of %.1f MB: "
        "after a failover or switchover, each of them loads it again, and the server "
        "answers no other client meanwhile",
        (long long)sb->sessions, (double)sb->bytes / MB);
    if (relay) {
        ovnha_advise(findings,
                     "connect the chassis to the relay %s: see \"Large sites\" in "
                     "doc/topologies.md",
                     relay);
    } else {
        ovnha_advise(findings,
                     "add relays and connect the chassis to them, unless you need "
                     "RBAC: see \"Large sites\" in doc/topologies.md");
    }
}
