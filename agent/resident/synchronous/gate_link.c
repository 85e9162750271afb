/* SPDX-License-Identifier: Apache-2.0 */
/* A non-blocking connection to the control socket of a gate. */
#include "gate_link.h"

#include <stdlib.h>

/* Connecting and sending wait only if the gate's socket buffers are full.  The limit is
 * generous because a failure counts as that of the gate. */
#define CALL_MS 500

struct gate_link {
    struct ovnha_control_link control;
};

struct gate_link *ovnha_gate_link_open(const struct resident *r, size_t i,
                                       gate_link_callback *callback, void *aux)
{
    struct gate_link *link = malloc(sizeof *link);
    char path[OVNHA_PATH_SIZE];

    if (!link) {
        return NULL;
    }
    link->control = (struct ovnha_control_link){.loop = r->loop,
                                                .priority = QB_LOOP_HIGH,
                                                .wait_ms = CALL_MS,
                                                .callback = callback,
                                                .aux = aux};
    ovnha_context_db_path(r->context, OVNHA_STATE_GATE_CONTROL, i, path);
    if (ovnha_control_link_open(&link->control, path) != OVNHA_OK) {
        free(link);
        return NULL;
    }
    return link;
}

void ovnha_gate_link_close(struct gate_link *link)
{
    if (link) {
        ovnha_control_link_close(&link->control);
        free(link);
    }
}

bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command,
                          struct ovnha_err *err)
{
    return ovnha_control_link_send(&link->control, command, err);
}
