/* SPDX-License-Identifier: Apache-2.0 */
/* Checks protocol/witness in every reachable state of a node, its peer and a witness that
 * stores nothing.  The model has no clock: a paused host is one that takes no step, and
 * each report and heartbeat waits in a queue for any length of time.
 *
 * That covers bad cables.  One that flaps splits and merges the rings repeatedly.  With a
 * one-way link, only one side forms its ring or knows that the session has ended.  Packet
 * loss delays each step for any time, and drops heartbeats.
 *
 * The peer acknowledges writes as soon as it has the vote alone.  The node must not serve
 * alone after that.  The roles are symmetric, so only one node runs the daemon's rules.
 * It must also pass the heuristic of protocol/tie only if it could use the vote.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/protocol/standing.h"
#include "libovnha/protocol/tie.h"
#include "libovnha/protocol/witness.h"

#define SESSIONS_MAX 2
#define RINGS_MAX    4
#define QUEUE_MAX    2
#define STATES_MAX   (1U << 21U)
#define SLOTS        ((size_t)2 * STATES_MAX)

enum mutation {
    NO_MUTATION,
    ONLY_QUORUM_COUNTS,
    ANY_BEAT_CONFIRMS,
    HANDSHAKE_COUNTS,
    GAP_IS_IGNORED,
    ANY_SESSION_PASSES,
};

/* A session, as the witness sees it. */
enum client { DROPPED, IN_HANDSHAKE, REGISTERED };

/* The node's Corosync.  It reports on a ring without the peer when it has an answer. */
enum view { TOGETHER, AWAITS_VOTE, ALONE };

/* In a queue, 0 is a free place. */
enum { REPORT = 1, REPORT_ALONE = 2, REPORT_QUORATE = 4, REPORT_RING = 8 };
enum { PEER_BEAT = 1, PEER_BEAT_AFTER_REMOVAL, OWN_BEAT /* plus its session */ };

/* States are compared bytewise. */
struct world {
    uint8_t peer_is_apart, is_outdated, has_served_outdated;
    uint8_t had_vote_first; /* alone, so the peer is the one that must not serve */
    uint8_t client, session, n_sessions;
    uint8_t view, ring, has_vote;
    uint8_t reports[QUEUE_MAX], beats[QUEUE_MAX];

    /* The daemon. */
    uint8_t standing, is_quorate, known_session;
    uint8_t judged_ring, shared, announced, is_watched, is_alone;
};

static enum mutation mutation;

static struct ovnha_witness_state load(const struct world *w)
{
    return (struct ovnha_witness_state){.ring = w->judged_ring,
                                        .shared = w->shared,
                                        .peer_follows = true,
                                        .announced = w->announced,
                                        .is_watched = w->is_watched,
                                        .is_alone = w->is_alone};
}

static void store(struct world *w, const struct ovnha_witness_state *state)
{
    w->judged_ring = (uint8_t)state->ring;
    w->shared = (uint8_t)state->shared;
    w->announced = (uint8_t)state->announced;
    w->is_watched = state->is_watched;
    w->is_alone = state->is_alone;
}

static void take_event(struct world *w, enum ovnha_standing_event event)
{
    w->standing = (uint8_t)ovnha_standing_next(w->standing, event);
}

static bool push(uint8_t queue[QUEUE_MAX], unsigned item)
{
    uint8_t *place = memchr(queue, 0, QUEUE_MAX);

    if (place) {
        *place = (uint8_t)item;
    }
    return place;
}

static unsigned pop(uint8_t queue[QUEUE_MAX])
{
    const unsigned item = queue[0];

    memmove(queue, queue + 1, QUEUE_MAX - 1);
    queue[QUEUE_MAX - 1] = 0;
    return item;
}

static bool report(struct world *w)
{
    const bool is_alone = w->view != TOGETHER;
    const bool is_quorate = !is_alone || w->has_vote;

    return push(w->reports, REPORT + is_alone * REPORT_ALONE +
                                is_quorate * REPORT_QUORATE + w->ring * REPORT_RING);
}

static bool are_together(const struct world *w)
{
    return w->view == TOGETHER && !w->peer_is_apart;
}

/*
 * The witness, as corosync-qnetd implements ffsplit.  Each step returns whether it is
 * possible.
 */

static bool drop_session(struct world *w)
{
    w->client = DROPPED;
    return true;
}

static bool notice_drop(struct world *w)
{
    const bool loses_quorum = w->view == ALONE && w->has_vote;

    if (w->client != DROPPED) {
        return false;
    }
    w->session = w->has_vote = 0;
    return !loses_quorum || report(w);
}

static bool open_session(struct world *w)
{
    if (w->session || w->n_sessions == SESSIONS_MAX) {
        return false;
    }
    w->session = ++w->n_sessions;
    w->client = IN_HANDSHAKE;
    return true;
}

static bool finish_handshake(struct world *w)
{
    const bool is_possible = w->client == IN_HANDSHAKE;

    w->client = REGISTERED;
    return is_possible;
}

static bool vote_for_node(struct world *w)
{
    if (w->client != REGISTERED || w->has_vote) {
        return false;
    }
    w->has_vote = true;
    if (w->view == TOGETHER) {
        return true;
    }
    w->view = ALONE;
    w->had_vote_first = !w->is_outdated;
    return report(w);
}

/* Corosync also gives up waiting for the vote. */
static bool refuse_node(struct world *w)
{
    if (w->view == TOGETHER || (w->view == ALONE && !w->has_vote)) {
        return false;
    }
    w->view = ALONE;
    w->has_vote = false;
    return report(w);
}

static bool vote_for_peer(struct world *w)
{
    const bool has_taken_refusal = w->view == ALONE && !w->has_vote;

    w->is_outdated = !w->had_vote_first;
    return w->peer_is_apart && (w->client != REGISTERED || has_taken_refusal);
}

/*
 * Corosync.
 */

static bool peer_leaves(struct world *w)
{
    w->peer_is_apart = true;
    return true;
}

static bool form_own_ring(struct world *w)
{
    if (w->view != TOGETHER || w->ring == RINGS_MAX) {
        return false;
    }
    w->ring++;
    w->view = AWAITS_VOTE;
    w->has_vote = false;
    return peer_leaves(w);
}

static bool merge(struct world *w)
{
    if (!w->peer_is_apart || w->ring == RINGS_MAX) {
        return false;
    }
    w->ring++;
    w->view = TOGETHER;
    w->peer_is_apart = false;
    return report(w);
}

/* A heartbeat counts only after the peer has sent its replication state on that ring. */
static bool peer_beats(struct world *w)
{
    return are_together(w) &&
           push(w->beats, w->is_outdated ? PEER_BEAT_AFTER_REMOVAL : PEER_BEAT);
}

/*
 * The daemon.
 */

static bool search_session(struct world *w)
{
    struct ovnha_witness_state state = load(w);

    w->known_session = w->has_vote || mutation == HANDSHAKE_COUNTS ? w->session : 0;
    if (mutation == ANY_BEAT_CONFIRMS) {
        ovnha_witness_own_beat(&state, w->known_session);
        store(w, &state);
    }
    return true;
}

/* A node that holds the token gets its own heartbeat back without its peer. */
static bool beat(struct world *w)
{
    return push(w->beats, OWN_BEAT + w->known_session);
}

static bool read_beat(struct world *w)
{
    struct ovnha_witness_state state = load(w);
    const unsigned item = pop(w->beats);

    if (item >= OWN_BEAT) {
        ovnha_witness_own_beat(&state, item - OWN_BEAT);
    } else {
        ovnha_witness_peer_beat(&state, true);
    }
    if (item == PEER_BEAT_AFTER_REMOVAL) {
        take_event(w, OVNHA_ON_REMOVAL_HEARD);
    }
    store(w, &state);
    return item;
}

static bool lose_beat(struct world *w)
{
    return pop(w->beats);
}

static bool read_report(struct world *w)
{
    struct ovnha_witness_state state = load(w);
    const unsigned item = pop(w->reports);
    const struct ovnha_witness_report read = {.ring = item / REPORT_RING,
                                              .is_alone = item & REPORT_ALONE,
                                              .is_quorate = item & REPORT_QUORATE,
                                              .session = w->session};
    const bool is_interrupted = ovnha_witness_is_interrupted(&state, &read);

    if (mutation == ONLY_QUORUM_COUNTS ? !read.is_quorate : is_interrupted) {
        take_event(w, OVNHA_ON_QUORUM_LOST);
    }
    w->is_quorate = read.is_quorate;
    store(w, &state);
    return item;
}

/* The standing survives, as it does on the active node and in a replacement. */
static bool replace_daemon(struct world *w)
{
    memset(w->reports, 0, sizeof w->reports);
    memset(w->beats, 0, sizeof w->beats);
    w->known_session = w->announced = w->is_alone = 0;
    w->is_watched = mutation == GAP_IS_IGNORED;
    return w->view == AWAITS_VOTE || report(w);
}

static bool resynchronize(struct world *w)
{
    if (!are_together(w) || w->reports[0] || w->beats[0]) {
        return false;
    }
    w->is_outdated = w->had_vote_first = false;
    take_event(w, OVNHA_ON_LISTED);
    return true;
}

/* It need not outvote its peer: a watchdog's time limit may also pass for fencing. */
static bool may_serve_alone(const struct world *w)
{
    return w->is_alone && w->is_quorate && ovnha_standing_knows_newest(w->standing);
}

static bool serve_alone(struct world *w)
{
    w->has_served_outdated = w->is_outdated;
    return may_serve_alone(w);
}

static bool passes_heuristic(const struct world *w)
{
    const struct ovnha_tie_facts facts = {
        .serves = ovnha_standing_knows_newest(w->standing),
        .has_new_session = w->shared != w->session && mutation != ANY_SESSION_PASSES};

    return ovnha_tie_answer(&facts).passes;
}

/* The heuristic reads what the daemon knows, so that must be up to date.  Until a session
 * is shared, it cannot tell this site from one that needs none. */
static bool would_waste_vote(struct world w)
{
    if (w.view != AWAITS_VOTE) {
        return false;
    }
    if (w.reports[0] || !w.is_watched) {
        return false;
    }
    if (!w.shared || !passes_heuristic(&w)) {
        return false;
    }
    return vote_for_node(&w) && read_report(&w) && !may_serve_alone(&w);
}

static const struct {
    bool (*take)(struct world *w);
    const char *text;
} steps[] = {
    {drop_session, "the witness drops the session, or reboots"},
    {notice_drop, "the node notices that"},
    {open_session, "the node connects to the witness"},
    {finish_handshake, "the handshake ends"},
    {vote_for_node, "the witness votes for the node"},
    {refuse_node, "the node is refused the vote"},
    {vote_for_peer, "the peer gets the vote, and acknowledges a write"},
    {peer_leaves, "the peer forms a ring without the node"},
    {form_own_ring, "the node forms a ring without the peer"},
    {merge, "the rings merge"},
    {peer_beats, "the peer sends a heartbeat"},
    {search_session, "the daemon searches for the session"},
    {beat, "the daemon sends a heartbeat"},
    {read_beat, "the daemon reads a heartbeat"},
    {lose_beat, "a heartbeat is lost"},
    {read_report, "the daemon reads a report of Corosync"},
    {replace_daemon, "the daemon is replaced"},
    {resynchronize, "the node gets in sync"},
    {serve_alone, "the node serves alone"},
};

/*
 * The search, breadth first.
 */

static struct visit {
    struct world world;
    uint8_t step;
    uint32_t parent;
} visits[STATES_MAX];
static uint32_t n_visits;
static uint32_t slots[SLOTS]; /* 1 + the index of a visit */

static size_t hash(const struct world *world)
{
    uint64_t words[(sizeof *world + 7) / 8] = {0}, h = 0;

    memcpy(words, world, sizeof *world);
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        h = (h ^ words[i]) * 0xd6e8feb86659fd93U;
        h ^= h >> 32U;
    }
    return h % SLOTS;
}

static void add(const struct visit *visit)
{
    size_t i = hash(&visit->world);

    for (; slots[i]; i = (i + 1) % SLOTS) {
        if (memcmp(&visits[slots[i] - 1].world, &visit->world, sizeof visit->world) ==
            0) {
            return;
        }
    }
    if (n_visits == STATES_MAX) {
        printf("Bail out! more than %u states\n", STATES_MAX);
        exit(EXIT_FAILURE);
    }
    visits[n_visits] = *visit;
    slots[i] = ++n_visits;
}

static void print_trace(uint32_t last)
{
    if (last) {
        print_trace(visits[last].parent);
        printf("# %s\n", steps[visits[last].step].text);
    }
}

/* Once the node may serve, it has left the model. */
static void add_successors(uint32_t parent)
{
    const struct world *world = &visits[parent].world;

    for (size_t s = 0; s < sizeof steps / sizeof steps[0]; s++) {
        struct visit next = {*world, (uint8_t)s, parent};

        if (may_serve_alone(world) && steps[s].take != serve_alone) {
            continue;
        }
        if (steps[s].take(&next.world)) {
            add(&next);
        }
    }
}

/* Also counts the states in which the node outvotes its peer with a later session. */
static const char *find_violation(unsigned *n_failovers)
{
    const struct visit start = {.world = {.ring = 1,
                                          .judged_ring = 1,
                                          .is_watched = true,
                                          .is_quorate = true,
                                          .standing = OVNHA_STANDING_CURRENT}};

    memset(slots, 0, sizeof slots);
    n_visits = *n_failovers = 0;
    add(&start);
    for (uint32_t i = 0; i < n_visits; i++) {
        const struct world *world = &visits[i].world;
        const struct ovnha_witness_state state = load(world);

        if (world->has_served_outdated) {
            print_trace(i);
            return "an outdated node serves";
        }
        if (would_waste_vote(*world)) {
            print_trace(i);
            return "a node wins a vote that it cannot use";
        }
        *n_failovers += may_serve_alone(world) && ovnha_witness_outvotes_peer(&state) &&
                        world->shared > 1;
        add_successors(i);
    }
    return nullptr;
}

int main(void)
{
    static const char *const names[] = {
        [NO_MUTATION] = "all rules",
        [ONLY_QUORUM_COUNTS] = "1.3.0: only a loss of quorum counts",
        [ANY_BEAT_CONFIRMS] = "a queued heartbeat confirms a new session",
        [HANDSHAKE_COUNTS] = "a session counts before its first vote",
        [GAP_IS_IGNORED] = "a new daemon trusts its session on a new ring",
        [ANY_SESSION_PASSES] = "1.4.0: a node that serves passes the heuristic",
    };
    const size_t n = sizeof names / sizeof names[0];
    unsigned n_failed = 0, n_failovers;

    printf("1..%zu\n", n);
    for (mutation = NO_MUTATION; mutation < n; mutation++) {
        const char *violation = find_violation(&n_failovers);
        const bool is_right =
            mutation ? violation != nullptr : !violation && n_failovers > 0;

        printf("%s %u - %s: %s (%u states)\n", is_right ? "ok" : "not ok", mutation + 1,
               names[mutation], violation ? violation : "no violation", n_visits);
        n_failed += !is_right;
    }
    return n_failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
