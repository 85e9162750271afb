/* SPDX-License-Identifier: Apache-2.0 */
/* Executes the preparations of a plan. */
#include "prepare.h"

#include "agent/base/log.h"
#include "agent/host/preserve/foreign_file.h"
#include "agent/host/preserve/held_file.h"
#include "agent/host/preserve/overwrite.h"
#include "fencing_request.h"
#include "hung_disk.h"
#include "reinit.h"

struct preparations {
    const struct ovnha_context *context;
    const struct ovnha_facts *facts;
    const struct ovnha_plan *plan;
    char moved[OVNHA_REINIT_PATHS_SIZE];
};

static void protect_files(const struct preparations *p)
{
    for (size_t i = 0; i < p->facts->settings.n_dbs; i++) {
        if (p->facts->db[i].is_detached) {
            ovnha_foreign_file_protect(p->context, i);
        }
    }
}

static enum ovnha_result kill_as_hung(const struct ovnha_context *context, size_t i,
                                      struct ovnha_err *err)
{
    return ovnha_kill_server(context, i, "it is hung", err);
}

/* A file that was replaced under the server would be lost with the process. */
static enum ovnha_result kill_hung(const struct preparations *p, struct ovnha_err *err)
{
    const struct ovnha_facts *facts = p->facts;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < facts->settings.n_dbs && result == OVNHA_OK; i++) {
        struct ovnha_overwrite stop = {.action = OVNHA_OVERWRITE_STOP, .facts = facts};

        if (facts->server[i].stalled != OVNHA_HUNG) {
            continue;
        }
        if (ovnha_overwrite_prepare(p->context, i, &stop, err) != OVNHA_OK) {
            ovnha_log(LOG_ERR, "%s: the file that the server has open is not kept: %s",
                      facts->settings.db[i].database->name, err->text);
        }
        result = ovnha_held_file_outlive(p->context, i, kill_as_hung, err);
    }
    return result;
}

static enum ovnha_result run(enum ovnha_preparation preparation, void *aux,
                             struct ovnha_err *err)
{
    struct preparations *p = aux;
    const char *request = p->facts->reinit.request;

    switch (preparation) {
    case OVNHA_PREPARE_PROTECT_FILES:
        protect_files(p);
        break;
    case OVNHA_PREPARE_MOVE_FILES:
        return ovnha_reinit_move_files(p->context, &p->facts->reinit, p->moved, err);
    case OVNHA_PREPARE_FINISH_REINIT:
        return ovnha_reinit_finish(p->context, request, OVNHA_REINIT_DONE, p->moved, err);
    case OVNHA_PREPARE_REFUSE_REINIT:
        return ovnha_reinit_finish(p->context, request, OVNHA_REINIT_REFUSED,
                                   p->plan->objection, err);
    case OVNHA_PREPARE_STOP_GATES:
        ovnha_hung_disk_stop_gates(p->context);
        break;
    case OVNHA_PREPARE_KILL_SERVERS:
        if (p->facts->disk.blocks_promotion && p->facts->disk.can_fence) {
            ovnha_fencing_request_set(p->context, true);
        }
        return ovnha_hung_disk_kill_servers(p->context, err);
    case OVNHA_PREPARE_AWAIT_EXIT:
        return ovnha_hung_disk_await_exit(p->context, &p->facts->disk, err);
    case OVNHA_PREPARE_KILL_HUNG:
        return kill_hung(p, err);
    case OVNHA_PREPARATIONS_N:
        break;
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_prepare(const struct ovnha_context *context,
                                const struct ovnha_facts *facts,
                                const struct ovnha_plan *plan, struct ovnha_err *err)
{
    struct preparations p = {.context = context, .facts = facts, .plan = plan};

    return ovnha_job_prepare(plan, run, &p, err);
}
