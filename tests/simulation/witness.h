/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_WITNESS_H
#define OVNHA_TESTS_SIMULATION_WITNESS_H

#include "hosts.h"

/* The site with two hosts, a quorum device and watchdogs.
 *
 * The witness stores nothing.  It votes for one of the hosts that have a session with it,
 * and never for the other while that one still has its session and believes in its vote.
 * A host that is paused or cut off keeps its beliefs for a while: it is *away*. */

extern bool has_witness;     /* set it before any host is on */
extern bool requires_quorum; /* Pacemaker promotes while fencing is pending */

/* Pacemaker takes an absent host for fenced after this time, even if it is only paused.
 */
#define WATCHDOG_FENCING_MS 10000L

void begin_witness(void);
void set_witness_power(bool is_on);

/* Nothing runs on the host, as in a virtual machine that is suspended. */
void pause_host(struct host *host);
/* The host runs on its old beliefs for `stale_ms`.  It has a new session by the time that
 * Corosync reports, so a host that then gets the vote never sees a loss of quorum. */
void wake_host(struct host *host, int stale_ms);
/* Cuts the host off from its peer and the witness.  Corosync reports that after
 * `stale_ms`.  cut_off() cuts only the link between the hosts, and heal() ends both. */
void isolate_host(struct host *host, int stale_ms);

/* The cable of `host` carries nothing for `ms`, and Corosync survives that.  It delivers
 * the messages of all hosts afterwards.  TCP resumes at its next retransmission. */
void interrupt_cable(const struct host *host, int ms);
int corosync_silence_ms(void); /* that remain */

bool is_paused(const struct host *host);
bool is_away(const struct host *host);
/* Likewise, or its daemon has had no time to act on its return. */
bool was_just_away(const struct host *host);
/* Whether Corosync on the host has quorum.  False while it is away. */
bool has_witness_quorum(const struct host *host);
uint64_t witness_session_of(const struct host *host);

/* For the simulated cluster. */
void update_witness(void);
void reconnect_hosts(void);
void reset_witness_link(const struct host *host); /* it has lost power */
/* Returns whether a promotion must wait for them. */
bool run_watchdogs(void);

#endif
