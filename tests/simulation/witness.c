/* SPDX-License-Identifier: Apache-2.0 */
/* A witness that stores nothing, hosts that stand still, and fencing by watchdog. */
#include "witness.h"

#include <string.h>

#include "bookkeeping.h"

/* A host that is away is on a side of its own. */
#define FIRST_AWAY_SIDE 3
#define NO_COROSYNC     2

/* For a daemon to read no-quorum-policy, and to make its servers read-only. */
#define NOTICED_MS 400

#define FIRST_RETRANSMISSION_MS 200

bool has_witness, requires_quorum;

static struct link {
    bool is_paused, is_isolated;
    ovnha_msec stale_until; /* 0: its Corosync has reported */
    ovnha_msec returned_at;
    ovnha_msec unclean_since;
    ovnha_msec stuck_until; /* its replication */
    uint64_t session;
} links[HOSTS_MAX];

static bool is_witness_on;
static const struct host *chosen; /* of two hosts that are apart */
static uint64_t last_session;
static ovnha_msec silent_until;

static struct link *link_of(const struct host *host)
{
    return &links[host - hosts];
}

static struct host *peer_of(const struct host *host)
{
    return &hosts[host == &hosts[0]];
}

void begin_witness(void)
{
    has_witness = requires_quorum = false;
    is_witness_on = true;
    chosen = NULL;
    silent_until = 0;
    memset(links, 0, sizeof links);
}

bool is_paused(const struct host *host)
{
    return link_of(host)->is_paused;
}

bool is_away(const struct host *host)
{
    return is_paused(host) || link_of(host)->stale_until;
}

bool was_just_away(const struct host *host)
{
    return is_away(host) || ovnha_now() < link_of(host)->returned_at + NOTICED_MS;
}

/*
 * The vote.
 */

static bool reaches_witness(const struct host *host)
{
    if (!is_witness_on || !host->is_on || host->side == NO_COROSYNC) {
        return false;
    }
    return !is_away(host) && !link_of(host)->is_isolated;
}

/* The heuristic favors the host that serves. */
static const struct host *choose(void)
{
    const struct host *best = NULL;

    for (size_t i = 0; i < n_hosts; i++) {
        if (!links[i].session) {
            continue;
        }
        if (&hosts[i] == chosen) {
            return chosen;
        }
        if (!best || accepts_writes(&hosts[i])) {
            best = &hosts[i];
        }
    }
    return best;
}

void update_witness(void)
{
    for (size_t i = 0; i < n_hosts && has_witness; i++) {
        if (!reaches_witness(&hosts[i])) {
            links[i].session = 0;
        } else if (!links[i].session) {
            links[i].session = ++last_session;
        }
    }
    chosen = !has_witness || is_reached(&hosts[0], &hosts[1]) ? NULL : choose();
}

bool has_witness_quorum(const struct host *host)
{
    return is_reached(host, peer_of(host)) || host == chosen;
}

uint64_t witness_session_of(const struct host *host)
{
    return link_of(host)->session;
}

/* Corosync reports only if the quorum changes, and forms no new ring. */
void set_witness_power(bool is_on)
{
    is_witness_on = is_on;
    update_witness();
    if (!is_reached(&hosts[0], &hosts[1])) {
        report_quorum();
    }
}

/*
 * Hosts that are away.
 */

static void end_stale_time(void *aux)
{
    struct host *host = aux;
    struct link *link = link_of(host);

    if (!link->stale_until || link->is_paused || ovnha_now() < link->stale_until) {
        return;
    }
    link->stale_until = 0;
    link->returned_at = ovnha_now();
    if (!link->is_isolated && host->side != NO_COROSYNC) {
        host->side = 0;
    }
    regroup();
}

static void set_apart(struct host *host)
{
    if (host->side != NO_COROSYNC) {
        host->side = FIRST_AWAY_SIDE + (int)(host - hosts);
    }
}

static void begin_stale_time(struct host *host, int ms)
{
    link_of(host)->stale_until = ovnha_now() + ms;
    later(NULL, ms, end_stale_time, host);
}

void pause_host(struct host *host)
{
    if (host->is_on) {
        link_of(host)->is_paused = true;
        set_apart(host);
        regroup();
    }
}

void wake_host(struct host *host, int stale_ms)
{
    if (is_paused(host)) {
        link_of(host)->is_paused = false;
        host->managed.called_at = ovnha_now();
        begin_stale_time(host, stale_ms);
    }
}

void isolate_host(struct host *host, int stale_ms)
{
    if (!host->is_on || link_of(host)->is_isolated) {
        return;
    }
    link_of(host)->is_isolated = true;
    set_apart(host);
    if (!is_paused(host)) {
        begin_stale_time(host, stale_ms);
    }
    regroup();
}

static void resume_replication(void *aux)
{
    struct host *host = aux;

    host->is_stuck = ovnha_now() < link_of(host)->stuck_until;
}

void interrupt_cable(const struct host *host, int ms)
{
    int retransmission_ms = FIRST_RETRANSMISSION_MS;

    while (retransmission_ms < ms) {
        retransmission_ms += retransmission_ms + FIRST_RETRANSMISSION_MS;
    }
    silent_until = ovnha_now() + ms;
    for (size_t i = 0; i < n_hosts; i++) {
        const bool uses_cable = accepts_writes(host) != (&hosts[i] == host);

        if (uses_cable) {
            hosts[i].is_stuck = true;
            links[i].stuck_until = ovnha_now() + retransmission_ms;
            later(NULL, retransmission_ms, resume_replication, &hosts[i]);
        }
    }
}

int corosync_silence_ms(void)
{
    return ovnha_deadline_left(silent_until, ovnha_now());
}

void reconnect_hosts(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        links[i].is_isolated = false;
        if (is_away(&hosts[i])) {
            set_apart(&hosts[i]);
        }
    }
}

void reset_witness_link(const struct host *host)
{
    struct link *link = link_of(host);

    *link = (struct link){.unclean_since = link->unclean_since};
}

/*
 * Watchdogs.
 */

static bool is_missed(const struct host *host)
{
    const struct host *peer = peer_of(host);

    if (!runs_pacemaker(peer) || !is_quorate(peer) || is_reached(peer, host)) {
        return false;
    }
    return is_expected_by(peer, host);
}

/* The watchdog of a paused host stands still with it. */
bool run_watchdogs(void)
{
    bool is_pending = false;

    for (size_t i = 0; i < n_hosts; i++) {
        struct host *host = &hosts[i];

        if (!is_missed(host)) {
            links[i].unclean_since = 0;
            continue;
        }
        is_pending = true;
        if (!links[i].unclean_since) {
            links[i].unclean_since = ovnha_now();
        }
        if (fencing_fails || ovnha_now() < links[i].unclean_since + WATCHDOG_FENCING_MS) {
            continue;
        }
        if (host->is_on && !is_paused(host)) {
            power_off(host);
        }
        record_fencing(host);
    }
    return is_pending && !requires_quorum;
}
