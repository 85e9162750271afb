/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps database files that are about to be repaired or replaced. */
#include "quarantine.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/state/writer.h"
#include "libovnha/base/close.h"
#include "libovnha/base/file_access.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/copies/kept_copy.h"
#include "libovnha/copies/kept_files.h"

#define CHUNK_SIZE 4096 /* the unit in which a copy skips what is unreadable */

static const char *const reasons[] = {
    [OVNHA_QUARANTINE_DAMAGED] = "damaged",   [OVNHA_QUARANTINE_REPAIRED] = "repaired",
    [OVNHA_QUARANTINE_REPLACED] = "replaced", [OVNHA_QUARANTINE_DIVERGED] = "diverged",
    [OVNHA_QUARANTINE_REINIT] = "reinit",
};

static bool is_repaired(const struct ovnha_kept_file *file)
{
    return strcmp(file->reason, reasons[OVNHA_QUARANTINE_REPAIRED]) == 0;
}

/* Whether 'source' has the contents of 'kept', followed by more only if it 'may_grow'.
 * Another copy would not have its unreadable parts either. */
static bool has_contents(const char *source, const struct ovnha_kept_file *kept,
                         bool may_grow)
{
    const int a = ovnha_owned_file_open(source, O_RDONLY);
    const int b = open(kept->path, O_RDONLY | O_CLOEXEC);
    char found[CHUNK_SIZE], wanted[CHUNK_SIZE];
    bool same = a >= 0 && b >= 0;
    ssize_t n = 0;
    off_t at = 0;

    for (; same && (n = read(b, wanted, sizeof wanted)) > 0; at += n) {
        const ssize_t got = pread(a, found, (size_t)n, at);

        same = got < 0 ? errno == EIO : got == n && memcmp(found, wanted, (size_t)n) == 0;
    }
    same = same && n == 0 && (may_grow || pread(a, found, 1, at) == 0);
    ovnha_close(a);
    ovnha_close(b);
    return same;
}

/* Whether 'kept' makes another copy unnecessary.  What a server has appended to its own
 * file since then is in its memory.  A link would be overwritten together with its file.
 */
static bool is_duplicate(const struct ovnha_kept_file *kept, const char *source,
                         enum ovnha_quarantine_reason reason, bool may_link)
{
    const bool is_own = reason == OVNHA_QUARANTINE_REPAIRED;

    return kept->size > 0 && (is_own || !is_repaired(kept)) &&
           (may_link || !ovnha_is_same_file(source, kept->path)) &&
           has_contents(source, kept, is_own);
}

/* Deletes the remains of interrupted copies.  A copy in progress locks its file. */
static void sweep(const char *directory)
{
    glob_t found;

    (void)ovnha_glob_prefix(directory, "/*.db.tmp", 0, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const int fd = open(found.gl_pathv[i], O_RDONLY | O_CLOEXEC);

        if (fd >= 0) {
            if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
                unlink(found.gl_pathv[i]);
            }
            close(fd);
        }
    }
    globfree(&found);
}

/* Returns 0 or an errno value. */
static int store(const struct ovnha_context *context, const char *source, bool may_link,
                 const char *path)
{
    char temporary[OVNHA_QUARANTINE_PATH_SIZE + 8];
    const struct ovnha_atomic_file target = {.path = path,
                                             .temporary = temporary,
                                             .durability = OVNHA_SYNC_CONTENTS,
                                             .lock = true};
    const int directory = ovnha_state_open_parent(path);
    int errnum = 0;

    if (directory < 0) {
        return errno;
    }
    (void)fchmod(directory, 0700);
    sweep(context->paths.quarantine);
    snprintf(temporary, sizeof temporary, "%s.tmp", path);
    if (!may_link || ovnha_owned_file_link(source, path) != 0) {
        errnum = ovnha_kept_copy_path(source, true, &target);
    }
    if (errnum == 0 && fsync(directory) != 0) {
        errnum = errno;
    }
    close(directory);
    return errnum;
}

static enum ovnha_result add(const struct ovnha_context *context, size_t i,
                             const struct ovnha_kept_list *list, const char *source,
                             enum ovnha_quarantine_reason reason, bool may_link,
                             char kept[OVNHA_QUARANTINE_PATH_SIZE], struct ovnha_err *err)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const bool displaces = reason == OVNHA_QUARANTINE_REPAIRED;
    char stamp[OVNHA_ASIDE_TIME_SIZE];

    ovnha_kept_stamp(list, time(NULL), stamp);
    snprintf(kept, OVNHA_QUARANTINE_PATH_SIZE, "%s/%s.%s.%s.db",
             context->paths.quarantine, database->basename, stamp, reasons[reason]);
    const int errnum = store(context, source, may_link, kept);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot preserve %s in %s", source,
                                context->paths.quarantine);
    }
    for (size_t k = 0; displaces && k < list->n; k++) {
        if (is_repaired(&list->file[k])) {
            unlink(list->file[k].path);
        }
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_quarantine_add(const struct ovnha_context *context, size_t i,
                                       const char *source,
                                       enum ovnha_quarantine_reason reason, bool may_link,
                                       char kept[OVNHA_QUARANTINE_PATH_SIZE],
                                       struct ovnha_err *err)
{
    struct ovnha_kept_list list = {0};
    enum ovnha_result result =
        ovnha_kept_list_store(OVNHA_KEPT_QUARANTINE, context->paths.quarantine,
                              context->params.settings.db[i].database, &list, err);

    if (result == OVNHA_OK && list.n > 0 &&
        is_duplicate(&list.file[list.n - 1], source, reason, may_link)) {
        ovnha_text_copy(kept, OVNHA_QUARANTINE_PATH_SIZE, list.file[list.n - 1].path);
    } else if (result == OVNHA_OK) {
        result = add(context, i, &list, source, reason, may_link, kept, err);
    }
    if (result != OVNHA_OK) {
        kept[0] = '\0';
    }
    free(list.file);
    return result;
}
