/* SPDX-License-Identifier: Apache-2.0 */
/* The virtual IP, the relays and the clients' sessions: who is served at each moment. */
#include "clients.h"

#include <stdlib.h>

#include "disks.h"
#include "stories.h"

#define STEP_MS    200
#define ARRIVAL_MS 2000 /* between two clients that arrive */
#define RESUME_MS  600  /* for a relay to catch up with a server */

struct clients clients;

static struct state {
    const struct host *holder; /* of the virtual IP, or NULL */
    ovnha_msec held_since;
    struct session {
        const struct host *host; /* NULL: the client is not connected */
        pid_t pid;
        unsigned role_changes;
    } session[N_PORTS];
    ovnha_msec accepted_at[HOSTS_MAX][N_PORTS];
    struct relay {
        ovnha_msec fed_since; /* or 0 */
        bool has_generation;  /* its cache answers a daemon's attempt */
    } relay[HOSTS_MAX];
} state;

struct path *path_of(const struct host *host)
{
    return &clients.path[host - hosts];
}

static bool is_open(const struct host *host, size_t db)
{
    const struct model_server *server = &host->world.server[db];

    return server->process != GONE && server->active && server->clients &&
           gate_listens(host, db);
}

static const struct host *find_open(size_t db)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (is_open(&hosts[i], db)) {
            return &hosts[i];
        }
    }
    return NULL;
}

/*
 * The virtual IP.
 */

/* Pacemaker stops it before a demotion, and starts it after a promotion. */
static void move_address(void)
{
    const struct host *wanted = promoted_host();

    if (clients.is_address_unmanaged) {
        wanted = state.holder && state.holder->is_on ? state.holder : NULL;
    } else if (wanted && wanted->managed.calling &&
               strcmp(wanted->managed.calling, "demote") == 0) {
        wanted = NULL;
    }
    if (wanted != state.holder) {
        state.holder = wanted;
        state.held_since = ovnha_now();
    }
}

const struct host *address_holder(void)
{
    if (!clients.ports) {
        return find_open(0);
    }
    move_address();
    return state.holder;
}

/* The host that packets from other hosts reach, or NULL. */
static const struct host *find_routed(void)
{
    const struct host *holder = address_holder();

    return holder && !clients.is_balancer_down && !path_of(holder)->lacks_carrier &&
                   ovnha_now() >= state.held_since + clients.route_ms
               ? holder
               : NULL;
}

/*
 * Relays.
 */

static bool is_relay_current(const struct host *host)
{
    const ovnha_msec since = state.relay[host - hosts].fed_since;

    return since && ovnha_now() >= since + RESUME_MS;
}

static void feed_relay(const struct host *host)
{
    struct relay *relay = &state.relay[host - hosts];
    const struct host *source = find_open(1);
    const enum relay_fault fault = path_of(host)->relay;

    if (!source || !is_reached(host, source) || fault != RELAY_SOUND) {
        relay->fed_since = 0;
    } else if (!relay->fed_since) {
        relay->fed_since = ovnha_now();
    }
    relay->has_generation = is_relay_current(host) ||
                            (relay->has_generation && source && fault != RELAY_STOPPED);
}

const char *relay_state(const struct host *host)
{
    if (path_of(host)->relay == RELAY_HUNG) {
        return "busy";
    }
    if (!state.relay[host - hosts].fed_since) {
        return "cut-off";
    }
    return is_relay_current(host) ? "ready" : "loading";
}

/*
 * Connections.
 */

static size_t database_of(unsigned port)
{
    return port != NB;
}

static bool listens(const struct host *host, unsigned port)
{
    return port == RELAY ? path_of(host)->relay != RELAY_STOPPED
                         : is_open(host, database_of(port)) &&
                               !((path_of(host)->taken | clients.unlisted) & port);
}

static bool replies(const struct host *host, unsigned port)
{
    const size_t db = database_of(port);

    return listens(host, port) && (port == RELAY ? path_of(host)->relay != RELAY_HUNG
                                                 : host->world.server[db].process == UP &&
                                                       gate_forwards(host, db));
}

static bool accepts(const struct host *host, unsigned port)
{
    return replies(host, port) &&
           !(path_of(host)->lacks_descriptors && port & (SB | PRIVILEGED));
}

static bool has_valid_certificate(const struct host *host)
{
    return !path_of(host)->has_expired && !path_of(host)->holds_expired;
}

static unsigned admitted_ports(const struct host *host)
{
    const struct path *path = path_of(host);

    return has_valid_certificate(host) && !path->has_other_ca
               ? clients.ports & ~(path->blocked | path->dropped)
               : 0;
}

bool trusts(const struct host *from, const struct host *to)
{
    return has_valid_certificate(to) &&
           (from == to || !(path_of(from)->has_other_ca || path_of(to)->has_other_ca));
}

/* The files of `from` are those that a new process would load. */
static bool do_files_fit(const struct host *from, const struct host *to)
{
    return trusts(from, to) && !path_of(from)->has_expired &&
           !path_of(from)->is_server_only;
}

bool may_replicate(const struct host *replica, const struct host *source)
{
    return do_files_fit(replica, source) && has_valid_certificate(replica);
}

enum ovnha_attempt try_port(const struct host *from, unsigned port)
{
    const bool is_local = from == address_holder() && !clients.is_balancer_down;
    const struct host *to = is_local ? from : find_routed();

    if (!to || !accepts(to, port)) {
        return OVNHA_ATTEMPT_FAILED;
    }
    const struct path *path = path_of(to);

    if (!is_local && (path_of(from)->is_blind || path_of(from)->lacks_carrier ||
                      (path->blocked | path->dropped | path->clients_only) & port)) {
        return OVNHA_ATTEMPT_FAILED;
    }
    if (!do_files_fit(from, to) || (clients.ports && from->has_unusable_key)) {
        return OVNHA_ATTEMPT_TLS_FAILED;
    }
    return port != RELAY || state.relay[to - hosts].has_generation ? OVNHA_ATTEMPT_SERVED
                                                                   : OVNHA_ATTEMPT_FAILED;
}

static bool admits_client(const struct host *host, unsigned port)
{
    return host && admitted_ports(host) & port && accepts(host, port);
}

static struct session session_with(const struct host *host, unsigned port)
{
    return (struct session){host, host->pid[database_of(port)],
                            host->managed.role_changes};
}

static bool survives(const struct session *session, unsigned port)
{
    const struct host *host = session->host;

    if (!host || host != find_routed() || !(clients.staying & port)) {
        return false;
    }
    const struct session fresh = session_with(host, port);

    return listens(host, port) && !(path_of(host)->dropped & port) &&
           fresh.pid == session->pid && fresh.role_changes == session->role_changes;
}

static void run_clients(size_t k)
{
    const unsigned port = 1U << k;
    const struct host *host = find_routed();
    struct session *session = &state.session[k];

    if (!survives(session, port)) {
        session->host = NULL;
    }
    if (!admits_client(host, port)) {
        return;
    }
    ovnha_msec *accepted_at = &state.accepted_at[host - hosts][k];

    if (clients.staying & port && !session->host) {
        *session = session_with(host, port);
        *accepted_at = ovnha_now();
    } else if (clients.arriving & port && ovnha_now() >= *accepted_at + ARRIVAL_MS) {
        *accepted_at = ovnha_now();
    }
}

static void step(void *aux)
{
    for (size_t i = 0; i < n_hosts && clients.ports & RELAY; i++) {
        feed_relay(&hosts[i]);
    }
    for (size_t k = 0; k < N_PORTS; k++) {
        run_clients(k);
    }
    later(NULL, STEP_MS, step, aux);
}

unsigned connected_ports(const struct host *host)
{
    unsigned ports = 0;

    for (size_t k = 0; k < N_PORTS; k++) {
        if (state.session[k].host == host && survives(&state.session[k], 1U << k)) {
            ports |= 1U << k;
        }
    }
    return ports;
}

bool has_accepted(const struct host *host, unsigned port, ovnha_msec since)
{
    return state.accepted_at[host - hosts][__builtin_ctz(port)] > since;
}

/*
 * The service.
 */

/* The gate of a durable database holds its clients while the disk is hung. */
static unsigned held_ports(const struct host *host)
{
    if (!is_durable || !host->write_ms) {
        return 0;
    }
    return is_synchronous(1) ? BOTH | PRIVILEGED : NB;
}

static bool does_its_work(const struct host *host, unsigned port)
{
    return replies(host, port) && !host->has_full_disk && !(port & held_ports(host)) &&
           (port != RELAY || is_relay_current(host));
}

struct service service_now(void)
{
    const struct host *host = find_routed();
    const unsigned connected = host ? connected_ports(host) : 0;
    struct service service = {0, 0};

    for (unsigned port = 1; host && port & ALL_PORTS; port <<= 1) {
        if (does_its_work(host, port)) {
            service.staying |= connected & port;
            service.arriving |= admits_client(host, port) ? clients.arriving & port : 0;
        }
    }
    return service;
}

bool are_all_served(void)
{
    const struct service service = service_now();

    return service.staying == clients.staying && service.arriving == clients.arriving;
}

unsigned sound_ports(const struct host *host)
{
    const struct path *path = path_of(host);

    if (path->lacks_carrier || host->has_full_disk || host->cannot_start_gate) {
        return 0;
    }
    return admitted_ports(host) & ~held_ports(host) & ~path->taken &
           ~(path->relay ? RELAY : 0);
}

/*
 * The beginning and the end.
 */

static void forget_clients(void)
{
    memset(&clients, 0, sizeof clients);
    memset(&state, 0, sizeof state);
    is_address_here = true;
    unsetenv("OCF_RESKEY_sb_privileged_port");
}

void begin_clients(size_t n, unsigned seed, unsigned ports)
{
    forget_clients();
    begin(n, seed);
    clients.ports = ports;
    setenv("OCF_RESKEY_master_ip", "192.0.2.10", 1);
    setenv("OCF_RESKEY_wake_clients", "no", 1);
    setenv("OCF_RESKEY_listen_on_master_ip_only", "yes", 1);
    if (ports & PRIVILEGED) {
        setenv("OCF_RESKEY_sb_privileged_port", "16642", 1);
    }
    later(NULL, STEP_MS, step, NULL);
}

int tear_down_clients(void **unused)
{
    const int result = tear_down(unused);

    forget_clients();
    return result;
}
