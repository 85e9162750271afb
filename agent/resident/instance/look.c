/* SPDX-License-Identifier: Apache-2.0 */
/* Looks at the own servers, and at whom they follow. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>
#include <ovnha/marks.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "agent/host/database/file_stamp.h"
#include "agent/host/operation/gather.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "libovnha/rules/busy_rule.h"
#include "libovnha/rules/disk_rule.h"

/* The loop must not stand still for a server that does not answer. */
#define LOOK_MS 1000

/* Nor must the start, during which the daemon answers no request. */
#define START_LOOK_MS 4000

/* After a server has been blocked on a disk for WAITS_MS, it is unlikely to respond. */
#define WAITS_MS        1000
#define BLOCKED_LOOK_MS 200

/* Reading the marks also tests that the databases can be queried. */
#define KEEP_MARKS_MS 5000

/* A token that someone removed by hand is one to be written. */
static void look_for_tokens(struct resident *r, size_t i, json_t *results)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct ovnha_partner *peer = &ovnha_peers_at(r, p)->state;
        struct ovnha_copy_marks marks;

        if (ovnha_marks_read(r->instance->facts.settings.db[i].database,
                             r->instance->facts.settings.resource, peer->node, results,
                             &marks, NULL) == OVNHA_OK &&
            strcmp(marks.attachment, peer->token) != 0) {
            ovnha_peers_token_written(r, peer->node, "");
        }
    }
}

/* The attachment under which the record, or the active, knows this copy; or "". */
static const char *known_attachment(const struct resident *r)
{
    const char *former = ovnha_resident_former_name(r);
    const char *entry =
        ovnha_repl_entry(ovnha_sync_record(r), *former ? former : ovnha_instance_node(r));

    return entry && !ovnha_instance_attachment(r)[0] ? entry : ovnha_instance_attachment(r);
}

/* A host that was renamed has its token under its old name, and another host's may be
 * under the new one.  Attachments are unique, so the value tells. */
static void find_token(struct resident *r, size_t i, json_t *results)
{
    const struct ovnha_database *database = r->instance->facts.settings.db[i].database;
    const char *wanted = known_attachment(r);
    json_t *row = json_array_get(json_object_get(json_array_get(results, 0), "rows"), 0);
    json_t *pairs = json_array_get(json_object_get(row, database->marker_column), 1);
    char prefix[OVNHA_NODE_SIZE + 32];

    snprintf(prefix, sizeof prefix, "ovnha-%s-token-",
             r->instance->facts.settings.resource);
    for (size_t p = 0; wanted[0] && p < json_array_size(pairs); p++) {
        json_t *pair = json_array_get(pairs, p);
        const char *key = json_string_value(json_array_get(pair, 0));
        const char *value = json_string_value(json_array_get(pair, 1));

        if (key && value && strncmp(key, prefix, strlen(prefix)) == 0 &&
            strcmp(value, wanted) == 0) {
            ovnha_text_copy(r->instance->marks[i].attachment, OVNHA_UUID_SIZE, wanted);
        }
    }
}

static bool read_marks(struct resident *r, size_t i)
{
    const struct ovnha_database *database = r->instance->facts.settings.db[i].database;
    json_t *results;
    bool ok = ovnha_resident_transact(r, i, ovnha_marks_query(database), &results,
                                      NULL) == OVNHA_OK &&
              ovnha_marks_read(database, r->instance->facts.settings.resource,
                               r->instance->facts.self, results, &r->instance->marks[i],
                               NULL) == OVNHA_OK;

    if (ok) {
        find_token(r, i, results);
        look_for_tokens(r, i, results);
    }
    json_decref(results);
    return ok;
}

/* A server appends every transaction to its file before the change becomes visible, as
 * long as the file is the one that it has open. */
static bool update_marks(struct resident *r, size_t i, bool may_keep)
{
    const uint64_t stamp = ovnha_file_stamp(ovnha_storage_file(r, i));

    if (may_keep && stamp == r->instance->marks_stamp[i]) {
        const struct ovnha_file_synced synced = ovnha_storage_synced_now(r, i);

        if (!synced.detached && !synced.replaced) {
            return true;
        }
    }
    r->instance->marks_stamp[i] = stamp;
    return read_marks(r, i);
}

/* What it read back from a former active says nothing about what the active has. */
static bool is_told_to_follow_the_active(const struct resident *r)
{
    return !ovnha_sync_record(r)->active[0] ||
           strcmp(ovnha_sync_record(r)->active, r->instance->facts.memory.promoted) == 0;
}

/* Whether every server has a session with the one node it was told to follow.  The
 * probe interval does not matter: the agent may know a newer one than this helper. */
static bool is_attached(const struct resident *r)
{
    return ovnha_condition(&r->instance->facts) == OVNHA_COPY_BACKUP &&
           ovnha_source_is_followed(&r->instance->facts) &&
           is_told_to_follow_the_active(r) && !ovnha_peers_lacks_stream(r) &&
           !ovnha_divergence_excludes(r);
}

static bool some_server_is_silent(const struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (r->instance->facts.server[i].presence == OVNHA_PRESENCE_RUNNING &&
            !r->instance->facts.server[i].answered) {
            return true;
        }
    }
    return false;
}

static bool token_is_read_back(const struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (strcmp(r->instance->marks[i].attachment, ovnha_instance_attachment(r)) != 0) {
            return false;
        }
    }
    return r->instance->marks_known && ovnha_instance_attachment(r)[0];
}

/* A switchover waits for every in-sync replica, and the virtual IP may already be down. */
static bool gives_up_on_disk(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return r->instance->hung_disk[0] ||
           (r->instance->waits_for_disk && active && active->barrier[0]);
}

/* An attachment lasts from the first look at sessions with a node to the first look
 * without.  A server that is busy says neither. */
static void follow_attachment(struct resident *r)
{
    const bool same =
        ovnha_instance_attachment(r)[0] &&
        strcmp(ovnha_instance_attached_to(r), r->instance->facts.memory.promoted) == 0;

    if ((some_server_is_silent(r) && !gives_up_on_disk(r)) ||
        (is_attached(r) && same)) {
        return;
    }
    if (!is_attached(r) && !ovnha_instance_attachment(r)[0]) {
        return;
    }
    ovnha_instance_attachment_ended(r);
    ovnha_resident_forget_streams(r);
    if (is_attached(r)) {
        char uuid[OVNHA_UUID_SIZE];

        if (!ovnha_sync_own_entry(r)) {
            ovnha_sync_standing_event(r, OVNHA_ON_RESYNC);
        }
        ovnha_resident_make_uuid(uuid);
        ovnha_instance_attachment_began(r, uuid, r->instance->facts.memory.promoted);
    }
    qb_log(LOG_INFO, OVNHA_LINE_ATTACHED,
           ovnha_instance_attachment(r)[0] ? ovnha_instance_attached_to(r) : "nobody",
           ovnha_instance_attachment(r));
    ovnha_resident_tell(r);
}

static void confirm_attachment(struct resident *r)
{
    if (!ovnha_instance_is_confirmed(r) && token_is_read_back(r) &&
        !ovnha_instance_has_diverged(r)) {
        ovnha_instance_attachment_confirmed(r);
        ovnha_resident_tell(r);
    }
}

/* In every database, or it has not got through. */
static void see_barrier(struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (strcmp(r->instance->marks[i].barrier, r->instance->marks[0].barrier) != 0 ||
            r->instance->log_check[i].has_failed) {
            return;
        }
    }
    if (r->instance->marks_known &&
        strcmp(r->instance->barrier_seen, r->instance->marks[0].barrier) != 0) {
        ovnha_text_copy(r->instance->barrier_seen, sizeof r->instance->barrier_seen,
                        r->instance->marks[0].barrier);
        ovnha_resident_tell(r);
    }
}

/* Stores the path in `hung` if the silent server is blocked on a hung disk. */
static void check_disk(struct resident *r, struct ovnha_server_facts *server,
                       char hung[OVNHA_DISK_PATH_SIZE])
{
    const struct ovnha_disk_wait wait = ovnha_disk_wait_read(server->stall.pid);
    const char *path = wait.path[0] ? wait.path : r->context->database_dir;

    if (!wait.is_blocked) {
        return;
    }
    server->stalled = ovnha_disk_judge(&server->stall, OVNHA_HUNG_MS, ovnha_now());
    if (ovnha_deadline_passed(server->stall.moved_at + WAITS_MS, ovnha_now())) {
        r->instance->waits_for_disk = true;
    }
    snprintf(server->trouble, sizeof server->trouble, "waiting for I/O on %.*s",
             OVNHA_DISK_PATH_SIZE, path);
    if (server->stalled == OVNHA_HUNG) {
        ovnha_text_copy(hung, OVNHA_DISK_PATH_SIZE, path);
    }
}

static void check_disks(struct resident *r)
{
    char hung[OVNHA_DISK_PATH_SIZE] = "";

    r->instance->waits_for_disk = false;
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        check_disk(r, &r->instance->facts.server[i], hung);
    }
    if (!hung[0] && ovnha_storage_has_hung_flusher(r)) {
        ovnha_text_copy(hung, sizeof hung, r->context->database_dir);
    }
    if (hung[0] && !r->instance->hung_disk[0]) {
        qb_log(LOG_ERR, OVNHA_DISK_IS_HUNG, hung);
    }
    ovnha_text_copy(r->instance->hung_disk, sizeof r->instance->hung_disk, hung);
}

/* A server that did not answer at the last look either is silent since then. */
static void look_at_stalls(struct resident *r)
{
    ovnha_facts_continue_silences(&r->instance->facts, r->instance->stall, ovnha_now());
    check_disks(r);
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &r->instance->facts.server[i];

        if (server->stalled != r->instance->stalled[i]) {
            r->instance->stalled[i] = server->stalled;
            qb_log(LOG_NOTICE, OVNHA_LINE_STALL,
                   r->instance->facts.settings.db[i].database->name,
                   ovnha_stall_verdict_to_str(server->stalled));
        }
        r->instance->stall[i] = server->stall;
    }
}

static bool is_still_blocked(const struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs && r->instance->waits_for_disk;
         i++) {
        if (ovnha_disk_wait_read(r->instance->stall[i].pid).is_blocked) {
            return true;
        }
    }
    return false;
}

/* The clients of the active node continue only when this daemon has stored its removal. */
static int look_ms(const struct resident *r)
{
    const bool is_urgent = some_server_is_silent(r) && ovnha_peers_delays_clients(r);

    return is_urgent || is_still_blocked(r) ? BLOCKED_LOOK_MS : LOOK_MS;
}

static void look(struct resident *r, bool may_keep_marks)
{
    r->instance->looked_at = ovnha_now();
    if (!may_keep_marks) {
        r->instance->marks_due =
            ovnha_deadline_after(r->instance->looked_at, KEEP_MARKS_MS);
    }
    ovnha_core_blocking_call_begins(r, ovnha_deadline_after(r->instance->looked_at, look_ms(r)));
    ovnha_gather_local(r->context, OVNHA_MONITOR, &r->instance->facts);
    ovnha_storage_check_open_files(r);
    look_at_stalls(r);
    r->instance->marks_known = true;
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        r->instance->marks_known = r->instance->facts.server[i].answered &&
                                   update_marks(r, i, may_keep_marks) &&
                                   r->instance->marks_known;
    }
    ovnha_instance_read_schemas(r);
    ovnha_instance_update_content(r);
    ovnha_divergence_read_logs(r);
    follow_attachment(r);
    ovnha_divergence_update(r, token_is_read_back(r));
    confirm_attachment(r);
    see_barrier(r);
}

void ovnha_instance_start(struct resident *r)
{
    const ovnha_msec deadline = r->context->deadline;

    ovnha_core_blocking_call_begins(r, ovnha_deadline_after(ovnha_now(), START_LOOK_MS));
    ovnha_gather_local(r->context, OVNHA_MONITOR, &r->instance->facts);
    ovnha_core_blocking_call_begins(r, deadline);
}

void ovnha_resident_look(struct resident *r)
{
    look(r, false);
}

void ovnha_resident_look_routinely(struct resident *r)
{
    look(r, r->instance->marks_known && !ovnha_resident_is_stirred(r) &&
                !ovnha_deadline_passed(r->instance->marks_due, ovnha_now()));
}
