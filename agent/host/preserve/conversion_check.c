/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a schema conversion may stand. */
#include "conversion_check.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/saved_copy.h>
#include <ovnha/schema.h>

#include "agent/base/log.h"
#include "agent/host/database/installed_schema.h"
#include "libovnha/copies/conversion_loss.h"
#include "libovnha/copies/kept_files.h"

struct conversion {
    const char *database;
    const char *converted;
    char original[PATH_MAX];
    json_t *from, *to;
};

/* Returns whether the file was replaced since ovnha_conversion_begin(). */
static bool find_files(const struct ovnha_context *context, size_t i,
                       struct conversion *c)
{
    struct stat before, now;

    *c = (struct conversion){.database = context->params.settings.db[i].database->name,
                             .converted = context->paths.file[i]};
    snprintf(c->original, sizeof c->original, "%s" OVNHA_KEPT_BEFORE_START, c->converted);
    return stat(c->original, &before) == 0 &&
           (stat(c->converted, &now) != 0 || now.st_dev != before.st_dev ||
            now.st_ino != before.st_ino);
}

static enum ovnha_result refuse_restart(const char *database, const char *from,
                                        const char *to, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_REFUSED,
                      OVNHA_PACKAGE_MISMATCH ": a restart in place does not convert %s "
                                             "from schema %s to %s",
                      database, from, to);
}

enum ovnha_result ovnha_conversion_check_restart(const struct ovnha_context *context,
                                                 size_t i, struct ovnha_err *err)
{
    struct ovnha_schema_mismatch mismatch;

    return ovnha_installed_schema_differs(context, i, &mismatch)
               ? refuse_restart(context->params.settings.db[i].database->name,
                                mismatch.in_use, mismatch.installed, err)
               : OVNHA_OK;
}

static enum ovnha_result measure_loss(const struct conversion *c,
                                      struct ovnha_conversion_loss *loss,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_row_store *original = NULL, *converted = NULL;
    struct ovnha_db_log_report report;
    enum ovnha_result result =
        ovnha_row_store_load(c->original, NULL, &original, &report, deadline, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_row_store_load(c->converted, NULL, &converted, &report, deadline, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_conversion_loss(original, converted, loss, deadline, err);
    }
    ovnha_row_store_free(original);
    ovnha_row_store_free(converted);
    return result;
}

/* Pacemaker shows 128 characters, so the next step comes last. */
static enum ovnha_result check_data(const struct conversion *c, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    const char *from = ovnha_schema_version(c->from), *to = ovnha_schema_version(c->to);
    struct ovnha_conversion_loss loss;
    const enum ovnha_result result = measure_loss(c, &loss, deadline, err);

    if (result != OVNHA_OK) {
        ovnha_err_wrap(err,
                       OVNHA_PACKAGE_MISMATCH
                       ": cannot verify the conversion of %s from schema %s to %s",
                       c->database, from, to);
        return result;
    }
    const struct ovnha_dropped *dropped = loss.rows.n ? &loss.rows : &loss.values;
    const size_t n = dropped->n;

    return n == 0 ? OVNHA_OK
                  : ovnha_fail(err, OVNHA_ERR_REFUSED,
                               OVNHA_PACKAGE_MISMATCH
                               ": converting %s from schema %s to %s would drop %zu %s%s "
                               "(%s); reinstall the previous OVN version",
                               c->database, from, to, n, loss.rows.n ? "row" : "value",
                               n == 1 ? "" : "s", dropped->first);
}

static void log_upgrade(const struct conversion *c)
{
    char names[OVNHA_ERR_SIZE];

    if (ovnha_schema_removed(c->from, c->to, names, sizeof names)) {
        ovnha_log(LOG_WARNING, "%s: the upgrade from schema %s to %s removes %s",
                  c->database, ovnha_schema_version(c->from), ovnha_schema_version(c->to),
                  names);
    }
}

static enum ovnha_result decide(const struct conversion *c, bool in_place,
                                ovnha_msec deadline, struct ovnha_err *err)
{
    if (json_equal(c->from, c->to)) {
        return OVNHA_OK;
    }
    if (in_place) {
        return refuse_restart(c->database, ovnha_schema_version(c->from),
                              ovnha_schema_version(c->to), err);
    }
    if (ovnha_schema_change(c->from, c->to) != OVNHA_SCHEMA_UPGRADED) {
        return check_data(c, deadline, err);
    }
    log_upgrade(c);
    return OVNHA_OK;
}

static enum ovnha_result check(struct conversion *c, bool in_place, ovnha_msec deadline,
                               struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_saved_copy_schema(c->original, &c->from, err);

    if (result == OVNHA_OK) {
        result = ovnha_saved_copy_schema(c->converted, &c->to, err);
    }
    if (result == OVNHA_OK) {
        result = decide(c, in_place, deadline, err);
    }
    json_decref(c->from);
    json_decref(c->to);
    return result;
}

enum ovnha_result ovnha_conversion_check(const struct ovnha_context *context, size_t i,
                                         bool in_place, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    struct conversion c;

    return find_files(context, i, &c) ? check(&c, in_place, deadline, err) : OVNHA_OK;
}

/* Accepts the schema and the one transaction that a conversion writes.  Like the file's
 * verification, this has no deadline: giving up would let the conversion stand. */
static enum ovnha_result require_conversion(void *aux, size_t index,
                                            const struct ovnha_record_body *body,
                                            struct ovnha_err *err)
{
    static const char comment[] = "converted by ovsdb-tool";
    struct ovnha_record_info info;

    (void)aux;
    if (index != 1) {
        return index == 0 ? OVNHA_OK : OVNHA_ERR_REFUSED;
    }
    return ovnha_row_stream_record(body, &info, NULL, INT64_MAX, err) == OVNHA_OK &&
                   strncmp(info.comment, comment, sizeof comment - 1) == 0
               ? OVNHA_OK
               : OVNHA_ERR_REFUSED;
}

/* An original also remains if it could not be moved away after an accepted conversion.
 * It must not replace a file that a server has written to since then. */
static bool is_unused(const char *converted)
{
    struct ovnha_db_log_report report;

    return ovnha_row_stream_file(converted, require_conversion, NULL, &report, NULL) ==
           OVNHA_OK;
}

static bool is_database(const char *path)
{
    json_t *schema;
    const bool has_schema = ovnha_saved_copy_schema(path, &schema, NULL) == OVNHA_OK;

    json_decref(schema);
    return has_schema;
}

bool ovnha_conversion_check_rejects_leftover(const struct ovnha_context *context,
                                             size_t i, ovnha_msec deadline)
{
    struct conversion c;
    struct ovnha_err err;

    if (!find_files(context, i, &c) || !is_database(c.original) ||
        !is_unused(c.converted) || check(&c, false, deadline, &err) == OVNHA_OK) {
        return false;
    }
    ovnha_log(LOG_WARNING, "undoing the conversion of an interrupted start: %s",
              err.text);
    return true;
}
