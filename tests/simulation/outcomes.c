/* SPDX-License-Identifier: Apache-2.0 */
/* Judges what clients get under a sequence of faults (faults.h):
 *
 * 1. If a promotable node could serve them, they are served in the end.  The role stays
 *    still even if it could not.
 * 2. They are never served worse than without voluntary moves, apart from the pause of
 *    one switchover for each node.
 *
 * find_exception() lists all that is permitted nevertheless. */
#include "faults.h"

#include <stdio.h>
#include <stdlib.h>

#include "disks.h"
#include "stories.h"

/* All times are in seconds. */
#define SWITCHOVER 2   /* without the time that the network needs */
#define NOTICE     5   /* for an attempt to be made, and to fail */
#define RECOVERY   20  /* from the end of a fault until the daemons have noticed that */
#define TRIAL      150 /* for a new active node to be reached, or to give way */
#define STILL      60  /* this much calm with all clients served ends a run */
#define PATIENCE   (HOSTS_MAX * TRIAL) /* from the last change of the faults */
#define RUN_MAX    1024

/* One second of a run. */
struct moment {
    struct service service;
    const struct host *active; /* the last one that Pacemaker has promoted */
    int moved_at;              /* the latest voluntary move, or -1 */
    int calm;                  /* since the last promotion or demotion */
    unsigned failing;          /* the ports on which a client is not served */
    unsigned unreached;        /* the ports on which no replica is served */
    unsigned watched;          /* the ports on which a replica's failure is evidence */
    unsigned connected;
    unsigned failed_promotions; /* the hosts on which one has failed in this second */
    bool is_diagnosed;          /* the active node can see a fault of its own */
    bool has_node_fault;        /* one that does not depend on a port */
    unsigned diagnosed_ports;   /* those that fail for a reason that ends with a move */
    bool blocks_votes; /* it cannot store a vote that the other of two nodes needs */
    bool has_other_ca; /* it accepts writes, but its CA is not that of the replicas */
    bool has_hidden_fault, has_hung_relay, is_address_unmanaged;
};

struct run_record {
    int n;
    struct moment moment[RUN_MAX];
    const struct host *able; /* in the end: is promotable and could serve; or NULL */
    bool has_candidate;      /* in the end, some node is promotable */
};

/*
 * The exceptions.
 */

enum property { SERVED_IN_THE_END, NEVER_WORSE };

/* Whether a fault has hit the node that had the role because of a voluntary move. */
static bool is_unlucky(const struct sequence *sequence, const struct run_record *run,
                       int second)
{
    for (size_t i = 0; i < sequence->n_faults; i++) {
        const struct timed_fault *fault = &sequence->fault[i];
        const struct moment *then = &run->moment[fault->from];

        if (fault->from <= second &&
            second < fault->until + RECOVERY + sequence->route_ms / 1000 &&
            then->moved_at >= 0 && then->moved_at < fault->from &&
            hits(fault, then->active)) {
            return true;
        }
    }
    return false;
}

/* Whether the latest move was for a diagnosed fault, or could cut no client of a failing
 * port.  Any other move answers for all that comes of it. */
static bool had_reason(const struct run_record *run, int second)
{
    const int moved_at = run->moment[second].moved_at;

    for (int s = moved_at > NOTICE ? moved_at - NOTICE : 0; s <= moved_at; s++) {
        const struct moment *before = &run->moment[s > 0 ? s - 1 : 0];

        if (!before->is_address_unmanaged &&
            (before->is_diagnosed ||
             (before->failing && !(before->unreached & before->connected)))) {
            return true;
        }
    }
    return false;
}

/* Each node is tried once for a port that fails for an unknown reason (doc/concepts.md).
 * No daemon can see that the fault of a replica has ended since its trial. */
static bool has_tried_all(const struct run_record *run, int second)
{
    unsigned tried = 0;

    for (int s = second; s >= 0 && run->moment[s].failing; s--) {
        const struct moment *then = &run->moment[s];

        if (then->has_hidden_fault) {
            tried |= 1U << (then->active - hosts);
        }
    }
    return tried == (1U << n_hosts) - 1;
}

/* While some clients are served, a failed promotion is not repeated (doc/concepts.md). */
static bool awaits_repair(const struct run_record *run, int second)
{
    const struct service *service = &run->moment[second].service;
    unsigned failed = 0;

    if (!service->staying && !service->arriving) {
        return false;
    }
    for (int s = second; s >= 0 && run->moment[s].failing; s--) {
        failed |= run->moment[s].failed_promotions;
    }
    return failed >> (run->able - hosts) & 1;
}

/* Returns why `property` need not hold at `second`, or NULL. */
static const char *find_exception(enum property property, const struct sequence *sequence,
                                  const struct run_record *run, int second)
{
    const struct moment *now = &run->moment[second];
    const bool is_unexplained = now->failing && !now->is_diagnosed;

    if (property == NEVER_WORSE) {
        if (!had_reason(run, second)) {
            return NULL;
        }
        if (is_unlucky(sequence, run, second)) {
            return "the fault began after the move";
        }
        if (now->has_hidden_fault && now->calm < TRIAL) {
            return "only a trial could reveal the fault of this node";
        }
    } else {
        if (now->is_address_unmanaged) {
            return "the address cannot follow";
        }
        if (now->blocks_votes) {
            return "only fencing could move the role, and it could then not return";
        }
        /* Also for an expired certificate (doc/development/mechanisms.md). */
        const unsigned at_risk = now->unreached & now->connected & ~now->diagnosed_ports;

        if (at_risk && !now->has_node_fault) {
            return "a move would cut the clients of a failing port";
        }
        /* A lone replica blames its own TLS files (protocol.md, Client ports). */
        const bool has_lone_judge = now->has_other_ca && sequence->n_hosts == 2;

        if (has_lone_judge && now->unreached & now->connected) {
            return "no third node shows which CA the clients have";
        }
        if (is_unexplained && has_tried_all(run, second)) {
            return "each node has failed its trial in this outage";
        }
        if (awaits_repair(run, second)) {
            return "its promotion has failed in this outage";
        }
        if (is_unexplained && now->has_hung_relay) {
            return "a relay that hangs cannot be told from a busy one";
        }
    }
    return is_unexplained && !(now->failing & now->watched) ? "no observer is left"
                                                            : NULL;
}

/*
 * A run.
 */

/* For each host, the ports on which it was served when clients last were. */
static unsigned proven[HOSTS_MAX];

static bool can_observe(const struct host *host)
{
    const struct path *path = path_of(host);

    return host->helper && !path->is_blind && !path->lacks_carrier &&
           !path->has_other_ca && !path->has_expired && !path->is_server_only &&
           !host->has_unusable_key;
}

static void note_observers(struct moment *now)
{
    const unsigned sound = accepts_writes(now->active) ? sound_ports(now->active) : 0;

    now->unreached = clients.ports;
    for (size_t i = 0; i < n_hosts; i++) {
        unsigned served = 0;

        if (&hosts[i] == now->active || !hosts[i].helper) {
            continue;
        }
        for (unsigned port = 1; port & ALL_PORTS; port <<= 1) {
            served |= try_port(&hosts[i], port) == OVNHA_ATTEMPT_SERVED ? port : 0;
        }
        if (now->calm > clients.route_ms / 1000 + SWITCHOVER) {
            proven[i] = (proven[i] & ~sound) | served;
        }
        now->unreached &= ~served;
        now->watched |= can_observe(&hosts[i]) ? proven[i] : 0;
    }
}

static void note_faults(struct moment *now)
{
    const struct host *host = now->active;
    const struct path *path = path_of(host);
    const bool has_lost_relay =
        path->relay == RELAY_STOPPED || path->relay == RELAY_CUT_OFF;
    const bool has_expired = path->has_expired || path->holds_expired;

    now->has_node_fault = !accepts_writes(host) || host->has_full_disk ||
                          host->write_ms || has_directory_fault(host) ||
                          path->lacks_carrier;
    now->diagnosed_ports = now->failing & (path->taken | (has_lost_relay ? RELAY : 0));
    now->is_diagnosed = now->has_node_fault || now->diagnosed_ports || has_expired;
    now->has_hidden_fault = path->blocked || path->dropped || host->failing_step;
    now->blocks_votes = n_hosts == 2 && accepts_writes(host) && !host->has_full_disk &&
                        !path->lacks_carrier &&
                        (host->write_ms || host->state_directory.is_stalled);
    now->has_other_ca = path->has_other_ca && accepts_writes(host);
    now->has_hung_relay = path->relay == RELAY_HUNG;
    now->is_address_unmanaged = clients.is_address_unmanaged;
}

/* A crash is a diagnosed fault, and a move that follows it is voluntary. */
static struct moment pass_second(const struct moment *before, int second,
                                 bool has_crashed)
{
    const unsigned changes = count_role_changes(), moves = n_voluntary_moves;

    hosts_with_failed_promotion = 0;
    pass(1000);
    struct moment now = {
        .service = service_now(),
        .active = promoted_host() ? promoted_host() : before->active,
        .moved_at =
            n_voluntary_moves != moves || (has_crashed && count_role_changes() != changes)
                ? second
                : before->moved_at,
        .calm = count_role_changes() != changes ? 0 : before->calm + 1,
        .failed_promotions = hosts_with_failed_promotion,
    };

    now.failing = (clients.staying & ~now.service.staying) |
                  (clients.arriving & ~now.service.arriving);
    now.connected = connected_ports(now.active);
    note_observers(&now);
    note_faults(&now);
    return now;
}

static bool is_promotable(const struct host *host)
{
    return host->helper && is_quorate(host) && is_in_sync(host, host) &&
           !host->managed.is_banned && !host->cannot_start_gate &&
           (accepts_writes(host) || !(host->has_full_run || host->write_ms ||
                                      host->failing_step || has_directory_fault(host)));
}

/* No revision can be committed then, so no node may be promoted (protocol.md, Voters).
 * Exactly half is no excuse: the others can go on once those nodes are fenced. */
static bool most_cannot_vote(void)
{
    size_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n += !can_store_state(&hosts[i]);
    }
    return 2 * n > n_hosts;
}

/* Only a new revision by the active node ends a withdrawal (protocol.md, Withdrawal).
 * That node may have failed since. */
static bool cannot_rejoin(const struct host *host)
{
    if (!host->helper || !ovnha_sync_has_withdrawn(host->helper)) {
        return false;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *other = &hosts[i];

        if (strcmp(other->name, ovnha_sync_record(host->helper)->active) == 0) {
            return other != host && (other->write_ms || !can_store_state(other));
        }
    }
    return false;
}

static void note_candidates(struct run_record *run)
{
    run->able = NULL;
    run->has_candidate = false;
    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *host = &hosts[i];

        if (cannot_rejoin(host)) {
            continue;
        }
        if (is_promotable(host) && (accepts_writes(host) || !most_cannot_vote())) {
            run->has_candidate = true;
            if (!((clients.staying | clients.arriving) & ~sound_ports(host))) {
                run->able = host;
            }
        }
    }
}

static bool has_settled(const struct sequence *sequence, const struct moment *now,
                        int second)
{
    const int quiet = second - sequence->last_change;

    return quiet >= PATIENCE + STILL ||
           (quiet >= STILL && now->calm >= STILL && !now->failing && !now->unreached) ||
           (quiet >= TRIAL && now->calm >= TRIAL);
}

struct host *begin_sequence(const struct sequence *sequence, bool may_move)
{
    struct host *others[2];

    setenv("OCF_RESKEY_move_if_not_served", may_move ? "yes" : "no", 1);
    setenv("OCF_RESKEY_on_crash", may_move ? "auto" : "restart", 1);
    begin_clients(sequence->n_hosts, sequence->seed, sequence->ports);
    set_varied_mode(sequence->mode, sequence->variations);
    ignores_negative_scores = !may_move;
    database_bytes = sequence->database_bytes;
    write_every_ms = 5000;
    clients.staying = sequence->staying;
    clients.arriving = sequence->arriving;
    clients.route_ms = sequence->route_ms;
    return start_within(SETTLE_MS, others);
}

/* A `length` of 0 ends the run when nothing is going to change any more. */
static void run_sequence(const struct sequence *sequence, bool may_move, int length,
                         struct run_record *run)
{
    struct moment now = {
        .active = begin_sequence(sequence, may_move), .moved_at = -1, .calm = STILL};

    for (size_t i = 0; i < n_hosts; i++) {
        proven[i] = sequence->ports;
    }
    for (run->n = 0; length ? run->n < length : !has_settled(sequence, &now, run->n);
         run->n++) {
        assert_in_range(run->n, 0, RUN_MAX - 1);
        apply_faults(sequence, run->n);
        const bool has_crashed = crashes_at(sequence, now.active, run->n) != 0;

        run->moment[run->n] = now = pass_second(&now, run->n, has_crashed);
        run->moment[run->n > 0 ? run->n - 1 : 0].is_diagnosed |= has_crashed;
    }
    note_candidates(run);
    tear_down_clients(NULL);
}

/*
 * The properties.
 */

static bool is_served_in_the_end(const struct sequence *sequence,
                                 const struct run_record *run)
{
    const struct moment *end = &run->moment[run->n - 1];

    if (run->has_candidate && end->calm < STILL) {
        printf("# the role does not stay still\n");
        return false;
    }
    if (run->able && end->failing) {
        const char *exception =
            find_exception(SERVED_IN_THE_END, sequence, run, run->n - 1);

        printf("# not served in the end, although node%td could serve: %s\n",
               run->able - hosts + 1, exception ? exception : "no exception applies");
        return exception != NULL;
    }
    return true;
}

/* A node that serves other clients than the first is neither better nor worse. */
static bool is_worse(struct service a, struct service b)
{
    return !(a.staying & ~b.staying) && !(a.arriving & ~b.arriving) &&
           (a.staying != b.staying || a.arriving != b.arriving);
}

static bool is_never_worse(const struct sequence *sequence, const struct run_record *run,
                           const struct run_record *unmoved)
{
    const int allowed = (int)sequence->n_hosts * (SWITCHOVER + sequence->route_ms / 1000);
    int worse = 0;

    for (int second = 0; second < run->n; second++) {
        worse += is_worse(run->moment[second].service, unmoved->moment[second].service) &&
                 !find_exception(NEVER_WORSE, sequence, run, second);
    }
    if (worse > allowed) {
        printf("# served worse than without voluntary moves for %d s\n", worse);
    }
    return worse <= allowed;
}

static void print_run(const char *title, const struct run_record *run)
{
    printf("# %s, the active node and its failing ports:", title);
    for (int second = 0; second < run->n; second++) {
        const struct moment *now = &run->moment[second];

        if (second == 0 || now->active != now[-1].active ||
            now->failing != now[-1].failing || now->moved_at == second) {
            printf(" %d s%s node%td %#x,", second,
                   now->moved_at == second ? " (voluntary)" : "", now->active - hosts + 1,
                   now->failing);
        }
    }
    printf(" end at %d s\n", run->n);
}

void run_any_lasting_faults(unsigned seed, unsigned variations)
{
    static struct run_record run, unmoved;
    const struct sequence sequence = draw_sequence(seed, variations);

    print_sequence(&sequence); /* first, because a broken promise ends the test */
    run_sequence(&sequence, true, 0, &run);

    const bool has_moved = run.moment[run.n - 1].moved_at >= 0;
    bool is_good = is_served_in_the_end(&sequence, &run);

    if (has_moved) {
        run_sequence(&sequence, false, run.n, &unmoved);
        is_good = is_never_worse(&sequence, &run, &unmoved) && is_good;
    }
    const bool is_shown = !is_good || getenv("OVNHA_TEST_SEED");

    if (is_shown) {
        print_run("with voluntary moves", &run);
    }
    if (is_shown && has_moved) {
        print_run("without them", &unmoved);
    }
    if (!is_good) {
        fail_msg("the outcome is not permitted");
    }
}
