/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the database files that this node keeps, in all stores. */
#include "kept_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "kept_directory.h"
#include "libovnha/base/file_access.h"
#include "libovnha/copies/preserved_list.h"

static enum ovnha_result add(struct ovnha_kept_list *list, struct ovnha_kept_file *file,
                             struct ovnha_err *err)
{
    return ovnha_kept_insert_found(list, file)
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

static enum ovnha_result list_preserved(const struct ovnha_aside_store *aside,
                                        struct ovnha_kept_list *list,
                                        struct ovnha_err *err)
{
    struct ovnha_preserved_list entries = {0};
    enum ovnha_result result = ovnha_preserved_read(aside, &entries, err);

    for (size_t i = 0; result == OVNHA_OK && i < entries.n; i++) {
        const struct ovnha_aside_entry *entry = &entries.entry[i];
        struct ovnha_kept_file file = {.store = OVNHA_KEPT_PRESERVED,
                                       .database = ovnha_database_find(entry->mark.db)};

        ovnha_text_copy(file.path, sizeof file.path, entry->path);
        ovnha_text_copy(file.name, sizeof file.name, entry->copied ? entry->name : "");
        ovnha_text_copy(file.reason, sizeof file.reason,
                        entry->salvaged   ? "reviewed"
                        : entry->rows > 0 ? "lost"
                                          : "uncompared");
        file.marked_size = entry->copied ? 0 : entry->mark.size;
        (void)ovnha_kept_parse_time(entry->mark.time, &file.time);
        result = add(list, &file, err);
    }
    free(entries.entry);
    return result;
}

/* Adds a link beside the database file, unless it is only another name of that file. */
static enum ovnha_result list_link(const struct ovnha_aside_place *place,
                                   const char *suffix, struct ovnha_kept_file *file,
                                   struct ovnha_kept_list *list, struct ovnha_err *err)
{
    file->database = ovnha_database_find(place->db);
    snprintf(file->path, sizeof file->path, "%s%s", place->file, suffix);
    return ovnha_is_same_file(place->file, file->path) ? OVNHA_OK : add(list, file, err);
}

static enum ovnha_result worse(enum ovnha_result a, enum ovnha_result b)
{
    return b != OVNHA_OK ? b : a;
}

static int by_time(const void *left, const void *right)
{
    const struct ovnha_kept_file *a = left, *b = right;

    return a->time != b->time ? (a->time > b->time) - (a->time < b->time)
                              : strcmp(a->path, b->path);
}

enum ovnha_result ovnha_kept_list_all(const char *durable_dir,
                                      const struct ovnha_aside_store *aside,
                                      struct ovnha_kept_list *list, struct ovnha_err *err)
{
    enum ovnha_result result = list_preserved(aside, list, err);
    char directory[OVNHA_PATH_SIZE];

    for (enum ovnha_kept_store store = 0; store < OVNHA_KEPT_N_STORES; store++) {
        if (ovnha_kept_kinds[store].parse) {
            ovnha_state_path(durable_dir, ovnha_kept_directory(store), NULL, directory);
            result =
                worse(result, ovnha_kept_list_store(store, directory, NULL, list, err));
        }
    }
    for (size_t i = 0; i < aside->n_places; i++) {
        struct ovnha_kept_file before = {.store = OVNHA_KEPT_CONVERSION,
                                         .reason = "converted"};
        struct ovnha_kept_file foreign = {.store = OVNHA_KEPT_QUARANTINE,
                                          .reason = "replaced"};

        result = worse(result, list_link(&aside->place[i], OVNHA_KEPT_BEFORE_START,
                                         &before, list, err));
        result = worse(
            result, list_link(&aside->place[i], OVNHA_KEPT_FOREIGN, &foreign, list, err));
    }
    if (list->n > 0) {
        qsort(list->file, list->n, sizeof *list->file, by_time);
    }
    return result;
}

bool ovnha_kept_may_be_damaged(const struct ovnha_kept_file *file)
{
    static const char *const intact[] = {"diverged", "replaced", "reinit"};

    for (size_t i = 0; i < sizeof intact / sizeof intact[0]; i++) {
        if (strcmp(file->reason, intact[i]) == 0) {
            return false;
        }
    }
    return file->store == OVNHA_KEPT_QUARANTINE;
}
