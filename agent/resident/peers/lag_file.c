/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the replicas' lag in the runtime directory, so that the next daemon of the active
 * node continues the measurement. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/database/file_stamp.h"
#include "agent/resident/storage.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_LAG)

#define REPLICA_LAYOUT  "{s:s,s:b,s:o}"
#define DATABASE_LAYOUT "{s:s,s:I,s:I,s:I}"

/* "file" is the stamp of the database file if the replica has all of it, and else 0. */
static json_t *database_to_json(const struct resident *r, const struct resident_lag *lag,
                                size_t i)
{
    const uint64_t file = ovnha_file_stamp(ovnha_storage_file(r, i));
    const bool has_all = lag->db[i].held == ovnha_peers_stamp(r, i);

    return json_pack(DATABASE_LAYOUT, "stream", lag->stream[i], "ms",
                     (json_int_t)lag->db[i].ms, "unread", (json_int_t)lag->db[i].mark,
                     "file", (json_int_t)(has_all ? file : 0));
}

static json_t *replica_to_json(const struct resident *r, const struct resident_lag *lag)
{
    json_t *databases = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(databases, database_to_json(r, lag, i));
    }
    return json_pack(REPLICA_LAYOUT, "entry", lag->entry, "inherited", lag->is_inherited,
                     "databases", databases);
}

/* An outdated file only overestimates the lag, so a failure is ignored. */
void ovnha_peers_save_lags(const struct resident *r)
{
    json_auto_t *replicas = json_object();

    for (size_t p = 0; p < r->peers->n_peers; p++) {
        const struct resident_peer *peer = &r->peers->peer[p];

        if (peer->lag.entry[0]) {
            json_object_set_new(replicas, peer->state.node,
                                replica_to_json(r, &peer->lag));
        }
    }
    if (json_object_size(replicas) > 0) {
        (void)!ovnha_context_store(
            r->context, OVNHA_STATE_LAG,
            json_pack("{s:i,s:s,s:I,s:O}", "format", FORMAT, "generation",
                      ovnha_sync_record(r)->generation.uuid, "at",
                      (json_int_t)ovnha_now(), "replicas", replicas),
            JSON_COMPACT, NULL);
    }
}

void ovnha_peers_load_lags(struct resident *r)
{
    r->peers->earlier_lags = ovnha_context_load(r->context, OVNHA_STATE_LAG);
}

static bool recall_database(const struct resident *r, json_t *json, ovnha_msec at,
                            struct resident_lag *lag, size_t i)
{
    const uint64_t stamp = ovnha_peers_stamp(r, i);
    json_int_t ms, unread, file;
    const char *stream;

    if (json_unpack(json, DATABASE_LAYOUT, "stream", &stream, "ms", &ms, "unread",
                    &unread, "file", &file) != 0) {
        return false;
    }
    ovnha_text_copy(lag->stream[i], OVNHA_STREAM_SIZE, stream);
    if (file && (uint64_t)file == ovnha_file_stamp(ovnha_storage_file(r, i))) {
        ovnha_lag_begin(&lag->db[i], stamp);
    } else {
        ovnha_lag_continue(&lag->db[i], ovnha_lag_add_gap(ms, at, ovnha_now()),
                           (uint64_t)unread);
    }
    return true;
}

static bool recall_replica(const struct resident *r, json_t *json, ovnha_msec at,
                           struct resident_lag *lag)
{
    const char *entry;
    json_t *databases;
    int is_inherited;

    if (json_unpack(json, REPLICA_LAYOUT, "entry", &entry, "inherited", &is_inherited,
                    "databases", &databases) != 0) {
        return false;
    }
    ovnha_text_copy(lag->entry, sizeof lag->entry, entry);
    lag->is_inherited = is_inherited;
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!recall_database(r, json_array_get(databases, i), at, lag, i)) {
            return false;
        }
    }
    return true;
}

bool ovnha_peers_recall_lag(const struct resident *r, struct resident_peer *peer,
                            const char *entry)
{
    struct resident_lag lag = {.stepped_at = ovnha_now()};
    const char *generation;
    json_t *replicas;
    json_int_t at;
    int format;

    if (json_unpack(r->peers->earlier_lags, "{s:i,s:s,s:I,s:o}", "format", &format,
                    "generation", &generation, "at", &at, "replicas", &replicas) != 0) {
        return false;
    }
    if (format != FORMAT ||
        strcmp(generation, ovnha_sync_record(r)->generation.uuid) != 0) {
        return false;
    }
    const bool is_valid =
        recall_replica(r, json_object_get(replicas, peer->state.node), at, &lag);

    json_object_del(replicas, peer->state.node); /* it is outdated from now on */
    if (!is_valid || !ovnha_lag_same_id(lag.entry, entry)) {
        return false;
    }
    peer->lag = lag;
    return true;
}
