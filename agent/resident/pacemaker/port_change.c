/* SPDX-License-Identifier: Apache-2.0 */
/* Orders the operations of all nodes when a replication port passes to another database.
 *
 * A replica's server reconnects by itself, and makes itself active if it reaches the
 * wrong database.  The active node therefore announces the change, and waits until its
 * replicas confirm that they are held.  They connect again when the announcement ends. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/listeners/port_check.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "libovnha/rules/connections.h"
#include "libovnha/rules/replica_port.h"

#define JOB_MS   10000
#define RETRY_MS 1000

/*
 * The active node.
 */

/* The open replication port of database `i` if it belongs to another one now, or 0. */
static uint16_t reassigned_port(const struct resident *r, size_t i)
{
    struct ovnha_connection open;

    ovnha_connection_parse_target(ovnha_instance_facts(r)->memory.remote[i], &open);
    for (size_t k = 0; open.is_listener && k < ovnha_instance_settings(r)->n_dbs; k++) {
        const struct ovnha_db_params *db = ovnha_params_of_db(&r->context->params, k);

        if (k != i && (open.port == db->replication_port || open.port == db->port ||
                       open.port == db->privileged_port)) {
            return open.port;
        }
    }
    return 0;
}

static bool waits_for_replicas(struct resident *r, struct resident_call *call)
{
    struct ovnha_port_wait_facts facts = {.due = call->ports_due,
                                          .patience = call->patience,
                                          .n_voters = ovnha_sync_record(r)->voters.n};

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const uint16_t port = reassigned_port(r, i);

        facts.port = facts.port ? facts.port : port;
        facts.has_connection |= port && ovnha_port_has_connection(port);
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        facts.n_present += peer->state.present;
        facts.n_held += peer->state.present && peer->beat.changes_ports;
    }
    if (facts.port && !facts.due && ovnha_view_await(r) == OVNHA_UNKNOWN) {
        return true;
    }
    facts.may_announce = facts.port && !facts.due && ovnha_resident_is_managed(r);
    if (facts.may_announce) {
        qb_log(LOG_NOTICE, "waiting for the replicas to disconnect from port %d",
               facts.port);
    }
    return ovnha_port_change_waits(&facts, ovnha_now(), &call->ports_due);
}

/*
 * A replica.
 */

static bool is_announced(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return active && active->state.present && active->beat.changes_ports;
}

static bool begin_job(struct resident *r, enum ovnha_action action)
{
    return ovnha_resident_is_managed(r) &&
           ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, action, JOB_MS, NULL);
}

/* The first job holds the servers and forgets their source.  The second one finds it. */
void ovnha_pacemaker_follow_port_change(struct resident *r)
{
    struct resident_calls *calls = &r->pacemaker->calls;
    const struct ovnha_port_change_facts facts = {
        .is_announced = is_announced(r),
        .was_following = calls->follows_port_change,
        .has_source = ovnha_instance_facts(r)->memory.promoted[0] != '\0',
        .has_job = ovnha_pacemaker_job(r) != RESIDENT_IDLE,
        .peer_serves = ovnha_resident_serving_peer(r) != NULL};
    const struct ovnha_port_change_plan plan = ovnha_port_change_decide(&facts);

    calls->is_held_for_ports = plan.is_held;
    calls->follows_port_change = plan.is_following;
    if (!plan.disconnects && !plan.reconnects) {
        calls->port_job_due = 0;
    } else if (ovnha_deadline_passed(calls->port_job_due, ovnha_now()) &&
               ovnha_resident_may_begin(r) &&
               begin_job(r, plan.disconnects ? OVNHA_LOAD_LATER : OVNHA_POST_PROMOTE)) {
        qb_log(LOG_NOTICE, "%s for a change of the active node's ports",
               plan.disconnects ? "disconnecting" : "reconnecting");
        calls->port_job_due = ovnha_deadline_after(ovnha_now(), RETRY_MS);
    }
}

/*
 * Both.
 */

bool ovnha_pacemaker_waits_for_ports(struct resident *r, struct resident_call *call)
{
    if (call->operation.action != OVNHA_RELOAD &&
        call->operation.action != OVNHA_MONITOR) {
        return false;
    }
    if (ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE) {
        return waits_for_replicas(r, call);
    }
    return r->pacemaker->calls.is_held_for_ports &&
           !ovnha_deadline_passed(call->patience, ovnha_now());
}
