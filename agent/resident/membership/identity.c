/* SPDX-License-Identifier: Apache-2.0 */
/* Which member of the record this node is. */
#include "private.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include <qb/qblog.h>
#include <uuid/uuid.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"

static bool write_file(const struct resident *r, enum ovnha_state_file file,
                       const char *text)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;
    const bool done = ovnha_state_write(file, ovnha_context_path(r->context, file, path),
                                        text, &err) == OVNHA_OK;

    if (!done) {
        qb_log(LOG_ERR, "%s", err.text);
    }
    return done;
}

/* An ID that cannot be stored now is stored before the next replication state. */
static bool make_id(struct resident *r)
{
    uint64_t number;

    if (getrandom(&number, sizeof number, 0) != sizeof number) {
        abort(); /* it does not fail for so little */
    }
    snprintf(r->membership->id, sizeof r->membership->id, "%016" PRIx64, number);
    r->membership->has_failed_id_write =
        !write_file(r, OVNHA_STATE_VOTER_ID, r->membership->id);
    return !r->membership->has_failed_id_write;
}

static int save_if_changed(const struct resident *r, enum ovnha_state_file file,
                           const char *text)
{
    char path[OVNHA_PATH_SIZE], saved[PLACE_SIZE] = "";

    ovnha_context_path(r->context, file, path);
    (void)ovnha_text_file_read(path, saved, sizeof saved, NULL);
    return strcmp(saved, text) == 0
               ? 0
               : ovnha_state_replace(file, path, text, OVNHA_SYNC_ALL);
}

/* The ID comes first: with the new place, the old ID would pass for this disk's own. */
int ovnha_membership_save_id(const struct resident *r)
{
    const struct resident_membership *self = r->membership;
    const int errnum = self->has_failed_id_write
                           ? save_if_changed(r, OVNHA_STATE_VOTER_ID, self->id)
                           : 0;

    if (errnum != 0) {
        return errnum;
    }
    return self->unsaved_place[0]
               ? save_if_changed(r, OVNHA_STATE_MACHINE, self->unsaved_place)
               : 0;
}

/* In another machine, under another name, while the node of the old name still belongs to
 * the cluster. */
static bool is_copy(const struct resident *r, const char *place, const char *machine)
{
    const size_t length = strcspn(place, " ");
    const char *name = place[length] ? place + length + 1 : "";

    return name[0] && strcmp(name, ovnha_instance_node(r)) != 0 &&
           ovnha_nodes_find(&r->membership->configured, name) &&
           (strlen(machine) != length || strncmp(place, machine, length) != 0);
}

void ovnha_resident_load_id(struct resident *r, const char *machine)
{
    char known[PLACE_SIZE] = "", place[PLACE_SIZE], path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, OVNHA_STATE_VOTER_ID, path);
    bool kept = ovnha_text_file_read(path, r->membership->id, sizeof r->membership->id,
                                     NULL) == OVNHA_OK &&
                r->membership->id[0];

    ovnha_context_path(r->context, OVNHA_STATE_MACHINE, path);
    (void)ovnha_text_file_read(path, known, sizeof known, NULL);
    const bool is_clone = kept && machine[0] && is_copy(r, known, machine);

    if (!kept) {
        kept = make_id(r);
    } else if (is_clone) {
        qb_log(LOG_WARNING,
               "this disk was cloned from %s: this node joins with a new voter ID "
               "(ovnha's ID for a node's disk)",
               strchr(known, ' ') + 1);
        kept = make_id(r);
    }
    assert(r->membership->id[0]);
    snprintf(place, sizeof place, "%s %s", machine, ovnha_instance_node(r));
    if (kept && machine[0] && strcmp(place, known) != 0) {
        kept = write_file(r, OVNHA_STATE_MACHINE, place);
    }
    /* With the old place, the next daemon would take the disk for a clone again. */
    if (is_clone && !kept) {
        ovnha_text_copy(r->membership->unsaved_place, PLACE_SIZE, place);
    }
}

void ovnha_resident_make_uuid(char text[OVNHA_UUID_SIZE])
{
    uuid_t uuid;

    uuid_generate(uuid);
    uuid_unparse_lower(uuid, text);
}

/* Both sides come to the same answer, so that one of them keeps it.  Where nobody serves
 * that is the original, which the record knows: it may be the only one that has
 * everything. */
static bool is_to_yield(const struct resident *r, const char *node, bool serves)
{
    const struct ovnha_voter *original =
        ovnha_voters_find_id(&ovnha_sync_record(r)->voters, r->membership->id);
    const bool is_original =
        original && strcmp(original->node, ovnha_instance_node(r)) == 0;
    const bool is_copy_of = original && strcmp(original->node, node) == 0;

    return !ovnha_resident_may_acknowledge(r) &&
           (serves || is_copy_of ||
            (!is_original && strcmp(ovnha_instance_node(r), node) > 0));
}

void ovnha_resident_hear_id(struct resident *r, const char *node, const char *id,
                            bool serves)
{
    if (id[0] && strcmp(id, r->membership->id) == 0 && is_to_yield(r, node, serves)) {
        qb_log(LOG_WARNING,
               "%s has the same voter ID as this node (ovnha's ID for a node's disk), so "
               "one disk is a clone of the other: this node joins with a new voter ID",
               node);
        (void)make_id(r);
    }
}

void ovnha_membership_renew_id(struct resident *r)
{
    (void)make_id(r);
}

const char *ovnha_resident_former_name(const struct resident *r)
{
    const struct ovnha_voter *voter =
        ovnha_voters_find_id(&ovnha_sync_record(r)->voters, r->membership->id);

    if (!voter) {
        voter = ovnha_voters_find_id(&ovnha_sync_record(r)->before, r->membership->id);
    }
    return voter && strcmp(voter->node, ovnha_instance_node(r)) != 0 ? voter->node : "";
}
