/* SPDX-License-Identifier: Apache-2.0 */
/* The names and properties of the reason codes. */
#include "reason.h"

#include <string.h>

enum grammar { SENTENCE, PREDICATE };

static const struct {
    const char *name;
    enum grammar grammar;
    enum ovnha_repair_command command;
} reasons[OVNHA_N_REASONS] = {
    [OVNHA_REASON_NONE] = {"", SENTENCE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_IN_SYNC] = {"in-sync", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_FIRST_START] = {"first-start", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_AWAITS_QUORUM] = {"awaits-quorum", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_AWAITS_NODES] = {"awaits-nodes", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_AWAITS_VOTERS] = {"awaits-voters", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_NOT_IN_SYNC] = {"not-in-sync", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_MAY_LACK_WRITES] = {"may-lack-writes", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_OTHER_HAS_DATA] = {"other-has-data", PREDICATE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_DATABASES_UNREADABLE] = {"databases-unreadable", SENTENCE,
                                           OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_DATABASES_OUTDATED] = {"databases-outdated", SENTENCE,
                                         OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_NEEDS_RESTART] = {"needs-restart", SENTENCE, OVNHA_BY_NO_COMMAND},
    [OVNHA_REASON_FILE_REPLACED] = {"file-replaced", SENTENCE, OVNHA_BY_ACCEPT_LOSS},
    [OVNHA_REASON_FILE_DAMAGED] = {"file-damaged", SENTENCE, OVNHA_BY_ACCEPT_LOSS},
    [OVNHA_REASON_STATE_LOST] = {"state-lost", PREDICATE, OVNHA_BY_ACCEPT_LOSS},
    [OVNHA_REASON_DATA_DIFFERS] = {"data-differs", PREDICATE, OVNHA_BY_ACCEPT_LOSS},
    [OVNHA_REASON_SPLIT_BRAIN] = {"split-brain", PREDICATE, OVNHA_BY_ACCEPT_LOSS},
    [OVNHA_REASON_STATE_INVALID] = {"state-invalid", SENTENCE, OVNHA_BY_REINIT},
    [OVNHA_REASON_DIVERGED] = {"diverged", PREDICATE, OVNHA_BY_REINIT},
    [OVNHA_REASON_OTHER_HISTORY] = {"other-history", SENTENCE, OVNHA_BY_REINIT},
    [OVNHA_REASON_HISTORIES_DIFFER] = {"histories-differ", SENTENCE,
                                       OVNHA_BY_ACCEPT_LOSS},
};

const char *ovnha_reason_name(enum ovnha_reason reason)
{
    return reasons[reason].name;
}

enum ovnha_reason ovnha_reason_parse(const char *name)
{
    for (int i = 0; i < OVNHA_N_REASONS; i++) {
        if (strcmp(reasons[i].name, name) == 0) {
            return (enum ovnha_reason)i;
        }
    }
    return OVNHA_REASON_NONE;
}

enum ovnha_repair_command ovnha_reason_command(enum ovnha_reason reason)
{
    return reasons[reason].command;
}

bool ovnha_reason_has_remedy(enum ovnha_reason reason)
{
    return reasons[reason].command != OVNHA_BY_NO_COMMAND;
}

bool ovnha_reason_lacks_subject(enum ovnha_reason reason)
{
    return reasons[reason].grammar == PREDICATE;
}
