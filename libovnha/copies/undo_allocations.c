/* SPDX-License-Identifier: Apache-2.0 */
/* Gives a restored port the addresses and the tag that ovn-northd had allocated to it. */
#include "undo_model.h"

#include <string.h>

#include "libovnha/base/json_member.h"

#define WORD_SIZE 64

static const char *const columns[] = {"dynamic_addresses", "tag"};

#define N_COLUMNS (sizeof columns / sizeof columns[0])

static bool is_port(const struct salvage_row *row)
{
    return strcmp(row->table->name, "Logical_Switch_Port") == 0;
}

/* Copies the next address or tag of `value`, from offset `*at`; false at the end. */
static bool next_word(json_t *value, size_t *at, char word[WORD_SIZE])
{
    if (json_is_integer(value) && (*at)++ == 0) {
        snprintf(word, WORD_SIZE, "%lld", (long long)json_integer_value(value));
        return true;
    }
    if (!json_is_string(value)) {
        return false;
    }
    const char *text = json_string_value(value);

    *at += strspn(text + *at, " ");
    const size_t length = strcspn(text + *at, " ");

    snprintf(word, WORD_SIZE, "%.*s", (int)(length % WORD_SIZE), text + *at);
    *at += length;
    return length > 0;
}

void undo_note_allocations(json_t *owners, const struct salvage_row *row, json_t *values)
{
    char word[WORD_SIZE];

    for (size_t i = 0; i < N_COLUMNS && is_port(row); i++) {
        for (size_t at = 0; next_word(json_object_get(values, columns[i]), &at, word);) {
            json_object_set_new_nocheck(owners, word, json_string(row->uuid));
        }
    }
}

void undo_save_allocations(struct salvage_row *row, json_t *values)
{
    json_decref(row->allocated);
    row->allocated = is_port(row) ? json_object() : NULL;
    for (size_t i = 0; i < N_COLUMNS && row->allocated; i++) {
        json_t *value = json_object_get(values, columns[i]);

        if (value && !json_is_array(value)) {
            json_object_set(row->allocated, columns[i], value);
        }
    }
}

void undo_release_allocations(json_t *owners, struct salvage_row *row)
{
    char word[WORD_SIZE];

    for (size_t i = 0; i < N_COLUMNS && row->allocated; i++) {
        json_t *value = json_object_get(row->allocated, columns[i]);
        bool is_taken = false;

        for (size_t at = 0; !is_taken && next_word(value, &at, word);) {
            const char *owner = ovnha_json_string(owners, word);

            is_taken = owner && strcmp(owner, row->uuid) != 0;
        }
        if (is_taken) {
            json_object_del(row->allocated, columns[i]);
        }
    }
}
