/* SPDX-License-Identifier: Apache-2.0 */
/* The substeps that start and stop a server. */
#include "execute_substeps.h"

#include <ovnha/text.h>

#include "agent/base/database_directory.h"
#include "agent/base/log.h"
#include "agent/host/checks/database_check.h"
#include "agent/host/database/installed_schema.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/preserve/conversion.h"
#include "agent/host/preserve/held_file.h"
#include "agent/host/preserve/overwrite.h"
#include "agent/host/service/ovn_ctl.h"
#include "agent/host/service/ovn_services.h"
#include "agent/host/service/server_files.h"
#include "agent/host/service/start_settings.h"

enum ovnha_result ovnha_substep_find_server(struct step_run *s, struct ovnha_err *err)
{
    const struct ovnha_service service = ovnha_server_service(s->context, s->db);
    struct ovnha_daemon server;
    const enum ovnha_result result =
        ovnha_service_find(&service, &server, s->context->deadline, err);

    s->was_absent = result == OVNHA_OK && server.presence == OVNHA_PRESENCE_ABSENT;
    return result;
}

enum ovnha_result ovnha_substep_give_file(struct step_run *s, struct ovnha_err *err)
{
    const char *directory = s->context->database_dir;
    const enum ovnha_result result = ovnha_server_user_for_databases(
        s->context->params.options.user, directory, &s->user, err);

    return result == OVNHA_OK
               ? ovnha_server_files_give_database(&s->user, directory, s->found.path, err)
               : result;
}

enum ovnha_result ovnha_substep_check_format(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_stored_database_prepare(s->found.path, ovnha_execute_database(s->x),
                                         err);
}

enum ovnha_result ovnha_substep_keep_original(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_overwrite start = {.action = OVNHA_OVERWRITE_START,
                                    .facts = s->x->facts};

    return ovnha_overwrite_prepare(s->context, s->db, &start, err);
}

/* ovn-ctl converts the file to the installed schema, and then starts the server. */
enum ovnha_result ovnha_substep_launch(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_ovn_ctl_start_server(s->context, s->db, &s->user, s->context->deadline,
                                      err);
}

enum ovnha_result ovnha_substep_undo_conversion(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_conversion_undo(s->context, s->db, err);
}

enum ovnha_result ovnha_substep_end_conversion(struct step_run *s, struct ovnha_err *err)
{
    (void)err;
    ovnha_conversion_end(s->context, s->db);
    return OVNHA_OK;
}

enum ovnha_result ovnha_substep_confirm_start(struct step_run *s, struct ovnha_err *err)
{
    const struct awaited closed_replica = {
        .state = OVNHA_SYNC_BACKUP, .replicas = "", .clients = OVNHA_NO};

    ovnha_database_directory_note(s->context);
    if (s->was_absent) {
        ovnha_start_settings_save(s->context, s->db);
    }
    /* Clients wait for a restart in place, and the first start's result still holds. */
    if (s->was_absent && s->x->facts->action != OVNHA_RESTART) {
        ovnha_installed_schema_calibrate(s->context, s->db);
    }
    ovnha_text_copy(s->x->memory.remote[s->db], OVNHA_METHOD_SIZE,
                    s->x->facts->settings.hold);
    const enum ovnha_result result = ovnha_execute_verify(s->x, &closed_replica, err);

    if (result == OVNHA_OK) {
        ovnha_local_sockets_update(s->context, s->db, s->x->deadline);
    }
    return result;
}

enum ovnha_result ovnha_substep_check_open_file(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_overwrite write = {.action = OVNHA_OVERWRITE_WRITE};

    return ovnha_overwrite_prepare(s->context, s->db, &write, err);
}

/* A failure is only logged, because a stop always stops. */
enum ovnha_result ovnha_substep_keep_open_file(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_overwrite stop = {.action = OVNHA_OVERWRITE_STOP, .facts = s->x->facts};

    if (ovnha_overwrite_prepare(s->context, s->db, &stop, err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "%s: the file that the server has open is not kept: %s",
                  ovnha_execute_database(s->x)->name, err->text);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_substep_end_server(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_held_file_outlive(s->context, s->db, ovnha_ovn_ctl_stop_server, err);
}
