/* SPDX-License-Identifier: Apache-2.0 */
/* A model of libovnha/rules/role_holder.h, which visits every reachable state.
 *
 * A is active, and B is its replica.  Pacemaker can forget A's role at any moment, and
 * acts on outdated scores.  Heartbeats and probes are delayed.  The administrator can ban
 * A, put it in maintenance, unmanage the resource, and stop the cluster on A.  A's daemon
 * can freeze, and its host can be lost.
 *
 * The model assumes that B reads the current configuration before it judges, and that
 * A answers probes while it is writable.  It has no network partition. */
#include <stdio.h>
#include <string.h>

#include "libovnha/rules/role_holder.h"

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
    CLAIMS = 1 << 19,
    FAILED = 1 << 20, /* an operation */
    N_STATES = 1 << 21,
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
    "without a low score after a skipped promote"};
static enum variant variant;

typedef unsigned state;

static state put(state s, state bits, bool value)
{
    return value ? s | bits : s & ~bits;
}

static bool a_has_daemon(state s)
{
    return !(s & (A_LOST | A_OUTSIDE | A_FROZEN));
}

static bool a_is_managed(state s)
{
    return !(s & (MAINTENANCE | UNMANAGED));
}

static struct old_ovnha_holder_facts holder(state s)
{
    return (struct old_ovnha_holder_facts){
        .has_retired = s & RETIRED || variant == NO_HOLDER,
        .is_heard = s & HEARD,
        .is_member = !(s & (A_LOST | A_OUTSIDE)),
        .answers = s & SILENT || variant == NO_PROBE ? OVNHA_NO
                   : s & ANSWERED                    ? OVNHA_YES
                                                     : OVNHA_UNKNOWN,
        .is_unmanaged = !a_is_managed(s) || (s & WAS_UNMANAGED && variant != NO_MEMORY),
        .must_stay = s & MAINTENANCE && !(s & UNMANAGED) && variant != NO_MAINTENANCE};
}

/*
 * What the daemons and Pacemaker do in the end.
 */

static state hear(state s)
{
    if (!a_has_daemon(s)) {
        return s & ~HEARD;
    }
    return put((s | HEARD) & ~(ANSWERED | SILENT | WAS_UNMANAGED), RETIRED,
               !(s & A_SERVES));
}

static state probe(state s)
{
    const struct old_ovnha_holder_facts facts = holder(s);

    return ovnha_holder_needs_probe(&facts)
               ? (s & ~(ANSWERED | SILENT)) | (s & A_SERVES ? ANSWERED : SILENT)
               : s;
}

static state publish(state s)
{
    const struct old_ovnha_holder_facts facts = holder(s);

    return put(s, B_SCORED,
               ovnha_holder_judge(&facts) != OLD_HOLDER_STAYS &&
                   (!(s & B_MISTAKEN) || variant == NO_MISTAKE));
}

static state hand_over(state s)
{
    return s & CLAIMS && a_has_daemon(s) && variant != NO_CLAIM ? s & ~A_SERVES : s;
}

static state promote(state s, bool is_overdue)
{
    const struct old_ovnha_order_facts facts = {.action = OVNHA_PROMOTE,
                                                .is_overdue = is_overdue,
                                                .role = OVNHA_ROLE_BACKUP,
                                                .is_candidate = true,
                                                .holder = holder(s)};
    const enum old_response response = ovnha_order_respond(&facts);

    if (!(s & B_ORDERED) || response == OLD_RESPONSE_WAIT) {
        return s;
    }
    if (response == OLD_RESPONSE_CLAIM) {
        return s | CLAIMS;
    }
    s = put(s, B_MISTAKEN, ovnha_order_leaves_mistaken(&facts));
    return put((s | B_PROMOTED) & ~(B_ORDERED | CLAIMS), B_SERVES,
               response == OLD_RESPONSE_RUN);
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
    const struct old_ovnha_order_facts facts = {
        .action = OVNHA_MONITOR,
        .expects_promoted = s & A_PROMOTED,
        .role = s & A_SERVES ? OVNHA_ROLE_ACTIVE : OVNHA_ROLE_BACKUP,
        .is_managed = a_is_managed(s),
        .is_succeeded = !(s & A_SERVES) && variant != NO_SUCCESSOR,
        .is_mistaken = s & A_MISTAKEN};
    const enum old_response response = ovnha_order_respond(&facts);

    if (!a_has_daemon(s) || s & MAINTENANCE) {
        return s;
    }
    s = put(s, A_MISTAKEN, ovnha_order_leaves_mistaken(&facts));
    if (response == OLD_RESPONSE_RUN && !(s & A_PROMOTED) != !(s & A_SERVES)) {
        return s | FAILED;
    }
    return response == OLD_RESPONSE_DEMOTE ? s & ~A_SERVES : s;
}

static state monitor_promoted_a(state s)
{
    return s & A_PROMOTED ? monitor_a(s) : s;
}

static state (*const fair[])(state) = {
    hear, probe, publish, promote_in_time, hand_over, schedule, monitor_promoted_a};

#define N_FAIR (sizeof fair / sizeof fair[0])

/*
 * What may happen.
 */

static state monitor_promoted_b(state s)
{
    const struct old_ovnha_order_facts facts = {.action = OVNHA_MONITOR,
                                                .expects_promoted = true,
                                                .role = s & B_SERVES ? OVNHA_ROLE_ACTIVE
                                                                     : OVNHA_ROLE_BACKUP,
                                                .is_mistaken = s & B_MISTAKEN};

    return put(s, FAILED,
               s & B_PROMOTED && !(s & B_SERVES) &&
                   ovnha_order_respond(&facts) == OLD_RESPONSE_RUN);
}

static state stop_cluster(state s)
{
    if (!a_has_daemon(s)) {
        return s;
    }
    s = (s | A_OUTSIDE) & ~(A_PROMOTED | HEARD);
    return a_is_managed(s) ? s & ~A_SERVES : s | WAS_UNMANAGED;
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
    if (s & A_LOST && !(s & UNMANAGED) && !(settle(s) & B_SERVES)) {
        return "a lost node is not replaced";
    }
    s = settle(s & ~(MAINTENANCE | UNMANAGED | A_FROZEN | A_OUTSIDE));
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
    add(s & ~A_OUTSIDE);
    add((s | A_LOST) & ~(A_SERVES | A_PROMOTED | HEARD));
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
        const char *violation = explore();
        const bool is_right = !violation == (variant == WHOLE);

        printf("%s %d - %s: %s (%zu states)\n", is_right ? "ok" : "not ok",
               (int)variant + 1, names[variant], violation ? violation : "no violation",
               n_seen);
        code |= !is_right;
    }
    return code;
}
