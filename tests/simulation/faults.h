/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_FAULTS_H
#define OVNHA_TESTS_SIMULATION_FAULTS_H

#include "clients.h"

/* A random sequence of the faults that can move the role, some of which last.  It depends
 * only on its seed, so two runs get the same faults whatever their daemons do. */

enum fault_kind {
    BLOCKED_PORTS,
    DROPPED_PORTS,
    CLIENTS_ONLY_PORTS,
    TAKEN_PORTS,
    BLIND_OBSERVER,
    LOST_NETWORK, /* that of the clients, with a carrier */
    LOST_CARRIER,
    OTHER_CA,
    EXPIRED_FILES,
    EXPIRED_IN_SERVERS,
    SERVER_ONLY_CERTIFICATE,
    WRONG_KEY,
    FULL_DISK,
    HUNG_DISK, /* for state files, flushes and the start of a server */
    FULL_RUN,
    CRASH, /* of the servers of `ports`, once */
    FAILING_PROMOTION,
    BAN,
    LOST_HOST,
    UNMANAGED_ADDRESS,
    FAILING_GATE,
    STOPPED_RELAY,
    CUT_OFF_RELAY,
    HUNG_RELAY,
    N_GENERAL_KINDS,
    /* Only WITH_DIRECTORY_FAULTS draws the following. */
    FAILED_STATE_DIRECTORY = N_GENERAL_KINDS,
    STALLED_STATE_DIRECTORY,
    FULL_RUNTIME_DIRECTORY, /* unlike FULL_RUN, it also fails the daemon's own writes */
    STALLED_RUNTIME_DIRECTORY,
    N_FAULT_KINDS,
};

#define FAULTS_MAX 5
#define FOR_GOOD   100000

/* Times are seconds from the end of the cluster's start. */
struct timed_fault {
    enum fault_kind kind;
    unsigned hosts, ports; /* sets */
    int from, until;       /* or FOR_GOOD */
};

struct sequence {
    unsigned seed;
    size_t n_hosts;
    enum synchronous_mode mode;
    unsigned variations; /* stories.h */
    unsigned ports, staying, arriving;
    int route_ms;
    uint64_t database_bytes;
    size_t n_faults;
    struct timed_fault fault[FAULTS_MAX];
    int last_change;
};

struct sequence draw_sequence(unsigned seed, unsigned variations);
const char *name_fault(enum fault_kind kind);
/* outcomes.c: starts the hosts and their clients, and returns the active host.  Unless
 * `may_move`, no move is voluntary. */
struct host *begin_sequence(const struct sequence *sequence, bool may_move);
void print_sequence(const struct sequence *sequence);
/* Gives each host exactly the faults that it has at `second`. */
void apply_faults(const struct sequence *sequence, int second);
bool hits(const struct timed_fault *fault, const struct host *host);
/* The ports whose servers crash on `host` at `second`. */
unsigned crashes_at(const struct sequence *sequence, const struct host *host, int second);

#endif
