/* SPDX-License-Identifier: Apache-2.0 */
#include "ids.h"

#include <stdlib.h>
#include <string.h>

#define SEPARATORS ", "

bool gate_ids_contain(const struct gate_ids *set, uint64_t id)
{
    for (size_t i = 0; i < set->n; i++) {
        if (set->ids[i] == id) {
            return true;
        }
    }
    return false;
}

static bool add(struct gate_ids *set, uint64_t id)
{
    if (gate_ids_contain(set, id)) {
        return true;
    }
    if (id == 0 || id > GATE_MAX_ID || set->n == GATE_MAX_IDS) {
        return false;
    }
    set->ids[set->n++] = id;
    return true;
}

bool gate_ids_parse(struct gate_ids *set, const char *text)
{
    for (text += strspn(text, SEPARATORS); *text; text += strspn(text, SEPARATORS)) {
        const size_t length = strcspn(text, SEPARATORS);

        if (strspn(text, "0123456789") != length || !add(set, strtoull(text, NULL, 10))) {
            return false;
        }
        text += length;
    }
    return true;
}
