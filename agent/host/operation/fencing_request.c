/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the next stop that this node must be fenced. */
#include "fencing_request.h"

#include <unistd.h>

#include "agent/base/log.h"
#include "agent/state/writer.h"

void ovnha_fencing_request_set(const struct ovnha_context *context, bool exists)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    ovnha_context_path(context, OVNHA_STATE_NEEDS_FENCING, path);
    if (ovnha_state_set_flag(OVNHA_STATE_NEEDS_FENCING, path, exists, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

bool ovnha_fencing_request_exists(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];

    return access(ovnha_context_path(context, OVNHA_STATE_NEEDS_FENCING, path), F_OK) ==
           0;
}
