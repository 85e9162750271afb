/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_VIEW_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_VIEW_PRIVATE_H

#include "agent/loop/child.h"
#include "agent/resident/view.h"

/* A request to the child and its result, in shared memory. */
struct view_request {
    struct ovnha_repl_state fresh; /* to swap for the view's record; empty for a read */
    struct ovnha_voters nodes;     /* to read about */
    struct resident_view view;     /* before and after */
    enum ovnha_result result;
    struct ovnha_err err;
};

struct resident_viewer {
    struct resident_view view;
    struct ovnha_child child;
    struct view_request *request;
    ovnha_msec sent_at;    /* of the pending request, or 0 */
    ovnha_msec due;        /* of the next read */
    int retry_ms;          /* the pause after the last read if that has failed, or 0 */
    ovnha_msec awaited_at; /* a caller needs a read from this time on; or 0 */
    ovnha_msec asked_at;   /* the same for ovnha_view_await() */
    bool is_current;       /* its answer during this turn */
};

/* read.c: both block. */
void ovnha_view_execute(const struct ovnha_provider *cluster,
                        struct view_request *request);
void ovnha_view_consult_file(const struct ovnha_provider *cluster,
                             struct resident_view *view);

/* reader.c: the child.  The loop calls `readable` when the result is there. */
[[nodiscard]] enum ovnha_result ovnha_view_reader_send(struct resident *r,
                                                       qb_loop_poll_dispatch_fn readable,
                                                       struct ovnha_err *err);
/* Whether a signal or a debugger has stopped it. */
bool ovnha_view_reader_is_stopped(const struct resident *r);
/* Waits up to `ms` for the result.  OVNHA_NO if the child has died. */
enum ovnha_tristate ovnha_view_reader_receive(struct resident *r, int ms);

#endif
