/* SPDX-License-Identifier: Apache-2.0 */
/* The child process that has the daemon's connection to the CIB.  One byte in each
 * direction announces a request and its result. */
#include "private.h"

#include <errno.h>
#include <poll.h>
#include <sys/socket.h>

#include <ovnha/process_stat.h>

static void serve(int fd, void *aux)
{
    const struct resident *r = aux;
    char byte;

    while (recv(fd, &byte, 1, 0) == 1) {
        ovnha_view_execute(r->cluster, r->viewer->request);
        (void)send(fd, &byte, 1, MSG_NOSIGNAL);
    }
}

enum ovnha_result ovnha_view_reader_send(struct resident *r,
                                         qb_loop_poll_dispatch_fn readable,
                                         struct ovnha_err *err)
{
    struct ovnha_child *child = &r->viewer->child;

    if (child->fd < 0) {
        if (ovnha_child_start(child, "ovnha-view", serve, r, err) != OVNHA_OK) {
            return OVNHA_ERR_UNAVAILABLE;
        }
        if (qb_loop_poll_add(r->loop, QB_LOOP_HIGH, child->fd, POLLIN, r, readable) !=
            0) {
            return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot watch ovnha-view");
        }
    }
    return send(child->fd, "", 1, MSG_NOSIGNAL) == 1
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "ovnha-view has exited");
}

bool ovnha_view_reader_is_stopped(const struct resident *r)
{
    struct ovnha_process_stat stat;

    if (ovnha_process_stat_read(r->viewer->child.pid, &stat, NULL) != OVNHA_OK) {
        return false;
    }
    return stat.state == 'T' || stat.state == 't';
}

enum ovnha_tristate ovnha_view_reader_receive(struct resident *r, int ms)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ms);
    struct pollfd result = {.fd = r->viewer->child.fd, .events = POLLIN};
    char byte;

    while (poll(&result, 1, ovnha_deadline_left(deadline, ovnha_now())) < 0 &&
           errno == EINTR) {
    }
    if (!result.revents) {
        return OVNHA_UNKNOWN;
    }
    return recv(result.fd, &byte, 1, MSG_DONTWAIT) == 1 ? OVNHA_YES : OVNHA_NO;
}

void ovnha_view_stop(struct resident *r)
{
    if (r->viewer->child.fd >= 0) {
        qb_loop_poll_del(r->loop, r->viewer->child.fd);
        ovnha_child_kill(&r->viewer->child);
        ovnha_child_release(&r->viewer->child);
    }
}
