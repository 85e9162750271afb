/* SPDX-License-Identifier: Apache-2.0 */
/* Measures what a replica's server computes while a gate's clients wait for it.
 *
 * The active node names the round with which the replica is late, and the replica reports
 * the CPU time that its server has used since then.  libovnha/protocol/gate_coverage.h
 * tells from that whether the server is occupied with other work, such as a compaction.
 */
#include "private.h"

#include <ovnha/cpu_clock.h>

#include "agent/resident/instance.h"

/* A heartbeat can be half a second late. */
#define HEARD_MS (BEAT_MS + BEAT_MS / 2)

bool ovnha_peer_is_heard(const struct resident_peer *peer)
{
    return peer->state.present &&
           !ovnha_deadline_passed(peer->beat.at + HEARD_MS, ovnha_now());
}

static int64_t find_late_round(const struct resident *r, size_t i)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return active && ovnha_peer_is_heard(active) ? active->beat.late_round[i] : 0;
}

bool ovnha_peers_delays_clients(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (find_late_round(r, i)) {
            return true;
        }
    }
    return false;
}

static void time_late_round(struct resident *r, size_t i)
{
    struct resident_computation *computed = &r->peers->beat.computed[i];
    uint64_t *from_ms = &r->peers->beat.computed_from_ms[i], used_ms;
    const int64_t round = find_late_round(r, i);

    if (!round ||
        !ovnha_cpu_clock_used(ovnha_instance_facts(r)->server[i].pid, &used_ms)) {
        *computed = (struct resident_computation){};
        return;
    }
    if (round != computed->round) {
        *from_ms = used_ms;
    }
    *computed = (struct resident_computation){round, (int64_t)(used_ms - *from_ms)};
}

void ovnha_peers_time_late_rounds(struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        time_late_round(r, i);
    }
}

json_t *ovnha_peers_computed_to_json(const struct resident *r)
{
    if (!ovnha_peers_delays_clients(r)) {
        return nullptr;
    }
    json_t *databases = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct resident_computation *computed = &r->peers->beat.computed[i];

        json_array_append_new(databases, json_pack("[I,I]", (json_int_t)computed->round,
                                                   (json_int_t)computed->ms));
    }
    return databases;
}

void ovnha_peers_take_late_rounds(struct resident *r, struct resident_peer *peer,
                                  const json_t *beat)
{
    const json_t *rounds =
        json_object_get(json_object_get(beat, "late-rounds"), ovnha_instance_node(r));
    const json_t *computed = json_object_get(beat, "computed");

    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        const json_t *pair = json_array_get(computed, i);

        peer->beat.late_round[i] = json_integer_value(json_array_get(rounds, i));
        peer->beat.computed[i] = (struct resident_computation){
            .round = json_integer_value(json_array_get(pair, 0)),
            .ms = json_integer_value(json_array_get(pair, 1))};
    }
    /* The next turn begins with a check that waits for the busy server. */
    ovnha_peers_time_late_rounds(r);
    if (rounds || computed) {
        ovnha_resident_wake(r);
    }
}
