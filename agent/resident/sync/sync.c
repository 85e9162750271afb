/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the sync module, and access to it. */
#include "private.h"

#include <assert.h>
#include <stdlib.h>

#include "agent/resident/instance.h"
#include "agent/resident/view.h"

struct resident_sync *ovnha_sync_create(void)
{
    return calloc(1, sizeof(struct resident_sync));
}

void ovnha_sync_destroy(struct resident_sync *sync)
{
    free(sync);
}

const struct ovnha_repl_state *ovnha_sync_record(const struct resident *r)
{
    return &r->sync->record;
}

const struct ovnha_repl_state *ovnha_sync_shared(const struct resident *r)
{
    return &ovnha_view(r)->record;
}

const char *ovnha_sync_unreadable(const struct resident *r)
{
    return r->sync->unreadable;
}

bool ovnha_sync_is_unsaved(const struct resident *r)
{
    return r->sync->unkept;
}

const struct ovnha_promotion_facts *ovnha_sync_judgement(const struct resident *r)
{
    return &r->sync->judgement;
}

bool ovnha_sync_has_kept_power(const struct resident *r)
{
    return r->sync->kept_power;
}

bool ovnha_sync_is_unbroken(const struct resident *r)
{
    return r->sync->unbroken;
}

void ovnha_sync_storage_returned(struct resident *r)
{
    r->sync->unkept = r->sync->unkept || ovnha_repl_exists(&r->sync->record);
}

void ovnha_sync_continuity_lost(struct resident *r)
{
    r->sync->lived_through = false;
}

void ovnha_sync_continuity_established(struct resident *r)
{
    assert(ovnha_members_find(&r->sync->record.in_sync, ovnha_instance_node(r)));
    r->sync->lived_through = true;
}
