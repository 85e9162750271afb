/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the virtual address, and of how it follows the active. */
#include "doctor.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/endpoint.h>
#include <ovnha/role.h>
#include <ovnha/spawn.h>

#include "cli/view/judge_address.h"
#include "cli/view/judge_listeners.h"
#include "cli/view/relay.h"
#include "cli/view/vip.h"
#include "libovnha/base/cleanup.h"

/* A master_ip that is not an address is rejected by the agent, and no resource can
 * provide it. */
void ovnha_check_vip(const struct ovnha_doctor_facts *facts,
                     struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const struct ovnha_cli_resource *there = ovnha_cli_vip(facts->cluster);
    const char *address = ovnha_doctor_parameter(db, "master_ip");
    char canonical[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    if (!ovnha_cli_is_true(ovnha_doctor_parameter(db, "listen_on_master_ip_only")) ||
        ovnha_addr_parse(address, canonical, &family, NULL) != OVNHA_OK ||
        (there && ovnha_cli_has_master_ip(facts->cluster, there))) {
        return;
    }
    if (there) {
        const char *other = ovnha_doctor_parameter(there, "ip");

        ovnha_say(findings, OVNHA_WARNING,
                  "master_ip is %s, but the virtual IP is %s (resource %s): clients "
                  "cannot connect",
                  address, other, there->id);
        ovnha_by_either_address(findings, db->id, address, there->id, other);
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "no resource manages the virtual IP %s (master_ip): another program, such "
              "as keepalived, must keep it on the active node",
              address);
    ovnha_by_pcs(
        findings,
        "if no program does: pcs resource create %s-vip ocf:heartbeat:IPaddr2 ip=%s op monitor "
        "interval=10s",
        db->id, address);
    ovnha_by_crm(
        findings,
        "if no program does: crm configure primitive %s-vip ocf:heartbeat:IPaddr2 params ip=%s op "
        "monitor interval=10s",
        db->id, address);
}

void ovnha_check_vip_colocation(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *address = ovnha_cli_vip(facts->cluster);
    const char *clone = ovnha_cli_top_of(facts->cluster->db);

    if (!address || address->with_promoted) {
        return;
    }
    ovnha_say(findings, OVNHA_CRITICAL,
              "%s is not colocated with the active role: the virtual IP can run on a "
              "node that does not serve clients",
              address->id);
    ovnha_by_pcs(findings,
                 "pcs constraint colocation add %s with Promoted %s score=INFINITY",
                 ovnha_cli_top_of(address), clone);
    ovnha_by_crm(findings,
                 "crm configure colocation %s-with-promoted inf: %s %s:Promoted",
                 address->id, ovnha_cli_top_of(address), clone);
}

void ovnha_check_vip_colocation_score(const struct ovnha_doctor_facts *facts,
                                      struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *address = ovnha_cli_vip(facts->cluster);

    for (size_t i = 0; address && i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *c = &cluster->colocation[i];

        if (ovnha_cli_is_named(address, c->resource) &&
            ovnha_cli_is_named(cluster->db, c->with) &&
            ovnha_is(c->with_role, OVNHA_WORD_PROMOTED) && c->score[0] &&
            labs(ovnha_cli_score(c->score)) < OVNHA_CLI_INFINITE) {
            ovnha_say(findings, OVNHA_WARNING,
                      "colocation constraint %s of %s with the active role has the "
                      "score %s instead of INFINITY: the virtual IP can stay on the old "
                      "node when the role moves",
                      c->id, address->id, c->score);
            ovnha_by_pcs(findings,
                         "pcs constraint delete %s; pcs constraint colocation add %s "
                         "with Promoted %s score=INFINITY",
                         c->id, ovnha_cli_top_of(address), ovnha_cli_top_of(cluster->db));
            ovnha_by_crm(findings, "crm configure edit %s (score inf:)", c->id);
        }
    }
}

/* The lock does not apply to clones, so the role leaves without the address. */
static void check_shutdown_lock(const struct ovnha_cli_cluster *cluster,
                                struct ovnha_findings *findings)
{
    if (!ovnha_cli_vip(cluster) ||
        !ovnha_cli_is_true(ovnha_cli_cluster_property(cluster, "shutdown-lock", ""))) {
        return;
    }
    ovnha_say(
        findings, OVNHA_CRITICAL,
        "shutdown-lock is set: when the active node shuts down, the virtual IP stays "
        "locked to it, and clients are not served");
    ovnha_by(findings, OVNHA_SET_PROPERTY, "shutdown-lock", "false");
}

void ovnha_check_vip_held(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *address = ovnha_cli_vip(cluster);
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    check_shutdown_lock(cluster, findings);
    ovnha_find_address_conflict(findings, OVNHA_CRITICAL, cluster);
    /* The checks "maintenance" and "vip-colocation" report these. */
    if (address && (!address->managed || !address->with_promoted)) {
        return;
    }
    if (active && active->hold.effect != OVNHA_HOLD_NONE) {
        ovnha_find_hold(findings, OVNHA_CRITICAL, active);
    }
    ovnha_find_holds(findings, cluster);
}

static bool starts_after_promotion(const struct ovnha_cli_cluster *cluster,
                                   const struct ovnha_cli_resource *address,
                                   const struct ovnha_cli_order *order)
{
    return ovnha_cli_is_named(cluster->db, order->first) &&
           ovnha_cli_is_named(address, order->then) &&
           ovnha_is(order->first_action, "promote");
}

static void reverse_order(const struct ovnha_cli_order *order,
                          struct ovnha_findings *findings)
{
    ovnha_say(findings, OVNHA_WARNING,
              "ordering constraint %s starts %s after the promotion: despite "
              "requires=quorum, clients can wait until a lost node is fenced",
              order->id, order->then);
    ovnha_by_pcs(findings,
                 "pcs constraint delete %s && pcs constraint order start %s then promote "
                 "%s kind=Optional",
                 order->id, order->then, order->first);
    ovnha_by_crm(findings,
                 "crm configure delete %s && crm configure order %s Optional: %s:start "
                 "%s:promote",
                 order->id, order->id, order->then, order->first);
}

/* No order is needed: only a promoted copy listens. */
void ovnha_check_vip_order(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *address = ovnha_cli_vip(cluster);

    for (size_t i = 0; address && i < cluster->n_orders; i++) {
        const struct ovnha_cli_order *order = &cluster->order[i];

        if (ovnha_cli_is_named(address, order->first) &&
            ovnha_cli_is_named(cluster->db, order->then) &&
            ovnha_is(order->kind, "Mandatory")) {
            ovnha_say(findings, OVNHA_WARNING,
                      "ordering constraint %s is mandatory, so Pacemaker demotes %s "
                      "whenever %s stops or restarts",
                      order->id, cluster->db->id, address->id);
            ovnha_by(findings, OVNHA_DELETE_CONSTRAINT, order->id);
        } else if (starts_after_promotion(cluster, address, order) &&
                   ovnha_doctor_follows_quorum(facts)) {
            reverse_order(order, findings);
        }
    }
}

void ovnha_check_order_action(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *address = ovnha_cli_vip(facts->cluster);

    for (size_t i = 0; address && i < cluster->n_orders; i++) {
        const struct ovnha_cli_order *order = &cluster->order[i];

        if (ovnha_cli_is_named(cluster->db, order->first) &&
            ovnha_cli_is_named(address, order->then) &&
            !ovnha_is(order->first_action, "promote") &&
            !ovnha_is(order->first_action, "demote")) {
            ovnha_say(findings, OVNHA_WARNING,
                      "ordering constraint %s waits for the start of %s instead of its "
                      "promotion: %s can be up on a node that does not accept writes",
                      order->id, cluster->db->id, address->id);
            ovnha_by(findings, OVNHA_DELETE_CONSTRAINT, order->id);
        }
    }
}

/* Pacemaker records a reload as a start, and therefore promotes the instance again. */
void ovnha_check_vip_restart(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *address = ovnha_cli_vip(cluster);

    if (ovnha_doctor_follows_quorum(facts)) {
        return; /* ovnha_check_vip_order() rejects this order of any kind */
    }
    for (size_t i = 0; address && i < cluster->n_orders; i++) {
        const struct ovnha_cli_order *order = &cluster->order[i];

        if (starts_after_promotion(cluster, address, order) &&
            ovnha_is(order->kind, "Mandatory")) {
            ovnha_say(findings, OVNHA_FINE,
                      "ordering constraint %s is mandatory, so Pacemaker can stop %s for "
                      "seconds when a parameter of %s changes, even without a restart",
                      order->id, address->id, cluster->db->id);
            ovnha_advise(findings, "give it kind=Optional, or delete it");
            ovnha_by(findings, OVNHA_DELETE_CONSTRAINT, order->id);
        }
    }
}

static bool is_true_by_default(const char *metadata, const char *parameter)
{
    static const char attribute[] = " default=\"";
    const char *element = strstr(metadata, parameter);
    const char *value = element ? strstr(element, attribute) : NULL;

    return value && value[strlen(attribute)] == 't';
}

/* The defaults depend on the version of resource-agents, and on the distribution. */
void ovnha_doctor_look_at_address_agent(struct ovnha_doctor_host *host)
{
    static const char *const argv[] = {"crm_resource", "--show-metadata",
                                       "ocf:heartbeat:IPaddr2", NULL};
    OVNHA_AUTO_FREE char *text = NULL;

    if (ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &text,
                            (size_t)256 * 1024, ovnha_deadline_after(ovnha_now(), 5000),
                            NULL) == OVNHA_OK) {
        host->address_needs_carrier = is_true_by_default(text, "\"check_link_status\"");
        host->address_is_no_source = is_true_by_default(text, "\"lvs_ipv6_addrlabel\"");
    }
}

static bool is_in_force(const struct ovnha_cli_resource *address, const char *name,
                        bool by_default)
{
    const char *value = ovnha_cli_pairs_get(&address->params, name);

    return value ? ovnha_cli_is_true(value) : by_default;
}

void ovnha_check_address_agent(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *findings)
{
    for (size_t i = 0; i < facts->cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &facts->cluster->resource[i];
        const bool floats = ovnha_is_relay_address(facts->cluster, one);
        const char *expiry = ovnha_cli_meta(one, "failure-timeout");

        if ((floats ||
             (ovnha_is(one->type, "IPaddr2") && ovnha_cli_is_vip(facts->cluster, one))) &&
            is_in_force(one, "check_link_status", facts->host.address_needs_carrier) &&
            !(expiry && ovnha_cli_msec(expiry) > 0)) {
            ovnha_say(
                findings, OVNHA_WARNING,
                "the failures of %s never expire: if all nodes lose their carrier, as "
                "when a switch restarts, it stays stopped until a cleanup",
                one->id);
            ovnha_by(findings, OVNHA_SET_META, one->id, "failure-timeout", "20s");
        }
        if (floats && strchr(ovnha_doctor_parameter(one, "ip"), ':') &&
            !is_in_force(one, "lvs_ipv6_addrlabel", facts->host.address_is_no_source) &&
            !ovnha_is(ovnha_cli_pairs_get(&one->params, "preferred_lft"), "0")) {
            ovnha_say(findings, OVNHA_WARNING,
                      "%s can become the source address of replication, which then ends "
                      "when that address moves; connections keep their source, so run "
                      "'ovnha switchover' after the change",
                      one->id);
            ovnha_by_parameter(findings, one->id, "preferred_lft", "0");
        }
    }
}
