/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of substeps, and their names. */
#include "substeps.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>

void ovnha_substeps_add(struct ovnha_substeps *list, enum ovnha_substep kind)
{
    assert(list->n < OVNHA_SUBSTEPS_MAX);
    list->item[list->n++] = (struct ovnha_substep_item){.kind = kind};
}

void ovnha_substeps_add_continuing(struct ovnha_substeps *list, enum ovnha_substep kind)
{
    ovnha_substeps_add(list, kind);
    list->item[list->n - 1].continues = true;
}

void ovnha_substeps_refuse(struct ovnha_substeps *list, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    vsnprintf(list->refusal.text, sizeof list->refusal.text, format, args);
    va_end(args);
}
