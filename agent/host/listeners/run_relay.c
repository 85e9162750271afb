/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, asks and ends a relay. */
#include "run_relay.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>

#include "agent/host/database/ask.h"
#include "agent/host/service/feeder_process.h"
#include "agent/host/service/words.h"
#include "listener_db.h"
#include "agent/host/service/server_files.h"
#include "agent/host/service/start_failure.h"
#include "port_check.h"
#include "relay_feeder.h"
#include "relay_ports.h"
#include "stream.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/server_progress.h"

/* Kept for printing the reason and exiting. */
#define EXIT_MARGIN_PERCENT 95

#define LISTENER_SCHEMA "Local_Config"

#define LOOK_AGAIN_MS 50

/* A relay binds its port before it detaches, or with TLS a moment later. */
#define LISTEN_MS 5000

#define TERM_MS 500

/* A busy relay is left to the next monitor. */
#define RESTORE_MS 500

/* Room for chassis that are woken faster than they resume.  With much more, clients that
 * all download the database would wait for each other until their probes expire. */
#define BACKLOG 128

/* Between two monitors; more than inactivity probes amount to. */
#define PROGRESS_BYTES 4096

/* OVN's logrotate script rotates each *.log, and notifies the server behind each *.ctl.
 */
static void name(char to[OVNHA_RELAY_PATH_SIZE], const char *directory,
                 const char *resource, const char *suffix)
{
    snprintf(to, OVNHA_RELAY_PATH_SIZE, "%s/relay-%s.%s", directory, resource, suffix);
}

_Static_assert(OVNHA_PARAM_PATH_MAX + OVNHA_NODE_SIZE + sizeof "/relay-.watcher.pid" <=
                   OVNHA_RELAY_PATH_SIZE,
               "a cut path would be another one");

void ovnha_run_relay_init(struct ovnha_relay *relay,
                          const struct ovnha_invocation *invocation)
{
    const ovnha_msec now = ovnha_now();
    const char *rundir, *resource = invocation->resource;
    char suffix[16];

    ovnha_relay_params_parse_leniently(ovnha_env_parameter, NULL, &relay->params);
    relay->deadline = ovnha_deadline_part(
        ovnha_deadline_after(now, invocation->timeout_ms), now, EXIT_MARGIN_PERCENT);
    relay->invocation = invocation;
    rundir = relay->params.ovn_rundir;
    name(relay->pidfile, rundir, resource, "pid");
    name(relay->control, rundir, resource, "ctl");
    name(relay->socket, rundir, resource, "sock");
    name(relay->listener, rundir, resource, "listener");
    name(relay->silence, rundir, resource, "silence");
    name(relay->loading, rundir, resource, "loading");
    name(relay->port, rundir, resource, OVNHA_RELAY_PORT_SUFFIX);
    name(relay->other_port, rundir, resource, OVNHA_RELAY_OTHER_PORT_SUFFIX);
    name(relay->watcher, rundir, resource, "watcher.pid");
    name(relay->log, relay->params.ovn_logdir, resource, "log");
    snprintf(suffix, sizeof suffix, OVNHA_RELAY_FEEDER_CONTROL,
             relay->params.database->name);
    name(relay->feeder.control, rundir, resource, suffix);
    name(relay->feeder.pidfile, rundir, resource, "feeder.pid");
    name(relay->feeder.socket, rundir, resource, "source");
}

/* An orphan would keep the port. */
struct ovnha_service ovnha_relay_service(const struct ovnha_relay *relay)
{
    return (struct ovnha_service){
        .name = "the relay",
        .program = "ovsdb-server",
        .paths = {.pidfile = relay->pidfile,
                  .control = relay->control,
                  .database = relay->listener},
        .launcher = OVNHA_LAUNCH_MONITOR,
        .orphans = OVNHA_ORPHANS_IF_NOT_RUNNING,
        .term_ms = TERM_MS,
    };
}

/*
 * The relay's state.
 */

/* The value of `column` in the only row of a `select`, borrowed. */
static json_t *answer(const json_t *results, const char *column)
{
    return json_object_get(
        json_array_get(json_object_get(json_array_get(results, 0), "rows"), 0), column);
}

/* A client without a role can erase the status, so the kernel has the last word. */
static bool is_listening(const struct ovnha_relay *relay, const json_t *listener)
{
    return ovnha_json_map_value(answer(listener, "status"), "bound_port") ||
           ovnha_run_relay_queue(relay).inode;
}

enum ovnha_relay_state ovnha_run_relay_look(const struct ovnha_relay *relay,
                                            ovnha_msec deadline, pid_t *pid)
{
    const struct ovnha_daemon_paths paths = ovnha_relay_service(relay).paths;
    enum ovnha_relay_state state = OVNHA_RELAY_SILENT;
    struct ovnha_daemon daemon;
    char method[OVNHA_RELAY_PATH_SIZE + 8];
    json_t *listener = NULL, *source = NULL;

    *pid = 0;
    if (ovnha_daemon_look(&paths, &daemon, NULL) != OVNHA_OK) {
        return OVNHA_RELAY_UNKNOWN;
    }
    if (daemon.presence == OVNHA_PRESENCE_ABSENT) {
        return OVNHA_RELAY_ABSENT;
    }
    *pid = daemon.pid;
    snprintf(method, sizeof method, "unix:%s", relay->socket);
    if (ovnha_ask_database(method, LISTENER_SCHEMA,
                           json_pack("[{s:s,s:s,s:[],s:[s]}]", "op", "select", "table",
                                     "Connection", "where", "columns", "status"),
                           &listener, deadline, NULL) == OVNHA_OK &&
        ovnha_ask_database(method, "_Server",
                           json_pack("[{s:s,s:s,s:[[s,s,s]],s:[s]}]", "op", "select",
                                     "table", "Database", "where", "name",
                                     "==", relay->params.database->schema, "columns",
                                     "connected"),
                           &source, deadline, NULL) == OVNHA_OK) {
        state = !is_listening(relay, listener)               ? OVNHA_RELAY_DEAF
                : !json_is_true(answer(source, "connected")) ? OVNHA_RELAY_CUT_OFF
                                                             : OVNHA_RELAY_SERVES;
    }
    json_decref(listener);
    json_decref(source);
    return state;
}

long ovnha_run_relay_age(const struct ovnha_relay *relay)
{
    struct stat st;

    return stat(relay->pidfile, &st) == 0 ? labs((long)(time(NULL) - st.st_mtime)) : 0;
}

/* `source` is a list of connection methods. */
static bool find_connection(pid_t pid, const char *source,
                            struct ovnha_stream_position *position)
{
    for (const char *at = source; (at = strchr(at, ':')); at++) {
        char stream[OVNHA_STREAM_SIZE], *end;
        const long port = strtol(at + 1, &end, 10);

        if (port > 0 && port <= UINT16_MAX && (*end == ',' || *end == '\0') &&
            ovnha_stream_find(pid, (uint16_t)port, stream, NULL) == OVNHA_OK &&
            stream[0] && ovnha_stream_look(stream, false, position, NULL) == OVNHA_OK &&
            position->found) {
            return true;
        }
    }
    return false;
}

/* A relay pauses between two attempts when a busy server lets its probe expire.  An
 * attempt is progress only once it has received more than those before it. */
bool ovnha_relay_is_loading(const struct ovnha_relay *relay, pid_t pid)
{
    const pid_t feeder = ovnha_pidfile_look(relay->feeder.pidfile).pid;
    const pid_t client = feeder > 0 ? feeder : pid;
    const ovnha_msec now = ovnha_now();
    json_t *stored = json_load_file(relay->loading, 0, NULL);
    json_int_t most = 0, progress_at = now, connected_at = 0;
    struct ovnha_stream_position position;

    (void)json_unpack(stored, "[I,I,I]", &most, &progress_at, &connected_at);
    json_decref(stored);
    if (find_connection(client, relay->params.source, &position)) {
        const json_int_t received = (json_int_t)position.read;

        progress_at = most <= received - PROGRESS_BYTES ? now : progress_at;
        ovnha_service_store(relay->loading,
                            json_pack("[I,I,I]", received > most ? received : most,
                                      progress_at, (json_int_t)now));
    } else if (!connected_at || connected_at <= now - OVNHA_RELAY_NEW_S * 1000LL) {
        (void)unlink(relay->loading);
        return false;
    }
    return progress_at > now - OVNHA_BUSY_MAX_MS;
}

void ovnha_relay_forget_progress(const struct ovnha_relay *relay)
{
    (void)unlink(relay->silence);
    (void)unlink(relay->loading);
}

/*
 * Where it listens to its clients, and how often it probes them: a small database of its
 * own, for remotes of the command line have no probe interval, and the usual one is
 * shorter than ovn-controller may be silent (ovsdb.local-config(5)).
 */

/* All addresses of the family that the database is reached with. */
static const char *address_of(const struct ovnha_relay_params *params)
{
    if (params->address[0]) {
        return params->address;
    }
    return strchr(params->source, '[') ? "::" : "0.0.0.0";
}

/* Whether the port is free on this node.  The server would say only in its log that it
 * cannot listen, and run on. */
static enum ovnha_result check_port(const struct ovnha_relay_params *params,
                                    struct ovnha_err *err)
{
    const int errnum = ovnha_port_try(address_of(params), params->port, false);

    if (errnum == EADDRINUSE) {
        return ovnha_fail(
            err, OVNHA_ERR_CONFLICT,
            "port: '%d' is already in use on this node: find the process with 'ss "
            "-ltnp sport = :%d'",
            params->port, params->port);
    }
    return errnum == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errnum,
                                  "address: '%s', port %d: this node cannot listen there",
                                  address_of(params), params->port);
}

struct ovnha_client_queue ovnha_run_relay_queue(const struct ovnha_relay *relay)
{
    return ovnha_client_queue_find(address_of(&relay->params), relay->params.port);
}

enum ovnha_result ovnha_run_relay_announce(const struct ovnha_relay *relay,
                                           struct ovnha_err *err)
{
    const struct ovnha_relay_params *params = &relay->params;
    const struct ovnha_relay_port port = {params->protocol, params->port};
    const bool is_required =
        params->client_resume && ovnha_relay_address_is_any(params->address);
    struct stat st;

    return lstat(relay->port, &st) == 0 || lstat(relay->other_port, &st) == 0
               ? OVNHA_OK
               : ovnha_relay_port_announce(is_required ? relay->port : relay->other_port,
                                           port, err);
}

void ovnha_run_relay_withdraw(const struct ovnha_relay *relay)
{
    (void)unlink(relay->port);
    (void)unlink(relay->other_port);
}

void ovnha_run_relay_raise_backlog(const struct ovnha_relay *relay, pid_t pid)
{
    const struct ovnha_client_queue queue = ovnha_run_relay_queue(relay);
    struct ovnha_err err;

    if (relay->params.client_resume && queue.inode && queue.length < BACKLOG) {
        (void)ovnha_client_queue_lengthen(&queue, pid, BACKLOG, &err);
    }
}

/* A role keeps clients from changing the listener database.  Northbound has no RBAC
 * tables, so there it restricts nothing else. */
static const char *role_of(const struct ovnha_relay_params *params)
{
    return params->database == ovnha_database_find("nb") ? "ovnha-client"
                                                         : params->rbac_role;
}

static const char *method_of(const struct ovnha_relay_params *params,
                             char method[OVNHA_METHOD_SIZE])
{
    ovnha_method_passive(method, params->protocol, address_of(params), params->port);
    return method;
}

/* The caller frees its rows. */
static struct ovnha_listener_db make_listener(const struct ovnha_relay_params *params)
{
    char method[OVNHA_METHOD_SIZE];
    json_t *row = ovnha_listener_db_row(json_string(method_of(params, method)),
                                        params->client_probe_ms, role_of(params), false);

    return (struct ovnha_listener_db){.name = LISTENER_SCHEMA,
                                      .rows = json_pack("[o]", row)};
}

/* The schema admits no other listener, but a client without a role may convert it.  A
 * conversion fails if the server cannot create FILE.tmp. */
static enum ovnha_result prevent_conversion(const char *file, struct ovnha_err *err)
{
    char path[OVNHA_RELAY_PATH_SIZE + sizeof ".tmp"];

    snprintf(path, sizeof path, "%s.tmp", file);
    (void)remove(path);
    return mkdir(path, 0700) == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot create %s", path);
}

static enum ovnha_result write_listener(const struct ovnha_relay *relay,
                                        const struct ovnha_server_user *user,
                                        struct ovnha_err *err)
{
    const struct ovnha_listener_db db = make_listener(&relay->params);
    const enum ovnha_result result =
        ovnha_listener_db_create(&db, relay->listener, user->uid, user->gid, err);

    json_decref(db.rows);
    return result == OVNHA_OK ? prevent_conversion(relay->listener, err) : result;
}

void ovnha_run_relay_restore_probe(const struct ovnha_relay *relay)
{
    const struct ovnha_listener_db db = make_listener(&relay->params);
    char server[OVNHA_RELAY_PATH_SIZE + sizeof "unix:"];
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), RESTORE_MS);

    snprintf(server, sizeof server, "unix:%s", relay->socket);
    (void)!ovnha_listener_db_update(&db, server,
                                    ovnha_deadline_earlier(limit, relay->deadline), NULL);
    json_decref(db.rows);
}

/*
 * Starting and stopping the relay.
 */

/* --monitor restarts a crashed relay at once.  The log levels are those that ovn-ctl
 * gives the database servers. */
static enum ovnha_result run_server(const struct ovnha_relay *relay,
                                    const struct ovnha_server_user *user,
                                    struct ovnha_err *err)
{
    const struct ovnha_relay_params *params = &relay->params;
    struct ovnha_words args = {0};
    char method[OVNHA_METHOD_SIZE];

    ovnha_words_add_list(&args, "ovsdb-server --detach --monitor --no-chdir "
                                "-vconsole:emer -vsyslog:err -vfile:info");
    ovnha_words_add(&args, "--remote=%s", OVNHA_LISTENER_DB_REMOTE(LISTENER_SCHEMA));
    /* The server merges the two, so the port stays open if a client deletes the row. */
    if (!role_of(params)[0]) {
        ovnha_words_add(&args, "--remote=%s", method_of(params, method));
    }
    ovnha_words_add(&args, "--remote=punix:%s", relay->socket);
    ovnha_words_add(&args, "--log-file=%s", relay->log);
    ovnha_words_add(&args, "--pidfile=%s", relay->pidfile);
    ovnha_words_add(&args, "--unixctl=%s", relay->control);
    if (ovnha_relay_params_use_tls(params)) {
        ovnha_words_add_tls_files(&args, &params->tls);
    }
    if (ovnha_server_user_is_unprivileged(user)) {
        ovnha_words_add(&args, "--user=%s", user->name);
    }
    ovnha_words_add_server_options(&args, &params->options);
    ovnha_words_add(&args, "%s", relay->listener);
    if (params->resync == OVNHA_RELAY_RESUMES) {
        ovnha_words_add(&args, "relay:%s:unix:%s", params->database->schema,
                        relay->feeder.socket);
    } else {
        ovnha_words_add(&args, "relay:%s:%s", params->database->schema, params->source);
    }
    struct ovnha_spawn_result ran;
    const enum ovnha_result result =
        ovnha_words_run(&args, NULL, &ran, relay->deadline, err);

    return result == OVNHA_ERR_REFUSED
               ? ovnha_start_failure("ovsdb-server", ran.output, relay->log, err)
               : result;
}

static enum ovnha_result await_listener(const struct ovnha_relay *relay,
                                        struct ovnha_err *err)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), LISTEN_MS);
    const ovnha_msec deadline = ovnha_deadline_earlier(limit, relay->deadline);
    struct ovnha_stall stall = {.pid = 0};
    enum ovnha_relay_state state;
    pid_t pid;

    (void)ovnha_run_relay_look(relay, ovnha_now(), &pid);
    (void)ovnha_silence_observe(&stall, pid);
    for (;;) {
        state = ovnha_run_relay_look(relay, deadline, &pid);
        /* A relay that is already busy loading is left to the monitor. */
        if (state == OVNHA_RELAY_CUT_OFF || state == OVNHA_RELAY_SERVES ||
            (state == OVNHA_RELAY_SILENT &&
             ovnha_deadline_passed(deadline, ovnha_now()) &&
             ovnha_silence_observe(&stall, pid) == OVNHA_BUSY)) {
            return OVNHA_OK;
        }
        if (state == OVNHA_RELAY_ABSENT || ovnha_deadline_passed(deadline, ovnha_now())) {
            break;
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the relay %s: see %s",
                      state == OVNHA_RELAY_ABSENT ? "has exited"
                      : state == OVNHA_RELAY_DEAF ? "is not listening for clients"
                                                  : "is not responding",
                      relay->log);
}

static enum ovnha_result prepare_files(const struct ovnha_relay *relay,
                                       const struct ovnha_server_user *user,
                                       struct ovnha_err *err)
{
    const struct ovnha_relay_params *params = &relay->params;

    (void)mkdir(params->ovn_rundir, 0755);
    (void)mkdir(params->ovn_logdir, 0755);
    /* A relay that ran as another user may have left it. */
    (void)unlink(relay->pidfile);
    enum ovnha_result result = ovnha_server_files_check_log(user, relay->log, err);

    if (result == OVNHA_OK) {
        result = ovnha_server_files_give_directory(user, params->ovn_logdir, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_server_files_give_directory(user, params->ovn_rundir, err);
    }
    return result == OVNHA_OK ? write_listener(relay, user, err) : result;
}

enum ovnha_result ovnha_run_relay_start(const struct ovnha_relay *relay,
                                        struct ovnha_err *err)
{
    const struct ovnha_service service = ovnha_relay_service(relay);
    struct ovnha_daemon process;
    enum ovnha_result result =
        ovnha_service_find(&service, &process, relay->deadline, err);

    if (result == OVNHA_OK && process.presence == OVNHA_PRESENCE_ABSENT) {
        struct ovnha_server_user user;

        ovnha_run_relay_withdraw(relay);
        result = ovnha_server_user_find(relay->params.options.user, NULL, &user, err);
        if (result == OVNHA_OK) {
            result = check_port(&relay->params, err);
        }
        if (result == OVNHA_OK) {
            result = prepare_files(relay, &user, err);
        }
        if (result == OVNHA_OK) {
            ovnha_service_prepare_start(relay->invocation->resource, relay->deadline);
            result = ovnha_relay_feeder_start(relay, &user, err);
        }
        if (result == OVNHA_OK) {
            result = run_server(relay, &user, err);
        }
    }
    return result == OVNHA_OK ? await_listener(relay, err) : result;
}
