/* SPDX-License-Identifier: Apache-2.0 */
/* Records how much of its parent a new generation has. */
#include "succession.h"

#include <fcntl.h>

#include <ovnha/marks.h>

#include "agent/host/database/ask.h"
#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/db_log.h"

/* A server that does not respond must not block the daemon's main loop. */
#define ANSWER_MS 500

static enum ovnha_result transact(const struct ovnha_context *context, size_t i,
                                  json_t *operations, json_t **results,
                                  struct ovnha_err *err)
{
    return ovnha_ask_database(ovnha_context_socket(context, i),
                              context->params.settings.db[i].database->schema, operations,
                              results, ovnha_deadline_after(ovnha_now(), ANSWER_MS), err);
}

/* One transaction, so that no replica sees the new generation without the list.  The
 * barrier changes, because that of an abandoned switchover would pass for a handover. */
static enum ovnha_result renew(const struct ovnha_context *context, size_t i,
                               const char *parent, const char *generation,
                               struct ovnha_err *err)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const char *resource = context->params.settings.resource;
    char complete[OVNHA_COMPLETE_SIZE];
    json_t *results;
    enum ovnha_result result =
        transact(context, i, ovnha_marks_query(database), &results, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_marks_read_complete(database, resource, results, complete);
    json_decref(results);
    ovnha_marks_complete_add(complete, parent);
    json_t *operations = complete[0]
                             ? ovnha_marks_set_complete(database, resource, complete)
                             : json_array();
    json_t *marker = ovnha_marks_set_generation(database, resource, generation, parent);
    json_t *barrier = ovnha_marks_set_barrier(database, resource, generation);

    json_array_extend(operations, marker);
    json_array_extend(operations, barrier);
    json_decref(marker);
    json_decref(barrier);
    result = transact(context, i, operations, &results, err);
    json_decref(results);
    return result;
}

enum ovnha_result ovnha_succession_renew(const struct ovnha_context *context,
                                         const char *parent, const char *generation,
                                         struct ovnha_err *err)
{
    const size_t n = context->params.settings.n_dbs;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < n && result == OVNHA_OK; i++) {
        result = renew(context, i, parent, generation, err);
    }
    return result;
}

bool ovnha_has_handed_over(const struct ovnha_context *context,
                           const struct ovnha_aside_entry *entry, const char *barrier)
{
    json_auto_t *final = ovnha_context_load(context, OVNHA_STATE_FINAL_STATE);
    struct ovnha_db_log log = {.fd = open(entry->path, O_RDONLY | O_CLOEXEC),
                               .size = (off_t)entry->mark.size};
    const char *generation = entry->mark.generation;
    const off_t marker =
        ovnha_db_log_find(&log, 0, log.size, generation, strlen(generation));
    const bool has =
        strcmp(ovnha_json_string_or_empty(final, "generation"), generation) == 0 ||
        (barrier[0] && marker >= 0 &&
         ovnha_db_log_find(&log, 0, log.size, barrier, strlen(barrier)) > marker);

    ovnha_close(log.fd);
    return has;
}
