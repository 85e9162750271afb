/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the watcher of a relay. */
#include "relay_watcher.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/loop/detach.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/subprocess.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"
#include "relay_feeder.h"

/* A round is an empty write, which the relay forwards.  Its reply follows all earlier
 * changes from the active server, so the relay is current when the reply arrives. */
#define PAUSE_MS 500
#define LATE_MS  1000

/* Every wait is interrupted this often for attend(). */
#define SLICE_MS 250

/* The limit for a feeder's start, and the time between two of them: each one makes the
 * active server send every row. */
#define FEEDER_MS 5000

/* A watcher that has not touched its pidfile for this long is hung. */
#define HUNG_S 15

#define TERM_MS 100

/* An earlier watcher may have left its filter. */
#define UNKNOWN_LISTENER UINT32_MAX

struct watcher {
    struct ovnha_relay relay;
    int pidfile;
    ovnha_msec current_until, next_feeder_at;
    uint32_t held; /* the inode of the listener that drops new clients, or 0 */
    bool has_warned;
    bool must_disconnect;

    /* The canceled requests, as they were last counted. */
    json_int_t by_relay, by_feeder, feeder_pid;
};

/*
 * What cannot wait for the relay.
 */

/* A client whose attempt is dropped keeps its rows, and tries again or elsewhere. */
static void hold_clients(struct watcher *watcher, bool hold)
{
    const struct ovnha_client_queue queue = ovnha_run_relay_queue(&watcher->relay);
    const struct ovnha_client_filter filter = {.permille = hold ? 1000 : 0};
    const uint32_t wanted = hold ? queue.inode : 0;
    struct ovnha_err err;

    if (!queue.inode || wanted == watcher->held) {
        return;
    }
    if (ovnha_client_queue_drop(&queue, ovnha_pidfile_look(watcher->relay.pidfile).pid,
                                &filter, &err) == OVNHA_OK) {
        ovnha_log(LOG_INFO, "%s",
                  hold ? "the relay may be behind: new clients wait"
                       : "the relay is current: it admits new clients");
        watcher->held = wanted;
    } else if (!watcher->has_warned) {
        ovnha_log(LOG_WARNING, "new clients may receive old rows: %s", err.text);
        watcher->has_warned = true;
    }
}

static void restart_feeder(struct watcher *watcher)
{
    struct ovnha_relay *relay = &watcher->relay;
    struct ovnha_server_user user;
    struct ovnha_err err;

    ovnha_log(LOG_WARNING, "the relay's feeder has exited: starting it again");
    relay->deadline = watcher->next_feeder_at =
        ovnha_deadline_after(ovnha_now(), FEEDER_MS);
    if (ovnha_server_user_find(relay->params.options.user, NULL, &user, &err) !=
            OVNHA_OK ||
        ovnha_relay_feeder_run(relay, &user, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot start the relay's feeder: %s", err.text);
    }
}

/* No stop could find a watcher whose pidfile was deleted. */
static void attend(struct watcher *watcher)
{
    struct stat st;

    if (fstat(watcher->pidfile, &st) == 0 && st.st_nlink == 0) {
        hold_clients(watcher, false);
        _exit(EXIT_SUCCESS);
    }
    (void)futimens(watcher->pidfile, NULL);
    if (ovnha_deadline_passed(watcher->current_until, ovnha_now())) {
        hold_clients(watcher, true);
    }
    if (ovnha_deadline_passed(watcher->next_feeder_at, ovnha_now()) &&
        ovnha_pidfile_look(watcher->relay.feeder.pidfile).stale_pidfile) {
        restart_feeder(watcher);
    }
}

/*
 * Requests.
 */

static ovnha_msec slice(void)
{
    return ovnha_deadline_after(ovnha_now(), SLICE_MS);
}

/* Takes `params`.  Returns the reply as a new reference, or NULL if the connection has
 * ended. */
static json_t *call(struct watcher *watcher, struct jsonrpc_socket *sock,
                    const char *method, json_t *params)
{
    enum ovnha_result result = jsonrpc_send_value(
        sock, json_pack("{s:i,s:s,s:o}", "id", 0, "method", method, "params", params),
        slice(), NULL);

    while (result == OVNHA_OK || result == OVNHA_ERR_TIMEOUT) {
        json_t *message = NULL;

        attend(watcher);
        result = jsonrpc_receive(sock, &message, slice(), NULL);
        const char *notification = ovnha_json_string_or_empty(message, "method");

        if (result == OVNHA_OK && !notification[0]) {
            return message;
        }
        watcher->must_disconnect |= strcmp(notification, "monitor_canceled") == 0;
        json_decref(message);
    }
    return NULL;
}

static bool has_result(const json_t *reply)
{
    const json_t *result = json_object_get(reply, "result");

    return result && !json_is_null(result);
}

static bool succeeds(struct watcher *watcher, struct jsonrpc_socket *sock,
                     const char *method, json_t *params)
{
    json_auto_t *reply = call(watcher, sock, method, params);

    return has_result(reply);
}

/* Returns the output of a control command as JSON, or NULL. */
static json_t *ask(struct watcher *watcher, struct jsonrpc_socket *control,
                   const char *command, const char *argument)
{
    json_auto_t *reply = call(watcher, control, command, json_pack("[s*]", argument));
    json_t *output =
        json_loads(ovnha_json_string_or_empty(reply, "result"), JSON_DECODE_ANY, NULL);

    return output;
}

/* Returns the increase of a counter, and takes its new value. */
static json_int_t advance(json_int_t *known, const json_t *value)
{
    const json_int_t before = *known;

    *known = value ? json_integer_value(value) : before;
    return *known - before;
}

/* Returns how many requests have been canceled since the last call. */
static json_int_t count_canceled(struct watcher *watcher, struct jsonrpc_socket *control)
{
    json_t *counter =
        ask(watcher, control, "coverage/read-counter", "txn_forward_cancel");
    json_int_t n = advance(&watcher->by_relay, counter);
    struct jsonrpc_socket feeder;

    json_decref(counter);
    if (jsonrpc_connect_unix(watcher->relay.feeder.control, slice(), &feeder, NULL) ==
        OVNHA_OK) {
        json_t *status = ask(watcher, &feeder, "feeder/status", NULL);

        if (advance(&watcher->feeder_pid, json_object_get(status, "pid")) != 0) {
            watcher->by_feeder = 0;
        }
        n += advance(&watcher->by_feeder, json_object_get(status, "canceled"));
        json_decref(status);
        jsonrpc_close(&feeder);
    }
    return n;
}

/*
 * The session.
 */

enum round {
    ROUND_LOST, /* with the session */
    ROUND_FAILED,
    ROUND_LATE,
    ROUND_PROMPT,
};

/* A relay does not tell whose request it has canceled. */
static enum round run_round(struct watcher *watcher, struct jsonrpc_socket *session,
                            struct jsonrpc_socket *control)
{
    const ovnha_msec late_at = ovnha_deadline_after(ovnha_now(), LATE_MS);
    json_t *reply =
        call(watcher, session, "transact",
             json_pack("[s,{s:s,s:b}]", watcher->relay.params.database->schema, "op",
                       "commit", "durable", false));

    if (!reply) {
        return ROUND_LOST;
    }
    const int own = strcmp(ovnha_json_string_or_empty(reply, "error"), "canceled") == 0;
    const bool is_answered = has_result(reply);

    json_decref(reply);
    if (count_canceled(watcher, control) > own) {
        watcher->must_disconnect = true;
    }
    return !is_answered                                  ? ROUND_FAILED
           : ovnha_deadline_passed(late_at, ovnha_now()) ? ROUND_LATE
                                                         : ROUND_PROMPT;
}

/* A late reply may have been stuck on its way back, with newer changes behind it.  The
 * second one in a row counts, so that a server that is only slow gets clients too.
 * Clients are disconnected only when they can come back at once. */
static void run_rounds(struct watcher *watcher, struct jsonrpc_socket *session,
                       struct jsonrpc_socket *control)
{
    bool was_late = false;
    enum round round;

    (void)count_canceled(watcher, control);
    while ((round = run_round(watcher, session, control)) != ROUND_LOST) {
        was_late = round == ROUND_LATE && !was_late;
        if (was_late) {
            continue;
        }
        if (round != ROUND_FAILED) {
            watcher->current_until =
                ovnha_deadline_after(ovnha_now(), PAUSE_MS + LATE_MS);
            if (watcher->held) {
                hold_clients(watcher, false);
            }
            if (watcher->must_disconnect) {
                ovnha_log(LOG_NOTICE, "the relay has canceled a request or the monitors: "
                                      "disconnecting its clients");
                json_decref(ask(watcher, control, "ovsdb-server/reconnect", NULL));
                watcher->must_disconnect = false;
                return;
            }
        }
        poll(NULL, 0, PAUSE_MS);
    }
}

/* As for an IDL, a schema change cancels the monitor and leaves the session open.
 *
 * From Open vSwitch 3.2 on, a relay probes its feeder.  If downloads keep it busy, that
 * probe expires before it reads the reply, and it reloads and loses its clients. */
static void run_session(struct watcher *watcher, struct jsonrpc_socket *session)
{
    const struct ovnha_relay *relay = &watcher->relay;
    struct jsonrpc_socket control;

    if (succeeds(watcher, session, "set_db_change_aware", json_pack("[b]", true)) &&
        succeeds(watcher, session, "monitor",
                 json_pack("[s,n,{}]", relay->params.database->schema)) &&
        jsonrpc_connect_unix(relay->control, slice(), &control, NULL) == OVNHA_OK) {
        if (relay->params.resync == OVNHA_RELAY_RESUMES) {
            json_decref(ask(watcher, &control,
                            "ovsdb-server/set-relay-source-probe-interval", "0"));
        }
        run_rounds(watcher, session, &control);
        jsonrpc_close(&control);
    }
}

static void watch(struct watcher *watcher)
{
    const struct ovnha_daemon_paths paths = ovnha_relay_service(&watcher->relay).paths;
    struct ovnha_daemon relay = {.presence = OVNHA_PRESENCE_UNKNOWN};
    struct jsonrpc_socket session;

    while (relay.presence != OVNHA_PRESENCE_ABSENT) {
        if (jsonrpc_connect_unix(watcher->relay.socket, slice(), &session, NULL) ==
            OVNHA_OK) {
            run_session(watcher, &session);
            jsonrpc_close(&session);
        }
        attend(watcher);
        poll(NULL, 0, SLICE_MS);
        (void)!ovnha_daemon_look(&paths, &relay, NULL);
    }
}

/*
 * The process.
 */

/* The channel ends with the watcher, however that dies. */
static int release_clients(int fd, void *aux)
{
    char byte;

    while (read(fd, &byte, 1) < 0 && errno == EINTR) {
    }
    hold_clients(aux, false);
    return EXIT_SUCCESS;
}

/* The filter would outlast the watcher, and no monitor replaces it in maintenance. */
static void leave_no_filter(struct watcher *watcher)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_CHILD};
    struct ovnha_subprocess child;

    (void)ovnha_subprocess_call(&options, release_clients, watcher, &child);
}

static _Noreturn void become_watcher(const struct ovnha_relay *relay)
{
    const struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    struct watcher watcher = {
        .relay = *relay,
        .pidfile = open(relay->watcher, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644),
        .current_until = ovnha_deadline_after(ovnha_now(), LATE_MS),
        .held = UNKNOWN_LISTENER,
    };

    if (watcher.pidfile < 0 || fcntl(watcher.pidfile, F_SETLK, &lock) != 0 ||
        dprintf(watcher.pidfile, "%d\n", (int)getpid()) < 0) {
        _exit(EXIT_FAILURE);
    }
    (void)ovnha_detach_ready(EXIT_SUCCESS);
    leave_no_filter(&watcher);
    watch(&watcher);
    _exit(EXIT_SUCCESS);
}

enum ovnha_result ovnha_relay_watcher_start(const struct ovnha_relay *relay,
                                            struct ovnha_err *err)
{
    struct stat st;
    int code;

    if (ovnha_pidfile_look(relay->watcher).presence == OVNHA_PRESENCE_RUNNING &&
        stat(relay->watcher, &st) == 0 &&
        labs((long)(time(NULL) - st.st_mtime)) < HUNG_S) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = ovnha_relay_watcher_stop(relay, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_service_prepare_start(relay->invocation->resource, relay->deadline);
    if (ovnha_detach(ovnha_deadline_left(relay->deadline, ovnha_now()), &code)) {
        become_watcher(relay);
    }
    return code == EXIT_SUCCESS
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_SYSTEM,
                            "cannot start the relay's watcher: check that %.300s can be "
                            "created",
                            relay->watcher);
}

enum ovnha_result ovnha_relay_watcher_stop(const struct ovnha_relay *relay,
                                           struct ovnha_err *err)
{
    const struct ovnha_service service = {.name = "the relay's watcher",
                                          .paths.pidfile = relay->watcher,
                                          .launcher = OVNHA_LAUNCH_DIRECT,
                                          .orphans = OVNHA_ORPHANS_NEVER,
                                          .term_ms = TERM_MS};
    const enum ovnha_result result = ovnha_service_stop(&service, relay->deadline, err);

    if (result == OVNHA_OK) {
        (void)unlink(relay->watcher);
    }
    return result;
}
