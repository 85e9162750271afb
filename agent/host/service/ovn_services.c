/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the database servers and ovn-northd as services. */
#include "ovn_services.h"

#include <unistd.h>

#include "agent/base/file_limit.h"
#include "agent/base/scope.h"

/* Only a server that was started with this resource's hold address is its orphan. */
struct ovnha_service ovnha_server_service(const struct ovnha_context *context, size_t i)
{
    return (struct ovnha_service){
        .name = context->params.settings.db[i].database->name,
        .program = "ovsdb-server",
        .paths = ovnha_context_server(context, i),
        .launcher = OVNHA_LAUNCH_OVN_CTL,
        .orphans = OVNHA_ORPHANS_IF_LOCKED,
        .source = context->params.settings.hold,
    };
}

struct ovnha_service ovnha_northd_service(const struct ovnha_context *context)
{
    return (struct ovnha_service){
        .name = "ovn-northd",
        .program = "ovn-northd",
        .paths = ovnha_context_northd(context),
        .launcher = OVNHA_LAUNCH_OVN_CTL,
        .orphans = OVNHA_ORPHANS_IF_NOT_RUNNING,
    };
}

_Static_assert(OVNHA_DB_MAX + 2 <= OVNHA_SCOPE_PIDS_MAX, "servers, northd, the daemon");

void ovnha_ovn_services_adopt(const struct ovnha_context *context)
{
    const struct ovnha_settings *settings = &context->params.settings;
    pid_t pids[OVNHA_SCOPE_PIDS_MAX] = {getpid()};
    size_t n = 1;

    for (size_t i = 0; i < settings->n_dbs + settings->manage_northd; i++) {
        const struct ovnha_service service = i < settings->n_dbs
                                                 ? ovnha_server_service(context, i)
                                                 : ovnha_northd_service(context);
        struct ovnha_daemon process;

        if (ovnha_daemon_look(&service.paths, &process, NULL) == OVNHA_OK &&
            process.presence == OVNHA_PRESENCE_RUNNING && process.pid > 0) {
            pids[n++] = process.pid;
        }
    }
    for (size_t i = 0; i < n; i++) {
        ovnha_file_limit_raise(pids[i]);
    }
    ovnha_scope_create(context->invocation->resource, pids, n, context->deadline);
}
