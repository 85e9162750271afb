/* SPDX-License-Identifier: Apache-2.0 */
/* Recommends relays for a large site, and checks their protocol. */
#include "doctor.h"

#include <string.h>

#include "agent/base/relay_params.h"
#include "cli/view/relay.h"
#include "libovnha/base/text_match.h"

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

static const char *get_parameter(const char *name, void *pairs)
{
    return ovnha_cli_pairs_get(pairs, name);
}

static bool is_loopback(const char *address)
{
    return ovnha_starts_with(address, "127.") || strcmp(address, "::1") == 0;
}

/* The relay can also reach such a database through a plain listener on its own host. */
static bool database_has_tls(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_relay_params *relay)
{
    struct ovnha_params params;

    ovnha_cli_params(cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        const struct ovnha_db_settings *db = &params.settings.db[i];

        if (db->database == relay->database && db->protocol == OVNHA_SSL) {
            return true;
        }
    }
    return strstr(relay->source, "ssl:") != nullptr;
}

void ovnha_check_relay_tls(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    for (size_t i = 0; i < facts->cluster->n_resources; i++) {
        const struct ovnha_cli_resource *resource = &facts->cluster->resource[i];
        struct ovnha_cli_pairs pairs = resource->params;
        struct ovnha_relay_params relay;

        if (!ovnha_cli_is_relay(resource)) {
            continue;
        }
        ovnha_relay_params_parse_leniently(get_parameter, &pairs, &relay);
        const bool is_open = relay.protocol == OVNHA_TCP && !is_loopback(relay.address);

        if (is_open && database_has_tls(facts->cluster, &relay)) {
            ovnha_say(findings, OVNHA_WARNING,
                      "%s uses TLS, but relay %s does not: any host that reaches port %u "
                      "can write without a certificate",
                      relay.database->schema, resource->id, relay.port);
            ovnha_advise(findings, "give its clients certificates, then");
            ovnha_run(findings, OVNHA_RESTART_IN_TURN, "--resource", resource->id,
                      "--set", "protocol=ssl");
        }
    }
}
