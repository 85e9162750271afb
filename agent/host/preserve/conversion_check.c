/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a converted database file with its original. */
#include "conversion_check.h"

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/schema.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/database/installed_schema.h"
#include "conversion.h"
#include "conversion_history.h"
#include "libovnha/base/file_access.h"
#include "libovnha/copies/conversion_loss.h"
#include "libovnha/copies/kept_files.h"
#include "libovnha/ovsdb/row_replay.h"

/* The comparison's share of the time that is left for a start.  The rest is for undoing
 * the conversion. */
#define MEASURE_PERCENT 80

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
    *c = (struct conversion){.database = context->params.settings.db[i].database->name,
                             .converted = context->paths.file[i]};
    snprintf(c->original, sizeof c->original, "%s" OVNHA_KEPT_BEFORE_START, c->converted);
    return access(c->original, F_OK) == 0 &&
           !ovnha_is_same_file(c->original, c->converted);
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
static void describe_loss(const struct conversion *c, ovnha_msec deadline,
                          struct ovnha_conversion_facts *facts)
{
    struct ovnha_conversion_loss loss;
    struct ovnha_err err = {""};

    if (measure_loss(c, &loss, deadline, &err) != OVNHA_OK) {
        ovnha_err_wrap(&err,
                       OVNHA_PACKAGE_MISMATCH
                       ": cannot verify the conversion of %s from schema %s to %s",
                       c->database, facts->from, facts->to);
        facts->problem = err;
        return;
    }
    const struct ovnha_dropped *dropped = loss.rows.n ? &loss.rows : &loss.values;
    const size_t n = dropped->n;

    if (n > 0) {
        (void)!ovnha_fail(&facts->problem, OVNHA_ERR_REFUSED,
                          OVNHA_PACKAGE_MISMATCH
                          ": converting %s from schema %s to %s would drop %zu %s%s "
                          "(%s); reinstall the previous OVN version",
                          c->database, facts->from, facts->to, n,
                          loss.rows.n ? "row" : "value", n == 1 ? "" : "s",
                          dropped->first);
    }
}

/* The caller releases the schemas in `c`, even after a failure. */
static bool read_schemas(struct conversion *c, struct ovnha_err *err)
{
    return ovnha_saved_copy_schema(c->original, &c->from, err) == OVNHA_OK &&
           ovnha_saved_copy_schema(c->converted, &c->to, err) == OVNHA_OK;
}

static void log_upgrade(struct conversion *c)
{
    char names[OVNHA_ERR_SIZE];

    if (read_schemas(c, NULL) &&
        ovnha_schema_removed(c->from, c->to, names, sizeof names)) {
        ovnha_log(LOG_WARNING, "%s: the upgrade from schema %s to %s removes %s",
                  c->database, ovnha_schema_version(c->from), ovnha_schema_version(c->to),
                  names);
    }
}

static void compare_schemas(struct conversion *c, struct ovnha_conversion_facts *facts)
{
    struct ovnha_err err;

    if (!read_schemas(c, &err)) {
        facts->kind = OVNHA_CONVERSION_UNREADABLE;
        facts->problem = err;
    } else if (!json_equal(c->from, c->to)) {
        facts->kind = ovnha_schema_change(c->from, c->to) == OVNHA_SCHEMA_UPGRADED
                          ? OVNHA_CONVERSION_UPGRADE
                          : OVNHA_CONVERSION_OTHER;
        ovnha_text_copy(facts->from, sizeof facts->from, ovnha_schema_version(c->from));
        ovnha_text_copy(facts->to, sizeof facts->to, ovnha_schema_version(c->to));
    }
}

static bool is_database(const char *path)
{
    json_t *schema;
    const bool has_schema = ovnha_saved_copy_schema(path, &schema, NULL) == OVNHA_OK;

    json_decref(schema);
    return has_schema;
}

/* An original also remains if it could not be moved away after an accepted conversion.
 * It must not replace a file that a server has written to since then. */
static bool may_undo_leftover(const struct conversion *c)
{
    return is_database(c->original) && ovnha_conversion_is_unused(c->converted);
}

static void predict(const struct ovnha_conversion_check *check)
{
    struct ovnha_conversion_facts *facts = &check->found->predicted;
    struct ovnha_schema_mismatch mismatch;

    if (ovnha_installed_schema_differs(check->context, check->db, &mismatch)) {
        facts->kind = OVNHA_CONVERSION_OTHER;
        ovnha_text_copy(facts->from, sizeof facts->from, mismatch.in_use);
        ovnha_text_copy(facts->to, sizeof facts->to, mismatch.installed);
    }
}

void ovnha_conversion_check_run(enum ovnha_substep substep,
                                struct ovnha_conversion_check *check)
{
    const struct ovnha_context *context = check->context;
    const bool is_leftover = substep == OVNHA_SUB_CHECK_LEFTOVER;
    struct conversion c;
    const bool is_replaced = find_files(context, check->db, &c);

    if (is_leftover || substep == OVNHA_SUB_CHECK_CONVERSION) {
        check->latest = is_leftover ? &check->found->leftover : &check->found->converted;
        if (ovnha_conversion_failed(context, check->db)) {
            check->latest->kind = OVNHA_CONVERSION_EMPTIED;
        } else if (is_replaced && (!is_leftover || may_undo_leftover(&c))) {
            compare_schemas(&c, check->latest);
        }
    } else if (substep == OVNHA_SUB_CHECK_INSTALLED_SCHEMA) {
        predict(check);
    } else if (substep == OVNHA_SUB_MEASURE_LOSS) {
        describe_loss(
            &c, ovnha_deadline_part(context->deadline, ovnha_now(), MEASURE_PERCENT),
            check->latest);
    } else if (substep == OVNHA_SUB_REPORT_UPGRADE) {
        log_upgrade(&c);
    } else if (substep == OVNHA_SUB_REPORT_LEFTOVER) {
        ovnha_log(LOG_WARNING, "undoing the conversion of an interrupted start: %s",
                  check->found->leftover.problem.text);
    }
    json_decref(c.from);
    json_decref(c.to);
}
