/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the standing in the runtime directory, with one file for each claim. */
#include "private.h"

#include <unistd.h>

#include <qb/qblog.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "agent/state/writer.h"
#include "libovnha/base/json_member.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_STANDING)

/* The precision of "at", so that the file is written at most once in this time. */
#define TICK_MS 1000

/* In the order in which the claims are made. */
static const struct {
    enum ovnha_standing_claim claim;
    enum ovnha_state_file file;
} flags[] = {{OVNHA_CLAIM_POWER, OVNHA_STATE_KEPT_POWER},
             {OVNHA_CLAIM_FILES, OVNHA_STATE_UNBROKEN}};

#define N_FLAGS (sizeof flags / sizeof flags[0])

/* Returns whether the file is gone. */
static bool remove_file(const struct resident *r, enum ovnha_state_file file)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, file, path);
    return ovnha_state_set_flag(file, path, false, NULL) == OVNHA_OK;
}

/*
 * Storing.
 */

static json_t *servers_to_json(const struct resident *r)
{
    json_t *pids = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(pids, json_integer(ovnha_instance_facts(r)->server[i].pid));
    }
    return pids;
}

static json_t *listing_to_json(const struct resident *r)
{
    const struct resident_standing *standing = &r->sync->standing;
    const struct ovnha_attachments *attachments = ovnha_instance_attachments(r);
    const ovnha_msec at = standing->may_lag ? ovnha_now() / TICK_MS * TICK_MS : 0;
    const bool is_behind =
        standing->state == OVNHA_STANDING_BEHIND || ovnha_sync_has_withdrawn(r);
    json_t *streams = json_array(), *recent = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(streams, json_string(ovnha_peers_own_stream(r, i)->name));
    }
    for (size_t i = 0; i < attachments->n; i++) {
        json_array_append_new(recent, json_string(attachments->id[i]));
    }
    return ovnha_json_object((const struct ovnha_json_member[]){
        {"format", json_integer(FORMAT)},
        {"ring", json_integer((json_int_t)ovnha_membership_ring(r))},
        {"servers", servers_to_json(r)},
        {"id", json_string(ovnha_instance_attachment(r))},
        {"source", json_string(ovnha_instance_attached_to(r))},
        {"streams", streams},
        {"recent", recent},
        {"lag", json_integer(standing->lag_ms)},
        {"at", json_integer(at)},
        {"witness", ovnha_membership_witness_to_json(r, ovnha_view_is_unmanaged(r))},
        {"behind", is_behind ? json_true() : NULL}, /* for ovnha-heuristic */
        {NULL, NULL}});
}

static void remove_listing(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;

    if (standing->stored & OVNHA_CLAIM_LISTING && remove_file(r, OVNHA_STATE_STANDING)) {
        standing->stored &= ~(unsigned)OVNHA_CLAIM_LISTING;
    }
}

/* A file that cannot be replaced is removed, because it would be outdated. */
static void store_listing(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;
    json_t *listing = listing_to_json(r);
    struct ovnha_err err;

    if (json_equal(listing, standing->listing)) {
        json_decref(listing);
        return;
    }
    json_decref(standing->listing);
    standing->listing = json_incref(listing);
    if (ovnha_context_store(r->context, OVNHA_STATE_STANDING, listing, JSON_COMPACT,
                            &err) == OVNHA_OK) {
        standing->stored |= OVNHA_CLAIM_LISTING;
    } else if (standing->stored & OVNHA_CLAIM_LISTING) {
        qb_log(LOG_WARNING, "%s", err.text);
        remove_listing(r);
    }
}

void ovnha_sync_store_standing(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;
    const unsigned claims = ovnha_standing_stored(standing->state);

    if (standing->state == OVNHA_STANDING_UNWATCHED) {
        return; /* the file describes the start of the gap */
    }
    for (size_t i = 0; i < N_FLAGS; i++) {
        if ((claims ^ standing->stored) & flags[i].claim) {
            ovnha_sync_set_flag(r, flags[i].file, claims & flags[i].claim);
            standing->stored ^= flags[i].claim;
        }
    }
    if (claims & OVNHA_CLAIM_LISTING) {
        store_listing(r);
        return;
    }
    remove_listing(r);
    json_decref(standing->listing);
    standing->listing = NULL;
}

/*
 * Loading.
 */

static const char *string_at(const json_t *listing, const char *key, size_t i)
{
    const char *text =
        json_string_value(json_array_get(json_object_get(listing, key), i));

    return text ? text : "";
}

static json_int_t number(const json_t *listing, const char *key)
{
    return json_integer_value(json_object_get(listing, key));
}

/* The usual checks end the attachment if a connection has been replaced since. */
static void recall_attachment(struct resident *r, const json_t *listing)
{
    const char *id = ovnha_json_string_or_empty(listing, "id");

    for (size_t i = 0; i < json_array_size(json_object_get(listing, "recent")); i++) {
        ovnha_instance_recall_attachment(r, string_at(listing, "recent", i));
    }
    if (!id[0]) {
        return;
    }
    ovnha_instance_attachment_began(r, id, ovnha_json_string_or_empty(listing, "source"));
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        ovnha_peers_recall_stream(r, i, string_at(listing, "streams", i));
    }
}

static void recall_listing(struct resident *r, const json_t *listing)
{
    struct resident_standing *standing = &r->sync->standing;
    const ovnha_msec at = number(listing, "at");

    standing->ring = (uint64_t)number(listing, "ring");
    ovnha_membership_recall_witness(r, json_object_get(listing, "witness"),
                                    standing->ring);
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        standing->server[i] = (pid_t)json_integer_value(
            json_array_get(json_object_get(listing, "servers"), i));
    }
    standing->may_lag = at > 0;
    standing->lag_ms =
        ovnha_lag_add_gap(number(listing, "lag"), at > 0 ? at : ovnha_now(), ovnha_now());
    recall_attachment(r, listing);
}

/* Version 1.2.0 wrote the token and the connections, and only at an orderly exit. Without
 * a ring, its file counts only for the daemon that replaces it, which has the same
 * servers. */
static json_t *load_earlier_listing(const struct resident *r)
{
    json_t *listing = ovnha_context_load(r->context, OVNHA_STATE_ATTACHMENT);

    if (!listing || !remove_file(r, OVNHA_STATE_ATTACHMENT)) {
        json_decref(listing);
        return NULL;
    }
    json_object_set_new(listing, "servers", servers_to_json(r));
    json_object_del(listing, "at");
    return listing;
}

void ovnha_sync_load_standing(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;
    json_t *listing = load_earlier_listing(r);
    char path[OVNHA_PATH_SIZE];
    unsigned claims = 0;

    for (size_t i = 0; i < N_FLAGS; i++) {
        if (access(ovnha_context_path(r->context, flags[i].file, path), F_OK) == 0) {
            claims |= flags[i].claim;
        }
    }
    /* A file that gives no standing must be removed too. */
    standing->stored = claims | OVNHA_CLAIM_LISTING;
    if (!listing) {
        listing = ovnha_context_load(r->context, OVNHA_STATE_STANDING);
    }
    claims |= number(listing, "format") == FORMAT ? OVNHA_CLAIM_LISTING : 0;
    standing->state = ovnha_standing_recall(claims);
    if (standing->state == OVNHA_STANDING_UNWATCHED) {
        recall_listing(r, listing);
    }
    json_decref(listing);
    ovnha_sync_load_withdrawal(r);
    ovnha_sync_store_standing(r);
}
