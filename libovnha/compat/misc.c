/* SPDX-License-Identifier: Apache-2.0 */
/* Single functions of released headers whose other functions are still in use. */
#include <stdlib.h>
#include <string.h>

#include <ovnha/facts.h>
#include <ovnha/plan.h>
#include <ovnha/progress.h>
#include <ovnha/replace.h>
#include <ovnha/upkeep.h>

#include "../copies/preserved_list.h"

#define NAME(names, value)                                                               \
    ((size_t)(value) < sizeof(names) / sizeof((names)[0]) ? (names)[value] : "?")

const char *ovnha_northd_standby_to_str(enum ovnha_northd_standby standby)
{
    static const char *const names[] = {"auto", "hot", "cold"};

    return NAME(names, standby);
}

const char *ovnha_on_crash_to_str(enum ovnha_on_crash on_crash)
{
    static const char *const names[] = {"auto", "move", "restart"};

    return NAME(names, on_crash);
}

const char *ovnha_outcome_to_str(enum ovnha_outcome outcome)
{
    static const char *const names[] = {
        "success",         "promoted", "stopped",           "failed",
        "failed-promoted", "degraded", "degraded-promoted", "decide-again"};

    return NAME(names, outcome);
}

const char *ovnha_upkeep_to_str(enum ovnha_upkeep_kind kind)
{
    static const char *const names[] = {"nothing",     "stop-serving", "leave",
                                        "write-token", "join",         "settle"};

    return NAME(names, kind);
}

bool ovnha_progress_is_late(const struct ovnha_progress *progress)
{
    return progress->late >= OVNHA_PROGRESS_LIMIT_MS;
}

json_t *ovnha_replace_count(json_t *schema, json_t *results)
{
    json_t *counts = json_object(), *table;
    const char *name;
    size_t i = 0;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        const json_t *rows = json_object_get(json_array_get(results, i++), "rows");

        json_object_set_new(counts, name,
                            json_integer((json_int_t)json_array_size(rows)));
    }
    return counts;
}

enum ovnha_result ovnha_aside_list(const struct ovnha_aside_store *store,
                                   struct ovnha_aside_list *list, struct ovnha_err *err)
{
    struct ovnha_preserved_list all = {0};
    const enum ovnha_result result = ovnha_preserved_read(store, &all, err);

    for (list->n = 0; list->n < all.n && list->n < OVNHA_ASIDE_ENTRIES_MAX; list->n++) {
        list->entry[list->n] = all.entry[list->n];
    }
    free(all.entry);
    return result;
}

size_t ovnha_aside_count(const struct ovnha_aside_list *list, const char *db)
{
    size_t n = 0;

    for (size_t i = 0; i < list->n; i++) {
        n += strcmp(list->entry[i].mark.db, db) == 0 && !list->entry[i].salvaged;
    }
    return n;
}
