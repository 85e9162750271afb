/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_CLIENTS_H
#define OVNHA_TESTS_SIMULATION_CLIENTS_H

#include "hosts.h"
#include "libovnha/rules/reachability.h"

/* What lies between the clients and the servers: ports, firewalls, certificates, relays
 * and the virtual IP.  clients.c determines who is served, and observers.c what a daemon
 * can find out about that. */

/* Ports, as members of a set. */
#define NB         (1U << 0)
#define SB         (1U << 1)
#define PRIVILEGED (1U << 2)
#define RELAY      (1U << 3)
#define BOTH       (NB | SB)
#define ALL_PORTS  (BOTH | PRIVILEGED | RELAY)
#define N_PORTS    4

#define PRIVILEGED_PORT 16642
#define RELAY_PORT      6643

enum relay_fault { RELAY_SOUND, RELAY_STOPPED, RELAY_CUT_OFF, RELAY_HUNG };

/* The faults of one host.  Its firewall does not apply to its own connections. */
struct path {
    unsigned blocked;      /* the ports on which new connections are dropped */
    unsigned dropped;      /* the ports on which all traffic is dropped */
    unsigned clients_only; /* the ports that admit clients, but no other node */
    unsigned taken;        /* the ports on which another program listens */
    bool is_blind;         /* it reaches no other host's client ports */
    bool lacks_carrier;
    bool lacks_descriptors; /* its Southbound server accepts no connection */
    bool has_other_ca;      /* only it accepts its certificate, and it accepts no other */
    bool has_expired;       /* no host accepts its certificate */
    bool holds_expired;     /* the same for its servers, although its files are renewed */
    bool is_server_only;    /* its certificate is not valid for a client */
    enum relay_fault relay;
};

/* Stories may change this at any time. */
extern struct clients {
    unsigned ports;    /* that are configured; 0 unless begin_clients() was called */
    unsigned staying;  /* the ports with a client that stays, and returns if it is cut */
    unsigned arriving; /* the ports with clients that come for one transaction */
    int route_ms;      /* for the network to follow the virtual IP */
    bool is_address_unmanaged, is_balancer_down;
    enum { BY_CONFIGURATION, BY_STATUS, BY_DATE } held_by; /* an unmanaged address */
    bool is_status_busy; /* the CIB's status changes all the time */
    unsigned unlisted;   /* the ports that no Connection row opens */
    unsigned encrypted;  /* the ports that a Connection row has changed to TLS */
    int forecast_ms;     /* for the scheduler to answer */
    struct path path[HOSTS_MAX];
    unsigned n_attempts[HOSTS_MAX]; /* that each daemon has made */
} clients;

/* Instead of begin(), for hosts with a virtual IP and these ports. */
void begin_clients(size_t n, unsigned seed, unsigned ports);
int tear_down_clients(void **state);
struct path *path_of(const struct host *host);

/* The ports whose clients can write, and get the changes of others. */
struct service {
    unsigned staying, arriving;
};
struct service service_now(void);
bool are_all_served(void);

/* The ports on which `host` would serve a new client, if it had the role. */
unsigned sound_ports(const struct host *host);
/* The ports on which a client is connected to `host`. */
unsigned connected_ports(const struct host *host);
/* Whether `host` has accepted a client on `port` after `since`, and replied. */
bool has_accepted(const struct host *host, unsigned port, ovnha_msec since);
const struct host *address_holder(void); /* or NULL */
/* As the feeder of the host's relay reports it. */
const char *relay_state(const struct host *host);
/* The result of a daemon's attempt to use `port` at the virtual IP. */
enum ovnha_attempt try_port(const struct host *from, unsigned port);
/* Whether `from` accepts the certificate that the servers of `to` hold. */
bool trusts(const struct host *from, const struct host *to);
/* Whether TLS lets `replica` open a new session with `source`. */
bool may_replicate(const struct host *replica, const struct host *source);

#endif
