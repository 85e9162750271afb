/* SPDX-License-Identifier: Apache-2.0 */
/* A model of the holder of the role, which runs ovnha_role_decide() on both nodes and
 * visits every reachable state.
 *
 * A is active, and B is its replica.  Pacemaker can forget A's role at any moment, and
 * acts on outdated scores.  Heartbeats and probes are delayed.  The administrator can ban
 * A, put it in maintenance, unmanage the resource, and stop the cluster on A.  A's daemon
 * can freeze, and its host can be lost.
 *
 * The model assumes that B reads the current configuration before it judges.  Without
 * fencing, A answers probes while it is writable.  With fencing, it can be unreachable
 * while its cluster is stopped. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "absence.h"
#include "libovnha/protocol/role_decision.h"

/* A state is a set of these. */
enum {
    A_SERVES = 1 << 0,
    A_LOST = 1 << 1,
    A_OUTSIDE = 1 << 2, /* no Corosync, and therefore no daemon */
    A_FROZEN = 1 << 3,  /* its daemon */
    A_MISTAKEN = 1 << 4,
    B_SERVES = 1 << 5,
    B_MISTAKEN = 1 << 6,
    /* The configuration. */
    MAINTENANCE = 1 << 7,
    UNMANAGED = 1 << 8,
    BANNED = 1 << 9,
    /* Pacemaker. */
    A_PROMOTED = 1 << 10,
    B_PROMOTED = 1 << 11,
    B_ORDERED = 1 << 12, /* a promote is pending */
    B_SCORED = 1 << 13,
    /* What B knows and says. */
    HEARD = 1 << 14,
    RETIRED = 1 << 15,
    ANSWERED = 1 << 16,
    SILENT = 1 << 17,
    WAS_UNMANAGED = 1 << 18,
    HAS_LEFT = 1 << 19,
    CLAIMS = 1 << 20,
    FAILED = 1 << 21, /* an operation */
    /* With fencing. */
    A_DOWN = 1 << 22, /* Pacemaker has stopped or fenced it */
    A_CUT = 1 << 23,
    N_STATES = 1 << 24,
};

/* Each variant withholds one fact from the rule, and must violate a property. */
enum variant {
    WHOLE,
    NO_HOLDER,
    NO_PROBE,
    NO_MEMORY,
    NO_MAINTENANCE,
    NO_CLAIM,
    NO_SUCCESSOR,
    NO_MISTAKE,
    WHOLE_WITH_FENCING, /* as are the following */
    NO_UNFENCED,
    N_VARIANTS
};
static const char *const names[] = {
    "the whole rule",
    "without the holder",
    "without probes",
    "without remembering that an absent holder was unmanaged",
    "without node maintenance",
    "without claims",
    "without knowing of the successor",
    "without a low score after a skipped promote",
    "the whole rule, with fencing and an unreachable holder",
    "without waiting for the fencing of a silent holder"};
static enum variant variant;

typedef unsigned state;

static state put(state s, state bits, bool value)
{
    return value ? s | bits : s & ~bits;
}

static bool is_unfenced(state s)
{
    return variant >= WHOLE_WITH_FENCING && !(s & A_DOWN);
}

static bool a_has_daemon(state s)
{
    return !(s & (A_LOST | A_OUTSIDE | A_FROZEN));
}

static bool a_is_managed(state s)
{
    return !(s & (MAINTENANCE | UNMANAGED));
}

enum order { NO_ORDER, PROMOTE, OVERDUE_PROMOTE, MONITOR_B, MONITOR_A, N_ORDERS };

struct result {
    bool is_known, has_score, probes, is_mistaken, was_unmanaged, has_left;
    uint8_t response;
};

static enum absence find_absence(state s)
{
    if (s & A_DOWN) {
        return s & A_LOST ? ABSENCE_FENCED : ABSENCE_STOP_REPORTED;
    }
    if (s & A_OUTSIDE) {
        return ABSENCE_CLUSTER_STOPPED;
    }
    return s & A_LOST ? ABSENCE_UNREACHABLE : ABSENCE_NONE;
}

static struct ovnha_holder_facts holder(state s)
{
    const enum ovnha_evidence evidence =
        absence_evidence(find_absence(s), variant == WHOLE_WITH_FENCING);

    return (struct ovnha_holder_facts){
        .is_configured = true,
        .is_member = !(s & (A_LOST | A_OUTSIDE)),
        .was_heard = true,
        .is_heard = s & HEARD,
        .holds_role = !(s & RETIRED) && variant != NO_HOLDER,
        .answers = s & SILENT || variant == NO_PROBE ? OVNHA_NO
                   : s & ANSWERED                    ? OVNHA_YES
                                                     : OVNHA_UNKNOWN,
        .is_off = ovnha_evidence_liveness(evidence) == OVNHA_LIVENESS_OFF,
        .is_unmanaged = !a_is_managed(s),
        .in_maintenance =
            s & MAINTENANCE && !(s & UNMANAGED) && variant != NO_MAINTENANCE};
}

/* MONITOR_A is decided by A, and the rest by B. */
static struct result compute(state s, enum order kind)
{
    static struct ovnha_repl_state record;
    static struct ovnha_promotion_facts replication = {
        .quorate = OVNHA_YES,
        .n_reports = 1,
        .report = {{.id = "", .record = &record}},
        .standing = OVNHA_STANDING_CURRENT,
        .marks_known = true};
    const bool is_a = kind == MONITOR_A;
    const bool serves = s & (is_a ? A_SERVES : B_SERVES);
    const struct ovnha_order_facts order = {
        .action = kind >= MONITOR_B ? OVNHA_MONITOR : OVNHA_PROMOTE,
        .is_ordered = true,
        .expects_promoted = kind == MONITOR_B || (is_a && s & A_PROMOTED),
        .is_overdue = kind == OVERDUE_PROMOTE,
        .has_yielded = is_a && !serves && variant != NO_SUCCESSOR};
    const struct ovnha_role_facts facts = {
        .now = 1,
        .record = &record,
        .replication = &replication,
        .order = kind == NO_ORDER ? NULL : &order,
        .is_unmanaged = is_a && !a_is_managed(s),
        .holder = holder(s),
        .node = {.condition = serves ? OVNHA_COPY_ACTIVE : OVNHA_COPY_BACKUP,
                 .assigned = serves ? OVNHA_ROLE_ACTIVE : OVNHA_ROLE_BACKUP,
                 .is_recorded = is_a || serves}};
    struct ovnha_role_memory memory = {
        .holder = "A",
        .holder_is_unmanaged = s & WAS_UNMANAGED && variant != NO_MEMORY,
        .holder_has_left = s & HAS_LEFT,
        .is_mistaken = s & (is_a ? A_MISTAKEN : B_MISTAKEN) &&
                       (kind != NO_ORDER || variant != NO_MISTAKE)};
    struct ovnha_role_decision decision;

    record = (struct ovnha_repl_state){.revision = 0};
    ovnha_repl_attempt(&record, "A", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "B", "");
    replication.self[0] = replication.report[0].node[0] = is_a ? 'A' : 'B';
    ovnha_role_decide(&facts, &memory, &decision);
    return (struct result){.is_known = true,
                           .has_score = decision.score.score > OVNHA_SCORE_NEVER,
                           .probes = decision.probes_holder,
                           .is_mistaken = memory.is_mistaken,
                           .was_unmanaged = memory.holder_is_unmanaged,
                           .has_left = memory.holder_has_left,
                           .response = (uint8_t)decision.response};
}

static struct result (*results)[N_ORDERS]; /* by state */

static struct result decide(state s, enum order kind)
{
    s &= ~(A_FROZEN | BANNED | B_PROMOTED | B_ORDERED | B_SCORED | CLAIMS | FAILED |
           A_CUT);
    if (!results[s][kind].is_known) {
        results[s][kind] = compute(s, kind);
    }
    return results[s][kind];
}

/* A turn of B's daemon. */
static state remember(state s)
{
    const struct result result = decide(s, NO_ORDER);

    return put(put(s, WAS_UNMANAGED, result.was_unmanaged), HAS_LEFT, result.has_left);
}

/*
 * What the daemons and Pacemaker do in the end.
 */

static state hear(state s)
{
    if (!a_has_daemon(s)) {
        return s & ~HEARD;
    }
    return put((s | HEARD) & ~(ANSWERED | SILENT), RETIRED, !(s & A_SERVES));
}

static state probe(state s)
{
    return decide(s, NO_ORDER).probes
               ? (s & ~(ANSWERED | SILENT)) |
                     (s & A_SERVES && !(s & A_CUT) ? ANSWERED : SILENT)
               : s;
}

static state publish(state s)
{
    return put(remember(s), B_SCORED, decide(s, NO_ORDER).has_score);
}

static state hand_over(state s)
{
    return s & CLAIMS && a_has_daemon(s) && variant != NO_CLAIM ? s & ~A_SERVES : s;
}

static state promote(state s, bool is_overdue)
{
    const struct result result = decide(s, is_overdue ? OVERDUE_PROMOTE : PROMOTE);
    const enum ovnha_response response = result.response;

    if (!(s & B_ORDERED) || response == OVNHA_RESPONSE_WAIT) {
        return s;
    }
    if (response == OVNHA_RESPONSE_CLAIM) {
        return s | CLAIMS;
    }
    s = put(s, B_MISTAKEN, result.is_mistaken);
    return put((s | B_PROMOTED) & ~(B_ORDERED | CLAIMS), B_SERVES,
               response == OVNHA_RESPONSE_RUN);
}

static state promote_in_time(state s)
{
    return promote(s, false);
}

/* A that has given up the role is not chosen again, which would begin another run. */
static state schedule(state s)
{
    if (s & (UNMANAGED | B_ORDERED)) {
        return s;
    }
    if (s & B_PROMOTED) {
        return s & (B_SCORED | B_SERVES) ? s : s & ~(B_PROMOTED | B_MISTAKEN);
    }
    if (s & A_PROMOTED) {
        return a_is_managed(s) && s & (BANNED | A_MISTAKEN)
                   ? s & ~(A_PROMOTED | A_SERVES | A_MISTAKEN)
                   : s;
    }
    if (s & A_SERVES && !(s & (BANNED | MAINTENANCE | A_OUTSIDE))) {
        return s | A_PROMOTED;
    }
    return put(s, B_ORDERED, s & B_SCORED);
}

/* A has handed over by itself if it is promoted and does not serve. */
static state monitor_a(state s)
{
    const struct result result = decide(s, MONITOR_A);
    const enum ovnha_response response = result.response;

    if (!a_has_daemon(s) || s & MAINTENANCE) {
        return s;
    }
    s = put(s, A_MISTAKEN, result.is_mistaken);
    if (response == OVNHA_RESPONSE_RUN && !(s & A_PROMOTED) != !(s & A_SERVES)) {
        return s | FAILED;
    }
    return response == OVNHA_RESPONSE_DEMOTE ? s & ~A_SERVES : s;
}

static state monitor_promoted_a(state s)
{
    return s & A_PROMOTED ? monitor_a(s) : s;
}

static state lose(state s)
{
    return (s | A_LOST) & ~(A_SERVES | A_PROMOTED | HEARD | A_CUT);
}

/* A node that has left cleanly is fenced only when it is managed again. */
static state fence(state s)
{
    return is_unfenced(s) && (s & A_OUTSIDE ? a_is_managed(s) : s & A_LOST)
               ? lose(s) | A_DOWN
               : s;
}

static state (*const fair[])(state) = {
    fence,           hear,      probe,    publish,
    promote_in_time, hand_over, schedule, monitor_promoted_a};

#define N_FAIR (sizeof fair / sizeof fair[0])

/*
 * What may happen.
 */

static state monitor_promoted_b(state s)
{
    return put(s, FAILED,
               s & B_PROMOTED && !(s & B_SERVES) &&
                   decide(s, MONITOR_B).response == OVNHA_RESPONSE_RUN);
}

static state stop_cluster(state s)
{
    if (!a_has_daemon(s)) {
        return s;
    }
    s = remember((remember(s) | A_OUTSIDE) & ~(A_PROMOTED | HEARD));
    return a_is_managed(s) ? put(s & ~A_SERVES, A_DOWN, is_unfenced(s)) : s;
}

/* B discards the probes from before a change of the membership. */
static state rejoin(state s)
{
    return s & A_OUTSIDE
               ? s & ~(A_OUTSIDE | A_CUT | SILENT | ANSWERED | (s & A_LOST ? 0 : A_DOWN))
               : s;
}

/*
 * The properties.
 */

static state settle(state s)
{
    for (size_t i = 0; i < 8 * N_FAIR; i++) {
        s = fair[i % N_FAIR](s);
    }
    return s;
}

static const char *find_violation(state s)
{
    if (s & A_SERVES && s & B_SERVES) {
        return "both nodes accept writes";
    }
    if (s & FAILED) {
        return "an operation fails";
    }
    if (s & A_SERVES && s & MAINTENANCE && !(s & (UNMANAGED | CLAIMS)) &&
        (settle(s) & (A_SERVES | B_PROMOTED)) != A_SERVES) {
        return "a node in maintenance does not keep the role";
    }
    if (s & A_LOST && !(s & UNMANAGED) && !is_unfenced(fence(s)) &&
        !(settle(s) & B_SERVES)) {
        return "a lost node is not replaced";
    }
    s = settle(rejoin(s) & ~(MAINTENANCE | UNMANAGED | A_FROZEN));
    if (!(s & B_SERVES) &&
        (s & (A_SERVES | A_PROMOTED | B_PROMOTED | BANNED)) != (A_SERVES | A_PROMOTED)) {
        return "the node that Pacemaker wants does not serve in the end";
    }
    return NULL;
}

static bool seen[N_STATES];
static state queue[N_STATES];
static size_t n_seen;

static void add(state s)
{
    if (!seen[s]) {
        seen[s] = true;
        queue[n_seen++] = s;
    }
}

static void add_successors(state s)
{
    for (size_t i = 0; i < N_FAIR; i++) {
        add(fair[i](s));
    }
    add(s ^ MAINTENANCE);
    add(s ^ UNMANAGED);
    add(s ^ BANNED);
    add(s ^ A_FROZEN);
    add(s & ~A_PROMOTED);
    add(put(s, A_PROMOTED, s & A_SERVES && !(s & A_OUTSIDE))); /* a probe by Pacemaker */
    add(s & ~HEARD);
    add(promote(s, true));
    add(monitor_a(s));
    add(monitor_promoted_b(s));
    add(stop_cluster(s));
    add(rejoin(s));
    add(s & A_OUTSIDE && is_unfenced(s) ? s ^ A_CUT : s);
    add(lose(s));
}

static const char *explore(void)
{
    memset(seen, 0, sizeof seen);
    n_seen = 0;
    add(A_SERVES | A_PROMOTED | B_SCORED | HEARD);
    for (size_t i = 0; i < n_seen; i++) {
        const char *violation = find_violation(queue[i]);

        if (violation) {
            printf("# in state %#x\n", queue[i]);
            return violation;
        }
        add_successors(queue[i]);
    }
    return NULL;
}

int main(void)
{
    int code = 0;

    printf("1..%d\n", N_VARIANTS);
    for (variant = WHOLE; variant < N_VARIANTS; variant++) {
        results = calloc(N_STATES, sizeof *results);
        if (!results) {
            abort();
        }
        const char *violation = explore();
        const bool is_right =
            !violation == (variant == WHOLE || variant == WHOLE_WITH_FENCING);

        printf("%s %d - %s: %s (%zu states)\n", is_right ? "ok" : "not ok",
               (int)variant + 1, names[variant], violation ? violation : "no violation",
               n_seen);
        code |= !is_right;
        free(results);
    }
    return code;
}
