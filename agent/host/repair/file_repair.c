/* SPDX-License-Identifier: Apache-2.0 */
/* The substeps that verify and repair a database file when its server starts or stops. */
#include "file_repair.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/spawn.h>

#include "agent/base/log.h"
#include "agent/state/record_file.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/damage_report.h"
#include "libovnha/base/close.h"
#include "libovnha/base/owned_file.h"
#include "agent/host/service/orphans.h"
#include "agent/host/service/ovn_ctl.h"
#include "agent/host/service/server_log.h"
#include "agent/host/preserve/overwrite.h"
#include "fatal_record.h"
#include "promotion_ban.h"
#include "set_correction.h"

/* The rewrite's share of the time that is left for a stop. */
#define REWRITE_PERCENT 30

#define FATAL_PROBLEM "this record crashes ovsdb-server"

typedef enum ovnha_result repair_function(struct ovnha_file_repair *r,
                                          struct ovnha_err *err);

/* Before the first generation, promotion goes by contents, not by history. */
static bool is_guarded_by_history(const struct ovnha_context *context)
{
    struct ovnha_repl_state record;

    return context->params.settings.guard &&
           ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK &&
           record.generation.uuid[0];
}

static enum ovnha_result report(const struct ovnha_context *context, size_t i,
                                const struct ovnha_integrity_verdict *verdict,
                                const char *preserved, struct ovnha_err *err)
{
    ovnha_log(LOG_WARNING, "%s is preserved as %s", context->paths.file[i], preserved);
    return ovnha_damage_report_write(context, i, verdict, preserved, false, err);
}

/* Cuts the file where the server would stop reading, so that the next start does not
 * preserve it again.  The report of a kept file is written first. */
static enum ovnha_result truncate_database(const struct ovnha_context *context, size_t i,
                                           enum ovnha_overwrite_action action,
                                           const struct ovnha_integrity_verdict *verdict,
                                           struct ovnha_err *err)
{
    struct ovnha_overwrite overwrite = {.action = action,
                                        .reason = OVNHA_QUARANTINE_DAMAGED};
    const char *path = context->paths.file[i];
    enum ovnha_result result = ovnha_overwrite_prepare(context, i, &overwrite, err);

    if (result == OVNHA_OK && overwrite.quarantined[0]) {
        result = report(context, i, verdict, overwrite.quarantined, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    const int fd = ovnha_owned_file_open(path, O_WRONLY);
    const int errnum = fd >= 0 && ftruncate(fd, verdict->offset) == 0 ? 0 : errno;

    ovnha_close(fd);
    return errnum ? ovnha_fail_errno(err, errnum, "cannot truncate %s", path) : OVNHA_OK;
}

/* The readable part stays for "ovnha accept-loss".  If there is none, or no room for a
 * copy, the whole file is moved. */
static enum ovnha_result cut_off_damage(const struct ovnha_context *context, size_t i,
                                        const struct ovnha_integrity_verdict *verdict,
                                        struct ovnha_err *err)
{
    struct ovnha_overwrite removal = {.reason = OVNHA_QUARANTINE_DAMAGED};

    if (verdict->offset > 0 && truncate_database(context, i, OVNHA_OVERWRITE_TRUNCATE,
                                                 verdict, err) == OVNHA_OK) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = ovnha_overwrite_remove(context, i, &removal, err);

    return result == OVNHA_OK ? report(context, i, verdict, removal.quarantined, err)
                              : result;
}

/*
 * Before the start.
 */

static enum ovnha_file_state classify(const struct ovnha_integrity_verdict *verdict)
{
    if (verdict->integrity == OVNHA_INTEGRITY_INTACT) {
        return verdict->is_replaced ? OVNHA_STORED_REPLACED : OVNHA_STORED_INTACT;
    }
    if (verdict->integrity == OVNHA_INTEGRITY_TORN) {
        return OVNHA_STORED_TORN;
    }
    if (verdict->is_unreadable) {
        return OVNHA_STORED_UNREADABLE;
    }
    return verdict->offset == 0 ? OVNHA_STORED_NO_SCHEMA : OVNHA_STORED_DAMAGED;
}

static void describe_damage(const struct ovnha_file_repair *r)
{
    ovnha_damage_describe(r->found->path, &r->verdict, r->found->damage.text);
    r->found->has_history = is_guarded_by_history(r->context);
}

static void name_log(const struct ovnha_file_repair *r, char path[OVNHA_PATH_SIZE])
{
    ovnha_ovn_ctl_log_path(r->context, r->context->params.settings.db[r->db].database,
                           path);
}

static enum ovnha_result verify_file(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    struct ovnha_step_facts *found = r->found;
    struct ovnha_db_log log = {.fd = -1};
    char log_path[OVNHA_PATH_SIZE];

    (void)err;
    name_log(r, log_path);
    r->log_size = (off_t)ovnha_database_file_size(log_path);
    if (ovnha_db_log_is_clustered(found->path)) {
        return OVNHA_OK; /* check-format explains what to do */
    }
    r->verdict = ovnha_integrity_check(r->context, r->db, &log);
    found->file = classify(&r->verdict);
    found->misreading = ovnha_set_correction_needed(found->path, r->verdict.offset);
    if (r->verdict.integrity == OVNHA_INTEGRITY_INTACT) {
        return OVNHA_OK;
    }
    describe_damage(r);
    if (r->verdict.offset > 0 &&
        (uint64_t)r->verdict.offset < ovnha_database_file_size(found->path)) {
        found->tail =
            r->verdict.tail_has_data ? OVNHA_STORED_TAIL_DATA : OVNHA_STORED_TAIL_EMPTY;
    }
    return OVNHA_OK;
}

static enum ovnha_result note_torn(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    const char *unbroken = r->context->paths.unbroken;

    ovnha_log(LOG_NOTICE,
              "%s is usable up to byte %jd, but may lack its last writes, so other "
              "in-sync nodes are preferred for promotion: %s",
              r->found->path, (intmax_t)r->verdict.offset, r->verdict.problem);
    return unlink(unbroken) == 0 || errno == ENOENT
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot remove %s", unbroken);
}

static enum ovnha_result trim_tail(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    return truncate_database(r->context, r->db, OVNHA_OVERWRITE_TRIM, &r->verdict, err);
}

static enum ovnha_result cut_tail(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    return truncate_database(r->context, r->db, OVNHA_OVERWRITE_TRUNCATE, &r->verdict,
                             err);
}

/* A start without the correction is no worse than one that ovnha does not prepare. */
static enum ovnha_result correct_sets(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    const enum ovnha_result result =
        r->found->misreading == OVNHA_MISREADS_VALUES
            ? ovnha_set_correction_append(r->context, r->db, err)
            : ovnha_set_correction_compact(r->context, r->db, r->verdict.is_replaced,
                                           err);

    if (result != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "Open vSwitch before 3.1.3 will misread a set in %s: %s",
                  r->found->path, err->text);
    }
    return OVNHA_OK;
}

static enum ovnha_result report_damage(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    (void)err;
    ovnha_log(LOG_ERR, "%s", r->found->damage.text);
    return OVNHA_OK;
}

/* Puts the description of the damage before the reason for a failure. */
static enum ovnha_result explain(const struct ovnha_file_repair *r,
                                 enum ovnha_result result, struct ovnha_err *err)
{
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s", r->found->damage.text);
    }
    return result;
}

static enum ovnha_result ban(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    return explain(r, ovnha_promotion_ban_add(r->context, r->found->damage.text, err),
                   err);
}

static enum ovnha_result cut_damage(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    return explain(r, cut_off_damage(r->context, r->db, &r->verdict, err), err);
}

/*
 * After a failed start.
 */

static enum ovnha_result find_fatal_record(struct ovnha_file_repair *r,
                                           struct ovnha_err *err)
{
    const struct ovnha_database *database =
        r->context->params.settings.db[r->db].database;
    struct ovnha_step_facts *found = r->found;
    struct ovnha_fatal_record fatal;

    (void)err;
    if (!ovnha_fatal_record_find(found->path, r->verdict.offset, database->schema,
                                 r->context->deadline, &fatal)) {
        return OVNHA_OK;
    }
    const bool is_unserved =
        fatal.is_last && found->file == OVNHA_STORED_INTACT && !r->verdict.ends_as_noted;

    found->fatal = is_unserved ? OVNHA_FATAL_UNSERVED : OVNHA_FATAL_SERVED;
    found->fatal_offset = fatal.offset;
    r->verdict = (struct ovnha_integrity_verdict){
        .integrity = OVNHA_INTEGRITY_DAMAGED,
        .offset = fatal.offset,
        .problem =
            is_unserved ? FATAL_PROBLEM "; it was never acknowledged" : FATAL_PROBLEM,
    };
    describe_damage(r);
    return OVNHA_OK;
}

/* The cause is in earlier records, so a client's retry would crash the server again. */
static enum ovnha_result cut_unserved_record(struct ovnha_file_repair *r,
                                             struct ovnha_err *err)
{
    const enum ovnha_result result = explain(r, cut_tail(r, err), err);
    struct ovnha_err why;

    if (result == OVNHA_OK &&
        ovnha_reference_correction_compact(r->context, r->db, &why) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot compact %s, so the server may crash again: %s",
                  r->found->path, why.text);
    }
    return result;
}

static enum ovnha_result cut_fatal_record(struct ovnha_file_repair *r,
                                          struct ovnha_err *err)
{
    const enum ovnha_result result = r->found->fatal == OVNHA_FATAL_UNSERVED
                                         ? cut_unserved_record(r, err)
                                         : cut_damage(r, err);

    r->has_cut_fatal_record = result == OVNHA_OK;
    return result;
}

/*
 * After the start, before the first write.
 */

#define SKIPPED "|ovsdb_server|ERR|"

/* Has a second server load the file.  A link keeps it from the lock of the first. */
static enum ovnha_result load_again(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    const char *path = r->found->path, *name = strrchr(path, '/') + 1;
    char other[OVNHA_PATH_SIZE + 32], lock[sizeof other];
    const char *const argv[] = {
        "ovsdb-server", "-voff", "-vconsole:err", "--unixctl=none", "--run=true",
        other,          NULL};
    struct ovnha_spawn_result ran;

    snprintf(other, sizeof other, "%s.ovnha-check", path);
    snprintf(lock, sizeof lock, "%.*s.%s.ovnha-check.~lock~", (int)(name - path), path,
             name);
    (void)unlink(other);
    const enum ovnha_result result =
        link(path, other) == 0
            ? ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran,
                              ovnha_deadline_part(r->context->deadline, ovnha_now(), 50),
                              err)
            : ovnha_fail_errno(err, errno, "cannot create %s", other);

    r->found->skipped_record = result == OVNHA_OK && strstr(ran.output, SKIPPED);
    (void)unlink(other);
    (void)unlink(lock);
    return result;
}

static enum ovnha_result preserve_file(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    char preserved[OVNHA_QUARANTINE_PATH_SIZE];
    struct ovnha_err why;
    const enum ovnha_result result =
        ovnha_quarantine_add(r->context, r->db, r->found->path, OVNHA_QUARANTINE_DAMAGED,
                             false, preserved, err);

    if (result == OVNHA_OK &&
        report(r->context, r->db, &r->verdict, preserved, &why) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", why.text);
    }
    return explain(r, result, err);
}

/* ovsdb-server skips a record that has a valid checksum but cannot be applied, and only
 * logs that.  It logs no other error under this name while it starts. */
static enum ovnha_result check_log(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    name_log(r, path);
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC),
                               .size = (off_t)ovnha_database_file_size(path)};

    r->found->skipped_record =
        ovnha_db_log_find(&log, r->log_size, log.size, SKIPPED, strlen(SKIPPED)) >= 0;
    ovnha_close(log.fd);
    if ((ovnha_server_log_enable(r->context, r->db, "ovsdb_server", "|%c%T|%p|") ==
             OVNHA_NO ||
         log.size <= r->log_size) &&
        !r->found->skipped_record && load_again(r, err) != OVNHA_OK) {
        r->verdict.problem = "suspected: the log is silent, and a second load has failed";
        ovnha_log(LOG_WARNING, "cannot tell whether all of %s was loaded: %s",
                  r->found->path, err->text);
        (void)!preserve_file(r, err);
    }
    if (r->found->skipped_record) {
        r->verdict = (struct ovnha_integrity_verdict){
            .integrity = OVNHA_INTEGRITY_DAMAGED,
            .offset = r->verdict.offset,
            .problem = "ovsdb-server cannot apply an earlier record; see its log",
        };
        describe_damage(r);
    }
    return OVNHA_OK;
}

/*
 * Before a stop.  Failures are only logged.
 */

static bool has_the_only_data(const struct ovnha_context *context, const char *self)
{
    struct ovnha_repl_state record;

    return context->params.settings.guard &&
           ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK &&
           ovnha_repl_is_listed(&record, self) && record.in_sync.n == 1;
}

/* A server that another program has started may have loaded any file. */
static enum ovnha_result check_only_copy(struct ovnha_file_repair *r,
                                         struct ovnha_err *err)
{
    const struct ovnha_orphan_signature ours = {
        .pidfile = r->context->paths.pidfile[r->db], .source = r->facts->settings.hold};

    (void)err;
    r->deadline = ovnha_deadline_part(r->context->deadline, ovnha_now(), REWRITE_PERCENT);
    r->found->is_only_copy = has_the_only_data(r->context, r->facts->self) &&
                             ovnha_orphan_matches(r->facts->server[r->db].pid, &ours);
    return OVNHA_OK;
}

static enum ovnha_result verify_open_file(struct ovnha_file_repair *r,
                                          struct ovnha_err *err)
{
    struct ovnha_db_log log = {.fd = -1};

    (void)err;
    r->verdict = ovnha_integrity_check(r->context, r->db, &log);
    r->found->lacks_data = access(r->found->path, F_OK) != 0 ||
                           r->verdict.integrity != OVNHA_INTEGRITY_INTACT ||
                           r->verdict.is_outdated;
    return OVNHA_OK;
}

static enum ovnha_result rewrite_file(struct ovnha_file_repair *r, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command compact = {.method = "ovsdb-server/compact"};
    struct ovnha_overwrite repair = {.action = OVNHA_OVERWRITE_REPAIR};
    enum ovnha_result result = ovnha_overwrite_prepare(r->context, r->db, &repair, err);

    if (result == OVNHA_OK && repair.quarantined[0]) {
        (void)ovnha_damage_report_write(r->context, r->db, &r->verdict,
                                        repair.quarantined, true, NULL);
    }
    if (result == OVNHA_OK) {
        ovnha_log(LOG_WARNING, "repairing %s from the server's memory before it stops",
                  r->found->path);
        result = ovnha_ask_daemon(r->context->paths.control[r->db], &compact, 1, NULL,
                                  r->deadline, err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot repair %s: %s", r->found->path, err->text);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_file_repair_run(enum ovnha_substep substep,
                                        struct ovnha_file_repair *repair,
                                        struct ovnha_err *err)
{
    static repair_function *const functions[OVNHA_SUBSTEPS_N] = {
        [OVNHA_SUB_VERIFY_FILE] = verify_file,
        [OVNHA_SUB_NOTE_TORN] = note_torn,
        [OVNHA_SUB_TRIM_TAIL] = trim_tail,
        [OVNHA_SUB_CUT_TAIL] = cut_tail,
        [OVNHA_SUB_RESTATE_SETS] = correct_sets,
        [OVNHA_SUB_COMPACT_SETS] = correct_sets,
        [OVNHA_SUB_REPORT_DAMAGE] = report_damage,
        [OVNHA_SUB_BAN] = ban,
        [OVNHA_SUB_CUT_DAMAGE] = cut_damage,
        [OVNHA_SUB_FIND_FATAL_RECORD] = find_fatal_record,
        [OVNHA_SUB_CUT_FATAL_RECORD] = cut_fatal_record,
        [OVNHA_SUB_CHECK_LOG] = check_log,
        [OVNHA_SUB_PRESERVE_FILE] = preserve_file,
        [OVNHA_SUB_CHECK_ONLY_COPY] = check_only_copy,
        [OVNHA_SUB_VERIFY_OPEN_FILE] = verify_open_file,
        [OVNHA_SUB_REWRITE_FILE] = rewrite_file,
    };

    return functions[substep] ? functions[substep](repair, err) : OVNHA_OK;
}
