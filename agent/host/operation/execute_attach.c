/* SPDX-License-Identifier: Apache-2.0 */
/* Attaches a listener database to the active server. */
#include "execute_steps.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/database/ask.h"
#include "agent/host/service/gate_process.h"

#define SYNC_STATUS "ovsdb-server/sync-status"

static bool was_active(const char *sync_status)
{
    struct ovnha_sync_status status;

    return ovnha_sync_status_parse(sync_status, &status, NULL) == OVNHA_OK &&
           status.state == OVNHA_SYNC_ACTIVE;
}

static enum ovnha_result fail_not_active(const struct execution *x, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                      "%s: not opening a port: the server is not active",
                      ovnha_execute_database(x)->name);
}

/* Open vSwitch 3.3 and later keep a replication state for each database. */
enum ovnha_result ovnha_execute_check_active(const struct execution *x,
                                             bool *per_database, struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command command = {SYNC_STATUS, {NULL}};
    char *reply;
    enum ovnha_result result = ovnha_ask_daemon(x->context->paths.control[x->step->db],
                                                &command, 1, &reply, x->deadline, err);

    if (result == OVNHA_ERR_REFUSED || (result == OVNHA_OK && !was_active(reply))) {
        result = fail_not_active(x, err);
    }
    if (per_database) {
        *per_database = reply && strstr(reply, "database: ");
    }
    free(reply);
    return result;
}

/* From Open vSwitch 3.3 on, a database that is added to a former replica starts as a
 * replica, and only a command for the whole server makes it active. */
static enum ovnha_result attach(struct execution *x, const char *path, const char *remote,
                                bool per_database, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command commands[] = {
        {SYNC_STATUS, {NULL}},
        {"ovsdb-server/add-db", {path}},
        {per_database ? "ovsdb-server/disconnect-active-ovsdb-server" : "version",
         {NULL}},
        {"ovsdb-server/add-remote", {remote}},
    };
    char *sync_status;
    enum ovnha_result result =
        ovnha_ask_daemon(x->context->paths.control[x->step->db], commands, 4,
                         &sync_status, x->deadline, err);

    if (sync_status && !was_active(sync_status)) {
        /* The daemon made the server read-only after the caller's check: restore that. */
        result = ovnha_execute_hold(x, err);
        result = result == OVNHA_OK ? ovnha_execute_detach_all(x, err) : result;
        if (result == OVNHA_OK && ovnha_client_gate_is_wanted(x->context, x->step->db)) {
            result = ovnha_gate_stop(x->context, x->step->db, x->deadline, err);
        }
        result = result == OVNHA_OK ? fail_not_active(x, err) : result;
    }
    free(sync_status);
    return result;
}

enum ovnha_result ovnha_execute_attach(struct execution *x, const char *path,
                                       const char *remote, struct ovnha_err *err)
{
    bool per_database = false;
    const enum ovnha_result result = ovnha_execute_check_active(x, &per_database, err);

    return result == OVNHA_OK ? attach(x, path, remote, per_database, err) : result;
}
