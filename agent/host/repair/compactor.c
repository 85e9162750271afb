/* SPDX-License-Identifier: Apache-2.0 */
/* Has a server compact its database, in a child. */
#include "compactor.h"

#include <sys/socket.h>
#include <unistd.h>

#include "agent/host/database/ask.h"
#include "agent/host/preserve/overwrite.h"

/* A server that takes longer than this is not waited for; it goes on. */
#define COMPACT_MS 300000

struct order {
    const struct ovnha_context *context;
    size_t db;
    bool is_repair;
};

struct outcome {
    enum ovnha_result result;
    struct ovnha_err err;
};

static void compact(int fd, void *aux)
{
    const struct order *order = aux;
    const struct ovnha_context *context = order->context;
    const struct ovnha_unixctl_command command = {
        "ovsdb-server/compact", {context->params.settings.db[order->db].database->schema}};
    struct ovnha_overwrite overwrite = {
        .action = order->is_repair ? OVNHA_OVERWRITE_REPAIR : OVNHA_OVERWRITE_COMPACT};
    struct outcome outcome = {.err = {""}};

    outcome.result = ovnha_overwrite_prepare(context, order->db, &overwrite, &outcome.err);
    if (outcome.result == OVNHA_OK) {
        outcome.result =
            ovnha_ask_daemon(context->paths.control[order->db], &command, 1, NULL,
                             ovnha_deadline_after(ovnha_now(), COMPACT_MS), &outcome.err);
    }
    (void)!write(fd, &outcome, sizeof outcome);
}

enum ovnha_result ovnha_compactor_start(struct ovnha_compactor *compactor,
                                        const struct ovnha_context *context, size_t db,
                                        bool is_repair, struct ovnha_err *err)
{
    struct order order = {context, db, is_repair};

    compactor->db = db;
    return ovnha_child_start(&compactor->child, "ovnha-compact", compact, &order, err);
}

bool ovnha_compactor_runs(const struct ovnha_compactor *compactor)
{
    return compactor->child.pid > 0;
}

bool ovnha_compactor_take(struct ovnha_compactor *compactor, enum ovnha_result *result,
                          struct ovnha_err *err)
{
    struct outcome outcome;

    if (!ovnha_compactor_runs(compactor) || ovnha_child_runs(&compactor->child)) {
        return false;
    }
    if (recv(compactor->child.fd, &outcome, sizeof outcome, MSG_DONTWAIT) ==
        (ssize_t)sizeof outcome) {
        *result = outcome.result;
        *err = outcome.err;
    } else {
        *result = ovnha_fail(err, OVNHA_ERR_LOST,
                             "the process that requested the compaction was killed, so "
                             "the outcome is unknown");
    }
    ovnha_child_release(&compactor->child);
    return true;
}
