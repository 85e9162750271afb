/* SPDX-License-Identifier: Apache-2.0 */
/* Composes the heartbeat. */
#include "agent/host/database/durable.h"
#include "agent/resident/messages.h"

#include "agent/host/listeners/client_wake.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/reporting/client_wait.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"
#include "libovnha/base/json_member.h"

/* Whether the clients of a gate would wait for this replica in vain. */
static bool stays_away(const struct resident *r)
{
    return ovnha_sync_has_withdrawn(r) || !ovnha_instance_can_replicate(r);
}

/* A node that has never seen its session could not tell that it has missed anything. */
static json_t *describe_witness(const struct resident *r)
{
    const uint64_t session = ovnha_membership_witness_session(r);
    const bool follows = ovnha_membership_quorum_obstacle(r) == OVNHA_FOLLOWS_QUORUM;

    if (!session && !ovnha_membership_witness(r)->shared) {
        return NULL;
    }
    return json_pack("{s:I,s:b}", "session", (json_int_t)session, "follows", follows);
}

static unsigned durable_databases(const struct resident *r)
{
    unsigned databases = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (ovnha_is_durable(r->context, i)) {
            databases |= 1U << i;
        }
    }
    return databases;
}

static bool serves_at_address(const struct resident *r)
{
    return ovnha_resident_may_acknowledge(r) &&
           ovnha_client_address_is_here(ovnha_instance_settings(r)->master_ip);
}

/* The members of a heartbeat that cannot wait for the next one. */
static json_t *make_urgent(const struct resident *r)
{
    return ovnha_json_object((const struct ovnha_json_member[]){
        {"serves", json_boolean(ovnha_resident_may_acknowledge(r))},
        {"failed", json_integer(ovnha_sync_failed_turn(r))},
        {"changes-ports", json_boolean(ovnha_pacemaker_changes_ports(r))},
        {"forgotten-role", json_boolean(ovnha_pacemaker_holds_role(r))},
        {"missing", ovnha_synchronous_missing_to_json(r)},
        {"stays-away", json_boolean(stays_away(r))},
        {"loading", json_boolean(ovnha_instance_is_loading(r))},
        {"late-rounds", ovnha_synchronous_late_rounds_to_json(r)},
        {"computed", ovnha_peers_computed_to_json(r)},
        {"asks-proof", json_boolean(ovnha_decision(r)->asks_for_proofs)},
        {"proof", json_boolean(ovnha_storage_has_proof(r))},
        {"claim", json_integer((json_int_t)ovnha_pacemaker_claim(r))},
        {"witness", describe_witness(r)},
        {NULL, NULL}});
}

void ovnha_resident_beat_with(struct resident *r, const char *key, json_t *value)
{
    const struct ovnha_client_wait wait = ovnha_clients_wait(r);
    json_t *beat = ovnha_json_object((const struct ovnha_json_member[]){
        {"at", json_integer(ovnha_now())},
        {"ineligible", json_boolean(ovnha_decision_memory(r)->is_ineligible)},
        {"northd-cold", json_boolean(ovnha_instance_northd_is_cold(r))},
        {"relay-keys", ovnha_feeders_relay_keys(r)},
        {"busy", json_boolean(ovnha_roles_is_catching_up(r))},
        {"failure", ovnha_sync_failure(r)},
        {"storing", json_boolean(ovnha_sync_is_storing(r))},
        {"durable", json_integer(durable_databases(r))},
        {"flushed", json_boolean(ovnha_storage_is_flushed(r))},
        {"reach", ovnha_reachability_to_json(r)},
        {"unmanaged", json_boolean(ovnha_view_is_unmanaged(r))},
        {"clients-wait", json_boolean(wait.awaited)},
        {"waited-ms", wait.awaited ? json_integer(ovnha_now() - wait.since) : NULL},
        {"journal", ovnha_journal_tell(r)},
        {"has-address", json_boolean(serves_at_address(r))},
        {"rival", json_boolean(ovnha_view_has_rival(r))},
        {NULL, NULL}});

    ovnha_peers_send_beat(r,
                          ovnha_json_object((const struct ovnha_json_member[]){
                              {"beat", beat}, {key, value}, {NULL, NULL}}),
                          make_urgent(r));
}

void ovnha_resident_tell_beat(struct resident *r)
{
    ovnha_resident_beat_with(r, NULL, NULL);
}

/* A daemon that is about to exit may send no other heartbeat. */
static bool has_last_events(const struct resident *r)
{
    return ovnha_core_is_exiting(r) && ovnha_journal_has_news(r);
}

void ovnha_messages_tell_changes(struct resident *r)
{
    json_auto_t *urgent = make_urgent(r);

    if (!ovnha_peers_has_told(r, urgent) || has_last_events(r)) {
        ovnha_resident_tell_beat(r);
    }
}
