/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the listeners of a synchronous database that its gate does not cover. */
#include "gate_audit.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/database/ask.h"
#include "gate_config.h"
#include "served_rows.h"
#include "agent/host/service/gate_process.h"
#include "libovnha/rules/gated_rows.h"
#include "replica_listeners.h"

/* Whether `remote` is `prefix` followed by `rest`. */
static bool is_remote(const char *remote, const char *prefix, const char *rest)
{
    return strncmp(remote, prefix, strlen(prefix)) == 0 &&
           strcmp(remote + strlen(prefix), rest) == 0;
}

enum ovnha_result ovnha_gate_remotes_read(const struct ovnha_context *context, size_t i,
                                          struct ovnha_gate_remotes *remotes,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command list = {"ovsdb-server/list-remotes",
                                                      {NULL}};
    char *reply;
    const enum ovnha_result result =
        ovnha_ask_daemon(context->paths.control[i], &list, 1, &reply, deadline, err);
    char *rest = reply;

    *remotes = (struct ovnha_gate_remotes){.bypassing = json_array()};
    for (const char *line = strsep(&rest, "\n"); line; line = strsep(&rest, "\n")) {
        if (strcmp(line, OVNHA_GATE_REMOTE) == 0) {
            remotes->has_clients = true;
        } else if (strcmp(line, OVNHA_FORMER_GATE_REMOTE) == 0) {
            continue; /* the next monitor replaces these backends */
        } else if (ovnha_replica_listeners_use(context, i, line)) {
            remotes->has_replicas = true;
        } else if (line[0] && !is_remote(line, "p", context->paths.private_socket[i])) {
            json_array_append_new(remotes->bypassing, json_string(line));
        }
    }
    free(reply);
    return result;
}

/* *rows is a new reference, or NULL. */
static enum ovnha_result read_rows(const struct ovnha_context *context, size_t i,
                                   const char *schema, json_t **rows, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    json_t *query =
        json_pack("[{s:s,s:s,s:[]}]", "op", "select", "table", "Connection", "where");
    json_t *results;
    const enum ovnha_result result = ovnha_ask_database(
        ovnha_context_socket(context, i), schema, query, &results, deadline, err);

    *rows = json_incref(json_object_get(json_array_get(results, 0), "rows"));
    json_decref(results);
    return result;
}

static enum ovnha_result add_unserved(const struct ovnha_context *context, size_t i,
                                      json_t *unserved, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    json_t *rows;
    const enum ovnha_result result =
        read_rows(context, i, context->params.settings.db[i].database->schema, &rows,
                  deadline, err);

    for (size_t k = 0; k < json_array_size(rows); k++) {
        struct ovnha_connection row;

        ovnha_connection_parse(json_array_get(rows, k), &row);
        if (!row.owner[0] && !ovnha_gate_serves_row(&context->params, i, rows, k)) {
            json_array_append_new(unserved, json_string(row.target));
        }
    }
    json_decref(rows);
    return result;
}

enum ovnha_result ovnha_gate_audit(const struct ovnha_context *context, size_t i,
                                   json_t **report, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    json_auto_t *unserved = json_array();
    struct ovnha_gate_remotes remotes;
    enum ovnha_result result =
        ovnha_gate_remotes_read(context, i, &remotes, deadline, err);

    if (result == OVNHA_OK) {
        result = add_unserved(context, i, unserved, deadline, err);
    }
    *report = result == OVNHA_OK ? json_pack("{s:O,s:O}", "bypassing", remotes.bypassing,
                                             "unserved", unserved)
                                 : NULL;
    json_decref(remotes.bypassing);
    return result;
}
