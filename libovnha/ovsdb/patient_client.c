/* SPDX-License-Identifier: Apache-2.0 */
/* Opens connections that wait for a busy server. */
#include "patient_client.h"

#include <stdlib.h>

#include "client_state.h"

typedef enum ovnha_result connector(const char *target, ovnha_msec deadline,
                                    struct jsonrpc_socket *sock, struct ovnha_err *err);

/* The queue of new connections of a busy server can be full. */
static enum ovnha_result connect_with(connector *attempt, const char *target,
                                      const struct ovnha_patience *patience,
                                      ovnha_msec deadline, struct jsonrpc_socket *sock,
                                      struct ovnha_err *err)
{
    struct ovnha_patient_wait wait = {.idle_ms = 0};
    enum ovnha_result result;

    do {
        result = attempt(target,
                         patience->pid > 0 ? ovnha_patience_step(patience, deadline)
                                           : deadline,
                         sock, err);
    } while (result == OVNHA_ERR_TIMEOUT &&
             (ovnha_patience_lasts(patience, &wait) ||
              (patience->pid > 0 && !ovnha_deadline_passed(deadline, ovnha_now()))));
    sock->patience = *patience;
    return result;
}

enum ovnha_result ovnha_ovsdb_open_patiently(const char *method,
                                             const struct ovnha_patience *patience,
                                             ovnha_msec deadline, struct ovnha_ovsdb **db,
                                             struct ovnha_err *err)
{
    *db = calloc(1, sizeof **db);
    const enum ovnha_result result =
        *db ? connect_with(jsonrpc_connect, method, patience, deadline, &(*db)->sock, err)
            : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    if (result != OVNHA_OK) {
        free(*db);
        *db = NULL;
    }
    return result;
}

enum ovnha_result ovnha_unixctl_open_patiently(const char *path,
                                               const struct ovnha_patience *patience,
                                               ovnha_msec deadline,
                                               struct ovnha_unixctl **ctl,
                                               struct ovnha_err *err)
{
    *ctl = calloc(1, sizeof **ctl);
    const enum ovnha_result result =
        *ctl ? connect_with(jsonrpc_connect_unix, path, patience, deadline, &(*ctl)->sock,
                            err)
             : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    if (result != OVNHA_OK) {
        free(*ctl);
        *ctl = NULL;
    }
    return result;
}
