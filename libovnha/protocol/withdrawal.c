/* SPDX-License-Identifier: Apache-2.0 */
/* Why a replica withdraws, how that is stored, and when a disconnected one must. */
#include "withdrawal.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#define ENTRY_LENGTH (OVNHA_UUID_SIZE - 1)

/* clang-format off */
static const struct {
    const char *name, *sentence;
} causes[OVNHA_N_WITHDRAWAL_CAUSES] = {
    [OVNHA_NOT_WITHDRAWN] = {"", ""},
    [OVNHA_WITHDRAWN_UNKNOWN] = {"unknown",
        "replication stopped or stalled before the replication state was updated"},
    [OVNHA_WITHDRAWN_DISCONNECTED] = {"disconnected",
        "this replica was disconnected for max_lag while it was still listed as in sync"},
    [OVNHA_WITHDRAWN_LATE] = {"late",
        "this replica lags too far behind the active node"},
    [OVNHA_WITHDRAWN_STOPPED] = {"stopped",
        "this replica was stopped while it was still listed as in sync"},
    [OVNHA_WITHDRAWN_CLUSTER_STOPPED] = {"cluster-stopped",
        "the cluster stopped on this replica while the unmanaged active node could accept writes"},
    [OVNHA_WITHDRAWN_VIOLATION] = {"violation",
        "this replica's server has logged a consistency violation"},
    [OVNHA_WITHDRAWN_LOG_GAP] = {"log-gap",
        "this replica's server log has a gap, which may hide a consistency violation"},
    [OVNHA_WITHDRAWN_FEEDER_MISMATCH] = {"feeder-mismatch",
        "this replica did not write what its feeder sent"},
    [OVNHA_WITHDRAWN_DIVERGED] = {"diverged",
        "this replica's content differs from the active server's"},
    [OVNHA_WITHDRAWN_OUTDATED] = {"outdated",
        "this replica's last write is more than max_lag older than that node's"},
    [OVNHA_WITHDRAWN_MAX_LAG] = {"max-lag",
        "this replica's lag has reached max_lag, including any time without its daemon"},
};
/* clang-format on */

const char *ovnha_withdrawal_name(enum ovnha_withdrawal_cause cause)
{
    assert(cause < OVNHA_N_WITHDRAWAL_CAUSES);
    return causes[cause].name;
}

const char *ovnha_withdrawal_explain(enum ovnha_withdrawal_cause cause)
{
    assert(cause < OVNHA_N_WITHDRAWAL_CAUSES);
    return causes[cause].sentence;
}

/* The entry has a fixed length, so a shorter one cannot be followed by a cause. */
void ovnha_withdrawal_format(const char *entry, enum ovnha_withdrawal_cause cause,
                             char text[OVNHA_WITHDRAWAL_TEXT_SIZE])
{
    if (strlen(entry) != ENTRY_LENGTH) {
        ovnha_text_copy(text, OVNHA_WITHDRAWAL_TEXT_SIZE, entry);
        return;
    }
    snprintf(text, OVNHA_WITHDRAWAL_TEXT_SIZE, "%s\n%d %s\n", entry,
             OVNHA_WITHDRAWAL_FORMAT, ovnha_withdrawal_name(cause));
}

enum ovnha_withdrawal_cause ovnha_withdrawal_parse(const char *text,
                                                   char entry[OVNHA_UUID_SIZE])
{
    char expected[OVNHA_WITHDRAWAL_TEXT_SIZE];

    ovnha_text_copy(entry, OVNHA_UUID_SIZE, text);
    if (!entry[0]) {
        return OVNHA_NOT_WITHDRAWN;
    }
    for (enum ovnha_withdrawal_cause cause = OVNHA_WITHDRAWN_UNKNOWN;
         cause < OVNHA_N_WITHDRAWAL_CAUSES; cause++) {
        ovnha_withdrawal_format(entry, cause, expected);
        if (strcmp(text, expected) == 0) {
            return cause;
        }
    }
    return OVNHA_WITHDRAWN_UNKNOWN;
}

void ovnha_withdrawal_count(struct ovnha_withdrawal *withdrawal, const char *entry,
                            const char *attachment, bool active_is_serving)
{
    const bool has_ended = entry && strcmp(entry, attachment) != 0;
    const char *ended = active_is_serving && has_ended ? entry : "";

    if (strcmp(withdrawal->attachment, ended) != 0) {
        withdrawal->beats = 0;
        ovnha_text_copy(withdrawal->attachment, sizeof withdrawal->attachment, ended);
    }
    if (ended[0]) {
        withdrawal->beats++;
    }
}

/* The replica counts on from the lag that the active node reported last.  Gates
 * acknowledge nothing without a replica that the record lists, even while no daemon runs.
 */
bool ovnha_withdrawal_is_due(struct ovnha_withdrawal *withdrawal,
                             const struct ovnha_own_beat_facts *facts)
{
    const bool is_tracked = facts->is_member && facts->serves;
    const bool active_is_serving =
        !facts->is_gated && (is_tracked || facts->untracked_at);

    ovnha_withdrawal_count(withdrawal, facts->entry, facts->attachment,
                           active_is_serving);
    if (!withdrawal->attachment[0]) {
        return false;
    }
    /* A probe of the active node shows nothing about the time after it began. */
    const ovnha_msec unproven = is_tracked ? 0 : facts->now - facts->untracked_at;
    const ovnha_msec counted = (ovnha_msec)withdrawal->beats * facts->beat_ms;

    /* The lag comes from another node, so nothing is added to it that could overflow. */
    return facts->lag_ms >= facts->max_lag_ms - counted + unproven;
}
