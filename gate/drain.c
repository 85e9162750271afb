/* SPDX-License-Identifier: Apache-2.0 */
#include "drain.h"

#include <stdio.h>

#include "client.h"
#include "loop.h"

#define MAX_DRAINS 8

/* The kernel reports no event when a send queue becomes empty. */
#define POLL_MS 2

static struct {
    struct ovnha_request *request; /* NULL: unused */
    ovnha_msec deadline;
} drains[MAX_DRAINS];

static struct ovnha_loop_timer *timer;

static void answer(struct ovnha_request *request, size_t n_waiting)
{
    char text[OVNHA_ERR_SIZE];

    if (n_waiting == 0) {
        ovnha_request_reply(request, "");
        return;
    }
    snprintf(text, sizeof text,
             "timed out with output pending for %zu clients; see gate/status", n_waiting);
    ovnha_request_refuse(request, text);
}

static void check(void *aux)
{
    const size_t n_waiting = gate_clients_draining();
    const ovnha_msec now = ovnha_now();

    (void)aux;
    for (size_t i = 0; i < MAX_DRAINS; i++) {
        struct ovnha_request *request = drains[i].request;

        if (!request) {
            continue;
        }
        if (n_waiting > 0 && now < drains[i].deadline &&
            ovnha_request_is_awaited(request)) {
            ovnha_loop_timer_set(timer, POLL_MS);
        } else {
            drains[i].request = NULL;
            answer(request, n_waiting);
        }
    }
}

void gate_drain_init(void)
{
    timer = gate_timer_new(check, NULL);
}

void gate_drain_start(struct ovnha_request *request, int timeout_ms)
{
    for (size_t i = 0; i < MAX_DRAINS; i++) {
        if (!drains[i].request) {
            drains[i].request = request;
            drains[i].deadline = ovnha_now() + timeout_ms;
            gate_clients_start_drain();
            check(NULL);
            return;
        }
    }
    ovnha_request_refuse(request,
                         "too many drains are in progress; wait for one of them");
}
