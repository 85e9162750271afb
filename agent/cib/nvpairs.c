/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of named values. */
#include "nvpairs.h"

#include <string.h>

#include <glib.h>

/* Returns values->n if the name is absent. */
static size_t index_of(const struct ovnha_nvpairs *values, const char *name)
{
    size_t i = 0;

    while (i < values->n && strcmp(values->value[i].name, name) != 0) {
        i++;
    }
    return i;
}

struct ovnha_nvpair ovnha_nvpairs_get(const struct ovnha_nvpairs *values,
                                      const char *name)
{
    const size_t i = index_of(values, name);

    return i < values->n ? values->value[i]
                         : (struct ovnha_nvpair){.name = name, .id = ""};
}

void ovnha_nvpairs_set(struct ovnha_nvpairs *values, struct ovnha_nvpair value)
{
    const size_t i = index_of(values, value.name);

    if (value.text && i == values->n) {
        values->value = g_realloc_n(values->value, ++values->n, sizeof value);
    }
    if (value.text) {
        values->value[i] = value;
    } else if (i < values->n) {
        values->value[i] = values->value[--values->n];
    }
}

void ovnha_nvpairs_inherit(struct ovnha_nvpairs *values,
                           const struct ovnha_nvpairs *defaults)
{
    for (size_t i = 0; i < defaults->n; i++) {
        if (index_of(values, defaults->value[i].name) == values->n) {
            ovnha_nvpairs_set(values, defaults->value[i]);
        }
    }
}

void ovnha_nvpairs_free(struct ovnha_nvpairs *values)
{
    g_free(values->value);
    *values = (struct ovnha_nvpairs){0};
}
