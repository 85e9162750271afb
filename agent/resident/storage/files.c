/* SPDX-License-Identifier: Apache-2.0 */
/* The database files: on disk within a second, and compacted after a resync. */

#include "private.h"

#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/compaction.h>
#include <ovnha/text.h>

#include "agent/host/database/damage_report.h"
#include "agent/host/database/database_file.h"
#include "agent/host/database/disk_probe.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/repair/promotion_ban.h"
#include "agent/resident/instance.h"
#include "agent/host/preserve/previous_files.h"
#include "agent/resident/peers.h"
#include "agent/state/bounded_io.h"
#include "agent/state/writer.h"
#include "libovnha/rules/disk_rule.h"

/* A disk that keeps damaging the file must not keep the server compacting. */
#define REPAIR_AGAIN_MS 10000

/* Longer than it takes to notice that a file was replaced or damaged. */
#define TRUST_MS 5000

/* A compaction blocks the server, and a replica that has just reloaded may be the only
 * one that can be promoted.  Repeated reloads must not let the file grow without limit. */
#define AFTER_RELOAD_MS 30000
#define POSTPONE_MAX_MS (5 * 60 * 1000)

enum ovnha_result ovnha_resident_keep_files(struct resident *r, struct ovnha_err *err)
{
    struct ovnha_files files = {.n = ovnha_instance_settings(r)->n_dbs,
                                .notes = r->context->paths.files};

    if (ovnha_storage_open_flush_states(r, err) != OVNHA_OK) {
        return OVNHA_ERR_SYSTEM;
    }
    for (size_t i = 0; i < files.n; i++) {
        files.shared[i] = r->storage->files.shared[i];
        files.name[i] = ovnha_instance_settings(r)->db[i].database->name;
        files.path[i] = r->context->paths.file[i];
        files.pidfile[i] = r->context->paths.pidfile[i];
    }
    return ovnha_file_sync_start(&files, fdatasync, &r->storage->files.sync, err);
}

/* "": none. */
static const char *trouble_of(const struct ovnha_file_synced *synced)
{
    if (synced->unwritable) {
        return strerror(synced->unwritable);
    }
    if (synced->errnum) {
        return strerror(synced->errnum);
    }
    if (synced->replaced) {
        return "the file was replaced";
    }
    if (synced->detached) {
        return "the file was deleted or replaced while its server was running";
    }
    return synced->unnoted ? "ovnha cannot save the checksum of the file's last record "
                             "in its state directory"
                           : "";
}

static bool is_as_it_was(const struct ovnha_file_synced *a,
                         const struct ovnha_file_synced *b)
{
    return a->errnum == b->errnum && a->replaced == b->replaced &&
           a->unnoted == b->unnoted && a->unwritable == b->unwritable &&
           a->detached == b->detached;
}

/* Said once when it begins to fail, and once when it is over. */
static void watch_syncing(struct resident *r)
{
    struct ovnha_err err;

    if (ovnha_file_sync_revive(r->storage->files.sync, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot flush the database files to disk: %s", err.text);
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct ovnha_file_synced synced =
            ovnha_file_sync_look(r->storage->files.sync, i);
        const char *trouble = trouble_of(&synced);

        if (!is_as_it_was(&synced, &r->storage->files.synced[i])) {
            qb_log(*trouble ? LOG_ERR : LOG_NOTICE, "%s: %s", r->context->paths.file[i],
                   *trouble ? trouble
                            : "the file is being flushed to disk normally again");
        }
        if (synced.suspicions != r->storage->files.synced[i].suspicions) {
            ovnha_scrub_request(&r->storage->files.scrub, i);
        }
        r->storage->files.synced[i] = synced;
    }
    if (ovnha_storage_assess_disks(r)) {
        ovnha_resident_tell(r);
    }
}

static void watch_flush_delay(struct resident *r)
{
    bool is_overdue = false;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        is_overdue = is_overdue || ovnha_storage_unflushed_ms(r, i) > OVNHA_UNFLUSHED_MAX_MS;
    }
    if (is_overdue && !r->storage->files.is_flush_overdue) {
        qb_log(LOG_WARNING,
               "the database files in %s have not been flushed for %d s, so a power loss "
               "would lose more than the last second of writes",
               r->context->database_dir, OVNHA_UNFLUSHED_MAX_MS / 1000);
    } else if (!is_overdue && r->storage->files.is_flush_overdue) {
        qb_log(LOG_NOTICE, "the database files are flushed on time again");
    }
    r->storage->files.is_flush_overdue = is_overdue;
}

static bool someone_moves(const struct resident *r)
{
    bool moves = ovnha_roles_barrier(r)[0] != '\0';

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        moves = moves || ovnha_peers_at(r, i)->barrier[0];
    }
    return moves;
}

static bool is_postponed(const struct resident *r, size_t i)
{
    const ovnha_msec now = ovnha_now();

    return !ovnha_deadline_passed(ovnha_instance_attached_at(r) + AFTER_RELOAD_MS, now) &&
           !ovnha_deadline_passed(r->storage->files.wanted_at[i] + POSTPONE_MAX_MS, now);
}

/* A reload appends the whole database at once, and may fall between two checks.  All other
 * growth is left to the server, whose own compaction blocks it far less than a requested
 * one.  A first load leaves nothing to reclaim. */
static void detect_reload(struct resident *r, size_t i)
{
    struct resident_files *files = &r->storage->files;
    const uint64_t before = files->size[i];
    const bool is_confirmed = ovnha_instance_is_confirmed(r);

    if (!before || is_confirmed ||
        ovnha_instance_facts(r)->memory.role != OVNHA_ROLE_BACKUP) {
        files->size[i] = ovnha_database_file_size(r->context->paths.file[i]);
    }
    if (files->size[i] < before) {
        files->is_reloaded[i] = false; /* the server has compacted it */
        files->wanted_at[i] = 0;
    } else if (is_confirmed && before >= OVNHA_COMPACTION_MIN_SIZE &&
               files->size[i] >= before + before / 2 && !ovnha_feeders_has_resumed(r, i)) {
        files->is_reloaded[i] = true;
    }
}

static bool is_due(struct resident *r, size_t i)
{
    struct ovnha_compaction_facts facts = {
        .size = r->storage->files.size[i],
        .loaded = ovnha_instance_is_confirmed(r),
        .done = !r->storage->files.is_reloaded[i],
        .moving = someone_moves(r),
        .running = ovnha_compactor_runs(&r->storage->files.compactor),
        .retry_at = r->storage->files.compact_again_at,
    };

    if (r->storage->files.must_compact[i]) {
        return (ovnha_instance_attachment(r)[0] || ovnha_resident_is_serving(r)) &&
               !facts.moving && !facts.running &&
               ovnha_deadline_passed(facts.retry_at, ovnha_now());
    }
    if (!r->storage->files.wanted_at[i] && ovnha_compaction_is_wanted(&facts)) {
        r->storage->files.wanted_at[i] = ovnha_now();
    }
    facts.wanted_at = r->storage->files.wanted_at[i];
    return ovnha_compaction_is_due(&facts, ovnha_now()) && !is_postponed(r, i);
}

/* The child starts again from the notes. */
static void restart_syncing(struct resident *r)
{
    struct ovnha_file_sync *before = r->storage->files.sync;
    struct ovnha_err err;

    /* The new child cannot know of a failed sync. */
    for (size_t i = 0; before && i < ovnha_instance_settings(r)->n_dbs; i++) {
        r->storage->files.repair[i].is_requested |=
            ovnha_file_sync_look(before, i).needs_rewrite && ovnha_storage_may_repair(r, i);
    }
    if (ovnha_resident_keep_files(r, &err) == OVNHA_OK) {
        ovnha_file_sync_stop(before);
    } else {
        r->storage->files.sync = before;
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

/*
 * Repairs.  A compaction writes the file again from the server's memory.  That memory is
 * good unless the server was started on a bad file, which a compaction would disguise.
 */

/* A server that the daemon found or restarted was verified.  Any other one has to run for
 * a while without trouble. */
static void assess_server(struct resident *r, size_t i)
{
    struct resident_repair *repair = &r->storage->files.repair[i];
    const pid_t pid = ovnha_instance_facts(r)->server[i].pid;
    const bool is_fine = !r->storage->files.synced[i].replaced &&
                         !*ovnha_scrub_damage(&r->storage->files.scrub, i);

    if (pid > 0 && pid != repair->pid) {
        repair->is_trusted = !repair->pid || ovnha_resident_is_restarting(r);
        repair->pid = pid;
        repair->since = 0;
        repair->error[0] = '\0';
    }
    if (ovnha_resident_lasts(&repair->since, pid > 0 && is_fine, TRUST_MS)) {
        repair->is_trusted = true;
    }
}

static bool is_repair_due(const struct resident *r, size_t i)
{
    const struct resident_repair *repair = &r->storage->files.repair[i];
    const bool is_needed = ovnha_storage_needs_repair(r, i) && ovnha_storage_may_repair(r, i);

    return (is_needed || repair->is_requested) &&
           ovnha_instance_facts(r)->server[i].answered &&
           ovnha_pacemaker_job(r) == RESIDENT_IDLE && !someone_moves(r) &&
           !ovnha_compactor_runs(&r->storage->files.compactor) &&
           ovnha_deadline_passed(repair->again_at, ovnha_now());
}

static void end_repair(struct resident *r, size_t i)
{
    bool is_last = true;

    r->storage->files.repair[i].is_requested = false;
    for (size_t other = 0; other < ovnha_instance_settings(r)->n_dbs; other++) {
        is_last = is_last && !r->storage->files.repair[other].is_requested;
    }
    if (r->storage->files.accept_when_repaired && is_last) {
        ovnha_resident_accept_files(r);
    } else if (r->storage->files.synced[i].replaced) {
        restart_syncing(r);
    }
}

void ovnha_resident_accept_served_files(struct resident *r)
{
    if (r->storage->replaced && !r->storage->files.accept_when_repaired) {
        r->storage->files.accept_when_repaired = true;
        for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
            r->storage->files.repair[i].is_requested = true;
        }
    }
}

static void note_failure(struct resident *r, size_t i, const struct ovnha_err *err)
{
    struct resident_repair *repair = &r->storage->files.repair[i];

    r->storage->files.compact_again_at =
        ovnha_deadline_after(ovnha_now(), OVNHA_COMPACTION_RETRY_MS);
    qb_log(LOG_WARNING, "%s: compaction failed: %s",
           ovnha_instance_settings(r)->db[i].database->name, err->text);
    if (strstr(err->text, "I/O error")) { /* ovsdb-server's tag; this outlasts the retry */
        r->storage->files.compaction_fails_until[i] =
            r->storage->files.compact_again_at + REPAIR_AGAIN_MS;
    }
    if (repair->is_running) {
        ovnha_text_copy(repair->error, sizeof repair->error, err->text);
    }
}

static void take_outcome(struct resident *r)
{
    const size_t i = r->storage->files.compactor.db;
    const char *name = ovnha_instance_settings(r)->db[i].database->name;
    struct ovnha_task_outcome outcome;

    if (!ovnha_compactor_take(&r->storage->files.compactor, &outcome)) {
        return;
    }
    if (outcome.result == OVNHA_OK) {
        r->storage->files.n_compacted[i]++;
        r->storage->files.must_compact[i] = false;
        r->storage->files.compaction_fails_until[i] = 0;
        r->storage->files.repair[i].error[0] = '\0';
        r->storage->files.wanted_at[i] = 0;
        r->storage->files.is_reloaded[i] = false;
        r->storage->files.size[i] = ovnha_database_file_size(r->context->paths.file[i]);
        ovnha_scrub_rewritten(&r->storage->files.scrub, i);
        qb_log(LOG_INFO, "%s: compacted", name);
        if (r->storage->files.repair[i].is_running) {
            end_repair(r, i);
        }
    } else {
        note_failure(r, i, &outcome.err);
    }
}

static void compact(struct resident *r, size_t i)
{
    struct ovnha_err err;

    if (ovnha_compactor_start(&r->storage->files.compactor, r->context, i,
                              r->storage->files.repair[i].is_running, &err) != OVNHA_OK) {
        note_failure(r, i, &err);
    }
}

void ovnha_resident_watch_files(struct resident *r)
{
    /* A start verifies the file itself, and may convert it and undo that. */
    const bool is_starting = ovnha_resident_is_restarting(r) ||
                             ovnha_pacemaker_job(r) == RESIDENT_RESTART_REPLICA;

    ovnha_bounded_io_reap();
    ovnha_state_bound_writes(ovnha_storage_write_limit_ms(r));
    watch_syncing(r);
    watch_flush_delay(r);
    take_outcome(r);
    if (ovnha_storage_has_moved(r)) {
        return;
    }
    if (r->storage->files.has_returned) {
        r->storage->files.has_returned = false;
        restart_syncing(r);
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        ovnha_scrub_run(&r->storage->files.scrub, i,
                        ovnha_instance_facts(r)->server[i].answered && !is_starting,
                        ovnha_now());
        assess_server(r, i);
        detect_reload(r, i);
        if (is_repair_due(r, i)) {
            qb_log(LOG_NOTICE, "repairing %s from the server's memory",
                   r->context->paths.file[i]);
            r->storage->files.repair[i].again_at =
                ovnha_deadline_after(ovnha_now(), REPAIR_AGAIN_MS);
            r->storage->files.repair[i].is_running = true;
            compact(r, i);
        } else if (is_due(r, i)) {
            r->storage->files.repair[i].is_running = false;
            compact(r, i);
        }
    }
}

/* The latest report, and whether the damage still affects this node. */
static void add_damage(const struct resident *r, size_t i, json_t *file)
{
    const int64_t verified_at = ovnha_scrub_verified_at(&r->storage->files.scrub, i);
    json_t *report = ovnha_damage_report_latest(r->context, i);

    if (verified_at) {
        json_object_set_new(file, "verified", json_integer(verified_at));
    }
    if (report) {
        const bool banned =
            r->storage->files.ban[0] && json_is_false(json_object_get(report, "running"));
        const char *error = r->storage->files.repair[i].error;
        /* The scrubber finds nothing wrong with an intact file that the server has not
         * opened. */
        const bool persists =
            ovnha_scrub_is_damaged(&r->storage->files.scrub, i) ||
            (ovnha_storage_is_detached(r, i) &&
             (error[0] || json_is_true(json_object_get(report, "replaced"))));

        json_object_set_new(report, "repaired", json_boolean(!banned && !persists));
        json_object_set_new(report, "repair-error", json_string(persists ? error : ""));
        json_object_set_new(file, "damage", report);
    }
}

/* Any other trouble is more specific than a delay. */
static void add_delay(const struct resident *r, size_t i, json_t *file)
{
    const ovnha_msec ms = ovnha_storage_unflushed_ms(r, i);
    const char *hung = ovnha_instance_hung_disk(r);

    json_object_set_new(file, "unflushed-ms", json_integer(ms));
    if (*hung && ovnha_instance_facts(r)->server[i].stalled == OVNHA_HUNG) {
        json_object_set_new(file, "trouble", json_sprintf(OVNHA_DISK_IS_HUNG, hung));
    } else if (ms > OVNHA_UNFLUSHED_MAX_MS && !json_string_length(json_object_get(file, "trouble"))) {
        json_object_set_new(file, "trouble",
                            json_sprintf("it has not been flushed to disk for %lld s, so a "
                                         "power loss would lose the writes since then",
                                         (long long)ms / 1000));
    } else if (!json_string_length(json_object_get(file, "trouble"))) {
        json_object_set_new(file, "trouble", json_string(ovnha_storage_state_hang(r)));
    }
    json_object_set_new(file, "hung", json_boolean(*hung || *ovnha_storage_hung_disk(r)));
}

json_t *ovnha_resident_files_to_json(const struct resident *r)
{
    json_t *files = json_object();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct ovnha_file_synced synced =
            ovnha_file_sync_look(r->storage->files.sync, i);
        const char *damage = ovnha_scrub_damage(&r->storage->files.scrub, i);
        const char *unwritable = r->storage->files.is_only_state_hung[i]
                                     ? ""
                                     : ovnha_storage_write_trouble(r, i);
        json_t *file =
            json_pack("{s:I,s:I,s:I,s:s,s:b,s:b}", "synced", (json_int_t)synced.length,
                      "syncs", (json_int_t)synced.times, "compactions",
                      (json_int_t)r->storage->files.n_compacted[i], "trouble",
                      *unwritable ? unwritable : *damage ? damage : trouble_of(&synced),
                      "writable", !*unwritable, "failed",
                      ovnha_disk_has_failed(synced.unwritable));

        if (*ovnha_storage_mismatch(r, i)) {
            json_object_set_new(file, "mismatch",
                                json_string(ovnha_storage_mismatch(r, i)));
        } else if (synced.written) {
            json_object_set_new(file, "written",
                                json_integer((json_int_t)synced.written / 1000));
        }
        add_delay(r, i, file);
        ovnha_storage_report_flusher(r, i, file);
        add_damage(r, i, file);
        json_object_set_new(files, ovnha_instance_settings(r)->db[i].database->name,
                            file);
    }
    return files;
}

/*
 * Whether these are the files that this node held.
 *
 * A generation lasts for months, so a file from a backup carries its marker and is no
 * more what this node held.  The child that syncs notes the last record on disk of each
 * file (file_notes.h), while the servers run; so whatever ended them, what is found when
 * a helper begins can be compared (continuity.h).  A file that was replaced is no
 * candidate until it is confirmed anew, or chosen by a person: then the notes go, and the
 * child begins with what is there.
 */

/* Note that a file was replaced, so that a later compaction does not hide it.  Only a
 * file that has the last record that was noted is accepted again. */
static void note_for_good(const struct resident *r, const char *const *names,
                          struct ovnha_file_note *notes)
{
    struct ovnha_err err;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        notes[i].date = OVNHA_CONTINUITY_NEVER;
    }
    if (ovnha_file_notes_write(r->context->paths.files, names, notes, NULL,
                               ovnha_instance_settings(r)->n_dbs, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

void ovnha_resident_check_replaced_files(struct resident *r)
{
    const size_t n = ovnha_instance_settings(r)->n_dbs;
    struct ovnha_file_note notes[OVNHA_DB_MAX] = {{.date = 0}};
    const char *names[OVNHA_DB_MAX] = {NULL};
    struct ovnha_err err;

    for (size_t i = 0; i < n; i++) {
        names[i] = ovnha_instance_settings(r)->db[i].database->name;
    }
    if (ovnha_file_notes_read(r->context->paths.files, names, notes, NULL, n, &err) !=
        OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
        r->storage->replaced = true;
        return;
    }
    for (size_t i = 0; i < n; i++) {
        if (ovnha_database_file_was_replaced(r->context->paths.file[i], &notes[i])) {
            r->storage->replaced = true;
            if (ovnha_database_file_is_by_tool(r->context->paths.file[i])) {
                r->storage->files.compacted_offline = i + 1;
            } else {
                ovnha_previous_files_rescue(r->context, i, &notes[i]);
            }
        } else {
            notes[i].last[0] = '\0'; /* as it is in the file */
        }
    }
    if (r->storage->replaced) {
        note_for_good(r, names, notes);
    }
}

void ovnha_resident_load_damage_ban(struct resident *r)
{
    ovnha_promotion_ban_read(r->context, r->storage->files.ban,
                                 sizeof r->storage->files.ban);
}

void ovnha_resident_accept_files(struct resident *r)
{
    struct ovnha_err err;

    if ((!r->storage->replaced && !r->storage->files.ban[0]) ||
        ovnha_storage_has_moved(r)) {
        return;
    }
    /* A record that the server cannot apply is still in the file. */
    for (size_t i = 0; r->storage->files.ban[0] && i < ovnha_instance_settings(r)->n_dbs;
         i++) {
        r->storage->files.repair[i].is_requested = true;
    }
    r->storage->replaced = false;
    r->storage->files.ban[0] = '\0';
    r->storage->files.accept_when_repaired = false;
    if (ovnha_promotion_ban_lift(r->context, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
    if (ovnha_file_notes_forget(r->context->paths.files, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    } else {
        restart_syncing(r);
    }
}
