/* SPDX-License-Identifier: Apache-2.0 */
/* The identity of a history as JSON. */
#include "history_text.h"

#include <string.h>

#include <ovnha/text.h>

#define FORMAT 1

json_t *ovnha_history_to_json(const struct ovnha_history *history)
{
    if (!history->id[0]) {
        return NULL;
    }
    json_t *superseded = json_array();

    for (size_t i = 0; i < history->n_superseded; i++) {
        json_array_append_new(superseded, json_string(history->superseded[i]));
    }
    json_t *ancestors = json_array();

    for (size_t i = 0; i < history->n_ancestors; i++) {
        const struct ovnha_ancestor *ancestor = &history->ancestor[i];

        json_array_append_new(ancestors,
                              json_pack("[I,s,s]", (json_int_t)ancestor->counter,
                                        ancestor->generation, ancestor->barrier));
    }
    return json_pack("{s:i,s:s,s:s,s:I,s:o,s:o}", "format", FORMAT, "id", history->id,
                     "origin", ovnha_history_origin_name(history->origin), "chosen-at",
                     (json_int_t)history->chosen_at_ms, "supersedes", superseded,
                     "ancestors", ancestors);
}

static bool read_id(const json_t *json, char id[OVNHA_UUID_SIZE])
{
    const char *text = json_string_value(json);

    return text && text[0] && ovnha_text_copy(id, OVNHA_UUID_SIZE, text);
}

static bool read_origin(const char *name, enum ovnha_history_origin *origin)
{
    for (int i = 0; i < OVNHA_N_ORIGINS; i++) {
        *origin = (enum ovnha_history_origin)i;
        if (strcmp(name, ovnha_history_origin_name(*origin)) == 0) {
            return true;
        }
    }
    return false;
}

static bool read_superseded(const json_t *json, struct ovnha_history *history)
{
    history->n_superseded = json_array_size(json);
    if (history->n_superseded > OVNHA_SUPERSEDED_MAX) {
        return false;
    }
    for (size_t i = 0; i < history->n_superseded; i++) {
        if (!read_id(json_array_get(json, i), history->superseded[i])) {
            return false;
        }
    }
    return json_is_array(json);
}

static bool read_ancestor(json_t *json, struct ovnha_ancestor *ancestor)
{
    const char *generation;
    const char *barrier;
    json_int_t counter;

    if (json_unpack(json, "[I,s,s]", &counter, &generation, &barrier) != 0) {
        return false;
    }
    ancestor->counter = (uint64_t)counter;
    return ovnha_text_copy(ancestor->generation, OVNHA_SHORT_UUID_SIZE, generation) &&
           ovnha_text_copy(ancestor->barrier, OVNHA_SHORT_UUID_SIZE, barrier);
}

static bool read_ancestors(const json_t *json, struct ovnha_history *history)
{
    history->n_ancestors = json_array_size(json);
    if (history->n_ancestors > OVNHA_ANCESTORS_MAX) {
        return false;
    }
    for (size_t i = 0; i < history->n_ancestors; i++) {
        if (!read_ancestor(json_array_get(json, i), &history->ancestor[i])) {
            return false;
        }
    }
    return true;
}

bool ovnha_history_from_json(json_t *json, struct ovnha_history *history)
{
    const json_int_t format = json_integer_value(json_object_get(json, "format"));
    const char *origin;
    json_int_t chosen_at;
    json_t *id;
    json_t *superseded;

    memset(history, 0, sizeof *history);
    if (!json || format > FORMAT) {
        return true;
    }
    if (format != FORMAT) {
        return false;
    }
    if (json_unpack(json, "{s:o,s:s,s:I,s:o}", "id", &id, "origin", &origin, "chosen-at",
                    &chosen_at, "supersedes", &superseded) != 0) {
        return false;
    }
    history->chosen_at_ms = chosen_at;
    return read_id(id, history->id) && read_origin(origin, &history->origin) &&
           read_superseded(superseded, history) &&
           read_ancestors(json_object_get(json, "ancestors"), history);
}

char *ovnha_history_format_property(const struct ovnha_repl_state *state)
{
    json_t *json = ovnha_history_to_json(&state->history);

    if (!json) {
        return NULL;
    }
    json_object_set_new(json, "generation", json_string(state->generation.uuid));
    char *text = json_dumps(json, JSON_COMPACT | JSON_SORT_KEYS);

    json_decref(json);
    return text;
}

void ovnha_history_parse_property(const char *text, struct ovnha_repl_state *state)
{
    json_auto_t *json = text ? json_loads(text, JSON_REJECT_DUPLICATES, NULL) : NULL;
    const char *generation = json_string_value(json_object_get(json, "generation"));
    const bool is_current =
        generation && generation[0] && strcmp(generation, state->generation.uuid) == 0;
    struct ovnha_history history;

    if (is_current && ovnha_history_from_json(json, &history)) {
        state->history = history;
    }
}
