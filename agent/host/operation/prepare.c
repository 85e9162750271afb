/* SPDX-License-Identifier: Apache-2.0 */
/* Executes the preparations of a plan. */
#include "prepare.h"

#include "agent/host/preserve/foreign_file.h"
#include "hung_disk.h"
#include "mixed_guard.h"
#include "reinit.h"

struct preparations {
    const struct ovnha_context *context;
    const struct ovnha_job_facts *facts;
    const struct ovnha_job_plan *plan;
    char moved[OVNHA_REINIT_PATHS_SIZE];
};

static void protect_files(const struct preparations *p)
{
    for (size_t i = 0; i < p->facts->base.settings.n_dbs; i++) {
        if (p->facts->db[i].is_detached) {
            ovnha_foreign_file_protect(p->context, i);
        }
    }
}

static enum ovnha_result run(enum ovnha_preparation preparation, void *aux,
                             struct ovnha_err *err)
{
    struct preparations *p = aux;
    const char *request = p->facts->reinit.request;

    switch (preparation) {
    case OVNHA_PREPARE_SAVE_GUARD_CHECK:
        ovnha_mixed_guard_save(p->context, &p->facts->guard);
        break;
    case OVNHA_PREPARE_PROTECT_FILES:
        protect_files(p);
        break;
    case OVNHA_PREPARE_MOVE_FILES:
        return ovnha_reinit_move_files(p->context, request, p->moved, err);
    case OVNHA_PREPARE_FINISH_REINIT:
        return ovnha_reinit_finish(p->context, request, OVNHA_REINIT_DONE, p->moved, err);
    case OVNHA_PREPARE_REFUSE_REINIT:
        return ovnha_reinit_finish(p->context, request, OVNHA_REINIT_REFUSED,
                                   p->plan->objection, err);
    case OVNHA_PREPARE_KILL_SERVERS:
        return ovnha_hung_disk_kill_servers(p->context, err);
    case OVNHA_PREPARE_AWAIT_EXIT:
        return ovnha_hung_disk_await_exit(p->context, &p->facts->disk, err);
    case OVNHA_PREPARATIONS_N:
        break;
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_prepare(const struct ovnha_context *context,
                                const struct ovnha_job_facts *facts,
                                const struct ovnha_job_plan *plan, struct ovnha_err *err)
{
    struct preparations p = {.context = context, .facts = facts, .plan = plan};

    return ovnha_job_prepare(plan, run, &p, err);
}
