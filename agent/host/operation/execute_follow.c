/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that make a server replicate from another node, or from none. */
#include "execute_substeps.h"

#include <string.h>

#include "agent/base/log.h"
#include "agent/host/checks/schema_check.h"
#include "agent/host/database/database_file.h"
#include "agent/host/listeners/client_stall.h"
#include "agent/host/preserve/overwrite.h"
#include "agent/host/preserve/previous_files.h"
#include "agent/host/preserve/set_aside.h"
#include "agent/host/service/feeder_notes.h"
#include "libovnha/base/earlier.h"

/* For the requests that a server has received before its clients were stalled. */
#define BACKLOG_MS      5000
#define BACKLOG_PERCENT 25

/* The content is kept only once the server is held: until then it may grow, or a server
 * that this plan starts may not be running. */
static enum ovnha_result
resync(struct execution *x, const struct ovnha_resync_facts *facts, struct ovnha_err *err)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_RESYNC,
                                        .facts = x->facts,
                                        .populated = x->populated,
                                        .source = x->step->text};
    const size_t db = x->step->db;
    enum ovnha_result result = ovnha_execute_hold(x, err);

    if (result == OVNHA_OK) {
        result = ovnha_overwrite_prepare(x->context, db, &overwrite, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_detach_all(x, err);
    }
    if (result == OVNHA_OK) {
        return ovnha_execute_substeps(x, facts, err);
    }
    /* After a refusal the server stays held, and the next monitor tries again. */
    return result == OVNHA_ERR_CONFLICT ? OVNHA_ERR_REFUSED : result;
}

/* A resync may append the whole database.  A server whose disk fills meanwhile loses its
 * rows, and makes itself active. */
static enum ovnha_result check_disk(const struct execution *x, struct ovnha_err *err)
{
    const char *file = x->context->paths.file[x->step->db];
    int errnum = ovnha_disk_room_lacks(file, ovnha_database_file_size(file));

    if (errnum != 0) {
        ovnha_previous_files_make_room(x->context);
        errnum = ovnha_disk_room_lacks(file, ovnha_database_file_size(file));
    }
    return errnum == 0
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_REFUSED,
                            "not enough disk space to resync %s (%s): free some space; "
                            "the file is unchanged",
                            file, strerror(errnum));
}

static enum ovnha_result
follow(struct execution *x, const struct ovnha_resync_facts *facts, struct ovnha_err *err)
{
    enum ovnha_result result = check_disk(x, err);

    x->memory.aside_full &= ~(1U << x->step->db);
    x->memory.aside_full |= (unsigned)(result != OVNHA_OK) << x->step->db;
    if (result == OVNHA_OK) {
        result = resync(x, facts, err);
    }
    if (result == OVNHA_OK) {
        ovnha_set_aside_trust(x->context, x->step->db);
    }
    return result;
}

/* Only the daemon could end the stall after an interrupted demote. */
static void stall_clients(const struct execution *x)
{
    if (x->facts->action == OVNHA_DEMOTE && ovnha_facts_guarded(x->facts)) {
        ovnha_client_stall_begin(
            x->context, x->step->db,
            ovnha_deadline_earlier(
                ovnha_deadline_after(ovnha_now(), BACKLOG_MS),
                ovnha_deadline_part(x->deadline, ovnha_now(), BACKLOG_PERCENT)));
    }
}

enum ovnha_result ovnha_step_follow(struct execution *x, struct ovnha_err *err)
{
    if (strcmp(x->step->text, x->facts->settings.hold) == 0) {
        stall_clients(x);
        return ovnha_execute_hold(x, err);
    }
    const struct ovnha_resync_facts facts =
        ovnha_feeder_gather(x->context, x->facts, x->step->db);

    return follow(x, &facts, err);
}

/* A server whose schema does not fit that of its source would silently make itself
 * active.  It is held instead, and the next monitor reports why.  A source that cannot be
 * queried now is tried. */
enum ovnha_result ovnha_step_follow_or_hold(struct execution *x, struct ovnha_err *err)
{
    const char *source = x->step->text;
    bool is_wider;
    enum ovnha_result result = ovnha_schema_check(x->context, x->step->db, source,
                                                  &is_wider, x->context->deadline, err);
    struct ovnha_resync_facts facts =
        ovnha_feeder_gather(x->context, x->facts, x->step->db);

    facts.is_wider = is_wider;
    if (ovnha_resync_is_possible(&facts, result == OVNHA_ERR_REFUSED)) {
        result = follow(x, &facts, err);
    }
    if (result != OVNHA_ERR_REFUSED) {
        return result;
    }
    ovnha_log(LOG_WARNING, "%s cannot replicate from %s: %s",
              ovnha_execute_database(x)->name, source, err->text);
    return ovnha_execute_hold(x, err);
}
