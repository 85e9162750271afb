/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the best of the files that this node keeps of each database. */
#include "best_kept.h"

#include <stdlib.h>

#include <ovnha/text.h>

#include "agent/state/file_summary.h"
#include "agent/state/kept_list.h"

/* The daemon's loop waits for the search. */
#define SEARCH_MAX ((int64_t)1024 * 1024)

static void list_files(const struct ovnha_context *context, struct ovnha_kept_list *list)
{
    const struct ovnha_settings *settings = &context->params.settings;
    struct ovnha_aside_store store = {.n_places = settings->n_dbs};

    ovnha_text_copy(store.directory, sizeof store.directory, context->paths.aside);
    for (size_t i = 0; i < settings->n_dbs; i++) {
        struct ovnha_aside_place *place = &store.place[i];

        ovnha_text_copy(place->db, sizeof place->db, settings->db[i].database->name);
        ovnha_text_copy(place->file, sizeof place->file, context->paths.file[i]);
    }
    (void)ovnha_kept_list_all(context->paths.durable_dir, &store, list, NULL);
}

static void summarize(const struct ovnha_kept_file *file,
                      struct ovnha_file_summary *summary)
{
    ovnha_file_summarize(file->path, (int64_t)file->marked_size, SEARCH_MAX, summary);
    /* Only a quarantined file can be much older than the time at which it was kept. */
    if (!summary->written_at && file->store != OVNHA_KEPT_QUARANTINE) {
        summary->written_at = summary->data > 0 ? file->time : 0;
    }
}

/* The file that was kept last wins unless another one is clearly better. */
static void find_best(const struct ovnha_kept_list *list,
                      const struct ovnha_database *database,
                      struct ovnha_file_summary *best)
{
    struct ovnha_file_summary summary;

    *best = (struct ovnha_file_summary){.data = 0};
    for (size_t k = list->n; k-- > 0;) {
        const struct ovnha_kept_file *file = &list->file[k];

        if (file->database != database || ovnha_kept_may_be_damaged(file)) {
            continue;
        }
        summarize(file, &summary);
        if (ovnha_file_summary_is_better(&summary, best)) {
            *best = summary;
        }
    }
}

json_t *ovnha_best_kept_to_json(const struct ovnha_context *context)
{
    struct ovnha_file_summary live, best;
    struct ovnha_kept_list list = {0};
    json_t *databases = json_object();

    list_files(context, &list);
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        const struct ovnha_database *database = context->params.settings.db[i].database;

        ovnha_file_summarize(context->paths.file[i], 0, SEARCH_MAX, &live);
        find_best(&list, database, &best);
        json_object_set_new(databases, database->name,
                            json_pack("{s:o*,s:o*}", "live",
                                      ovnha_file_summary_to_json(&live), "best",
                                      ovnha_file_summary_to_json(&best)));
    }
    free(list.file);
    return databases;
}
