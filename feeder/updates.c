/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when a relay gets an update, and writes it with its transaction ID. */
#include "updates.h"

#include <string.h>

#include "gate/log.h"
#include "gate/random.h"
#include "question.h"

/* A relay is busy if it has been behind for this long, or by this many updates.  Its
 * history has 100. */
#define BUSY_MS      100
#define BUSY_UPDATES 32

/* ovn-controller monitors this table, and ignores its rows. */
#define MARKER_TABLE "RBAC_Permission"
#define MARKER_UUID  "6f766e68-6100-4000-8000-000000000000"

/* The marker is removed after this time without an update. */
#define REST_MS 1000

/*
 * Transaction IDs.
 */

static void format_digest(const struct feeder_ledger *ledger,
                          char text[DATUM_UUID_TEXT_SIZE])
{
    struct feeder_mac id = ledger->digest.sum;

    id.block[0] |= 1; /* zero would turn the relay's history off */
    datum_uuid_format(id.block, text);
}

/* With a dangling reference, equal ledgers do not imply equal relays. */
static void format_id(const struct feeder_ledger *ledger, char text[DATUM_UUID_TEXT_SIZE])
{
    uint8_t id[FEEDER_KEY_SIZE] = {0};

    if (ledger->has_digest && ledger->n_uncertain == 0) {
        format_digest(ledger, text);
        return;
    }
    if (ledger->has_digest) {
        gate_random_fill(id, sizeof id);
    }
    datum_uuid_format(id, text);
}

static const struct feeder_table *marker_table(const struct feeder_ledger *ledger)
{
    static const struct json_text name = {MARKER_TABLE, sizeof MARKER_TABLE - 1};

    return feeder_schema_table(&ledger->schema, name);
}

bool feeder_updates_mark(struct feeder_updates *updates)
{
    if (!marker_table(updates->ledger)) {
        return false;
    }
    updates->is_due = updates->must_mark = true;
    return true;
}

/* A client learns an ID only with a change that it can see.  The marker is such a change
 * in every transaction, and depends only on the other rows. */
static void set_marker(struct feeder_updates *updates, bool is_wanted)
{
    struct feeder_ledger *ledger = updates->ledger;
    struct feeder_row_id id = {.table = marker_table(ledger)};
    char digest[DATUM_UUID_TEXT_SIZE], text[64];

    if (!(is_wanted || updates->is_marked) || !id.table ||
        !datum_uuid_parse(MARKER_UUID, id.uuid)) {
        return;
    }
    feeder_ledger_put(ledger, &id, (struct json_text){"", 0});
    if (is_wanted) {
        format_digest(ledger, digest);
        snprintf(text, sizeof text, "{\"table\":\"ovnha-%s\"}", digest);
        feeder_ledger_put(ledger, &id, (struct json_text){text, strlen(text)});
    }
    updates->is_marked = is_wanted;
}

/*
 * Messages.
 */

static void put(const struct feeder_updates *updates, const char *text)
{
    gate_buffer_append_text(updates->output, text);
}

/* The relay's own last ID is ignored: it advances even if an update fails. */
static void put_header(const struct feeder_updates *updates)
{
    const json_t *params = json_object_get(updates->request, "params");
    char id[DATUM_UUID_TEXT_SIZE];

    if (updates->has_replied) {
        put(updates, "{\"id\":null,\"method\":\"update3\",\"params\":[");
        gate_buffer_append_json(updates->output, json_incref(json_array_get(params, 1)));
    } else {
        put(updates, "{\"error\":null,\"id\":");
        gate_buffer_append_json(updates->output,
                                json_incref(json_object_get(updates->request, "id")));
        put(updates, ",\"result\":[false");
    }
    format_id(updates->ledger, id);
    put(updates, ",\"");
    put(updates, id);
    put(updates, "\",{");
}

static void begin_update(struct feeder_updates *updates, ovnha_msec now)
{
    struct feeder_ledger *ledger = updates->ledger;
    const bool was_certain = ledger->n_uncertain == 0;

    set_marker(updates, updates->is_due && (ledger->has_digest || updates->must_mark));
    feeder_ledger_seal(ledger);
    if (ledger->has_digest && was_certain && ledger->n_uncertain > 0) {
        gate_warn(
            "clients cannot resume on another relay while a row has a dangling weak "
            "reference");
    }
    put_header(updates);
    updates->is_due = updates->must_mark = false;
    updates->has_replied = updates->is_writing = true;
    updates->next = 0;
    updates->table = NULL;
    updates->sent_at = now;
}

/* Skips a row that was inserted and deleted again. */
static void put_change(struct feeder_updates *updates, const struct feeder_change *change)
{
    const struct feeder_row *row = &updates->ledger->rows.row[change->row];
    const struct feeder_table *table = feeder_rows_table(&updates->ledger->rows, row);
    char uuid[DATUM_UUID_TEXT_SIZE];

    if (change->old.length == 0 && !row->is_present) {
        return;
    }
    if (table == updates->table) {
        put(updates, ",\"");
    } else {
        put(updates, updates->table ? "},\"" : "\"");
        put(updates, table->name.bytes);
        put(updates, "\":{\"");
    }
    updates->table = table;
    datum_uuid_format(row->uuid, uuid);
    put(updates, uuid);
    put(updates, "\":");
    feeder_ledger_format(updates->ledger, change, updates->output);
}

/* An echo request also ends the relay's batch of messages.  If an update fails, the relay
 * therefore disconnects before it can give a later ID to the wrong rows.  Its
 * clients also get the marker before its removal, which would otherwise cancel it out. */
static void end_update(struct feeder_updates *updates, ovnha_msec now)
{
    put(updates, updates->table ? "}}]}" : "}]}");
    updates->is_writing = false;
    feeder_ledger_forget_changes(updates->ledger);
    if (updates->ledger->has_digest || updates->is_marked) {
        put(updates, "{\"id\":" FEEDER_RECEIPT_ID ",\"method\":\"echo\",\"params\":[]}");
        updates->unread_since = updates->n_unread++ > 0 ? updates->unread_since : now;
    }
}

/*
 * Timing.
 */

void feeder_updates_take_receipt(struct feeder_updates *updates)
{
    updates->n_unread -= updates->n_unread > 0;
    updates->has_receipt = true;
}

static bool is_relay_busy(const struct feeder_updates *updates, ovnha_msec now)
{
    return updates->n_unread >= BUSY_UPDATES ||
           (updates->n_unread > 0 && now - updates->unread_since >= BUSY_MS);
}

/* Merged changes take one place in the history, but their old texts take space. */
static bool must_begin(const struct feeder_updates *updates, bool may_wait,
                       ovnha_msec now)
{
    if (may_wait && is_relay_busy(updates, now) &&
        !feeder_ledger_is_wasteful(updates->ledger)) {
        return false;
    }
    return updates->is_due ||
           (updates->is_marked && (!may_wait || now - updates->sent_at >= REST_MS));
}

bool feeder_updates_send(struct feeder_updates *updates, bool may_wait, ovnha_msec now)
{
    const struct feeder_ledger *ledger = updates->ledger;

    while (!ledger->problem) {
        if (!updates->is_writing && !must_begin(updates, may_wait, now)) {
            return true;
        }
        if (!updates->is_writing) {
            begin_update(updates, now);
        } else if (updates->output->length >= FEEDER_UPDATES_QUEUE_LIMIT) {
            break;
        } else if (updates->next < ledger->n_changes) {
            put_change(updates, &ledger->changes[updates->next++]);
        } else {
            end_update(updates, now);
        }
    }
    return false;
}
