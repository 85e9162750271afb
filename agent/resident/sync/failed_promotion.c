/* SPDX-License-Identifier: Apache-2.0 */
/* Lets another node be promoted after a promotion has failed on this one.
 *
 * Pacemaker restarts the instance and would choose it again, because the node that opened
 * the last generation outranks the lagging replicas.  Each promotion is noted in a
 * runtime file when it begins, so that it counts as failed even if the daemon dies.  The
 * other daemons remember the failure too, in case that file cannot be written.  The note
 * is removed as soon as any node serves.  A node that has acknowledged a write during a
 * failed promotion does not give way, because the others lack that write. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/peers.h"
#include "agent/resident/storage.h"

/* Values of ovnha_sync_failure(), other than a turn. */
#define FAILURE_FIRST        (-1) /* the node gives way after another one */
#define FAILURE_ACKNOWLEDGED (-2)

/* A database's part of the note is its opened stamp, and the members of its stamp. */
#define STAMP_FORMAT "[IIIII]"

static void load_stamp(struct resident_failure *failure, size_t i, json_t *array)
{
    json_int_t opened, value, file_stamp, inode, size;

    if (json_unpack(array, STAMP_FORMAT, &opened, &value, &file_stamp, &inode, &size) ==
        0) {
        failure->opened_stamp[i] = (uint64_t)opened;
        failure->stamp[i] = (struct ovnha_client_stamp){
            (uint64_t)value, (uint64_t)file_stamp, (ino_t)inode, (off_t)size};
    }
}

void ovnha_sync_load_failure(struct resident *r)
{
    struct resident_failure *failure = &r->sync->failure;
    json_auto_t *note = ovnha_context_load(r->context, OVNHA_STATE_PROMOTION);

    failure->is_noted = note != NULL;
    failure->turn = (uint32_t)json_integer_value(json_object_get(note, "turn"));
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        load_stamp(failure, i, json_array_get(json_object_get(note, "stamps"), i));
    }
}

static json_t *note_to_json(const struct resident_failure *failure)
{
    json_t *stamps = json_array();

    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        const struct ovnha_client_stamp *stamp = &failure->stamp[i];

        json_array_append_new(
            stamps, json_pack(STAMP_FORMAT, (json_int_t)failure->opened_stamp[i],
                              (json_int_t)stamp->value, (json_int_t)stamp->file_stamp,
                              (json_int_t)stamp->inode, (json_int_t)stamp->size));
    }
    return json_pack("{s:I,s:o}", "turn", (json_int_t)failure->turn, "stamps", stamps);
}

/* An outdated note could hide a client's write from the next daemon. */
static void write_note(struct resident *r)
{
    json_t *note = note_to_json(&r->sync->failure);
    struct ovnha_err err;

    if (ovnha_context_store(r->context, OVNHA_STATE_PROMOTION, note, JSON_COMPACT,
                            &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        ovnha_sync_set_flag(r, OVNHA_STATE_PROMOTION, false);
    }
}

static uint64_t read_stamp(struct resident *r, size_t i)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    return ovnha_client_stamp(&r->sync->failure.stamp[i], ovnha_storage_file(r, i),
                              settings->db[i].database, settings->resource);
}

void ovnha_sync_note_opening(struct resident *r)
{
    struct resident_failure *failure = &r->sync->failure;

    if (!failure->is_noted || failure->opened_stamp[0]) {
        return;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        failure->opened_stamp[i] = read_stamp(r, i);
    }
    write_note(r);
}

/* A gate acknowledges nothing that a promotable replica lacks. */
static bool has_acknowledged(struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const uint64_t opened = r->sync->failure.opened_stamp[i];

        if (opened && !ovnha_params_is_synchronous(&r->context->params, i) &&
            read_stamp(r, i) != opened) {
            return true;
        }
    }
    return false;
}

static uint32_t next_turn(const struct resident *r)
{
    uint32_t last = r->sync->failure.turn;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const uint32_t turn = ovnha_peers_at(r, i)->beat.failed_turn;

        last = turn > last ? turn : last;
    }
    return last + 1;
}

/* If every other node is lagging, this one may have acknowledged writes that they lack.
 * It then gives way only after a second failure. */
static bool has_equal_replica(const struct resident *r)
{
    return ovnha_repl_has_current_replica(&r->sync->record, ovnha_instance_node(r)) ||
           ovnha_peers_all_are_gated(r);
}

/* The servers of the active node outlive its daemon. */
static bool is_served(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return ovnha_resident_is_seen_serving(r) || (active && active->beat.serves);
}

void ovnha_sync_watch_promotion(struct resident *r)
{
    struct resident_failure *failure = &r->sync->failure;
    const bool is_promoting = ovnha_resident_is_promoting(r);

    if (is_served(r)) {
        ovnha_peers_settle_failures(r);
        if (failure->is_noted) {
            *failure = (struct resident_failure){.is_noted = false};
            ovnha_sync_set_flag(r, OVNHA_STATE_PROMOTION, false);
        }
    } else if (is_promoting && !failure->was_promoting &&
               ovnha_instance_facts(r)->lineage.candidacy == OVNHA_MAY) {
        failure->turn = failure->is_noted || has_equal_replica(r) ? next_turn(r) : 0;
        failure->is_noted = true;
        write_note(r);
    }
    failure->has_acknowledged = failure->had_acknowledged || has_acknowledged(r);
    failure->was_promoting = is_promoting && failure->is_noted;
}

uint32_t ovnha_sync_failed_turn(const struct resident *r)
{
    const struct resident_failure *failure = &r->sync->failure;

    return ovnha_resident_is_promoting(r) || failure->has_acknowledged ? 0
                                                                       : failure->turn;
}

/* A promotion in progress does not count, because its writes would go unreported if this
 * daemon died. */
json_t *ovnha_sync_failure(const struct resident *r)
{
    const uint32_t turn = ovnha_sync_failed_turn(r);

    if (!r->sync->failure.is_noted) {
        return NULL;
    }
    if (r->sync->failure.has_acknowledged) {
        return json_integer(FAILURE_ACKNOWLEDGED);
    }
    return json_integer(turn ? (json_int_t)turn : FAILURE_FIRST);
}

void ovnha_sync_recall_failure(struct resident *r, int64_t failure)
{
    if (failure && !r->sync->failure.is_noted && !is_served(r)) {
        r->sync->failure = (struct resident_failure){
            .is_noted = true,
            .turn = failure > 0 ? (uint32_t)failure : 0,
            .had_acknowledged = failure == FAILURE_ACKNOWLEDGED};
    }
}
