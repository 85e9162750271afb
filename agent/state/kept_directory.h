/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_KEPT_DIRECTORY_H
#define OVNHA_AGENT_STATE_KEPT_DIRECTORY_H

#include "files.h"
#include "libovnha/copies/kept_files.h"

static inline enum ovnha_state_file ovnha_kept_directory(enum ovnha_kept_store store)
{
    static const enum ovnha_state_file directories[OVNHA_KEPT_N_STORES] = {
        [OVNHA_KEPT_PRESERVED] = OVNHA_STATE_PRESERVED,
        [OVNHA_KEPT_PREVIOUS] = OVNHA_STATE_PREVIOUS,
        [OVNHA_KEPT_QUARANTINE] = OVNHA_STATE_QUARANTINE,
        [OVNHA_KEPT_CONVERSION] = OVNHA_STATE_PRESERVED,
        [OVNHA_KEPT_UNDO] = OVNHA_STATE_UNDO};

    return directories[store];
}

#endif
