/* SPDX-License-Identifier: Apache-2.0 */
/* Lets a replica reload that was connected directly while it excludes tables. */
#include "orphan.h"

#include <stdlib.h>

#include <ovnha/unixctl.h>

#include "commands.h"
#include "gate/log.h"
#include "gate/loop.h"
#include "libovnha/ovsdb/sync_details.h"
#include "session_link.h"

#define CHECK_MS 1000

/* The event loop blocks for this long at most, for each request.  The server drops the
 * rest of a request whose sender has left, so a change gets much longer. */
#define ASK_MS    200
#define CHANGE_MS 60000

static const char *control;
static struct ovnha_loop_timer *timer;

static ovnha_msec deadline(void)
{
    return ovnha_deadline_after(ovnha_now(), ASK_MS);
}

static bool replicates_directly(struct ovnha_unixctl *ctl, bool *has_exclusions)
{
    const struct ovnha_unixctl_command command = {.method = "ovsdb-server/sync-status"};
    struct ovnha_sync_details details = {0};
    struct ovnha_sync_status status;
    char *reply = NULL;
    const bool is_direct =
        ovnha_unixctl_run(ctl, &command, 1, &reply, deadline(), NULL) == OVNHA_OK &&
        ovnha_sync_details_parse(reply, &status, &details, NULL) == OVNHA_OK &&
        status.state == OVNHA_SYNC_BACKUP && status.link == OVNHA_LINK_REPLICATING &&
        !details.is_fed;

    free(reply);
    *has_exclusions = details.has_exclusions;
    return is_direct;
}

/* All commands are in one buffer, so the server accepts no write in between.  If it
 * is stalled until the timeout, it runs only the first one, which is harmless. */
static bool remove_exclusions(struct ovnha_unixctl *ctl)
{
    enum { N = 4 };
    const struct ovnha_unixctl_command commands[N] = {
        {.method = "version"},
        {.method = "ovsdb-server/disconnect-active-ovsdb-server"},
        {"ovsdb-server/set-sync-exclude-tables", {""}},
        {.method = "ovsdb-server/connect-active-ovsdb-server"},
    };
    char *replies[N] = {NULL};
    struct ovnha_err err;
    const bool ok =
        ovnha_unixctl_run(ctl, commands, N, replies,
                          ovnha_deadline_after(ovnha_now(), CHANGE_MS), &err) == OVNHA_OK;

    gate_warn("the replica was connected directly, but excludes tables: %s",
              ok ? "it reloads without exclusions" : err.text);
    for (size_t i = 0; i < N; i++) {
        free(replies[i]);
    }
    return ok;
}

static bool has_released_replica(void)
{
    struct ovnha_unixctl *ctl = NULL;
    bool has_exclusions = false;
    const bool released =
        ovnha_unixctl_open(control, deadline(), &ctl, NULL) == OVNHA_OK &&
        replicates_directly(ctl, &has_exclusions) &&
        (!has_exclusions || remove_exclusions(ctl));

    ovnha_unixctl_close(ctl);
    return released;
}

static void check(void *aux)
{
    (void)aux;
    if (!feeder_commands_are_awaited() && !feeder_session_link_view().session &&
        has_released_replica()) {
        qb_loop_stop(gate_loop());
    } else {
        ovnha_loop_timer_set(timer, CHECK_MS);
    }
}

void feeder_orphan_watch(const char *replica)
{
    control = replica;
    timer = gate_timer_new(check, NULL);
    ovnha_loop_timer_set(timer, CHECK_MS);
}
