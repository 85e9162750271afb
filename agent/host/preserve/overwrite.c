/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a database file before anything overwrites it. */
#include "overwrite.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "conversion.h"
#include "agent/host/database/damage_report.h"
#include "agent/host/database/file_notes.h"
#include "set_aside.h"
#include "agent/host/database/start_record.h"
#include "foreign_file.h"
#include "previous_files.h"
#include "undo_store.h"

/* The daemon notes a file's inode only while the file continues the server's records. */
static bool is_noted(const struct ovnha_context *context, size_t i)
{
    const char *name = context->params.settings.db[i].database->name;
    struct ovnha_file_identity noted = {0};
    struct ovnha_file_note note;
    struct stat file;

    return ovnha_file_notes_read(context->paths.files, &name, &note, &noted, 1, NULL) ==
               OVNHA_OK &&
           stat(context->paths.file[i], &file) == 0 && noted.inode == file.st_ino;
}

/* Reads the whole file. */
static bool has_noted_records(const struct ovnha_context *context, size_t i)
{
    struct ovnha_db_log log = {.fd = -1};
    const struct ovnha_integrity_verdict verdict =
        ovnha_integrity_check(context, i, &log);

    return verdict.integrity == OVNHA_INTEGRITY_INTACT && !verdict.is_replaced;
}

static void gather(const struct ovnha_context *context, size_t i,
                   const struct ovnha_overwrite *overwrite, struct ovnha_open_file *file)
{
    ovnha_open_file_check(context, i, file);
    if (file->relation == OVNHA_FILE_UNINSPECTED && is_noted(context, i)) {
        file->relation = OVNHA_FILE_OWN;
    }
    if (file->relation == OVNHA_FILE_CHANGED && file->is_short &&
        overwrite->action != OVNHA_OVERWRITE_RECONNECT && is_noted(context, i) &&
        has_noted_records(context, i)) {
        file->relation = OVNHA_FILE_OWN;
    }
    /* A restart in place relies on the notes, and another volume brings its own. */
    if (overwrite->action == OVNHA_OVERWRITE_START &&
        overwrite->facts->action == OVNHA_RESTART &&
        ovnha_start_record_state_has_moved(context, i, 0)) {
        file->relation = OVNHA_FILE_MOVED;
    }
}

static enum ovnha_result refuse(const struct ovnha_context *context, size_t i,
                                const struct ovnha_open_file *file, struct ovnha_err *err)
{
    const enum ovnha_file_relation relation = file->relation;
    const char *problem = relation == OVNHA_FILE_CHANGED && file->is_short
                              ? "has failed to write to it, or it was truncated"
                              : ovnha_file_relation_problem(relation);

    if (!problem[0]) {
        problem = relation == OVNHA_FILE_NO_SERVER ? "is not running"
                  : relation == OVNHA_FILE_OWN     ? "is still running"
                                                   : "may not have loaded it";
    }
    return ovnha_fail(err, OVNHA_ERR_CONFLICT, "%s is left unchanged: the %s server %s",
                      context->paths.file[i],
                      context->params.settings.db[i].database->name, problem);
}

enum ovnha_quarantine_reason ovnha_overwrite_reason(enum ovnha_file_relation relation)
{
    return relation == OVNHA_FILE_OWN ? OVNHA_QUARANTINE_REPAIRED
                                      : OVNHA_QUARANTINE_REPLACED;
}

/* A hard link needs no space, but protects only against the loss of the file's name.  An
 * administrator who has put a file in place learns from the status that it is not used.
 */
static enum ovnha_result quarantine(const struct ovnha_context *context, size_t i,
                                    enum ovnha_file_relation relation,
                                    struct ovnha_overwrite *overwrite,
                                    struct ovnha_err *err)
{
    const bool runs = relation != OVNHA_FILE_NO_SERVER;
    const bool is_repair = overwrite->action == OVNHA_OVERWRITE_REPAIR;
    const bool may_link = is_repair || overwrite->action == OVNHA_OVERWRITE_REMOVE;
    const enum ovnha_result result =
        ovnha_quarantine_add(context, i, context->paths.file[i],
                             runs ? ovnha_overwrite_reason(relation) : overwrite->reason,
                             may_link, overwrite->quarantined, err);

    /* The server's memory may be the only intact data, so a repair must not depend on the
     * quarantine. */
    if (result != OVNHA_OK && is_repair && ovnha_foreign_file_protect(context, i)) {
        return OVNHA_OK;
    }
    return result == OVNHA_OK &&
                   (relation == OVNHA_FILE_OTHER || relation == OVNHA_FILE_CHANGED)
               ? ovnha_damage_report_replaced(context, i, overwrite->quarantined, err)
               : result;
}

static enum ovnha_result preserve(const struct ovnha_context *context, size_t i,
                                  const struct ovnha_open_file *file,
                                  const struct ovnha_overwrite *overwrite,
                                  struct ovnha_err *err)
{
    if (overwrite->action == OVNHA_OVERWRITE_RESYNC) {
        return ovnha_set_aside_mark(context, overwrite->facts, overwrite->populated, i,
                                    overwrite->source, err);
    }
    return file->detached[0] ? ovnha_set_aside_detached(context, overwrite->facts, i,
                                                        file->detached, err)
                             : OVNHA_OK;
}

enum ovnha_result ovnha_overwrite_prepare(const struct ovnha_context *context, size_t i,
                                          struct ovnha_overwrite *overwrite,
                                          struct ovnha_err *err)
{
    struct ovnha_open_file file = {0};
    enum ovnha_result result = OVNHA_OK;

    overwrite->quarantined[0] = '\0';
    gather(context, i, overwrite, &file);
    const unsigned precautions =
        ovnha_overwrite_precautions(overwrite->action, file.relation);

    if (precautions & OVNHA_PRECAUTION_REFUSE) {
        return refuse(context, i, &file, err);
    }
    if (file.relation == OVNHA_FILE_OWN && ovnha_undo_store_wants(context, i) &&
        (overwrite->action == OVNHA_OVERWRITE_WRITE ||
         overwrite->action == OVNHA_OVERWRITE_COMPACT)) {
        ovnha_previous_files_pin(context, i);
    }
    if (precautions & OVNHA_PRECAUTION_QUARANTINE) {
        result = quarantine(context, i, file.relation, overwrite, err);
    }
    if (result == OVNHA_OK && (precautions & OVNHA_PRECAUTION_PRESERVE)) {
        result = preserve(context, i, &file, overwrite, err);
    }
    if (result == OVNHA_OK && (precautions & OVNHA_PRECAUTION_LINK)) {
        ovnha_foreign_file_release(context, i);
        result = ovnha_conversion_begin(context, i, err);
    }
    return result;
}

enum ovnha_result ovnha_overwrite_remove(const struct ovnha_context *context, size_t i,
                                         struct ovnha_overwrite *overwrite,
                                         struct ovnha_err *err)
{
    const char *path = context->paths.file[i];
    char target[PATH_MAX];

    overwrite->action = OVNHA_OVERWRITE_REMOVE;
    if (!realpath(path, target)) {
        return errno == ENOENT
                   ? ovnha_fail(err, OVNHA_ERR_MISSING, "%s does not exist", path)
                   : ovnha_fail_errno(err, errno, "cannot find %s", path);
    }
    const enum ovnha_result result = ovnha_overwrite_prepare(context, i, overwrite, err);

    if (result == OVNHA_OK && unlink(target) != 0) {
        return ovnha_fail_errno(err, errno, "cannot remove %s", target);
    }
    return result;
}
