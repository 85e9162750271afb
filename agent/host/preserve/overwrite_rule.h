/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_OVERWRITE_RULE_H
#define OVNHA_AGENT_HOST_PRESERVE_OVERWRITE_RULE_H

#include "agent/host/database/open_file.h"

/* What must be kept before an action that can destroy a database file.  Pure. */

enum ovnha_overwrite_action {
    /* These apply to a running server. */
    OVNHA_OVERWRITE_COMPACT,   /* rewrite a file that is believed to be intact */
    OVNHA_OVERWRITE_RECONNECT, /* repeat a resync that the server would do by itself */
    OVNHA_OVERWRITE_REPAIR,    /* rewrite a bad file from memory */
    OVNHA_OVERWRITE_RESYNC,    /* replicate from another server */
    OVNHA_OVERWRITE_WRITE,     /* accept writes; the first one truncates the file */
    OVNHA_OVERWRITE_STOP,      /* discard its memory and close its file */

    /* Without a server. */
    OVNHA_OVERWRITE_START,    /* run ovn-ctl, which may convert the file */
    OVNHA_OVERWRITE_TRIM,     /* cut off an incomplete last record, which has no data */
    OVNHA_OVERWRITE_TRUNCATE, /* cut off records */
    OVNHA_OVERWRITE_REMOVE,
};

enum ovnha_overwrite_precaution {
    OVNHA_PRECAUTION_NONE = 0,
    OVNHA_PRECAUTION_REFUSE = 1 << 0,
    OVNHA_PRECAUTION_QUARANTINE = 1 << 1, /* keep the file at the path */
    OVNHA_PRECAUTION_PRESERVE = 1 << 2,   /* keep the server's file for a comparison */
    OVNHA_PRECAUTION_LINK = 1 << 3,       /* keep the file if the start converts it */
};

/* Returns a set of enum ovnha_overwrite_precaution.  A stop is never refused. */
unsigned ovnha_overwrite_precautions(enum ovnha_overwrite_action action,
                                     enum ovnha_file_relation relation);

#endif
