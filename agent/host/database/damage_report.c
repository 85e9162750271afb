/* SPDX-License-Identifier: Apache-2.0 */
/* Stores reports of damaged database files. */
#include "damage_report.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "agent/state/writer.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/json_member.h"

#define FORMAT           OVNHA_STATE_FORMAT(OVNHA_STATE_DAMAGE_REPORT)
#define REPORT_PATH_SIZE (OVNHA_PATH_SIZE + 80)

void ovnha_damage_describe(const char *path,
                           const struct ovnha_integrity_verdict *verdict,
                           char text[OVNHA_ERR_SIZE])
{
    snprintf(text, OVNHA_ERR_SIZE, "%s is damaged at offset %jd: %s", path,
             (intmax_t)verdict->offset, verdict->problem);
}

static const char *base_name(const struct ovnha_context *context, size_t i)
{
    return context->params.settings.db[i].database->basename;
}

static void find_reports(const struct ovnha_context *context, size_t i, glob_t *found)
{
    char prefix[REPORT_PATH_SIZE];

    snprintf(prefix, sizeof prefix, "%s/%s.", context->paths.quarantine,
             base_name(context, i));
    (void)ovnha_glob_prefix(prefix, "*.json", 0, found);
}

/* Deletes the reports whose file no longer exists. */
static void prune(const struct ovnha_context *context, size_t i)
{
    glob_t found = {0};

    find_reports(context, i, &found);
    for (size_t n = 0; n < found.gl_pathc; n++) {
        char file[REPORT_PATH_SIZE];

        snprintf(file, sizeof file, "%.*s",
                 (int)(strlen(found.gl_pathv[n]) - strlen(".json")), found.gl_pathv[n]);
        if (access(file, F_OK) != 0 && errno == ENOENT) {
            unlink(found.gl_pathv[n]);
        }
    }
    globfree(&found);
}

enum circumstance { BEFORE_START, WHILE_RUNNING, REPLACED };

static enum ovnha_result write_report(const struct ovnha_context *context, size_t i,
                                      const struct ovnha_integrity_verdict *verdict,
                                      const char *preserved,
                                      enum circumstance circumstance,
                                      struct ovnha_err *err)
{
    char path[REPORT_PATH_SIZE];
    json_auto_t *report = json_pack(
        "{s:i,s:s,s:s,s:I,s:s,s:I,s:s,s:b,s:b}", "format", FORMAT, "database",
        context->params.settings.db[i].database->name, "file", context->paths.file[i],
        "offset", (json_int_t)verdict->offset, "problem", verdict->problem, "time",
        (json_int_t)time(NULL), "preserved", preserved, "running",
        circumstance != BEFORE_START, "replaced", circumstance == REPLACED);
    OVNHA_AUTO_FREE char *text = json_dumps(report, JSON_INDENT(1));

    if (preserved[0]) {
        snprintf(path, sizeof path, "%s.json", preserved);
    } else {
        snprintf(path, sizeof path, "%s/%s.unpreserved.json", context->paths.quarantine,
                 base_name(context, i));
    }
    const enum ovnha_result result =
        text ? ovnha_state_write(OVNHA_STATE_DAMAGE_REPORT, path, text, err)
             : ovnha_fail(err, OVNHA_ERR_SYSTEM, "cannot format %s", path);

    if (result == OVNHA_OK && preserved[0]) {
        prune(context, i);
    }
    return result;
}

enum ovnha_result ovnha_damage_report_write(const struct ovnha_context *context, size_t i,
                                            const struct ovnha_integrity_verdict *verdict,
                                            const char *preserved, bool running,
                                            struct ovnha_err *err)
{
    return write_report(context, i, verdict, preserved,
                        running ? WHILE_RUNNING : BEFORE_START, err);
}

enum ovnha_result ovnha_damage_report_replaced(const struct ovnha_context *context,
                                               size_t i, const char *preserved,
                                               struct ovnha_err *err)
{
    const struct ovnha_integrity_verdict verdict = {
        .problem = "it was replaced while its server was running"};
    char path[REPORT_PATH_SIZE];

    snprintf(path, sizeof path, "%s.json", preserved);
    return access(path, F_OK) == 0
               ? OVNHA_OK
               : write_report(context, i, &verdict, preserved, REPLACED, err);
}

static json_int_t time_of(const json_t *report)
{
    return json_integer_value(json_object_get(report, "time"));
}

json_t *ovnha_damage_report_latest(const struct ovnha_context *context, size_t i)
{
    json_t *latest = NULL;
    glob_t found = {0};

    find_reports(context, i, &found);
    for (size_t n = 0; n < found.gl_pathc; n++) {
        json_t *report = json_load_file(found.gl_pathv[n], 0, NULL);
        const char *preserved = ovnha_json_string_or_empty(report, "preserved");

        if (json_is_object(report) && time_of(report) >= time_of(latest) &&
            (!preserved[0] || access(preserved, F_OK) == 0)) {
            json_object_set_new(report, "report", json_string(found.gl_pathv[n]));
            json_decref(latest);
            latest = json_incref(report);
        }
        json_decref(report);
    }
    globfree(&found);
    return latest;
}
