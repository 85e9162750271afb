/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a resource to the databases that its record is about. */
#include "served.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"

#define NAMES_SIZE 64

static enum ovnha_result compare(const struct ovnha_context *context, bool notes,
                                 struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &context->params.settings;
    char path[OVNHA_PATH_SIZE], noted[NAMES_SIZE], served[NAMES_SIZE] = "",
                                                   line[NAMES_SIZE + 1];
    size_t length = 0;

    for (size_t i = 0; i < settings->n_dbs && length < NAMES_SIZE; i++) {
        length += (size_t)snprintf(served + length, NAMES_SIZE - length, "%s%s",
                                   i ? " " : "", settings->db[i].database->name);
    }
    ovnha_context_path(context, OVNHA_STATE_SERVED, path);
    const enum ovnha_result result = ovnha_text_file_read(path, noted, sizeof noted, err);

    noted[strcspn(noted, "\n")] = '\0';
    if (!noted[0]) { /* they are the usual ones */
        ovnha_text_copy(noted, sizeof noted, ovnha_params_fallback("databases"));
    }
    if (result != OVNHA_OK || strcmp(noted, served) == 0) {
        return result;
    }
    if (settings->guard && access(context->paths.record, F_OK) == 0) {
        /* Pacemaker shows 128 characters: what to do comes first. */
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "databases: '%s': set '%s' again, its value at the first "
                          "promotion; other databases need a separate resource",
                          served, noted);
    }
    snprintf(line, sizeof line, "%s\n", served);
    return notes ? ovnha_state_write(OVNHA_STATE_SERVED, path, line, err) : OVNHA_OK;
}

enum ovnha_result ovnha_served_note(const struct ovnha_context *context,
                                    struct ovnha_err *err)
{
    return compare(context, true, err);
}

enum ovnha_result ovnha_served_check(const struct ovnha_context *context,
                                     struct ovnha_err *err)
{
    return compare(context, false, err);
}
