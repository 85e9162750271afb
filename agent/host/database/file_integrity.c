/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a damaged database file from one with a torn last write. */
#include "file_integrity.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>

#include "file_origin.h"
#include "libovnha/base/close.h"

/* Until the daemon has noted a file that the server has just compacted. */
#define NOTED_MS 2500

/* After a power loss, the unsynced end of a file can be cut short, or hold zeros or stale
 * bytes.  Valid records after the damage could be of any age, since the notes are not
 * updated while the daemon is stopped. */
static bool is_torn(const struct ovnha_db_log_report *report,
                    enum ovnha_continuity continuity)
{
    switch (continuity) {
    case OVNHA_FILE_UNKNOWN:
        return ovnha_db_log_is_torn(report);
    case OVNHA_FILE_CONTINUES:
    case OVNHA_FILE_REWRITTEN:
        return report->status != OVNHA_DB_LOG_IO_ERROR && !report->records_follow;
    case OVNHA_FILE_REPLACED:
        break;
    }
    return false;
}

struct ovnha_integrity_verdict
ovnha_integrity_judge(const struct ovnha_database_file *file, uint64_t inode,
                      const struct ovnha_file_note *note,
                      const struct ovnha_file_identity *noted)
{
    const struct ovnha_db_log_report *report = &file->report;
    const enum ovnha_continuity continuity = ovnha_continuity(note, &file->look);
    struct ovnha_integrity_verdict verdict = {
        .integrity = OVNHA_INTEGRITY_INTACT,
        .offset = report->end,
        .is_replaced = continuity == OVNHA_FILE_REPLACED,
        .ends_as_noted = strcmp(file->last, note->last) == 0,
        .is_unreadable = report->status == OVNHA_DB_LOG_IO_ERROR,
        .problem = ovnha_db_log_status_to_str(report->status),
    };

    if (report->status != OVNHA_DB_LOG_END) {
        verdict.integrity =
            is_torn(report, continuity) ? OVNHA_INTEGRITY_TORN : OVNHA_INTEGRITY_DAMAGED;
        verdict.tail_has_data =
            report->records_follow ||
            (report->status != OVNHA_DB_LOG_INCOMPLETE && !report->zero_filled);
    } else if (continuity == OVNHA_FILE_REPLACED) {
        verdict.is_outdated = inode != 0 && note->date != OVNHA_CONTINUITY_NEVER;
        verdict.problem = "the later records are missing";
    } else if (file->look.has_last && note->first[0] && noted->inode &&
               inode != noted->inode) {
        /* A server may have gone on writing to the original. */
        verdict.integrity = OVNHA_INTEGRITY_TORN;
        verdict.problem = "the file was replaced by a copy";
    }
    if (noted->chain && file->look.has_last && !file->has_chain) {
        verdict.integrity = OVNHA_INTEGRITY_DAMAGED;
        verdict.problem = "an earlier record was removed, added or changed";
    }
    return verdict;
}

struct ovnha_integrity_verdict ovnha_integrity_check(const struct ovnha_context *context,
                                                     size_t i, struct ovnha_db_log *log)
{
    const char *name = context->params.settings.db[i].database->name;
    struct ovnha_database_file file = {.report.status = OVNHA_DB_LOG_IO_ERROR};
    struct ovnha_file_identity noted = {0};
    struct ovnha_file_note note;
    struct stat status = {.st_ino = 0};

    /* Without the daemon the notes are out of date.  With it, a node whose notes are
     * unreadable is not promoted. */
    const bool has_bad_notes = context->params.settings.guard &&
                               ovnha_file_notes_read(context->paths.files, &name, &note,
                                                     &noted, 1, NULL) != OVNHA_OK;

    if (!context->params.settings.guard || has_bad_notes) {
        note = (struct ovnha_file_note){.date = 0};
    }
    log->fd = open(context->paths.file[i], O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (log->fd < 0 && errno != EIO) {
        file.report.status = OVNHA_DB_LOG_END;
    } else if (log->fd >= 0 && fstat(log->fd, &status) == 0) {
        log->size = status.st_size;
        log->buffer_length = 0;
        ovnha_database_file_scan(log, note.last, noted.chain, &file);
        if (ovnha_file_origin_is(log->fd, noted.inode)) {
            noted.inode = status.st_ino;
        }
    }
    ovnha_close(log->fd);
    struct ovnha_integrity_verdict verdict =
        ovnha_integrity_judge(&file, status.st_ino, &note, &noted);

    verdict.is_replaced = verdict.is_replaced || has_bad_notes;
    return verdict;
}

static bool is_damaged_while_running(const struct ovnha_integrity_verdict *verdict)
{
    return verdict->integrity == OVNHA_INTEGRITY_DAMAGED || verdict->tail_has_data ||
           verdict->is_outdated;
}

/* During the first check, the server may have truncated a torn tail or compacted. */
bool ovnha_integrity_check_running(const struct ovnha_context *context, size_t i,
                                   struct ovnha_db_log *log,
                                   struct ovnha_integrity_verdict *verdict)
{
    *verdict = ovnha_integrity_check(context, i, log);
    if (!is_damaged_while_running(verdict)) {
        return false;
    }
    poll(NULL, 0, verdict->is_outdated ? NOTED_MS : 0);
    log->before_read = NULL;
    *verdict = ovnha_integrity_check(context, i, log);
    return is_damaged_while_running(verdict);
}
