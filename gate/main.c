/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha-gate: serves the replication port of ovsdb-server, and in synchronous mode holds
 * its output for clients until the replicas have confirmed it. */
#include <stdlib.h>
#include <sys/prctl.h>

#include "admission.h"
#include "agent/loop/detach.h"
#include "barrier.h"
#include "client.h"
#include "commands.h"
#include "database_name.h"
#include "epoch.h"
#include "flusher.h"
#include "forward.h"
#include "log.h"
#include "options.h"
#include "process.h"
#include "replica.h"
#include "session.h"
#include "tls.h"

/* Descriptors that clients cannot take: those of the replicas, the listeners, the control
 * connections and the process itself. */
#define RESERVED_FILES(n_listeners)                                                      \
    (2 * (size_t)GATE_MAX_REPLICAS + 5 * (n_listeners) + 96)

#define SERVER_CHECK_MS 1000

static struct gate_options options;
static struct ovnha_loop_timer *server_timer;

/* Without a daemon, nothing else would free the port of a server that has gone. */
static void exit_without_server(void *aux)
{
    const bool is_needed =
        gate_replicas_count() > 0 || gate_backend_is_open(&options.replica_backend);

    (void)aux;
    if (is_needed) {
        ovnha_loop_timer_set(server_timer, SERVER_CHECK_MS);
    } else {
        qb_loop_stop(gate_loop());
    }
}

static size_t find_client_limit(void)
{
    const size_t files = gate_raise_file_limit();
    const size_t reserved = RESERVED_FILES(options.n_listeners);

    if (files < reserved + 2) {
        gate_fatal("the limit of %zu open files is too low; raise it to %zu plus two for "
                   "each client",
                   files, reserved);
    }
    const size_t limit = (files - reserved) / 2;

    return limit < GATE_MAX_CLIENTS ? limit : GATE_MAX_CLIENTS;
}

static void open_listeners(uid_t user)
{
    for (size_t i = 0; i < options.n_listeners; i++) {
        gate_backend_prepare(options.listeners[i].backend, user);
        gate_listener_open(&options.listeners[i]);
    }
}

/* Asynchronous replication must also work in a container that has only root. */
static struct gate_user find_user(void)
{
    const bool may_stay = options.replicas_only && !options.user;

    return may_stay ? gate_user_nobody_if_possible() : gate_user_find(options.user);
}

/* Nothing is read from the network until this has dropped the privileges. */
static void start_gate(void)
{
    const struct gate_user user = find_user();

    gate_lock_pidfile(options.pidfile);
    const size_t max_clients = find_client_limit();
    const char *database = options.database ? gate_database_name(options.database) : "";

    if (options.tls_files.key) {
        gate_tls_open(&options.tls_files, &options.tls_policy);
    }
    gate_loop_open(gate_barrier_run);
    if (!options.no_watch) {
        gate_epoch_open(options.database);
    }
    if (options.durable) {
        gate_flusher_open(options.database, options.durable, gate_barrier_run);
    }
    gate_barrier_init();
    gate_sessions_init();
    gate_clients_init(max_clients, options.keeps_silent_clients);
    gate_replicas_init(database, options.replicas_only ? GATE_MAX_REPLICAS_ONLY
                                                       : GATE_MAX_REPLICAS);
    gate_replicas_set_probe(options.probe_ms);
    gate_replicas_set_plain(options.plain_replicas);
    if (options.replicas_only) {
        gate_barrier_await(&(struct gate_ids){}, false); /* for privileged clients */
        server_timer = gate_timer_new(exit_without_server, NULL);
        ovnha_loop_timer_set(server_timer, SERVER_CHECK_MS);
    }
    if (options.admit) {
        gate_admission_open(options.admit);
    }
    open_listeners(user.uid);
    gate_commands_open(options.control, database);
    gate_drop_privileges(&user);
}

static void do_nothing(void)
{
}

/* The backend is replaced at each change of the role, so it is found by its path. */
static void start_forwarder(void)
{
    const struct gate_user user = find_user();

    (void)prctl(PR_SET_NAME, "ovnha-forwarder");
    gate_lock_pidfile(options.pidfile);
    (void)gate_raise_file_limit();
    gate_loop_open(do_nothing);
    gate_sessions_init();
    gate_listener_open(&options.listeners[0]);
    gate_forward_open_control(options.control);
    gate_drop_privileges(&user);
}

int main(int argc, char **argv)
{
    int code;

    gate_log_open("gate");
    gate_options_parse(argc, argv, &options);
    if (options.check_tls) {
        gate_tls_open(&options.tls_files, &options.tls_policy);
        return EXIT_SUCCESS;
    }
    if (options.detach && !ovnha_detach(-1, &code)) {
        return code;
    }
    if (options.forwards) {
        start_forwarder();
    } else {
        start_gate();
    }
    if (options.detach && !ovnha_detach_ready(EXIT_SUCCESS)) {
        gate_fatal("the process that started the gate has stopped waiting for it");
    }
    qb_loop_run(gate_loop());
    gate_replicas_forward(); /* the last writes of an instance that no daemon waits for */
    return EXIT_SUCCESS;
}
