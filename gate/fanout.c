/* SPDX-License-Identifier: Apache-2.0 */
#include "fanout.h"

#include <errno.h>
#include <string.h>
#include <sys/eventfd.h>

#include <qb/qbdefs.h>

#include "log.h"

static QB_LIST_DECLARE(queue);
static struct gate_socket turn; /* always readable */
static struct ovnha_loop_timer *timer;
static uint64_t n_reads;
static ovnha_msec due_at; /* when the reads so far would have ended at their rate */
static bool is_paused;

static void send_next(void)
{
    struct gate_watcher *watcher = qb_list_first_entry(&queue, struct gate_watcher, node);

    gate_fanout_remove(watcher);
    gate_session_run(watcher->session);
}

static void send_slice(struct gate_socket *socket, uint32_t events)
{
    (void)events;
    for (int i = 0; i < GATE_SLICE && !qb_list_empty(&queue); i++) {
        send_next();
    }
    if (qb_list_empty(&queue)) {
        gate_socket_watch(socket, 0);
    }
}

static void end_pause(void *aux)
{
    (void)aux;
    is_paused = false;
    gate_loop_suspend_background(false);
}

void gate_fanout_init(void)
{
    turn = (struct gate_socket){.fd = eventfd(1, EFD_CLOEXEC), .ready = send_slice};
    if (turn.fd < 0) {
        gate_fatal("cannot create an event descriptor: %s", strerror(errno));
    }
    timer = gate_timer_new(end_pause, nullptr);
}

void gate_fanout_note_read(ovnha_msec now)
{
    if (++n_reads % GATE_FANOUT_READS_PER_MS == 0) {
        due_at = QB_MIN(QB_MAX(due_at, now) + 1, now + GATE_FANOUT_MAX_PAUSE_MS);
    }
}

/* The lead of one millisecond may stem from a few watchers over a long time. */
void gate_fanout_note_write(ovnha_msec now)
{
    if (!is_paused && due_at > now + 1) {
        is_paused = true;
        gate_loop_suspend_background(true);
        ovnha_loop_timer_set(timer, (int)(due_at - now));
    }
}

void gate_fanout_add(struct gate_watcher *watcher)
{
    if (qb_list_empty(&watcher->node)) {
        qb_list_add_tail(&watcher->node, &queue);
        gate_socket_watch(&turn, EPOLLIN);
    }
}

void gate_fanout_remove(struct gate_watcher *watcher)
{
    qb_list_del(&watcher->node);
    qb_list_init(&watcher->node);
}

void gate_fanout_flush(void)
{
    while (!qb_list_empty(&queue)) {
        send_next();
    }
}
