/* SPDX-License-Identifier: Apache-2.0 */
/* Sends messages to the daemons' group, and remembers what the last ones said. */
#include "private.h"

#include <string.h>

/* Without it, replicas would assume that a dead container's servers still acknowledge
 * writes, and withdraw. */
static void set_last_beat(const struct resident *r)
{
    if (r->cluster->ops->group_set_will) {
        r->cluster->ops->group_set_will(r->peers->group,
                                        json_pack("{s:{s:i,s:b,s:[],s:{}}}", "beat", "at",
                                                  0, "serves", false, "streams", "late"));
    }
}

enum ovnha_result ovnha_peers_join(struct resident *r,
                                   const struct ovnha_group_callbacks *callbacks,
                                   struct ovnha_err *err)
{
    const enum ovnha_result result =
        r->cluster->ops->group_join(r->cluster, ovnha_instance_settings(r)->resource,
                                    callbacks, r, &r->peers->group, err);

    if (result == OVNHA_OK) {
        set_last_beat(r);
    }
    return result;
}

void ovnha_peers_leave(struct resident *r)
{
    ovnha_task_abandon(&r->peers->placement.task);
    r->cluster->ops->group_leave(r->peers->group);
}

enum ovnha_result ovnha_peers_send_state(struct resident *r, json_t *message,
                                         struct ovnha_err *err)
{
    r->peers->told_serving = json_is_true(json_object_get(message, "serving"));
    return r->cluster->ops->group_send(r->peers->group, message, err);
}

static json_t *streams_to_json(const struct resident *r)
{
    json_t *streams = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(streams,
                              json_pack("[s,I]", r->peers->beat.stream[i].name,
                                        (json_int_t)r->peers->beat.stream[i].read));
    }
    return streams;
}

static bool has_lag_to_tell(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].lag.entry[0]) {
            return true;
        }
    }
    return false;
}

/* Replicas need them before Pacemaker's notification. */
static bool has_new_listeners(const struct resident *r)
{
    const struct ovnha_memory *memory = &ovnha_instance_facts(r)->memory;

    return memory->role == OVNHA_ROLE_ACTIVE &&
           memcmp(r->peers->beat.told_listeners, memory->remote, sizeof memory->remote) !=
               0;
}

void ovnha_peers_send_beat(struct resident *r, json_t *message, json_t *urgent)
{
    json_t *beat = json_object_get(message, "beat");

    json_object_update(beat, urgent);
    ovnha_peers_report_lags(r, beat);
    json_object_update_new(beat,
                           json_pack("{s:o,s:b,s:o,s:O*}", "streams", streams_to_json(r),
                                     "gated", ovnha_peers_lag_never_bars(r), "listeners",
                                     ovnha_peers_listeners_to_json(r), "writes",
                                     r->peers->periods.report));
    json_object_set(beat, "addresses", ovnha_peers_own_sources(r));
    ovnha_peers_announce_table_tls(r, beat);
    memcpy(r->peers->beat.told_listeners, ovnha_instance_facts(r)->memory.remote,
           sizeof r->peers->beat.told_listeners);
    r->peers->beat.told_lag = has_lag_to_tell(r);
    json_decref(r->peers->beat.told);
    r->peers->beat.told = urgent;
    if (!r->peers->beat.unheard_since) {
        r->peers->beat.unheard_since = ovnha_now();
    }
    r->cluster->ops->group_try_send(r->peers->group, message);
}

ovnha_msec ovnha_peers_heard_at(const struct resident *r)
{
    return r->peers->beat.heard_at;
}

ovnha_msec ovnha_peers_silent_at(const struct resident *r)
{
    const ovnha_msec since = r->peers->beat.unheard_since;
    const bool is_silent = since && ovnha_deadline_passed(since + BEAT_MS, ovnha_now());

    return is_silent ? ovnha_now() : r->peers->beat.silent_at;
}

bool ovnha_peers_has_told(const struct resident *r, const json_t *urgent)
{
    return json_equal(r->peers->beat.told, urgent) &&
           r->peers->beat.told_lag == has_lag_to_tell(r) && !has_new_listeners(r);
}
