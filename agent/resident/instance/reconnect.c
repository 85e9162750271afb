/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a replica's server connect again, outside a job. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include "agent/host/database/ask.h"
#include "agent/host/preserve/overwrite.h"

/* The event loop blocks for this long at most.  An exit gets no second attempt. */
#define RECONNECT_MS 200
#define EXIT_MS      5000

bool ovnha_instance_is_still_fed(const struct resident *r, size_t i)
{
    const struct ovnha_unixctl_command question = {.method = "ovsdb-server/sync-status"};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), RECONNECT_MS);
    struct ovnha_sync_status status;
    char *reply;

    if (ovnha_ask_daemon(r->context->paths.control[i], &question, 1, &reply, deadline,
                         nullptr) != OVNHA_OK) {
        return false;
    }
    const bool is_known = ovnha_sync_status_parse(reply, &status, nullptr) == OVNHA_OK;

    free(reply);
    return is_known && status.is_fed;
}

/* All commands are in one buffer, so the server accepts no write in between.  After a
 * timeout, it runs only the first one, which must therefore be harmless.  From Open
 * vSwitch 3.3 on, it crashes if the exclusions change while it is connected. */
bool ovnha_instance_reconnect(const struct resident *r, size_t i, const char *source,
                              const char *excluded)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_RECONNECT};
    struct ovnha_err err;
    enum ovnha_result result =
        strcmp(source, r->instance->facts.settings.hold) == 0
            ? OVNHA_OK
            : ovnha_overwrite_prepare(r->context, i, &overwrite, &err);
    struct ovnha_unixctl_command commands[5] = {
        {.method = "version"},
        {.method = "ovsdb-server/disconnect-active-ovsdb-server"},
        {"ovsdb-server/set-active-ovsdb-server", {source}},
    };
    const int ms = ovnha_core_is_exiting(r) ? EXIT_MS : RECONNECT_MS;
    size_t n = 3;

    if (excluded) {
        commands[n++] = (struct ovnha_unixctl_command){
            "ovsdb-server/set-sync-exclude-tables", {excluded}};
    }
    commands[n++].method = "ovsdb-server/connect-active-ovsdb-server";
    if (result == OVNHA_OK) {
        result = ovnha_ask_daemon(r->context->paths.control[i], commands, n, NULL,
                                  ovnha_deadline_after(ovnha_now(), ms), &err);
    }
    if (result != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s: cannot reconnect: %s", db_name(r, i), err.text);
    }
    return result == OVNHA_OK;
}
