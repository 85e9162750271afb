/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the relays and their addresses, and finds those that do not serve. */
#include "relays.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/view/relay.h"
#include "cli/view/vip.h"
#include "libovnha/base/shell_word.h"

static bool is_enabled_relay(const struct ovnha_cli_resource *resource)
{
    const char *role = ovnha_cli_meta(resource, "target-role");

    return ovnha_cli_is_relay(resource) && !(role && strcasecmp(role, "Stopped") == 0);
}

static const char *database_of(const struct ovnha_cli_resource *relay)
{
    const char *name = ovnha_cli_pairs_get(&relay->params, "database");

    return name && strcmp(name, "OVN_Northbound") == 0 ? "Northbound" : "Southbound";
}

/* `database` is NULL for the relays of both. */
static struct ovnha_relay_count count(const struct ovnha_cli_cluster *cluster,
                                      const char *database)
{
    struct ovnha_relay_count total = {0, 0};

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *relay = &cluster->resource[i];

        if (!is_enabled_relay(relay) ||
            (database && strcmp(database_of(relay), database) != 0)) {
            continue;
        }
        total.n_running += relay->n_on;
        for (size_t k = 0; k < relay->n_on; k++) {
            total.n_cut_off += ovnha_cli_is_cut_off(cluster, relay->id, relay->on[k]);
        }
    }
    return total;
}

static bool has_only_interconnection(const struct ovnha_cli_resource *db)
{
    const char *names = ovnha_cli_pairs_get(&db->params, "databases");

    return names && strncmp(names, "ic-", strlen("ic-")) == 0 && !strstr(names, " nb") &&
           !strstr(names, " sb");
}

/* A saved configuration has no DC, and no status. */
static bool may_have_relays(const struct ovnha_overview *o)
{
    return o->cluster_known && o->cluster.dc[0] &&
           !has_only_interconnection(o->cluster.db);
}

struct ovnha_relay_count ovnha_count_relays(const struct ovnha_overview *o)
{
    return may_have_relays(o) ? count(&o->cluster, NULL)
                              : (struct ovnha_relay_count){0, 0};
}

static void print_addresses(FILE *out, const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *relay)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];
        const char *address = ovnha_cli_relay_address(cluster, one, relay);

        if (address && one->n_on > 0) {
            fprintf(out, "relay ip     %s on %s (%s)\n", address, one->on[0], one->id);
        } else if (address) {
            fprintf(out, "relay ip     %s is stopped (%s)\n", address, one->id);
        }
    }
}

void ovnha_print_relays(FILE *out, const struct ovnha_overview *o)
{
    for (size_t i = 0; may_have_relays(o) && i < o->cluster.n_resources; i++) {
        const struct ovnha_cli_resource *relay = &o->cluster.resource[i];

        if (!is_enabled_relay(relay)) {
            continue;
        }
        fprintf(out, "relay        %s %s", relay->id,
                relay->n_on > 0 ? "on" : "is stopped");
        for (size_t k = 0; k < o->cluster.n_nodes; k++) {
            if (ovnha_cli_runs_on(relay, o->cluster.node[k].name)) {
                fprintf(out, " %s", o->cluster.node[k].name);
            }
        }
        fputc('\n', out);
        print_addresses(out, &o->cluster, relay);
    }
}

static void advise(struct ovnha_findings *f, const struct ovnha_cli_resource *relay,
                   const char *node)
{
    const char *directory = ovnha_cli_pairs_get(&relay->params, "ovn_logdir");

    ovnha_advise(f,
                 "check that %cb_db and the TLS files of %s match the databases; on %s: "
                 "tail %s/relay-%s.log",
                 database_of(relay)[0] == 'N' ? 'n' : 's', relay->id, node,
                 OVNHA_SHELL(directory && directory[0] ? directory : "/var/log/ovn"),
                 OVNHA_SHELL(relay->id));
}

static void find_all_lost(struct ovnha_findings *f,
                          const struct ovnha_cli_resource *relay,
                          struct ovnha_relay_count total)
{
    ovnha_findings_add(
        f, OVNHA_CRITICAL, OVNHA_FINDING_RELAYS_LOST, "",
        "no %s relay %s: the clients of %s are not served", database_of(relay),
        total.n_running > 0 ? "has the database" : "is running", relay->id);
    if (relay->n_on > 0) {
        advise(f, relay, relay->on[0]);
    } else {
        ovnha_advise(f, "to find out why %s is stopped: crm_mon -1 -rf", relay->id);
    }
}

static void find_cut_off(struct ovnha_findings *f,
                         const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_resource *relay)
{
    for (size_t k = 0; k < relay->n_on; k++) {
        if (ovnha_cli_is_cut_off(cluster, relay->id, relay->on[k])) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_RELAY_CUT_OFF,
                               relay->on[k], "the relay %s on %s has no %s database",
                               relay->id, relay->on[k], database_of(relay));
            advise(f, relay, relay->on[k]);
        }
    }
}

static void find_stopped(struct ovnha_findings *f,
                         const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_resource *relay)
{
    for (size_t k = 0; k < cluster->n_nodes; k++) {
        const struct ovnha_cli_node *node = &cluster->node[k];

        if (ovnha_cli_is_relay_at_virtual_ip(relay) && node->online &&
            ovnha_cli_role_runs(node->role) && !ovnha_cli_runs_on(relay, node->name)) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_RELAY_STOPPED, node->name,
                               "the relay %s is not running on %s, which cannot serve "
                               "chassis at the virtual IP",
                               relay->id, node->name);
            ovnha_advise(f, "look for a ban or a failure: crm_mon -1 -rfL");
        }
    }
}

static void find_stopped_addresses(struct ovnha_findings *f,
                                   const struct ovnha_cli_cluster *cluster,
                                   const struct ovnha_cli_resource *relay)
{
    enum ovnha_severity severity = OVNHA_CRITICAL;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        if (cluster->resource[i].n_on > 0 &&
            ovnha_cli_relay_address(cluster, &cluster->resource[i], relay)) {
            severity = OVNHA_WARNING; /* chassis have a list of the addresses */
        }
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];
        const char *address = ovnha_cli_relay_address(cluster, one, relay);

        if (address && one->n_on == 0) {
            ovnha_findings_add(f, severity, OVNHA_FINDING_RELAY_ADDRESS_DOWN, "",
                               "no node has the relay address %s", address);
            ovnha_advise(f, "to find out why %s is stopped: crm_mon -1 -rfL", one->id);
        }
    }
}

void ovnha_find_lost_relays(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    for (size_t i = 0; may_have_relays(o) && i < o->cluster.n_resources; i++) {
        const struct ovnha_cli_resource *relay = &o->cluster.resource[i];

        if (!is_enabled_relay(relay)) {
            continue;
        }
        const struct ovnha_relay_count total = count(&o->cluster, database_of(relay));

        if (total.n_cut_off == total.n_running) {
            find_all_lost(f, relay, total);
        } else {
            find_cut_off(f, &o->cluster, relay);
            find_stopped(f, &o->cluster, relay);
            find_stopped_addresses(f, &o->cluster, relay);
        }
    }
}
