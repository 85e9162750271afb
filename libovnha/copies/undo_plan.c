/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the steps that lead from a time window to the changes that revert it. */
#include "undo_model.h"

#include <stdlib.h>

static enum ovnha_result compare(const struct ovnha_undo_request *request,
                                 struct ovnha_undo *undo, struct ovnha_err *err)
{
    struct salvage *s = undo->changes;

    s->comparing = true;
    enum ovnha_result result = undo_find_times(request, undo, err);

    result = result ? result : undo_select(request, undo, err);
    if (result == OVNHA_OK) {
        undo_find_changes(undo);
        salvage_resolve(s);
        salvage_summarize(s);
    }
    s->comparing = false;
    if (s->timed_out) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                          "the history could not be examined in time: select a shorter "
                          "window");
    }
    return result ? result : ovnha_salvage_status(s, err);
}

/* The server is read first, so the history has every change that the server shows. */
enum ovnha_result ovnha_undo_plan(const struct ovnha_undo_request *request,
                                  struct ovnha_undo *undo, struct ovnha_err *err)
{
    struct salvage *s = calloc(1, sizeof *s);

    *undo = (struct ovnha_undo){
        .changes = s,
        .comparison = {.force = request->force, .deadline = request->deadline}};
    if (!s) {
        return ovnha_salvage_status(s, err);
    }
    s->request = &undo->comparison;
    s->database = request->database;
    s->is_undo = true;
    s->summary.base_known = true;
    enum ovnha_result result = salvage_read_server(s, request->socket, err);

    result = result ? result : undo_read_history(request, undo, err);
    return result || undo->earliest > request->since ? result
                                                     : compare(request, undo, err);
}

/* A window that begins before every history makes the reader keep no transaction. */
enum ovnha_result ovnha_undo_find_earliest(const struct ovnha_undo_request *request,
                                           json_t *schema, int64_t *earliest,
                                           struct ovnha_err *err)
{
    struct ovnha_undo_request whole = *request;
    struct ovnha_undo undo = {.changes = calloc(1, sizeof *undo.changes)};

    if (!undo.changes) {
        return ovnha_salvage_status(NULL, err);
    }
    whole.since = -1;
    undo.changes->database = request->database;
    undo.changes->server_schema = json_incref(schema);
    const enum ovnha_result result = undo_read_history(&whole, &undo, err);

    *earliest = undo.earliest;
    ovnha_undo_free(&undo);
    return result;
}

void ovnha_undo_free(struct ovnha_undo *undo)
{
    for (size_t i = 0; i < undo->n_transactions; i++) {
        free(undo->transactions[i].comment);
        json_decref(undo->transactions[i].rows);
    }
    free(undo->transactions);
    ovnha_salvage_free(undo->changes);
    *undo = (struct ovnha_undo){.n_transactions = 0};
}
