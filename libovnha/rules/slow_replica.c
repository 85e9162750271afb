/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which replicas slow down synchronous writes. */
#include "slow_replica.h"

/* A period lasts until it has enough rounds to average, within these limits. */
#define PERIOD_MIN_MS 3000
#define PERIOD_MAX_MS 60000
#define PERIOD_ROUNDS 20
#define MEAN_ROUNDS   5

/* Load delays all replicas alike, so a replica is compared with the fastest one. */
#define SLOWER_FACTOR 4
#define SLOWER_BY_US  10000

/* Packet loss needs no comparison, and so also shows on the only replica. */
#define LOST_MIN     2
#define LOST_PERCENT 2

/* A single pause, such as for a compaction, affects one period. */
#define EVIDENCE_SLOW 2
#define EVIDENCE_MAX  3

static struct ovnha_confirmations since(const struct ovnha_confirmations *before,
                                        const struct ovnha_confirmations *totals)
{
    return (struct ovnha_confirmations){
        .rounds = totals->rounds - before->rounds,
        .waited_ms = totals->waited_ms - before->waited_ms,
        .lost_packets = totals->lost_packets - before->lost_packets};
}

/* INT64_MAX if there are too few rounds. */
static int64_t mean_us(const struct ovnha_confirmations *period)
{
    return period->rounds >= MEAN_ROUNDS ? 1000 * period->waited_ms / period->rounds
                                         : INT64_MAX;
}

static void judge(struct ovnha_slow_replica *replica,
                  const struct ovnha_confirmations *period, int64_t fastest_us)
{
    const int64_t us = mean_us(period);

    if (us == INT64_MAX) {
        return;
    }
    const bool loses_packets =
        period->lost_packets >= LOST_MIN &&
        100 * period->lost_packets >= LOST_PERCENT * period->rounds;

    if (loses_packets ||
        (us >= SLOWER_FACTOR * fastest_us && us >= fastest_us + SLOWER_BY_US)) {
        replica->evidence += replica->evidence < EVIDENCE_MAX;
        replica->mean_us = us;
        replica->loses_packets = loses_packets;
    } else {
        replica->evidence -= replica->evidence > 0;
    }
    replica->is_slow = replica->evidence >= (replica->is_slow ? 1 : EVIDENCE_SLOW);
}

void ovnha_slow_replicas_update(struct ovnha_slow_replicas *slow,
                                const struct ovnha_confirmations totals[OVNHA_NODES_MAX],
                                ovnha_msec now)
{
    struct ovnha_confirmations period[OVNHA_NODES_MAX];
    int64_t fastest_us = INT64_MAX;
    bool has_enough = false;

    slow->since = slow->since ? slow->since : now;
    for (size_t p = 0; p < OVNHA_NODES_MAX; p++) {
        if (slow->replica[p].before.session != totals[p].session) {
            slow->replica[p] = (struct ovnha_slow_replica){.before = totals[p]};
        }
        period[p] = since(&slow->replica[p].before, &totals[p]);
        has_enough = has_enough || period[p].rounds >= PERIOD_ROUNDS;
        fastest_us = mean_us(&period[p]) < fastest_us ? mean_us(&period[p]) : fastest_us;
    }
    if (now - slow->since < (has_enough ? PERIOD_MIN_MS : PERIOD_MAX_MS)) {
        return;
    }
    for (size_t p = 0; p < OVNHA_NODES_MAX; p++) {
        if (has_enough) {
            judge(&slow->replica[p], &period[p], fastest_us);
            slow->replica[p].before = totals[p];
        } else {
            slow->replica[p] = (struct ovnha_slow_replica){.before = totals[p]};
        }
    }
    slow->since = now;
}
