/* SPDX-License-Identifier: Apache-2.0 */
/* The child that reads the cluster view.  Its result can be late, and is then outdated.
 */
#include "hosts.h"

#define VIEW_FD 4

void disturb_view(struct host *host)
{
    static const int delays_ms[] = {0, 0, 50, 700, 3000, 30000};

    host->view.delay_ms = delays_ms[any_of(sizeof delays_ms / sizeof delays_ms[0])];
    host->view.fails = host->view.delay_ms == 0 && any_of(2);
}

void restore_view(struct host *host)
{
    host->view.delay_ms = 0;
    host->view.fails = false;
}

static void deliver(void *aux)
{
    if ((uintptr_t)aux == here->view.n_requests) {
        here->view.has_result = true;
        make_readable(here, VIEW_FD);
    }
}

enum ovnha_result ovnha_view_reader_send(struct resident *r,
                                         qb_loop_poll_dispatch_fn readable,
                                         struct ovnha_err *err)
{
    (void)err;
    qb_loop_poll_del(r->loop, VIEW_FD);
    qb_loop_poll_add(r->loop, QB_LOOP_HIGH, VIEW_FD, 0, r, readable);
    ovnha_view_execute(r->cluster, r->viewer->request);
    here->view.has_result = false;
    here->view.n_requests++;
    here->view.due = ovnha_now() + 1 + here->view.delay_ms;
    if (ovnha_repl_exists(&r->viewer->request->fresh)) {
        here->view.due = ovnha_now();
    } else {
        later(here, 1 + here->view.delay_ms, deliver,
              (void *)(uintptr_t)here->view.n_requests);
    }
    return OVNHA_OK;
}

/* The clock does not advance while the daemon waits. */
enum ovnha_tristate ovnha_view_reader_receive(struct resident *r, int ms)
{
    (void)r;
    if (!here->view.has_result && (ms == 0 || here->view.due > ovnha_now() + ms)) {
        return OVNHA_UNKNOWN;
    }
    here->view.has_result = false;
    here->view.n_requests++;
    return OVNHA_YES;
}

void ovnha_view_stop(struct resident *r)
{
    qb_loop_poll_del(r->loop, VIEW_FD);
    here->view.has_result = false;
    here->view.n_requests++;
}
