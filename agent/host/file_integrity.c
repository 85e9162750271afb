/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a damaged database file from one with a torn last write. */
#include "file_integrity.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "file_notes.h"

/* After a power loss, the unsynced end of a file can be cut short, hold stale bytes, or
 * have holes of zeros between blocks that did reach the disk. */
static bool could_be_unsynced(const struct ovnha_db_log_report *report)
{
    return report->status != OVNHA_DB_LOG_IO_ERROR &&
           (!report->records_follow || report->zero_filled);
}

static bool is_torn(const struct ovnha_database_file *file,
                    const struct ovnha_file_note *note)
{
    switch (ovnha_continuity(note, &file->look)) {
    case OVNHA_FILE_UNKNOWN:
        return ovnha_db_log_is_torn(&file->report);
    case OVNHA_FILE_CONTINUES:
    case OVNHA_FILE_REWRITTEN:
        return could_be_unsynced(&file->report);
    case OVNHA_FILE_REPLACED:
        break;
    }
    return false;
}

struct ovnha_integrity_verdict
ovnha_integrity_judge(const struct ovnha_database_file *file,
                      const struct ovnha_file_note *note, uint64_t chain)
{
    const struct ovnha_db_log_report *report = &file->report;
    struct ovnha_integrity_verdict verdict = {
        .integrity = OVNHA_INTEGRITY_INTACT,
        .offset = report->end,
        .problem = ovnha_db_log_status_to_str(report->status),
    };

    if (report->status != OVNHA_DB_LOG_END) {
        verdict.integrity =
            is_torn(file, note) ? OVNHA_INTEGRITY_TORN : OVNHA_INTEGRITY_DAMAGED;
        verdict.tail_has_data =
            report->records_follow ||
            (report->status != OVNHA_DB_LOG_INCOMPLETE && !report->zero_filled);
    }
    if (chain && file->look.has_last && !file->has_chain) {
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
    struct ovnha_file_note note;
    uint64_t chain = 0;
    struct stat status;

    /* Without the daemon the notes are out of date.  With it, a node whose notes are
     * unreadable is not promoted. */
    if (!context->params.settings.guard ||
        ovnha_file_notes_read_chains(context->paths.files, &name, &note, &chain, 1,
                                     NULL) != OVNHA_OK) {
        note = (struct ovnha_file_note){.date = 0};
    }
    log->fd = open(context->paths.file[i], O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (log->fd < 0 && errno != EIO) {
        file.report.status = OVNHA_DB_LOG_END;
    } else if (log->fd >= 0 && fstat(log->fd, &status) == 0) {
        log->size = status.st_size;
        log->buffer_length = 0;
        ovnha_database_file_scan(log, note.last, chain, &file);
    }
    if (log->fd >= 0) {
        close(log->fd);
    }
    return ovnha_integrity_judge(&file, &note, chain);
}
