/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the takeover module, and access to it. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/resident/sync.h"

struct resident_takeover *ovnha_takeover_create(void)
{
    return calloc(1, sizeof(struct resident_takeover));
}

void ovnha_takeover_destroy(struct resident_takeover *takeover)
{
    if (takeover) {
        ovnha_task_abandon(&takeover->forecast);
    }
    free(takeover);
}

bool ovnha_takeover_is_leaving(const struct resident *r)
{
    const char *left = r->takeover->left_generation;

    return left[0] && strcmp(left, ovnha_sync_record(r)->generation.uuid) == 0;
}

bool ovnha_takeover_is_withheld(const struct resident *r)
{
    return r->takeover->is_withheld;
}

bool ovnha_takeover_blocks_successor(const struct resident *r)
{
    return r->takeover->blocks_successor;
}

const char *ovnha_takeover_obstacle(const struct resident *r)
{
    return r->takeover->obstacle.text;
}
