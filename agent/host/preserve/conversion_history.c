/* SPDX-License-Identifier: Apache-2.0 */
/* Gives a preserved database the history that a schema conversion has removed. */
#include "conversion_history.h"

#include <stdlib.h>
#include <string.h>

#include "agent/base/log.h"
#include "libovnha/copies/conversion_loss.h"
#include "libovnha/copies/kept_copy.h"
#include "libovnha/copies/kept_files.h"
#include "libovnha/ovsdb/row_replay.h"

/* Like the file's verification, this has no deadline: a start that gave up would let a
 * conversion stand. */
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

bool ovnha_conversion_is_unused(const char *path)
{
    struct ovnha_db_log_report report;

    return ovnha_row_stream_file(path, require_conversion, NULL, &report, NULL) ==
           OVNHA_OK;
}

static bool has_all_of(const char *original, const struct ovnha_row_store *converted,
                       ovnha_msec deadline)
{
    struct ovnha_row_store *rows = NULL;
    struct ovnha_db_log_report report;
    struct ovnha_conversion_loss loss;
    const bool has_all =
        ovnha_row_store_load(original, NULL, &rows, &report, deadline, NULL) ==
            OVNHA_OK &&
        ovnha_conversion_loss(converted, rows, &loss, deadline, NULL) == OVNHA_OK &&
        loss.rows.n == 0 && loss.values.n == 0;

    ovnha_row_store_free(rows);
    return has_all;
}

/* After several conversions in a row, only the first original has the history. */
static const char *find_original(const struct ovnha_kept_list *originals,
                                 const char *path, ovnha_msec deadline)
{
    struct ovnha_row_store *converted = NULL;
    struct ovnha_db_log_report report;
    size_t n = originals->n;

    while (n > 0 && ovnha_conversion_is_unused(originals->file[n - 1].path)) {
        n--;
    }
    const char *original = n > 0 ? originals->file[n - 1].path : NULL;
    const bool fits = original &&
                      ovnha_row_store_load(path, NULL, &converted, &report, deadline,
                                           NULL) == OVNHA_OK &&
                      has_all_of(original, converted, deadline);

    ovnha_row_store_free(converted);
    return fits ? original : NULL;
}

void ovnha_conversion_restore_history(const struct ovnha_context *context, size_t i,
                                      const char *path)
{
    const struct ovnha_atomic_file target = {.path = path,
                                             .durability = OVNHA_SYNC_CONTENTS};
    struct ovnha_kept_list originals = {0};

    if (ovnha_conversion_is_unused(path) &&
        ovnha_kept_list_store(OVNHA_KEPT_CONVERSION, context->paths.aside,
                              context->params.settings.db[i].database, &originals,
                              NULL) == OVNHA_OK) {
        const char *original = find_original(&originals, path, INT64_MAX);

        if (original && ovnha_kept_copy_path(original, false, &target) == 0) {
            ovnha_log(LOG_INFO, "%s: using the history in %s", path, original);
        }
    }
    free(originals.file);
}
