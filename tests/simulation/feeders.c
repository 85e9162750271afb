/* SPDX-License-Identifier: Apache-2.0 */
/* The feeders of a durable replica, and the daemon's access to them.  They always reload,
 * because the simulator sets resync=full.  gates.c has their confirmations. */
#include "disks.h"

#include <stdlib.h>

#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "agent/host/listeners/stream.h"
#include "agent/host/service/feeder_process.h"
#include "agent/loop/control_link.h"
#include "agent/state/record_file.h"
#include "stories.h"

#define REPLY_MS 1

bool has_feeder(const struct host *host, size_t i)
{
    const struct model_server *server = &host->world.server[i];

    return host->feeder[i].is_wanted && server->process != GONE && !server->active;
}

static bool needs_feeder(size_t i)
{
    return is_durable && is_synchronous(i);
}

/* A feeder connects to TCP sources only: the other one holds a server. */
void execute_feeder_step(const struct ovnha_step *step)
{
    if (!needs_feeder(step->db)) {
        return;
    }
    if (step->kind == OVNHA_STEP_FOLLOW || step->kind == OVNHA_STEP_FOLLOW_OR_HOLD) {
        here->feeder[step->db].is_wanted = strncmp(step->text, "tcp:", 4) == 0;
    } else if (step->kind == OVNHA_STEP_START_SERVER ||
               step->kind == OVNHA_STEP_STOP_SERVER ||
               step->kind == OVNHA_STEP_MAKE_WRITABLE) {
        here->feeder[step->db].is_wanted = false;
    }
}

MOCK(bool, ovnha_feeder_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return has_feeder(here, i);
}

MOCK(enum ovnha_result, ovnha_feeder_stop, const struct ovnha_context *context, size_t i,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)context, (void)deadline, (void)err;
    here->feeder[i].is_wanted = false;
    return OVNHA_OK;
}

MOCK(bool, ovnha_instance_is_still_fed, const struct resident *r, size_t i)
{
    (void)r;
    return has_feeder(here, i);
}

/* The daemon moves a durable replica away from its feeder, or from a direct source. */
MOCK(bool, ovnha_instance_reconnect, const struct resident *r, size_t i,
     const char *source, const char *excluded)
{
    struct model_server *server = &here->world.server[i];

    if (!needs_feeder(i)) {
        return real_ovnha_instance_reconnect(r, i, source, excluded);
    }
    if (server->process != UP) {
        return false;
    }
    if (here->feeder[i].backs_off) {
        here->is_refused[i] = false;
        return true;
    }
    ovnha_text_copy(server->source, sizeof server->source, source);
    server->linked = false;
    return true;
}

/*
 * The control socket.
 */

/* It changes whenever a session begins or ends, and with each announcement. */
static unsigned find_serial(const struct host *host, size_t i)
{
    const unsigned announced = (unsigned)host->feeder[i].announcement.number % 1024;

    return 1024 * (2 * host->session[i] + !host->world.server[i].linked) + announced;
}

static char *format_status(size_t i)
{
    const struct model_server *server = &here->world.server[i];
    const char *unlinked = here->feeder[i].backs_off ? "idle" : "connecting";
    char stream[OVNHA_STREAM_SIZE];

    (void)!ovnha_stream_find(here->pid[i], 0, stream, NULL);
    json_t *status = json_pack(
        "{s:s,s:s,s:b,s:i,s:i,s:s,s:i}", "state",
        server->linked ? "replicating" : unlinked, "active", server->source, "durable",
        true, "serial", (int)find_serial(here, i), "session", (int)here->session[i],
        "stream", stream, "read", (int)here->copy[i].version);
    const struct modelled_announcement *announcement = &here->feeder[i].announcement;

    if (announcement->number) {
        json_object_set_new(status, "announcement",
                            json_pack("{s:i,s:s}", "number", announcement->number, "text",
                                      announcement->text));
    }
    char *text = json_dumps(status, JSON_COMPACT);

    json_decref(status);
    return text;
}

/* `aux` has the number of the request and the database. */
static void deliver(void *aux)
{
    const size_t i = (uintptr_t)aux % DATABASES;
    struct modelled_feeder *feeder = &here->feeder[i];
    const struct ovnha_control_link *link = feeder->link;

    if (!link || feeder->n_requests != (uintptr_t)aux / DATABASES) {
        return;
    }
    char *status = has_feeder(here, i) ? format_status(i) : NULL;

    feeder->n_requests++;
    feeder->is_waiting = false;
    feeder->told_serial = find_serial(here, i);
    link->callback(status ? OVNHA_OK : OVNHA_ERR_LOST, status ? status : "", link->aux);
    free(status);
}

static void deliver_after(struct host *host, size_t i, int ms)
{
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the link may be closed by then
    later(host, ms, deliver, (void *)(host->feeder[i].n_requests * DATABASES + i));
}

void run_feeder(struct host *host, size_t i)
{
    struct modelled_feeder *feeder = &host->feeder[i];

    if (!host->world.server[i].linked) {
        feeder->announcement.number = 0;
    }
    if (feeder->backs_off) {
        host->is_refused[i] = !host->world.server[i].linked;
    }
    if (!feeder->is_waiting) {
        return;
    }
    if (!has_feeder(host, i) || feeder->told_serial != find_serial(host, i)) {
        feeder->is_waiting = false;
        deliver_after(host, i, REPLY_MS);
    }
}

/* DATABASES if the link leads to no feeder. */
static size_t find_database(const struct ovnha_control_link *link)
{
    size_t i = 0;

    while (i < DATABASES && here->feeder[i].link != link) {
        i++;
    }
    return i;
}

bool is_feeder_link(const struct ovnha_control_link *link)
{
    return find_database(link) < DATABASES;
}

enum ovnha_result open_feeder_link(struct ovnha_control_link *link, size_t i)
{
    if (!has_feeder(here, i)) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    here->feeder[i].link = link;
    link->ctl = (struct ovnha_unixctl *)link; /* only compared with NULL */
    return OVNHA_OK;
}

void close_feeder_link(struct ovnha_control_link *link)
{
    struct modelled_feeder *feeder = &here->feeder[find_database(link)];

    link->ctl = NULL;
    feeder->link = NULL;
    feeder->is_waiting = false;
    feeder->n_requests++;
}

void send_to_feeder(const struct ovnha_control_link *link,
                    const struct ovnha_unixctl_command *command)
{
    const size_t i = find_database(link);
    const bool waits = strcmp(command->method, "feeder/wait") == 0;

    here->feeder[i].is_waiting = waits;
    deliver_after(here, i, waits ? (int)strtol(command->args[1], NULL, 10) : REPLY_MS);
}

static void assert_is_on_disk(const char *text)
{
    struct ovnha_repl_state announced, stored;

    assert_int_equal(ovnha_repl_parse(text, &announced, nullptr), OVNHA_OK);
    assert_int_equal(
        ovnha_record_file_read(here->helper->context->paths.record, &stored, nullptr),
        OVNHA_OK);
    assert_true(ovnha_repl_same(&stored, &announced));
}

MOCK(enum ovnha_result, ovnha_ask_daemon, const char *control,
     const struct ovnha_unixctl_command *commands, size_t n, char **reply,
     ovnha_msec deadline, struct ovnha_err *err)
{
    if (strcmp(commands->method, "feeder/receipt") != 0) {
        return real_ovnha_ask_daemon(control, commands, n, reply, deadline, err);
    }
    struct modelled_feeder *feeder =
        &here->feeder[strstr(control, "/sb-feeder.ctl") != nullptr];

    if (strtol(commands->args[0], nullptr, 10) == feeder->announcement.number) {
        assert_is_on_disk(feeder->announcement.text);
        feeder->receipt = feeder->announcement.number;
        feeder->announcement.number = 0;
    }
    return OVNHA_OK;
}
