/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the transactions that changed users' data in the window, and selects some. */
#include "undo_model.h"

#include <string.h>
#include <strings.h>

#include "libovnha/base/json_member.h"

struct survey {
    const struct ovnha_undo_request *request;
    struct ovnha_undo *undo;

    const struct salvage_row *row;
    json_t *cells;      /* of that row, at the end */
    json_t *times;      /* at which it has changed */
    uint32_t last_time; /* the last of those */
};

/* A key that ovn-northd generates when it is missing is never removed again. */
bool undo_is_daemons_change(const struct salvage *s, const struct salvage_row *row,
                            const struct salvage_column *column, const char *key,
                            json_t *before, json_t *after)
{
    return salvage_is_daemons_cell(s, row, column, key, before ? before : after) ||
           (!before && column->is_map &&
            ovnha_key_owner(s->database, row->table->name, column->name, key) ==
                OVNHA_OWNER_EITHER);
}

static void observe(void *aux, const struct salvage_column *column, const char *key,
                    json_t *before, json_t *after, uint32_t time)
{
    struct survey *survey = aux;
    const struct salvage *s = survey->undo->changes;

    if (time != survey->last_time && !salvage_is_derived(column, survey->cells) &&
        !undo_is_daemons_change(s, survey->row, column, key, before, after)) {
        survey->last_time = time;
        json_array_append_new(survey->times, json_integer(time));
    }
}

/* A row that has a name and no parent says the most, so it comes first. */
static void note_row(struct survey *survey, uint32_t time, const char *action)
{
    struct ovnha_undo_transaction *t = &survey->undo->transactions[time - 1];
    const struct salvage_row *row = survey->row;

    if (t->previous > survey->request->until) {
        return;
    }
    json_t *name = salvage_name(row->table, survey->cells);
    const bool is_first = name && row->table->is_root;
    json_t *entry = json_pack("{s:s,s:s,s:s,s:o?}", "action", action, "table",
                              row->table->name, "uuid", row->uuid, "name", name);

    t->rows = t->rows ? t->rows : json_array();
    survey->undo->changes->out_of_memory |=
        json_array_insert_new(t->rows, is_first ? 0 : json_array_size(t->rows), entry) !=
        0;
}

static void survey_row(struct survey *survey, const struct salvage_row *row)
{
    struct salvage *s = survey->undo->changes;
    bool exists = false;
    size_t next = 0;

    survey->row = row;
    survey->cells = salvage_replay(s, row, NULL, NULL);
    survey->times = json_array();
    survey->last_time = 0;
    json_decref(salvage_replay(s, row, observe, survey));
    for (const struct salvage_fragment *f = row->first; f; f = f->next) {
        const bool is_updated =
            json_integer_value(json_array_get(survey->times, next)) == f->time;

        if (f->time > 0 && (is_updated || exists != (f->text[0] != '\0'))) {
            note_row(survey, f->time,
                     !f->text[0] ? "deleted"
                     : exists    ? "updated"
                                 : "inserted");
            next += is_updated;
        }
        exists = f->text[0] != '\0';
    }
    json_decref(survey->times);
    json_decref(survey->cells);
}

/* The item after the one at `item` in a list with commas, or NULL. */
static const char *next_item(const char *item)
{
    const char *comma = strchr(item, ',');

    return comma ? comma + 1 : NULL;
}

static bool is_item(const char *item, const char *name)
{
    return strcspn(item, ",") == strlen(name) &&
           strncasecmp(item, name, strlen(name)) == 0;
}

static bool is_wanted(const char *list, const char *name)
{
    for (const char *item = list; item; item = next_item(item)) {
        if (is_item(item, name)) {
            return true;
        }
    }
    return !list;
}

static bool matches(const struct ovnha_undo_request *request, json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);

        if (is_wanted(request->tables, ovnha_json_string(row, "table")) &&
            is_wanted(request->actions, ovnha_json_string(row, "action"))) {
            return true;
        }
    }
    return false;
}

static enum ovnha_result check_lists(const struct ovnha_undo_request *request,
                                     const struct salvage *s, struct ovnha_err *err)
{
    for (const char *item = request->tables; item; item = next_item(item)) {
        size_t i = 0;

        while (i < s->n_tables && !is_item(item, s->tables[i].name)) {
            i++;
        }
        if (i == s->n_tables) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "Northbound has no table '%.*s': run the command without "
                              "--table to see which tables were changed",
                              (int)strcspn(item, ","), item);
        }
    }
    for (const char *item = request->actions; item; item = next_item(item)) {
        if (!is_item(item, "inserted") && !is_item(item, "updated") &&
            !is_item(item, "deleted")) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "invalid --action '%.*s': expected inserted, updated or "
                              "deleted",
                              (int)strcspn(item, ","), item);
        }
    }
    return OVNHA_OK;
}

/* Part of a merged transaction may be from outside the window.  If this node had
 * diverged, it also takes back writes of any age, so no earlier transaction is certain to
 * be the origin of a present value. */
static void select_window(const struct ovnha_undo_request *request,
                          struct ovnha_undo *undo)
{
    bool is_doubtful = false;

    for (size_t i = undo->n_transactions; i-- > 0;) {
        struct ovnha_undo_transaction *t = &undo->transactions[i];
        const bool is_inside = t->previous >= request->since && t->time <= request->until;

        is_doubtful = is_doubtful || (t->is_merged && request->diverged);
        t->is_listed = matches(request, t->rows) && t->time >= request->since &&
                       t->previous <= request->until;
        t->is_selected = t->is_listed && request->n_ids == 0 && is_inside && !is_doubtful;
        t->is_merged = t->is_merged || (!is_inside && t->previous < t->time);
    }
}

static enum ovnha_result select_id(struct ovnha_undo *undo, const char *id,
                                   struct ovnha_err *err)
{
    struct ovnha_undo_transaction *found = NULL;
    size_t n = 0;

    for (size_t i = 0; i < undo->n_transactions; i++) {
        if (undo->transactions[i].is_listed &&
            strcmp(undo->transactions[i].id, id) == 0) {
            found = &undo->transactions[i];
            n++;
        }
    }
    if (n != 1) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          n == 0 ? "the window has no transaction '%s': run the command "
                                   "without IDs to list them; they differ between nodes"
                                 : "several transactions have the ID '%s': select a "
                                   "shorter window",
                          id);
    }
    found->is_selected = true;
    return OVNHA_OK;
}

enum ovnha_result undo_select(const struct ovnha_undo_request *request,
                              struct ovnha_undo *undo, struct ovnha_err *err)
{
    struct salvage *s = undo->changes;
    struct survey survey = {.request = request, .undo = undo};
    enum ovnha_result result = check_lists(request, s, err);

    for (const struct salvage_row *row = s->rows; row && !result; row = row->next) {
        if (row->first && !row->is_daemons) {
            survey_row(&survey, row);
        }
    }
    select_window(request, undo);
    for (size_t i = 0; i < request->n_ids && result == OVNHA_OK; i++) {
        result = select_id(undo, request->ids[i], err);
    }
    return result;
}
