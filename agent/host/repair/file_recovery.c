/* SPDX-License-Identifier: Apache-2.0 */
/* Handles a damaged or torn database file before its server starts. */
#include "file_recovery.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/state/record_file.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/damage_report.h"
#include "agent/host/checks/database_check.h"
#include "libovnha/base/owned_file.h"
#include "agent/host/service/orphans.h"
#include "agent/host/service/ovn_ctl.h"
#include "agent/host/preserve/overwrite.h"
#include "agent/state/writer.h"

/* Before the first generation, promotion goes by contents, not by history. */
static bool is_guarded_by_history(const struct ovnha_context *context)
{
    struct ovnha_repl_state record;

    return context->params.settings.guard &&
           ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK &&
           record.generation.uuid[0];
}

/* Appends, because the servers of all databases start at the same time. */
static enum ovnha_result write_ban(const struct ovnha_context *context,
                                   const char *damage, struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAMAGED, path);
    const int directory = ovnha_state_open_parent(path);
    const int fd = directory >= 0 ? ovnha_state_open(OVNHA_STATE_DAMAGED, path,
                                                     O_WRONLY | O_CREAT | O_APPEND)
                                  : -1;
    const bool ok = fd >= 0 && dprintf(fd, "%s\n", damage) > 0 && fsync(fd) == 0 &&
                    fsync(directory) == 0;
    const int errnum = errno;

    if (fd >= 0) {
        close(fd);
    }
    if (directory >= 0) {
        close(directory);
    }
    return ok ? OVNHA_OK : ovnha_fail_errno(err, errnum, "cannot write %s", path);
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

    if (fd >= 0) {
        close(fd);
    }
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

static enum ovnha_result accept_torn(const struct ovnha_context *context, size_t i,
                                     const struct ovnha_integrity_verdict *verdict,
                                     struct ovnha_err *err)
{
    ovnha_log(LOG_NOTICE,
              "%s is usable up to byte %jd, but may lack its last writes, so other "
              "in-sync nodes are preferred for promotion: %s",
              context->paths.file[i], (intmax_t)verdict->offset, verdict->problem);
    if (unlink(context->paths.unbroken) != 0 && errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot remove %s", context->paths.unbroken);
    }
    if (verdict->offset == 0 ||
        (uint64_t)verdict->offset >= ovnha_database_file_size(context->paths.file[i])) {
        return OVNHA_OK;
    }
    /* ovsdb-server ignores an incomplete record, but ovsdb-tool cannot convert such a
     * file, and ovn-ctl would then replace it with an empty database. */
    return truncate_database(context, i,
                             verdict->tail_has_data ? OVNHA_OVERWRITE_TRUNCATE
                                                    : OVNHA_OVERWRITE_TRIM,
                             verdict, err);
}

/* The ban is on disk before the evidence for it is removed. */
static enum ovnha_result accept_damaged(const struct ovnha_context *context, size_t i,
                                        const struct ovnha_integrity_verdict *verdict,
                                        const char *damage, struct ovnha_err *err)
{
    enum ovnha_result result = write_ban(context, damage, err);

    ovnha_log(LOG_ERR, "%s", damage);
    if (result == OVNHA_OK) {
        result = cut_off_damage(context, i, verdict, err);
    }
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s", damage);
    }
    return result;
}

enum ovnha_result ovnha_file_recovery_prepare(const struct ovnha_context *context,
                                              size_t i, bool in_place,
                                              struct ovnha_file_check *check,
                                              struct ovnha_err *err)
{
    const char *path = context->paths.file[i];
    struct ovnha_integrity_verdict *verdict = &check->verdict;
    struct ovnha_db_log log = {.fd = -1};
    char damage[OVNHA_ERR_SIZE], log_path[OVNHA_PATH_SIZE];

    ovnha_ovn_ctl_log_path(context, context->params.settings.db[i].database, log_path);
    *check =
        (struct ovnha_file_check){.log_size = (off_t)ovnha_database_file_size(log_path)};
    if (ovnha_stored_database_is_clustered(path)) {
        return OVNHA_OK; /* ovnha_stored_database_prepare() explains what to do */
    }
    *verdict = ovnha_integrity_check(context, i, &log);
    if (verdict->integrity == OVNHA_INTEGRITY_INTACT) {
        return in_place && verdict->is_replaced
                   ? ovnha_fail(err, OVNHA_ERR_REFUSED, "%s was replaced by another file",
                                path)
                   : OVNHA_OK;
    }
    ovnha_damage_describe(path, verdict, damage);
    if (in_place) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s", damage);
    }
    if (verdict->integrity == OVNHA_INTEGRITY_TORN) {
        return accept_torn(context, i, verdict, err);
    }
    /* The storage may recover, and a copy would lack the blocks that failed. */
    if (is_guarded_by_history(context) && !verdict->is_unreadable) {
        return accept_damaged(context, i, verdict, damage, err);
    }
    if (verdict->offset == 0 && !verdict->is_unreadable &&
        ovnha_stored_database_prepare(path, context->params.settings.db[i].database,
                                      err) != OVNHA_OK) {
        return OVNHA_ERR_REFUSED; /* it is no database at all */
    }
    return ovnha_fail(err, OVNHA_ERR_REFUSED,
                      "%s; rebuild this node with 'ovnha reinit', or replace the file "
                      "with a backup",
                      damage);
}

/* ovsdb-server skips a record that has a valid checksum but cannot be applied, and only
 * logs that.  It logs no other error under this name while it starts. */
static bool has_logged_read_error(const struct ovnha_context *context, size_t i,
                                  off_t log_size)
{
    static const char error[] = "|ovsdb_server|ERR|";
    char path[OVNHA_PATH_SIZE];

    ovnha_ovn_ctl_log_path(context, context->params.settings.db[i].database, path);
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC),
                               .size = (off_t)ovnha_database_file_size(path)};

    if (log.fd < 0) {
        return false;
    }
    const bool found =
        ovnha_db_log_find(&log, log_size, log.size, error, strlen(error)) >= 0;

    close(log.fd);
    return found;
}

enum ovnha_result ovnha_file_recovery_confirm(const struct ovnha_context *context,
                                              size_t i, bool in_place,
                                              const struct ovnha_file_check *check,
                                              struct ovnha_err *err)
{
    const struct ovnha_integrity_verdict verdict = {
        .integrity = OVNHA_INTEGRITY_DAMAGED,
        .offset = check->verdict.offset,
        .problem = "ovsdb-server cannot apply an earlier record; see its log",
    };
    char damage[OVNHA_ERR_SIZE], preserved[OVNHA_QUARANTINE_PATH_SIZE];
    struct ovnha_err why;

    if (check->verdict.integrity != OVNHA_INTEGRITY_INTACT ||
        !has_logged_read_error(context, i, check->log_size)) {
        return OVNHA_OK;
    }
    ovnha_damage_describe(context->paths.file[i], &verdict, damage);
    if (in_place) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s", damage);
    }
    ovnha_log(LOG_ERR, "%s", damage);
    /* The server's first write truncates the file. */
    const enum ovnha_result result =
        ovnha_quarantine_add(context, i, context->paths.file[i], OVNHA_QUARANTINE_DAMAGED,
                             false, preserved, err);

    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s", damage);
        return result;
    }
    if (report(context, i, &verdict, preserved, &why) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", why.text);
    }
    /* Every node may have the same record, and only a guarded cluster can accept a loss.
     */
    return is_guarded_by_history(context) ? write_ban(context, damage, err) : OVNHA_OK;
}

static bool has_the_only_data(const struct ovnha_context *context, const char *self)
{
    struct ovnha_repl_state record;

    return context->params.settings.guard &&
           ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK &&
           ovnha_members_find(&record.in_sync, self) && record.in_sync.n == 1;
}

/* A server that another program has started may have loaded any file. */
void ovnha_file_recovery_before_stop(const struct ovnha_context *context, size_t i,
                                     const struct ovnha_facts *facts, ovnha_msec deadline)
{
    const struct ovnha_orphan_signature ours = {.pidfile = context->paths.pidfile[i],
                                                .source = facts->settings.hold};
    const struct ovnha_unixctl_command compact = {.method = "ovsdb-server/compact"};
    const char *path = context->paths.file[i];
    struct ovnha_overwrite repair = {.action = OVNHA_OVERWRITE_REPAIR};
    struct ovnha_db_log log = {.fd = -1};
    struct ovnha_err err;

    if (!facts->server[i].answered || !has_the_only_data(context, facts->self) ||
        !ovnha_orphan_matches(facts->server[i].pid, &ours)) {
        return;
    }
    const struct ovnha_integrity_verdict verdict =
        ovnha_integrity_check(context, i, &log);
    const bool exists = access(path, F_OK) == 0;

    if (exists && verdict.integrity == OVNHA_INTEGRITY_INTACT && !verdict.is_outdated) {
        return;
    }
    enum ovnha_result result = ovnha_overwrite_prepare(context, i, &repair, &err);

    if (result == OVNHA_OK && repair.quarantined[0]) {
        (void)!ovnha_damage_report_write(context, i, &verdict, repair.quarantined, true,
                                         NULL);
    }
    if (result == OVNHA_OK) {
        ovnha_log(LOG_WARNING, "repairing %s from the server's memory before it stops",
                  path);
        result = ovnha_ask_daemon(context->paths.control[i], &compact, 1, NULL, deadline,
                                  &err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot repair %s: %s", path, err.text);
    }
}

void ovnha_file_recovery_read_ban(const struct ovnha_context *context, char *reason,
                                  size_t size)
{
    char text[OVNHA_ERR_SIZE + 2] = "", path[OVNHA_PATH_SIZE];

    reason[0] = '\0';
    if (access(ovnha_context_path(context, OVNHA_STATE_DAMAGED, path), F_OK) == 0) {
        (void)!ovnha_text_file_read(path, text, sizeof text, NULL);
        text[strcspn(text, "\n")] = '\0';
        ovnha_text_copy(reason, size, text[0] ? text : "a database file was damaged");
    }
}

enum ovnha_result ovnha_file_recovery_lift_ban(const struct ovnha_context *context,
                                               struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAMAGED, path);
    return ovnha_state_set_flag(OVNHA_STATE_DAMAGED, path, false, err);
}
