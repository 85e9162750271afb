/* SPDX-License-Identifier: Apache-2.0 */
/* Node attributes for people: what crm_mon and alerts show of the record,
 * ovnha-RESOURCE-*.
 *
 * Each is written by a child, one at a time, and only when it has stood for a while in
 * which nothing else moved (announcement.h); nothing is decided by it. */

#include "private.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/preserve/set_aside.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/storage.h"
#include "agent/resident/synchronous.h"

#define WRITE_MS 5000
/* How often the directory of what is set aside is read. */
#define COUNT_EVERY_MS 10000

#define NOBODY "none"

/*
 * The values.
 */

static void add_name(char text[OVNHA_ANNOUNCEMENT_SIZE], const char *name)
{
    const size_t length = strlen(text);

    snprintf(text + length, OVNHA_ANNOUNCEMENT_SIZE - length, "%s%s", length ? " " : "",
             name);
}

/* The active's to say; a former active's would be out of date. */
static void list_in_sync(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    const struct ovnha_members *members = &ovnha_sync_record(r)->in_sync;

    for (size_t i = 0; i < members->n && ovnha_resident_is_serving(r); i++) {
        if (ovnha_repl_is_current(ovnha_sync_record(r), members->member[i].node)) {
            add_name(text, members->member[i].node);
        }
    }
}

/* Who waits while another copy serves waits for nobody's return. */
static void list_awaited(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    const bool nobody_serves =
        !ovnha_resident_serving_peer(r) && !ovnha_resident_is_serving(r);

    for (size_t i = 0; i < ovnha_decision(r)->verdict.n_awaited && nobody_serves; i++) {
        add_name(text, ovnha_decision(r)->verdict.awaited[i]);
    }
}

static void count_set_aside(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    if (ovnha_deadline_passed(r->pacemaker->attributes.count_at, ovnha_now())) {
        r->pacemaker->attributes.set_aside = ovnha_set_aside_waiting(r->context, NULL);
        r->pacemaker->attributes.count_at =
            ovnha_deadline_after(ovnha_now(), COUNT_EVERY_MS);
    }
    snprintf(text, OVNHA_ANNOUNCEMENT_SIZE, "%zu", r->pacemaker->attributes.set_aside);
}

/* The value stays for the whole hold, because each change starts a transition. */
static void date_hold(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    const char *state = ovnha_synchronous_attribute(r);
    int64_t *since = &r->pacemaker->attributes.held_since;

    if (!state || strcmp(state, "blocked") != 0) {
        *since = 0;
        return;
    }
    if (!*since) {
        *since = time(NULL) - ovnha_synchronous_held_ms(r) / 1000;
    }
    snprintf(text, OVNHA_ANNOUNCEMENT_SIZE, "%lld", (long long)*since);
}

static void describe_disk(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    if (*ovnha_instance_hung_disk(r)) {
        add_name(text, "hung");
    } else if (ovnha_storage_is_flush_overdue(r)) {
        add_name(text, "unflushed");
    }
}

static const struct {
    const char *name;
    void (*form)(struct resident *r, char text[OVNHA_ANNOUNCEMENT_SIZE]);
    /* Instead of `form`.  The attribute is not written while this returns NULL. */
    const char *(*get)(const struct resident *r);
} attributes[RESIDENT_N_ATTRIBUTES] = {
    [RESIDENT_NOT_SERVED] = {"not-served", .form = ovnha_reachability_list_failed},
    [RESIDENT_IN_SYNC] = {"in-sync", .form = list_in_sync},
    [RESIDENT_AWAITS] = {"awaits", .form = list_awaited},
    [RESIDENT_SET_ASIDE] = {"set-aside", .form = count_set_aside},
    [RESIDENT_CERTIFICATE] = {"certificate-ends", .get = ovnha_instance_certificate_end},
    [RESIDENT_HELD_SINCE] = {"held-since", .form = date_hold},
    [RESIDENT_SYNCHRONOUS] = {"synchronous", .get = ovnha_synchronous_attribute},
    [RESIDENT_DISK] = {"disk-trouble", .form = describe_disk},
};

/*
 * Writing them.
 */

static enum ovnha_result write_attribute(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct resident_attributes *self = &r->pacemaker->attributes;

    return r->cluster->ops->set_attribute(
        r->context, attributes[self->writing].name, self->value[self->writing].wanted,
        ovnha_deadline_after(ovnha_now(), WRITE_MS), call->err);
}

static const struct ovnha_task_class attribute_task = {.name = "ovnha-attribute",
                                                       .run = write_attribute};

static void start_writing(struct resident *r, enum resident_attribute which)
{
    struct ovnha_err err;

    ovnha_announcement_begin(&r->pacemaker->attributes.value[which]);
    r->pacemaker->attributes.writing = which;
    if (ovnha_task_start(&r->pacemaker->attributes.task, &attribute_task, r, &err) !=
        OVNHA_OK) {
        ovnha_announcement_end(&r->pacemaker->attributes.value[which], false,
                               ovnha_now());
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

/* False while one is being written. */
static bool take_written(struct resident *r)
{
    struct ovnha_task_outcome outcome;

    if (ovnha_task_take(&r->pacemaker->attributes.task, &outcome, NULL)) {
        ovnha_announcement_end(
            &r->pacemaker->attributes.value[r->pacemaker->attributes.writing],
            outcome.result == OVNHA_OK, ovnha_now());
    }
    return !ovnha_task_is_pending(&r->pacemaker->attributes.task);
}

/* An operation can wait before the phase shows it. */
static bool awaits_role_change(const struct resident *r)
{
    for (size_t i = 0; i < r->pacemaker->calls.n; i++) {
        if (r->pacemaker->calls.call[i]->operation.action == OVNHA_DEMOTE ||
            r->pacemaker->calls.call[i]->operation.action == OVNHA_PROMOTE) {
            return true;
        }
    }
    return false;
}

/* No role, record or score is being changed, here or anywhere. */
static bool is_calm(const struct resident *r)
{
    return ovnha_resident_is_steady(r) && !awaits_role_change(r) &&
           !ovnha_sync_record(r)->attempt_node[0] &&
           strcmp(ovnha_decision_memory(r)->generation,
                  ovnha_sync_record(r)->generation.uuid) == 0 &&
           ovnha_deadline_passed(ovnha_decision_memory(r)->generation_seen_at +
                                     OVNHA_ANNOUNCEMENT_STEADY_MS,
                                 ovnha_now()) &&
           !r->pacemaker->score.published.is_pending &&
           !ovnha_membership_expects_failover(r);
}

void ovnha_resident_write_attributes(struct resident *r)
{
    char value[OVNHA_ANNOUNCEMENT_SIZE];
    bool free_to_write = take_written(r);

    for (int i = 0; i < RESIDENT_N_ATTRIBUTES; i++) {
        const char *text = attributes[i].get ? attributes[i].get(r) : "";

        if (!text) {
            continue;
        }
        ovnha_text_copy(value, sizeof value, text);
        if (attributes[i].form) {
            attributes[i].form(r, value);
        }
        if (i == RESIDENT_HELD_SINCE && !value[0] &&
            !r->pacemaker->attributes.value[i].wanted[0]) {
            continue; /* no write has been held yet */
        }
        /* Its alert must be sent before the role moves. */
        const bool is_urgent =
            i == RESIDENT_NOT_SERVED && value[0] && free_to_write &&
            strcmp(value, r->pacemaker->attributes.value[i].published) != 0;

        if (!value[0]) {
            ovnha_text_copy(value, sizeof value, NOBODY);
        }
        if (ovnha_announcement_is_due(&r->pacemaker->attributes.value[i], value,
                                      is_calm(r) && free_to_write, ovnha_now()) ||
            is_urgent) {
            start_writing(r, (enum resident_attribute)i);
            free_to_write = false;
        }
    }
}

void ovnha_resident_publish_anew(struct resident *r)
{
    r->pacemaker->score.published.is_known = false;
    for (int i = 0; i < RESIDENT_N_ATTRIBUTES; i++) {
        r->pacemaker->attributes.value[i].known = false;
    }
}
