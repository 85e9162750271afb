/* SPDX-License-Identifier: Apache-2.0 */
/* Detects a forwarder that runs but does not respond. */
#include "forwarder_watch.h"

#include <ovnha/stall.h>

constexpr int PING_EVERY_MS = 2000;

/* For room in the backlog or the send buffer, which one ping cannot fill. */
constexpr int CALL_MS = 10;

void ovnha_forwarder_watch_reset(struct forwarder_watch *watch)
{
    ovnha_control_link_close(&watch->link);
    watch->awaits_reply = false;
    watch->silent_ms = 0;
}

static void replied(enum ovnha_result result, const char *, void *aux)
{
    struct forwarder_watch *watch = aux;

    if (result != OVNHA_OK) {
        ovnha_forwarder_watch_reset(watch);
        return;
    }
    watch->awaits_reply = false;
    watch->silent_ms = 0;
}

static bool connect_link(struct forwarder_watch *watch, const struct resident *r,
                         size_t i)
{
    char path[OVNHA_PATH_SIZE];

    watch->link = (struct ovnha_control_link){.loop = r->loop,
                                              .priority = QB_LOOP_HIGH,
                                              .wait_ms = CALL_MS,
                                              .callback = replied,
                                              .aux = watch};
    ovnha_context_db_path(r->context, OVNHA_STATE_FORWARDER_CONTROL, i, path);
    return ovnha_control_link_open(&watch->link, path) == OVNHA_OK;
}

static void ping(struct forwarder_watch *watch, const struct resident *r, size_t i)
{
    static const struct ovnha_unixctl_command command = {.method = "ping"};
    struct ovnha_err err;

    if (!watch->link.ctl && !connect_link(watch, r, i)) {
        return;
    }
    watch->awaits_reply = ovnha_control_link_send(&watch->link, &command, &err);
    if (!watch->awaits_reply) {
        ovnha_forwarder_watch_reset(watch);
    }
}

/* Time in which this daemon did not run does not count.  The limit is longer than a
 * gate's, because a new forwarder has a new socket file, which bind mounts do not show.
 */
bool ovnha_forwarder_watch_run(struct forwarder_watch *watch, const struct resident *r,
                               size_t i)
{
    const ovnha_msec now = ovnha_now();

    if (ovnha_deadline_passed(watch->due_at, now)) {
        watch->due_at = ovnha_deadline_after(now, PING_EVERY_MS);
        if (!watch->awaits_reply) {
            ping(watch, r, i);
        } else if (watch->silent_ms < OVNHA_HUNG_MS) {
            watch->silent_ms += PING_EVERY_MS;
        }
    }
    return watch->silent_ms >= OVNHA_HUNG_MS;
}
