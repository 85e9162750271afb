/* SPDX-License-Identifier: Apache-2.0 */
/* Appends a server's last writes to a copy that has replaced its file. */
#include "duplicate.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include <ovnha/daemon.h>

#include "agent/host/database/file_integrity.h"
#include "agent/host/database/file_origin.h"
#include "libovnha/base/owned_file.h"
#include "overwrite.h"

/* Without notes, nothing tells a duplicate from an older file. */
static bool continues_notes(const struct ovnha_context *context, size_t i)
{
    struct ovnha_db_log log = {.fd = -1};

    if (!context->params.settings.guard) {
        return false;
    }
    if (access(context->paths.files, F_OK) != 0) {
        return false;
    }
    const struct ovnha_integrity_verdict verdict =
        ovnha_integrity_check(context, i, &log);

    return !verdict.is_replaced && verdict.integrity != OVNHA_INTEGRITY_DAMAGED;
}

static void scan(int fd, uint64_t wanted_chain, struct ovnha_database_file *file)
{
    struct ovnha_db_log log = {.fd = fd, .size = lseek(fd, 0, SEEK_END)};

    ovnha_database_file_scan(&log, "", wanted_chain, file);
}

static bool has_data_after_records(const struct ovnha_db_log_report *report)
{
    if (report->status == OVNHA_DB_LOG_INCOMPLETE) {
        return report->records_follow;
    }
    return report->status != OVNHA_DB_LOG_END;
}

/* Where the records of `copy` end, if `original` begins with them.  Otherwise 0. */
static off_t find_common_end(int copy, int original)
{
    struct ovnha_database_file found, own;

    scan(copy, 0, &found);
    if (has_data_after_records(&found.report)) {
        return 0;
    }
    scan(original, found.chain, &own);
    return own.has_chain ? found.end : 0;
}

static int append(int copy, int original, off_t offset)
{
    const off_t size = lseek(original, 0, SEEK_END);

    if (size < 0 || lseek(copy, offset, SEEK_SET) < 0) {
        return errno;
    }
    while (offset < size) {
        const ssize_t n = sendfile(copy, original, &offset, (size_t)(size - offset));

        if (n <= 0) {
            return n < 0 ? errno : EIO;
        }
    }
    if (fsync(copy) != 0) {
        return errno;
    }
    ovnha_file_origin_set(copy, original);
    return 0;
}

/* Like trimming, this keeps every complete record.  It checks and writes through one
 * descriptor, because yet another file may arrive at the path. */
static int complete(const struct ovnha_context *context, size_t i, int original)
{
    struct ovnha_overwrite trim = {.action = OVNHA_OVERWRITE_TRIM};

    if (!continues_notes(context, i)) {
        return EEXIST;
    }
    if (ovnha_daemon_has_database(context->paths.file[i])) {
        return EEXIST;
    }
    if (ovnha_overwrite_prepare(context, i, &trim, NULL) != OVNHA_OK) {
        return EEXIST;
    }
    const int copy = ovnha_owned_file_open(context->paths.file[i], O_RDWR);

    if (copy < 0) {
        return errno;
    }
    const off_t end = find_common_end(copy, original);
    const int errnum = end > 0 ? append(copy, original, end) : EEXIST;

    close(copy);
    return errnum;
}

/* During a stop, both the daemon and the agent hold the original, so they take turns. */
int ovnha_duplicate_complete(const struct ovnha_context *context, size_t i,
                             const char *original)
{
    const int fd = open(original, O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        return errno;
    }
    (void)flock(fd, LOCK_EX);
    const int errnum = complete(context, i, fd);

    close(fd);
    return errnum;
}
