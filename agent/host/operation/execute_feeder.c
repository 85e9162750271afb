/* SPDX-License-Identifier: Apache-2.0 */
/* The substeps that connect a replica, through a feeder or directly. */
#include "execute_substeps.h"

#include <stdio.h>
#include <stdlib.h>

#include <ovnha/saved_copy.h>

#include "agent/base/log.h"
#include "agent/host/listeners/listener_db.h"
#include "agent/host/service/feeder_notes.h"
#include "agent/host/service/feeder_process.h"
#include "libovnha/base/cleanup.h"

/* Shares of the remaining time.  The rest is for connecting directly after a failure. */
#define PROBE_PERCENT 50
#define START_PERCENT 50
#define STOP_PERCENT  10

/* Its failure is not that of the step.  This plan may have started the server. */
enum ovnha_result ovnha_substep_probe_server(struct step_run *s, struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(s->context, s->db);
    struct ovnha_err problem = {""};
    struct ovnha_daemon server;
    enum ovnha_result result = ovnha_daemon_look(&paths, &server, err);

    if (result != OVNHA_OK) {
        return result;
    }
    if (!ovnha_feeder_read_probe(s->context, s->db, server.pid, problem.text)) {
        result = ovnha_feeder_probe(
            s->context, server.pid,
            ovnha_deadline_part(s->x->deadline, ovnha_now(), PROBE_PERCENT), &problem);
        if (result == OVNHA_OK || result == OVNHA_ERR_REFUSED) {
            ovnha_feeder_note_probe(s->context, s->db, server.pid,
                                    result == OVNHA_OK ? "" : problem.text);
        } else {
            ovnha_err_wrap(&problem, "cannot probe ovsdb-server");
            ovnha_feeder_note_failure(s->context, s->db, problem.text);
        }
    }
    if (result == OVNHA_ERR_REFUSED) {
        ovnha_log(LOG_WARNING, "%s: this ovsdb-server cannot resume replication: %s",
                  ovnha_execute_database(s->x)->name, problem.text);
    }
    s->found.resync.probe_failed = result != OVNHA_OK || problem.text[0];
    return OVNHA_OK;
}

/* Its failure is not that of the step either. */
enum ovnha_result ovnha_substep_start_feeder(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_server_user user;
    enum ovnha_result result = ovnha_listener_db_user(s->context, s->db, &user, err);

    if (result == OVNHA_OK) {
        result = ovnha_feeder_start(
            s->context, s->db, s->x->step->text, &user,
            ovnha_deadline_part(s->x->deadline, ovnha_now(), START_PERCENT), err);
    }
    s->found.feeder_failed = result != OVNHA_OK;
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "cannot start the feeder");
        ovnha_feeder_note_failure(s->context, s->db, err->text);
        (void)!ovnha_substep_stop_feeder(s, err);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_substep_stop_feeder(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_feeder_stop(s->context, s->db,
                             ovnha_execute_deadline(s->x, STOP_PERCENT), err);
}

/* "DB:TABLE,DB:TABLE", for the caller to free; NULL if out of memory. */
static char *list_tables(const char *database, json_t *tables)
{
    char *list = NULL;
    size_t size;
    FILE *out = open_memstream(&list, &size);
    const char *separator = "", *name;
    json_t *table;

    if (!out) {
        return NULL;
    }
    json_object_foreach(tables, name, table)
    {
        fprintf(out, "%s%s:%s", separator, database, name);
        separator = ",";
    }
    if (fclose(out) != 0) {
        free(list);
        return NULL;
    }
    return list;
}

/* The server keeps the rows of the excluded tables when it connects. */
enum ovnha_result ovnha_substep_connect_feeder(struct step_run *s, struct ovnha_err *err)
{
    const char *source = s->x->step->text;
    char via[OVNHA_PATH_SIZE];
    json_t *schema;
    enum ovnha_result result = ovnha_saved_copy_schema(s->found.path, &schema, err);

    if (result != OVNHA_OK) {
        return result;
    }
    OVNHA_AUTO_FREE char *tables = list_tables(ovnha_execute_database(s->x)->schema,
                                               json_object_get(schema, "tables"));

    ovnha_feeder_method(s->context, s->db, source, via);
    result = tables ? ovnha_execute_connect(s->x, source, via, tables, err)
                    : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    json_decref(schema);
    return result;
}

enum ovnha_result ovnha_substep_reload_by_feeder(struct step_run *s,
                                                 struct ovnha_err *err)
{
    char via[OVNHA_PATH_SIZE];

    ovnha_feeder_method(s->context, s->db, s->x->step->text, via);
    return ovnha_execute_connect(s->x, s->x->step->text, via, "", err);
}

enum ovnha_result ovnha_substep_connect_source(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_execute_connect(s->x, s->x->step->text, s->x->step->text, "", err);
}
