/* SPDX-License-Identifier: Apache-2.0 */
/* Maps the paths of a server to its service. */
#include "daemons.h"

#include <string.h>

#include "ovn_ctl.h"
#include "ovn_services.h"

static size_t index_of(const struct ovnha_context *context,
                       const struct ovnha_daemon_paths *paths)
{
    size_t i = 0;

    while (i + 1 < context->params.settings.n_dbs &&
           strcmp(context->paths.pidfile[i], paths->pidfile) != 0) {
        i++;
    }
    return i;
}

enum ovnha_result ovnha_daemons_look_past_pidfile(const struct ovnha_context *context,
                                                  const struct ovnha_daemon_paths *paths,
                                                  struct ovnha_daemon *daemon,
                                                  struct ovnha_err *err)
{
    const struct ovnha_service server =
        ovnha_server_service(context, index_of(context, paths));

    return ovnha_service_find(&server, daemon, context->deadline, err);
}

void ovnha_daemons_ask_to_exit(const char *control, const char *what, ovnha_msec deadline)
{
    (void)control;
    (void)what;
    (void)deadline;
}

enum ovnha_result ovnha_ovn_ctl_stop(const struct ovnha_context *context,
                                     const struct ovnha_daemon_paths *paths,
                                     const struct ovnha_database *database,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)database;
    (void)deadline;
    return ovnha_ovn_ctl_stop_server(context, index_of(context, paths), err);
}
