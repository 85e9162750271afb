/* SPDX-License-Identifier: Apache-2.0 */
/* Proves by their contents that rewritten database files are complete. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "libovnha/base/json_member.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_FINAL_STATE)

static bool has_barrier(const struct resident *r, const char *barrier)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!barrier[0] || strcmp(ovnha_instance_marks(r)[i].barrier, barrier) != 0) {
            return false;
        }
    }
    return true;
}

void ovnha_final_state_remember(struct resident *r, const char *barrier,
                                const struct ovnha_tails *tails)
{
    json_decref(r->storage->final_state.proof);
    r->storage->final_state.proof =
        json_pack("{s:i,s:s,s:s,s:b,s:o*}", "format", FORMAT, "generation",
                  ovnha_roles_completed_in(r), "barrier", barrier, "has-barrier",
                  has_barrier(r, barrier), "tails",
                  tails ? ovnha_resident_tails_to_json(tails) : NULL);
}

static bool is_of_current_generation(const struct resident *r, const json_t *proof)
{
    const char *generation = ovnha_json_string_or_empty(proof, "generation");

    return generation[0] &&
           strcmp(generation, ovnha_sync_record(r)->generation.uuid) == 0;
}

/* A node that is pending removal can be promoted by voters that have not stored that. */
static bool may_successor_lack(const struct resident *r, const char *barrier)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    return !ovnha_peers_have_barrier(r, &record->in_sync, barrier) ||
           !ovnha_peers_have_barrier(r, &record->leaving, barrier);
}

void ovnha_final_state_save(struct resident *r)
{
    json_t *proof = r->storage->final_state.proof;
    const char *barrier = ovnha_json_string_or_empty(proof, "barrier");
    struct ovnha_err err;

    if (!is_of_current_generation(r, proof)) {
        return;
    }
    json_object_set_new(proof, "missed", json_boolean(may_successor_lack(r, barrier)));
    if (ovnha_context_store(r->context, OVNHA_STATE_FINAL_STATE, json_incref(proof),
                            JSON_COMPACT, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

static json_t *read_proof(const struct resident *r)
{
    json_t *proof = ovnha_context_load(r->context, OVNHA_STATE_FINAL_STATE);

    if (json_integer_value(json_object_get(proof, "format")) != FORMAT) {
        json_decref(proof);
        return NULL;
    }
    return proof;
}

void ovnha_final_state_load(struct resident *r)
{
    struct ovnha_final_state *state = &r->storage->final_state;
    json_auto_t *proof = read_proof(r);

    ovnha_text_copy(state->generation, sizeof state->generation,
                    ovnha_json_string_or_empty(proof, "generation"));
    ovnha_text_copy(state->barrier, sizeof state->barrier,
                    ovnha_json_string_or_empty(proof, "barrier"));
    state->had_barrier = json_is_true(json_object_get(proof, "has-barrier"));
    state->was_missed = json_is_true(json_object_get(proof, "missed"));
}

static const char *loaded_barrier(const struct resident *r)
{
    const struct ovnha_final_state *state = &r->storage->final_state;
    const bool is_current =
        strcmp(state->generation, ovnha_sync_record(r)->generation.uuid) == 0;

    return is_current ? state->barrier : "";
}

const char *ovnha_final_state_barrier(const struct resident *r)
{
    const char *barrier = loaded_barrier(r);
    const bool is_held = ovnha_instance_marks_known(r)
                             ? has_barrier(r, barrier)
                             : r->storage->final_state.had_barrier;

    return is_held ? barrier : "";
}

bool ovnha_final_state_was_missed(const struct resident *r)
{
    return r->storage->final_state.was_missed;
}

bool ovnha_final_state_lacks_barrier(const struct resident *r)
{
    const char *last = ovnha_roles_last_barrier(r);
    const char *barrier = last[0] ? last : loaded_barrier(r);

    return barrier[0] && !has_barrier(r, barrier);
}

bool ovnha_final_state_matches(struct resident *r)
{
    struct ovnha_summary_reader *reader = &r->storage->final_state.reader;
    struct ovnha_tails tails = {.known = false};

    if (!ovnha_instance_marks_known(r) ||
        ovnha_instance_condition(r) != OVNHA_COPY_BACKUP) {
        return false;
    }
    json_auto_t *proof = read_proof(r);
    const char *barrier = ovnha_json_string_or_empty(proof, "barrier");
    const bool matches =
        is_of_current_generation(r, proof) &&
        ovnha_resident_tails_read(json_object_get(proof, "tails"), &tails) &&
        (ovnha_resident_tails_are_all(&tails) || has_barrier(r, barrier)) &&
        ovnha_resident_holds_tails(r, reader, barrier, &tails) == OVNHA_YES &&
        reader->is_current;

    ovnha_resident_tails_clear(&tails);
    return matches;
}
