/* SPDX-License-Identifier: Apache-2.0 */
/* Removes the listeners that only an active server may have. */
#include "execute_steps.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/listeners/gate_config.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/gate_process.h"

#define REMOVE_REMOTE "ovsdb-server/remove-remote"

/* Also closes bare TCP remotes, which the stock agent or an administrator opened. */
enum ovnha_result ovnha_execute_close_replicas(const struct execution *x,
                                               struct ovnha_err *err)
{
    const size_t db = x->step->db;
    char backend[OVNHA_BACKEND_REMOTE_SIZE];
    const struct ovnha_unixctl_command commands[] = {
        {"ovsdb-server/list-remotes", {NULL}},
        {REMOVE_REMOTE, {backend}},
    };
    char *reply;

    ovnha_replica_listeners_remote(x->context, db, backend);
    enum ovnha_result result = ovnha_execute_send(x, commands, 2, &reply, err);
    char *rest = reply;

    for (char *line = strsep(&rest, "\n"); line && result == OVNHA_OK;
         line = strsep(&rest, "\n")) {
        if (strncmp(line, "ptcp:", 5) == 0 || strncmp(line, "pssl:", 5) == 0) {
            result = ovnha_execute_send(
                x, &(struct ovnha_unixctl_command){REMOVE_REMOTE, {line}}, 1, NULL, err);
        }
    }
    free(reply);
    if (result != OVNHA_OK) {
        return result;
    }
    return ovnha_replica_gate_is_wanted(x->context, db)
               ? ovnha_gate_stop(x->context, db, x->deadline, err)
               : OVNHA_OK;
}

enum ovnha_result ovnha_execute_detach(const struct execution *x, struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command commands[] = {
        {REMOVE_REMOTE, {OVNHA_GATE_REMOTE}},
        {REMOVE_REMOTE, {OVNHA_FORMER_GATE_REMOTE}},
        {"ovsdb-server/remove-db", {OVNHA_GATE_DB}},
        {"ovsdb-server/remove-db", {OVNHA_FORMER_GATE_DB}},
    };

    return ovnha_execute_send(x, commands, sizeof commands / sizeof commands[0], NULL,
                              err);
}

/* A server must never replicate with a listener database attached.  One is still there if
 * closing the listeners failed, or if an administrator removed only their remote. */
enum ovnha_result ovnha_execute_detach_all(const struct execution *x,
                                           struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_execute_close_replicas(x, err);

    return result == OVNHA_OK ? ovnha_execute_detach(x, err) : result;
}
