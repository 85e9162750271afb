/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_ADMISSION_H
#define OVNHA_RULES_ADMISSION_H

#include <stdint.h>

#include <ovnha/deadline.h>

/* How a crowd of chassis gets to a large Southbound server.
 *
 * The server answers no client until it has composed the downloads of all that it has
 * accepted, so a long backlog makes them give up and queue again, without end.  A short
 * backlog alone is not enough.  When many clients connect at once, the kernel begins more
 * handshakes than it can complete, and those clients retry up to 50 s apart, while the
 * server is idle.  A client whose first packet is dropped retries within 9 s.  So in a
 * crowd, a random share of the attempts is dropped before the handshake.
 *
 * The crowd also waits for a replica, without which no failover is possible.
 *
 * Neither begins before the server is busy, because clients may download very little. */

#define OVNHA_BACKLOG_LONG  4096 /* the kernel's default limit (net.core.somaxconn) */
#define OVNHA_ADMISSION_ALL 1000

/* The backlog of a Southbound server with this resident size. */
int ovnha_admission_backlog(uint64_t memory_kib);

struct ovnha_admission {
    double demand; /* the attempts that were dropped recently */
    uint32_t drops;
    ovnha_msec at;
    ovnha_msec held_ms; /* for which this crowd has waited for the replicas */
    bool holds;
};

struct ovnha_admission_facts {
    uint64_t memory_kib;
    uint32_t drops;          /* the listener's counter, which wraps around */
    bool is_busy;            /* the server did not respond to the last check */
    bool replica_is_joining; /* and none is in sync */
    ovnha_msec now;
};

/* For a new listener, to which `n_expected` clients are about to connect. */
struct ovnha_admission ovnha_admission_begin(const struct ovnha_admission_facts *facts,
                                             unsigned n_expected);

/* Returns how many of OVNHA_ADMISSION_ALL attempts to drop from now on. */
unsigned ovnha_admission_step(struct ovnha_admission *admission,
                              const struct ovnha_admission_facts *facts);

#endif
