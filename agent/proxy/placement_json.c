/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the scheduler's placement to and from the proxy's wire format. */
#include "placement_json.h"

#include <string.h>

#include <ovnha/text.h>

typedef char names[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];

static json_t *names_to_json(const names list, size_t n)
{
    json_t *array = json_array();

    for (size_t i = 0; i < n; i++) {
        json_array_append_new(array, json_string(list[i]));
    }
    return array;
}

json_t *ovnha_placement_to_json(const struct ovnha_placement *p)
{
    return json_pack("{s:b,s:i,s:i,s:o,s:o,s:o,s:o,s:o}", "known", p->known, "copies",
                     (int)p->copies, "clone-max", (int)p->clone_max, "never",
                     names_to_json(p->never, p->n_never), "allowed",
                     names_to_json(p->allowed, p->n_allowed), "barred",
                     names_to_json(p->barred, p->n_barred), "placed",
                     names_to_json(p->placed, p->n_placed), "spare",
                     names_to_json(p->spare, p->n_spare));
}

static bool read_names(const json_t *json, const char *key, names list, size_t *n)
{
    const json_t *array = json_object_get(json, key);

    if (!json_is_array(array) || json_array_size(array) > OVNHA_NODES_MAX) {
        return false;
    }
    for (*n = 0; *n < json_array_size(array); ++*n) {
        const char *name = json_string_value(json_array_get(array, *n));

        if (!name || !ovnha_text_copy(list[*n], OVNHA_NODE_SIZE, name)) {
            return false;
        }
    }
    return true;
}

bool ovnha_placement_from_json(json_t *json, struct ovnha_placement *p)
{
    int known, copies, clone_max;

    memset(p, 0, sizeof *p);
    if (json_unpack(json, "{s:b,s:i,s:i}", "known", &known, "copies", &copies,
                    "clone-max", &clone_max) != 0 ||
        copies < 0 || clone_max < 0 ||
        !read_names(json, "never", p->never, &p->n_never) ||
        !read_names(json, "allowed", p->allowed, &p->n_allowed) ||
        !read_names(json, "barred", p->barred, &p->n_barred) ||
        !read_names(json, "placed", p->placed, &p->n_placed) ||
        !read_names(json, "spare", p->spare, &p->n_spare)) {
        memset(p, 0, sizeof *p);
        return false;
    }
    p->known = known;
    p->copies = (size_t)copies;
    p->clone_max = (size_t)clone_max;
    return true;
}
