/* SPDX-License-Identifier: Apache-2.0 */
/* This replica's attachment to the active node, and whether it is confirmed. */
#include "private.h"

#include <assert.h>

#include <ovnha/text.h>

void ovnha_instance_recall_attachment(struct resident *r, const char *uuid)
{
    ovnha_attachments_add(&r->instance->attachment.recent, uuid);
}

void ovnha_instance_attachment_began(struct resident *r, const char *uuid,
                                     const char *source)
{
    struct resident_attachment *attachment = &r->instance->attachment;

    assert(uuid[0] && !attachment->id[0] && !attachment->confirmed);
    ovnha_text_copy(attachment->id, sizeof attachment->id, uuid);
    ovnha_attachments_add(&attachment->recent, attachment->id);
    attachment->began_at = ovnha_now();
    ovnha_text_copy(attachment->source, sizeof attachment->source, source);
}

void ovnha_instance_attachment_confirmed(struct resident *r)
{
    assert(r->instance->attachment.id[0]);
    r->instance->attachment.confirmed = true;
}

void ovnha_instance_attachment_ended(struct resident *r)
{
    r->instance->attachment.id[0] = '\0';
    r->instance->attachment.confirmed = false;
}

const char *ovnha_instance_attached_to(const struct resident *r)
{
    return r->instance->attachment.source;
}

ovnha_msec ovnha_instance_attached_at(const struct resident *r)
{
    return r->instance->attachment.began_at;
}

const struct ovnha_attachments *ovnha_instance_attachments(const struct resident *r)
{
    return &r->instance->attachment.recent;
}

bool ovnha_instance_is_confirmed(const struct resident *r)
{
    return r->instance->attachment.confirmed;
}
