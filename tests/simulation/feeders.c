/* SPDX-License-Identifier: Apache-2.0 */
/* The feeder of a durable replica, and the daemon's access to it.  It always reloads,
 * because the simulator sets resync=full.  gates.c has its confirmations. */
#include "disks.h"

#include <stdlib.h>

#include <ovnha/text.h>

#include "agent/host/listeners/stream.h"
#include "agent/host/service/feeder_process.h"
#include "agent/loop/control_link.h"
#include "stories.h"

#define REPLY_MS 1

bool has_feeder(const struct host *host)
{
    const struct model_server *server = &host->world.server[0];

    return host->feeder.is_wanted && server->process != GONE && !server->active;
}

/* A feeder connects to TCP sources only: the other one holds a server. */
void execute_feeder_step(const struct ovnha_step *step)
{
    if (!is_durable || step->db > 0) {
        return;
    }
    if (step->kind == OVNHA_STEP_FOLLOW || step->kind == OVNHA_STEP_FOLLOW_OR_HOLD) {
        here->feeder.is_wanted = strncmp(step->text, "tcp:", 4) == 0;
    } else if (step->kind == OVNHA_STEP_START_SERVER ||
               step->kind == OVNHA_STEP_STOP_SERVER ||
               step->kind == OVNHA_STEP_MAKE_WRITABLE) {
        here->feeder.is_wanted = false;
    }
}

MOCK(bool, ovnha_feeder_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return i == 0 && has_feeder(here);
}

MOCK(enum ovnha_result, ovnha_feeder_stop, const struct ovnha_context *context, size_t i,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)context, (void)deadline, (void)err;
    if (i == 0) {
        here->feeder.is_wanted = false;
    }
    return OVNHA_OK;
}

/* The daemon moves a durable replica away from its feeder, or from a direct source. */
MOCK(bool, ovnha_instance_reconnect, const struct resident *r, size_t i,
     const char *source, const char *excluded)
{
    struct model_server *server = &here->world.server[i];

    if (!is_durable || i > 0) {
        return real_ovnha_instance_reconnect(r, i, source, excluded);
    }
    if (server->process != UP) {
        return false;
    }
    if (here->feeder.backs_off) {
        here->is_refused[0] = false;
        return true;
    }
    ovnha_text_copy(server->source, sizeof server->source, source);
    server->linked = false;
    return true;
}

/*
 * The control socket.
 */

/* It changes whenever a session begins or ends. */
static unsigned find_serial(const struct host *host)
{
    return 2 * host->session[0] + !host->world.server[0].linked;
}

static char *format_status(void)
{
    const struct model_server *server = &here->world.server[0];
    const char *unlinked = here->feeder.backs_off ? "idle" : "connecting";
    char stream[OVNHA_STREAM_SIZE];

    (void)!ovnha_stream_find(here->pid[0], 0, stream, NULL);
    json_t *status = json_pack("{s:s,s:s,s:b,s:i,s:i,s:s,s:i}", "state",
                               server->linked ? "replicating" : unlinked, "active",
                               server->source, "durable", true, "serial",
                               (int)find_serial(here), "session", (int)here->session[0],
                               "stream", stream, "read", (int)here->copy[0].version);
    char *text = json_dumps(status, JSON_COMPACT);

    json_decref(status);
    return text;
}

static void deliver(void *aux)
{
    struct modelled_feeder *feeder = &here->feeder;
    const struct ovnha_control_link *link = feeder->link;

    if (!link || feeder->n_requests != (uintptr_t)aux) {
        return;
    }
    char *status = has_feeder(here) ? format_status() : NULL;

    feeder->n_requests++;
    feeder->is_waiting = false;
    feeder->told_serial = find_serial(here);
    link->callback(status ? OVNHA_OK : OVNHA_ERR_LOST, status ? status : "", link->aux);
    free(status);
}

static void deliver_after(struct host *host, int ms)
{
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the link may be closed by then
    later(host, ms, deliver, (void *)host->feeder.n_requests);
}

void run_feeder(struct host *host)
{
    struct modelled_feeder *feeder = &host->feeder;

    if (feeder->backs_off) {
        host->is_refused[0] = !host->world.server[0].linked;
    }
    if (!feeder->is_waiting) {
        return;
    }
    if (!has_feeder(host) || feeder->told_serial != find_serial(host)) {
        feeder->is_waiting = false;
        deliver_after(host, REPLY_MS);
    }
}

bool is_feeder_link(const struct ovnha_control_link *link)
{
    return here->feeder.link == link;
}

enum ovnha_result open_feeder_link(struct ovnha_control_link *link)
{
    if (!has_feeder(here)) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    here->feeder.link = link;
    link->ctl = (struct ovnha_unixctl *)link; /* only compared with NULL */
    return OVNHA_OK;
}

void close_feeder_link(void)
{
    here->feeder.link->ctl = NULL;
    here->feeder.link = NULL;
    here->feeder.is_waiting = false;
    here->feeder.n_requests++;
}

void send_to_feeder(const struct ovnha_unixctl_command *command)
{
    const bool waits = strcmp(command->method, "feeder/wait") == 0;

    here->feeder.is_waiting = waits;
    deliver_after(here, waits ? (int)strtol(command->args[1], NULL, 10) : REPLY_MS);
}
