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
    host->view.swap_ms = any_of(2) ? host->view.delay_ms : 0;
    host->view.is_stopped = any_of(4) == 0;
}

void restore_view(struct host *host)
{
    host->view.delay_ms = host->view.swap_ms = 0;
    host->view.fails = false;
}

static void finish_swap(struct resident *r)
{
    if (here->view.owes_swap) {
        ovnha_view_execute(r->cluster, r->viewer->request);
        here->view.owes_swap = false;
    }
}

static void deliver(void *aux)
{
    if ((uintptr_t)aux == here->view.n_requests && !here->view.is_stopped) {
        finish_swap(here->helper);
        here->view.has_result = true;
        make_readable(here, VIEW_FD);
    }
}

enum ovnha_result ovnha_view_reader_send(struct resident *r,
                                         qb_loop_poll_dispatch_fn readable,
                                         struct ovnha_err *err)
{
    struct modelled_view *view = &here->view;
    const bool is_swap = ovnha_repl_exists(&r->viewer->request->fresh);
    const int ms = is_swap ? view->swap_ms : 1 + view->delay_ms;

    (void)err;
    qb_loop_poll_del(r->loop, VIEW_FD);
    qb_loop_poll_add(r->loop, QB_LOOP_HIGH, VIEW_FD, 0, r, readable);
    view->has_result = false;
    view->n_requests++;
    view->due = ovnha_now() + ms;
    if (view->is_stopped) {
        return OVNHA_OK;
    }
    view->owes_swap = is_swap && ms > 0;
    if (view->owes_swap) {
        assert_may_swap(&r->viewer->request->fresh);
    } else {
        ovnha_view_execute(r->cluster, r->viewer->request);
    }
    later(here, ms, deliver, (void *)view->n_requests);
    return OVNHA_OK;
}

/* The clock does not advance while the daemon waits. */
enum ovnha_tristate ovnha_view_reader_receive(struct resident *r, int ms)
{
    if (here->view.is_stopped) {
        return OVNHA_UNKNOWN;
    }
    if (!here->view.has_result && (ms == 0 || here->view.due > ovnha_now() + ms)) {
        return OVNHA_UNKNOWN;
    }
    finish_swap(r);
    here->view.has_result = false;
    here->view.n_requests++;
    return OVNHA_YES;
}

bool ovnha_view_reader_is_stopped(const struct resident *r)
{
    (void)r;
    return here->view.is_stopped;
}

void ovnha_view_stop(struct resident *r)
{
    qb_loop_poll_del(r->loop, VIEW_FD);
    here->view.has_result = here->view.is_stopped = here->view.owes_swap = false;
    here->view.n_requests++;
}
