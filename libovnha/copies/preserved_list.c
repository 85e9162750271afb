/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the preserved databases of this node: marks, and copies with their notes. */
#include "preserved_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include <ovnha/text.h>

#include "kept_files.h"

const struct ovnha_aside_place *
ovnha_aside_store_place(const struct ovnha_aside_store *store, const char *db)
{
    for (size_t i = 0; i < store->n_places; i++) {
        if (strcmp(store->place[i].db, db) == 0) {
            return &store->place[i];
        }
    }
    return NULL;
}

void ovnha_mark_directory(const char *path, char directory[OVNHA_ASIDE_DIR_SIZE])
{
    char real[PATH_MAX], *slash;

    ovnha_text_copy(directory, OVNHA_ASIDE_DIR_SIZE, realpath(path, real) ? real : path);
    slash = strrchr(directory, '/');
    if (slash) {
        *slash = '\0';
    }
}

static bool parse_mark(const char *name, struct ovnha_aside_entry *entry)
{
    if (!ovnha_aside_mark_parse(name, &entry->mark)) {
        return false;
    }
    ovnha_aside_copy_name(&entry->mark, entry->name);
    return true;
}

/* What follows the last dash, which it takes away with it. */
static const char *cut_last_word(char *text)
{
    char *dash = strrchr(text, '-');

    if (!dash) {
        return "";
    }
    *dash = '\0';
    return dash + 1;
}

/* The note is written first.  Without one, only the name is known, and the copy stays. */
static void read_note(const char *directory, struct ovnha_aside_entry *entry)
{
    char path[PATH_MAX];
    const char *mark;
    json_int_t rows;
    int salvaged;

    snprintf(path, sizeof path, "%s/%s.json", directory, entry->name);
    json_auto_t *note = json_load_file(path, 0, NULL);

    if (json_unpack(note, "{s:s,s:I,s:b}", "mark", &mark, "rows", &rows, "salvaged",
                    &salvaged) == 0) {
        ovnha_aside_mark_parse(mark, &entry->mark);
        entry->rows = (long)rows;
        entry->salvaged = salvaged;
    }
}

/* DB-GENERATION-TIME.db, where DB may have a dash of its own. */
static bool parse_copy(const char *name, struct ovnha_aside_entry *entry)
{
    char words[OVNHA_ASIDE_NAME_SIZE];
    const size_t length = strlen(name);

    if (length < 4 || length >= sizeof words || strcmp(name + length - 3, ".db") != 0) {
        return false;
    }
    snprintf(entry->name, sizeof entry->name, "%.*s", (int)length - 3, name);
    ovnha_text_copy(words, sizeof words, entry->name);
    ovnha_text_copy(entry->mark.time, sizeof entry->mark.time, cut_last_word(words));
    (void)cut_last_word(words);
    ovnha_text_copy(entry->mark.db, sizeof entry->mark.db, words);
    return true;
}

static int by_time(const void *a, const void *b)
{
    const struct ovnha_aside_entry *left = a, *right = b;
    const int order = strcmp(left->mark.time, right->mark.time);

    return order != 0 ? order : strcmp(left->name, right->name);
}

struct listing {
    const struct ovnha_aside_store *store;
    const char *directory;
    struct ovnha_preserved_list *list;
};

/* The store's own directory has copies, and the others have marks.  A file from before a
 * conversion is beside the copies, but its name does not parse as one of a database. */
static bool add_name(const char *name, void *aux)
{
    const struct listing *listing = aux;
    struct ovnha_preserved_list *list = listing->list;
    struct ovnha_aside_entry entry = {.mark.kind = OVNHA_ASIDE_DOUBTED,
                                      .copied =
                                          listing->directory == listing->store->directory,
                                      .rows = OVNHA_ASIDE_NOT_COMPARED};

    if (!(entry.copied ? parse_copy : parse_mark)(name, &entry) ||
        !ovnha_aside_store_place(listing->store, entry.mark.db)) {
        return true;
    }
    snprintf(entry.path, sizeof entry.path, "%s/%s", listing->directory, name);
    if (entry.copied) {
        read_note(listing->directory, &entry);
    }
    struct ovnha_aside_entry *grown =
        reallocarray(list->entry, list->n + 1, sizeof entry);

    if (grown) {
        grown[list->n++] = entry;
        list->entry = grown;
    }
    return grown != NULL;
}

enum ovnha_result ovnha_preserved_read(const struct ovnha_aside_store *store,
                                       struct ovnha_preserved_list *list,
                                       struct ovnha_err *err)
{
    char directory[OVNHA_DB_MAX][OVNHA_ASIDE_DIR_SIZE];
    struct listing listing = {store, store->directory, list};
    enum ovnha_result result =
        ovnha_kept_read(listing.directory, add_name, &listing, err);

    for (size_t i = 0; i < store->n_places && result == OVNHA_OK; i++) {
        size_t same = 0;

        ovnha_mark_directory(store->place[i].file, directory[i]);
        while (strcmp(directory[same], directory[i]) != 0) {
            same++;
        }
        if (same == i) { /* databases mostly share one: it is read once */
            listing.directory = directory[i];
            result = ovnha_kept_read(listing.directory, add_name, &listing, err);
        }
    }
    if (list->n > 0) {
        qsort(list->entry, list->n, sizeof list->entry[0], by_time);
    }
    return result;
}
