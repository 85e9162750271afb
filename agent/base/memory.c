/* SPDX-License-Identifier: Apache-2.0 */
/* What this node did last: its role, whom it follows, its score. */
#include "memory.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include <ovnha/text.h>

#include "agent/state/json_file.h"
#include "agent/state/writer.h"

/* Raised when the meaning of a field changes; another version's file is no memory. */
#define MEMORY_FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_MEMORY)

static void forget(struct ovnha_memory *memory)
{
    memset(memory, 0, sizeof *memory);
    memory->probe_ms = -1;
}

static enum ovnha_role role_of(const char *text)
{
    for (enum ovnha_role role = OVNHA_ROLE_STOPPED; role <= OVNHA_ROLE_ACTIVE; role++) {
        if (strcmp(text, ovnha_role_to_str(role)) == 0) {
            return role;
        }
    }
    return OVNHA_ROLE_UNKNOWN;
}

static enum ovnha_tristate tristate_of(const char *text)
{
    if (strcmp(text, ovnha_tristate_to_str(OVNHA_YES)) == 0) {
        return OVNHA_YES;
    }
    return strcmp(text, ovnha_tristate_to_str(OVNHA_NO)) == 0 ? OVNHA_NO : OVNHA_UNKNOWN;
}

static void read_remotes(const struct ovnha_settings *settings, json_t *remotes,
                         struct ovnha_memory *memory)
{
    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_t *remote = json_object_get(remotes, settings->db[i].database->name);

        if (json_is_string(remote)) {
            ovnha_text_copy(memory->remote[i], OVNHA_METHOD_SIZE,
                            json_string_value(remote));
        }
    }
}

/* As of clocks that begin with the host; so does this file. */
static void read_stalls(const struct ovnha_settings *settings, const json_t *stalls,
                        struct ovnha_memory *memory)
{
    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_t *one = json_object_get(stalls, settings->db[i].database->name);
        json_int_t cpu, silent_since, moved_at;
        int pid;

        if (json_unpack(one, "[i,I,I,I]", &pid, &cpu, &silent_since, &moved_at) == 0) {
            memory->stall[i] = (struct ovnha_stall){.pid = pid,
                                                    .cpu = (uint64_t)cpu,
                                                    .silent_since = silent_since,
                                                    .moved_at = moved_at};
        }
    }
}

static void read_memory(const struct ovnha_settings *settings, json_t *json,
                        struct ovnha_memory *memory)
{
    const char *role, *promoted, *guarded = "";
    int format, aside_full = 0, northd = 0, northd_paused = 0;
    json_t *remotes, *score = NULL;

    if (json_unpack(json, "{s:i,s:s,s?s,s:s,s:i,s?b,s:o,s?o,s?i,s?b}", "format", &format,
                    "role", &role, "guarded", &guarded, "promoted", &promoted, "probe_ms",
                    &memory->probe_ms, "northd", &northd, "remotes", &remotes, "score",
                    &score, "aside_full", &aside_full, "northd_paused",
                    &northd_paused) != 0 ||
        format != MEMORY_FORMAT) {
        forget(memory);
        return;
    }
    memory->guarded = tristate_of(guarded);
    memory->aside_full = (unsigned)aside_full;
    memory->role = role_of(role);
    memory->northd = northd;
    memory->northd_paused = northd_paused;
    ovnha_text_copy(memory->promoted, OVNHA_NODE_SIZE, promoted);
    memory->score_known = json_is_integer(score);
    memory->score = (int)json_integer_value(score);
    read_remotes(settings, remotes, memory);
    read_stalls(settings, json_object_get(json, "stalls"), memory);
}

unsigned ovnha_memory_databases(const char *path)
{
    json_t *json = json_load_file(path, 0, NULL);
    const char *role = json_string_value(json_object_get(json, "role"));
    json_t *remotes = json_object_get(json, "remotes");
    unsigned databases = 0;

    for (size_t i = 0; role && i < ovnha_n_databases; i++) {
        if (role_of(role) != OVNHA_ROLE_STOPPED &&
            json_object_get(remotes, ovnha_databases[i].name)) {
            databases |= 1U << i;
        }
    }
    json_decref(json);
    return databases;
}

void ovnha_memory_load(const struct ovnha_context *context, struct ovnha_memory *memory)
{
    static struct ovnha_json_file cache;
    json_t *json = ovnha_json_file_load(context->paths.memory, &cache);

    forget(memory);
    if (json) {
        read_memory(&context->params.settings, json, memory);
        json_decref(json);
    }
}

static json_t *stalls_to_json(const struct ovnha_settings *settings,
                              const struct ovnha_memory *memory)
{
    json_t *stalls = json_object();

    for (size_t i = 0; i < settings->n_dbs; i++) {
        const struct ovnha_stall *stall = &memory->stall[i];

        if (stall->pid) {
            json_object_set_new(
                stalls, settings->db[i].database->name,
                json_pack("[i,I,I,I]", (int)stall->pid, (json_int_t)stall->cpu,
                          (json_int_t)stall->silent_since, (json_int_t)stall->moved_at));
        }
    }
    return stalls;
}

static json_t *memory_to_json(const struct ovnha_settings *settings,
                              const struct ovnha_memory *memory)
{
    json_t *remotes = json_object();
    json_t *json;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_object_set_new(remotes, settings->db[i].database->name,
                            json_string(memory->remote[i]));
    }
    json = json_pack("{s:i,s:s,s:s,s:s,s:i,s:b,s:b,s:o}", "format", MEMORY_FORMAT, "role",
                     ovnha_role_to_str(memory->role), "guarded",
                     ovnha_tristate_to_str(memory->guarded), "promoted", memory->promoted,
                     "probe_ms", memory->probe_ms, "northd", memory->northd,
                     "northd_paused", memory->northd_paused, "remotes", remotes);
    if (memory->aside_full) {
        json_object_set_new(json, "aside_full", json_integer(memory->aside_full));
    }
    json_object_set_new(json, "stalls", stalls_to_json(settings, memory));
    if (memory->score_known) {
        json_object_set_new(json, "score", json_integer(memory->score));
    }
    return json;
}

enum ovnha_result ovnha_memory_save(const struct ovnha_context *context,
                                    const struct ovnha_memory *memory,
                                    struct ovnha_err *err)
{
    json_t *json = memory_to_json(&context->params.settings, memory);
    const enum ovnha_result result =
        ovnha_state_write_json(OVNHA_STATE_MEMORY, context->paths.memory, json,
                               JSON_INDENT(1), err);

    json_decref(json);
    return result;
}
