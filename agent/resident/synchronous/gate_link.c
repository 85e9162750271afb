/* SPDX-License-Identifier: Apache-2.0 */
/* A non-blocking connection to the control socket of a gate. */
#include "gate_link.h"

#include <poll.h>
#include <stdlib.h>

#include "agent/host/service/gate_process.h"
#include "libovnha/ovsdb/unixctl_reply.h"

/* Connecting and sending wait only if the gate's socket buffers are full.  The limit is
 * generous because a failure counts as that of the gate. */
#define CALL_MS 500

struct gate_link {
    qb_loop_t *loop;
    struct ovnha_unixctl *ctl;
    struct ovnha_unixctl_command sent; /* without its arguments */
    gate_link_callback *callback;
    void *aux;
};

static int32_t readable(int32_t fd, int32_t events, void *aux)
{
    struct gate_link *link = aux;
    struct ovnha_err err = {""};
    char *reply = NULL;
    const enum ovnha_result result = unixctl_receive(
        link->ctl, &link->sent, &reply, ovnha_deadline_after(ovnha_now(), 1), &err);

    (void)fd;
    (void)events;
    if (result != OVNHA_ERR_TIMEOUT) {
        link->callback(result, result == OVNHA_OK ? reply : err.text, link->aux);
    }
    free(reply);
    return 0;
}

struct gate_link *ovnha_gate_link_open(const struct resident *r, size_t i,
                                       gate_link_callback *callback, void *aux)
{
    struct gate_link *link = malloc(sizeof *link);
    char path[OVNHA_PATH_SIZE];

    if (!link) {
        return NULL;
    }
    *link = (struct gate_link){
        .loop = r->loop, .sent.method = "", .callback = callback, .aux = aux};
    ovnha_gate_control_path(r->context, i, path);
    if (ovnha_unixctl_open(path, ovnha_deadline_after(ovnha_now(), CALL_MS), &link->ctl,
                           NULL) != OVNHA_OK ||
        qb_loop_poll_add(r->loop, QB_LOOP_HIGH, unixctl_fd(link->ctl), POLLIN, link,
                         readable) != 0) {
        ovnha_unixctl_close(link->ctl);
        free(link);
        return NULL;
    }
    return link;
}

void ovnha_gate_link_close(struct gate_link *link)
{
    if (link) {
        qb_loop_poll_del(link->loop, unixctl_fd(link->ctl));
        ovnha_unixctl_close(link->ctl);
        free(link);
    }
}

bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command)
{
    link->sent.method = command->method;
    return ovnha_unixctl_send(link->ctl, command, 1,
                              ovnha_deadline_after(ovnha_now(), CALL_MS),
                              NULL) == OVNHA_OK;
}
