/* SPDX-License-Identifier: Apache-2.0 */
/* Protects a file from a running server that has not loaded it. */
#include "foreign_file.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/damage_report.h"
#include "quarantine.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/copies/kept_files.h"

static void name_link(const struct ovnha_context *context, size_t i, char link[PATH_MAX])
{
    snprintf(link, PATH_MAX, "%s" OVNHA_KEPT_FOREIGN, context->paths.file[i]);
}

static bool is_live(const struct ovnha_context *context, size_t i, const char *link)
{
    struct stat live, linked;

    return stat(context->paths.file[i], &live) == 0 && lstat(link, &linked) == 0 &&
           live.st_dev == linked.st_dev && live.st_ino == linked.st_ino;
}

bool ovnha_foreign_file_protect(const struct ovnha_context *context, size_t i)
{
    char link[PATH_MAX];

    name_link(context, i, link);
    return ovnha_owned_file_link(context->paths.file[i], link) == 0 ||
           is_live(context, i, link);
}

static enum ovnha_result quarantine(const struct ovnha_context *context, size_t i,
                                    const char *link, struct ovnha_err *err)
{
    char kept[OVNHA_QUARANTINE_PATH_SIZE];
    const enum ovnha_result result = ovnha_quarantine_add(
        context, i, link, OVNHA_QUARANTINE_REPLACED, true, kept, err);

    return result == OVNHA_OK ? ovnha_damage_report_replaced(context, i, kept, err)
                              : result;
}

void ovnha_foreign_file_release(const struct ovnha_context *context, size_t i)
{
    struct ovnha_err err;
    char link[PATH_MAX];

    name_link(context, i, link);
    if (access(link, F_OK) != 0) {
        return;
    }
    if (is_live(context, i, link) || quarantine(context, i, link, &err) == OVNHA_OK) {
        unlink(link);
    } else {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}
