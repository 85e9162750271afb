/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the child that reads the cluster view: each request is executed at once. */
#include "resident_state.h"

enum ovnha_result ovnha_view_reader_send(struct resident *r,
                                         qb_loop_poll_dispatch_fn readable,
                                         struct ovnha_err *err)
{
    (void)readable;
    (void)err;
    ovnha_view_execute(r->cluster, r->viewer->request);
    return OVNHA_OK;
}

bool ovnha_view_reader_is_stopped(const struct resident *r)
{
    (void)r;
    return false;
}

enum ovnha_tristate ovnha_view_reader_receive(struct resident *r, int ms)
{
    (void)r;
    (void)ms;
    return OVNHA_YES;
}

void ovnha_view_stop(struct resident *r)
{
    (void)r;
}
