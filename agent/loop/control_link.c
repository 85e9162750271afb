/* SPDX-License-Identifier: Apache-2.0 */
/* A client of a control socket that does not wait for replies. */
#include "control_link.h"

#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/ovsdb/unixctl_reply.h"

/* The callback may free the link. */
static int32_t readable(int32_t fd, int32_t events, void *aux)
{
    struct ovnha_control_link *link = aux;
    struct ovnha_err err = {""};
    OVNHA_AUTO_FREE char *reply = NULL;
    const enum ovnha_result result = unixctl_receive(
        link->ctl, &link->sent, &reply, ovnha_deadline_after(ovnha_now(), 1), &err);

    (void)fd;
    (void)events;
    if (result != OVNHA_ERR_TIMEOUT) {
        link->callback(result, result == OVNHA_OK ? reply : err.text, link->aux);
    }
    return 0;
}

enum ovnha_result ovnha_control_link_open(struct ovnha_control_link *link,
                                          const char *path)
{
    const enum ovnha_result result = ovnha_unixctl_open(
        path, ovnha_deadline_after(ovnha_now(), link->wait_ms), &link->ctl, NULL);

    if (result != OVNHA_OK) {
        return result == OVNHA_ERR_UNAVAILABLE && access(path, F_OK) == 0
                   ? OVNHA_ERR_REFUSED
                   : result;
    }
    link->sent.method = "";
    if (qb_loop_poll_add(link->loop, link->priority, unixctl_fd(link->ctl), POLLIN, link,
                         readable) != 0) {
        ovnha_unixctl_close(link->ctl);
        link->ctl = NULL;
        return OVNHA_ERR_SYSTEM;
    }
    return OVNHA_OK;
}

void ovnha_control_link_close(struct ovnha_control_link *link)
{
    if (link->ctl) {
        qb_loop_poll_del(link->loop, unixctl_fd(link->ctl));
        ovnha_unixctl_close(link->ctl);
        link->ctl = NULL;
    }
}

bool ovnha_control_link_send(struct ovnha_control_link *link,
                             const struct ovnha_unixctl_command *command,
                             struct ovnha_err *err)
{
    link->sent.method = command->method;
    return ovnha_unixctl_send(link->ctl, command, 1,
                              ovnha_deadline_after(ovnha_now(), link->wait_ms),
                              err) == OVNHA_OK;
}
