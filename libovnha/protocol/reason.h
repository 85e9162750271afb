/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_REASON_H
#define OVNHA_PROTOCOL_REASON_H

/* Why a node can or cannot be promoted.  The daemon sends the name of a code beside the
 * text of each reason.  Programs act on the code; the text is only displayed. */

enum ovnha_reason {
    OVNHA_REASON_NONE, /* there is no reason, or its name is unknown to this version */

    OVNHA_REASON_IN_SYNC,
    OVNHA_REASON_FIRST_START,

    OVNHA_REASON_AWAITS_QUORUM,
    OVNHA_REASON_AWAITS_NODES,
    OVNHA_REASON_AWAITS_VOTERS,

    OVNHA_REASON_NOT_IN_SYNC,
    OVNHA_REASON_MAY_LACK_WRITES,
    OVNHA_REASON_OTHER_HAS_DATA,
    OVNHA_REASON_DATABASES_UNREADABLE,
    OVNHA_REASON_DATABASES_OUTDATED,
    OVNHA_REASON_NEEDS_RESTART,

    OVNHA_REASON_FILE_REPLACED,
    OVNHA_REASON_FILE_DAMAGED,
    OVNHA_REASON_STATE_LOST,
    OVNHA_REASON_DATA_DIFFERS,
    OVNHA_REASON_SPLIT_BRAIN,
    OVNHA_REASON_STATE_INVALID,
    OVNHA_REASON_DIVERGED,
    OVNHA_REASON_OTHER_HISTORY,
    OVNHA_REASON_HISTORIES_DIFFER,

    OVNHA_N_REASONS,
};

/* The command that repairs a fault which does not end by itself. */
enum ovnha_repair_command {
    OVNHA_BY_NO_COMMAND,
    OVNHA_BY_ACCEPT_LOSS,
    OVNHA_BY_REINIT,
};

/* "" for OVNHA_REASON_NONE.  A name never changes its meaning. */
const char *ovnha_reason_name(enum ovnha_reason reason);
enum ovnha_reason ovnha_reason_parse(const char *name);

enum ovnha_repair_command ovnha_reason_command(enum ovnha_reason reason);
bool ovnha_reason_has_remedy(enum ovnha_reason reason);

/* Whether the text continues a sentence about the node, as "is waiting for quorum". */
bool ovnha_reason_lacks_subject(enum ovnha_reason reason);

#endif
