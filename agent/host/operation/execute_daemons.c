/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that start and stop servers. */
#include "execute_steps.h"

#include <ovnha/text.h>

#include "agent/base/database_directory.h"
#include "agent/base/log.h"
#include "agent/host/preserve/conversion.h"
#include "agent/host/preserve/conversion_check.h"
#include "agent/host/service/daemons.h"
#include "agent/host/repair/file_recovery.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/database/installed_schema.h"
#include "agent/host/service/ovn_ctl.h"
#include "agent/host/checks/database_check.h"
#include "agent/host/preserve/overwrite.h"
#include "agent/host/service/server_files.h"
#include "agent/host/service/start_settings.h"

/* Of the time that is left for a stop. */
#define GATE_PERCENT   30
#define REPAIR_PERCENT 30

/* Of the time that is left for a start.  The rest is for undoing the conversion. */
#define CONVERSION_CHECK_PERCENT 80

/* Neither an empty nor an incomplete database may take the place of this node's data. */
static enum ovnha_result undo_conversion(struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_step_stop_server(x, err);

    return result == OVNHA_OK ? ovnha_conversion_undo(x->context, x->step->db, err) : result;
}

static enum ovnha_result undo_interrupted_conversion(struct execution *x,
                                                     struct ovnha_err *err)
{
    const size_t db = x->step->db;

    return ovnha_conversion_failed(x->context, db) ||
                   ovnha_conversion_check_rejects_leftover(
                       x->context, db, ovnha_execute_deadline(x, CONVERSION_CHECK_PERCENT))
               ? undo_conversion(x, err)
               : OVNHA_OK;
}

static enum ovnha_result check_conversion(struct execution *x, bool in_place,
                                          struct ovnha_err *err)
{
    const size_t db = x->step->db;

    if (ovnha_conversion_failed(x->context, db)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          OVNHA_PACKAGE_MISMATCH
                          ": %s cannot be converted to the installed schema and is "
                          "unchanged: install the previous OVN version, or rebuild this "
                          "node with 'ovnha reinit'",
                          x->context->paths.file[db]);
    }
    return ovnha_conversion_check(x->context, db, in_place,
                                  ovnha_execute_deadline(x, CONVERSION_CHECK_PERCENT), err);
}

/* ovn-ctl converts the file to the installed schema, and then starts the server.  If a
 * rejected conversion cannot be undone now, the next start undoes it. */
static enum ovnha_result convert_and_start(struct execution *x,
                                           const struct ovnha_server_user *user,
                                           bool in_place, struct ovnha_err *err)
{
    const size_t db = x->step->db;
    struct ovnha_overwrite start = {.action = OVNHA_OVERWRITE_START, .facts = x->facts};
    enum ovnha_result result = ovnha_overwrite_prepare(x->context, db, &start, err);
    struct ovnha_err rejection;

    if (result != OVNHA_OK) {
        return result;
    }
    result = ovnha_ovn_ctl_start_server(x->context, db, user, x->context->deadline, err);
    if (check_conversion(x, in_place, &rejection) != OVNHA_OK) {
        result = undo_conversion(x, err);
        if (result != OVNHA_OK) {
            return result;
        }
        result = ovnha_fail(err, OVNHA_ERR_REFUSED, "%s", rejection.text);
    }
    ovnha_conversion_end(x->context, db);
    return result;
}

enum ovnha_result ovnha_step_start_server(struct execution *x, struct ovnha_err *err)
{
    const size_t db = x->step->db;
    const struct ovnha_daemon_paths paths = ovnha_context_server(x->context, db);
    const bool in_place = x->facts->action == OVNHA_RESTART;
    struct ovnha_file_check check;
    struct ovnha_server_user user;
    struct ovnha_daemon daemon;
    enum ovnha_result result =
        ovnha_daemons_look_past_pidfile(x->context, &paths, &daemon, err);

    if (result == OVNHA_OK) { /* that of the previous server */
        result = ovnha_gate_stop(x->context, db, x->context->deadline, err);
    }
    if (result == OVNHA_OK) {
        result = undo_interrupted_conversion(x, err);
    }
    if (result == OVNHA_OK && in_place) {
        result = ovnha_conversion_check_restart(x->context, db, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_server_user_find(x->context->params.options.user,
                                        x->context->database_dir, &user, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_server_files_give_database(&user, x->context->database_dir,
                                                  paths.database, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_file_recovery_prepare(x->context, db, in_place, &check, err);
    }
    if (result == OVNHA_OK) {
        result =
            ovnha_stored_database_prepare(paths.database, ovnha_execute_database(x), err);
    }
    if (result == OVNHA_OK) {
        result = convert_and_start(x, &user, in_place, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_file_recovery_confirm(x->context, db, in_place, &check, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_database_directory_note(x->context);
    if (daemon.presence == OVNHA_PRESENCE_ABSENT) {
        ovnha_start_settings_save(x->context, db);
        ovnha_installed_schema_calibrate(x->context, db);
    }
    ovnha_text_copy(x->memory.remote[db], OVNHA_METHOD_SIZE, x->facts->settings.hold);
    return ovnha_execute_verify(x,
                                &(struct awaited){.state = OVNHA_SYNC_BACKUP,
                                                  .replicas = "",
                                                  .clients = OVNHA_NO},
                                err);
}

enum ovnha_result ovnha_step_stop_server(struct execution *x, struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(x->context, x->step->db);
    const struct ovnha_database *database = ovnha_execute_database(x);
    const enum ovnha_result gate = ovnha_gate_stop(
        x->context, x->step->db, ovnha_execute_deadline(x, GATE_PERCENT), err);
    struct ovnha_overwrite stop = {.action = OVNHA_OVERWRITE_STOP, .facts = x->facts};
    struct ovnha_err why;

    if (x->facts->action == OVNHA_STOP) {
        ovnha_file_recovery_before_stop(x->context, x->step->db, x->facts,
                                        ovnha_execute_deadline(x, REPAIR_PERCENT));
    }
    if (ovnha_overwrite_prepare(x->context, x->step->db, &stop, &why) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "%s: the file that the server has open is not kept: %s",
                  database->name, why.text);
    }
    ovnha_daemons_ask_to_exit(paths.control, database->name, x->context->deadline);
    const enum ovnha_result server =
        ovnha_ovn_ctl_stop(x->context, &paths, database, x->context->deadline,
                           gate == OVNHA_OK ? err : NULL);

    return gate == OVNHA_OK ? server : gate;
}
