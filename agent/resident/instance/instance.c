/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the instance module, and access to it. */
#include "private.h"

#include <stdlib.h>

#include <ovnha/text.h>

struct resident_instance *ovnha_instance_create(void)
{
    struct resident_instance *instance = calloc(1, sizeof *instance);

    if (!instance) {
        return NULL;
    }
    instance->watch.netlink = -1;
    instance->attachment = ovnha_instance_attachment_create();
    if (!instance->attachment) {
        free(instance);
        return NULL;
    }
    return instance;
}

void ovnha_instance_destroy(struct resident_instance *instance)
{
    if (instance) {
        free(instance->attachment);
    }
    free(instance);
}

const struct ovnha_facts *ovnha_instance_facts(const struct resident *r)
{
    return &r->instance->facts;
}

const char *ovnha_instance_node(const struct resident *r)
{
    return r->instance->facts.self;
}

const struct ovnha_settings *ovnha_instance_settings(const struct resident *r)
{
    return &r->instance->facts.settings;
}

ovnha_msec ovnha_instance_checked_at(const struct resident *r)
{
    return r->instance->looked_at;
}

const char *ovnha_instance_hung_disk(const struct resident *r)
{
    return r->instance->hung_disk;
}

bool ovnha_instance_waits_for_disk(const struct resident *r)
{
    return r->instance->waits_for_disk;
}

bool ovnha_instance_marks_known(const struct resident *r)
{
    return r->instance->marks_known;
}

const struct ovnha_copy_marks *ovnha_instance_marks(const struct resident *r)
{
    return r->instance->marks;
}

const char *ovnha_instance_barrier_seen(const struct resident *r)
{
    return r->instance->barrier_seen;
}

bool ovnha_instance_content_known(const struct resident *r)
{
    return r->instance->content_known;
}

const char *ovnha_instance_content(const struct resident *r)
{
    return r->instance->content;
}

bool ovnha_instance_is_populated(const struct resident *r)
{
    return r->instance->populated;
}

bool ovnha_instance_served(const struct resident *r)
{
    return r->instance->served;
}

bool ovnha_instance_has_diverged(const struct resident *r)
{
    return r->instance->divergence != NULL;
}

pid_t ovnha_instance_northd_pid(const struct resident *r)
{
    return r->instance->northd.pid;
}

enum ovnha_northd_status ovnha_instance_northd_reply(const struct resident *r)
{
    return r->instance->northd.status;
}

bool ovnha_instance_northd_unanswered(const struct resident *r)
{
    return r->instance->northd.unanswered;
}

enum ovnha_condition ovnha_instance_condition(const struct resident *r)
{
    return ovnha_condition(&r->instance->facts);
}

void ovnha_instance_service_observed(struct resident *r, bool serving)
{
    if (ovnha_instance_condition(r) != OVNHA_COPY_SILENT) {
        r->instance->served = serving;
    }
}

void ovnha_instance_service_ended(struct resident *r)
{
    r->instance->served = false;
}

void ovnha_instance_check_outdated(struct resident *r)
{
    r->instance->looked_at = 0;
}

void ovnha_instance_judged(struct resident *r,
                           const struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_lineage_facts *lineage = &r->instance->facts.lineage;

    r->instance->facts.memory.guarded = OVNHA_YES;
    lineage->known = true;
    lineage->candidacy = verdict->candidacy;
    lineage->preferred = verdict->preferred;
    lineage->first = verdict->first;
    ovnha_text_copy(lineage->reason, sizeof lineage->reason, verdict->reason);
}
