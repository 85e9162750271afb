/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what must be kept before a database file is overwritten. */
#include "overwrite_rule.h"

#define NONE       OVNHA_PRECAUTION_NONE
#define REFUSE     OVNHA_PRECAUTION_REFUSE
#define QUARANTINE OVNHA_PRECAUTION_QUARANTINE
#define PRESERVE   OVNHA_PRECAUTION_PRESERVE
#define LINK       OVNHA_PRECAUTION_LINK

unsigned ovnha_overwrite_precautions(enum ovnha_overwrite_action action,
                                     enum ovnha_file_relation relation)
{
    const bool runs = relation != OVNHA_FILE_NO_SERVER;
    const bool has_moved = relation == OVNHA_FILE_MOVED;
    const bool is_detached =
        has_moved || relation == OVNHA_FILE_OTHER || relation == OVNHA_FILE_MISSING;
    /* The server would write into the middle of data that it has not loaded. */
    const unsigned before_append = relation == OVNHA_FILE_CHANGED ? QUARANTINE : NONE;

    switch (action) {
    case OVNHA_OVERWRITE_COMPACT:
    case OVNHA_OVERWRITE_RECONNECT:
        return relation == OVNHA_FILE_OWN ? NONE : REFUSE;
    case OVNHA_OVERWRITE_REPAIR:
        return !runs || has_moved               ? REFUSE
               : relation == OVNHA_FILE_MISSING ? NONE
                                                : QUARANTINE;
    case OVNHA_OVERWRITE_RESYNC:
        return is_detached ? REFUSE : PRESERVE | before_append;
    case OVNHA_OVERWRITE_WRITE:
        return has_moved ? REFUSE : before_append;
    case OVNHA_OVERWRITE_STOP:
        return is_detached ? PRESERVE : NONE;
    case OVNHA_OVERWRITE_START:
        return has_moved ? REFUSE : LINK;
    case OVNHA_OVERWRITE_TRIM:
        return runs ? REFUSE : NONE;
    case OVNHA_OVERWRITE_TRUNCATE:
    case OVNHA_OVERWRITE_REMOVE:
        return runs ? REFUSE : QUARANTINE;
    }
    return REFUSE;
}
