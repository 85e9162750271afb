/* SPDX-License-Identifier: Apache-2.0 */
/* Has a server compact its database, in a child. */
#include "compactor.h"

#include "agent/host/database/ask.h"
#include "agent/host/preserve/overwrite.h"
#include "libovnha/ovsdb/file_lock.h"

/* After this time, the wait lasts only while the server makes progress. */
#define COMPACT_MS 300000

struct order {
    const struct ovnha_context *context;
    size_t db;
    bool is_repair;
    pid_t server;
};

static enum ovnha_result compact(const struct ovnha_task_call *call)
{
    const struct order *order = call->aux;
    const struct ovnha_context *context = order->context;
    struct ovnha_overwrite overwrite = {
        .action = order->is_repair ? OVNHA_OVERWRITE_REPAIR : OVNHA_OVERWRITE_COMPACT};
    const enum ovnha_result result =
        ovnha_overwrite_prepare(context, order->db, &overwrite, call->err);

    if (result != OVNHA_OK) {
        return result;
    }
    /* A copy to the quarantine can outlast a restart.  If the new server has loaded an
     * older file, a compaction would hide that. */
    if (ovnha_pidfile_holder(context->paths.pidfile[order->db]) != order->server) {
        return ovnha_fail(call->err, OVNHA_ERR_CONFLICT,
                          "%s is left unchanged: its server has stopped meanwhile",
                          context->paths.file[order->db]);
    }
    return ovnha_ask_server_to_compact(context, order->db, ovnha_now() + COMPACT_MS,
                                       call->err);
}

static const struct ovnha_task_class compact_task = {
    .name = "ovnha-compact",
    .run = compact,
    .lost = "the process that requested the compaction was killed, so the outcome is "
            "unknown"};

enum ovnha_result ovnha_compactor_start(struct ovnha_compactor *compactor,
                                        const struct ovnha_context *context, size_t db,
                                        bool is_repair, struct ovnha_err *err)
{
    struct order order = {context, db, is_repair,
                          ovnha_pidfile_holder(context->paths.pidfile[db])};

    compactor->db = db;
    return ovnha_task_start(&compactor->task, &compact_task, &order, err);
}

bool ovnha_compactor_runs(const struct ovnha_compactor *compactor)
{
    return ovnha_task_is_pending(&compactor->task);
}

bool ovnha_compactor_take(struct ovnha_compactor *compactor,
                          struct ovnha_task_outcome *outcome)
{
    return ovnha_task_take(&compactor->task, outcome, NULL);
}
