/* SPDX-License-Identifier: Apache-2.0 */
/* Implements <ovnha/record.h> with protocol/repl_state. */
#include <ovnha/record.h>

#include <string.h>

#include "record_convert.h"

struct ovnha_repl_state *ovnha_compat_import(struct ovnha_repl_state *state,
                                             const struct ovnha_record *record)
{
    state->history = (struct ovnha_history){.id = ""};
    state->generation = record->generation;
    state->revision = record->revision;
    memcpy(state->active, record->active, sizeof state->active);
    state->in_sync = record->in_sync;
    state->leaving = record->leaving;
    state->attempt = record->attempt;
    memcpy(state->attempt_node, record->attempt_node, sizeof state->attempt_node);
    state->voters.n = state->before.n = 0;
    return state;
}

void ovnha_compat_export(struct ovnha_record *record,
                         const struct ovnha_repl_state *state)
{
    record->generation = state->generation;
    record->revision = state->revision;
    memcpy(record->active, state->active, sizeof record->active);
    record->in_sync = state->in_sync;
    record->leaving = state->leaving;
    record->attempt = state->attempt;
    memcpy(record->attempt_node, state->attempt_node, sizeof record->attempt_node);
}

uint64_t ovnha_record_counter(const struct ovnha_record *record)
{
    struct ovnha_repl_state state;

    return ovnha_repl_counter(ovnha_compat_import(&state, record));
}

bool ovnha_record_exists(const struct ovnha_record *record)
{
    struct ovnha_repl_state state;

    return ovnha_repl_exists(ovnha_compat_import(&state, record));
}

char *ovnha_record_format(const struct ovnha_record *record)
{
    struct ovnha_repl_state state;

    return ovnha_repl_format(ovnha_compat_import(&state, record));
}

bool ovnha_record_same(const struct ovnha_record *a, const struct ovnha_record *b)
{
    struct ovnha_repl_state first, second;

    return ovnha_repl_same(ovnha_compat_import(&first, a),
                           ovnha_compat_import(&second, b));
}

int ovnha_record_compare(const struct ovnha_record *a, const struct ovnha_record *b)
{
    struct ovnha_repl_state first, second;

    return ovnha_repl_compare(ovnha_compat_import(&first, a),
                              ovnha_compat_import(&second, b));
}

bool ovnha_record_supersedes(const struct ovnha_record *told,
                             const struct ovnha_record *own, bool served)
{
    struct ovnha_repl_state first, second;

    return ovnha_repl_supersedes(ovnha_compat_import(&first, told),
                                 ovnha_compat_import(&second, own), served);
}

bool ovnha_record_merge(struct ovnha_record *record, const struct ovnha_record *other)
{
    struct ovnha_repl_state first, second;
    const bool merged = ovnha_repl_merge(ovnha_compat_import(&first, record),
                                         ovnha_compat_import(&second, other));

    ovnha_compat_export(record, &first);
    return merged;
}

void ovnha_record_attempt(struct ovnha_record *record, const char *node, const char *uuid)
{
    struct ovnha_repl_state state;

    ovnha_repl_attempt(ovnha_compat_import(&state, record), node, uuid);
    ovnha_compat_export(record, &state);
}

void ovnha_record_attempt_above(struct ovnha_record *record, uint64_t heard)
{
    struct ovnha_repl_state state;

    ovnha_repl_attempt_above(ovnha_compat_import(&state, record), heard);
    ovnha_compat_export(record, &state);
}

void ovnha_record_open(struct ovnha_record *record)
{
    struct ovnha_repl_state state;

    ovnha_repl_open(ovnha_compat_import(&state, record));
    ovnha_compat_export(record, &state);
}

void ovnha_record_join(struct ovnha_record *record, const char *node,
                       const char *attachment)
{
    struct ovnha_repl_state state;

    ovnha_repl_join(ovnha_compat_import(&state, record), node, attachment);
    ovnha_compat_export(record, &state);
}

void ovnha_record_leave(struct ovnha_record *record, const char *node)
{
    struct ovnha_repl_state state;

    ovnha_repl_leave(ovnha_compat_import(&state, record), node);
    ovnha_compat_export(record, &state);
}

void ovnha_record_settle(struct ovnha_record *record)
{
    struct ovnha_repl_state state;

    if (record->leaving.n > 0) {
        ovnha_repl_settle(ovnha_compat_import(&state, record));
        ovnha_compat_export(record, &state);
    }
}

/* Importing first leaves the record unchanged if the text is not a record at all. */
enum ovnha_result ovnha_record_parse(const char *text, struct ovnha_record *record,
                                     struct ovnha_err *err)
{
    struct ovnha_repl_state state;
    const enum ovnha_result result =
        ovnha_repl_parse_brief(text, ovnha_compat_import(&state, record), err);

    ovnha_compat_export(record, &state);
    return result;
}
